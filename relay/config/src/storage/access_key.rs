//! The access key of a bucket: from a file or from the environment, and never from the configuration itself.

use std::fmt;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use zeroize::Zeroizing;

use crate::problem::Problem;

/// The names that every tool for S3 knows.
const ID: &str = "AWS_ACCESS_KEY_ID";
const SECRET: &str = "AWS_SECRET_ACCESS_KEY";
const TOKEN: &str = "AWS_SESSION_TOKEN";
/// Permission to read a file for users that are neither its owner nor in its group.
const OTHERS: u32 = 0o004;

/// An access key that does not expire.
#[derive(Clone, PartialEq, Eq)]
pub struct AccessKey {
    /// The public part.
    pub id: String,
    /// The secret part.
    pub secret: Zeroizing<String>,
}

impl fmt::Debug for AccessKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("AccessKey").field("id", &self.id).field("secret", &"secret").finish()
    }
}

impl AccessKey {
    /// Reads the key from the file, or from the environment if no file is named. `notes` gets warnings.
    ///
    /// The file has two lines, id and secret, or is one that tools for S3 write, such as `~/.aws/credentials`.
    ///
    /// # Errors
    /// What is wrong with the file or the environment, without their content.
    pub fn read(
        file: Option<&Path>,
        environment: impl Fn(&str) -> Option<String>,
        notes: &mut Vec<Problem>,
    ) -> Result<Self, Problem> {
        let about = "media.access_key_file";
        let (place, found) = match file {
            Some(path) => {
                let wrong = |error| {
                    let what = format!("{} cannot be read ({error})", path.display());
                    Problem::new(about, what, "correct the path, or let the user that runs the relay read it")
                };
                let text = Zeroizing::new(std::fs::read_to_string(path).map_err(wrong)?);
                let mode = path.metadata().map_err(wrong)?.permissions().mode();
                if mode & OTHERS != 0 {
                    let what = format!("every user on this machine can read {}", path.display());
                    notes.push(Problem::new(about, what, format!("run `chmod 600 {}`", path.display())));
                }
                (path.display().to_string(), Found::in_text(text.trim_start_matches('\u{feff}')))
            }
            None => {
                let variable = |name| environment(name).filter(|value| !value.is_empty()).map(Zeroizing::new);
                let found = Found { id: variable(ID), secret: variable(SECRET), token: variable(TOKEN) };
                ("the environment".to_owned(), found)
            }
        };
        match found {
            Found { token: Some(_), .. } => Err(Problem::new(
                about,
                format!("the access key in {place} is temporary (it has a session token)"),
                "create a permanent access key for the relay",
            )),
            Found { id: Some(id), secret: Some(secret), .. } => Ok(Self { id: id.to_string(), secret }),
            _ => Err(Problem::new(
                about,
                format!("there is no access key in {place}"),
                format!("specify a file with two lines (key id and secret), or set {ID} and {SECRET}"),
            )),
        }
    }
}

/// The parts of a key that were found.
#[derive(Default)]
struct Found {
    id: Option<Zeroizing<String>>,
    secret: Option<Zeroizing<String>>,
    token: Option<Zeroizing<String>>,
}

impl Found {
    fn in_text(text: &str) -> Self {
        let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
        if !lines.clone().any(|line| name_in(line) == ID) {
            let mut next = || lines.next().map(|line| Zeroizing::new(line.to_owned()));
            return Self { id: next(), secret: next(), token: None };
        }
        let (mut found, mut other_profile) = (Self::default(), false);
        for line in lines {
            if line.starts_with('[') {
                other_profile = line != "[default]";
            }
            let part = match name_in(line).as_str() {
                _ if other_profile => continue,
                ID => &mut found.id,
                SECRET => &mut found.secret,
                TOKEN => &mut found.token,
                _ => continue,
            };
            let value = line.split_once('=').map_or("", |(_, value)| value.trim().trim_matches(['"', '\'']));
            *part = Some(Zeroizing::new(value.to_owned()));
        }
        found
    }
}

