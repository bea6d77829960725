//! A bot that accepts every message request and echoes every text message.
//!
//! `cargo run -p posthouse-client --example echo_bot -- ALIAS KEY_FILE [RELAY_URL]`

use std::error::Error;
use std::io::{self, Write as _};

use posthouse_client::{Client, ClientError, Event, MessageKind, Profile, Unlock, Until, VaultError};
use posthouse_spec::Alias;
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let mut args = std::env::args().skip(1);
    let (Some(alias), Some(key_file), relay_url) = (args.next(), args.next(), args.next()) else {
        return Err("usage: echo_bot ALIAS KEY_FILE [RELAY_URL]".into());
    };
    let profile = Profile::locate(None, "echo-bot")?;
    let client =
        start(&profile, Unlock::KeyFile(key_file.into()), &alias.parse()?, relay_url.as_deref()).await?;

    let stop = CancellationToken::new();
    let on_ctrl_c = stop.clone().drop_guard();
    tokio::spawn(async move {
        let _ = tokio::signal::ctrl_c().await;
        drop(on_ctrl_c);
    });
    echo(&client, stop).await?;
    Ok(client.close().await?)
}

/// Opens the vault. Registers the account first if necessary.
pub(crate) async fn start(
    profile: &Profile,
    unlock: Unlock,
    alias: &Alias,
    relay_url: Option<&str>,
) -> Result<Client, ClientError> {
    match Client::open(profile, unlock.clone()).await {
        Err(ClientError::Vault(VaultError::Missing(_)) | ClientError::NotRegistered(_)) => {
            let registered = Client::register(profile, unlock, alias, relay_url, None).await?;
            tell_operator(format_args!("Recovery phrase of {alias}: {}", *registered.recovery_code));
            registered.client.recovery_code_shown().await?;
            Ok(registered.client)
        }
        opened => opened,
    }
}

/// Stays connected and replies to messages until `stop` is cancelled.
pub(crate) async fn echo(client: &Client, stop: CancellationToken) -> Result<(), ClientError> {
    let (sender, mut events) = mpsc::channel(64);
    let answering = async {
        while let Some(event) = events.recv().await {
            if matches!(event, Event::CaughtUp | Event::Request(_) | Event::Message(_)) {
                answer(client).await?;
            }
        }
        Ok(())
    };
    tokio::try_join!(client.sync(Until::Cancelled(stop), sender), answering).map(drop)
}

/// Reads the pending work from the vault instead of from the event, so that nothing is lost in a crash.
async fn answer(client: &Client) -> Result<(), ClientError> {
    for request in client.requests().await? {
        client.accept(&request.alias).await?;
    }
    for message in client.inbox().await?.into_iter().flat_map(|unread| unread.messages) {
        if let Some(text) = message.text.filter(|text| message.kind == MessageKind::Text && !text.is_empty())
            && let Err(error) = client.reply(message.local, &text).await
        {
            // For example, only admins may write in the room.
            tell_operator(format_args!("Cannot answer message {}: {error}", message.local));
        }
        client.mark_read(&[message.local]).await?;
    }
    Ok(())
}

fn tell_operator(line: std::fmt::Arguments<'_>) {
    writeln!(io::stdout(), "{line}").expect("standard output is open");
}
