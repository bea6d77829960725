//! Actions on files: attach, send, save and open.

use std::path::{Path, PathBuf};

use posthouse_client::{Conversation, Direction, Message, Treatment};
use posthouse_platform::programs::has_opener;
use posthouse_service::command::Request;
use posthouse_service::command::message::MessageCommand;
use posthouse_service::failure::{Failure, MAY_TELL_PLACE};
use posthouse_service::output::line::Line;
use posthouse_service::view::chat_key;
use posthouse_spec::Millis;

use super::editor::Editor;
use super::paths;
use super::state::{Mode, Sending, State};
use super::tasks::{FileJob, Purpose};
use crate::output::style::clean;

/// Maximum number of names that a completion shows.
const MAX_NAMES: usize = 20;

impl State {
    /// Returns the files that Enter sends. A reply and a change have none.
    pub(super) fn attached(&self) -> &[PathBuf] {
        let chat = self.chat().filter(|chat| chat.about.is_none());
        let files = chat.and_then(|chat| self.files.attached.get(&chat_key(&chat.with)));
        files.map(Vec::as_slice).unwrap_or_default()
    }

    fn attached_mut(&mut self) -> Option<&mut Vec<PathBuf>> {
        let address = chat_key(&self.chat()?.with);
        Some(self.files.attached.entry(address).or_default())
    }

    /// Asks for the paths of files.
    pub(super) fn ask_for_files(&mut self, now: Millis) {
        match self.chat().map(|chat| chat.about.is_some()) {
            None => self.say("open a chat first", now),
            Some(true) => self.say("a reply or a change cannot have files", now),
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
            0 => self.say("no file begins like that", now),
            1 => self.note = None,
            count => self.say(clean(&completion.names[..count.min(MAX_NAMES)].join("  ")), now),
        }
    }

    /// Attaches the files whose paths were typed.
    pub(super) fn attach(&mut self, now: Millis) {
        let Mode::Attach(line) = &self.mode else { return };
        match paths::files(line.text(), std::env::home_dir().as_deref()) {
            Ok(files) => {
                if let Some(attached) = self.attached_mut() {
                    attached.extend(files);
                }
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

    /// Returns whether the only attached file was refused because it may tell where it was made.
    pub(super) fn may_tell_place(&self) -> bool {
        matches!(self.attached(), [file] if Some(file) == self.files.with_place.as_ref())
    }

    /// Takes the answer to the question whether this file is sent unchanged.
    pub(super) fn answer_unchanged(&mut self, is_yes: bool, now: Millis) {
        self.mode = Mode::Write;
        self.note = None;
        if is_yes && self.may_tell_place() {
            self.send(Treatment::Original, now);
        } else {
            self.say("nothing was sent. Esc removes the file", now);
        }
    }

    /// Says how to go on with files that were refused because one may tell where it was made.
    ///
    /// The question waits for Enter, because a letter that is typed meanwhile must not answer it. An album is not offered,
    /// because its other files would keep their places, too.
    fn refused_for_place(&mut self, paths: &[PathBuf], failure: &Failure, now: Millis) {
        if let [file] = paths {
            self.files.with_place = Some(file.clone());
            self.say("not sent: it may tell where it was made. Enter offers to send it unchanged", now);
        } else {
            self.say(format!("not sent. Attach this one alone: {}", clean(&failure.message)), now);
        }
    }

    /// Sends the attached files of the open chat.
    pub(super) fn send_files(&mut self, with: Conversation, caption: &str, treatment: Treatment) {
        self.files.with_place = None;
        let paths = self.attached_mut().map(std::mem::take).unwrap_or_default();
        let caption = caption.trim().to_owned();
        let mut command = MessageCommand::send(chat_key(&with), vec![caption.clone()]);
        if let MessageCommand::Send { files, original, .. } = &mut command {
            *original = treatment == Treatment::Original;
            files.clone_from(&paths);
        }
        self.sending.push(Sending { with: with.clone(), text: pending(&caption, &paths), about: None });
        self.start_job(FileJob::Send { with, caption, paths }, command);
    }

    /// Saves the files of a message in the folder for downloads.
    pub(super) fn save_files(&mut self, message: &Message, now: Millis) {
        if message.files.is_empty() {
            self.say("this message has no files", now);
        } else if is_once(message) {
            self.say("this is to be seen once: o opens it", now);
        } else {
            self.start_job(FileJob::Save, save(message));
        }
    }

    /// Opens the files of a message with the programs of this machine.
    pub(super) fn open_files(&mut self, message: &Message, now: Millis) {
        let is_confirmed = self.files.to_confirm.take() == Some(message.local);
        if !is_once(message) || is_confirmed {
            self.start_job(FileJob::Open, save(message));
        } else if has_opener() {
            self.files.to_confirm = Some(message.local);
            self.say("this can be seen only once: Enter and o once more open it", now);
        } else {
            self.say("this can be seen only once, and no program here opens files: use another device", now);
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
        match job {
            FileJob::Send { with, caption, paths } => {
                let text = pending(&caption, &paths);
                if let Some(place) =
                    self.sending.iter().position(|sent| sent.with == with && sent.text == text)
                {
                    self.sending.remove(place);
                }
                // A message that has failed is in the chat, and can be sent again from there.
                if done.is_ok() || lines.iter().any(|line| matches!(line, Line::Sent(_))) {
                    self.reload_chat(with.clone());
                } else {
                    self.files.attached.entry(chat_key(&with)).or_default().extend(paths.clone());
                    if !caption.is_empty() {
                        self.text_stored(&with, &caption, done.clone(), now);
                    }
                    if let Err(failure) = &done
                        && failure.code == MAY_TELL_PLACE
                    {
                        self.refused_for_place(&paths, failure, now);
                    }
                }
            }
            FileJob::Save if done.is_ok() => self.say(format!("saved {}", saved(lines)), now),
            FileJob::Open if done.is_ok() => self.say(format!("opened {}", saved(lines)), now),
            FileJob::Save | FileJob::Open => {}
        }
        self.reload_messages();
    }

    /// Ends the screen. If that would end a job or an upload, it only says so the first time.
    pub(super) fn leave(&mut self, now: Millis) {
        if self.files.status().is_some() && !self.files.is_warned {
            self.files.is_warned = true;
            self.say("files are still being sent or saved. Ctrl+Q once more leaves", now);
        } else {
            self.is_over = true;
        }
    }
}

/// Returns whether opening the files of a message deletes it.
fn is_once(message: &Message) -> bool {
    message.direction == Direction::In && message.files.iter().any(|file| file.once)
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
fn save(message: &Message) -> MessageCommand {
    MessageCommand::Save { message: message.local, file: None, to: None }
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
