//! `dynamo explain` tells every hint, handoff and repair in the trace of a random script, and no
//! other.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{Endpoint, Fact, Outcome};
use dynamo_explain::phrases::Names;
use dynamo_explain::steps::noted;
use dynamo_sim::trace::loads::has_workload;
use dynamo_sim::{Run, Script, TraceEvent, swarm};
use regex_lite::Regex;

use super::dynamo;

/// How often one endpoint has done something for another.
type Counts = BTreeMap<(&'static str, String, String), usize>;

/// The sentences for each kind of event. A sentence can tell two. Not all sentences about a read
/// repair name its coordinator, so those are counted for the repaired node alone.
const SENTENCES: [(&str, &str); 11] = [
    ("stored hint", "BY stores WHAT as a hint for TO"),
    ("delivery", "Hinted handoff: BY delivers WHAT to TO"),
    ("handoff", "Handoff complete: TO (?:already )?has WHAT, and BY deletes"),
    ("handoff", "BY deletes its hints? for TO, because it has passed WHAT on"),
    ("read repair", "Read repair cannot update TO with WHAT:"),
    ("read repair", "Read repair: fallback TO is sent a copy of WHAT for "),
    ("read repair", "TO (?:updates|tries to update) its own stale replica with WHAT[.,]"),
    ("read repair", r"TO’s reply was stale, so \w+ (?:updates|tries to update) it with WHAT[.,]"),
    ("update", r"Read repair: fallback TO is sent a copy of WHAT for \w+, and stores it"),
    ("update", "TO updates its own stale replica with WHAT[.,]"),
    ("update", r"TO’s reply was stale, so \w+ updates it with WHAT[.,]"),
];

fn told(story: &str) -> Counts {
    static PATTERNS: LazyLock<[(&str, Regex); SENTENCES.len()]> = LazyLock::new(|| {
        SENTENCES.map(|(kind, sentence)| {
            let pattern = sentence
                .replace("BY", r"(?<by>\w+)")
                .replace("TO", r"(?<to>\w+)")
                .replace("WHAT", r"(?:(?<count>\d+) (?:keys|writes)|[^.\n]+?)");
            (kind, Regex::new(&pattern).expect(sentence))
        })
    });
    let mut counts = Counts::new();
    for (kind, pattern) in &*PATTERNS {
        for found in pattern.captures_iter(story) {
            let to = &found["to"];
            let by = found.name("by").map_or(to, |by| by.as_str());
            *counts.entry((kind, by.into(), to.into())).or_default() +=
                found.name("count").map_or(1, |count| count.as_str().parse().unwrap());
        }
    }
    counts
}

/// Unlike `explain`, it follows each write forwards, from its decision to the disk.
fn happened(run: &Run) -> Counts {
    let (names, mut counts) = (Names::of_setup(&run.script().setup), Counts::new());
    let mut count = |kind, by: Endpoint, to| {
        *counts.entry((kind, names.endpoint(by), names.node(to))).or_default() += 1
    };
    let (mut writes, mut repairs) = (BTreeMap::new(), Vec::new());
    for (id, record) in run.trace().iter() {
        let mut write = record.cause.and_then(|cause| writes.get(&cause).copied());
        match (&record.event, noted(record)) {
            (_, Some((by, Fact::HintKept { owner, .. }))) => count("stored hint", by, *owner),
            (_, Some((by, Fact::HintDeleted { owner, .. }))) => count("handoff", by, *owner),

            (_, Some((by, Fact::ReadRepair { request, node, .. }))) => {
                count("read repair", (*node).into(), *node);
                repairs.push(*request);
                if by == (*node).into() {
                    writes.insert(record.cause.unwrap(), ("update", by));
                }
            }
            (TraceEvent::MessageArrived { sent }, _) => {
                let (name, message) = run.trace().message(*sent).unwrap();
                write = match &name.subject {
                    _ if message.as_write().is_none() => None,
                    Subject::Request(get) if repairs.contains(get) => Some(("update", name.to)),
                    Subject::Task(task) if matches!(task.kind, TaskKind::Handoff { .. }) => {
                        Some(("delivery", name.from))
                    }
                    _ => None,
                };
            }
            (
                TraceEvent::DiskCompleted {
                    node, outcome: Outcome::Merged { changed, .. }, ..
                },
                _,
            ) => {
                if let Some((kind, by)) = write.take()
                    && *changed
                {
                    count(kind, by, *node);
                }
            }
            _ => {}
        }
        writes.extend(write.map(|write| (id, write)));
    }
    counts
}

fn total(counts: &Counts, kind: &str) -> usize {
    counts.iter().filter(|((other, ..), _)| *other == kind).map(|(_, count)| count).sum()
}

fn compare(script: Script) -> Counts {
    let (_, story, _) = dynamo(&["explain", "-"], &script.to_string());
    let run = Run::new(script.clone());
    let (told, happened) = (told(&story), happened(&run));
    super::ends::compare(&run, &story);
    if !has_workload(&script) {
        assert_eq!(told, happened, "{script}\n{story}");
    }
    for (event, count) in &told {
        assert!(happened.get(event) >= Some(count), "{event:?} is invented in\n{script}\n{story}");
    }
    let summary = story.lines().find(|line| line.starts_with("The traffic")).unwrap_or_default();
    for kind in ["stored hint", "handoff", "read repair"] {
        let pattern = Regex::new(&format!(r"(\d+) (ineffective )?{kind}")).unwrap();
        let counted: usize =
            pattern.captures_iter(summary).map(|found| found[1].parse::<usize>().unwrap()).sum();
        assert_eq!(
            total(&told, kind) + counted,
            total(&happened, kind),
            "{kind}\n{script}\n{story}"
        );
    }
    told
}

#[test]
fn every_hint_handoff_and_repair_is_told_and_none_is_invented() {
    let known = "setup textbook\ncrash n3\nput cart milk\nrestart n3\nwipe n2\nrestart n2\nget cart\n\
                 wipe n4\nrestart n4\nrepair n2";
    let told = compare(known.parse().unwrap());
    assert!(SENTENCES.iter().all(|(kind, _)| total(&told, kind) > 0), "{told:?}");
    for seed in dynamo_seeds::seeds(20) {
        compare(swarm::script(seed));
    }
}
