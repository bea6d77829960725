//! Reading, searching, exporting and importing messages, and their retention.

use std::fs::File;
use std::io::BufReader;
use std::path::Path;

use posthouse_import::Utf8Reader;
use posthouse_runtime::task::pause;
use posthouse_spec::{AccountId, Millis, RoomId};
use rusqlite::Connection;

use super::Client;
use super::conversation_keys::{account_of, conversation_key, unknown};
use crate::clock;
use crate::error::history::HistoryError;
use crate::error::{ClientError, VaultError};
use crate::history::import::{Imported, Lines, REPORTED_LINES};
use crate::history::search::{DEFAULT_HITS, Found, MAX_HITS, MAX_LOOKED_AT, Search, Terms};
use crate::history::{html, retention as keeping};
use crate::model::message::{Conversation, Message, Page};
use crate::model::search_filter::SearchFilter;
use crate::vault::account::import_parts;
use crate::vault::db::tables;
use crate::vault::delivery::receipts;
use crate::vault::messages::foreign::{ForeignMessage, Source};
use crate::vault::messages::imported;
use crate::vault::messages::pages::{Author, Filter, Order, Scope, Start};
use crate::vault::messages::{expiry, imports, message, pages, retention, threads};
use crate::vault::people::contacts;
use crate::vault::rooms::{profiles, room};

/// Number of messages that are read at once.
const PAGE: u32 = 256;
/// Maximum number of direct rooms in an import whose peers are remembered.
const MAX_ROOMS: usize = 100_000;

impl Client {
    /// Returns messages of a conversation, oldest first.
    ///
    /// # Errors
    /// There is no such conversation, or the vault cannot be read.
    ///
    /// # Examples
    /// ```
    /// use posthouse_client::{Conversation, Page};
    ///
    /// # async fn example(client: posthouse_client::Client) -> Result<(), posthouse_client::ClientError> {
    /// let bob = Conversation::With("bob@b.example".parse()?);
    /// let page = Page { limit: Some(50), ..Page::default() };
    /// let newest = client.history(&bob, page).await?;
    /// if let Some(first) = newest.first() {
    ///     let earlier = client.history(&bob, Page { before: Some(first.local), ..page }).await?;
    ///     println!("{} earlier messages", earlier.len());
    /// }
    /// # Ok(())
    /// # }
    /// ```
    pub async fn history(&self, of: &Conversation, page: Page) -> Result<Vec<Message>, ClientError> {
        self.read_history(of, page, Start::default()).await
    }

    /// Returns messages as [`Client::history`] does with [`Page::after`], but with that message itself. The number before it would
    /// not do: imported messages are shown first, whatever their numbers.
    ///
    /// # Errors
    /// As for [`Client::history`].
    pub async fn history_from(
        &self,
        of: &Conversation,
        first: u64,
        page: Page,
    ) -> Result<Vec<Message>, ClientError> {
        let start = Start { is_inclusive: true, ..Start::default() };
        self.read_history(of, Page { after: Some(first), ..page }, start).await
    }

    /// Returns messages as [`Client::history`] does, or with `first` as [`Client::history_from`] does. But "after" means further
    /// down in the conversation, and not later in arrival. So a view that begins at a message that arrived late has no gaps.
    ///
    /// # Errors
    /// As for [`Client::history`].
    pub async fn history_in_order(
        &self,
        of: &Conversation,
        first: Option<u64>,
        page: Page,
    ) -> Result<Vec<Message>, ClientError> {
        let start = Start { is_inclusive: first.is_some(), is_in_order: true };
        self.read_history(of, Page { after: first.or(page.after), ..page }, start).await
    }

    async fn read_history(
        &self,
        of: &Conversation,
        page: Page,
        start: Start,
    ) -> Result<Vec<Message>, ClientError> {
        let mut reader = self.0.vault.read().await?;
        let db = reader.db()?;
        let (scope, known) = scope_of(db, of)?;
        let mut messages = pages::page_from(db, &scope, page, start)?;
        receipts::count(db, &self.0.owner.account.id(), &mut messages)?;
        // Other pages may have messages, even if this one is empty.
        let known = known || !messages.is_empty() || !pages::page(db, &scope, ONE)?.is_empty();
        if known { Ok(messages) } else { Err(unknown(of)) }
    }

    /// Returns the thread that a message belongs to: its first message and all replies, also those to replies, in order.
    ///
    /// # Errors
    /// There is no such message, or the vault cannot be read.
    pub async fn thread(&self, local: u64) -> Result<Vec<Message>, ClientError> {
        let mut reader = self.0.vault.read().await?;
        let mut messages = threads::of(reader.db()?, local)?;
        receipts::count(reader.db()?, &self.0.owner.account.id(), &mut messages)?;
        if messages.is_empty() { Err(ClientError::UnknownMessage(local)) } else { Ok(messages) }
    }

