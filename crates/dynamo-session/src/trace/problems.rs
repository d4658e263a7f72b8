//! What goes wrong with a script, for notices: rejected commands, lines without effect, limits.

use dynamo_sim::history::recorded::Recorded;
use dynamo_sim::history::run::MAX_BYTES;
use dynamo_sim::script::{MAX_TIME, printed_misreading};
use dynamo_sim::trace::idle;
use dynamo_sim::world::{Limit, MAX_RECORDS, MAX_WORK, Truncation};
use dynamo_sim::{ParseError, Time, TraceEvent, english, transcript};

use crate::trace::shared::SharedRun;
use crate::words::{differs, text};

/// A line of a script that was refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusedLine {
    /// Its index in the script.
    pub line: usize,
    /// Its command.
    pub act: String,
    /// The reason.
    pub why: String,
}

/// The refused lines of a run.
pub fn refusals(run: &SharedRun) -> Vec<RefusedLine> {
    let (acts, run) = (&run.index().acts, run.get());
    let refused = acts.iter().filter_map(|id| match &run.trace().get(*id)?.event {
        TraceEvent::CommandRefused { line, command, why } => Some(RefusedLine {
            line: *line as usize,
            act: run.script().setup.print_command(command),
            why: transcript::refused(why),
        }),
        _ => None,
    });
    refused.collect()
}

/// The lines that are refused in a changed run, and were not in the old one.
pub(crate) fn newly_refused(old: &SharedRun, new: &SharedRun) -> Vec<RefusedLine> {
    let (known, mut refused) = (refusals(old), refusals(new));
    let (old, new) = (old.get(), new.get());
    let (before, after) = (&old.script().lines, &new.script().lines);
    refused.retain(|it| known.iter().all(|other| before[other.line] != after[it.line]));
    refused
}

/// Says why a command was refused.
pub(crate) fn refused(refused: &RefusedLine) -> String {
    let RefusedLine { act, why, .. } = refused;
    format!("“{}” was rejected: {why}. Nothing has changed.", text(act))
}

/// Says why a command of a branch cannot be applied.
pub fn does_not_apply(refused: &RefusedLine) -> String {
    let RefusedLine { act, why, .. } = refused;
    format!("“{}” does not apply: {why}.", text(act))
}

/// Lists the commands that are refused because of an earlier one.
pub(crate) fn no_longer_apply(acts: &[RefusedLine]) -> String {
    const MOST: usize = 3;
    let act = |RefusedLine { act, why, .. }: &RefusedLine| format!("“{}”: {why}", text(act));
    let told = acts.iter().take(MOST).map(act).collect::<Vec<_>>().join("; ");
    let end = if acts.len() > MOST { "; …" } else { "." };
    format!(
        "{}: {told}{end}",
        english::counted_as(
            acts.len(),
            "later action in this branch no longer applies",
            "later actions in this branch no longer apply"
        )
    )
}

/// Lists the lines of a run that did nothing up to its horizon.
fn did_nothing(run: &SharedRun) -> Option<String> {
    const MOST: usize = 3;
    let run = run.get();
    let told = idle::idle(run.script(), run.trace(), run.script().horizon());
    let end = if told.len() > MOST { " …" } else { "" };
    (!told.is_empty()).then(|| told[..told.len().min(MOST)].join(" ") + end)
}

/// Says where and why a run stopped, if it did not reach the end of its script.
pub fn cut_short(run: &SharedRun) -> Option<String> {
    let (stopped, end) = (run.known_until(), run.horizon());
    (run.index().full && stopped < end).then(|| match is_overworked(run) {
        true => Truncation { at: stopped, horizon: end, limit: Limit::Work }.to_string(),
        false => {
            format!(
                "The run stopped at {stopped} instead of {end}: it reached the limit of {} \
                     events or {} MB. Nothing after that was played or checked. Use fewer nodes, \
                     fewer requests or a shorter run.",
                english::thousands(MAX_RECORDS),
                MAX_BYTES >> 20
            )
        }
    })
}

/// Says that a script does not do what it says, and how to correct it.
pub(crate) fn misread(error: &ParseError) -> String {
    // A notice is plain text, so code is quoted.
    let error = error.to_string();
    let quoted =
        |(index, part)| if index % 2 == 1 { format!("“{part}”") } else { String::from(part) };
    let error: String = error.split('`').enumerate().map(quoted).collect();
    format!("This script does not do what it says. In {error}.")
}

/// The notice for a run that has just been opened, and whether it is an error.
pub(crate) fn on_opening(run: &SharedRun, recorded: Option<&Recorded>) -> Option<(String, bool)> {
    let misreading = || printed_misreading(run.get().script()).map(|error| misread(&error));
    // The author of a recorded run has seen which lines do nothing.
    cut_short(run).or_else(misreading).map(|text| (text, true)).or_else(|| match recorded {
        None => did_nothing(run).map(|text| (text, true)),
        Some(recorded) => recorded.difference(&run.get()).map(|it| (differs(&it), false)),
    })
}

/// Says why a run goes no further, and what to do.
pub(crate) fn run_ends(run: &SharedRun) -> String {
    if is_overworked(run) {
        let end = rounded(run.known_until());
        return format!(
            "The run reached the limit on work after {end}. Start a new run, or rewind."
        );
    }
    if run.index().full { run_is_full(run.known_until()) } else { run_is_long() }
}

fn is_overworked(run: &SharedRun) -> bool {
    run.get().work() >= MAX_WORK
}

fn run_is_long() -> String {
    format!("The run has reached the time limit of {MAX_TIME}. Start a new run, or rewind.")
}

/// Says that a run has the maximum size, and where it ends.
fn run_is_full(known_until: Time) -> String {
    let records = english::thousands(MAX_RECORDS);
    format!(
        "The run reached the limit of {records} events or {} MB after {}. Start a new run, or \
         rewind.",
        MAX_BYTES >> 20,
        rounded(known_until)
    )
}

/// The length of a run in round figures: `about 9 minutes`.
fn rounded(end: Time) -> String {
    let seconds = (end.as_micros() + 500_000) / 1_000_000;
    match seconds {
        0 => "less than a second".into(),
        1..120 => format!("about {}", english::counted(seconds, "second")),
        _ => format!("about {} minutes", (seconds + 30) / 60),
    }
}

#[cfg(test)]
mod tests {
    use super::{did_nothing, run_is_full};
    use crate::trace::shared::SharedRun;
    use dynamo_sim::Time;

    #[test]
    fn a_run_tells_of_the_first_lines_that_did_nothing() {
        let told = |lines: &str| {
            let text = format!("dynamo 1\nsetup nodes=5\n{lines}until 1s\n");
            did_nothing(&SharedRun::play(text.parse().expect("a script")))
        };
        assert_eq!(told("at 0s crash n3\n"), None);
        let said = "“at 2s heal” had no effect: the run ends earlier, at 1s.";
        assert_eq!(told("at 2s heal\n").as_deref(), Some(said));
        assert_eq!(told(&"at 2s heal\n".repeat(4)), Some([said, said, said, "…"].join(" ")));
    }

    #[test]
    fn a_full_run_says_its_caps_where_it_ends_and_what_to_do() {
        assert_eq!(
            run_is_full(Time(83_200_000)),
            "The run reached the limit of 1,000,000 events or 96 MB after about 83 seconds. \
             Start a new run, or rewind."
        );
    }
}