/// Returns the name that a line gives a value to, as the environment writes it.
fn name_in(line: &str) -> String {
    let name = line.split_once('=').map_or("", |(name, _)| name.trim());
    name.strip_prefix("export ").unwrap_or(name).to_ascii_uppercase()
}

#[cfg(test)]
mod tests {
    use std::path::PathBuf;

    use super::*;

    fn none(_: &str) -> Option<String> {
        None
    }

    fn written(folder: &Path, text: &str) -> PathBuf {
        let file = folder.join("key");
        std::fs::write(&file, text).unwrap();
        std::fs::set_permissions(&file, std::fs::Permissions::from_mode(0o600)).unwrap();
        file
    }

    #[test]
    fn a_key_file_may_have_any_usual_form() {
        let folder = tempfile::tempdir().unwrap();
        let key = AccessKey { id: "AKEXAMPLE".into(), secret: Zeroizing::new("ab/cd+ef=".into()) };
        for text in [
            "AKEXAMPLE\nab/cd+ef=\n",
            "\u{feff}AKEXAMPLE\r\nab/cd+ef=\r\n",
            "\u{feff}AWS_ACCESS_KEY_ID=AKEXAMPLE\nAWS_SECRET_ACCESS_KEY=ab/cd+ef=\n",
            "# for the relay\n\n AKEXAMPLE \r\nab/cd+ef=",
            "AWS_ACCESS_KEY_ID=AKEXAMPLE\nAWS_SECRET_ACCESS_KEY=ab/cd+ef=\n",
            "export AWS_SECRET_ACCESS_KEY=\"ab/cd+ef=\"\nexport AWS_ACCESS_KEY_ID='AKEXAMPLE'",
            "[old]\naws_access_key_id = X\naws_secret_access_key = Y\n[default]\nregion = eu-central-1\n\
             aws_access_key_id = AKEXAMPLE\naws_secret_access_key = ab/cd+ef=\n[other]\naws_access_key_id = Z",
        ] {
            let mut notes = Vec::new();
            let read = AccessKey::read(Some(&written(folder.path(), text)), none, &mut notes);
            assert!(read.as_ref() == Ok(&key) && notes.is_empty(), "{text}: {read:?}, {notes:?}");
        }
    }

    #[test]
    fn problems_of_a_key_do_not_show_it() {
        let folder = tempfile::tempdir().unwrap();
        let mut notes = Vec::new();
        let mut read =
            |text| AccessKey::read(Some(&written(folder.path(), text)), none, &mut notes).unwrap_err();
        let wrong = [
            read("only-one-line"),
            read("aws_access_key_id=a\naws_secret_access_key=only-one-line\naws_session_token=c"),
        ];
        assert!(
            wrong[0].fix.contains("two lines") && wrong[1].fix.contains("permanent access key"),
            "{wrong:?}"
        );
        assert!(!format!("{wrong:?}").contains("only-one-line"));
        let missing = AccessKey::read(Some(Path::new("/nowhere/key")), none, &mut notes).unwrap_err();
        assert!(missing.what.contains("/nowhere/key cannot be read"), "{missing}");
        assert!(notes.is_empty(), "{notes:?}");

        let open = written(folder.path(), "a\nb");
        std::fs::set_permissions(&open, std::fs::Permissions::from_mode(0o644)).unwrap();
        AccessKey::read(Some(&open), none, &mut notes).unwrap();
        assert!(notes[0].fix.starts_with("run `chmod 600"), "{notes:?}");
    }

    #[test]
    fn the_environment_serves_as_for_other_tools() {
        let environment = |name: &str| match name {
            ID => Some("AKEXAMPLE".to_owned()),
            SECRET => Some("ab/cd+ef=".to_owned()),
            _ => Some(String::new()),
        };
        let key = AccessKey::read(None, environment, &mut Vec::new()).unwrap();
        assert_eq!(format!("{key:?}"), r#"AccessKey { id: "AKEXAMPLE", secret: "secret" }"#);
        assert_eq!(*key.secret, "ab/cd+ef=");
        assert!(
            AccessKey::read(None, none, &mut Vec::new()).unwrap_err().what.contains("in the environment")
        );
    }
}
