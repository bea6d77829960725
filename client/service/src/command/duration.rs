//! Durations as people write them: `30s`, `5m`, `12h`, `7d`, `4w`, or `off`.

use jiff::{Span, SpanRelativeTo};

use crate::failure::Failure;

/// Returns the number of seconds of a duration, or `None` for `off`.
pub(crate) fn seconds(text: &str) -> Result<Option<u64>, Failure> {
    if text == "off" {
        return Ok(None);
    }
    let duration =
        text.parse::<Span>().and_then(|span| span.to_duration(SpanRelativeTo::days_are_24_hours()));
    let seconds = duration.ok().and_then(|duration| u64::try_from(duration.as_secs()).ok());
    let message = format!(
        "`{text}` is not a valid duration: use a number followed by s, m, h, d or w (such as 7d), or off"
    );
    seconds.filter(|seconds| *seconds > 0).map(Some).ok_or_else(|| Failure::usage("bad-time", message))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_have_a_number_and_a_unit() {
        for (text, is) in [
            ("30s", Some(30)),
            ("5m", Some(300)),
            ("2w", Some(1_209_600)),
            ("1h30m", Some(5_400)),
            ("7 days", Some(604_800)),
            ("off", None),
        ] {
            assert_eq!(seconds(text).unwrap(), is, "{text}");
        }
        for bad in ["", "d", "0d", "-1d", "7", "soon", "1mo", "99999999999999999999s", "999999999999999999w"]
        {
            assert_eq!(seconds(bad).unwrap_err().code, "bad-time", "{bad}");
        }
    }
}
