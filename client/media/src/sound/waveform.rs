//! Waveform of a recording, which is shown before the recording is downloaded.

/// Number of parts of a waveform.
const PARTS: usize = 64;

/// Highest samples of short blocks. They are summed up when the duration is known.
#[derive(Debug)]
pub(crate) struct Waveform {
    /// Number of samples in a block.
    block: usize,
    peaks: Vec<f32>,
    /// Number of samples in the last block.
    filled: usize,
}

impl Waveform {
    /// Starts a recording with this sample rate, Hz.
    pub(crate) fn new(rate: u32) -> Self {
        // 10 ms.
        Self { block: (rate as usize / 100).max(1), peaks: Vec::new(), filled: 0 }
    }

    /// Adds samples from -1 to 1.
    pub(crate) fn add(&mut self, mut samples: &[f32]) {
        while !samples.is_empty() {
            if self.filled == 0 {
                self.peaks.push(0.0);
            }
            let (now, later) = samples.split_at(samples.len().min(self.block - self.filled));
            if let Some(peak) = self.peaks.last_mut() {
                *peak = now.iter().fold(*peak, |peak, sample| peak.max(sample.abs()));
            }
            self.filled = (self.filled + now.len()) % self.block;
            samples = later;
        }
    }

    /// Returns the highest sample of each part, from 0 to 255.
    pub(crate) fn finish(&self) -> [u8; PARTS] {
        std::array::from_fn(|part| {
            let start = part * self.peaks.len() / PARTS;
            let end = ((part + 1) * self.peaks.len()).div_ceil(PARTS);
            let peaks = self.peaks.get(start..end).unwrap_or_default();
            (peaks.iter().copied().fold(0.0, f32::max) * 255.0).round() as u8
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_part_shows_its_highest_sample() {
        let mut waveform = Waveform::new(8_000);
        // 64 parts of 0.1 s, in pieces of another length; the n-th one has the height n / 64.
        let samples: Vec<f32> =
            (0..64 * 800).map(|n| (n / 800) as f32 / 64.0 * if n % 2 == 0 { -1.0 } else { 0.5 }).collect();
        samples.chunks(77).for_each(|piece| waveform.add(piece));
        let expected: [u8; 64] = std::array::from_fn(|n| (n as f32 / 64.0 * 255.0).round() as u8);
        assert_eq!(waveform.finish(), expected);
    }

    #[test]
    fn a_short_sound_fills_all_parts() {
        let mut waveform = Waveform::new(48_000);
        assert_eq!(waveform.finish(), [0; 64]);
        waveform.add(&[0.2, -1.0, 0.4]);
        assert_eq!(waveform.finish(), [255; 64]);
    }
}
