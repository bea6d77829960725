//! Notifications and the tray icon, on a real session bus. The test plays the desktop.

use std::collections::HashMap;
use std::process::Stdio;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, tools, until};
use serde_json::json;
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::{Child, Command};
use tokio::sync::watch;
use zbus::connection::Builder;
use zbus::message::Header;
use zbus::zvariant::OwnedValue;

use crate::accounts::{CLUB, Page, WORK, two_profiles};
use crate::{Program, command, install};

const NOTIFICATIONS: &str = "org.freedesktop.Notifications";
const NOTIFICATIONS_PATH: &str = "/org/freedesktop/Notifications";
const WATCHER: &str = "org.kde.StatusNotifierWatcher";

/// Program, number to replace, icon, title, text, actions, hints and timeout.
type NotifyArguments = (String, u32, String, String, String, Vec<String>, HashMap<String, OwnedValue>, i32);

/// A session bus that starts no services.
struct Bus {
    address: String,
    _daemon: Child,
    _folder: TempDir,
}

impl Bus {
    async fn start() -> Result<Option<Self>> {
        let Some(daemon) = tools::require("dbus-daemon", "apt-get install dbus-daemon")? else {
            return Ok(None);
        };
        let folder = TempDir::new()?;
        let (config, socket) = (folder.path().join("bus.conf"), folder.path().join("bus"));
        let policy = r#"<allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/>"#;
        let listen = format!("<listen>unix:path={}</listen>", socket.display());
        std::fs::write(
            &config,
            format!(r#"<busconfig>{listen}<policy context="default">{policy}</policy></busconfig>"#),
        )?;
        let mut command = Command::new(daemon);
        command.args(["--nofork", "--print-address", "--config-file"]).arg(config);
        let mut daemon = command.stdout(Stdio::piped()).kill_on_drop(true).spawn()?;
        let output = daemon.stdout.take().context("the bus has a standard output")?;
        let address = BufReader::new(output).lines().next_line().await?.context("the bus did not start")?;
        Ok(Some(Self { address, _daemon: daemon, _folder: folder }))
    }
}

/// A notification on the screen.
#[derive(Debug, Clone)]
struct Shown {
    connection: String,
    title: String,
    text: String,
    is_closed: bool,
}

/// Answers as GNOME Shell does (`js/dbusServices/notifications/notificationDaemon.js`): only the connection that made a
/// notification may replace it. The number of a notification is its place in the list, from 1.
struct Shell(watch::Sender<Vec<Shown>>);

#[zbus::interface(name = "org.freedesktop.Notifications")]
impl Shell {
    fn notify(
        &self,
        #[zbus(header)] header: Header<'_>,
        arguments: NotifyArguments,
    ) -> zbus::fdo::Result<u32> {
        let (_, replaces, _, title, text, ..) = arguments;
        let connection = header.sender().map(ToString::to_string).unwrap_or_default();
        let mut all = self.0.borrow().clone();
        let number = match replaces.checked_sub(1).and_then(|at| all.get_mut(at as usize)) {
            Some(old) if old.connection != connection => {
                return Err(zbus::fdo::Error::InvalidArgs("Invalid notification ID".into()));
            }
            Some(old) => {
                *old = Shown { connection, title, text, is_closed: false };
                replaces
            }
            None => {
                all.push(Shown { connection, title, text, is_closed: false });
                all.len() as u32
            }
        };
        self.0.send_replace(all);
        Ok(number)
    }

