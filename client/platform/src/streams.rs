//! The content of files that a client lends to the daemon. The daemon requests each part that it reads, so nothing is stored on
//! the way.

use std::io;

use posthouse_client::{FileContent, FileStream};
use tokio::io::{AsyncBufRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::sync::{mpsc, oneshot};

use crate::socket::{self, ClientAnswer, Part, Reply};

/// Maximum length of a part, bytes.
const MAX_PART: usize = 1024 * 1024;

/// A part that a command waits for.
pub(crate) struct WantedPart {
    part: Part,
    answer: oneshot::Sender<io::Result<Vec<u8>>>,
}

/// A stream of the client, in the daemon.
struct Lent {
    stream: usize,
    size: u64,
    wanted: mpsc::Sender<WantedPart>,
}

impl FileContent for Lent {
    fn size(&self) -> io::Result<u64> {
        Ok(self.size)
    }

    fn read_at(&self, position: u64, buffer: &mut [u8]) -> io::Result<usize> {
        let (answer, answered) = oneshot::channel();
        let part = Part { stream: self.stream, position, len: buffer.len().min(MAX_PART) };
        // Both fail when the connection has ended.
        let _ = self.wanted.blocking_send(WantedPart { part, answer });
        let bytes = answered.blocking_recv().map_err(|_| io::ErrorKind::BrokenPipe)??;
        buffer[..bytes.len()].copy_from_slice(&bytes);
        Ok(bytes.len())
    }
}

/// Returns the streams of a client, which have these lengths, and the parts that are read from them.
pub(crate) fn borrow(sizes: &[u64]) -> (Vec<FileStream>, mpsc::Receiver<WantedPart>) {
    let (wanted, parts) = mpsc::channel(1);
    let lent = |(stream, &size)| FileStream::new(Lent { stream, size, wanted: wanted.clone() });
    (sizes.iter().enumerate().map(lent).collect(), parts)
}

/// Fetches a part from the client.
///
/// # Errors
/// The connection fails, or the client breaks the protocol.
pub(crate) async fn fetch(
    WantedPart { part, answer }: WantedPart,
    read: &mut (impl AsyncBufRead + Unpin),
    write: &mut (impl AsyncWrite + Unpin),
) -> io::Result<()> {
    socket::write(write, &Reply::Read(part)).await?;
    let bytes = match socket::read(read).await? {
        Some(ClientAnswer::Bytes(len)) if len <= part.len => {
            let mut bytes = vec![0; len];
            read.read_exact(&mut bytes).await?;
            Ok(bytes)
        }
        Some(ClientAnswer::Unreadable(why)) => Err(io::Error::other(why)),
        _ => return Err(io::ErrorKind::InvalidData.into()),
    };
    // The command may have ended.
    let _ = answer.send(bytes);
    Ok(())
}

/// Sends a part to the daemon.
///
/// # Errors
/// The connection fails, or there is no such stream.
pub(crate) async fn lend(
    streams: &[FileStream],
    part: Part,
    write: &mut (impl AsyncWrite + Unpin),
) -> io::Result<()> {
    let stream = streams.get(part.stream).ok_or(io::ErrorKind::InvalidData)?.clone();
    let read = move || {
        let mut bytes = vec![0; part.len.min(MAX_PART)];
        let len = stream.content().read_at(part.position, &mut bytes)?;
        bytes.truncate(len);
        io::Result::Ok(bytes)
    };
    match tokio::task::spawn_blocking(read).await? {
        Ok(bytes) => {
            socket::write(write, &ClientAnswer::Bytes(bytes.len())).await?;
            write.write_all(&bytes).await
        }
        Err(error) => socket::write(write, &ClientAnswer::Unreadable(error.to_string())).await,
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::BufReader;

    use super::*;

    struct Damaged;

    impl FileContent for Damaged {
        fn size(&self) -> io::Result<u64> {
            Ok(1)
        }

        fn read_at(&self, _: u64, _: &mut [u8]) -> io::Result<usize> {
            Err(io::Error::other("it is damaged"))
        }
    }

    #[tokio::test]
    async fn the_daemon_reads_what_the_client_has_until_that_is_gone() {
        let (client, daemon) = tokio::io::duplex(16);
        let (mut client, (read, mut write)) = (BufReader::new(client), tokio::io::split(daemon));
        let own = [FileStream::new(b"one\ntwo".to_vec()), FileStream::new(Damaged)];
        let (streams, mut wanted) = borrow(&[7, 1]);
        let command = tokio::task::spawn_blocking(move || {
            [(0, 2), (0, 7), (1, 0), (0, 0)].map(|(stream, position)| {
                let mut buffer = [0; 64];
                let read = streams[stream].content().read_at(position, &mut buffer);
                read.map_or_else(
                    |error| error.to_string(),
                    |len| String::from_utf8_lossy(&buffer[..len]).into(),
                )
            })
        });
        let mut read = BufReader::new(read);
        for _ in 0..3 {
            let lent = async {
                let Some(Reply::Read(part)) = socket::read(&mut client).await.unwrap() else {
                    unreachable!()
                };
                lend(&own, part, &mut client).await
            };
            tokio::try_join!(fetch(wanted.recv().await.unwrap(), &mut read, &mut write), lent).unwrap();
        }
        drop(wanted);
        assert_eq!(command.await.unwrap(), ["e\ntwo", "", "it is damaged", "broken pipe"]);
    }
}
