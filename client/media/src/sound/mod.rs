//! Sound: durations of common formats, and the encoding of voice messages.

pub(crate) mod audio;
pub(crate) mod opus;
pub(crate) mod resampler;
pub(crate) mod voice;
pub(crate) mod wav;
pub(crate) mod waveform;