    fn close_notification(&self, number: u32) {
        self.0.send_modify(|all| all[number as usize - 1].is_closed = true);
    }
}

/// Notes the icon that registers, as the StatusNotifierItem specification of freedesktop.org describes.
struct Tray(watch::Sender<Option<String>>);

#[zbus::interface(name = "org.kde.StatusNotifierWatcher")]
impl Tray {
    fn register_status_notifier_item(&self, service: String) {
        self.0.send_replace(Some(service));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_notification_shows_the_newest_message_with_the_address_and_opens_the_chat() -> Result<()> {
    let Some(bus) = Bus::start().await? else { return Ok(()) };
    let (screen, shown) = watch::channel(Vec::new());
    let shell = Builder::address(&*bus.address)?.serve_at(NOTIFICATIONS_PATH, Shell(screen))?;
    let shell = shell.name(NOTIFICATIONS)?.build().await?;
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@a.localhost").await?;
    alice.befriend(&bob).await?;
    bob.ok(&["profile", "set", "--name", "The boss"]).await?;
    install(alice.home(), "chromium", r#"echo >"$HOME/opened""#)?;
    let mut command = command(alice.home());
    command.env("DBUS_SESSION_BUS_ADDRESS", &bus.address).arg("--key-file").arg(alice.unlocking().1);
    let _program = Program::run(command).await?;

    for text in ["one", "two", "three"] {
        bob.send(&alice, text).await?;
        let is_shown = async || Ok(shown.borrow().iter().any(|shown| shown.text == text).then_some(()));
        until(&format!("the notification of `{text}`"), is_shown).await?;
    }
    let all = shown.borrow().clone();
    ensure!(matches!(&all[..], [only] if only.title == "The boss (bob@a.localhost)"), "{all:?}");

    // The program listens for a click only a moment after it has got the number.
    let click = async || {
        let to = Some(all[0].connection.as_str());
        shell
            .emit_signal(to, NOTIFICATIONS_PATH, NOTIFICATIONS, "ActionInvoked", &(1_u32, "default"))
            .await?;
        Ok(alice.home().join("opened").exists().then_some(()))
    };
    until("the window", click).await
}

#[tokio::test(flavor = "multi_thread")]
async fn the_icon_appears_in_a_tray_that_starts_after_the_program() -> Result<()> {
    let Some(bus) = Bus::start().await? else { return Ok(()) };
    let (registered, item) = watch::channel(None);
    let tray = Builder::address(&*bus.address)?.serve_at("/StatusNotifierWatcher", Tray(registered))?;
    let tray = tray.build().await?;
    let home = TempDir::new()?;
    let mut command = command(home.path());
    command.env("DBUS_SESSION_BUS_ADDRESS", &bus.address);
    let _program = Program::run(command).await?;
    let names = zbus::fdo::DBusProxy::new(&tray).await?;
    let waits =
        async || Ok(names.list_names().await?.into_iter().find(|name| name.contains("StatusNotifierItem")));
    let name = until("the icon's name on the bus", waits).await?;

    // The icon watches for a tray only a moment after it has its name.
    let start_tray = async || {
        let found = item.borrow().clone();
        tray.release_name(WATCHER).await?;
        tray.request_name(WATCHER).await?;
        Ok(found)
    };
    ensure!(until("the icon in the tray", start_tray).await? == name.as_str());
    let icon = zbus::Proxy::new(&tray, name, "/StatusNotifierItem", "org.kde.StatusNotifierItem").await?;
    let pictures: Vec<(i32, i32, Vec<u8>)> = icon.get_property("IconPixmap").await?;
    let (_, _, pixels) =
        pictures.iter().find(|(width, height, _)| (*width, *height) == (64, 64)).context("no picture")?;
    let pixel = |x: usize, y: usize| &pixels[(y * 64 + x) * 4..][..4];
    ensure!(pixel(0, 0)[0] == 0 && pixel(32, 5) == [0xff, 0x1c, 0x6b, 0x4f] && pixel(32, 28) == [0xff; 4]);
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
async fn an_account_that_is_not_shown_notifies_counts_in_the_tray_and_opens_at_a_click() -> Result<()> {
    let Some(bus) = Bus::start().await? else { return Ok(()) };
    let (screen, shown) = watch::channel(Vec::new());
    let shell = Builder::address(&*bus.address)?.serve_at(NOTIFICATIONS_PATH, Shell(screen))?;
    let shell = shell.name(NOTIFICATIONS)?.build().await?;
    let (network, alice) = two_profiles().await?;
    let bob = CliUser::register(&network, "bob@a.localhost").await?;
    install(alice.home(), "chromium", r#"echo >"$HOME/opened""#)?;
    let mut command = command(alice.home());
    command.env("DBUS_SESSION_BUS_ADDRESS", &bus.address).arg("--key-file").arg(alice.unlocking().1);
    let program = Program::run(command).await?;
    let mut work = Page::open(&program, &program.ticket).await?;
    work.socket.call("desktop.add_account", json!({ "profile": "club" })).await?;
    work.until("both addresses", |all| all[0]["address"] == WORK && all[1]["address"] == CLUB).await?;

    // A window with the focus shows a banner instead.
    work.focus(true).await?;
    bob.ok(&["send", WORK, "Hello"]).await?;
    work.banner().await?;
    work.focus(false).await?;
    bob.ok(&["send", CLUB, "Hello"]).await?;
    let names = zbus::fdo::DBusProxy::new(&shell).await?;
    let counts_both = async || {
        let found = names.list_names().await?.into_iter().find(|name| name.contains("StatusNotifierItem"));
        let Some(name) = found else { return Ok(None) };
        let icon =
            zbus::Proxy::new(&shell, name, "/StatusNotifierItem", "org.kde.StatusNotifierItem").await?;
        Ok((icon.get_property::<String>("Title").await? == "(2) Posthouse").then_some(()))
    };
    until("the count in the tray", counts_both).await?;
    let only = until("the notification", async || Ok(shown.borrow().first().cloned())).await?;
    ensure!(only.title == format!("bob@a.localhost → {CLUB}") && shown.borrow().len() == 1, "{only:?}");

    let click = async || {
        let to = Some(only.connection.as_str());
        shell
            .emit_signal(to, NOTIFICATIONS_PATH, NOTIFICATIONS, "ActionInvoked", &(1_u32, "default"))
            .await?;
        Ok(alice.home().join("opened").exists().then_some(()))
    };
    until("the window", click).await?;
    let start = std::fs::read_to_string(alice.home().join("default/desktop/browser/open.html"))?;
    let ticket = start.split('#').nth(1).and_then(|rest| rest.split('"').next()).context("no ticket")?;
    ensure!(Page::open(&program, ticket).await?.session["profile"] == "club");
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
async fn a_call_rings_by_a_notification_that_goes_away_and_leaves_one_only_if_it_was_missed() -> Result<()> {
    let Some(bus) = Bus::start().await? else { return Ok(()) };
    let (screen, shown) = watch::channel(Vec::new());
    let shell = Builder::address(&*bus.address)?.serve_at(NOTIFICATIONS_PATH, Shell(screen))?;
    let _shell = shell.name(NOTIFICATIONS)?.build().await?;
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@a.localhost").await?;
    alice.befriend(&bob).await?;
    let mut command = command(alice.home());
    command.env("DBUS_SESSION_BUS_ADDRESS", &bus.address).arg("--key-file").arg(alice.unlocking().1);
    let _program = Program::run(command).await?;
    let screen_is = async |expected: &[(&str, bool)]| {
        let is_so = || shown.borrow().iter().map(|it| (&*it.text, it.is_closed)).eq(expected.iter().copied());
        let waited = until("the notifications", async || Ok(is_so().then_some(()))).await;
        waited.with_context(|| format!("{:?} instead of {expected:?}", *shown.borrow()))
    };
    let (ringing, stopped) = (("Incoming call", false), ("Incoming call", true));

    let caller = bob.call(alice.alias()).await?;
    screen_is(&[ringing]).await?;
    ensure!(shown.borrow()[0].title == bob.alias());
    alice.ok(&["call", "decline"]).await?;
    screen_is(&[stopped]).await?;
    caller.hang_up().await?.close().await?;

    let caller = bob.call(alice.alias()).await?;
    screen_is(&[stopped, ringing]).await?;
    let _rpc = caller.hang_up().await?;
    screen_is(&[stopped, stopped, ("Missed call", false)]).await
}
