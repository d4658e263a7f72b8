//! Plain vector clocks are written exactly while they order a key's versions correctly.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_analysis::inspect::history::VersionHistory;
use dynamo_analysis::replicas::{Notation, merged};
use dynamo_core::{Key, NodeId, RequestId, Versions, wire};
use dynamo_explain::phrases::clocks::{distinguishing_clock, version_clock};
use dynamo_explain::steps::remarks::missing_clock;
use dynamo_sim::trace::Access;
use dynamo_sim::{Moment, Run, Time, View};

fn key() -> Key {
    Key::new("cart").expect("a key")
}

fn play(setup: &str, lines: &[&str]) -> (Run, View) {
    let lines: String =
        (0..).zip(lines).map(|(at, it)| format!("at {}ms {it}\n", at * 100)).collect();
    let script = format!(
        "dynamo 1\nsetup nodes=4 n=3 r=2 w=2 positions=even key-positions=\"cart: 10\" {setup}\n{lines}until 2s\n"
    );
    let run = Run::new(script.parse().expect("a script"));
    let view = run.view_at(Moment::at(Time(2_000_000)));
    (run, view)
}

/// The text of each version, in the order in which they were stored.
fn texts(run: &Run, view: &View) -> Vec<String> {
    let notation = Notation::of(run.trace(), view, &key());
    let history = VersionHistory::of(run.trace(), view, &key(), usize::MAX);
    let births = history.versions.iter().flat_map(|it| &it.births);
    births
        .map(|it| version_clock(&notation, &it.versions, &it.dot).replace('\u{a0}', " "))
        .collect()
}

#[test]
fn dotted_versions_read_as_the_clocks_of_the_paper() {
    let lines = [
        "c1 put cart a via n1",
        "c2 get cart",
        "crash n1",
        "restart n1",
        "c1 put cart b via n1",
        "c2 put cart c via n3",
        "c1 get cart r=3",
        "c1 put cart d via n1",
    ];
    for setup in ["", "versions=clocks"] {
        let (run, view) = play(setup, &lines);
        assert_eq!(
            texts(&run, &view),
            ["[n1:1]", "[n1:2]", "[n1:1, n3:1]", "[n1:3, n3:1]"],
            "{setup}"
        );
    }
}

#[test]
fn two_writers_through_one_coordinator_need_dots() {
    let (run, view) = play("", &["c1 put cart a via n1", "c2 put cart b via n1"]);
    assert_eq!(texts(&run, &view), ["dot n1:1, context []", "dot n1:2, context []"]);
    let before = run.view_at(Moment::at(Time(90_000)));
    assert_eq!(texts(&run, &before), ["[n1:1]"]);
}

type Plain = BTreeMap<NodeId, u64>;

/// The paper's clocks from what each client had seen, if they give the order of those ancestors.
/// This uses no dots and no contexts.
fn model(view: &View) -> Option<Vec<String>> {
    let mut puts: Vec<(RequestId, Plain, BTreeSet<RequestId>)> = Vec::new();
    let mut counters = Plain::new();
    for put in view.minted.get(&key()).into_iter().flat_map(|it| it.iter()) {
        let request = view.requests.get(put).expect("a request");
        let Access::Put { replaces, .. } = &request.started.access else { panic!("a put") };
        let (mut clock, mut ancestors) = (Plain::new(), BTreeSet::from([*put]));
        for (_, seen, older) in puts.iter().filter(|it| replaces.contains(&it.0)) {
            ancestors.extend(older);
            for (node, counter) in seen {
                clock.entry(*node).and_modify(|it| *it = *counter.max(it)).or_insert(*counter);
            }
        }
        let node = request.dot.expect("a dot").actor.node();
        clock.insert(node, *counters.entry(node).and_modify(|it| *it += 1).or_insert(1));
        puts.push((*put, clock, ancestors));
    }
    let covers = |a: &Plain, b: &Plain| b.iter().all(|(node, it)| a.get(node) >= Some(it));
    let is_right =
        puts.iter().all(|a| puts.iter().all(|b| covers(&a.1, &b.1) == a.2.contains(&b.0)));
    let text = |clock: &Plain| {
        let entries: Vec<_> = clock.iter().map(|(node, it)| format!("{node}:{it}")).collect();
        format!("[{}]", entries.join(", "))
    };
    is_right.then(|| puts.iter().map(|it| text(&it.1)).collect())
}

