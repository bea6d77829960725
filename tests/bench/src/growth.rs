//! Series of runs with growing load and size. They show how the cost of one unit changes, as a
//! table and as a plot.

use std::io::Write;
use std::ops::Range;
use std::path::Path;

use anyhow::{Context as _, Result, anyhow, ensure};
use plotters::prelude::*;

use crate::args::{Args, Scenario};
use crate::relay::Setup;
use crate::report::Row;
use crate::scenario;
use crate::stats::DeliveryError;

/// A quantity that is raised step by step, and the cost per unit, which should stay constant.
struct Series {
    name: &'static str,
    /// Unit of the steps.
    steps_of: &'static str,
    cost_of: &'static str,
    scenario: Scenario,
    steps: &'static [u32],
    set: fn(&mut Args, u32),
    cost: fn(&Row) -> Option<f64>,
}

const SERIES: [Series; 5] = [
    Series {
        name: "load",
        steps_of: "messages a second",
        cost_of: "CPU ms a message",
        scenario: Scenario::Latency,
        steps: &[20, 200, 2000, 20_000],
        set: |args, messages| args.per_second = Some(messages),
        cost: |row| row.relay_cpu_s_per_1000,
    },
    Series {
        name: "backlog",
        steps_of: "messages that wait for somebody",
        cost_of: "CPU ms a message",
        scenario: Scenario::Offline,
        steps: &[10, 1000, 100_000, 1_000_000],
        set: |args, messages| args.messages = messages,
        cost: |row| row.relay_cpu_s_per_1000,
    },
    Series {
        name: "members",
        steps_of: "devices in a group",
        cost_of: "CPU ms a delivery",
        scenario: Scenario::Fanout,
        steps: &[10, 100, 1000],
        set: |args, devices| args.devices = devices,
        cost: |row| row.relay_cpu_s_per_1000,
    },
    Series {
        name: "connections",
        steps_of: "connections that do nothing",
        cost_of: "KiB a connection",
        scenario: Scenario::Idle,
        steps: &[100, 1000, 10_000],
        set: |args, connections| args.connections = connections,
        cost: |row| row.rss_kib_per_connection,
    },
    Series {
        name: "relays",
        steps_of: "relays that one relay writes to",
        cost_of: "CPU ms a message, all relays",
        scenario: Scenario::Federation,
        steps: &[1, 3, 9, 49],
        set: |args, relays| args.relays = Some(relays + 1),
        cost: |row| row.relay_cpu_s_per_1000,
    },
];

/// Growth up to this factor counts as constant.
const FLAT: f64 = 1.5;
/// Size of one plot, in pixels.
const PLOT: (u32, u32) = (420, 300);
/// Number of plots in a row.
const COLUMNS: usize = 3;

/// Runs all series up to the step `--most`, prints their costs and draws them into a file. If a run
/// fails, its series ends there, and the next one begins.
pub(crate) async fn run(args: &Args, setup: &Setup, file: &Path, out: &mut impl Write) -> Result<()> {
    writeln!(out, "| series | steps | cost | at each step | growth |")?;
    writeln!(out, "| --- | --- | --- | --- | --- |")?;
    let (mut found, mut failed) = (Vec::new(), Vec::new());
    for series in &SERIES {
        let mut points = Vec::new();
        for step in series.steps.iter().copied().filter(|step| *step <= args.most) {
            crate::tell(&format!("measuring {}: {step} {}", series.name, series.steps_of));
            match series.measure(step, args, setup).await {
                Ok(cost) => points.push((f64::from(step), cost)),
                Err(error) => {
                    crate::tell(&format!("error: {error:#}"));
                    failed.push(series.name);
                    break;
                }
            }
        }
        writeln!(out, "{}", line(series, &points))?;
        found.push((series, points));
    }
    let growing: Vec<&str> =
        found.iter().filter(|(_, points)| growth(points) > FLAT).map(|(series, _)| series.name).collect();
    match growing[..] {
        [] => writeln!(out, "\nNo step costs more than {FLAT} times what a smaller one costs.")?,
        _ => writeln!(out, "\nCosts that grow faster than the work: {}.", growing.join(", "))?,
    }
    draw(&found, file).with_context(|| format!("drawing {}", file.display()))?;
    ensure!(failed.is_empty(), "these were not measured to their end: {}", failed.join(", "));
    Ok(())
}

