//! Actions on files: attach, send, save and open.

use std::path::{Path, PathBuf};

use posthouse_client::{Conversation, Message, Treatment};
use posthouse_platform::system::has_opener;
use posthouse_service::command::Request;
use posthouse_service::command::message::MessageCommand;
use posthouse_service::failure::{Failure, MAY_TELL_PLACE};
use posthouse_service::output::line::Line;
use posthouse_service::view::chat_key;
use posthouse_spec::Millis;

use super::content::is_once;
use super::editor::Editor;
use super::paths;
use super::question::{Deed, Question};
use super::state::{About, Mode, Sending, State};
use super::tasks::{FileJob, PASTED_FILE, Purpose};
use crate::output::style::clean;

/// Maximum number of names that a completion shows.
const MAX_NAMES: usize = 20;
/// Error code: a picture cannot be converted.
const UNSUITABLE: &str = "file-unsuitable";

impl State {
    /// Returns the files that Enter sends. A change has none.
    pub(super) fn attached(&self) -> &[PathBuf] {
        let chat = self.chat().filter(|chat| !matches!(chat.about, Some(About::Edit { .. })));
        let files = chat.and_then(|chat| self.files.attached.get(&chat_key(&chat.with)));
        files.map(Vec::as_slice).unwrap_or_default()
    }

    /// Returns the names of the attached files, by the key of their chat.
    pub(super) fn all_attached(&self) -> Vec<(String, String)> {
        let attached = self.files.attached.iter().filter(|(_, paths)| !paths.is_empty());
        attached.map(|(key, paths)| (key.clone(), pending("", paths))).collect()
    }

    fn attached_mut(&mut self) -> Option<&mut Vec<PathBuf>> {
        let address = chat_key(&self.chat()?.with);
        Some(self.files.attached.entry(address).or_default())
    }

    /// Asks for the paths of files.
    pub(super) fn ask_for_files(&mut self, now: Millis) {
        match self.chat().map(|chat| matches!(chat.about, Some(About::Edit { .. }))) {
            None => self.say("open a chat first", now),
            Some(true) => {
                self.say("you cannot attach files while editing: press Esc to cancel the edit", now)
            }
            Some(false) => {
                self.leave_selection();
                self.mode = Mode::Attach(Editor::default());
            }
        }
    }

    /// Completes the path that is being typed, and shows the names that fit.
    pub(super) fn complete_path(&mut self, now: Millis) {
        let Mode::Attach(line) = &mut self.mode else { return };
        let completion = paths::complete(line.text(), std::env::home_dir().as_deref());
        *line = Editor::new(completion.line);
        match completion.names.len() {
            0 => self.say("no matching file", now),
            1 => self.note = None,
            count => self.say(clean(&completion.names[..count.min(MAX_NAMES)].join("  ")), now),
        }
    }

    /// Attaches the files whose paths were typed.
    pub(super) fn attach(&mut self, now: Millis) {
        let Mode::Attach(line) = &self.mode else { return };
        match paths::files(line.text(), std::env::home_dir().as_deref()) {
            Ok(files) => {
                self.add_files(files);
                self.note = None;
                self.mode = Mode::Write;
            }
            Err(why) => self.say(why, now),
        }
    }

    /// Removes the file that was attached last.
    pub(super) fn detach(&mut self) {
        if let Some(attached) = self.attached_mut() {
            attached.pop();
        }
    }

    /// Attaches files to the next message of the open chat.
    pub(super) fn add_files(&mut self, files: Vec<PathBuf>) {
        if let Some(attached) = self.attached_mut() {
            attached.extend(files);
        }
    }

    /// Sends the attached files of the open chat.
    pub(super) fn send_files(
        &mut self,
        with: Conversation,
        caption: &str,
        reply_to: Option<u64>,
        treatment: Treatment,
    ) {
        let paths = self.attached_mut().map(std::mem::take).unwrap_or_default();
        let caption = caption.trim().to_owned();
        let mut command = MessageCommand::send(chat_key(&with), vec![caption.clone()]).replying_to(reply_to);
        if let MessageCommand::Send { files, original, as_file, .. } = &mut command {
            (*original, *as_file) = (treatment == Treatment::Original, treatment == Treatment::AsFile);
            files.clone_from(&paths);
        }
        self.sending.push(Sending { with: with.clone(), text: pending(&caption, &paths), about: None });
        self.start_job(FileJob::Send { with, caption, paths, reply_to, treatment }, command);
    }

    /// Sends a text to the open chat, as a file.
    pub(super) fn send_as_file(&mut self, text: String) {
        let Some(chat) = self.chat_mut() else { return };
        let with = chat.with.clone();
        let command = MessageCommand::send(chat_key(&with), Vec::new()).replying_to(chat.reply_to());
        chat.about.take_if(|_| chat.input.is_empty());
        self.sending.push(Sending { with: with.clone(), text: format!("[{PASTED_FILE}]"), about: None });
        self.start_job(FileJob::SendText { with, text }, command);
        self.show_latest();
    }

    /// Opens the files of a message with the programs of this machine.
    pub(super) fn open_files(&mut self, message: u64) {
        self.start_job(FileJob::Open, save(message));
    }

    /// Asks whether files are opened that can be seen only once.
    pub(super) fn ask_to_open_once(&mut self, message: &Message, now: Millis) {
        if has_opener() {
            let question = Question::grave("This file can only be viewed once.");
            self.mode = Mode::Ask(question.or("Open it now", Deed::OpenFiles(message.local)).or_cancel());
        } else {
            self.say(
                "this file can only be viewed once, and no program here can open files: use another device",
                now,
            );
        }
    }

