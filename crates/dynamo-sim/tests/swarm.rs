//! Random scripts reach the situations that independently drawn commands almost never produce.

use std::collections::BTreeSet;

use dynamo_core::{Fact, Strictness, Versioning};
use dynamo_sim::trace::{Access, Ended, timeouts};
use dynamo_sim::{Run, Script, TraceEvent, swarm};

/// Runs scripts that fit until they have shown all of these situations.
fn assert_reached(fits: fn(&Script) -> bool, shown: fn(&Run) -> Vec<&'static str>, all: &[&str]) {
    let mut missing: BTreeSet<&str> = all.iter().copied().collect();
    for script in (0..1_000).map(swarm::script).filter(fits) {
        for situation in shown(&Run::new(script)) {
            missing.remove(situation);
        }
        if missing.is_empty() {
            return;
        }
    }
    panic!("no seed shows {missing:?}");
}

#[test]
fn the_search_changes_the_membership_under_local_quorums() {
    const WARNINGS: [&str; 2] = ["a local quorum needs", "need not overlap"];
    let shown = |run: &Run| {
        let warnings = timeouts::warnings(run.script(), run.trace(), run.script().horizon());
        let is_caused =
            |it: &&str| warnings.iter().any(|all| all.contains(it) && all.contains("After"));
        let changes = run.trace().iter().filter_map(|(_, record)| match &record.event {
            TraceEvent::Noted { fact: Fact::ChangeInEffect { change, .. }, .. } => {
                Some(change.word())
            }
            _ => None,
        });
        changes.chain(WARNINGS.into_iter().filter(is_caused)).collect()
    };
    let changes = ["join", "leave", "remove", "replace", "strategy", "replicas"];
    assert_reached(
        |script| script.setup.strictness == Strictness::Local && script.setup.quorum.n() == 6,
        shown,
        &[&changes[..], &WARNINGS].concat(),
    );
}

#[test]
fn the_search_uses_last_write_wins_without_reading_first() {
    let shown = |run: &Run| {
        let (mut situations, mut read, mut collected) =
            (Vec::new(), BTreeSet::new(), BTreeSet::new());
        let mut old = BTreeSet::new();
        let mut puts = Vec::new();
        for (_, record) in run.trace().iter() {
            match &record.event {
                TraceEvent::OperationStarted(started) => match &started.access {
                    Access::Get { .. } => drop(read.insert(started.request.client)),
                    Access::Put { value, .. } => {
                        let is_overwrite = puts.iter().any(|(key, _)| *key == started.key);
                        if is_overwrite && !read.contains(&started.request.client) {
                            situations.push(if value.is_some() {
                                "blind put"
                            } else {
                                "blind delete"
                            });
                        }
                        puts.extend(value.as_ref().map(|_| (started.key.clone(), started.request)));
                    }
                },
                TraceEvent::Noted { fact: Fact::WriteDiscarded { .. }, .. } => {
                    situations.push("overruled")
                }
                TraceEvent::Noted { fact: Fact::TombstoneCollected { key }, .. }
                    if collected.insert(key.clone()) =>
                {
                    old.extend(puts.iter().filter(|(of, _)| of == key).map(|(_, put)| *put));
                }
                TraceEvent::OperationEnded { ended: Ended::Found { siblings }, .. }
                    if siblings.iter().any(|it| old.contains(&it.request)) =>
                {
                    situations.push("resurrected");
                }
                _ => {}
            }
        }
        situations
    };
    assert_reached(
        |script| {
            script.setup.config.versions == Versioning::Newest
                && script.setup.config.gc_grace.is_some()
        },
        shown,
        &["blind put", "blind delete", "overruled", "resurrected"],
    );
}
