//! Progress of uploads and downloads.

use serde::{Deserialize, Serialize};

/// Step in the transfer of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TransferStep {
    /// The file is being encrypted, before its message is stored.
    Encrypting,
    /// It is uploaded.
    Uploading,
    /// The file is being downloaded.
    Downloading,
    /// The file is being decrypted to the path that the user gave.
    Decrypting,
}

/// Progress of a file that is sent or saved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transfer {
    /// Local number of the message; 0 while a file is being encrypted, before its message is stored.
    pub local: u64,
    /// Name of the file.
    pub name: String,
    /// The current step. Each step counts from 0.
    pub step: TransferStep,
    /// Bytes processed so far.
    pub done: u64,
    /// Bytes in total.
    pub total: u64,
}
