//! Access to the relay for commands that work whether it runs or not.

use std::sync::Arc;

use futures::future::LocalBoxFuture;
use reqwest::Method;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::options::OutputOptions;
use super::terminal::now;
use crate::control::AdminClient;

/// Sends a GET request.
pub(super) async fn get<T: DeserializeOwned>(common: &OutputOptions, path: &str) -> anyhow::Result<T> {
    with_relay(common, async |relay| Ok(relay.get(path).await?)).await
}

/// Sends a request with a JSON body.
pub(super) async fn call<T: DeserializeOwned>(
    common: &OutputOptions,
    method: Method,
    path: &str,
    body: &(impl Serialize + Sync),
) -> anyhow::Result<T> {
    with_relay(common, async |relay| Ok(relay.call(method, path, body).await?)).await
}

/// Runs the requests of a command. The store of a stopped relay is closed afterwards.
pub(super) async fn with_relay<T>(
    common: &OutputOptions,
    requests: impl AsyncFnOnce(&AdminClient) -> anyhow::Result<T>,
) -> anyhow::Result<T> {
    let relay = connect(common).await?;
    let answer = requests(&relay).await;
    relay.close().await;
    answer
}

/// The future is large, so the box keeps it out of those of all commands.
fn connect(common: &OutputOptions) -> LocalBoxFuture<'_, anyhow::Result<AdminClient>> {
    Box::pin(async { Ok(AdminClient::connect(&common.settings()?, Arc::new(now)).await?) })
}

/// Returns a URL path that ends with a name. Characters that cannot occur in names, aliases and ids are removed.
pub(super) fn path(folder: &str, name: &str) -> String {
    let plain = |c: &char| c.is_alphanumeric() || ['.', '_', '-', '@'].contains(c);
    let name: String = name.trim().chars().filter(plain).collect();
    let name = encoded(&name);
    format!("/{folder}/{}", if name.is_empty() { "-" } else { &name })
}

/// Returns a text as a value in the query of a URL.
pub(super) fn encoded(text: &str) -> String {
    url::form_urlencoded::byte_serialize(text.as_bytes()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_stands_in_a_path_as_it_is() {
        assert_eq!(path("accounts", "bob_-.1"), "/accounts/bob_-.1");
        assert_eq!(path("accounts", "bob@b.example"), "/accounts/bob%40b.example");
        assert_eq!(path("accounts", "../rooms?x"), "/accounts/..roomsx");
        assert_eq!(path("tokens", "Büro"), "/tokens/B%C3%BCro");
    }
}
