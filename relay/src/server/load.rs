//! How much of its limits the relay uses, as one metric for automatic scaling.

use std::time::Instant;

use posthouse_relay_services::metrics::LOAD;

/// Clock ticks in a second, in which Linux counts CPU time for programs.
const TICKS: f64 = 100.0;

/// Measures the load at intervals.
#[derive(Default)]
pub(super) struct LoadMeter {
    /// When the CPU time was read last, and how much it was, seconds.
    last: Option<(Instant, f64)>,
}

impl LoadMeter {
    /// Sets the metric to the largest part of a limit that is used: connections, waiting writes, and CPU.
    pub(super) fn measure(&mut self, sockets: f64, writes: f64) {
        let parts = [sockets, writes, self.cpu_used()];
        metrics::gauge!(LOAD).set(parts.into_iter().fold(0.0, f64::max).min(1.0));
    }

    /// Returns the part of all CPUs that this process has used since the last call.
    fn cpu_used(&mut self) -> f64 {
        let Some(used) = cpu_seconds() else { return 0.0 };
        let now = Instant::now();
        let before = self.last.replace((now, used));
        let Some((at, before)) = before else { return 0.0 };
        let cpus = std::thread::available_parallelism().map_or(1, usize::from);
        (used - before)
            / now.duration_since(at).as_secs_f64().max(0.001)
            / f64::from(u32::try_from(cpus).unwrap_or(1))
    }
}

/// Returns the CPU time of this process. Only Linux tells it in this way.
fn cpu_seconds() -> Option<f64> {
    let text = std::fs::read_to_string("/proc/self/stat").ok()?;
    // The name of the program may contain spaces, and ends with the last parenthesis.
    let mut fields = text.rsplit_once(')')?.1.split_whitespace().skip(11);
    let (user, system) = (fields.next()?.parse::<f64>().ok()?, fields.next()?.parse::<f64>().ok()?);
    Some((user + system) / TICKS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg(target_os = "linux")]
    fn cpu_time_grows_with_work() {
        let before = cpu_seconds().unwrap();
        let began = Instant::now();
        while cpu_seconds().unwrap() < before + 0.05 {
            assert!(began.elapsed().as_secs() < 60, "the CPU time stands still");
        }
    }
}