    /// Returns the number of the first message of a conversation that was sent at this time or later.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn first_since(&self, of: &Conversation, time: Millis) -> Result<Option<u64>, ClientError> {
        let mut reader = self.0.vault.read().await?;
        let db = reader.db()?;
        let (scope, _) = scope_of(db, of)?;
        let filter = Filter { since: Some(time), ..Filter::default() };
        let found = pages::read(db, &scope, filter, Order::OldestFirst, 1)?;
        Ok(found.first().map(|message| message.local))
    }

    /// Searches the messages of the vault.
    ///
    /// # Errors
    /// The search text is invalid, there is no such conversation, or the vault cannot be read.
    pub async fn search(&self, search: &Search) -> Result<Found, ClientError> {
        self.search_with(search, &SearchFilter::default()).await
    }

    /// Searches the messages that pass a filter. The text may be empty if there is a sender, a kind or a time.
    ///
    /// # Errors
    /// As for [`Client::search`].
    pub async fn search_with(&self, search: &Search, only: &SearchFilter) -> Result<Found, ClientError> {
        let is_narrowed =
            only.sender.is_some() || only.kind.is_some() || search.since.or(search.until).is_some();
        let has_words = !is_narrowed || !search.text.trim().is_empty();
        let terms = if has_words { Terms::parse(&search.text)? } else { Terms::default() };
        while has_words && self.0.vault.index_some(0).await? {}
        let mut reader = self.0.vault.read().await?;
        let db = reader.db()?;
        let scope = match &search.within {
            None => Scope::All,
            Some(of) => {
                let (scope, known) = scope_of(db, of)?;
                if !known && pages::page(db, &scope, ONE)?.is_empty() {
                    return Err(unknown(of));
                }
                scope
            }
        };
        let author = match &only.sender {
            None => None,
            Some(alias) if *alias == self.0.owner.alias => Some(Author::Own),
            Some(alias) => match account_of(db, alias)? {
                Some(account) => Some(Author::Other(account)),
                None => return Ok(Found::default()),
            },
        };
        let forwards = search.after.is_some() && search.before.is_none();
        let order = if forwards { Order::OldestFirst } else { Order::NewestFirst };
        let limit = search.limit.unwrap_or(DEFAULT_HITS).clamp(1, MAX_HITS);
        let mut filter = Filter {
            after: search.after,
            before: search.before,
            since: search.since,
            until: search.until,
            indexed: terms.indexed.as_deref(),
            author,
            kind: only.kind,
            ..Filter::default()
        };
        let (mut found, mut looked_at) = (Found::default(), 0);
        loop {
            let page = if terms.are_indexed() && only.test.is_none() { limit + 1 } else { u64::from(PAGE) };
            pause().await;
            let candidates = pages::read(db, &scope, filter, order, page)?;
            let (count, mut last) = (candidates.len() as u64, None);
            for mut message in candidates {
                last = Some(message.local);
                let names = message.files.iter().map(|file| file.name.as_str());
                if !terms.match_rest(message.text.as_deref().into_iter().chain(names))
                    || only.test.is_some_and(|test| !test(&message))
                {
                    continue;
                }
                if found.messages.len() as u64 == limit {
                    found.more = found.messages.last().map(|message| message.local);
                    return Ok(newest_first(found, order));
                }
                message.matched_file = terms.matched_file(&message).map(str::to_owned);
                found.messages.push(message);
            }
            looked_at += count;
            if count < page {
                return Ok(newest_first(found, order));
            }
            match order {
                Order::NewestFirst => filter.before = last,
                Order::OldestFirst | Order::AsWritten => filter.after = last,
            }
            if looked_at >= MAX_LOOKED_AT {
                found.more = last;
                return Ok(newest_first(found, order));
            }
        }
    }

    /// Returns the number of rows in each table of the vault, for benchmarks.
    #[doc(hidden)]
    pub async fn table_sizes(&self) -> Result<Vec<(String, i64)>, ClientError> {
        Ok(tables::sizes(self.0.vault.read().await?.db()?)?)
    }

    /// Returns the retention time of a conversation in this vault, days. `None` if its messages are
    /// never deleted.
    ///
    /// # Errors
    /// There is no such conversation, or the vault cannot be read.
    pub async fn retention(&self, of: &Conversation) -> Result<Option<u64>, ClientError> {
        let mut reader = self.0.vault.read().await?;
        let db = reader.db()?;
        let key = conversation_key(db, of)?;
        Ok(retention::of(db, &key)?)
    }

    /// Sets the retention time of a conversation in this vault, days, and deletes older messages.
    /// Returns the number of deleted messages. Other members keep theirs.
    ///
    /// # Errors
    /// The number is out of range, there is no such conversation, or the vault cannot be written.
    pub async fn set_retention(&self, of: &Conversation, days: Option<u64>) -> Result<u64, ClientError> {
        if let Some(days) = days.filter(|days| !(1..=keeping::MAX_DAYS).contains(days)) {
            return Err(HistoryError::BadRetention { days, limit: keeping::MAX_DAYS }.into());
        }
        let mut tx = self.0.vault.begin().await?;
        let key = match conversation_key(tx.db()?, of) {
            Ok(key) => key,
            Err(error) => {
                tx.commit().await?;
                return Err(error);
            }
        };
        retention::set(tx.db()?, &key, days)?;
        tx.commit().await?;
        self.share_changes();
        keeping::delete_old(&self.0.vault).await
    }

    /// Returns the number of messages that are going to disappear. An export contains them, too.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn disappearing_messages(&self) -> Result<u64, ClientError> {
        Ok(expiry::count(self.0.vault.read().await?.db()?)?)
    }

    /// Writes all messages as JSON lines, in the order in which they were stored. Returns their
    /// number.
    ///
    /// # Errors
    /// Writing fails, or the vault cannot be read.
    pub async fn export(&self, out: &mut (dyn std::io::Write + Send)) -> Result<u64, ClientError> {
        let (mut after, mut count) = (0, 0);
        loop {
            let page = message::behind(self.0.vault.read().await?.db()?, after, PAGE)?;
            let Some(last) = page.last() else { break };
            after = last.local;
            for message in page {
                let message = message::exported(self.0.vault.read().await?.db()?, message)?;
                serde_json::to_writer(&mut *out, &message)
                    .map_err(|error| HistoryError::Export(error.into()))?;
                out.write_all(b"\n").map_err(HistoryError::Export)?;
                count += 1;
            }
        }
        out.flush().map_err(HistoryError::Export)?;
        Ok(count)
    }

    /// Writes all messages as one HTML page, sorted by conversation. Returns their number.
    ///
    /// # Errors
    /// Writing fails, or the vault cannot be read.
    pub async fn export_html(&self, out: &mut (dyn std::io::Write + Send)) -> Result<u64, ClientError> {
        let mut html =
            html::HtmlExport::begin(out, &self.0.owner.alias, clock::now()).map_err(HistoryError::Export)?;
        let conversations = pages::conversations(self.0.vault.read().await?.db()?)?;
        for scope in conversations {
            html.conversation(&self.title(&scope).await?).map_err(HistoryError::Export)?;
            let mut filter = Filter::default();
            loop {
                let mut reader = self.0.vault.read().await?;
                let page = pages::read(reader.db()?, &scope, filter, Order::AsWritten, u64::from(PAGE))?;
                drop(reader);
                let Some(last) = page.last() else { break };
                filter.after = Some(last.local);
                for message in &page {
                    let files = if message.files.is_empty() {
                        Vec::new()
                    } else {
                        message::details(self.0.vault.read().await?.db()?, message.local)?.files
                    };
                    html.message(message, &files).map_err(HistoryError::Export)?;
                }
            }
        }
        Ok(html.end().map_err(HistoryError::Export)?)
    }

    /// Returns the title of a conversation.
    async fn title(&self, scope: &Scope) -> Result<String, ClientError> {
        Ok(match scope {
            Scope::Peer(account) if *account == self.0.owner.account.id() => "Note to self".to_owned(),
            Scope::Peer(account) => {
                let known = self.known_person(account).await?;
                let name = known.and_then(|it| {
                    it.alias.map(|alias| alias.to_string()).or(it.shown.map(|name| name.to_string()))
                });
                name.unwrap_or_else(|| "somebody".to_owned())
            }
            Scope::Alias(alias) | Scope::With { alias, .. } => alias.to_string(),
            Scope::Room(room) | Scope::Nobody(Some(room)) => {
                let info = profiles::find(self.0.vault.read().await?.db()?, room)?;
                let name = info.map(|info| info.name).filter(|name| !name.is_empty());
                name.unwrap_or_else(|| format!("Room {room}"))
            }
            Scope::Nobody(None) | Scope::All => "Without a room".to_owned(),
        })
    }

    /// Imports the JSON lines of an export of this account. Invalid lines abort the import without
    /// a change, unless `skip_bad` is set. Existing messages are skipped, so importing a file twice
    /// changes nothing. Disappearing messages keep their time.
    ///
    /// # Errors
    /// The file cannot be read, it contains invalid lines, or the vault cannot be written.
    pub async fn import(&self, path: &Path, skip_bad: bool) -> Result<Imported, ClientError> {
        let owner = self.0.owner.account.id();
        let mut peers = imports::peers(self.0.vault.read().await?.db()?)?;
        let mut done = Imported::default();
        // The first pass validates all lines. It also collects the peers of direct rooms from the
        // authors of their messages.
        let mut lines = Lines::new(open(path)?, &owner);
        let no_export = |why: String| HistoryError::NoExport { path: path.to_owned(), why };
        if let Some(why) = lines.wrong_format().map_err(unreadable(path))? {
            return Err(no_export(why.to_owned()).into());
        }
        while let Some(line) = lines.next().map_err(unreadable(path))? {
            match line {
                Ok(message) => {
                    if let (Some(room), Some(_), Some(account)) =
                        (message.room, &message.peer, message.account)
                        && account != owner
                        && peers.len() < MAX_ROOMS
                    {
                        peers.entry(room).or_insert(account);
                    }
                }
                Err(bad) => {
                    done.skipped += 1;
                    if done.bad.len() < REPORTED_LINES {
                        done.bad.push(bad);
                    }
                }
            }
        }
        if let Some(foreign) = lines.invalid_encoding().filter(|_| !skip_bad) {
            return Err(no_export(foreign.to_string()).into());
        }
        if done.skipped > 0 && !skip_bad {
            let (path, lines) = (path.to_owned(), done.bad);
            return Err(HistoryError::BadImport { path, lines, count: done.skipped }.into());
        }
        let mut lines = Lines::new(open(path)?, &owner);
        let (mut tx, now) = (self.0.vault.begin().await?, clock::now());
        while let Some(line) = lines.next().map_err(unreadable(path))? {
            pause().await;
            // The first pass has counted the invalid lines.
            let Ok(mut message) = line else { continue };
            if let Some(mut row) = ForeignMessage::of_export(&message, Source::OwnExport) {
                row.imported = now;
                imported::revive(tx.db()?, &row.origin, now)?;
                match imported::store(tx.db()?, &self.0.owner, &row)? {
                    Some(stored) => {
                        import_parts::queue(tx.db()?, stored.local)?;
                        done.added += 1;
                    }
                    None => done.known += 1,
                }
                continue;
            }
            // Imported messages count as read.
            let from_now = message.timer.map(|seconds| now.after(seconds.saturating_mul(1000)));
            message.expires = message.expires.or(from_now);
            let peer = peer_of(tx.db()?, &message, &peers)?;
            if imports::is_there(tx.db()?, &message, peer.as_ref())? {
                done.known += 1;
            } else if message.expires.is_some_and(|expires| expires <= now) {
                done.expired += 1;
            } else {
                imports::insert(tx.db()?, &message, peer.as_ref(), &owner, now)?;
                done.added += 1;
            }
        }
        tx.commit().await?;
        self.0.signals.timers.notify_one();
        self.0.signals.files.notify_waiters();
        while self.0.vault.index_ahead().await {}
        Ok(done)
    }
}

