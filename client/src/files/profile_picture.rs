//! Pictures of people and groups, with the errors of the client.

use posthouse_media::PrepareError;

use crate::error::ClientError;
use crate::error::file::FileFault;

/// Returns a picture of a person or a group as it would be sent: without metadata, and with at most 512 KiB. A picture of more
/// than 1,024 pixels a side is scaled down, unless it fits into a message. Blocks.
///
/// # Errors
/// The picture cannot be decoded, and is too large for a message or may contain location data.
pub fn profile_picture(file: Vec<u8>) -> Result<Vec<u8>, ClientError> {
    posthouse_media::profile_picture(file).map_err(unsuitable)
}

/// Returns the small version of a picture, and the large one if that differs. Blocks.
pub(crate) fn picture_versions(file: Vec<u8>) -> Result<(Vec<u8>, Option<Vec<u8>>), ClientError> {
    posthouse_media::picture_versions(file).map_err(unsuitable)
}

fn unsuitable(error: PrepareError) -> ClientError {
    FileFault::Prepare { name: "the picture".to_owned(), why: error.to_string() }.into()
}

#[cfg(test)]
mod tests {
    use posthouse_spec::limits::MAX_PICTURE;

    use super::*;

    #[test]
    fn an_unsuitable_picture_has_a_stable_code() {
        assert_eq!(profile_picture(vec![0; MAX_PICTURE + 1]).unwrap_err().code(), "file-unsuitable");
    }
}
