//! Load with files, and the programs with which it is compared.
//!
//! A [`TestBlob`] is a file as a relay sees it. A [`ChunkServer`] takes and serves its chunks: a relay, the
//! [`bare_receiver`], which only receives, and [`Nginx`], which only serves. An [`Uploader`] uploads all the
//! time, beside another load. A [`MeasuredCommand`] is the real client.

pub(crate) mod bare_receiver;
mod chunk_server;
mod measured_command;
pub(crate) mod nginx;
mod test_blob;
mod uploader;

pub(crate) use bare_receiver::BareReceiver;
pub(crate) use chunk_server::ChunkServer;
pub(crate) use measured_command::MeasuredCommand;
pub(crate) use nginx::Nginx;
pub(crate) use test_blob::TestBlob;
pub(crate) use uploader::Uploader;
