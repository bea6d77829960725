//! The example of the SDK, against a real relay and the real `posthouse`.

#[expect(dead_code, reason = "the test takes the place of `main`")]
#[path = "../../../client/examples/echo_bot.rs"]
mod echo_bot;

use anyhow::Result;
use posthouse_client::{Profile, Unlock};
use posthouse_tests::{CliUser, Network};
use tokio_util::sync::CancellationToken;

#[tokio::test]
async fn the_echo_bot_in_rust_accepts_and_answers_also_after_a_restart() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let owner = CliUser::new(&network, "bot@a.localhost")?;
    let profile = Profile::locate(Some(owner.home()), "default")?;
    let unlock = Unlock::KeyFile(owner.home().join("key"));

    let texts = ["first", "second"];
    for (earlier, text) in texts.iter().enumerate() {
        let bot = echo_bot::start(&profile, unlock.clone(), &owner.alias().parse()?, Some(owner.relay_url()))
            .await?;
        let stop = CancellationToken::new();
        let talk = async {
            let _stop = stop.drop_guard_ref();
            alice.deliver(&["send", owner.alias(), text]).await?;
            alice.expect_from(&owner, &texts[..=earlier]).await
        };
        let echo = async { anyhow::Ok(echo_bot::echo(&bot, stop.clone()).await?) };
        tokio::try_join!(Box::pin(talk), Box::pin(echo))?;
        bot.close().await?;
    }
    Ok(())
}