/// Page with a single message, to check whether there is any.
const ONE: Page = Page { after: None, before: None, limit: Some(1), pinned: false, starred: false };

fn newest_first(mut found: Found, order: Order) -> Found {
    if order == Order::OldestFirst {
        found.messages.reverse();
    }
    found
}

fn open(path: &Path) -> Result<BufReader<Utf8Reader<BufReader<File>>>, HistoryError> {
    let file = File::open(path).map(BufReader::new);
    file.and_then(Utf8Reader::new).map(BufReader::new).map_err(unreadable(path))
}

fn unreadable(path: &Path) -> impl Fn(std::io::Error) -> HistoryError {
    move |source| HistoryError::File { doing: "read", path: path.to_owned(), source }
}

/// Returns the scope of a conversation, and whether the vault knows the conversation even without
/// messages.
fn scope_of(db: &Connection, of: &Conversation) -> Result<(Scope, bool), VaultError> {
    Ok(match of {
        Conversation::Room(room) => (Scope::Room(room::chat_id(db, room)?), room::by_id(db, room)?.is_some()),
        Conversation::With(alias) => {
            let peer = account_of(db, alias)?;
            (pages::with(db, alias, peer)?, peer.is_some())
        }
    })
}

/// Returns the peer's account of an imported message.
fn peer_of(
    db: &Connection,
    message: &Message,
    peers: &std::collections::HashMap<RoomId, AccountId>,
) -> Result<Option<AccountId>, VaultError> {
    if message.peer_account.is_some() {
        return Ok(message.peer_account);
    }
    let Some(alias) = &message.peer else { return Ok(None) };
    if let Some(peer) = message.room.and_then(|room| peers.get(&room)) {
        return Ok(Some(*peer));
    }
    Ok(contacts::by_alias(db, alias)?.map(|contact| contact.account.id()))
}
