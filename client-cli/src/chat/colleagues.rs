//! The search for colleagues while a name is typed.

use posthouse_client::{Colleague, DirectoryEntries};
use posthouse_service::command::Request;
use posthouse_service::command::person::PersonCommand;
use posthouse_spec::{Domain, Millis};

/// Pause in typing after which the directory is asked, milliseconds.
const DELAY: u64 = 250;
/// Maximum number of partners that one search asks.
const MAX_PARTNERS: usize = 8;

/// What is searched, and who was found.
#[derive(Debug, Default)]
pub(crate) struct Colleagues {
    /// The partners of the own relay, once that is known to have a directory.
    pub(crate) partners: Option<Vec<Domain>>,
    pub(crate) text: String,
    pub(crate) found: Vec<Colleague>,
    /// When `text` is searched.
    pub(crate) due: Option<Millis>,
}

impl Colleagues {
    /// Returns the request for one directory.
    pub(crate) fn request(text: &str, at: Option<Domain>) -> Request {
        let words = text.split_whitespace().map(str::to_owned).collect();
        Request::Person(PersonCommand::Directory { words, teams: false, groups: false, at, after: None })
    }

    /// Takes what is typed now, and returns the requests that are due. No relay gets an address or a link.
    pub(crate) fn search(&mut self, text: &str, now: Millis) -> Vec<Request> {
        let Some(partners) = &self.partners else { return Vec::new() };
        if text != self.text {
            self.text = text.to_owned();
            self.found.clear();
            self.due = (!text.is_empty() && !text.contains(['@', ':'])).then(|| now.after(DELAY));
        }
        if self.due.take_if(|due| *due <= now).is_none() {
            return Vec::new();
        }
        let partners = partners.iter().take(MAX_PARTNERS).cloned().map(Some);
        [None].into_iter().chain(partners).map(|at| Self::request(text, at)).collect()
    }

    /// Takes the answer to a search. Returns whether it has found somebody for what is typed now.
    pub(crate) fn take(&mut self, text: &str, mut page: DirectoryEntries) -> bool {
        page.people.retain(|person| !text.is_empty() && text == self.text && !self.found.contains(person));
        let has_news = !page.people.is_empty();
        self.found.extend(page.people);
        self.partners = Some(page.partners);
        has_news
    }
}
