//! Files of messages.

use posthouse_crypto::BlobSecret;
use posthouse_spec::blob::BlobUrl;
use posthouse_spec::cbor::{Cbor as _, Octets};
use posthouse_spec::client::http::Base64;
use posthouse_spec::content::{self, BLOB_ENCRYPTION, Disposition, ExternalPart, NestedPart, PartBody};
use posthouse_spec::{BlobName, Domain, Millis};
use serde::{Deserialize, Serialize};

/// Number of SHA-256 in the named-information registry.
const SHA256: u8 = 1;

/// A file of a message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attachment {
    /// Number of the file in its message, starting at 1.
    pub number: u64,
    /// File name, as given by the sender. Never use it as a path.
    pub name: String,
    /// Media type, such as `image/jpeg`, according to the sender.
    pub media_type: String,
    /// Length, bytes.
    pub size: u64,
    /// Display width, in pixels.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub width: Option<u32>,
    /// Display height, in pixels.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub height: Option<u32>,
    /// Duration, in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub duration_ms: Option<u64>,
    /// Whether it is a voice message.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub voice: bool,
    /// Loudness of a recording over its duration: one byte for each part, from silent to loud.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waveform: Option<Base64>,
    /// Whether it is a view-once file, which the sender wants deleted after it is opened.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub once: bool,
    /// Whether the message contains a preview of it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub preview: bool,
    /// Time until which relays keep the file. Absent until the file is uploaded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires: Option<Millis>,
    /// The file reference with its secret, encoded as in a message. Only exports include it, so that an import can
    /// download the file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reference: Option<Base64>,
}

impl Attachment {
    /// Returns the file that the reference names, if there is one that this version can download.
    pub(crate) fn stored(&self) -> Option<StoredFile> {
        let reference = content::Attachment::from_cbor(&self.reference.as_ref()?.0).ok()?;
        StoredFile::from_content(&reference)
    }

    /// Formats the name and size for display.
    pub(crate) fn in_words(&self) -> String {
        in_words(self.voice, &self.name, self.size)
    }
}

/// A file as the vault stores it: with its secret, and what is shown before it is downloaded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredFile {
    pub(crate) name: String,
    #[serde(rename = "type")]
    pub(crate) media_type: String,
    pub(crate) size: u64,
    /// The relay to which it was uploaded.
    pub(crate) relay: Domain,
    pub(crate) blob: BlobName,
    pub(crate) secret: FileSecret,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) expires: Option<Millis>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) width: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) height: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) duration: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) thumbhash: Option<Base64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) waveform: Option<Base64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) preview: Option<Base64>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) voice: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) once: bool,
    /// Whether a view-once file was saved here.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) opened: bool,
}

/// The secret of a file. Its `Debug` output does not contain it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Base64", into = "Base64")]
pub(crate) struct FileSecret(pub(crate) BlobSecret);

impl From<FileSecret> for Base64 {
    fn from(secret: FileSecret) -> Self {
        Self(secret.0.as_bytes().to_vec())
    }
}

impl TryFrom<Base64> for FileSecret {
    type Error = &'static str;
    fn try_from(bytes: Base64) -> Result<Self, Self::Error> {
        BlobSecret::from_slice(&bytes.0).map(Self).ok_or("the secret of a file has 32 bytes")
    }
}

fn octets<const MAX: usize>(bytes: Option<&Base64>) -> Option<Octets<MAX>> {
    bytes.and_then(|bytes| Octets::new(bytes.0.clone()).ok())
}

fn base64<const MAX: usize>(octets: Option<&Octets<MAX>>) -> Option<Base64> {
    octets.map(|octets| Base64(octets.to_vec()))
}

impl StoredFile {
    /// Returns a file of which nothing is shown before its download.
    pub(crate) fn new(
        name: String,
        media_type: String,
        size: u64,
        relay: Domain,
        blob: BlobName,
        secret: BlobSecret,
    ) -> Self {
        Self {
            name,
            media_type,
            size,
            relay,
            blob,
            secret: FileSecret(secret),
            expires: None,
            width: None,
            height: None,
            duration: None,
            thumbhash: None,
            waveform: None,
            preview: None,
            voice: false,
            once: false,
            opened: false,
        }
    }

    /// Returns what programs see of the file.
    pub(crate) fn shown(&self, number: u64) -> Attachment {
        Attachment {
            number,
            name: self.name.clone(),
            media_type: self.media_type.clone(),
            size: self.size,
            width: self.width,
            height: self.height,
            duration_ms: self.duration,
            voice: self.voice,
            waveform: self.waveform.clone(),
            once: self.once,
            preview: self.preview.is_some(),
            expires: self.expires,
            reference: None,
        }
    }

    /// Returns what an export contains of the file. One that may be opened only once has no reference.
    pub(crate) fn exported(&self, number: u64) -> Attachment {
        let reference = (!self.once).then(|| Base64(self.to_content().to_cbor()));
        Attachment { reference, ..self.shown(number) }
    }

