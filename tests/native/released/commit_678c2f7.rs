//! Scripts, links, saved files and lessons written by commit 678c2f7.

use dynamo_check::{findings, unmet};
use dynamo_core::{Change, ClientId, Strictness};
use dynamo_lessons::{Lesson, LiveView};
use dynamo_sim::link::Link;
use dynamo_sim::script::{ContextChoice, OperationCommand, Trigger, Workload};
use dynamo_sim::{Command, Moment, Place, Run, Saved, Script, Seed, Setup};

use super::{at, key, ms, n, put, rate, told, when, zone};

fn sample(name: &str) -> String {
    super::sample_of("678c2f7", name)
}

fn script(name: &str) -> Script {
    sample(name).parse().unwrap_or_else(|error| panic!("{name}: {error}"))
}

fn lesson(name: &str) -> Lesson {
    sample(&format!("lessons/{name}.md")).parse().expect(name)
}

#[test]
fn new_settings_and_commands_keep_their_meaning() {
    let script = script("runs/new-syntax.txt");
    let mut setup = Setup {
        nodes: 6,
        quorum: dynamo_core::Quorum::new(4, 2, 2).expect("a quorum"),
        strictness: Strictness::Local,
        seed: Seed(7),
        ..Setup::default().evenly_spaced()
    };
    for node in 1..=6 {
        setup.zones.insert(n(node), zone(if node < 4 { "east" } else { "west" }));
    }
    for (client, name) in [(1, "east"), (2, "east"), (3, "west")] {
        setup.client_zones.insert(ClientId(client), zone(name));
    }
    setup.config.replicas = 4;
    setup.config.max_hint_window = Some(ms(30_000));
    setup.config.gc_grace = Some(ms(20_000));
    assert_eq!(script.setup, setup);

    let milk = put(1, 1, "basket", "milk", ContextChoice::Held);
    let workload = Workload { clients: 3, rate: 10, keys: 2, ..Workload::default() };
    let expected = [
        Command::Operation(OperationCommand { strictness: Some(Strictness::Local), ..milk }),
        Command::Workload(Workload { length: ms(1_000), deletes: rate("0.25"), ..workload }),
        Command::Wipe(n(2)),
        Command::Restart(n(2)),
        Command::Repair(n(2)),
        Command::Crash(n(3)),
        told(Change::Replace { dead: n(3), new: n(7) }, Some(1)),
    ];
    assert_eq!(script.lines.into_iter().map(|line| line.command).collect::<Vec<_>>(), expected);
}

#[test]
fn a_textbook_ring_keeps_its_names_and_positions() {
    let Script { setup, lines, .. } = script("runs/textbook-ring.txt");
    assert_eq!(setup.layout.names, ["A", "B", "C", "D"]);
    assert_eq!((setup.layout.size(), setup.strategy, setup.tokens), (360, 1, 2));
    let tokens = [(1, 10), (1, 190), (2, 70), (2, 250), (3, 130), (3, 310), (4, 100), (4, 280)];
    assert_eq!(setup.layout.tokens, tokens.map(|(node, position)| (n(node), position)));
    assert_eq!(setup.ring().preference(&key("cart"), 2).primaries(), [n(3), n(1)]);
    assert!(!setup.config.hinted_handoff);
    assert!(matches!(&lines[0].command, Command::Operation(put) if put.via == Some(n(2))));
    assert_eq!(lines[2].trigger, when("change-heard", &[("by", "n2")]));
}

#[test]
fn new_protocol_events_keep_their_names_and_fields() {
    let triggers: Vec<Trigger> =
        script("runs/new-events.txt").lines.into_iter().map(|line| line.trigger).collect();
    let expected = [
        when("fetches-ring", &[("by", "n1")]),
        when("ring-fetched", &[("epoch", "0")]),
        when("fences", &[("node", "n2")]),
        when("discards", &[("key", "cart")]),
        when("fence-lifted", &[]),
        when("repair-begun", &[]),
        when("repair-ended", &[("keys", "1"), ("failed", "n3")]),
    ];
    assert_eq!(triggers, expected);
}

/// Links and saved files contain the scripts that the examples had then.
#[test]
fn the_scripts_of_the_examples_still_meet_their_expectations() {
    for name in sample("famous-runs.txt").lines() {
        let run = Run::new(script(&format!("examples/{name}.txt")));
        let found = findings(&run);
        assert!(!run.script().expect.is_empty(), "{name}");
        let unmet = unmet(run.script(), &found);
        assert!(unmet.is_empty(), "{name}: {}", unmet[0]);
    }
}

#[test]
fn links_and_saved_files_keep_their_script_branch_and_bookmark() {
    let links = sample("links.txt");
    let read = |name: &str| {
        let line = links.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
        Link::read(line.expect(name)).expect("a link").expect("a valid link")
    };
    for (name, millis) in [("new-syntax", 1_000), ("textbook-ring", 1_100)] {
        let link = read(name);
        assert_eq!(link.script, script(&format!("runs/{name}.txt")).without_comments(), "{name}");
        assert_eq!(link.bookmark.expect("a bookmark").moment, at(millis), "{name}");
    }
    let saved: Saved = sample("saved/named-nodes.txt").parse().expect("a saved file");
    assert_eq!(*saved.tree.trunk(), script("runs/textbook-ring.txt"));
    let commands = saved.tree.branches()[0].lines.iter().map(|line| line.command.clone());
    assert_eq!(commands.collect::<Vec<_>>(), [Command::Crash(n(3))]);
    assert_eq!(saved.shown, Place::Branch(0));
    assert_eq!(saved.bookmark.expect("a bookmark").moment, at(700));
}

#[test]
fn lesson_files_keep_their_title_and_views_and_play_to_their_end() {
    for name in ["a-busy-friday", "markdown", "n-r-and-w", "r-plus-w-and-still-stale"] {
        assert_eq!(dynamo_lessons::obstacles(&lesson(name)), [], "{name}");
    }
    assert_eq!(lesson("markdown").title, "Übung 3: Quoren");
    let friday = lesson("a-busy-friday");
    let views = [2, 3, 4, 5, 6, 7].map(|step| friday.view_at(step).map_or("", LiveView::name));
    assert_eq!(views, ["", "versions", "merkle", "gossip", "replicas", "replicas"]);
}

/// `attempts.txt` lists actions under a lesson and step: `+` reaches the goal and `-` does not.
#[test]
fn requirements_accept_and_reject_the_same_attempts() {
    for section in sample("lessons/attempts.txt").split("\n\n") {
        let (heading, attempts) = section.split_once('\n').expect("a heading and attempts");
        let (name, step) = heading.split_once(' ').expect("a lesson and a step");
        let lesson = lesson(name);
        let step = &lesson.steps[step.parse::<usize>().expect("a number") - 1];
        for attempt in attempts.lines() {
            let lines: String =
                attempt[2..].split_terminator(';').map(|it| format!("\nat {it}")).collect();
            let text = lesson.script.to_string().replace("\nuntil", &format!("{lines}\nuntil"));
            let run = Run::new(text.parse().expect(attempt));
            let reached = step.goal_reached(&run, Moment::end_of(run.script().horizon()));
            assert_eq!(reached.is_some(), attempt.starts_with('+'), "{heading}: {attempt}");
        }
    }
}
