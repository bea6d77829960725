//! `cargo demo -- --desktop`: a bakery and its design studio each run a relay and share a group. The user takes Alice's place.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, ListenProcess, Network, ProcessGuard, Room, RpcProcess, terminate, until};
use rustix::process::{Pid, Signal, kill_process_group, test_kill_process_group};
use tokio::process::Command;

use crate::bot;
use crate::interruption::unless_interrupted;
use crate::output::Output;

const GROUP: &str = "Autumn menu";
/// Maximum time for the browser to close.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(5);

/// Alice, and the accounts that stay online while the desktop app runs.
struct Scene {
    alice: CliUser,
    colleagues: [ListenProcess; 2],
    bot: RpcProcess,
}

/// Sets up the chats, and runs the desktop app until the user quits it or presses Ctrl-C.
pub(crate) async fn play(network: &mut Network, no_window: bool, output: &mut Output) -> Result<()> {
    output.title("Posthouse in the desktop app");
    let Scene { alice, mut colleagues, mut bot } =
        unless_interrupted(Box::pin(set_up(network, output))).await?;
    output
        .say(&format!("You are {}. Send a message to the bot, or mention it in \"{GROUP}\".", alice.alias()));
    output.say("Press Ctrl-C here to stop the relays and delete the demo's accounts and messages.");
    let program = std::env::current_exe()?.with_file_name("posthouse-desktop");
    let mut command = Command::new(&program);
    let (variable, key_file) = alice.unlocking();
    command.env_remove("POSTHOUSE_PROFILE").env("POSTHOUSE_HOME", alice.home()).env(variable, key_file);
    // In a group of its own, the app is stopped by the demo and not by the same Ctrl-C, which would look like a failure.
    command.args(no_window.then_some("--no-window")).process_group(0).kill_on_drop(true);
    let mut app = command.spawn().with_context(|| format!("starting {}", program.display()))?;
    let _guard = ProcessGuard::on(&app)?;
    let group =
        app.id().and_then(|id| Pid::from_raw(id.try_into().ok()?)).context("the desktop app has ended")?;
    let [bob, carol] = &mut colleagues;
    let ended = tokio::select! {
        biased;
        interrupted = tokio::signal::ctrl_c() => interrupted.context("waiting for Ctrl-C"),
        status = app.wait() => {
            ensure!(status?.success(), "the desktop app failed; its message is above");
            Ok(())
        }
        failed = bot::run(&mut bot) => failed.context("the bot has stopped"),
        failed = stay_online(bob) => failed,
        failed = stay_online(carol) => failed,
    };
    terminate(&mut app).await?;
    close_window(group).await;
    ended
}

/// Ends the browser that the app has started, which would otherwise keep writing to the demo's folder.
async fn close_window(group: Pid) {
    let _ = kill_process_group(group, Signal::TERM);
    let gone = until("the end of the browser", async || Ok(test_kill_process_group(group).err()));
    let _ = tokio::time::timeout(CLOSE_TIMEOUT, gone).await;
}

/// Reads the output of `listen`, which would otherwise wait for a reader.
async fn stay_online(listener: &mut ListenProcess) -> Result<()> {
    loop {
        listener.next().await?;
    }
}

async fn set_up(network: &mut Network, output: &mut Output) -> Result<Scene> {
    for domain in ["bakery.localhost", "studio.localhost"] {
        network.start(domain).await?;
    }
    output.checked("two relays are running: bakery.localhost and studio.localhost");
    let alice = register(network, "alice@bakery.localhost", "Alice").await?;
    let bob = register(network, "bob@studio.localhost", "Bob").await?;
    let carol = register(network, "carol@bakery.localhost", "Carol").await?;
    let dice = register(network, "bot@studio.localhost", "Example bot").await?;
    start_chat(
        &alice,
        &carol,
        "Did the flour arrive?",
        "Yes, all twelve sacks. The invoice is on your desk.",
    )
    .await?;
    start_chat(&alice, &bob, "Hi Bob, shall we set up a group for the new menu?", "Good idea, add me.")
        .await?;
    start_chat(&alice, &dice, "help", bot::HELP).await?;
    output.checked("Alice has direct chats with Carol, Bob and an example bot");
    group_chat(&alice, &bob, &carol, &dice).await?;
    output.checked(&format!("all four are in the group \"{GROUP}\", which spans both relays"));
    Ok(Scene { colleagues: [bob.go_online().await?, carol.go_online().await?], bot: dice.rpc()?, alice })
}

async fn register(network: &Network, address: &str, name: &str) -> Result<CliUser> {
    let user = CliUser::register(network, address).await?;
    user.ok(&["profile", "set", "--name", name]).await?;
    Ok(user)
}

async fn start_chat(from: &CliUser, to: &CliUser, first: &str, reply: &str) -> Result<()> {
    from.send(to, first).await?;
    to.await_request(from).await?;
    to.ok(&["accept", from.alias()]).await?;
    to.expect_from(from, &[first]).await?;
    to.ok(&["inbox"]).await?;
    to.send(from, reply).await?;
    from.expect_from(to, &[reply]).await
}

async fn group_chat(alice: &CliUser, bob: &CliUser, carol: &CliUser, dice: &CliUser) -> Result<()> {
    const QUESTION: &str = "The autumn menu goes to print on *Friday*. How is the layout coming along?";
    const LAYOUT: &str = "Nearly done. I only need the final prices, and a name for the pumpkin loaf.";
    const PRICES: &str = "Here you go:\n- Pumpkin loaf 4.80\n- Plum tart 3.50\n- Walnut roll 1.90";
    const THANKS: &str = "Perfect, thanks! You'll have the proofs tomorrow morning.";
    let group = Room::create(alice, GROUP, &[], &[bob, carol, dice]).await?;
    for member in [bob, carol, dice] {
        group.await_member(member, member.alias()).await?;
    }
    group.say(alice, QUESTION).await?;
    group.expect(bob, &[QUESTION]).await?;
    group.say(bob, LAYOUT).await?;
    group.expect(carol, &[LAYOUT]).await?;
    carol.deliver(&["reply", &group.number(carol, LAYOUT).await?, PRICES]).await?;
    group.expect(bob, &[PRICES]).await?;
    bob.ok(&["react", &group.number(bob, PRICES).await?, "\u{1f44d}"]).await?;
    group.say(bob, THANKS).await?;
    group.expect(alice, &[THANKS]).await?;
    alice
        .deliver(&[
            "poll",
            group.id(),
            "What shall we call the pumpkin loaf?",
            "Harvest Moon",
            "Golden October",
        ])
        .await?;
    for voter in [bob, carol] {
        let is_poll = |line: &serde_json::Value| line["content"] == "poll";
        group.until_line(voter, "the poll", is_poll).await?;
        let poll = group.lines(voter).await?.into_iter().find(is_poll).context("the poll is missing")?;
        voter.ok(&["vote", &poll["local"].to_string(), "1"]).await?;
    }
    Ok(())
}