impl Series {
    async fn measure(&self, step: u32, args: &Args, setup: &Setup) -> Result<f64> {
        let mut args = args.clone();
        (self.set)(&mut args, step);
        let row = scenario::run(self.scenario, &args, setup).await?;
        ensure!(!row.is_broken(), DeliveryError(format!("{row:?}")));
        (self.cost)(&row).context("the run measured no cost")
    }
}

fn line(series: &Series, points: &[(f64, f64)]) -> String {
    let steps: Vec<String> = points.iter().map(|(step, cost)| format!("{step}: {cost:.4}")).collect();
    format!(
        "| {} | {} | {} | {} | {:.2} |",
        series.name,
        series.steps_of,
        series.cost_of,
        steps.join(", "),
        growth(points)
    )
}

/// Returns the maximum ratio of the cost at a step to the cost at a smaller step.
fn growth(points: &[(f64, f64)]) -> f64 {
    let (mut growth, mut least) = (1.0_f64, f64::INFINITY);
    for (_, cost) in points {
        growth = growth.max(cost / least);
        least = least.min(*cost);
    }
    growth
}

fn extent(values: impl Iterator<Item = f64>) -> Range<f64> {
    let (mut low, mut high) = (f64::INFINITY, f64::NEG_INFINITY);
    for value in values {
        (low, high) = (low.min(value), high.max(value));
    }
    low..high
}

fn draw(found: &[(&Series, Vec<(f64, f64)>)], file: &Path) -> Result<()> {
    let rows = found.len().div_ceil(COLUMNS);
    let size = (PLOT.0 * u32::try_from(COLUMNS)?, PLOT.1 * u32::try_from(rows)?);
    let canvas = SVGBackend::new(file, size).into_drawing_area();
    let failed = |error: &dyn std::fmt::Display| anyhow!("{error}");
    canvas.fill(&WHITE).map_err(|error| failed(&error))?;
    for (area, (series, points)) in canvas.split_evenly((rows, COLUMNS)).iter().zip(found) {
        let (steps, costs) =
            (extent(points.iter().map(|point| point.0)), extent(points.iter().map(|point| point.1)));
        if points.is_empty() {
            continue;
        }
        // The axis begins at zero, so that a line that looks flat is flat.
        let mut chart = ChartBuilder::on(area)
            .caption(series.name, ("sans-serif", 18))
            .margin(12)
            .x_label_area_size(36)
            .y_label_area_size(56)
            .build_cartesian_2d(
                (steps.start..steps.end.max(steps.start * 2.0)).log_scale(),
                0.0..costs.end * 1.5,
            )
            .map_err(|error| failed(&error))?;
        chart
            .configure_mesh()
            .x_desc(series.steps_of)
            .y_desc(series.cost_of)
            .x_labels(points.len())
            .light_line_style(WHITE)
            .draw()
            .map_err(|error| failed(&error))?;
        chart
            .draw_series(LineSeries::new(points.iter().copied(), &BLUE).point_size(3))
            .map_err(|error| failed(&error))?;
    }
    canvas.present().map_err(|error| failed(&error))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_names_each_step_and_how_much_the_cost_grows() {
        let line = line(&SERIES[0], &[(1.0, 0.03), (10.0, 0.02), (100.0, 0.025)]);
        assert!(line.contains("1: 0.0300, 10: 0.0200, 100: 0.0250 | 1.25"), "{line}");
    }

    #[test]
    fn a_drawing_shows_every_series() {
        let folder = tempfile::tempdir().expect("a folder");
        let file = folder.path().join("growth.svg");
        let found: Vec<_> = SERIES.iter().map(|series| (series, vec![(1.0, 2.0), (10.0, 3.0)])).collect();
        draw(&found, &file).expect("a drawing");
        let svg = std::fs::read_to_string(file).expect("a file");
        for series in &SERIES {
            assert!(svg.contains(series.steps_of), "{} is missing in {svg}", series.name);
        }
    }
}
