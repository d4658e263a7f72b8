//! Released files keep their branches and bookmarks.

use dynamo_sim::history::{Bookmark, PickName, Place, Saved};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::{ContextChoice, Cut, OperationCommand, Trigger};
use dynamo_sim::{Command, Moment, Time};
use dynamo_testkit::released::{sample, samples};

use super::{at, ends, key, n, put, script};

#[test]
fn a_saved_file_loses_nothing_when_it_is_saved_again() {
    for sample in samples("saved/*.txt") {
        let saved: Saved = sample.parse();
        assert_eq!(saved.to_string().parse(), Ok(saved));
    }
}

#[test]
fn a_saved_file_has_its_branches_and_where_somebody_looked() {
    let saved: Saved = sample("0.1.0/saved/nested-branches.txt").parse();
    let branches = saved.tree.branches();
    let named: Vec<_> = branches.iter().map(|it| (it.name.as_str(), it.parent)).collect();
    let expected = [
        ("n2 dies, \"too\"", Place::Trunk),
        ("cut n1 n2 from n3 n4 n5", Place::Branch(0)),
        ("wipe n4", Place::Branch(1)),
        ("pause n5", Place::Trunk),
    ];
    assert_eq!(named, expected);
    let own = |branch: usize| {
        let lines = branches[branch].lines.iter();
        lines.map(|line| (line.trigger.clone(), line.command.clone())).collect::<Vec<_>>()
    };
    let tea = put(1, 9, "cart", "tea \"black\"", ContextChoice::Held);
    let tea = Command::Operation(OperationCommand { needed: Some(1), ..tea });
    assert_eq!(own(0), [(Trigger::At(at(500)), Command::Crash(n(2))), (Trigger::At(at(900)), tea)]);
    let halves = Command::Cut(Cut::Groups(vec![ends("n1 n2"), ends("n3 n4 n5")]));
    assert_eq!(own(1), [(Trigger::At(at(700)), halves), (Trigger::At(at(1_500)), Command::Heal)]);
    assert_eq!(own(2), [(Trigger::At(at(600)), Command::Wipe(n(4)))]);
    assert_eq!(own(3), [(Trigger::At(at(300)), Command::Machine(n(5), MachineFault::Pause))]);

    assert_eq!(saved.shown, Place::Branch(1));
    let bookmark = Bookmark {
        moment: Moment { time: Time(965_224), after: 1 },
        key: Some(key("cart")),
        pick: PickName::new("n3"),
        viewed_node: Some(n(5)),
    };
    assert_eq!(saved.bookmark, Some(bookmark));

    let without: Saved = sample("0.1.0/saved/without-branches.txt").parse();
    assert!(without.tree.branches().is_empty());
    assert_eq!(without.tree.trunk(), saved.tree.trunk());
    assert_eq!(without.bookmark.expect("a place").moment, at(400));
}

#[test]
fn a_saved_file_keeps_its_branches_bookmark_and_version() {
    let mut saved: Saved = sample("0.2.0/saved/nested-branches.txt").parse();
    assert_eq!(saved.recorded.take().expect("a recording").version, "0.2.0");
    assert_eq!(sample("0.1.0/saved/nested-branches.txt").parse::<Saved>(), saved);
}

#[test]
fn a_saved_file_keeps_its_named_nodes() {
    let saved: Saved = sample("678c2f7/saved/named-nodes.txt").parse();
    assert_eq!(*saved.tree.trunk(), script("678c2f7/runs/textbook-ring.txt"));
    let commands = saved.tree.branches()[0].lines.iter().map(|line| line.command.clone());
    assert_eq!(commands.collect::<Vec<_>>(), [Command::Crash(n(3))]);
    assert_eq!(saved.shown, Place::Branch(0));
    assert_eq!(saved.bookmark.expect("a bookmark").moment, at(700));
}
