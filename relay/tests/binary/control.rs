//! The control socket: its location, and how commands find a running relay.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use posthouse_relay::config::Config;
use posthouse_relay::operator::control::{ControlClient, ControlError, SOCKET};
use posthouse_relay::server::{Server, StartError};
use posthouse_spec::Millis;

async fn serve(data: &Path) -> Result<Server, StartError> {
    let mut config = Config { domain: "a.localhost".into(), data: data.to_owned(), ..Config::default() };
    config.http.listen = "127.0.0.1:0".into();
    config.peers.listen = "127.0.0.1:0".into();
    Server::bind(config.settings().unwrap(), Arc::new(|| Millis(1_800_000_000_000))).await
}

#[tokio::test]
async fn a_relay_is_found_by_its_data_folder_for_as_long_as_it_runs() {
    let folder = tempfile::tempdir().unwrap();
    let data = folder.path().join("data");
    let server = serve(&data).await.unwrap();
    let status = ControlClient::on(&data).await.unwrap().status().await.unwrap();
    assert_eq!((status.domain.as_str(), status.http.as_str()), ("a.localhost", server.ready().http.as_str()));
    // Operators read the metrics here if clients may not read them from the API.
    let counted = async {
        while !ControlClient::on(&data)
            .await
            .unwrap()
            .get::<String>("/metrics")
            .await
            .unwrap()
            .contains("posthouse_")
        {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(20), counted).await.expect("the relay reports metrics");
    let unknown = ControlClient::on(&data).await.unwrap().get::<serde_json::Value>("/nothing").await;
    assert!(matches!(unknown, Err(ControlError::Refused(why)) if why.to_string().contains("older version")));
    server.shutdown().await;
    assert!(!data.join(SOCKET).exists());
    let gone = ControlClient::on(&data).await.unwrap_err();
    assert!(
        matches!(gone, ControlError::NotRunning(_)) && gone.to_string().contains("posthouse-relay serve")
    );
}

#[tokio::test]
async fn a_path_longer_than_a_sockets_may_be_does_no_harm() {
    let folder = tempfile::tempdir().unwrap();
    let data = folder.path().join("a-folder-with-a-name-of-some-length/".repeat(5));
    let server = serve(&data).await.unwrap();
    assert!(data.as_os_str().len() > 107);
    assert_eq!(ControlClient::on(&data).await.unwrap().status().await.unwrap().domain, "a.localhost");
    server.shutdown().await;
    assert!(ControlClient::if_any(&data).await.unwrap().is_none());
}

#[tokio::test]
async fn a_socket_that_was_left_behind_is_replaced_but_nothing_else_is() {
    let folder = tempfile::tempdir().unwrap();
    let data = folder.path().join("data");
    std::fs::create_dir_all(&data).unwrap();
    drop(std::os::unix::net::UnixListener::bind(data.join(SOCKET)).unwrap());
    assert!(matches!(ControlClient::on(&data).await, Err(ControlError::NotRunning(_))));
    let server = serve(&data).await.unwrap();
    assert!(ControlClient::on(&data).await.is_ok());
    server.shutdown().await;

    std::fs::write(data.join(SOCKET), "somebody's notes").unwrap();
    let refused = serve(&data).await.map(drop).unwrap_err();
    assert!(
        matches!(refused, StartError::Control(_)) && refused.to_string().contains("move it away"),
        "{refused}"
    );
    assert_eq!(std::fs::read_to_string(data.join(SOCKET)).unwrap(), "somebody's notes");
}
