//! An export of another program, and what it contains.

use std::collections::{BTreeMap, HashMap};
use std::io;
use std::path::Path;
use std::sync::Arc;

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use posthouse_crypto::sha256;
use posthouse_import::limits::MAX_NAME;
use posthouse_import::{
    ChatSummary, DateOrder as ReadOrder, DateReading, Export, ExportError, Options, Record, Records, Remark,
    Summary,
};
use posthouse_media::FileContent;
use posthouse_spec::{AccountId, Millis, RoomId};

use crate::clock;
use crate::error::ClientError;
use crate::error::history::HistoryError;
use crate::files::download::blocking;
use crate::model::import::{DateChoice, DateOrder, ExportedChat, ImportPreview, ImportRemark};
use crate::text::printable::legible_line;
use crate::vault::messages::foreign;

/// Maximum number of chats in one import, so that a preview can list them.
const MAX_CHATS: usize = 5_000;
/// Maximum number of authors that a preview lists.
const MAX_PEOPLE: usize = 20_000;
/// Maximum length of a file that has only a byte order mark and line ends, bytes.
const MAX_BLANK: u64 = 16;
/// Maximum number of records that are read at once.
const BATCH: usize = 500;
/// Length of their texts from which no further one is read, bytes.
const BATCH_BYTES: usize = 1024 * 1024;

const ORDERS: [(DateOrder, ReadOrder); 3] = [
    (DateOrder::DayFirst, ReadOrder::DayFirst),
    (DateOrder::MonthFirst, ReadOrder::MonthFirst),
    (DateOrder::YearFirst, ReadOrder::YearFirst),
];

/// How the times in an export are read.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct ExportTimes {
    /// The order in dates that can be read in several ways.
    pub dates: Option<DateOrder>,
    /// The zone of times that name none, such as `Europe/Berlin`. The default is that of this device.
    pub zone: Option<String>,
}

/// An export of WhatsApp, Telegram, Signal, Element or Slack that was read once.
pub struct ChatExport {
    pub(crate) name: String,
    pub(super) export: Arc<Export>,
    pub(super) options: Options,
    pub(crate) summary: Summary,
    /// Not empty if the user has to choose.
    readings: Vec<DateReading>,
    /// The chats that were imported under another name, by number.
    pub(crate) renamed: BTreeMap<usize, RoomId>,
}

impl ChatExport {
    /// Checks whether a path is for [`Client::import_chats`](crate::Client::import_chats), and not for
    /// [`Client::import`](crate::Client::import). `is_lenient` leaves every unknown file to the latter.
    pub async fn is_meant(path: &Path, is_lenient: bool) -> bool {
        let path = path.to_owned();
        let check = move || match Export::open(&path) {
            Err(ExportError::Unknown(line)) => !is_lenient && !line.starts_with(['{', '[']),
            // An own export may be an empty file.
            Err(ExportError::Empty) => {
                path.is_dir() || path.metadata().is_ok_and(|about| about.len() > MAX_BLANK)
            }
            Err(ExportError::Io(_)) => {
                path.is_dir() || path.is_file() && path.extension().is_some_and(|it| it == "zip")
            }
            _ => true,
        };
        crate::blocking::run(check).await.unwrap_or_default()
    }

    /// Reads a file, a zip or a folder. With `content`, the path only gives the name.
    pub(crate) async fn read(
        path: &Path,
        content: Option<Arc<dyn FileContent>>,
        times: &ExportTimes,
    ) -> Result<Self, ClientError> {
        let name = Export::name_of(path);
        let zone = match &times.zone {
            None => TimeZone::system(),
            Some(zone) => TimeZone::get(zone).map_err(|_| {
                refusal(&name, format!("there is no time zone {zone}: use a name such as Europe/Berlin"))
            })?,
        };
        let now = Timestamp::from_millisecond(clock::now().0.cast_signed()).unwrap_or(Timestamp::MAX);
        let dates = ORDERS.into_iter().find(|(order, _)| times.dates == Some(*order)).map(|(_, order)| order);
        let (path, called) = (path.to_owned(), name.clone());
        let open = move || {
            Ok(content.map_or_else(|| Export::open(&path), |content| Export::of_content(&called, content)))
        };
        let export = Arc::new(blocking(open).await?.map_err(|error| refusal(&name, error))?);
        let mut read = Self {
            name: label(&name),
            export,
            options: Options { dates, zone, is_zone_chosen: times.zone.is_some(), now },
            summary: Summary::default(),
            readings: Vec::new(),
            renamed: BTreeMap::new(),
        };
        match read.summarise().await {
            Err(ExportError::AmbiguousDates(readings)) => read.readings = readings,
            done => done.map_err(|error| refusal(&name, error))?,
        }
        Ok(read)
    }

    async fn summarise(&mut self) -> Result<(), ExportError> {
        let mut batches = self.batches().await?;
        while let Some(batch) = batches.next().await? {
            batch.into_iter().try_for_each(|record| self.summary.add(record))?;
        }
        self.summary.chats.retain(|_, chat| chat.messages > 0);
        if self.summary.chats.len() > MAX_CHATS {
            return Err(ExportError::TooMany { what: "chats", limit: MAX_CHATS });
        }
        self.shorten_people();
        Ok(())
    }

