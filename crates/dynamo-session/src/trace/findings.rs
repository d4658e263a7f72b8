//! The results of the checks up to a moment of the run.

use std::task::Poll;

use dynamo_analysis::causality::Question;
use dynamo_check::audit::{Anomaly, Flag};
use dynamo_check::cursor::{CheckCursor, Tested};
use dynamo_core::NodeId;
use dynamo_explain::phrases;
use dynamo_explain::steps::explanation::opening;
use dynamo_sim::sliced::Task;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Finding, Moment, Setup, View, english};

use crate::trace::shared::SharedRun;
use crate::words::capitalized_unless_name;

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
    /// What "Why?" opens with, if the check has found a wrong or failed result.
    pub opening: Option<String>,
    /// What the check found, in the terms of the script.
    pub sentence: String,
    /// What the check guarantees.
    pub about: &'static str,
    /// The events that violated it.
    pub guilty: Vec<EventId>,
}

impl FindingRow {
    /// Whether the check has found something, even if the settings allow it.
    pub fn needs_attention(&self) -> bool {
        !matches!(self.status, "ok" | "not-yet-due")
    }
}

/// What all checks together say.
#[derive(Debug, PartialEq)]
pub struct ChecksVerdict {
    /// The worst status among those that need attention, or else `ok`.
    pub status: &'static str,
    /// The answer.
    pub title: String,
    /// What it means.
    pub detail: &'static str,
}

impl ChecksVerdict {
    /// The verdict on results that are ordered from the worst.
    pub fn of(rows: &[FindingRow]) -> ChecksVerdict {
        let status =
            rows.first().filter(|row| row.needs_attention()).map_or("ok", |row| row.status);
        let checks =
            english::counted(rows.iter().filter(|row| row.status == status).count(), "check");
        let (title, detail) = match status {
            "violated" => {
                (format!("{checks} failed."), "A guarantee that should hold is violated.")
            }
            "excused" => (
                format!("A fault broke {checks}."),
                "No protocol survives the loss of the last intact replica.",
            ),
            "counted" => (
                format!("{checks} found anomalies."),
                "The protocol allows them here, so no guarantee is violated.",
            ),
            _ => (
                "No check has failed so far.".into(),
                "They look for wrong results, such as a lost write or a stale read. A fault or a conflict alone is none.",
            ),
        };
        ChecksVerdict { status, title, detail }
    }
}

/// How many records the checks read in one slice, so that the page stays responsive.
const SLICE: usize = 4_000;
/// A run with more records is replayed only during a pause, because playback would slow down.
const SHORT_RUN: usize = 4_000;

/// The checks of the shown run, and how far they have read.
#[derive(Default)]
pub struct Findings {
    cursor: Option<(SharedRun, CheckCursor)>,
    /// The moment of the shown results. `at` sets it, and the start of a test takes it.
    untested: Option<Moment>,
    /// The event of a shown flag that has no diagnosis yet.
    unexplained: Option<EventId>,
    replays: Option<Task<'static, Replayed>>,
}

/// What replays have found.
enum Replayed {
    /// The diagnosis of a flag, which the run now has.
    Diagnosis,
    /// The cause of a check's result.
    Cause(Box<Tested>),
}

/// What a call of [`Findings::confirm`] has done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Confirmation {
    /// Nothing, because no cause is left to test, or the run is playing.
    Idle,
    /// A part of the replays for a cause.
    Replaying,
    /// The last part. The results have changed.
    Found,
}

impl Findings {
    /// The results at a moment of a run, the worst first. `None` while there are records left to
    /// read: each call reads one slice of them. It also notes which causes `confirm` has to test.
    pub fn at(&mut self, run: &SharedRun, view: &View) -> Option<Vec<FindingRow>> {
        let moment = view.moment;
        let same = |(other, _): &(SharedRun, CheckCursor)| other.is_same_run(run);
        if !self.cursor.as_ref().is_some_and(same) {
            let cursor = CheckCursor::new(run.get().script());
            *self = Findings { cursor: Some((run.clone(), cursor)), ..Findings::default() };
        }
        let (_, cursor) = self.cursor.as_mut()?;
        if !cursor.approach(&run.get(), moment, SLICE) {
            self.untested = None;
            return None;
        }
        self.untested = Some(moment);
        let findings = cursor.findings(&run.get(), moment);
        self.unexplained = None;
        let mut rows = rows(&findings, &run.get().script().setup);
        // A violation is a bug of the protocol, which the story of a result does not explain.
        for row in rows.iter_mut().filter(|row| matches!(row.status, "counted" | "excused")) {
            let finding = findings.iter().find(|finding| finding.check == row.name);
            row.opening = finding.and_then(|finding| self.opening(run, view, finding));
        }
        Some(rows)
    }

