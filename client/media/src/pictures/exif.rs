//! EXIF metadata: only the orientation of a picture is kept from it.

use image::metadata::Orientation;

/// Header that JPEG, and some programs in other formats, write before the metadata.
pub(crate) const PREFIX: &[u8] = b"Exif\0\0";
/// Maximum length of metadata that is searched for the orientation, bytes. JPEG allows less.
pub(crate) const MAX_LEN: usize = 64 * 1024;

/// Returns the orientation from EXIF metadata.
pub(crate) fn orientation(exif: &[u8]) -> Orientation {
    let tiff = exif.strip_prefix(PREFIX).unwrap_or(exif);
    Orientation::from_exif_chunk(tiff).unwrap_or(Orientation::NoTransforms)
}

/// Returns EXIF metadata that contains nothing but the orientation.
pub(crate) fn only(orientation: Orientation) -> Vec<u8> {
    // A TIFF header, then one directory with one entry: tag 0x0112, type SHORT, one value.
    let mut tiff = b"MM\0\x2a\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01".to_vec();
    tiff.extend([0, orientation.to_exif(), 0, 0]);
    tiff.extend([0; 4]);
    tiff
}

/// Returns whether an orientation exchanges width and height.
pub(crate) fn is_sideways(orientation: Orientation) -> bool {
    orientation.to_exif() >= 5
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_orientation_survives_alone() {
        for number in 1..=8 {
            let wanted = Orientation::from_exif(number).unwrap();
            let exif = only(wanted);
            assert_eq!(exif.len(), 26);
            assert_eq!(orientation(&exif), wanted);
            assert_eq!(orientation(&[PREFIX, &exif].concat()), wanted);
        }
        assert_eq!(orientation(b"II*\0 damaged"), Orientation::NoTransforms);
    }
}
