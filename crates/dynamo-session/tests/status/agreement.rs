//! At each rest of a random walk, in all four modes, the status, the picture and the tables agree,
//! and every remedy has an effect or says why not.

use std::collections::BTreeSet;

use dynamo_analysis::overview::Rumour;
use dynamo_analysis::replicas;
use dynamo_analysis::replicas::{NodeRole, statuses};
use dynamo_core::NodeId;
use dynamo_scene::layout::Size;
use dynamo_session::commands::merkle::{Experiment, MerkleStep};
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Jump, Select, Session, Transport, UserInput};
use dynamo_session::status::{ClusterProblem, Concern};
use dynamo_sim::reach::{are_connected, is_running};
use dynamo_sim::{Command, View};
use strum::VariantArray;

use super::at_rest::{on_page, texts};
use super::status;
use super::walks::{SETTINGS, click};
use crate::integration::driver::{Case, Dice, caption, command, key, script, view, with_setup};

pub const WIDE: Size = Size::new(900.0, 600.0);
const CLICKS: usize = 12;

/// The kinds of statement that have been compared.
type Seen = BTreeSet<&'static str>;

fn numbers(text: &str) -> Vec<u32> {
    text.split(' ').filter_map(|word| word.parse().ok()).collect()
}

/// On how many keys the status says that a node is behind.
fn behind(problems: &[ClusterProblem], node: NodeId) -> Option<u32> {
    let mut stale = problems.iter().filter(|problem| problem.concern == Concern::Stale);
    let text = stale.find_map(|problem| problem.headline.strip_prefix(&format!("{node} ")))?;
    Some(text.strip_prefix("is behind on ").map_or(1, |count| numbers(count)[0]))
}

/// The status names a fault or a hint instead of what such a node lacks.
fn is_omitted(view: &View, node: NodeId) -> bool {
    let mut hints = view.nodes.values().flat_map(|state| state.hints());
    !is_running(view, node) || hints.any(|(owner, ..)| owner == node)
}

fn check_one_key(session: &Session, problems: &[ClusterProblem], seen: &mut Seen) {
    let (view, key) = (view(session), session.selection.focus.clone().unwrap_or_else(key));
    let copies = session.document.run.copies(&view, &key);
    for row in statuses(&view, &key) {
        let is_marked = !texts(session, WIDE, &format!("node.{}.lacks", row.node)).is_empty();
        let is_stale = row.status == replicas::ReplicaStatus::Stale
            && matches!(row.role, NodeRole::Primary { .. })
            && copies.lack(row.node).is_some_and(|lack| !lack.is_on_its_way);
        if (is_marked || is_stale) && !is_omitted(&view, row.node) && copies.erased.is_empty() {
            assert!(behind(problems, row.node).is_some(), "{} in {problems:?}", row.node);
            seen.insert("tile");
        }
    }
}

fn check_all_keys(session: &Session, problems: &[ClusterProblem], seen: &mut Seen) {
    let (view, caption) = (view(session), caption(session));
    let placement = session.document.run.placement(&view, None).clone();
    let (mut all, mut reached) = (0, 0);
    for &node in view.nodes.keys() {
        let on_tile = placement.inventory.load(node).behind;
        match behind(problems, node) {
            Some(count) => assert_eq!(count, on_tile, "{node}"),
            None => assert!(on_tile == 0 || is_omitted(&view, node), "{node} in {problems:?}"),
        }
        all += on_tile;
        if placement.outage.as_ref().is_none_or(|outage| outage.reaches(node)) {
            reached += on_tile;
        }
    }
    let legend = ["legend.stale", "legend.missing"].map(|id| texts(session, WIDE, id)).concat();
    assert_eq!(legend.iter().map(|line| numbers(line)[0]).sum::<u32>(), reached, "{legend:?}");
    let counts = caption.rsplit(". ").next().unwrap();
    if counts.starts_with(char::is_numeric)
        && (counts.contains(" stale") || counts.contains(" missing"))
    {
        assert_eq!(numbers(counts)[0], all, "{caption}");
        seen.insert("count");
    }
    assert!(all == 0 || !caption.contains("Every replica is current"));
    let is_blocked = problems.iter().any(|problem| problem.headline.contains("is waiting for"));
    assert!(is_blocked || !caption.contains(" waits"), "{caption} {problems:?}");
    if is_blocked {
        assert!(!caption.contains(". Keys "), "{caption}");
        seen.insert("stall");
    }
}

fn check_merkle(session: &Session, problems: &[ClusterProblem], seen: &mut Seen) {
    let view = view(session);
    let difference = Experiment::of(&session.document.run, &view, &key()).difference;
    let mut remedies = problems.iter().flat_map(|problem| &problem.remedies);
    if remedies.any(|remedy| matches!(remedy.command, Command::Repair(_))) {
        let pair = difference.as_ref().expect("the trees differ");
        assert!(are_connected(&view, pair.behind, pair.ahead));
        seen.insert("trees");
    }
    if let Some(pair) = difference {
        assert!(behind(problems, pair.behind).is_some() || is_omitted(&view, pair.behind));
    }
}

