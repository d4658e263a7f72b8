//! What `dynamo check` and `dynamo run` say about a whole run.

mod hint_window;

use std::fmt::Write;

use dynamo_check::Checks;
use dynamo_check::audit::Discard;
use dynamo_check::results::Results;
use dynamo_check::summary::{Summary, Tally};
use dynamo_core::Node;
use dynamo_sim::script::settings::Settings;
use dynamo_sim::script::stopped_clocks;
use dynamo_sim::sliced::{Slicer, at_once};
use dynamo_sim::trace::Record;
use dynamo_sim::trace::timeouts::RoundTrips;
use dynamo_sim::transcript::write_transcript;
use dynamo_sim::{Finding, Run, Script};

use crate::phrases::conflicts;

/// Further discarded writes are only counted.
const MOST_DISCARDS: usize = 3;

/// All that `dynamo check` concludes from a trace.
#[derive(Clone, Debug)]
pub struct Review {
    /// The findings of all checks, as [`dynamo_check::results::confirmed_findings`] returns them.
    pub findings: Vec<Finding>,
    /// What clients experienced.
    pub summary: Summary,
    /// The first writes that last write wins discarded, a line for each.
    pub discards: Vec<String>,
    /// Timeouts, local quorums, clocks and a hint window that do not fit the run.
    pub warnings: Vec<String>,
    /// Longer timeouts that a replay has confirmed as a remedy, as in a setup line.
    pub timeouts: Option<String>,
}

impl Review {
    /// Plays a script up to its horizon. It reviews the records as they appear, because a long
    /// trace compresses its older ones.
    pub fn play(script: Script) -> (Run, Self) {
        const SLICE: usize = 1_024;
        let (mut run, mut seen, mut is_over) = (Run::begin(script), 0, false);
        let (mut checks, mut tally) = (Checks::all::<Node>(run.script()), Tally::new(&run));
        let mut trips = RoundTrips::new(Settings::of(&run.script().setup));
        let horizon = run.script().horizon();
        while !is_over {
            is_over = run.approach(horizon, SLICE);
            run.trace().show(seen, run.trace().len(), |id, record| {
                checks.see(id, record);
                tally.see(id, record);
                trips.see(record);
            });
            seen = run.trace().len();
        }
        let Results { findings, timeouts } = Results::confirmed(&checks, &run);
        let measured = at_once(async |slicer| {
            trips.all_warnings(run.script(), run.trace(), horizon, slicer).await
        });
        let mut warnings = measured.sentences(timeouts.as_deref());
        warnings.extend(hint_window::warning(&run));
        warnings.extend(stopped_clocks(run.script()));
        let review = Review {
            findings,
            discards: discards(&tally),
            summary: tally.summary(),
            warnings,
            timeouts,
        };
        (run, review)
    }
}

/// The transcript of a run up to its horizon, what all checks find there, and what clients
/// experienced.
pub fn report(run: &Run) -> String {
    let mut text = String::new();
    let _ = at_once(async |slicer| check_and_write_report(run, &mut text, slicer).await);
    text
}

/// Checks a run and writes its report, row by row.
pub async fn check_and_write_report(
    run: &Run,
    text: &mut dyn Write,
    slicer: &Slicer,
) -> std::fmt::Result {
    let mut checks = Checks::all::<Node>(run.script());
    let mut see = |id, record: &Record| checks.see(id, record);
    run.trace().show_in_slices(run.script().horizon(), slicer, "Checking the run", &mut see).await;
    let Results { findings, timeouts } = Results::confirmed(&checks, run);
    write_report(run, &findings, timeouts.as_deref(), text, slicer).await
}

/// Writes the report of a run that has already been checked, row by row.
pub async fn write_report(
    run: &Run,
    findings: &[Finding],
    timeouts: Option<&str>,
    text: &mut dyn Write,
    slicer: &Slicer,
) -> std::fmt::Result {
    let horizon = run.script().horizon();
    write_transcript(run.script(), run.trace(), horizon, timeouts, text, slicer).await?;
    if let Some(truncation) = run.truncation() {
        writeln!(text, "{truncation}")?;
    }
    for finding in findings {
        writeln!(text, "{finding}")?;
    }
    if let Some(warning) = hint_window::warning(run) {
        writeln!(text, "{warning}")?;
    }
    let mut tally = Tally::new(run);
    let mut see = |id, record: &Record| tally.see(id, record);
    run.trace().show_in_slices(horizon, slicer, "Counting the results", &mut see).await;
    for discard in discards(&tally) {
        writeln!(text, "{discard}")?;
    }
    writeln!(text, "{}", tally.summary())
}

/// A line for each of the first discarded writes.
fn discards(tally: &Tally) -> Vec<String> {
    let line = |discard: &Discard| {
        format!("key {}: {}", discard.key, conflicts::discard(discard, &|put| put.to_string()))
    };
    tally.discards().iter().take(MOST_DISCARDS).map(line).collect()
}
