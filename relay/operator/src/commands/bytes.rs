//! Sizes as people write and read them.

/// Units, each 1024 times the one before.
const UNITS: [&str; 5] = ["B", "KiB", "MiB", "GiB", "TiB"];

/// Reads a size such as `500 MB`, `5GiB` or `5g`. All units are powers of 1024.
pub(super) fn read(text: &str) -> Result<u64, String> {
    let wrong = || format!("`{text}` is not a size: enter a number with MB, GB or TB, such as 5GB");
    let text = text.trim();
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    let number: u64 = text[..end].parse().map_err(|_| wrong())?;
    let unit = text[end..].trim().to_ascii_lowercase();
    let power = match unit.trim_end_matches('b').trim_end_matches('i') {
        "" if unit == "b" || number == 0 => 0,
        "k" => 1,
        "m" => 2,
        "g" => 3,
        "t" => 4,
        _ => return Err(wrong()),
    };
    number.checked_mul(1 << (10 * power)).filter(|bytes| *bytes <= i64::MAX.unsigned_abs()).ok_or_else(wrong)
}

/// Formats a size with one decimal place.
pub(super) fn text(bytes: u64) -> String {
    let mut unit = 0;
    let mut tenths = bytes.saturating_mul(10);
    while tenths >= 10_240 && unit < UNITS.len() - 1 {
        tenths /= 1024;
        unit += 1;
    }
    match tenths % 10 {
        0 => format!("{} {}", tenths / 10, UNITS[unit]),
        tenth => format!("{}.{tenth} {}", tenths / 10, UNITS[unit]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_read_as_people_write_them() {
        for (written, bytes) in [
            ("5GB", 5 << 30),
            ("5 GiB", 5 << 30),
            ("500m", 500 << 20),
            ("0", 0),
            ("12 kb", 12 << 10),
            ("7B", 7),
        ] {
            assert_eq!(read(written), Ok(bytes), "{written}");
        }
        for wrong in ["", "5", "GB", "5 apples", "-1GB", "99999999999TB", "1.5GB"] {
            assert!(read(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn sizes_are_short() {
        for (bytes, written) in
            [(0, "0 B"), (1023, "1023 B"), (1536, "1.5 KiB"), (5 << 30, "5 GiB"), (1 << 60, "1048576 TiB")]
        {
            assert_eq!(text(bytes), written);
        }
    }
}
