//! The results of the checks up to a moment of the run.

use dynamo_check::CheckCursor;
use dynamo_scene::{members, words};
use dynamo_sim::{EventId, Finding, Moment, Status, Wait};
use dynamo_words as say;

use crate::run::shared::SharedRun;

/// The result of one check.
#[derive(Clone, Debug, PartialEq)]
pub struct FindingRow {
    /// The check's name in scripts.
    pub name: &'static str,
    /// Its title.
    pub title: &'static str,
    /// The name of its status.
    pub status: &'static str,
    /// The status in words.
    pub word: &'static str,
    /// What the check promises, and details of the result.
    pub sentence: String,
    /// The events that violated it.
    pub guilty: Vec<EventId>,
}

/// How many records the checks read in one slice, so that the page stays responsive.
const SLICE: usize = 4_000;

/// The checks of the shown run, and how far they have read.
#[derive(Default)]
pub struct Findings {
    cursor: Option<(SharedRun, CheckCursor)>,
}

impl Findings {
    /// The results at a moment of a run. `None` while there are records left to read: each call
    /// reads one slice of them.
    pub fn at(&mut self, run: &SharedRun, moment: Moment) -> Option<Vec<FindingRow>> {
        let same = |(other, _): &(SharedRun, CheckCursor)| other.is_same_run(run);
        if !self.cursor.as_ref().is_some_and(same) {
            let cursor = CheckCursor::new(run.get().script());
            self.cursor = Some((run.clone(), cursor));
        }
        let (_, cursor) = self.cursor.as_mut()?;
        let is_there = cursor.approach(&run.get(), moment, SLICE);
        is_there.then(|| cursor.findings(&run.get(), moment).into_iter().map(row).collect())
    }
}

fn row(finding: Finding) -> FindingRow {
    let check = words::check(finding.check);
    let status = finding.status.name();
    FindingRow {
        name: finding.check,
        title: check.as_ref().map_or(finding.check, |check| check.title),
        status,
        word: words::status(status).map_or(status, |(word, _)| word),
        sentence: sentence(&finding, check.map_or("", |check| check.sentence)),
        guilty: finding.guilty,
    }
}

fn sentence(finding: &Finding, promise: &str) -> String {
    let about = [
        finding.change.as_ref().map(members::change),
        finding.request.map(|request| request.to_string()),
        finding.key.as_ref().map(say::finding::key),
        finding.node.map(|node| match &finding.change {
            Some(_) => say::finding::waits_for(node),
            None => node.to_string(),
        }),
        finding.missed_by.map(say::finding::missed_by),
    ];
    let about: Vec<String> = about.into_iter().flatten().collect();
    let rest = match &finding.detail {
        Some(reason) => say::views::reason(reason),
        None => finding.settled.map_or_else(String::new, words::settled),
    };
    match finding.status {
        Status::NotYetDue(_) if finding.detail.is_some() => format!("{promise}{rest}"),
        Status::NotYetDue(Wait::Mending) => say::finding::judged_once_healed(promise),
        Status::NotYetDue(Wait::Quiet(more)) => {
            let more = more.as_micros().div_ceil(1_000);
            say::finding::judged_after(promise, more)
        }
        Status::Counted(times) => say::finding::seen_times(promise, times, rest),
        Status::Violated | Status::Excused => {
            say::finding::concerns(promise, about.join(", "), rest)
        }
        Status::Holds => format!("{promise}{rest}"),
    }
}

#[cfg(test)]
mod tests {
    use dynamo_scene::words;

    #[test]
    fn a_finding_gives_the_reason_that_the_check_found() {
        use super::{Finding, Status, Wait, row};
        for status in [Status::Violated, Status::NotYetDue(Wait::Mending)] {
            let finding =
                Finding { detail: Some("n3 is down".into()), ..Finding::plain("ring", status) };
            assert!(row(finding).sentence.ends_with(" Reason: n3 is down."));
        }
    }

    #[test]
    fn every_check_says_what_it_promises() {
        for name in dynamo_check::NAMES {
            assert!(words::check(name).is_some(), "{name}");
        }
    }
}
