//! Stores an export in batches. Each is durable, and other tasks get the vault in between.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::time::Duration;

use posthouse_import::{Attachment, Message, Record, add_line};
use posthouse_runtime::task::pause;
use posthouse_runtime::time::Instant;
use posthouse_spec::{MessageId, RoomId};

use super::convert::{Common, Converter};
use super::earlier::StoredIds;
use super::source::{ChatExport, refusal};
use super::{choices, files};
use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::error::history::HistoryError;
use crate::files::kept::delete_unused;
use crate::files::seal::SealedFile;
use crate::model::import::{ImportOutcome, ImportProgress};
use crate::vault::account::{import_parts, records};
use crate::vault::files::blobs;
use crate::vault::messages::foreign::{ForeignMessage, Place, Source};
use crate::vault::messages::imported::{self, ImportRecord};
use crate::vault::messages::imported_chats;
use crate::vault::messages::reimported::Change;
use crate::vault::rooms::chat_log;

/// Time after which a batch is stored, however few messages it has.
const MAX_BATCH_TIME: Duration = Duration::from_secs(1);

/// Imports the chats that have a place. `chosen` has the keys of the conversations that continue some of them.
pub(crate) async fn import(
    context: &Context,
    export: &ChatExport,
    places: BTreeMap<usize, Place>,
    chosen: Vec<(RoomId, String)>,
    me: Option<String>,
) -> Result<ImportOutcome, ClientError> {
    let mut batches = export.batches().await.map_err(|error| refusal(&export.name, error))?;
    let about = &export.summary.chats;
    let total = places.keys().map(|number| about[number].messages).sum();
    let converter = |(number, place)| (number, Converter::new(place, export.program(), &about[&number]));
    let mut chats: BTreeMap<usize, Converter> = places.into_iter().map(converter).collect();
    // Otherwise messages would count as known, and be deleted afterwards.
    remove_pending(context).await?;
    let mut run = Run::begin(context, export, chosen, me, total).await?;
    if let Some(chat) = chats.values().next() {
        run.stored_ids = StoredIds::find(context, export, chat).await?;
        run.retracted
            .extend(run.stored_ids.iter().flat_map(|ids| &ids.fragments).map(|id| (chat.place().id(), *id)));
    }
    while let Some(batch) = batches.next().await.map_err(|error| interrupted(export, error))? {
        for record in batch {
            match record {
                Record::Message(message) if let Some(chat) = chats.get_mut(&message.chat) => {
                    run.add_message(chat, message).await?
                }
                Record::Edit(edit) if let Some(chat) = chats.get(&edit.chat) => {
                    run.batch.extend(chat.convert_edit(&run.common, edit).map(|part| (part, Vec::new())));
                }
                Record::NoMessage { chat, key } if let Some(chat) = chats.get(&chat) => {
                    run.retracted.push((chat.place().id(), chat.id(&key, 0)))
                }
                _ => {}
            }
        }
        run.store(false).await?;
    }
    run.store(true).await?;
    if run.outcome.corrected > 0 {
        delete_unused(&context.vault).await?;
    }
    Ok(std::mem::take(&mut run.outcome))
}

/// Deletes the messages and files of removed imports and cleared chats.
pub(crate) async fn remove_pending(context: &Context) -> Result<(), ClientError> {
    while imported::any_removed(context.vault.read().await?.db()?)? {
        let mut tx = context.vault.begin().await?;
        imported::remove_some(tx.database()).await?;
        tx.commit().await?;
        delete_unused(&context.vault).await?;
    }
    Ok(())
}

struct Run<'a> {
    context: &'a Context,
    export: &'a ChatExport,
    common: Common,
    record: ImportRecord,
    /// The choices that are not stored yet.
    chosen: Vec<(RoomId, String)>,
    batch: Vec<(ForeignMessage, Vec<SealedFile>)>,
    /// What is to be deleted with the batch, each with its conversation.
    retracted: Vec<([u8; 32], MessageId)>,
    stored_ids: Option<StoredIds>,
    batch_began: Instant,
    /// The conversations that have got messages.
    changed: BTreeSet<[u8; 32]>,
    progress: ImportProgress,
    outcome: ImportOutcome,
}

impl<'a> Run<'a> {
    /// Begins an import, or continues an interrupted one of the same export.
    async fn begin(
        context: &'a Context,
        export: &'a ChatExport,
        chosen: Vec<(RoomId, String)>,
        me: Option<String>,
        total: u64,
    ) -> Result<Self, ClientError> {
        let (program, now) = (export.program().to_owned(), context.signals.correct_time(clock::now()));
        let earlier = imported::list(context.vault.read().await?.db()?)?;
        let continued = earlier
            .into_iter()
            .find(|it| !it.complete && it.name == export.name && it.program == program)
            .map(|it| it.import);
        let import = continued.clone().unwrap_or_else(|| hex::encode(rand::random::<[u8; 4]>()));
        let progress = ImportProgress { done: 0, total };
        context.import_progress.send_replace(progress);
        Ok(Self {
            context,
            export,
            record: ImportRecord {
                program: program.clone(),
                name: export.name.clone(),
                time: now,
                complete: false,
            },
            common: Common::new(&program, import, me),
            chosen,
            batch: Vec::new(),
            retracted: Vec::new(),
            stored_ids: None,
            batch_began: Instant::now(),
            changed: BTreeSet::new(),
            progress,
            outcome: ImportOutcome { import: continued, ..ImportOutcome::default() },
        })
    }

