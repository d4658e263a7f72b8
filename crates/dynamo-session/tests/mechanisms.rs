//! Reads from a trace which mechanism changed each replica, and checks what examples and lessons
//! say about that.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_check::audit::Audit;
use dynamo_check::cursor::CheckCursor;
use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{
    Duration, Fact, Key, Message, NodeId, Operation, Outcome, RequestId, Store, Timer,
};
use dynamo_lessons::Act;
use dynamo_session::course::study::Study;
use dynamo_session::session::{Navigate, Session};
use dynamo_session::shown::health::counts;
use dynamo_session::tour::examples::{Example, MERKLE_REPAIR, RUNS, SLOPPY_AGAINST_STRICT};
use dynamo_sim::trace::{Access, EventId, Record};
use dynamo_sim::{Moment, Run, Setup, TraceEvent};
use itertools::Itertools;

/// What made a disk store something new.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// A put, on a primary.
    Replication,
    /// A put or a read repair, on a fallback.
    Hint,
    Handoff,
    ReadRepair,
    AntiEntropy,
    Transfer,
}

/// A change of a replica or a hint.
#[derive(Clone, Debug)]
pub struct Update {
    pub id: EventId,
    pub node: NodeId,
    pub key: Key,
    pub cause: Cause,
    /// The versions that it left there.
    pub versions: Vec<RequestId>,
}

/// Every change on a disk, with the mechanism at the start of its chain of causes.
pub fn updates(run: &Run) -> Vec<Update> {
    let trace = run.trace();
    let get = |(_, record): (EventId, &Record)| match &record.event {
        TraceEvent::OperationStarted(it) if matches!(it.access, Access::Get { .. }) => {
            Some(it.request)
        }
        _ => None,
    };
    let gets = trace.iter().filter_map(get).collect_vec();
    let origin = |mut id: EventId| loop {
        let record = trace.get(id).expect("a record");
        let subject = match &record.event {
            TraceEvent::MessageArrived { sent } => {
                let (name, message) = trace.message(*sent).expect("a message");
                if matches!(*message, Message::Mend(_)) {
                    return Cause::AntiEntropy;
                }
                name.subject.clone()
            }
            // A coordinator repairs its own replica after it has waited for late replies.
            TraceEvent::TimerFired { timer: Timer::Stragglers(_), .. } => {
                return Cause::ReadRepair;
            }
            _ => {
                id = record.cause.expect("a cause");
                continue;
            }
        };
        return match subject {
            Subject::Request(request) if gets.contains(&request) => Cause::ReadRepair,
            Subject::Request(_) => Cause::Replication,
            Subject::Task(task) => match task.kind {
                TaskKind::Handoff { .. } => Cause::Handoff,
                TaskKind::Exchange(_) | TaskKind::Repair { .. } => Cause::AntiEntropy,
                _ => Cause::Transfer,
            },
            Subject::Poll(_) => unreachable!("a poll stores nothing"),
        };
    };
    let update = |(id, record): (EventId, &Record)| {
        let TraceEvent::DiskCompleted { asked, node, outcome } = &record.event else { return None };
        let (Outcome::Updated { versions, .. } | Outcome::Merged { versions, changed: true }) =
            outcome
        else {
            return None;
        };
        let (slot, cause) = match trace.operation(*asked)? {
            Operation::Update { slot, .. } | Operation::Merge { slot, .. }
                if slot.store != Store::Main =>
            {
                (slot, Cause::Hint)
            }
            Operation::Update { slot, .. } => (slot, Cause::Replication),
            Operation::Merge { slot, .. } => (slot, origin(*asked)),
            _ => return None,
        };
        let versions = versions.siblings().map(|(_, it)| it.request).collect();
        Some(Update { id, node: *node, key: slot.key.clone(), cause, versions })
    };
    trace.iter().filter_map(update).collect()
}