    /// Returns the file as a message contains it.
    pub(crate) fn to_content(&self) -> content::Attachment {
        let part = ExternalPart {
            content_type: self.media_type.clone(),
            url: BlobUrl { relay: self.relay.clone(), blob: self.blob }.to_string(),
            expires: self.expires.map_or(0, |at| u32::try_from(at.0 / 1000).unwrap_or(u32::MAX)),
            size: self.size,
            encryption: BLOB_ENCRYPTION,
            key: self.secret.0.as_bytes().to_vec(),
            nonce: Vec::new(),
            associated_data: Vec::new(),
            hash: SHA256,
            content_hash: self.blob.as_bytes().to_vec(),
            description: String::new(),
            filename: self.name.clone(),
        };
        content::Attachment {
            part: NestedPart {
                disposition: Disposition::ATTACHMENT,
                language: String::new(),
                body: PartBody::External(part),
            },
            preview: octets(self.preview.as_ref()),
            width: self.width,
            height: self.height,
            duration: self.duration,
            thumbhash: octets(self.thumbhash.as_ref()),
            waveform: octets(self.waveform.as_ref()),
            voice: self.voice.then_some(true),
            once: self.once.then_some(true),
        }
    }

    /// Reads a file of a message. Returns `None` if this version cannot download it.
    pub(crate) fn from_content(file: &content::Attachment) -> Option<Self> {
        let PartBody::External(part) = &file.part.body else { return None };
        let url: BlobUrl = part.url.parse().ok()?;
        if part.encryption != BLOB_ENCRYPTION || part.content_hash != url.blob.as_bytes() {
            return None;
        }
        Some(Self {
            name: part.filename.clone(),
            media_type: part.content_type.clone(),
            size: part.size,
            relay: url.relay,
            blob: url.blob,
            secret: FileSecret(BlobSecret::from_slice(&part.key)?),
            expires: (part.expires > 0).then(|| Millis(u64::from(part.expires) * 1000)),
            width: file.width,
            height: file.height,
            duration: file.duration,
            thumbhash: base64(file.thumbhash.as_ref()),
            waveform: base64(file.waveform.as_ref()),
            preview: base64(file.preview.as_ref()),
            voice: file.voice == Some(true),
            once: file.once == Some(true),
            opened: false,
        })
    }

    /// Returns name and size in words.
    pub(crate) fn in_words(&self) -> String {
        in_words(self.voice, &self.name, self.size)
    }
}

fn in_words(is_voice: bool, name: &str, size: u64) -> String {
    format!("{}, {}", if is_voice { "voice message" } else { name }, size_in_words(size))
}

/// Formats a number of bytes for display, for example `2.4 MB`.
#[must_use]
pub fn size_in_words(bytes: u64) -> String {
    const UNITS: [&str; 4] = ["kB", "MB", "GB", "TB"];
    if bytes < 1000 {
        return format!("{bytes} bytes");
    }
    let (mut value, mut unit) = (bytes as f64 / 1000.0, 0);
    while value >= 999.5 && unit + 1 < UNITS.len() {
        (value, unit) = (value / 1000.0, unit + 1);
    }
    let digits = usize::from(value < 9.95);
    format!("{value:.digits$} {}", UNITS[unit])
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    /// Returns a picture.
    pub(crate) fn roses() -> StoredFile {
        StoredFile {
            name: "roses.jpg".to_owned(),
            media_type: "image/jpeg".to_owned(),
            size: 2_400_000,
            relay: "a.example".parse().unwrap(),
            blob: BlobName::new([1; 32]),
            secret: FileSecret(BlobSecret::from_slice(&[2; 32]).unwrap()),
            expires: Some(Millis(1_793_000_000_000)),
            width: Some(1600),
            height: Some(1200),
            duration: None,
            thumbhash: Some(Base64(vec![3; 25])),
            waveform: None,
            preview: Some(Base64(vec![4; 100])),
            voice: false,
            once: true,
            opened: false,
        }
    }

    #[test]
    fn a_file_is_the_same_in_the_vault_and_in_a_message() {
        let file = roses();
        assert_eq!(StoredFile::from_content(&file.to_content()), Some(file.clone()));
        let json = serde_json::to_string(&file).unwrap();
        assert_eq!(serde_json::from_str::<StoredFile>(&json).unwrap(), file);
        assert!(!format!("{file:?}").contains("2, 2"));
    }

    #[test]
    fn a_file_that_is_stored_elsewhere_is_not_ours() {
        let change = |change: fn(&mut ExternalPart)| {
            let mut file = roses().to_content();
            let PartBody::External(part) = &mut file.part.body else { panic!("it is external") };
            change(part);
            StoredFile::from_content(&file)
        };
        assert!(change(|_| ()).is_some());
        assert_eq!(change(|part| part.url = "https://a.example/roses.jpg".to_owned()), None);
        assert_eq!(change(|part| part.encryption = 1), None);
        assert_eq!(change(|part| part.content_hash = vec![9; 32]), None);
        assert_eq!(change(|part| part.key.truncate(16)), None);
    }

    #[test]
    fn sizes_are_rounded_as_people_say_them() {
        let sizes =
            [(0, "0 bytes"), (999, "999 bytes"), (1_000, "1.0 kB"), (9_949, "9.9 kB"), (9_950, "10 kB")];
        for (bytes, words) in
            sizes.into_iter().chain([(999_600, "1.0 MB"), (2_400_000, "2.4 MB"), (4 << 30, "4.3 GB")])
        {
            assert_eq!(size_in_words(bytes), words);
        }
    }
}
