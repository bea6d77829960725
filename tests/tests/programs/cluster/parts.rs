//! What the databases say about the parts of a store with shards: where they are, who holds them, and who has written to them.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::until;

use super::fixture::{Cluster, NODES};

/// Counts the records in the journal that come from another connection than the one that has last raised the fence.
const WATCH: &str = "CREATE TABLE watch AS SELECT NULL::integer AS writer, 0 AS stale; \
    CREATE FUNCTION note_writer() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN \
        UPDATE watch SET writer = pg_backend_pid(); RETURN new; END $$; \
    CREATE FUNCTION note_record() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN \
        UPDATE watch SET stale = stale + 1 WHERE writer <> pg_backend_pid(); RETURN new; END $$; \
    CREATE TRIGGER watch AFTER UPDATE OF fence ON owner FOR EACH ROW EXECUTE FUNCTION note_writer(); \
    CREATE TRIGGER watch AFTER INSERT ON journal FOR EACH ROW EXECUTE FUNCTION note_record()";

/// Where a part is.
pub(super) struct Place {
    /// Index of its server.
    pub(super) server: usize,
    schema: String,
}

impl Cluster {
    pub(super) async fn read_places(&self) -> Result<Vec<Place>> {
        let text = "SELECT coalesce(server, 'server0'), name FROM shards ORDER BY part";
        let rows = format!("server0|public\n{}", self.servers[0].sql(text).await?);
        let place = |row: &str| {
            let (server, schema) = row.strip_prefix("server")?.split_once('|')?;
            Some(Place { server: server.parse().ok()?, schema: schema.to_owned() })
        };
        rows.lines().map(|row| place(row).with_context(|| format!("`{row}` is no place"))).collect()
    }

    pub(super) async fn watch_writers(&self) -> Result<()> {
        for Place { server, schema } in &self.places {
            self.servers[*server]
                .sql(&format!("SET ROLE posthouse; SET search_path = {schema}; {WATCH}"))
                .await?;
        }
        Ok(())
    }

    /// Checks that no node has written to a part after another one had taken it over.
    pub(super) async fn check_writers(&self) -> Result<()> {
        for (part, Place { server, schema }) in self.places.iter().enumerate() {
            let text = format!("SELECT stale FROM {schema}.watch WHERE writer IS NOT NULL");
            let stale = self.servers[*server].sql(&text).await?;
            ensure!(stale == "0", "former holders of part {part} have written `{stale}` records");
        }
        Ok(())
    }

    /// Waits until each part has a node, and these nodes are as wanted. Returns them by the numbers of the parts.
    pub(super) async fn until_holders(
        &self,
        what: &str,
        are_wanted: impl Fn(&[usize]) -> bool,
    ) -> Result<Vec<usize>> {
        until(what, async || {
            let mut holders = Vec::new();
            for Place { server, schema } in &self.places {
                let text = format!(
                    "SELECT l.node FROM {schema}.lease l, {schema}.owner WHERE until > now() AND fence = term"
                );
                let name = self.servers[*server].sql(&text).await?;
                let Some(node) = self.nodes.iter().position(|node| node.link.address().to_string() == name)
                else {
                    return Ok(None);
                };
                holders.push(node);
            }
            Ok(are_wanted(&holders).then_some(holders))
        })
        .await
    }

    /// Waits until the running nodes have equally many shards, give or take one, and the owner has the fewest.
    pub(super) async fn until_spread(&self) -> Result<Vec<usize>> {
        let running: Vec<_> = (0..NODES).filter(|node| self.nodes[*node].process.is_running()).collect();
        self.until_holders("spreading the shards", |holders| {
            let shards = |node: &usize| holders[1..].iter().filter(|holder| *holder == node).count();
            let fewest = shards(&holders[0]);
            holders.iter().all(|holder| running.contains(holder))
                && running.iter().all(|node| (fewest..=fewest + 1).contains(&shards(node)))
        })
        .await
    }
}
