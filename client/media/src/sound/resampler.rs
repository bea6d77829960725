//! Conversion of the sample rate of a recording, with a windowed sinc as filter.

use std::f64::consts::PI;

/// Sample rate of the result, Hz.
pub(crate) const RATE: u32 = 48_000;
/// Number of zero crossings of the filter on each side.
const CROSSINGS: f64 = 16.0;
/// Part of the frequencies that pass. The filter needs the rest to fall off.
const PASSBAND: f64 = 0.94;
/// Number of positions between two samples for which the filter is computed. Values in between are
/// interpolated.
const PHASES: usize = 256;

/// Converter of the sample rate.
#[derive(Debug)]
pub(crate) struct Resampler {
    rate: u32,
    /// Number of samples on each side of a position that count.
    reach: usize,
    /// Factors of the samples, for each phase.
    filter: Vec<Vec<f32>>,
    /// Samples that are still needed, beginning with those before the current position.
    samples: Vec<f32>,
    /// Distance of the current position from its sample, in units of 1/[`RATE`] samples.
    offset: u32,
    /// Number of samples that were read and written.
    read: u64,
    written: u64,
}

impl Resampler {
    /// Starts a recording with this sample rate, Hz.
    pub(crate) fn new(rate: u32) -> Self {
        // To lower the rate, frequencies that the result cannot contain are removed.
        let cutoff = PASSBAND * (f64::from(RATE) / f64::from(rate)).min(1.0);
        let reach = (CROSSINGS / cutoff).ceil() as usize;
        let factors = |phase: usize| {
            let position = phase as f64 / PHASES as f64;
            let factor = |sample: usize| {
                let distance = sample as f64 + 1.0 - reach as f64 - position;
                (cutoff * sinc(cutoff * distance) * window(distance / reach as f64)) as f32
            };
            (0..2 * reach).map(factor).collect()
        };
        Self {
            rate,
            reach,
            filter: (0..=PHASES).map(factors).collect(),
            samples: vec![0.0; reach - 1],
            offset: 0,
            read: 0,
            written: 0,
        }
    }

    /// Converts the next samples.
    pub(crate) fn convert(&mut self, samples: &[f32]) -> Vec<f32> {
        self.read += samples.len() as u64;
        if self.rate == RATE {
            self.written = self.read;
            return samples.to_vec();
        }
        self.samples.extend_from_slice(samples);
        let mut converted = Vec::with_capacity(samples.len() * RATE as usize / self.rate as usize + 1);
        let mut start = 0;
        while let Some(around) = self.samples.get(start..start + 2 * self.reach) {
            converted.push(self.sample(around));
            self.offset += self.rate;
            start += (self.offset / RATE) as usize;
            self.offset %= RATE;
        }
        self.samples.drain(..start.min(self.samples.len()));
        self.written += converted.len() as u64;
        converted
    }

    /// Returns the last samples.
    pub(crate) fn finish(mut self) -> Vec<f32> {
        let total = (self.read * u64::from(RATE)).div_ceil(u64::from(self.rate));
        let missing = total.saturating_sub(self.written) as usize;
        if missing == 0 {
            return Vec::new();
        }
        let silence = vec![0.0; 2 * self.reach];
        let mut last = self.convert(&silence);
        last.truncate(missing);
        last
    }

    fn sample(&self, around: &[f32]) -> f32 {
        let phase = self.offset as f32 / RATE as f32 * PHASES as f32;
        let (before, after) = (&self.filter[phase as usize], &self.filter[phase as usize + 1]);
        let part = phase.fract();
        let sum =
            |factors: &[f32]| around.iter().zip(factors).map(|(sample, factor)| sample * factor).sum::<f32>();
        sum(before) * (1.0 - part) + sum(after) * part
    }
}

fn sinc(x: f64) -> f64 {
    if x == 0.0 { 1.0 } else { (PI * x).sin() / (PI * x) }
}

/// Returns the Blackman window at a position from -1 to 1.
fn window(x: f64) -> f64 {
    if x.abs() >= 1.0 { 0.0 } else { 0.42 + 0.5 * (PI * x).cos() + 0.08 * (2.0 * PI * x).cos() }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Converts a second of a tone in pieces, and returns it with the tone as it should be.
    fn converted(rate: u32, frequency: f64) -> (Vec<f32>, Vec<f32>) {
        let tone = |rate: u32| {
            let sample = move |n| (f64::from(n) * frequency / f64::from(rate) * 2.0 * PI).sin() as f32;
            (0..rate).map(sample).collect::<Vec<_>>()
        };
        let mut resampler = Resampler::new(rate);
        let mut found: Vec<f32> =
            tone(rate).chunks(1000).flat_map(|piece| resampler.convert(piece)).collect();
        found.extend(resampler.finish());
        (found, tone(RATE))
    }

    #[test]
    fn a_tone_stays_the_same() {
        for rate in [8000, 44_100, 48_000, 96_000] {
            let (found, expected) = converted(rate, 1000.0);
            assert_eq!(found.len(), expected.len(), "{rate} Hz");
            // At both ends, half of the filter sees silence.
            let difference = found.iter().zip(&expected).skip(500).take(47_000).map(|(a, b)| (a - b).abs());
            assert!(difference.fold(0.0, f32::max) < 0.001, "{rate} Hz");
        }
    }

    #[test]
    fn frequencies_that_do_not_fit_are_removed() {
        // Otherwise, this tone would become one of 18,000 Hz.
        let (found, _) = converted(96_000, 30_000.0);
        assert!(found.iter().skip(500).take(47_000).all(|sample| sample.abs() < 0.001));
    }
}
