//! `wake …`: the relay wakes this device when something waits for it, through a push service.

use clap::Subcommand;
use posthouse_client::Moment;
use posthouse_spec::Millis;
use posthouse_spec::client::http::{Base64, QuietTime, WakeResponse, WakeSettings, WakeTarget};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::output::line::{Line, WakeLine};
use crate::session::vault_session::VaultSession;

/// End of the help of `wake`.
pub(super) const EXAMPLES: &str = "Examples:\n  posthouse wake set https://ntfy.sh/upN5x1a --every 15 --quiet 22:00-07:00\n  posthouse wake test\n\n\
The relay tells the push service only that something is waiting. It does not reveal the sender, the chat or the content.";

/// Minutes of a day and of a week.
const DAY: u32 = 24 * 60;
const WEEK: u32 = 7 * DAY;

/// `wake …`
#[derive(Debug, Clone, PartialEq, Eq, Subcommand, Serialize, Deserialize, ToSchema)]
#[serde(tag = "command")]
pub enum WakeCommand {
    /// Shows this device's wake-up settings.
    #[command(after_help = "Examples:\n  posthouse wake show")]
    #[serde(rename = "wake-show")]
    #[schema(title = "wake")]
    Show,
    /// Sets the UnifiedPush or Web Push URL through which the relay wakes this device.
    #[command(
        after_help = "Examples:\n  posthouse wake set https://ntfy.sh/upN5x1a\n  posthouse wake set https://ntfy.sh/upN5x1a --every 60 --quiet 22:00-07:00 --not-for-muted\n\n\
The relay sends one wake-up, and sends the next only after this device has connected. If the device stays offline while \
something is waiting, the relay repeats the wake-up after 10 minutes, 1 hour, 6 hours, and then daily."
    )]
    #[serde(rename = "wake-set")]
    #[schema(title = "wake")]
    Set {
        /// The URL that the push service gave to this device.
        #[arg(value_name = "URL")]
        endpoint: String,
        /// The Web Push public key (`p256dh`) in base64url, if the receiving app has one.
        #[arg(long, requires = "secret")]
        #[serde(default)]
        key: Option<String>,
        /// The Web Push secret (`auth`) in base64url.
        #[arg(long, requires = "key", allow_hyphen_values = true)]
        #[serde(default)]
        secret: Option<String>,
        /// The minimum number of minutes between wake-ups: 0 (no delay), 5, 15 or 60.
        #[arg(long, value_name = "MINUTES", default_value_t = 0)]
        #[serde(default)]
        every: u32,
        /// A daily period without wake-ups, such as 22:00-07:00. Repeat the option for several periods.
        #[arg(long, value_name = "FROM-TO")]
        #[serde(default)]
        quiet: Vec<String>,
        /// Sends no wake-ups for the chats that are currently muted. The relay learns which chats these are.
        #[arg(long)]
        #[serde(default)]
        not_for_muted: bool,
    },
    /// Turns off wake-ups for this device.
    #[command(after_help = "Examples:\n  posthouse wake off")]
    #[serde(rename = "wake-off")]
    #[schema(title = "wake")]
    Off,
    /// Sends a test wake-up to this device, and reports which step fails, if any.
    #[command(after_help = "Examples:\n  posthouse wake test")]
    #[serde(rename = "wake-test")]
    #[schema(title = "wake-test")]
    Test,
}

