//! Ogg Opus, the format of voice messages (RFC 6716, RFC 7845).

use std::io::Read;

use opus_pure::{
    Application, Error, MAX_PACKET_BYTES, MAX_PACKET_SAMPLES, OggOpusReader, OggOpusWriter, OpusEncoder,
    OpusHead,
};

use super::resampler::RATE;
use super::waveform::Waveform;

/// Number of samples in a packet: 20 ms.
const FRAME: usize = RATE as usize / 50;
/// Bit rate, bits per second: clear speech.
const BIT_RATE: i32 = 24_000;
/// Sample rate at which a waveform is computed, Hz. The lowest one is the fastest.
const WAVEFORM_RATE: u32 = 8_000;

/// Encoder of a recording with one channel and the sample rate [`RATE`].
pub(crate) struct VoiceEncoder {
    encoder: OpusEncoder,
    writer: OggOpusWriter<Vec<u8>>,
    /// Delay of the encoder, samples.
    delay: usize,
    /// Samples that do not fill a packet yet.
    waiting: Vec<f32>,
    /// Number of samples of the recording.
    samples: u64,
}

impl VoiceEncoder {
    /// Starts a recording.
    pub(crate) fn new() -> Result<Self, Error> {
        let mut encoder = OpusEncoder::new(RATE as i32, 1, Application::Voip)?;
        encoder.bitrate_bps = BIT_RATE;
        let head = OpusHead::for_encoder(&encoder, RATE);
        let delay = usize::from(head.pre_skip);
        let writer = OggOpusWriter::new(Vec::new(), head)?;
        Ok(Self { encoder, writer, delay, waiting: Vec::new(), samples: 0 })
    }

    /// Adds samples from -1 to 1.
    pub(crate) fn add(&mut self, samples: &[f32]) -> Result<(), Error> {
        self.samples += samples.len() as u64;
        self.waiting.extend_from_slice(samples);
        // The last packet is written by `finish`.
        while self.waiting.len() > FRAME {
            let packet = self.packet()?;
            self.writer.write_packet(&packet)?;
        }
        Ok(())
    }

    /// Returns the file.
    pub(crate) fn finish(mut self) -> Result<Vec<u8>, Error> {
        // The end of the recording is still in the encoder: silence pushes it out.
        self.waiting.resize(self.waiting.len() + self.delay, 0.0);
        while self.waiting.len() > FRAME {
            let packet = self.packet()?;
            self.writer.write_packet(&packet)?;
        }
        self.waiting.resize(FRAME, 0.0);
        let packet = self.packet()?;
        // The last packet states where the recording ends.
        let end = self.delay as u64 + self.samples;
        let duration = end.saturating_sub(self.writer.granule().unsigned_abs());
        self.writer.write_packet_with_duration(&packet, duration as u32)?;
        self.writer.finish()
    }

    fn packet(&mut self) -> Result<Vec<u8>, Error> {
        let mut packet = vec![0; MAX_PACKET_BYTES];
        let len = self.encoder.encode(&self.waiting[..FRAME], FRAME, &mut packet)?;
        self.waiting.drain(..FRAME);
        packet.truncate(len);
        Ok(packet)
    }
}

/// A recording without its tags.
pub(crate) struct Recording {
    pub(crate) file: Vec<u8>,
    /// Duration, in milliseconds.
    pub(crate) duration_ms: u64,
    pub(crate) waveform: Waveform,
}

/// Copies the sound of a file, and leaves out its tags, which may name a place. Stops after `max_ms`,
/// and then returns a longer duration.
///
/// A file that ends too early is accepted: everything before its end can be played.
///
/// # Errors
/// The file is damaged at its beginning, or within a packet.
pub(crate) fn copy(from: impl Read, max_ms: u64) -> Result<Recording, Error> {
    let mut reader = OggOpusReader::new(from)?;
    let channels = usize::from(reader.head().channel_count);
    let mut decoder = reader.head().decoder(WAVEFORM_RATE as i32)?;
    let mut writer = OggOpusWriter::new(Vec::new(), reader.head().clone())?;
    let mut waveform = Waveform::new(WAVEFORM_RATE * channels as u32);
    let mut block = vec![0.0; MAX_PACKET_SAMPLES * channels];
    let to_ms = |samples: usize, rate: u32| samples as u64 * 1000 / u64::from(rate);
    let delay = to_ms(usize::from(reader.head().pre_skip), RATE);
    let mut total = 0;
    // The positions in the file are not used: some recorders write wrong ones.
    while to_ms(total, WAVEFORM_RATE) <= max_ms + delay
        && let Ok(Some(packet)) = reader.read_packet()
    {
        if packet.data.is_empty() {
            continue;
        }
        let samples = decoder.decode(&packet.data, MAX_PACKET_SAMPLES, &mut block)?;
        waveform.add(&block[..samples * channels]);
        total += samples;
        // Only the last one matters: it says where in the last packet the recording ends.
        let whole = samples as u32 * (RATE / WAVEFORM_RATE);
        let stated = u32::try_from(packet.page_granule.saturating_sub(writer.granule())).ok();
        let duration = stated.filter(|stated| packet.end_of_stream && *stated < whole).unwrap_or(whole);
        writer.write_packet_with_duration(&packet.data, duration)?;
    }
    let duration_ms = to_ms(total, WAVEFORM_RATE).saturating_sub(delay);
    Ok(Recording { file: writer.finish()?, duration_ms, waveform })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn a_recording_keeps_its_exact_duration() {
        for samples in [1, 960, 961, 12_345] {
            let mut encoder = VoiceEncoder::new().unwrap();
            vec![0.1; samples].chunks(700).for_each(|part| encoder.add(part).unwrap());
            let file = encoder.finish().unwrap();
            let mut reader = OggOpusReader::new(file.as_slice()).unwrap();
            let delay = i64::from(reader.head().pre_skip);
            let last = reader.packets().last().unwrap().unwrap();
            assert_eq!((last.page_granule - delay, last.end_of_stream), (samples as i64, true));
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            cases: 200, failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default()
        })]

        #[test]
        fn damaged_packets_are_harmless(
            packets in proptest::collection::vec(proptest::collection::vec(any::<u8>(), 1..200), 1..8),
            channels in 1..=2_u8,
        ) {
            let head = OpusHead::new(channels, RATE).unwrap();
            let mut writer = OggOpusWriter::new(Vec::new(), head).unwrap();
            for packet in packets {
                writer.write_packet_with_duration(&packet, 960).unwrap();
            }
            let _ = copy(writer.finish().unwrap().as_slice(), 1000);
        }
    }
}