/// Words that name a mechanism, and whether a period of a run shows it.
type Name = (&'static str, fn(&Period) -> bool);

const NAMES: [Name; 7] = [
    ("hint", |it| it.has(Cause::Hint) || it.has(Cause::Handoff)),
    ("handoff|hands it off|handed it off", |it| it.has(Cause::Handoff)),
    ("read repair", |it| it.has(Cause::ReadRepair)),
    ("anti-entropy|merkle|nodetool repair", |it| it.has(Cause::AntiEntropy)),
    ("transfer|copied|copies its keys", |it| it.has(Cause::Transfer)),
    ("sibling", |it| it.updates.iter().any(|it| it.versions.len() > 1)),
    ("stale read|misses the write", |it| it.has_stale_read),
];

/// A part of a run.
struct Period {
    updates: Vec<Update>,
    has_stale_read: bool,
}

impl Period {
    fn of(run: &Run, from: Moment, until: Moment) -> Period {
        let records = run.trace().count_before(from)..run.trace().count_until(until);
        let is_within = |id: EventId| records.contains(&(id.0 as usize));
        let mut audit = Audit::new(&run.script().setup);
        audit.follow(run.trace());
        Period {
            updates: updates(run).into_iter().filter(|it| is_within(it.id)).collect(),
            has_stale_read: audit.flags().iter().any(|it| it.is_stale && is_within(it.event)),
        }
    }

    fn has(&self, cause: Cause) -> bool {
        self.updates.iter().any(|it| it.cause == cause)
    }

    /// The mechanisms that a text names as acting, and that do not act here.
    fn lacks(&self, text: &str) -> Vec<&'static str> {
        let is_denied = |sentence: &&str| {
            ["are off", "is off", "entropy off", "disabled", "without ", "no "]
                .iter()
                .any(|it| sentence.contains(it))
        };
        let text = text.to_lowercase().replace('*', "");
        let claims = text.split(['.', '\n']).filter(|it| !is_denied(it)).join(".");
        let named =
            NAMES.iter().filter(|(words, _)| words.split('|').any(|it| claims.contains(it)));
        named
            .filter(|(_, acts)| !acts(self))
            .filter_map(|(words, _)| words.split('|').next())
            .collect()
    }

    /// The repairs of replicas that were not part of a put.
    fn repairs(&self, setup: &Setup) -> String {
        let is_repair = |it: &&Update| !matches!(it.cause, Cause::Replication | Cause::Hint);
        let repairs = self.updates.iter().filter(is_repair);
        // The transfers of many keys interleave.
        let named = repairs.map(|it| format!("{} {:?}", setup.name(it.node), it.cause));
        named.unique().join(", ")
    }
}

fn examples() -> impl Iterator<Item = Example> {
    let variations = |it: Example| it.alternatives().into_iter().map(|it| it.1);
    RUNS.into_iter().flat_map(move |it| [it].into_iter().chain(variations(it)))
}

fn whole(example: Example) -> (Run, Period) {
    let run = Run::new(example.script().parse().expect("a script"));
    let period = Period::of(&run, Moment::default(), Moment::end_of(run.script().horizon()));
    (run, period)
}

#[test]
fn every_mechanism_in_the_summary_of_an_example_acts_in_it() {
    for example in examples() {
        assert_eq!(whole(example).1.lacks(&example.about()), [""; 0], "{}", example.title());
    }
}

#[test]
fn the_replica_that_an_example_is_about_is_repaired_as_its_summary_says() {
    for (title, repairs) in [
        ("The write that survives", "n3 Handoff"),
        ("A hint is delivered twice", "n3 Handoff"),
        ("An outage longer than the hint window", "n3 Handoff"),
        ("An unlimited hint window", "n3 Handoff"),
        ("An outage without hinted handoff", ""),
        ("A stale read under a sloppy quorum", "n1 Handoff, n2 Handoff, n3 ReadRepair"),
        ("Two halves of a cluster", "n1 Handoff, n2 AntiEntropy, n3 AntiEntropy"),
        ("Anti-entropy repairs a lost hint", "n3 AntiEntropy"),
        ("A Merkle tree finds one stale key", "n3 AntiEntropy"),
        ("Manual repair", "n3 AntiEntropy"),
        ("Deleted data returns", "n1 AntiEntropy, n2 AntiEntropy"),
        ("Deleted data stays deleted", "n3 AntiEntropy"),
        ("Replacing a dead node", "n6 Transfer"),
        ("Removing a dead node, then adding one", "n4 Transfer, n1 Transfer, n6 Transfer"),
    ] {
        let (run, period) = whole(examples().find(|it| it.title() == title).expect(title));
        assert_eq!(period.repairs(&run.script().setup), repairs, "{title}");
    }
}

#[test]
fn the_merkle_example_descends_and_saves_most_of_the_data() {
    let (run, _) = whole(MERKLE_REPAIR);
    let view = run.view_at(Moment::end_of(run.script().horizon()));
    assert!((380..=420).contains(&view.minted.len()), "{} keys", view.minted.len());
    let (by, with, hashes, bytes) = (run.trace().iter())
        .find_map(|(_, it)| match it.event {
            TraceEvent::Noted {
                node,
                fact: Fact::AntiEntropyEnded { with, keys: 1, hashes, bytes, .. },
            } => Some((node, with, hashes, bytes as usize)),
            _ => None,
        })
        .expect("a repair");
    let data: usize = view.compare_trees([by, with]).iter().map(|it| it.bytes[0]).sum();
    assert!(hashes > 16 && bytes * 4 < data, "{hashes} hashes, {bytes} of {data} bytes");
}

#[test]
fn the_headline_example_trades_stale_reads_for_failed_requests() {
    let page = Session::default().reduce(Navigate::PlayExample(SLOPPY_AGAINST_STRICT));
    let (document, end) = (&page.document, page.document.run.horizon());
    let strict = &document.comparison.as_ref().expect("a second run").run;
    let ([_, stale, failed], [_, strict_stale, strict_failed]) =
        (counts(None, &document.run, end), counts(None, strict, end));
    assert!(stale > 50 && failed < 5, "{stale} {failed}");
    assert!(strict_stale == 0 && strict_failed > 100, "{strict_stale} {strict_failed}");
    let link = Session::default().reduce(Navigate::OpenLink(Box::new(page.link())));
    assert!(link.document.comparison.is_some(), "a link opens both runs");
}

