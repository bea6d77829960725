//! Photos in HEIC and AVIF, which installed programs decode: they arrive upright, in their colours, and without their place.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use image::{Rgba, RgbaImage};
use posthouse_tests::{CliUser, tools};

use super::places::run;
use super::{friends, received, text};

/// How to install what the test needs.
const HOW: &str = "apt-get install ffmpeg libheif-examples libavif-bin libimage-exiftool-perl";
/// Colours of the quarters of the photo, in reading order.
const QUARTERS: [[u8; 4]; 4] =
    [[200, 40, 40, 255], [100, 180, 90, 255], [30, 60, 200, 255], [240, 240, 240, 255]];
/// The second of them in sRGB, if it is one of Display P3. Computed from the primaries.
const LEAF: [u8; 4] = [65, 182, 77, 255];
/// Largest difference from a wanted colour, in steps of 256. A picture is compressed twice.
const TOLERANCE: u8 = 6;
/// Commands that make the photos.
const ENCODERS: [&str; 6] = [
    "heif-enc -q 90 photo.png -o iphone.heic",
    "exiftool -overwrite_original -GPSLatitude=48.8577 iphone.heic",
    "avifenc -s 10 --min 0 --max 8 --grid 2x2 -d 10 photo.png tiles.avif",
    "avifenc -s 10 --min 0 --max 8 --irot 3 --cicp 12/13/1 -r limited photo.png turned.avif",
    "avifenc -s 10 --min 0 --max 8 --imir 1 photo.png mirror.avif",
    "heif-enc -q 90 glass.png -o glass.heic",
];
const PHOTOS: [&str; 5] = ["iphone.heic", "turned.avif", "tiles.avif", "mirror.avif", "glass.heic"];

fn write_photo(path: &Path, quarters: [[u8; 4]; 4]) -> Result<()> {
    let picture = RgbaImage::from_fn(192, 128, |x, y| Rgba(quarters[(x / 96 + y / 64 * 2) as usize]));
    if quarters == QUARTERS {
        image::DynamicImage::from(picture).into_rgb8().save(path)?
    } else {
        picture.save(path)?
    }
    Ok(())
}

/// Checks the width of a picture, and the colours of some of its quarters.
fn check(path: &Path, width: u32, quarters: &[(u32, [u8; 4])]) -> Result<()> {
    let picture = image::open(path).with_context(|| path.display().to_string())?.into_rgba8();
    ensure!(picture.dimensions() == (width, 192 * 128 / width), "{path:?}: {:?}", picture.dimensions());
    for (quarter, wanted) in quarters {
        let found = picture
            .get_pixel(width * (1 + quarter % 2 * 2) / 4, picture.height() * (1 + quarter / 2 * 2) / 4)
            .0;
        ensure!(
            found.iter().zip(wanted).all(|(a, b)| a.abs_diff(*b) <= TOLERANCE),
            "{path:?}, {quarter}: {found:?}"
        );
    }
    Ok(())
}

/// Lets somebody find only these programs.
fn install(user: &CliUser, folder: &Path, programs: &[&Path]) -> Result<()> {
    fs::create_dir(folder)?;
    for program in programs {
        symlink(program, folder.join(program.file_name().context("no name")?))?;
    }
    user.set_variable("PATH", text(folder));
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn heic_and_avif_arrive_as_pictures_if_a_program_decodes_them() -> Result<()> {
    let found =
        ["ffmpeg", "heif-convert", "heif-enc", "avifenc", "exiftool"].map(|name| tools::require(name, HOW));
    let Some(programs) = found.into_iter().collect::<Result<Option<Vec<_>>>>()? else { return Ok(()) };
    let (network, alice, bob) = friends().await?;
    let folder = network.folder();
    let glass = [200, 40, 40, 100];
    write_photo(&folder.join("photo.png"), QUARTERS)?;
    write_photo(&folder.join("glass.png"), [glass, QUARTERS[1], QUARTERS[2], QUARTERS[3]])?;
    for line in ENCODERS {
        run(folder, line).await?;
    }
    let paths = PHOTOS.map(|name| folder.join(name));
    let album = [&["send", bob.alias(), "--file"], &paths.each_ref().map(|path| text(path))[..]].concat();

    for (number, decoder) in programs[..2].iter().enumerate() {
        install(&alice, &folder.join(format!("programs-{number}")), &[decoder])?;
        let (caption, saved) = (format!("album {number}"), folder.join(format!("saved-{number}")));
        alice.deliver(&[&album[..], &["--caption", &caption]].concat()).await?;
        bob.expect(&[&caption]).await?;
        bob.ok(&["save", &received(&bob, &alice, "iphone.jpg").await?.to_string(), "--to", text(&saved)])
            .await?;
        check(&saved.join("iphone.jpg"), 192, &[(0, QUARTERS[0]), (1, QUARTERS[1]), (2, QUARTERS[2])])?;
        check(
            &saved.join("tiles.jpg"),
            192,
            &[(0, QUARTERS[0]), (1, QUARTERS[1]), (2, QUARTERS[2]), (3, QUARTERS[3])],
        )?;
        // A quarter turn to the right brings the second quarter to the bottom.
        check(&saved.join("turned.jpg"), 128, &[(3, LEAF), (2, QUARTERS[3])])?;
        check(&saved.join("mirror.jpg"), 192, &[(0, QUARTERS[1]), (3, QUARTERS[2])])?;
        check(&saved.join("glass.png"), 192, &[(0, glass), (1, QUARTERS[1])])?;
        let places = run(folder, &format!("exiftool -n -GPSLatitude iphone.heic saved-{number}")).await?;
        ensure!(places.matches("48.8577").count() == 1, "{places}");
    }

    alice.deliver(&["send", bob.alias(), "--file", text(&paths[1]), "--as-file"]).await?;
    received(&bob, &alice, "turned.avif").await?;
    let message = bob.ok(&["history", alice.alias(), "--offline"]).await?.pop().context("no message")?;
    ensure!(message["files"][0]["preview"] == true && message["files"][0]["width"] == 128, "{message}");

    install(&alice, &folder.join("no-programs"), &[])?;
    let refused =
        alice.run(&["send", bob.alias(), "--file", text(&folder.join("photo.png")), text(&paths[0])]).await?;
    ensure!(refused.error_code() == Some("file-unsuitable"), "{refused:?}");
    let told = format!("{refused:?}");
    ensure!(
        ["iphone.heic: ", "install ffmpeg", "with --as-file"].iter().all(|part| told.contains(part)),
        "{told}"
    );
    Ok(())
}
