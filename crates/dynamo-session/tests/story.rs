//! Following the suggestions tells the story, and each promised mechanism is the one that acts.
#![cfg(not(target_arch = "wasm32"))]

use std::collections::BTreeSet;

use dynamo_core::{ClientId, Duration, Fact, Message, NodeId, RequestId, Timer, wire};
use dynamo_session::commands::presets::Preset;
use dynamo_session::commands::proposal;
use dynamo_session::session::{Action, Clock, Navigate, Session, Touring, Transport};
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::suggestion::{Mechanism, TourStep};
use dynamo_sim::randomness::Seed;
use dynamo_sim::reach::are_connected;
use dynamo_sim::trace::Ended;
use dynamo_sim::view::RequestView;
use dynamo_sim::{Moment, Setup, Time, TraceEvent, View};
use dynamo_testkit::basket;

use crate::integration::driver::{after, aimed, command, script, view};
use itertools::Itertools;

use super::mechanisms::{Cause, Update, updates};

/// Free play with another seed, and any other changes of its setup.
fn free_play(seed: u64, fields: &[(&'static str, &str)]) -> Session {
    let setup =
        Setup { seed: Seed(seed), ..Session::default().document.tree.trunk().setup.clone() };
    let fields = fields.iter().map(|(name, text)| (*name, text.to_string())).collect_vec();
    let setup = dynamo_session::commands::forms::setup(setup, &fields).expect("a setup");
    Session::default()
        .begun_by(Navigate::NewRun(Box::new(setup)))
        .reduce(Touring::Guide(Chapter::Handoff))
}

/// The tour before its opening put.
fn tour() -> Session {
    Session::default().reduce(Touring::Guide(Chapter::Handoff))
}

/// Takes the suggested step. A merge needs a second press, which accepts the form.
fn press(session: &Session) -> Session {
    // The chapters on one key also work on any cluster, as saved runs of earlier releases need.
    let step = session.suggestion().map(|it| it.step);
    match step {
        Some(TourStep::Enter(Chapter::Quorums)) => {
            return session.reduce(Touring::Guide(Chapter::Conflicts));
        }
        Some(TourStep::Timestamps) => return session.reduce(Touring::Guide(Chapter::Repair)),
        Some(TourStep::Enter(chapter)) => return session.reduce(Touring::Guide(chapter)),
        _ => {}
    }
    let pressed = session.reduce(Touring::Predict(1));
    let has_opened =
        matches!(step, Some(TourStep::Merge(_))) && pressed.overlays.merging().is_some();
    if has_opened { pressed.reduce(Touring::Next) } else { pressed }
}

fn wait(session: &Session, millis: u64) -> Session {
    session.reduce(Transport::Seek(Moment::at(session.playhead().time + Duration::millis(millis))))
}

/// The changes of `basket` between two states.
fn changes(before: &Session, now: &Session) -> Vec<Update> {
    let run = &now.document.run;
    let period = run.events_at(before.playhead())..run.events_at(now.playhead());
    let mut all = updates(&run.get());
    all.retain(|it| it.key == basket() && period.contains(&(it.id.0 as usize)));
    all
}

fn stored(view: &View, node: NodeId) -> Vec<RequestId> {
    let replica = view.nodes[&node].replica(&basket());
    replica.into_iter().flat_map(|it| it.siblings()).map(|(_, it)| it.request).collect()
}

fn last_request(view: &View) -> Option<&RequestView> {
    view.requests.values().max_by_key(|it| it.event).map(|it| &**it)
}

/// Whether a get that was answered before the step stored this hint, in its delayed read repair.
fn is_hint_of_earlier_get(update: &Update, before: &Session, now: &Session) -> bool {
    let (earlier, run) = (view(before), now.document.run.get());
    let trace = run.trace();
    let mut causes = std::iter::successors(trace.get(update.id), |it| trace.get(it.cause?));
    update.cause == Cause::Hint
        && causes.any(|it| {
            matches!(&it.event, TraceEvent::TimerFired { timer: Timer::Stragglers(get), .. }
                if earlier.requests.get(get).is_some_and(|it| it.ended.is_some()))
        })
}

/// Whether the trace shows that a mechanism did its work between two states.
fn has_acted(mechanism: Mechanism, before: &Session, now: &Session) -> bool {
    let (view, changes) = (view(now), changes(before, now));
    let primaries = view.primaries(&basket());
    let only = |cause| !changes.is_empty() && changes.iter().all(|it| it.cause == cause);
    let last = last_request(&view).expect("a request");
    let (request, ended) = (last.started.request, &last.ended.as_ref().expect("a response").1);
    let is_replicated = |node: &NodeId| {
        let first = changes.iter().find(|it| it.node == *node);
        first.is_some_and(|it| it.cause == Cause::Replication) && stored(&view, *node) == [request]
    };
    match mechanism {
        Mechanism::Replication => *ended == Ended::Stored && primaries.iter().all(is_replicated),
        Mechanism::SloppyQuorum => {
            let is_hint = |it: &Update| it.cause == Cause::Hint && it.versions.contains(&request);
            *ended == Ended::Stored && changes.iter().any(is_hint)
        }
        Mechanism::StrictQuorum => matches!(ended, Ended::Failed(_)) && changes.is_empty(),
        Mechanism::HintedHandoff => {
            let own = changes.iter().filter(|it| !is_hint_of_earlier_get(it, before, now));
            own.map(|it| it.cause).dedup().eq([Cause::Handoff])
        }
        Mechanism::StaleRead => {
            now.document.run.audit().flags().iter().any(|it| it.request == request && it.is_stale)
        }
        Mechanism::Siblings => matches!(ended, Ended::Found { siblings } if siblings.len() > 1),
        Mechanism::Merge => {
            let old = self::view(before);
            primaries.iter().flat_map(|it| stored(&old, *it)).sorted().dedup().count() > 1
                && primaries.iter().all(is_replicated)
        }
        Mechanism::ReadRepair => {
            changes.iter().all(|it| matches!(it.cause, Cause::ReadRepair | Cause::Hint))
                && primaries.iter().map(|it| stored(&view, *it)).all_equal()
                && !changes.is_empty()
        }
        Mechanism::AntiEntropy => only(Cause::AntiEntropy),
        Mechanism::Overlap | Mechanism::Summary => unreachable!("`chapters.rs` follows those"),
    }
}

/// Whether a reachable node was too slow for a request's timeout. The page cannot know that before.
fn was_too_slow(before: &Session, now: &Session) -> bool {
    let (run, view) = (&now.document.run, view(now));
    let [first, end] = [before, now].map(|it| run.events_at(it.playhead()));
    let (run, mut has_stopped_waiting) = (run.get(), false);
    run.trace().iter_from(first).take(end - first).any(|(_, it)| match &it.event {
        TraceEvent::Noted { node, fact: Fact::Suspected { node: slow, .. } } => {
            are_connected(&view, *node, *slow)
        }
        TraceEvent::TimerFired { timer: Timer::Stragglers(_), .. } => {
            has_stopped_waiting = true;
            false
        }
        TraceEvent::MessageArrived { sent } if has_stopped_waiting => {
            run.trace().message(*sent).is_some_and(|it| matches!(*it.1, Message::ReadReply(_)))
        }
        _ => false,
    })
}

/// Something that a user does instead of pressing the button.
fn detour(session: &Session, draw: &mut impl FnMut(u64) -> u64) -> Session {
    let (node, client) = (1 + draw(5), ClientId(1 + draw(3) as u16));
    let value = proposal::value(&view(session), &basket(), client);
    let action = match draw(14) {
        0 | 1 => command(&format!("crash n{node}")),
        2 => command(&format!("restart n{node}")),
        3 => command(&format!("{client} put basket \"{value}\"")),
        4 => command(&format!("{client} get basket")),
        5 => Action::in_turn(Preset::CrashReplica),
        6 => Action::in_turn(Preset::Partition),
        7 => command("heal"),
        8 => Action::in_turn(Preset::Conflict),
        9 => Action::Undo,
        10 => Action::Transport(Transport::Seek(Moment::at(Time(draw(
            session.playhead().time.0 + 1,
        ))))),
        11 => command(
            ["set mode=strict", "set w=3", "set r=1", "set exchange-every=1s"][draw(4) as usize],
        ),
        12 => command(&format!("pause n{node}")),
        // These steps would leave the run.
        _ if session.suggestion().is_some_and(|it| {
            matches!(it.step, TourStep::Open(_) | TourStep::Enter(_) | TourStep::Timestamps)
        }) =>
        {
            return session.clone();
        }
        // The suggested step, paused half way.
        _ => {
            let frames = 0..draw(30);
            let next =
                frames.fold(session.reduce(Touring::Next), |it, _| it.reduce(Clock::Tick(100.0)));
            return if next.document.activity.example().is_none() {
                wait(&next, 0)
            } else {
                session.clone()
            };
        }
    };
    // Later commands would stay in the script, and the button only plays them again.
    if session.suggestion().is_some_and(|it| it.step == TourStep::Advance) {
        return session.clone();
    }
    after(session, action)
}

/// Follows the suggestions to their end. Returns the mechanisms that were promised and seen.
fn follow(mut session: Session, seed: u64, mut detours: u32) -> BTreeSet<Mechanism> {
    let mut count = 0;
    let mut draw = |below: u64| {
        count += 1;
        wire::hash(&(seed, count as u64)).0 % below
    };
    let mut seen = BTreeSet::new();
    for _ in 0..80 {
        if draw(3) == 0 {
            session = wait(&session, [10, 400, 7_000][draw(3) as usize]);
        }
        while detours > 0 && draw(4) == 0 {
            (session, detours) = (detour(&session, &mut draw), detours - 1);
        }
        let next = session.suggestion().expect("a suggestion");
        if matches!(next.step, TourStep::Open(_)) {
            let view = view(&session);
            let replicas = view.primaries(&basket()).into_iter().map(|it| stored(&view, it));
            assert_eq!(replicas.flatten().sorted().dedup().count(), 1, "{}", script(&session));
            return seen;
        }
        super::insights::assert_true(&session);
        let pressed = press(&session);
        let context =
            format!("seed {seed}, {}, {:?}:\n{}", next.label, next.mechanism, script(&pressed));
        let refusal =
            pressed.notice().filter(|it| it.is_error && pressed.notice() != session.notice());
        assert_eq!(refusal, None, "{context}");
        let done = after(&pressed, Action::DismissNotice(0));
        if let Some(mechanism) = next.mechanism {
            let has_acted = has_acted(mechanism, &session, &done);
            assert!(
                has_acted || was_too_slow(&session, &done),
                "{context}{:?}",
                changes(&session, &done)
            );
            seen.extend(has_acted.then_some(mechanism));
        }
        session = done;
    }
    panic!("seed {seed}: the story does not end\n{}", script(&session));
}

#[test]
#[ignore = "slow"]
fn every_promised_mechanism_acts_after_random_pauses_and_detours() {
    let mut counts = [0; 8];
    for seed in dynamo_seeds::seeds_with(200, &[1_412, 410_770_535]) {
        let seen = follow(free_play(seed, &[]), seed, seed as u32 % 8);
        seen.into_iter().for_each(|it| counts[it as usize] += 1);
    }
    // A detour can take the place of a scene, and a slow message can spoil one.
    let least = dynamo_seeds::seeds(200).count() * 4 / 5;
    assert!(counts.iter().all(|it| *it >= least), "{counts:?}");
}

#[test]
fn the_put_of_the_sloppy_quorum_fails_under_a_strict_one() {
    let mut session = tour();
    while session.suggestion().expect("a step").mechanism != Some(Mechanism::SloppyQuorum) {
        session = after(&session, Touring::Next);
    }
    let TourStep::Do(put) = session.suggestion().expect("a step").step else { panic!("a put") };
    let is_stored = |session: &Session| {
        let view = view(&after(session, Action::in_turn(put[0][0].clone())));
        matches!(last_request(&view).expect("a put").ended, Some((_, Ended::Stored, _)))
    };
    assert!(is_stored(&session) && !is_stored(&after(&session, command("set mode=strict"))));
}

#[test]
fn a_message_that_was_seen_to_be_lost_stays_lost_after_a_restart() {
    let lines = ["crash n3", "link n1 to n3 latency=constant-90ms", "c1 put basket milk via n1"];
    let put = lines.iter().fold(Session::default(), |it, line| after(&it, command(line)));
    assert!(has_acted(Mechanism::HintedHandoff, &put, &after(&put, command("restart n3"))));
}

#[test]
#[ignore = "slow"]
fn the_story_ends_in_other_clusters() {
    for fields in [
        &[("nodes", "3")][..],
        &[("nodes", "4")],
        &[("nodes", "12")],
        &[("nodes", "1"), ("n", "1"), ("r", "1"), ("w", "1")],
        &[("n", "1"), ("r", "1"), ("w", "1")],
        &[("n", "5"), ("r", "3"), ("w", "3")],
        &[("positions", "hashed"), ("tokens", "8")],
        &[("versions", "clocks")],
        &[("versions", "lww")],
        &[("read-repair", "off")],
        &[("hinted-handoff", "off")],
        &[("exchange-every", "5s")],
        &[("zones", "east: n1-n3, west: n4 n5")],
    ] {
        assert!(follow(free_play(1, fields), 1, 0).contains(&Mechanism::Replication), "{fields:?}");
    }
}

#[test]
fn the_hint_repairs_a_restarted_node_after_any_pause() {
    for seed in dynamo_seeds::seeds(40) {
        let node = 1 + seed % 3;
        let mut session = free_play(seed, &[]);
        for line in ["c1 put basket milk", &format!("crash n{node}"), "c1 put basket tea"] {
            session = wait(&after(&session, command(line)), (1 + seed % 40).pow(2) * 5);
        }
        let read = after(&session, command(&format!("restart n{node}")));
        let first = changes(&session, &read).into_iter().find(|it| it.node == NodeId(node as u16));
        assert_eq!(first.map(|it| it.cause), Some(Cause::Handoff), "{}", script(&read));
    }
}

#[test]
fn the_conflict_has_two_siblings_and_the_merge_keeps_every_item() {
    let mut session = tour();
    while session.suggestion().expect("a step").mechanism != Some(Mechanism::Merge) {
        session = after(&session, Touring::Next);
    }
    let values = |session: &Session, node| {
        let view = view(session);
        let siblings = view.nodes[&NodeId(node)].replica(&basket()).expect("a replica").siblings();
        siblings.filter_map(|(_, it)| it.text().map(String::from)).sorted().collect_vec()
    };
    let form = after(&session, Touring::Next);
    assert!(form.overlays.merging().is_some() && script(&form) == script(&session));
    let merged = after(&form, Touring::Next);
    assert_eq!(merged.overlays.merging(), None);
    for node in 1..=3 {
        assert_eq!(values(&session, node), ["milk", "milk, tea, jam"]);
        assert_eq!(values(&merged, node), ["milk, tea, jam"]);
    }
}

#[test]
fn the_holder_of_a_hint_is_restarted_before_its_owner() {
    let lines = ["c1 put basket milk", "crash n3", "c1 put basket tea", "crash n4"];
    let session = lines.iter().fold(tour(), |it, line| after(&it, command(line)));
    assert_eq!(session.suggestion().expect("a step").label, "restart n4");
    let next = after(&session, Touring::Next).suggestion().expect("a step");
    assert_eq!(
        (next.label.as_str(), next.mechanism),
        ("restart n3", Some(Mechanism::HintedHandoff))
    );
}

#[test]
fn every_proposed_value_is_new_and_extends_the_last_one() {
    let (mut session, mut last) = (Session::default(), String::new());
    for _ in 0..20 {
        // No time passes, so the last put is still in flight.
        let value = proposal::value(&view(&session), &basket(), ClientId(1));
        assert!(
            value.starts_with(&last) && value.split(", ").all_unique() && value != last,
            "{value}"
        );
        (session, last) = (session.reduce(aimed(&format!("c1 put basket \"{value}\""))), value);
    }
    let json = after(&Session::default(), command("c1 put basket \"{}\""));
    assert_eq!(proposal::value(&view(&json), &basket(), ClientId(1)), "{}");
}

#[test]
fn both_clients_can_write_after_partition_or_it_says_why_not() {
    for nodes in [5, 8] {
        for down in (1..=5).powerset().filter(|it| it.len() <= 3) {
            let fields = [("nodes", &*nodes.to_string()), ("latency", "constant-4ms")];
            let crash = |it: Session, node| it.reduce(command(&format!("crash n{node}")));
            let split = down
                .iter()
                .fold(free_play(1, &fields), crash)
                .reduce(Action::in_turn(Preset::Partition));
            let writes = ["c1", "c2"].map(|client| {
                let view = view(&after(&split, command(&format!("{client} put basket tea"))));
                matches!(last_request(&view).expect("a put").ended, Some((_, Ended::Stored, _)))
            });
            let context = format!("{writes:?} {:?}\n{}", split.notice(), script(&split));
            assert_eq!(split.notice().is_none(), writes == [true; 2], "{context}");
            assert!(split.notice().is_none() || down.len() > 1, "{context}");
        }
    }
    let strict = free_play(1, &[("mode", "strict")]).reduce(Action::in_turn(Preset::Partition));
    assert!(
        strict
            .notice()
            .cloned()
            .expect("a reason")
            .text
            .starts_with("c2 cannot write: without a sloppy quorum")
    );
}
