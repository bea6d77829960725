//! Search for plaintext in files, as somebody with access to the disk would do it.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use aho_corasick::AhoCorasick;
use anyhow::{Context as _, Result};

/// Result of a search in a folder.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct FileSearch {
    /// Number of files that were read.
    pub files: usize,
    /// Total size of the files, in bytes.
    pub bytes: u64,
    /// Texts that were found, each with its file.
    pub found: Vec<(String, PathBuf)>,
}

impl FileSearch {
    /// Reads every file below `folder` and searches for each text as UTF-8, UTF-16, hexadecimal and
    /// base64.
    ///
    /// # Errors
    /// A file cannot be read.
    pub fn folder(folder: &Path, texts: &[impl AsRef<str>]) -> Result<Self> {
        let forms: Vec<(usize, Vec<u8>)> = texts
            .iter()
            .enumerate()
            .flat_map(|(number, text)| forms(text.as_ref()).into_iter().map(move |form| (number, form)))
            .collect();
        let needles = AhoCorasick::new(forms.iter().map(|(_, form)| form))?;
        let text_of = |form: usize| texts[forms[form].0].as_ref();
        let mut search = Self::default();
        search.walk(folder, &needles, &text_of)?;
        Ok(search)
    }

    fn walk<'a>(
        &mut self,
        folder: &Path,
        needles: &AhoCorasick,
        text_of: &impl Fn(usize) -> &'a str,
    ) -> Result<()> {
        for entry in fs::read_dir(folder).with_context(|| format!("reading {}", folder.display()))? {
            let path = entry?.path();
            if path.is_dir() {
                self.walk(&path, needles, text_of)?;
            } else if path.is_file() {
                let bytes = fs::read(&path).with_context(|| format!("reading {}", path.display()))?;
                self.files += 1;
                self.bytes += bytes.len() as u64;
                let hits = needles.find_overlapping_iter(&bytes);
                let texts: BTreeSet<&str> = hits.map(|hit| text_of(hit.pattern().as_usize())).collect();
                self.found.extend(texts.into_iter().map(|text| (text.to_owned(), path.clone())));
            }
        }
        Ok(())
    }
}

fn forms(text: &str) -> Vec<Vec<u8>> {
    let utf16 = |order: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(order).collect::<Vec<u8>>();
    let hex: String = text.bytes().map(|byte| format!("{byte:02x}")).collect();
    let mut forms = vec![text.as_bytes().to_vec(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)];
    forms.extend([hex.to_uppercase().into_bytes(), hex.into_bytes()]);
    forms.extend((0..3).map(|offset| base64_core(text, offset)));
    forms
}

/// Returns the base64 characters of a text that do not depend on the surrounding bytes, if the text
/// begins `offset` bytes into a group of three.
fn base64_core(text: &str, offset: usize) -> Vec<u8> {
    const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    let whole: Vec<u8> = text.bytes().skip((3 - offset) % 3).collect();
    let groups = whole.as_chunks::<3>().0.iter().flat_map(|group| {
        let bits = u32::from(group[0]) << 16 | u32::from(group[1]) << 8 | u32::from(group[2]);
        [18, 12, 6, 0].map(|shift| ALPHABET[(bits >> shift & 63) as usize])
    });
    groups.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_found_in_every_form() {
        let folder = tempfile::tempdir().unwrap();
        let text = "meet me at noon";
        for form in forms(text) {
            fs::create_dir_all(folder.path().join("deep")).unwrap();
            let file = folder.path().join("deep/file");
            fs::write(&file, [b"before ", &form[..], b" behind"].concat()).unwrap();
            let search = FileSearch::folder(folder.path(), &[text, "something else"]).unwrap();
            assert_eq!(search.found, [(text.to_owned(), file)]);
        }
    }

    #[test]
    fn base64_is_that_of_the_standard() {
        assert_eq!(base64_core("Man", 0), b"TWFu");
        assert_eq!(base64_core("xMan", 2), b"TWFu");
        assert_eq!(base64_core("xxMan", 1), b"TWFu");
    }
}
