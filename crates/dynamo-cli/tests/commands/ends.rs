//! For the random scripts of `effects.rs`: every repair, membership change and collection of a
//! tombstone is told to end, and anti-entropy is credited with what reached a disk.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{Fact, Outcome};
use dynamo_explain::phrases::members::completed;
use dynamo_explain::phrases::{Names, members};
use dynamo_explain::steps::noted;
use dynamo_sim::trace::loads::has_workload;
use dynamo_sim::{Command, Run, TraceEvent, english};
use regex_lite::Regex;

pub fn compare(run: &Run, story: &str) {
    let context = format!("{}\n{story}", run.script());
    let names = Names::of_setup(&run.script().setup);
    let facts: Vec<&Fact> = run.trace().iter().filter_map(|(_, it)| Some(noted(it)?.1)).collect();
    let mut repairs = 0;
    for (_, record) in run.trace().iter() {
        let TraceEvent::CommandApplied { command, .. } = &record.event else { continue };
        repairs += usize::from(matches!(command, Command::Repair(_)));
        let Command::Membership { change, .. } = command else { continue };
        let has_effect =
            |fact: &&Fact| matches!(fact, Fact::ChangeInEffect { change: it, .. } if it == change);
        let is_refusal =
            |fact: &&Fact| matches!(fact, Fact::ChangeRefused { change: it, .. } if it == change);
        let is_done = story.contains(&completed(change, names));
        assert!(!is_done || facts.iter().any(has_effect), "{change:?} is invented in {context}");
        let name = english::capitalized(&members::change(change, names));
        let is_open = ["waits", "is unfinished", "has not happened"]
            .iter()
            .any(|end| story.contains(&format!("{name} {end}")));
        assert!(is_done || is_open || facts.iter().any(is_refusal), "{change:?} in {context}");
    }

    let ends: Vec<&str> = story.lines().filter(|line| line.contains("The repair on ")).collect();
    let complete = facts.iter().filter(|it| matches!(it, Fact::RepairEnded { failed: None, .. }));
    let told = ends.iter().filter(|line| line.contains("is complete")).count();
    assert_eq!((ends.len(), told), (repairs, complete.count()), "{context}");
    assert!(ends.iter().all(|line| line.starts_with('!') == line.contains("failed")), "{context}");

    for fact in facts.iter().filter(|_| !has_workload(run.script())) {
        if let Fact::TombstoneRetained { node, .. } = fact {
            let reason = format!(", because {} ", names.node(*node));
            let is_told = story.lines().any(|it| it.contains(" stay") && it.contains(&reason));
            assert!(is_told, "{fact:?} in {context}");
        }
    }

    // A line counts a replica once, but a later line may repair it again.
    let pattern =
        Regex::new(r"Anti-entropy synchronized (?:(\d+) keys)?|(\d+) anti-entropy repair").unwrap();
    let counts = pattern.captures_iter(story).map(|found| {
        found.get(1).or(found.get(2)).map_or(1, |count| count.as_str().parse::<usize>().unwrap())
    });
    let (replicas, writes) = repaired(run);
    assert!((replicas..=writes).contains(&counts.sum()), "{replicas}..={writes} in {context}");
}

/// How many replicas anti-entropy has changed, and how often. It follows each write forwards.
fn repaired(run: &Run) -> (usize, usize) {
    let (mut carried, mut changed) = (BTreeMap::new(), Vec::new());
    for (id, record) in run.trace().iter() {
        let mut key = record.cause.and_then(|cause| carried.get(&cause).copied());
        match &record.event {
            TraceEvent::MessageArrived { sent } => {
                let (name, message) = run.trace().message(*sent).unwrap();
                let is_repair = matches!(&name.subject, Subject::Task(task) if matches!(task.kind, TaskKind::Repair { .. }));
                key = message.as_write().filter(|_| is_repair).map(|write| &write.slot.key);
            }
            TraceEvent::DiskCompleted {
                node,
                outcome: Outcome::Merged { changed: is_new, .. },
                ..
            } => {
                changed.extend(key.take().filter(|_| *is_new).map(|key| (*node, key)));
            }
            _ => {}
        }
        carried.extend(key.map(|key| (id, key)));
    }
    (changed.iter().collect::<BTreeSet<_>>().len(), changed.len())
}