#[test]
fn the_examples_that_are_no_transcripts_pass_their_checks() {
    for example in [SLOPPY_AGAINST_STRICT, MERKLE_REPAIR] {
        let (run, _) = whole(example);
        let end = Moment::end_of(run.script().horizon());
        let findings = CheckCursor::new(run.script()).findings(&run, end);
        let script = example.script();
        let expected = script.lines().find_map(|it| it.strip_prefix("expect ")).expect("checks");
        for check in expected.split(' ') {
            let status = findings.iter().find(|it| it.check == check).map(|it| it.status.name());
            assert_eq!(status, Some("ok"), "{}: {check}", example.name);
        }
    }
}

/// What each step of a lesson states: its Markdown without scripts, wrong options and hints.
fn statements(source: &str) -> Vec<String> {
    let prose = source.split("```").step_by(2).join("");
    let is_stated = |line: &&str| !["- [ ]", "  - ", "> "].iter().any(|it| line.starts_with(it));
    prose.split("\n## ").skip(1).map(|step| step.lines().filter(is_stated).join("\n")).collect()
}

/// Steps that mention a mechanism without saying that it acts in their run.
const MENTIONS: [(&str, usize, &str); 7] = [
    // The view replays the script with truncated clocks.
    ("what-a-vector-clock-knows", 6, "sibling"),
    // General statements about Dynamo.
    ("a-node-leaves", 4, "handoff"),
    ("three-ways-to-cut-a-ring", 2, "anti-entropy"),
    // A review of the exercises, and a chart with added traffic.
    ("a-busy-friday", 8, "anti-entropy"),
    ("a-busy-friday", 8, "sibling"),
    ("a-busy-friday", 8, "stale read"),
    ("a-busy-friday", 9, "hint"),
];

#[test]
fn every_mechanism_that_a_lesson_step_names_acts_in_it() {
    let mut lacking = Vec::new();
    for entry in dynamo_lessons::syllabus().into_iter().flat_map(|it| it.lessons) {
        let lesson = dynamo_lessons::named(&entry.name).expect("a lesson").expect("no problem");
        let study = Study::new(Some(entry.name.clone()), lesson.clone());
        let (run, texts) =
            (Run::new(lesson.script.clone()), statements(study.source().expect("text")));
        for (index, (step, text)) in lesson.steps.iter().zip(texts).enumerate() {
            // A step can end while the last message is still in flight.
            let end = Moment::at(study.ends(index).time + Duration::millis(50));
            let period = match &step.act {
                Act::Goal(goal) => {
                    let solved = Run::new(goal.solved(&lesson.script));
                    Period::of(
                        &solved,
                        Moment::default(),
                        Moment::end_of(solved.script().horizon()),
                    )
                }
                _ => Period::of(&run, Moment::default(), end),
            };
            lacking.extend(
                period.lacks(&text).into_iter().map(|it| (entry.name.clone(), index + 1, it)),
            );
        }
    }
    assert_eq!(lacking, MENTIONS.map(|(name, step, word)| (name.to_string(), step, word)));
}

#[test]
fn no_other_mechanism_overtakes_the_one_that_a_lesson_teaches() {
    for (name, repairs) in [
        ("a-write-while-a-node-is-dead", ""),
        ("the-hint-that-comes-home", "n3 Handoff"),
        ("when-the-keeper-dies-too", "n3 AntiEntropy"),
        ("a-read-that-repairs", "n3 ReadRepair"),
        ("one-difference-among-many-keys", "n2 AntiEntropy"),
        ("values-that-rise-again", "n3 ReadRepair"),
        ("who-seems-down-and-to-whom", "n3 Handoff"),
        ("a-node-joins", "n5 Transfer"),
        ("a-node-leaves", "n5 Transfer, n3 Transfer, n4 Transfer"),
        ("r-plus-w-and-still-stale", "n2 Handoff, n1 Handoff"),
        ("the-write-buffer", "n1 ReadRepair, n3 ReadRepair"),
    ] {
        let run = Run::new(dynamo_lessons::named(name).expect(name).expect(name).script);
        let period = Period::of(&run, Moment::default(), Moment::end_of(run.script().horizon()));
        assert_eq!(period.repairs(&run.script().setup), repairs, "{name}");
    }
}

#[test]
fn the_first_scene_of_the_first_lesson_is_a_put_that_reaches_three_replicas() {
    let name = &dynamo_lessons::syllabus()[0].lessons[0].name;
    let study = Study::new(None, dynamo_lessons::named(name).expect(name).expect(name));
    let scene =
        Period::of(&Run::new(study.lesson.script.clone()), Moment::default(), study.ends(0));
    assert_eq!(scene.updates.iter().map(|it| it.cause).collect_vec(), [Cause::Replication; 3]);
}