    fn opening(&mut self, run: &SharedRun, view: &View, finding: &Finding) -> Option<String> {
        if finding.check == "liveness" {
            return Some(run.walkthrough(view, finding.request?)?.answer);
        }
        let is_about = |flag: &&Flag| match finding.check {
            "durability" | "overlap" | "register" | "sessions" => {
                finding.guilty.contains(&flag.event)
            }
            // This check sees the value on a disk, before a get returns it.
            "resurrection" => {
                Some(flag.anomaly) == finding.request.map(Anomaly::Resurrected)
                    && flag.applies_after(run.events_at(view.moment))
            }
            _ => false,
        };
        let flag = run.audit().flags().iter().rfind(is_about)?.clone();
        let Some(diagnosis) = run.kept_diagnosis(&Question::Event(flag.event)) else {
            self.unexplained = Some(flag.event);
            return Some(opening::of_flag(view, &flag));
        };
        Some(opening::of_diagnosis(run.get().trace(), view, &flag, &diagnosis).0)
    }

    /// The longer timeouts that the results at this moment recommend, once they are read.
    pub fn confirmed_timeouts(&self, moment: Moment) -> Option<String> {
        let (run, cursor) = self.cursor.as_ref()?;
        cursor.confirmed_timeouts(&run.get(), moment)
    }

    /// Does a small part of the replays that test the causes of the shown results.
    pub fn confirm(&mut self, is_playing: bool) -> Confirmation {
        if self.replays.is_none() {
            self.replays = self.next_replays(is_playing);
        }
        let Some(replays) = &mut self.replays else { return Confirmation::Idle };
        let Poll::Ready(replayed) = replays.step() else { return Confirmation::Replaying };
        self.replays = None;
        if let (Replayed::Cause(tested), Some((_, cursor))) = (replayed, &mut self.cursor) {
            cursor.add(*tested);
        }
        Confirmation::Found
    }

    fn next_replays(&mut self, is_playing: bool) -> Option<Task<'static, Replayed>> {
        let (run, cursor) = self.cursor.as_mut()?;
        let is_due = |moment: &mut Moment| !is_playing || run.events_at(*moment) < SHORT_RUN;
        let moment = self.untested.take_if(is_due)?;
        if let Some(event) = self.unexplained.take() {
            let run = run.clone();
            return Some(Task::new(async move |slicer| {
                run.diagnose_and_keep(Question::Event(event), slicer).await;
                Replayed::Diagnosis
            }));
        }
        let test = cursor.next_test(&run.get(), moment)?;
        Some(Task::new(async |slicer| Replayed::Cause(Box::new(test.replay(slicer).await))))
    }
}

fn rows(findings: &[Finding], setup: &Setup) -> Vec<FindingRow> {
    let mut rows = Vec::new();
    for status in ["violated", "excused", "counted", "not-yet-due", "ok"] {
        for finding in findings.iter().filter(|it| it.status.name() == status) {
            let check = phrases::check(finding.check);
            rows.push(FindingRow {
                name: finding.check,
                title: check.as_ref().map_or(finding.check, |check| check.title),
                status,
                word: phrases::status(status).map_or(status, |(word, _)| word),
                opening: None,
                sentence: capitalized(finding.sentence().unwrap_or_default(), setup),
                about: check.map_or("", |check| check.sentence),
                guilty: finding.guilty.clone(),
            });
        }
    }
    rows
}

/// A sentence that begins with the name of a request or node keeps its spelling.
fn capitalized(sentence: String, setup: &Setup) -> String {
    let word = sentence.split(' ').next().unwrap_or_default();
    let is_node = (1..=setup.nodes).any(|node| setup.name(NodeId(node)) == word);
    if is_node { sentence } else { capitalized_unless_name(&sentence) }
}

#[cfg(test)]
mod tests {
    use dynamo_explain::phrases;
    use dynamo_sim::Run;

    #[test]
    fn results_that_are_not_ok_come_first_as_sentences() {
        let script = "dynamo 1\nsetup nodes=5 seed=7\nat 0s cut n1 n2 from n3 n4 n5\n\
                      at 1s c1 put basket tea via n3\nat 2s c2 get basket via n1\nuntil 3s\n";
        let run = Run::new(script.parse().expect("a script"));
        let rows = super::rows(&dynamo_check::findings(&run), &run.script().setup);
        let first: Vec<_> = rows.iter().take(4).map(|it| (it.name, it.status)).collect();
        let pending = "not-yet-due";
        assert_eq!(
            first,
            [
                ("register", "counted"),
                ("convergence", pending),
                ("hints", pending),
                ("durability", "ok")
            ]
        );
        assert_eq!(rows.len(), dynamo_check::NAMES.len());
        assert!(rows[0].sentence.starts_with("Get c2.1 of key basket did not return put c1.1"));
        assert_eq!(super::ChecksVerdict::of(&rows).title, "1 check found anomalies.");
        assert_eq!(
            super::ChecksVerdict::of(&rows[1..]).status,
            "ok",
            "a pending check has found nothing"
        );
        for (status, title) in
            [("violated", "1 check failed."), ("excused", "A fault broke 1 check.")]
        {
            let worse = [super::FindingRow { status, ..rows[0].clone() }, rows[0].clone()];
            assert_eq!(super::ChecksVerdict::of(&worse).title, title);
        }
    }

    #[test]
    fn every_check_says_what_it_promises() {
        for name in dynamo_check::NAMES {
            assert!(phrases::check(name).is_some(), "{name}");
        }
    }
}
