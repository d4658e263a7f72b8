//! The world through the eyes of one node: the ring it believes in, whom it takes for dead, the
//! hints it keeps, the messages that it knows of; and in what that differs from how things stand
//! (4.6, 4.8).
//!
//! What the node believes is a view like any other, so it is drawn like any other.

use dynamo_core::collections::Map;
use dynamo_core::{Change, Endpoint, Key, NodeId, RequestId};
use dynamo_sim::View;
use dynamo_sim::view::NodeView;

use crate::condition::Copies;

/// In what the belief of a node differs from how things stand.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Difference {
    /// It takes a node for dead that runs.
    TakenForDead(NodeId),
    /// It takes a node for alive that is down.
    TakenForAlive(NodeId),
    /// It has not heard of a change of the members.
    NotHeard(Change),
    /// It does not know how far a change has come.
    Behind(Change),
    /// It should have these versions of the key in focus and has not heard of them.
    Lacks(Vec<RequestId>),
    /// Links are cut; nobody tells a node.
    Cut,
}

impl Difference {
    /// The node that it is about, if it is about one.
    pub fn node(&self) -> Option<NodeId> {
        match self {
            Difference::TakenForDead(node) | Difference::TakenForAlive(node) => Some(*node),
            Difference::NotHeard(change) | Difference::Behind(change) => change.node(),
            Difference::Lacks(_) | Difference::Cut => None,
        }
    }
}

/// In what the belief of a node differs from how things stand, as far as they bear on the key in
/// focus. Empty if it has heard of everything, and if there is no such node.
pub fn differences(view: &View, viewed_node: NodeId, focus: Option<&Key>) -> Vec<Difference> {
    let Some(own) = view.nodes.get(&viewed_node) else { return Vec::new() };
    let mut all = Vec::new();
    for (node, it) in view.nodes.iter().filter(|(node, _)| **node != viewed_node) {
        match (own.suspects.contains_key(node), it.is_up()) {
            (true, true) => all.push(Difference::TakenForDead(*node)),
            // Of those that were never members nobody has an opinion.
            (false, false) if view.membership(viewed_node).ring.member(*node).is_some() => {
                all.push(Difference::TakenForAlive(*node));
            }
            _ => {}
        }
    }
    let known = view.membership(viewed_node);
    for (stamp, entry) in view.newest().history.iter() {
        match known.history.get(stamp) {
            None => all.push(Difference::NotHeard(entry.change.clone())),
            Some(mine) if mine.stage != entry.stage => {
                all.push(Difference::Behind(entry.change.clone()));
            }
            Some(_) => {}
        }
    }
    if let Some(key) = focus.filter(|key| view.primaries(key).contains(&viewed_node)) {
        let missing =
            Copies::of(view, key).lack(viewed_node).map(|lack| lack.puts).unwrap_or_default();
        if !missing.is_empty() {
            all.push(Difference::Lacks(missing));
        }
    }
    if !view.links.cuts.is_empty() {
        all.push(Difference::Cut);
    }
    all
}

/// The world as a node believes it to be.
pub fn believed(view: &View, viewed_node: NodeId) -> View {
    let Some(own) = view.nodes.get(&viewed_node) else { return view.clone() };
    let known = view.membership(viewed_node).clone();
    let alive = own.process.or_else(|| view.nodes.values().find_map(|node| node.process));
    let mut nodes = Map::new();
    for node in view.nodes.keys() {
        let other = NodeView {
            process: alive.filter(|_| !own.suspects.contains_key(node)),
            ..NodeView::default()
        };
        nodes.insert(*node, if *node == viewed_node { own.clone() } else { other.into() });
    }
    let here = Endpoint::Node(viewed_node);
    let mut believed = View { nodes, ring: known.ring.clone(), age: known.age(), ..view.clone() };
    believed.flights.retain(|_, it| it.name.from == here || it.name.to == here);
    believed.losses.clear();
    believed.links = view.links.without_faults();
    believed.requests.retain(|it| it.coordinator == Some(viewed_node));
    for (_, client) in believed.clients.iter_mut() {
        *client = Default::default();
    }
    believed
}

/// The running nodes that suspect a node.
pub fn suspecters(view: &View, node: NodeId) -> Vec<NodeId> {
    let running = view.nodes.iter().filter(|(_, state)| state.is_up());
    running.filter(|(_, state)| state.suspects.contains_key(&node)).map(|(id, _)| *id).collect()
}

#[cfg(test)]
mod tests {
    use dynamo_testkit::{at, run};

    use super::*;

    const N: fn(u16) -> NodeId = NodeId;

    #[test]
    fn a_dead_node_is_taken_for_alive_until_somebody_asks_it_in_vain() {
        let run = run("dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\nat 0s crash n5\n\
            at 100ms c1.1 put cart \"a\" via n1\nat 2s restart n5\nuntil 8s\n");
        let key = Key::new("cart").expect("short");
        let differ = |millis| differences(&at(&run, millis), N(1), Some(&key));
        assert_eq!(differ(50), [Difference::TakenForAlive(N(5))]);
        assert_eq!(differ(300), []);
        assert_eq!(differ(2_001), [Difference::TakenForDead(N(5))]);
        assert_eq!(differ(7_900), []);
        let believed = believed(&at(&run, 300), N(1));
        assert!(!believed.nodes[&N(5)].is_up() && believed.nodes[&N(4)].is_up());
        let lacking = differences(&at(&run, 2_001), N(5), Some(&key));
        assert!(matches!(lacking.last(), Some(Difference::Lacks(puts)) if puts.len() == 1));
    }

    #[test]
    fn whoever_has_not_heard_of_a_change_believes_in_the_old_ring_until_gossip_arrives() {
        let run = run("dynamo 1\nsetup nodes=6 n=3 r=2 w=2 seed=7 gossip-every=300ms seeds=n1\n\
            at 1s join n9 via n2\nuntil 30s\n");
        let mut counts = Vec::new();
        for millis in [900, 1_010, 30_000] {
            let view = at(&run, millis);
            let others = view.nodes.keys().filter(|node| **node != N(9));
            counts.push(others.map(|node| differences(&view, *node, None).len()).sum::<usize>());
        }
        assert_eq!((counts[0], counts[2]), (0, 0), "{counts:?}");
        assert!(counts[1] >= 4, "all but one or two have not heard: {counts:?}");
        let mut before = usize::MAX;
        // From the announcement on until all have seen it the number of those who have not falls.
        for millis in (1_010..1_600).step_by(10) {
            let view = at(&run, millis);
            let not_heard = |node: &&NodeId| {
                let all = differences(&view, **node, None);
                all.iter().any(|it| matches!(it, Difference::NotHeard(_)))
            };
            let now = view.nodes.keys().filter(|node| **node != N(9)).filter(not_heard).count();
            assert!(now <= before, "{now} after {before} at {millis}");
            before = now;
        }
        let late = believed(&at(&run, 1_010), N(4));
        assert!(late.ring.member(N(9)).is_none());
        assert!(believed(&at(&run, 30_000), N(4)).ring.member(N(9)).is_some());
    }
}
