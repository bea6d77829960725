//! PostgreSQL as operators set it up: with TLS, with archivers, and behind a pooler.

use std::path::Path;
use std::process::Stdio;

use anyhow::{Result, ensure};
use posthouse_tests::postgres::{PostgresServer, SECRET};
use posthouse_tests::{ProcessGuard, tools, until};
use tokio::process::Command;

use super::support::own;
use crate::{Candidate, Postgres};

/// Returns the findings about a database, or the error. An urgent finding begins with `!`.
async fn examined(url: &str) -> String {
    match Postgres::new(url, None, SECRET).unwrap().health(&own()).await {
        Ok(health) => {
            let lines = health.findings.iter();
            lines.map(|found| format!("{}{}\n", if found.is_urgent { "!" } else { "" }, found.what)).collect()
        }
        Err(error) => format!("refused: {error}"),
    }
}

/// Makes two authorities, and certificates of the first: without extensions, with the name as common name only, and
/// with a subjectAltName.
async fn make_certificates(folder: &Path) -> Result<()> {
    let script = "new='req -new -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256'
        for name in root other; do openssl $new -x509 -subj /CN=$name -keyout $name.key -out $name.crt; done
        openssl $new -subj /CN=localhost -keyout server.key -out server.csr
        sign='x509 -req -in server.csr -CA root.crt -CAkey root.key -CAcreateserial'
        openssl $sign -out plain.crt
        echo basicConstraints=CA:FALSE > extensions; openssl $sign -extfile extensions -out common.crt
        echo subjectAltName=IP:127.0.0.1 > extensions; openssl $sign -extfile extensions -out named.crt";
    let made = Command::new("sh").args(["-ec", script]).current_dir(folder).output().await?;
    ensure!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
    Ok(())
}

#[tokio::test]
async fn a_certificate_is_verified_as_far_as_the_url_promises() -> Result<()> {
    let Some(_) = tools::require("openssl", "apt-get install openssl")? else { return Ok(()) };
    let Some(mut server) = PostgresServer::start().await? else { return Ok(()) };
    let folder = tempfile::tempdir()?;
    let file = |name: &str| folder.path().join(name);
    make_certificates(folder.path()).await?;
    let (refused, warned, fine) = ((true, "sslrootcert"), (false, "pose as the database"), (false, ""));
    for (certificate, mode, authority, (is_refused, words)) in [
        ("named.crt", "verify-full", "root.crt", fine),
        ("named.crt", "verify-full", "other.crt", refused),
        ("named.crt", "require", "other.crt", refused),
        ("named.crt", "prefer", "other.crt", warned),
        ("common.crt", "require", "root.crt", warned),
        ("common.crt", "verify-ca", "root.crt", warned),
        ("common.crt", "verify-full", "root.crt", (true, "subjectAltName")),
        // Before OpenSSL 3.2 it has X.509 version 1.
        ("plain.crt", "verify-full", "root.crt", (true, "subjectAltName")),
    ] {
        server.serve_tls(&file(certificate), &file("server.key")).await?;
        let url = format!("{}?sslmode={mode}&sslrootcert={}", server.url(), file(authority).display());
        let said = examined(&url).await;
        ensure!(
            said.starts_with("refused") == is_refused
                && said.contains(words)
                && said.contains(warned.1) == (words == warned.1),
            "{certificate}, {mode}, {authority}: {said}"
        );
    }
    Ok(())
}

#[tokio::test]
async fn an_archiver_is_no_standby() -> Result<()> {
    let Some(server) = PostgresServer::start().await? else { return Ok(()) };
    let _archiver = server.archiver().await?;
    let (url, stands_in) = (server.url(), "!an archiver or a subscriber confirms");
    for rights in ["SELECT 1", "GRANT pg_read_all_stats TO posthouse"] {
        server.sql(&format!("SET synchronous_commit = local; {rights}")).await?;
        for (names, expected) in
            [("ANY 1 (*)", [stands_in, "with `*`"]), ("", ["has no standby"; 2]), ("db1", ["!too few"; 2])]
        {
            server.sql(&format!("ALTER SYSTEM SET synchronous_standby_names = '{names}'")).await?;
            server.sql("SELECT pg_reload_conf()").await?;
            until(names, async || {
                let said = examined(&url).await;
                let is_told = expected.iter().all(|words| said.contains(words));
                Ok((is_told && said.lines().count() == 1 + usize::from(names.contains('*'))).then_some(()))
            })
            .await?;
        }
    }
    Ok(())
}

#[tokio::test]
async fn a_pooler_is_named() -> Result<()> {
    let installed = Path::new("/usr/sbin/pgbouncer");
    let found = match installed.exists() {
        true => Some(installed.to_owned()),
        false => tools::require("pgbouncer", "apt-get install pgbouncer")?,
    };
    let Some(program) = found else { return Ok(()) };
    let Some(server) = PostgresServer::start().await? else { return Ok(()) };
    for (mode, ignored) in [("session", "none"), ("transaction", "extra_float_digits,options")] {
        let folder = server.folder().join(mode);
        server.make_folder(&folder)?;
        let (at, port) = (folder.display(), server.address().port());
        let configuration = format!(
            "[databases]\nposthouse = host=127.0.0.1 port={port} user=posthouse\n[pgbouncer]\nunix_socket_dir = {at}\n\
             listen_port = 5432\nauth_type = any\npool_mode = {mode}\ndefault_pool_size = 1\n\
             ignore_startup_parameters = {ignored}\n"
        );
        std::fs::write(folder.join("pgbouncer.ini"), configuration)?;
        let mut command = server.command(&program);
        let pooler = command.arg(folder.join("pgbouncer.ini")).stderr(Stdio::null()).spawn()?;
        let _guard = ProcessGuard::on(&pooler)?;
        let socket = folder.join(".s.PGSQL.5432");
        until("PgBouncer", async || Ok(tokio::net::UnixStream::connect(&socket).await.ok())).await?;

        let url = format!("postgres://posthouse@localhost:5432/posthouse?host={at}");
        // The second connection meets the prepared statements of the first.
        for _ in 0..2 {
            let said = examined(&url).await;
            ensure!(said.contains("a pooler such as PgBouncer"), "{mode}: {said}");
        }
    }
    Ok(())
}

#[tokio::test]
async fn nodes_report_their_settings_unless_the_tables_are_older() -> Result<()> {
    let Some(server) = PostgresServer::start().await? else { return Ok(()) };
    let database = Postgres::new(&server.url(), None, SECRET).unwrap();
    let mut one = Candidate::connect(&database, &own(), "one").await?;
    let mut two = Candidate::connect(&database, &own(), "two").await?;
    let mut problems = async |second: &str| -> Result<String> {
        one.report(Some("a = 1\nregistration = open\n")).await?;
        two.report(Some(&format!("a = 1\nregistration = {second}\n"))).await?;
        // So that a slow machine cannot make them seem stopped.
        server.sql("UPDATE nodes SET seen = 'infinity'").await?;
        Ok(database.health(&own()).await?.node_problems().into_iter().map(|(what, _)| what).collect())
    };
    let said = problems("closed").await?;
    ensure!(
        said.starts_with("the nodes have different values for registration (`open` at one, `closed` at two)"),
        "{said}"
    );
    ensure!(problems("open").await?.is_empty());

    server.sql("DROP TABLE node_settings, upkeep; UPDATE lease SET version = 24").await?;
    ensure!(problems("closed").await?.is_empty() && database.upkeep().await?.is_none());
    database.record_backup(super::support::NOW).await?;
    server.check_statements()
}