    /// Saves the files of a message in the folder for downloads.
    pub(super) fn save_files(&mut self, message: &Message, now: Millis) {
        if message.files.is_empty() {
            self.say("this message has no files", now);
        } else if is_once(message) {
            self.say("this file can only be viewed once: press o to open it", now);
        } else {
            self.start_job(FileJob::Save, save(message.local));
        }
    }

    fn start_job(&mut self, job: FileJob, command: MessageCommand) {
        self.files.running += 1;
        self.files.is_warned = false;
        self.run(Purpose::Files(job), Request::Message(command));
    }

    /// Takes the answer to a job.
    pub(super) fn job_done(&mut self, job: FileJob, lines: &[Line], done: Result<(), Failure>, now: Millis) {
        self.files.running = self.files.running.saturating_sub(1);
        if let Err(failure) = &done {
            self.files.progress = None;
            self.say(clean(&failure.message), now);
        }
        // A message that has failed is in the chat, and can be sent again from there.
        let refusal = done.clone().err().filter(|_| !lines.iter().any(|line| matches!(line, Line::Sent(_))));
        match job {
            FileJob::Send { with, caption, paths, reply_to, treatment } => {
                self.end_pending(&with, &pending(&caption, &paths));
                if let Some(failure) = refusal {
                    self.files.attached.entry(chat_key(&with)).or_default().extend(paths.clone());
                    if !caption.is_empty() {
                        self.text_stored(&with, &caption, done, now);
                    }
                    if let Some(chat) = self.chat_mut().filter(|chat| chat.with == with) {
                        chat.about = chat.about.take().or(reply_to.map(About::Reply));
                        self.offer_another_way(&paths, treatment, &failure, now);
                    }
                }
            }
            FileJob::SendText { with, text } => {
                self.end_pending(&with, &format!("[{PASTED_FILE}]"));
                if refusal.is_some() {
                    self.text_stored(&with, &text, done, now);
                }
            }
            FileJob::Save if done.is_ok() => self.say(format!("saved {}", saved(lines)), now),
            FileJob::Open if done.is_ok() => self.say(format!("opened {}", saved(lines)), now),
            FileJob::Save | FileJob::Open => {}
        }
        self.reload_messages();
    }

    fn end_pending(&mut self, with: &Conversation, text: &str) {
        if let Some(place) = self.sending.iter().position(|sent| sent.with == *with && sent.text == text) {
            self.sending.remove(place);
        }
        self.reload_chat(with.clone());
    }

    /// Asks whether refused files are sent in another way, if there is one.
    ///
    /// An album is not offered unchanged, because its other files would keep their places, too.
    fn offer_another_way(&mut self, paths: &[PathBuf], tried: Treatment, failure: &Failure, now: Millis) {
        let question = match (failure.code.as_str(), paths) {
            (MAY_TELL_PLACE, [_]) => {
                Question::grave(format!("{} may contain location data that cannot be removed.", names(paths)))
                    .or("Send it unchanged, with any location data", Deed::Send(Treatment::Original))
            }
            (MAY_TELL_PLACE, _) => {
                return self
                    .say(format!("not sent. Attach this file on its own: {}", clean(&failure.message)), now);
            }
            (UNSUITABLE, _) if tried == Treatment::Standard => {
                let label = if paths.len() == 1 { "Send it as a file" } else { "Send all as files" };
                Question::offer(clean(&failure.message)).or(label, Deed::Send(Treatment::AsFile))
            }
            _ => return,
        };
        // The answer must apply to the refused files, and to no others.
        if matches!(self.mode, Mode::Write) && self.attached() == paths {
            self.note = None;
            self.mode = Mode::Ask(question.or_cancel());
        }
    }

    /// Ends the screen. If that would end a job or an upload, it only says so the first time.
    pub(super) fn leave(&mut self, now: Millis) {
        if self.files.status().is_some() && !self.files.is_warned {
            self.files.is_warned = true;
            self.say("files are still being sent or saved. Press Ctrl+Q again to quit", now);
        } else {
            self.is_over = true;
        }
    }
}

/// Returns the names of files on one line.
pub(super) fn names(paths: &[PathBuf]) -> String {
    let names: Vec<_> =
        paths.iter().filter_map(|path| path.file_name()).map(|name| name.to_string_lossy()).collect();
    clean(&names.join(", "))
}

/// Returns what stands for a message with files until the vault has it.
fn pending(caption: &str, paths: &[PathBuf]) -> String {
    format!("{caption}\n[{}]", names(paths)).trim_start().to_owned()
}

/// Returns the command that saves the files of a message. The task chooses the folder.
fn save(message: u64) -> MessageCommand {
    MessageCommand::Save { message, file: None, to: None }
}

/// Returns which files were saved, and where.
fn saved(lines: &[Line]) -> String {
    let paths: Vec<&str> = lines
        .iter()
        .filter_map(|line| if let Line::Saved(saved) = line { Some(saved.path.as_str()) } else { None })
        .collect();
    let first = paths.first().copied().unwrap_or_default();
    match Path::new(first).parent().filter(|_| paths.len() > 1) {
        Some(folder) => clean(&format!("{} files in {}", paths.len(), folder.display())),
        None => clean(first),
    }
}