    async fn add_message(&mut self, chat: &mut Converter, mut message: Message) -> Result<(), ClientError> {
        if let Some(answered) =
            message.reply_to.filter(|_| message.answered.is_some()).map(|key| chat.id(&key, 0))
            && (self.batch.iter().any(|(earlier, _)| earlier.id == answered)
                || imported_chats::has(self.context.vault.read().await?.db()?, &answered)?)
        {
            message.answered = None;
        }
        for (mut part, files) in chat.convert(&self.common, message) {
            if let Some(stored_ids) = &mut self.stored_ids {
                part.id = stored_ids.next(self.context, part.id).await?;
            }
            chat.link(&mut part);
            self.add(part, files).await?;
        }
        self.progress.done += 1;
        Ok(())
    }

    async fn add(&mut self, mut message: ForeignMessage, files: Vec<Attachment>) -> Result<(), ClientError> {
        let (count, mut all) = (files.len(), Vec::new());
        if count > 0 && imported::needs_files(self.context.vault.read().await?.db()?, &message, count)? {
            for file in files {
                if let Some((stored, sealed)) =
                    files::encrypt(self.context, self.export.export.clone(), file.clone(), count).await?
                {
                    message.files.push(stored);
                    all.push(sealed);
                } else {
                    add_line(
                        message.text.get_or_insert_default(),
                        &format!("[{}, damaged in the export]", file.name),
                    );
                    self.outcome.damaged_files += 1;
                }
            }
        }
        self.batch.push((message, all));
        if self.batch_began.elapsed() < MAX_BATCH_TIME { Ok(()) } else { self.store(false).await }
    }

    async fn store(&mut self, is_last: bool) -> Result<(), ClientError> {
        let (Context { vault, owner, .. }, import, now) =
            (self.context, &self.common.origin.import, clock::now());
        let mut tx = vault.begin().await?;
        let db = tx.db()?;
        if imported::is_removed(db, import)? {
            return Err(interrupted(self.export, "the import was removed in the meantime"));
        }
        let is_shared = owner.account.now().devices().len() > 1;
        let (mut kept, mut changed, mut has_own) = (Vec::new(), BTreeSet::new(), false);
        for (mut message, files) in self.batch.drain(..) {
            pause().await;
            message.imported = self.context.signals.correct_time(now);
            let Some(stored) = imported::store(db, owner, &message)? else {
                self.outcome.known += u64::from(message.source != Source::EditLog);
                continue;
            };
            match stored.change {
                Change::Added | Change::Completed => self.outcome.added += 1,
                // The message has been counted, if this import has brought it.
                Change::Corrected => {
                    self.outcome.corrected +=
                        u64::from(message.source != Source::EditLog || stored.import != *import)
                }
            }
            has_own |= stored.change == Change::Added;
            changed.insert(message.place.id());
            if is_shared {
                import_parts::queue(db, stored.local)?;
            }
            for file in files {
                blobs::put(db, &file.blob, true, now)?;
                kept.push(file.written);
            }
        }
        for (chat, id) in self.retracted.drain(..) {
            if imported::retract(db, &id, now)? {
                self.outcome.corrected += 1;
                changed.insert(chat);
            }
        }
        self.changed.extend(&changed);
        for chat in if is_last { &self.changed } else { &changed } {
            records::clear(db, &format!("removed/{}", hex::encode(chat)), now)?;
            chat_log::note_import(db, chat, is_last)?;
        }
        // An import that only completes or corrects messages is not listed: its removal would delete nothing.
        if self.outcome.import.as_ref().map_or(has_own, |_| is_last) {
            self.record.complete = is_last;
            imported::set_record(db, import, &self.record, now)?;
            self.outcome.import = Some(import.clone());
        }
        if self.outcome.import.is_some() {
            for (chat, key) in self.chosen.drain(..) {
                choices::set(db, &chat, import, &key, now)?;
            }
        }
        // A commit goes on if this future is dropped.
        kept.iter_mut().for_each(|chunks| chunks.keep());
        tx.commit().await?;
        self.context.import_progress.send_replace(self.progress);
        while vault.index_ahead().await {}
        self.batch_began = Instant::now();
        Ok(())
    }
}

impl Drop for Run<'_> {
    fn drop(&mut self) {
        self.context.import_progress.send_replace(ImportProgress::default());
        self.context.signals.files.notify_waiters();
        self.context.signals.want_work();
    }
}

fn interrupted(export: &ChatExport, why: impl std::fmt::Display) -> ClientError {
    HistoryError::File {
        doing: "import the rest of",
        path: export.name.clone().into(),
        source: io::Error::other(why.to_string()),
    }
    .into()
}