fn check_gossip(session: &Session, seen: &mut Seen) {
    let (view, hidden) = (view(session), on_page(session).hidden_nodes());
    let rumour = session.document.run.rumour(&view, None, on_page(session).entered);
    assert!(hidden.iter().all(|node| !rumour.includes(*node)), "{hidden:?} {rumour:?}");
    let Rumour::Change(spread, tellings, _) = &rumour else { return };
    let counts = [tellings.len(), tellings.len() + spread.uninformed.len()].map(|it| it as u32);
    assert_eq!(numbers(&texts(session, WIDE, "gossip.count")[0]), counts);
    for (&node, state) in view.nodes.iter().filter(|(node, _)| !hidden.contains(node)) {
        let tile = texts(session, WIDE, &format!("node.{node}.state")).concat();
        assert!(!tile.ends_with("left") || view.newest().has_left(node), "{node}");
        let source = tellings.iter().find(|it| it.node == node).and_then(|it| it.from);
        if let Some(from) = source.filter(|from| hidden.contains(from) && state.is_up()) {
            assert!(tile.is_empty() || tile.starts_with(&format!("via {from}")), "{tile}");
        }
    }
    seen.insert("gossip");
}

/// Compares what the four modes say at rest.
pub fn assert_agrees(session: &Session) -> Seen {
    let _case = Case(format!("{}# at {}", script(session), session.playhead()));
    let (problems, mut seen) = (&status(session).problems, Seen::new());
    let in_mode = |topic| session.reduce(Select::Topic(topic));
    check_one_key(&in_mode(Topic::OneKey), problems, &mut seen);
    check_all_keys(&in_mode(Topic::AllKeys), problems, &mut seen);
    check_merkle(&in_mode(Topic::Merkle), problems, &mut seen);
    check_gossip(&in_mode(Topic::Gossip), &mut seen);
    seen
}

/// Presses one remedy of a problem.
fn assert_helps(session: &Session, problem: &ClusterProblem, dice: &mut Dice) {
    let remedy = &problem.remedies[dice.below(problem.remedies.len())];
    let pressed = session.reduce(Select::Topic(Topic::OneKey));
    let pressed = pressed.reduce(Action::in_turn(remedy.command.clone())).reduce(Jump::ToResult);
    let (status, caption) = (status(&pressed), caption(&pressed));
    let says_why = [" failed", " fails", " times out", " cannot ", " waits", " lost"]
        .iter()
        .any(|word| caption.contains(word))
        || status.problems.iter().any(|problem| problem.headline.starts_with("The repair on"));
    assert!(
        !status.problems.contains(problem) || says_why,
        "{} leaves {problem:?}\n{caption}\n{}",
        remedy.name,
        script(&pressed)
    );
}

fn walk(seed: u64) -> Seen {
    let mut dice = Dice(seed);
    let other = dice.pick(&SETTINGS);
    let setting = dice.pick(&["", "read-repair=off", "hinted-handoff=off", other]);
    let (mut session, mut seen) = (with_setup(&format!("textbook {setting}")), Seen::new());
    for number in 0..CLICKS {
        session = session.reduce(Select::Topic(dice.pick(Topic::VARIANTS)));
        let steps = [MerkleStep::MissWrite, MerkleStep::Wipe, MerkleStep::Compare];
        let action = match dice.below(10) {
            0 => Action::InTurn(UserInput::AddKeys(6)),
            1 | 2 => Action::InTurn(UserInput::Merkle(dice.pick(&steps))),
            _ => click(&session, &mut dice, number),
        };
        session = session.reduce(action).reduce(Jump::ToResult);
        // Under traffic, the status leaves the replicas out.
        if session.is_live() {
            session = super::walks::later(&session, 1)
                .reduce(command("workload off"))
                .reduce(Jump::ToResult);
        }
        session = session.reduce(Transport::Pause);
        seen.extend(assert_agrees(&session));
        if let Some(problem) = status(&session).problems.iter().rfind(|it| !it.remedies.is_empty())
            && problem.concern != Concern::Leftover
        {
            assert_helps(&session, problem, &mut dice);
            seen.insert("remedy");
        }
    }
    seen
}

#[test]
#[ignore = "slow"]
fn all_modes_agree_with_the_status_and_its_remedies_work() {
    let seen: Seen = dynamo_seeds::seeds(8).flat_map(walk).collect();
    assert_eq!(Vec::from_iter(seen), ["count", "gossip", "remedy", "stall", "tile", "trees"]);
}