impl WakeCommand {
    pub(super) async fn run(self, session: &VaultSession, output: &OutputSender) -> Result<(), Failure> {
        let client = session.client();
        let found = match self {
            Self::Show => client.wake_settings().await?,
            Self::Off => client.stop_waking().await?,
            Self::Test => return output.line(Line::WakeTest { hops: client.test_wake().await? }).await,
            Self::Set { endpoint, key, secret, every, quiet, not_for_muted } => {
                let (key, secret) = (decoded(key)?, decoded(secret)?);
                let now = posthouse_client::now();
                let mut never = Vec::new();
                if not_for_muted {
                    let rooms = client.rooms().await?.into_iter();
                    let is_muted = |until: Option<Millis>| until.is_some_and(|until| until > now);
                    never.extend(rooms.filter(|room| is_muted(room.muted_until)).map(|room| room.room));
                }
                let offset = local_offset(now);
                let mut times = Vec::new();
                for text in &quiet {
                    times.extend(quiet_times(text, offset)?);
                }
                let target = WakeTarget::WebPush { endpoint, key, secret };
                client.set_wake(&WakeSettings { target, every_minutes: every, quiet: times, never }).await?
            }
        };
        output.line(Line::Wake(line(found))).await
    }
}

fn line(found: WakeResponse) -> WakeLine {
    let WakeResponse { settings, key } = found;
    let endpoint = settings.as_ref().map(|settings| match &settings.target {
        WakeTarget::WebPush { endpoint, .. } => endpoint.clone(),
        WakeTarget::Gateway { url, .. } => url.clone(),
    });
    WakeLine {
        endpoint,
        every: settings.as_ref().map_or(0, |settings| settings.every_minutes),
        quiet: settings.as_ref().map(|settings| settings.quiet.clone()).unwrap_or_default(),
        muted_rooms: settings.map_or(0, |settings| settings.never.len() as u64),
        relay_key: key,
    }
}

fn decoded(text: Option<String>) -> Result<Option<Base64>, Failure> {
    let read = |text: String| Base64::try_from(text.trim().trim_end_matches('=').to_owned());
    let wrong = |_| {
        Failure::usage(
            "usage",
            "the push service's keys must be in base64url: check that you copied them completely",
        )
    };
    text.map(read).transpose().map_err(wrong)
}

/// Returns by how many minutes local time is ahead of UTC, modulo a week.
fn local_offset(now: Millis) -> u32 {
    let here = Moment::here(now).millis().0 / 60_000;
    let there = Moment::of(now).millis().0 / 60_000;
    let week = u64::from(WEEK);
    u32::try_from((here + week - there % week) % week).unwrap_or_default()
}

/// Reads a time of each day, such as `22:00-07:00`, as seven times of the week in UTC.
fn quiet_times(text: &str, offset: u32) -> Result<Vec<QuietTime>, Failure> {
    let minute = |text: &str| {
        let (hour, minute) = text.trim().split_once(':').unwrap_or((text.trim(), "0"));
        let (hour, minute) = (hour.parse::<u32>().ok()?, minute.parse::<u32>().ok()?);
        (hour < 24 && minute < 60).then_some(hour * 60 + minute)
    };
    let times = text.split_once(['-', '–']).and_then(|(from, to)| Some((minute(from)?, minute(to)?)));
    let (from, to) = times.filter(|(from, to)| from != to).ok_or_else(|| {
        Failure::usage("bad-time", format!("`{text}` is not a valid time range: use the form 22:00-07:00"))
    })?;
    let length = (to + DAY - from) % DAY;
    let day = |day: u32| {
        let from = (day * DAY + from + WEEK - offset % WEEK) % WEEK;
        QuietTime { from, to: (from + length) % WEEK }
    };
    Ok((0..7).map(day).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quiet_time_is_seven_times_of_the_week_in_utc() {
        let night = quiet_times("22:00-07:00", 60).unwrap();
        assert_eq!(
            (night.len(), night[0], night[6].to),
            (7, QuietTime { from: 21 * 60, to: DAY + 6 * 60 }, 6 * 60)
        );
        // Behind UTC.
        assert_eq!(quiet_times("0-1", WEEK - 300).unwrap()[0], QuietTime { from: 300, to: 360 });
        for wrong in ["", "22:00", "22-22", "25:00-07:00", "10:00-10:75"] {
            assert!(quiet_times(wrong, 0).is_err(), "{wrong}");
        }
    }
}
