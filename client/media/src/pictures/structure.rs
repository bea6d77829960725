//! Structure of a picture's file, which is known without decoding the picture.

use image::metadata::Orientation;

use crate::source::Patches;

/// Structure of a picture's file.
#[derive(Debug)]
pub(crate) struct Structure {
    /// Replacements that remove the metadata.
    pub(crate) patches: Patches,
    /// Orientation in which the picture is displayed.
    pub(crate) orientation: Orientation,
    /// True if the file must be kept, because it contains more than one still picture in common
    /// colours: an animation, several pages, or a high dynamic range.
    pub(crate) keep: bool,
    /// True if the picture was stored without loss.
    pub(crate) lossless: bool,
    /// Reason why the picture must not be decoded.
    pub(crate) fault: Option<&'static str>,
    /// Memory that a decoder needs, in relation to the size of the decoded picture.
    pub(crate) memory: u64,
}

impl Structure {
    /// Returns the structure of a file in which nothing was found yet.
    pub(crate) fn new(lossless: bool, memory: u64) -> Self {
        Self {
            patches: Patches::default(),
            orientation: Orientation::NoTransforms,
            keep: false,
            lossless,
            fault: None,
            memory,
        }
    }
}