    /// Keeps the owner and the most active authors. The list only serves to ask who the user is.
    fn shorten_people(&mut self) {
        let Summary { people, owner, .. } = &mut self.summary;
        let unlisted = people.len().saturating_sub(MAX_PEOPLE);
        if unlisted > 0 {
            let mut all: Vec<_> = std::mem::take(people).into_iter().collect();
            all.sort_by_key(|(id, author)| (Some(id) == owner.as_ref(), author.messages));
            people.extend(all.into_iter().skip(unlisted));
            self.summary.note(Remark::UnlistedAuthor, unlisted as u64);
        }
    }

    pub(super) async fn batches(&self) -> Result<Batches, ExportError> {
        let (export, options) = (Arc::clone(&self.export), self.options.clone());
        Ok(Batches(Some(
            crate::blocking::run(move || export.records(&options)).await.map_err(io::Error::other)??,
        )))
    }

    pub(crate) fn program(&self) -> &'static str {
        self.export.format().name()
    }

    /// Returns the id that each chat has if no other one continues it. It is the same in a later export.
    pub(crate) fn rooms(&self, own: &AccountId) -> BTreeMap<usize, RoomId> {
        let mut counts = HashMap::<_, u64>::new();
        let room = |(number, ChatSummary { chat, first_key, .. }): (&usize, &ChatSummary)| {
            let known_by = chat
                .id
                .clone()
                .or_else(|| chat.folder.clone())
                .or_else(|| chat.name.clone())
                .or(first_key.map(|key| hex::encode(key.0)))
                .unwrap_or_default();
            // Two groups may have one name.
            let count = counts.entry(known_by.clone()).or_default();
            *count += 1;
            let hash = sha256(format!("{own} {} {count} {known_by}", self.program()).as_bytes());
            (*number, self.renamed.get(number).copied().unwrap_or(foreign::read_only_room(hash)))
        };
        self.summary.chats.iter().map(room).collect()
    }

    /// Returns the preview, without what only the vault knows.
    pub(crate) fn preview(&self) -> ImportPreview {
        let noon =
            |day: Date| TimeZone::system().to_timestamp(day.at(12, 0, 0, 0)).map(millis).unwrap_or_default();
        let choice = |(order, read)| {
            let reading = self.readings.iter().find(|it| it.order == read)?;
            Some(DateChoice { order, first: noon(reading.first), last: noon(reading.last) })
        };
        let chat = |(number, it): (u64, &ChatSummary)| ExportedChat {
            number,
            name: it.chat.name.as_deref().map(label),
            messages: it.messages,
            first: it.first.map(millis).unwrap_or_default(),
            last: it.last.map(millis).unwrap_or_default(),
            files: it.files,
            bytes: it.bytes,
            missing_files: it.missing_files,
            into: None,
            proposed: None,
            is_here: false,
        };
        let remark = |(remark, count): (&Remark, &u64)| ImportRemark {
            code: remark.code().to_owned(),
            description: remark.description().to_owned(),
            count: *count,
        };
        ImportPreview {
            program: self.program().to_owned(),
            dates: ORDERS.into_iter().filter_map(choice).collect(),
            chats: (1..).zip(self.summary.chats.values()).map(chat).collect(),
            people: self
                .summary
                .people
                .iter()
                .map(|(id, author)| (id.clone(), label(&author.name)))
                .collect(),
            me: self.summary.owner.clone(),
            problems: self.summary.problems,
            first_problems: self.summary.first_problems.iter().map(ToString::to_string).collect(),
            remarks: self.summary.remarks.iter().map(remark).collect(),
        }
    }
}

/// The records of an export, read outside the async runtime.
pub(super) struct Batches(Option<Records>);

impl Batches {
    pub(super) async fn next(&mut self) -> Result<Option<Vec<Record>>, ExportError> {
        let Some(mut records) = self.0.take() else { return Ok(None) };
        let read = move || {
            let (mut batch, mut bytes) = (Vec::new(), 0);
            while batch.len() < BATCH && bytes < BATCH_BYTES {
                let Some(record) = records.next().transpose()? else { return Ok((batch, None)) };
                if let Record::Message(message) | Record::Edit(message) = &record {
                    bytes += message.text.len();
                }
                batch.push(record);
            }
            Ok::<_, ExportError>((batch, Some(records)))
        };
        let batch;
        (batch, self.0) = crate::blocking::run(read).await.map_err(io::Error::other)??;
        Ok(Some(batch))
    }
}

/// Returns the error for an export of which nothing was stored.
pub(crate) fn refusal(name: &str, why: impl std::fmt::Display) -> ClientError {
    HistoryError::NoExport { path: name.into(), why: why.to_string() }.into()
}

pub(super) fn millis(time: Timestamp) -> Millis {
    Millis(time.as_millisecond().try_into().unwrap_or(0))
}

/// Returns a name as one line that is safe to display.
pub(crate) fn label(name: &str) -> String {
    legible_line(&name.chars().take(MAX_NAME).collect::<String>())
}
