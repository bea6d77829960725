//! Methods of this program, beside those of the account: they begin with `desktop.`.

use std::path::PathBuf;

use posthouse_client::OldDevices;
use posthouse_service::rpc::RpcError;
use posthouse_spec::Alias;
use qrcode::{Color, QrCode};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};
use zeroize::Zeroizing;

use crate::app::App;
use crate::launcher;
use crate::settings::Backup;
use crate::window;

/// Beginning of the names of these methods.
pub(crate) const PREFIX: &str = "desktop.";

/// Whose account a new vault is for, and how the vault is opened.
#[derive(Deserialize)]
struct Enrolment {
    alias: String,
    #[serde(default)]
    relay: Option<String>,
    #[serde(default)]
    invite: Option<String>,
    /// Without it the keyring opens the vault.
    #[serde(default)]
    passphrase: Option<Zeroizing<String>>,
    /// The 24 words, for a recovery.
    #[serde(default)]
    words: Zeroizing<String>,
    /// An uploaded backup, for a recovery.
    #[serde(default)]
    backup: Option<String>,
    /// Whether the other devices are revoked, for a recovery.
    #[serde(default)]
    revoke: bool,
}

impl Enrolment {
    fn alias(&self) -> Result<Alias, RpcError> {
        posthouse_client::new_address(self.alias.trim(), filled(self.invite.as_ref()))
            .map_err(|why| RpcError { code: why.code().into(), message: why.to_string() })
    }

    fn relay(&self) -> Option<&str> {
        filled(self.relay.as_ref())
    }
}

fn filled(text: Option<&String>) -> Option<&str> {
    text.map(|text| text.trim()).filter(|text| !text.is_empty())
}

/// Files to send as one message.
#[derive(Deserialize)]
struct Files {
    to: String,
    uploads: Vec<String>,
    #[serde(default)]
    text: String,
    #[serde(default)]
    voice: bool,
    #[serde(default)]
    as_file: bool,
    #[serde(default)]
    original: bool,
    #[serde(default)]
    once: bool,
}

#[derive(Deserialize)]
struct Text {
    text: Zeroizing<String>,
}

#[derive(Deserialize)]
struct Answer {
    yes: bool,
}

fn parameters<T: DeserializeOwned>(params: Value) -> Result<T, RpcError> {
    serde_json::from_value(params)
        .map_err(|error| RpcError { code: "bad-parameters".into(), message: error.to_string() })
}

fn failed(error: impl std::fmt::Display) -> RpcError {
    RpcError { code: "desktop".into(), message: error.to_string() }
}

