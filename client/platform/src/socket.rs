//! The protocol on the local socket of a running `listen`.
//!
//! The format is private to these programs, and may change with any version. Each side writes one JSON value a line:
//!
//! ```text
//! client: {"command":"history","with":"bob@b.example","timeout_ms":10000,"offline":true}
//! daemon: {"line":{…}} or {"export":"…"}    output, any number of times
//! daemon: "confirm"                         the client answers "shown" when all output before it was shown
//! daemon: {"question":"…"}                  only if the request has "asks":true; the client answers "yes" or "no"
//! daemon: {"read":{"stream":0,…}}           only if it is {"with_streams":{…},"sizes":[…]};
//!                                           the client answers {"bytes":N} and N bytes, or {"unreadable":"…"}
//! daemon: "done" or {"failed":{"code":…,"message":…,"exit":…}}
//! ```
//!
//! Then the client may send its next request.

use std::io;

use posthouse_service::failure::Failure;
use posthouse_service::output::line::Line;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncBufRead, AsyncBufReadExt as _, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};

/// Beginning of the failure for a request that cannot be read. Every released version words it so.
pub(crate) const UNREADABLE: &str = "cannot read the request";
/// Maximum length of a line, bytes.
const MAX_LINE: u64 = 4 * 1024 * 1024;

/// The first line of an exchange.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum Opening<R> {
    /// A version without streams cannot read this. Otherwise it would send the files that have those names.
    WithStreams {
        with_streams: R,
        /// The length of each stream, bytes.
        sizes: Vec<u64>,
    },
    Plain(R),
}

/// A part of a stream of the request.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Part {
    /// The number of the stream, from 0.
    pub(crate) stream: usize,
    /// The position of the part, bytes.
    pub(crate) position: u64,
    /// Its maximum length, bytes.
    pub(crate) len: usize,
}

/// One line of an answer.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Reply {
    /// A line of output.
    Line(Line),
    /// A line of an export.
    Export(String),
    /// Requests a [`ClientAnswer`] when everything before it was shown.
    Confirm,
    /// Asks the person whose terminal this is. Sent only if the request allows questions.
    Question(String),
    /// Requests a part of a stream.
    Read(Part),
    /// The command has succeeded.
    Done,
    /// The command has failed.
    Failed(Failure),
}

/// Answer to [`Reply::Confirm`], [`Reply::Question`] and [`Reply::Read`].
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum ClientAnswer {
    /// Everything before it was shown.
    Shown,
    Yes,
    No,
    /// This many bytes of the part follow the line.
    Bytes(usize),
    /// The part cannot be read, for this reason.
    Unreadable(String),
}

/// Reads one line. Returns `None` at the end of the stream.
///
/// # Errors
/// The line is too long or invalid, or the stream fails.
pub(crate) async fn read<T: DeserializeOwned>(
    from: &mut (impl AsyncBufRead + Unpin),
) -> io::Result<Option<T>> {
    let mut line = Vec::new();
    from.take(MAX_LINE).read_until(b'\n', &mut line).await?;
    match line.pop() {
        None => Ok(None),
        Some(b'\n') => serde_json::from_slice(&line).map(Some).map_err(io::Error::from),
        Some(_) => Err(io::Error::new(
            io::ErrorKind::InvalidData,
            format!("a line does not end within {MAX_LINE} bytes"),
        )),
    }
}

/// Writes one line.
///
/// # Errors
/// The stream fails.
pub(crate) async fn write(to: &mut (impl AsyncWrite + Unpin), value: &impl Serialize) -> io::Result<()> {
    let mut line = serde_json::to_vec(value)?;
    line.push(b'\n');
    to.write_all(&line).await
}

#[cfg(test)]
mod tests {
    use posthouse_service::command::message::MessageCommand;
    use posthouse_service::command::{Request, TimedRequest};

    use super::*;

    #[test]
    fn a_version_without_streams_cannot_read_a_request_with_them() {
        let send = MessageCommand::send("bob@b.example".into(), Vec::new());
        let request = TimedRequest::new(Request::Message(send), std::time::Duration::ZERO);
        let read =
            |opening| serde_json::from_value::<TimedRequest>(serde_json::to_value(opening).unwrap()).ok();
        assert_eq!(read(Opening::Plain(&request)).as_ref(), Some(&request));
        assert_eq!(read(Opening::WithStreams { with_streams: &request, sizes: vec![1] }), None);
    }

    #[tokio::test]
    async fn a_line_that_does_not_end_is_refused() {
        let mut endless = tokio::io::BufReader::new(tokio::io::repeat(b'a'));
        assert!(read::<Reply>(&mut endless).await.is_err());
        assert!(read::<Reply>(&mut &b"garbage\n"[..]).await.is_err());
        assert!(read::<Reply>(&mut &b""[..]).await.unwrap().is_none());
        assert!(matches!(read::<Reply>(&mut &b"\"done\"\n"[..]).await.unwrap(), Some(Reply::Done)));
    }
}
