//! Damaged files must neither end the program, nor take long, nor need much memory, nor become long.

use std::io::Read;
use std::process::Command;
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use image::ImageFormat;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use crate::pictures::png::chunk;
use crate::programs::Programs;
use crate::samples::*;
use crate::sound::voice::voice_with;
use crate::treatment::prepare_with;
use crate::{PrepareError, Prepared, Treatment, picture_preview, thumbhash_to_png};

/// Maximum time for one small file. It is usually some milliseconds.
const PATIENCE: Duration = Duration::from_secs(5);
/// Maximum memory of the process that reads files with huge declared sizes, KiB.
const MEMORY_KIB: u32 = 128 * 1024;
/// Environment variable that is set in this process.
const LIMITED: &str = "POSTHOUSE_TEST_MEMORY_IS_LIMITED";

static FILES: LazyLock<Vec<Vec<u8>>> = LazyLock::new(|| {
    let picture = photo(24, 16);
    let recording = wav(&wav_format(1, 1, 8000, 16), &tone(8000, 0.1));
    let mut opus = Vec::new();
    voice_with(&file(&recording), Programs::Missing)
        .unwrap()
        .source
        .reader(file(&[]))
        .unwrap()
        .read_to_end(&mut opus)
        .unwrap();
    let mut files = vec![jpeg(&picture, 6), png(&picture, 6), webp(&picture, 6)];
    files.extend([ImageFormat::Gif, ImageFormat::Tiff, ImageFormat::Bmp].map(|it| in_format(&picture, it)));
    files.extend([exif(6), mp4(), heic(), matroska(), recording, opus, jxl(&make_box(b"Exif", &[&exif(6)]))]);
    files
});

/// Uses a file in every way.
fn anything(bytes: &[u8]) {
    let start = Instant::now();
    // Another program's reaction is its own business, and starting it takes time.
    let programs = Programs::Missing;
    let given = file(bytes);
    let check = |prepared: Prepared| {
        let mut reader = prepared.source.reader(&given).unwrap();
        let mut sent = Vec::new();
        reader.by_ref().take(1024 * 1024).read_to_end(&mut sent).unwrap();
        assert_eq!(sent.len() as u64, reader.total());
    };
    for treatment in [Treatment::Standard, Treatment::AsFile, Treatment::Original] {
        let _ = prepare_with(&given, "file", treatment, programs).map(check);
    }
    let _ = voice_with(&given, programs).map(check);
    let _ = picture_preview(bytes, 100, 1000);
    let _ = thumbhash_to_png(bytes);
    assert!(start.elapsed() < PATIENCE, "{:?}", start.elapsed());
}

/// Returns small pictures of each format that declare 16,000 × 16,000 pixels: at least 768 MB.
fn huge_pictures() -> [Vec<u8>; 6] {
    let (big, little) = (16_000_u32.to_be_bytes(), 16_000_u32.to_le_bytes());
    let [mut jpeg, mut png, mut webp, mut gif, mut tiff, mut bmp] =
        std::array::from_fn(|at| FILES[at].clone());
    let after = |bytes: &[u8], mark: &[u8]| {
        bytes.windows(mark.len()).position(|part| part == mark).unwrap() + mark.len()
    };
    let frame = after(&jpeg, &[0xff, 0xc0, 0, 17, 8]);
    jpeg[frame..frame + 4].copy_from_slice(&big[2..].repeat(2));
    png.splice(8..33, chunk(*b"IHDR", &[&big[..], &big, &[8, 2, 0, 0, 0]].concat()));
    webp[24..30].copy_from_slice(&little[..3].repeat(2));
    gif[6..10].copy_from_slice(&little[..2].repeat(2));
    // Width, height, and rows per strip.
    for tag in [0x00, 0x01, 0x16] {
        let value = after(&tiff, &[tag, 1, 4, 0, 1, 0, 0, 0]);
        tiff[value..value + 4].copy_from_slice(&little);
    }
    bmp[18..26].copy_from_slice(&little.repeat(2));
    [jpeg, png, webp, gif, tiff, bmp]
}

/// Runs itself again in a process with a memory limit, which a large allocation aborts. Only Linux has such a limit.
#[test]
fn huge_declared_sizes_are_not_allocated() {
    if cfg!(target_os = "linux") && std::env::var_os(LIMITED).is_none() {
        let mut limited = Command::new("sh");
        limited.arg("-c").arg(format!("ulimit -d {MEMORY_KIB} && exec \"$0\" \"$1\""));
        limited.arg(std::env::current_exe().unwrap()).arg("huge_declared_sizes_are_not_allocated");
        let output = limited.env(LIMITED, "1").output().unwrap();
        assert!(output.status.success() && contains(&output.stdout, b" 1 passed"), "{output:?}");
        return;
    }
    for picture in huge_pictures() {
        let prepared = prepare_with(&file(&picture), "file", Treatment::Standard, Programs::Missing);
        assert!(matches!(prepared, Err(PrepareError::PictureTooLarge { .. })), "{prepared:?}");
        anything(&picture);
    }
    // Each field declares about 2 GiB, in both byte orders. In recordings, only those of the headers.
    for (kind, end) in
        [(6, usize::MAX), (7, usize::MAX), (8, usize::MAX), (9, usize::MAX), (10, 44), (11, 100)]
    {
        for place in 0..end.min(FILES[kind].len() - 4) {
            let mut bytes = FILES[kind].clone();
            bytes[place..place + 4].fill(0x7f);
            anything(&bytes);
        }
    }
}

fn config(cases: u32) -> ProptestConfig {
    ProptestConfig {
        cases,
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::default()
    }
}

proptest! {
    #![proptest_config(config(100))]

    #[test]
    fn random_bytes_are_harmless(bytes in proptest::collection::vec(any::<u8>(), 0..300)) {
        anything(&bytes);
    }
}

proptest! {
    #![proptest_config(config(250))]

    #[test]
    fn damaged_files_are_harmless(
        kind in 0..13_usize,
        changes in proptest::collection::vec((any::<prop::sample::Index>(), any::<u8>()), 0..5),
        extreme in proptest::option::of((any::<prop::sample::Index>(), any::<bool>())),
        cut in proptest::option::of(any::<prop::sample::Index>()),
    ) {
        let mut bytes = FILES[kind].clone();
        for (place, value) in changes {
            let place = place.index(bytes.len());
            bytes[place] = value;
        }
        // A length or position that cannot be true.
        if let Some((place, is_high)) = extreme {
            let place = place.index(bytes.len() - 4);
            bytes[place..place + 4].fill(if is_high { 0xff } else { 0 });
        }
        if let Some(cut) = cut {
            bytes.truncate(cut.index(bytes.len()));
        }
        anything(&bytes);
    }
}