/// Runs a method.
///
/// # Errors
/// The method fails, or there is none of this name.
pub(crate) async fn run(app: &App, method: &str, params: Value) -> Result<Value, RpcError> {
    let account = &app.account;
    let done = |()| Value::Null;
    match method {
        "status" => {
            let mut status = account.phase().await;
            status["settings"] = serde_json::to_value(app.settings.values()).map_err(failed)?;
            status["relay"] = app.relay.clone().into();
            status["version"] = env!("CARGO_PKG_VERSION").into();
            Ok(status)
        }
        "register" => {
            let new: Enrolment = parameters(params)?;
            let alias = new.alias()?;
            let invite = filled(new.invite.as_ref());
            Box::pin(account.register(&alias, new.relay(), invite, new.passphrase.clone())).await.map(done)
        }
        "prove" => Box::pin(account.prove(parameters(params)?)).await,
        "words" => Ok(json!({ "words": account.words().await?.split_whitespace().collect::<Vec<_>>() })),
        "show_words_again" => Box::pin(account.show_words_again()).await.map(done),
        "words_noted" => account.words_noted().await.map(done),
        "link" => {
            let new: Enrolment = parameters(params)?;
            Box::pin(account.link(&new.alias()?, new.relay(), new.passphrase.clone())).await
        }
        "link_number" => account.link_number().await,
        "link_finish" => Box::pin(account.link_finish(parameters::<Answer>(params)?.yes)).await.map(done),
        "link_cancel" => account.link_cancel().await.map(done),
        "recover" => {
            let new: Enrolment = parameters(params)?;
            let backup = new.backup.as_ref().and_then(|id| app.uploads.find(id)).map(|(path, _)| path);
            let old = if new.revoke { OldDevices::Revoke } else { OldDevices::Keep };
            let (alias, relay) = (new.alias()?, new.relay());
            let passphrase = new.passphrase.clone();
            let recovering = account.recover(&alias, relay, &new.words, backup.as_deref(), old, passphrase);
            let lacks = Box::pin(recovering).await?;
            app.uploads.forget(new.backup.as_slice());
            Ok(lacks)
        }
        "unlock" => account.open(Some(parameters::<Text>(params)?.text)).await.map(done),
        "lock" => {
            account.close().await;
            Ok(Value::Null)
        }
        "settings" => {
            let changes: Map<String, Value> = parameters(params)?;
            let is_autostart = changes.contains_key("autostart");
            let values = app.settings.change(changes).map_err(failed)?;
            if is_autostart {
                launcher::set_autostart(&app.profile, values.autostart).map_err(failed)?;
            }
            serde_json::to_value(values).map_err(failed)
        }
        "install" => launcher::install(&app.profile).map(done).map_err(failed),
        "qr" => qr(&parameters::<Text>(params)?.text),
        "send_files" => send_files(app, parameters(params)?).await,
        "forget_upload" => {
            app.uploads.forget(&[parameters::<Text>(params)?.text.to_string()]);
            Ok(Value::Null)
        }
        "backup" => back_up(app).await,
        "learn_words" => {
            let service = account.service().ok_or_else(|| failed("the vault is closed"))?;
            service.learn_words(&parameters::<Text>(params)?.text).await.map(done)
        }
        "open_link" => {
            let link = parameters::<Text>(params)?.text;
            let opened = tokio::task::spawn_blocking(move || window::open_link(&link)).await;
            Ok(json!({ "opened": opened.unwrap_or_default() }))
        }
        "quit" => {
            app.quit.cancel();
            Ok(Value::Null)
        }
        _ => Err(RpcError {
            code: "unknown-method".into(),
            message: format!("there is no method {PREFIX}{method}"),
        }),
    }
}

/// Returns the modules of a QR code, row by row: `1` is dark.
fn qr(text: &str) -> Result<Value, RpcError> {
    let code = QrCode::new(text).map_err(failed)?;
    let modules: String =
        code.to_colors().iter().map(|color| if *color == Color::Dark { '1' } else { '0' }).collect();
    Ok(json!({ "width": code.width(), "modules": modules }))
}

async fn send_files(app: &App, wanted: Files) -> Result<Value, RpcError> {
    let service = app.account.service().ok_or_else(|| failed("the vault is closed"))?;
    let found: Option<Vec<_>> = wanted.uploads.iter().map(|id| app.uploads.find(id)).collect();
    let found = found.ok_or_else(|| failed("a file is not there any more: choose it again"))?;
    let (files, names): (Vec<_>, Vec<_>) = found.into_iter().unzip();
    let mut params = json!({
        "to": wanted.to, "files": files, "names": names, "voice": wanted.voice, "as_file": wanted.as_file,
        "original": wanted.original, "once": wanted.once, "timeout_ms": 1,
    });
    if !wanted.text.trim().is_empty() {
        params["texts"] = json!([wanted.text]);
    }
    let sent = service.call("send", params).await;
    // The page hands them over again if it tries again.
    app.uploads.forget(&wanted.uploads);
    sent
}

/// Writes a backup into the person's folder for documents, and checks that it can be restored.
async fn back_up(app: &App) -> Result<Value, RpcError> {
    let service = app.account.service().ok_or_else(|| failed("the vault is closed"))?;
    let home = std::env::var_os("HOME").map(PathBuf::from).ok_or_else(|| failed("HOME is not set"))?;
    let documents = home.join("Documents");
    let folder = if documents.is_dir() { documents } else { home };
    let identity = service.call("whoami", json!({})).await?;
    let file = folder.join(format!("{}.posthouse-backup", identity["alias"].as_str().unwrap_or("posthouse")));
    let report = service.back_up(&file).await?;
    let written = u64::try_from(jiff::Timestamp::now().as_millisecond()).unwrap_or_default();
    let backup = Backup { file: file.display().to_string(), written };
    let backup = json!({ "backup": serde_json::to_value(backup).map_err(failed)? });
    if let Value::Object(changes) = backup {
        app.settings.change(changes).map_err(failed)?;
    }
    Ok(report)
}
