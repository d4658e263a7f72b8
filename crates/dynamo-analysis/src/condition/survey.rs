//! One pass over all disks, which finds the replicas that differ.

use dynamo_core::{Key, NodeId, RequestId, Store};
use dynamo_sim::script::FaultKind;
use dynamo_sim::{View, reach};

use super::{Copies, Stored, Tombstones, is_affected};

/// A primary replica that is out of date.
pub struct Gap<'a> {
    /// The primary.
    pub node: NodeId,
    /// The key.
    pub key: &'a Key,
    /// The latest versions that it lacks. There are none if only its context is behind.
    pub puts: Vec<RequestId>,
    /// The holder of a hint for it, if hints have all that it lacks.
    pub hint: Option<NodeId>,
    /// Whether it can reach another primary that has something new for it.
    pub has_source: bool,
    /// Whether a get through it would hear from such a primary: one that is neither slow nor suspected.
    pub has_prompt_source: bool,
}

/// What is not yet as it should be on the disks.
#[derive(Default)]
pub struct Survey<'a> {
    /// The replicas that are out of date.
    pub gaps: Vec<Gap<'a>>,
    /// The stored hints.
    pub hints: Vec<Stored<'a>>,
    /// The replicas that the ring assigns to other nodes.
    pub misplaced: Vec<(NodeId, &'a Key)>,
    /// The keys with siblings.
    pub conflicts: Vec<&'a Key>,
    /// The values that have outlived their tombstones.
    pub resurrected: Vec<RequestId>,
    /// The values that only departed nodes have.
    pub stranded: Vec<RequestId>,
    /// Whether a replica lacks a write that is still on its way.
    is_writing: bool,
}

impl<'a> Survey<'a> {
    /// Surveys a view of the run whose tombstones these are.
    pub fn of(tombstones: &Tombstones, view: &'a View) -> Survey<'a> {
        let keys: Vec<&Key> = view.minted.keys().collect();
        let mut survey = Survey::default();
        let has_changed = view.nodes.values().any(|node| node.membership.is_some());
        for copies in Copies::of_all(view, &keys, tombstones) {
            for (_, sibling) in copies.everywhere().siblings().filter(|(_, it)| it.value.is_some())
            {
                let put = sibling.request;
                match (copies.latest.dot_of(put).is_some(), copies.erased.contains(&put)) {
                    (true, true) => survey.resurrected.push(put),
                    (false, false) => survey.stranded.push(put),
                    _ => {}
                }
            }
            if copies.has_conflict() {
                survey.conflicts.push(copies.key);
            }
            if has_changed || !is_uniform(view, &copies.stored) {
                survey.compare(view, &copies);
            }
        }
        survey
    }

    fn compare(&mut self, view: &View, copies: &Copies<'a>) {
        let (key, primaries) = (copies.key, view.primaries(copies.key));
        for &copy in &copies.stored {
            if copy.store != Store::Main {
                self.hints.push(copy);
            } else if !primaries.contains(&copy.node) && !view.newest().keeps(copy.node, key) {
                self.misplaced.push((copy.node, key));
            }
        }
        for &node in &primaries {
            let Some(lack) = copies.lack(node) else { continue };
            if lack.is_on_its_way {
                self.is_writing = true;
                continue;
            }
            let mut sources = primaries.clone();
            sources.retain(|&peer| {
                copies.is_ahead(peer, node) && reach::are_connected(view, node, peer)
            });
            let has_prompt_source = sources.iter().any(|peer| {
                !is_affected(view, *peer, FaultKind::Slow)
                    && !view.nodes[&node].suspects.contains_key(peer)
            });
            let has_source = !sources.is_empty();
            let hint = copies.hint_for(node);
            self.gaps.push(Gap { node, key, puts: lack.puts, hint, has_source, has_prompt_source });
        }
    }

    /// The nodes that hinted handoff will not bring up to date.
    pub fn unhinted(&self) -> Vec<NodeId> {
        let unhinted = self.gaps.iter().filter(|gap| gap.hint.is_none());
        let mut nodes: Vec<NodeId> = unhinted.map(|gap| gap.node).collect();
        nodes.sort_unstable();
        nodes.dedup();
        nodes
    }

    /// Whether every primary has all that it should.
    pub fn is_converged(&self) -> bool {
        self.gaps.is_empty() && !self.is_writing
    }
}

/// Until a change is announced, N equal replicas are on the primaries. That saves most hashing.
fn is_uniform(view: &View, stored: &[Stored<'_>]) -> bool {
    stored.len() == usize::from(view.founding.n())
        && stored.iter().all(|it| it.store == Store::Main && it.versions == stored[0].versions)
}
