//! The replica table, labelled clocks and gossip progress.

use dynamo_analysis::gossip::Phase;
use dynamo_analysis::inspect::history::VersionHistory;
use dynamo_analysis::{gossip, replicas};
use dynamo_core::{Key, NodeId};
use dynamo_explain::phrases::clocks::{clock_text, included_writes};
use dynamo_explain::phrases::replicas::{role_words, status_word};
use dynamo_sim::{Run, View};
use dynamo_testkit::at;
use expect_test::expect;

fn run(setup: &str, commands: &str) -> Run {
    let text = format!("dynamo 1\nsetup nodes=5 seed=7 {setup}\n{commands}\nuntil 20s\n");
    Run::new(text.parse().expect("a valid script"))
}

fn table(view: &View) -> String {
    let mut text = String::new();
    for row in replicas::rows(view, &Key::new("cart").unwrap()) {
        text +=
            &format!("{} {}, {}", row.node, role_words(row.role, view), status_word(row.status));
        text += if row.is_coordinator { ", coordinator" } else { "" };
        text += if row.is_up { "" } else { ", down" };
        for it in row.versions {
            let value = it.value.as_ref().map_or("tombstone", |value| value.as_str());
            text += &format!("; {} {value} {}", it.letter(), clock_text(&it.clock));
        }
        text += "\n";
    }
    text
}

#[test]
fn a_replica_is_stale_until_its_hint_is_delivered() {
    let run = run(
        "",
        "at 1s c1 put cart milk via n1\nat 2s crash n5\nat 3s c1 put cart eggs via n4\n\
         at 5s restart n5",
    );
    expect![[r#"
        n4 1st replica, empty
        n5 2nd replica, empty
        n1 3rd replica, empty

        n4 1st replica, current, coordinator; B eggs [n1:1, n4:1]
        n5 2nd replica, stale, down; A milk [n1:1]
        n1 3rd replica, current; B eggs [n1:1, n4:1]
        n2 fallback for n5, hint; B eggs [n1:1, n4:1]

        n4 1st replica, current, coordinator; B eggs [n1:1, n4:1]
        n5 2nd replica, current; B eggs [n1:1, n4:1]
        n1 3rd replica, current; B eggs [n1:1, n4:1]
    "#]]
    .assert_eq(&[500, 4_000, 19_000].map(|it| table(&at(&run, it))).join("\n"));
}

#[test]
fn concurrent_writes_through_one_coordinator_in_each_versioning_mode() {
    let commands = "at 1s c1 put cart milk via n1\nat 2s c2 get cart\n\
                    at 3s c1 put cart eggs via n1\nat 4s c2 delete cart via n1";
    let first_row = |mode| {
        let table = table(&at(&run(&format!("versions={mode}"), commands), 4_500));
        table.lines().next().unwrap().to_string()
    };
    expect![[r#"
        n4 1st replica, sibling; B eggs [n1:2]; C tombstone [n1:{1,3}]
        n4 1st replica, current; C tombstone [n1:3]
        n4 1st replica, current; C tombstone t=4.006 s"#]]
    .assert_eq(&["dotted", "clocks", "lww"].map(first_row).join("\n"));
}

#[test]
fn a_restarted_coordinator_gets_its_own_entry() {
    let commands = "at 1s c1 put cart milk via n1\nat 2s crash n1\nat 3s restart n1\n\
                    at 4s c1 put cart eggs via n1";
    assert!(table(&at(&run("", commands), 5_000)).contains("B eggs [n1:1, n1'2:1]"));
}

#[test]
fn a_clock_includes_another_exactly_if_its_version_descends_from_it() {
    for mode in ["dotted", "clocks", "lww"] {
        let commands = "at 0s workload clients=4 rate=30 reads=0.4 keys=1 length=3s\n\
                        at 1s cut n1 n3 from n2 n4 n5\nat 2s heal";
        let run = run(&format!("versions={mode}"), commands);
        let view = at(&run, 5_000);
        let key = view.minted.keys().next().unwrap();
        let versions = VersionHistory::of(run.trace(), &view, key, usize::MAX).versions;
        assert!(versions.len() > 20);
        let births = versions.iter().map(|it| &it.births[0]);
        let clocks: Vec<_> =
            births.map(|it| replicas::clock(&view, key, &it.versions, &it.dot)).collect();
        let mut descends: Vec<Vec<bool>> = Vec::new();
        for (index, version) in versions.iter().enumerate() {
            let from = |old| old == index || version.newer_than.iter().any(|it| descends[*it][old]);
            descends.push((0..versions.len()).map(from).collect());
            for (old, expected) in clocks.iter().zip(&descends[index]) {
                let new = &clocks[index];
                assert_eq!(new.includes(old), *expected, "{mode}: {new:?} and {old:?}");
            }
        }
    }
}

#[test]
fn a_membership_change_spreads_and_takes_effect() {
    let run = run("gossip-every=300ms", "at 0s c1 put cart milk\nat 1s join n6 via n2");
    assert_eq!(gossip::latest(&at(&run, 900)), None);
    let (mut phases, mut counts) = (Vec::new(), Vec::new());
    for view in (1_000..8_000).step_by(5).map(|millis| at(&run, millis)) {
        let Some(spread) = gossip::latest(&view) else { continue };
        assert_eq!(spread.informed.len() + spread.uninformed.len(), 6);
        assert_eq!(spread.is_in_effect(), view.ring.member(NodeId(6)).is_some());
        phases.push(spread.phase);
        counts.push(spread.informed.len());
    }
    phases.dedup();
    assert_eq!(phases, [Phase::Spreading, Phase::Transferring, Phase::Switching, Phase::Complete]);
    assert!(counts.is_sorted() && counts[0] == 1 && counts.ends_with(&[6]), "{counts:?}");
}

#[test]
fn a_put_that_was_coordinated_twice_leaves_no_gap_in_later_clocks() {
    let script = "dynamo 1\nsetup nodes=3 retries=1\nat 0s lose put-reply c1.1 n1 c1\n\
        at 0s c1.1 put cart a via n1\nat 1s c1 get cart\nat 1s c2 get cart\n\
        at 2s c1 put cart b via n1\nat 3s c2 put cart c via n1\nuntil 4s\n";
    let run = dynamo_sim::Run::new(script.parse().expect("a script"));
    let view = run.view_at(dynamo_sim::Moment::at(run.known_until()));
    let key = dynamo_core::Key::new("cart").expect("a key");
    assert_eq!(view.dot_events[&key].len(), 4);
    let versions = dynamo_analysis::replicas::rows(&view, &key).remove(0).versions;
    let of_n1: Vec<_> = versions.iter().map(|it| included_writes(&it.clock.entries[0])).collect();
    assert_eq!(of_n1, ["2", "{1,3}"]);
}