#[test]
fn random_runs_get_plain_clocks_exactly_if_those_are_right() {
    let (mut plain, mut dotted, mut restarted) = (0, 0, 0);
    for seed in dynamo_seeds::seeds(300) {
        let line = |step: u64| {
            let draw = |what: &str, count: u64| wire::hash(&(seed, step, what)).0 % count + 1;
            let (client, node) = (draw("client", 2), draw("node", 3));
            match draw("kind", 12) {
                1..=4 => {
                    vec![format!("c{client} get cart"), format!("c{client} put cart v via n{node}")]
                }
                5 | 6 => vec![format!("c{client} put cart v via n{node}")],
                7 => vec![format!("c{client} get cart r=1")],
                8 | 9 => vec![format!("crash n{node}"), format!("restart n{node}")],
                10 => vec![format!("wipe n{node}"), format!("restart n{node}")],
                11 => vec!["partition n1 n2 from n3 n4".into()],
                _ => vec!["heal".into()],
            }
        };
        let lines: Vec<String> = (0..8).flat_map(line).collect();
        let (run, view) =
            play(&format!("seed={seed}"), &lines.iter().map(String::as_str).collect::<Vec<_>>());
        let texts = texts(&run, &view);
        // The model knows one coordinator for each put.
        if texts.len() != view.minted.get(&key()).map_or(0, |it| it.len()) {
            continue;
        }
        match model(&view) {
            Some(expected) => {
                assert_eq!(texts, expected, "{}", run.script());
                let actors: BTreeSet<_> =
                    view.requests.values().filter_map(|it| Some(it.dot?.actor)).collect();
                let nodes: BTreeSet<_> = actors.iter().map(|it| it.node()).collect();
                plain += usize::from(texts.len() > 2);
                restarted += usize::from(actors.len() > nodes.len());
            }
            None => {
                assert!(
                    texts.iter().all(|it| it.starts_with("dot ")),
                    "{texts:?}\n{}",
                    run.script()
                );
                dotted += 1;
            }
        }
    }
    assert!(plain > 50 && dotted > 30 && restarted > 10, "{plain} {dotted} {restarted}");
}

#[test]
fn a_long_clock_keeps_the_entry_that_is_new() {
    for scheme in ["dotted", "clocks clock-pairs=20"] {
        let put = |node| format!("at {node}00ms c1 put cart v via n{node}\n");
        let puts: String = (1..=11).map(put).collect();
        let script = format!(
            "dynamo 1\nsetup nodes=11 n=11 versions={scheme}\n{puts}at 1.5s c1 put cart v via n9\nuntil 2s\n"
        );
        let run = Run::new(script.parse().expect("a script"));
        let texts = texts(&run, &run.view_at(Moment::at(Time(2_000_000))));
        assert_eq!(texts[4], "[n1:1, n2:1, n3:1, n4:1, n5:1]");
        assert!(texts[10].ends_with("n7:1, …, n11:1]"), "{texts:?}");
        assert!(texts[11].ends_with("n7:1, …, n9:2, …]"), "{texts:?}");
    }
}

#[test]
fn the_clocks_of_a_put_with_two_coordinators_tell_its_replicas_apart() {
    let script = "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7 retries=3\n\
        at 0s cut n1 from n2 n3 n4 n5\nat 100ms lose put-reply c1.1 n1 c1\n\
        at 100ms c1.1 put cart milk via n1\nuntil 2s\n";
    let run = Run::new(script.parse().expect("a script"));
    let view = run.view_at(Moment::at(Time(1_000_000)));
    let notation = Notation::of(run.trace(), &view, &key());
    let replicas = [1, 4].map(|node| view.nodes[&NodeId(node)].replica(&key()).expect("a replica"));
    let latest = merged(&view, &key());

    for (replica, expected) in replicas.into_iter().zip(["[n1:1]", "[n4:1]"]) {
        let (dot, sibling) = replica.siblings().next().expect("a version");
        let clock =
            |sets: &[&Versions]| distinguishing_clock(&notation, sets, sibling.request, dot);
        assert_eq!(clock(&replicas).as_deref(), Some(expected));
        assert_eq!(clock(&[replica, replica]), None);
        assert_eq!(missing_clock(&view, replica, &latest).as_deref(), Some("a clock of A"));
    }
    assert_eq!(missing_clock(&view, &latest, &latest), None);
}
