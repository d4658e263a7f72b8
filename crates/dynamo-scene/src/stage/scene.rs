//! What there is to show, and where. Every painter reads this and nothing reads a painter.

use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Duration, Key, NodeId, RequestId, Versions};
use dynamo_sim::view::RequestView;
use dynamo_sim::{Time, View};

use super::belief::Difference;
use super::preference::Walk;
use super::traffic::Summary;
use crate::gossip::{self, Phase, Spread};
use crate::layout::Layout;
use crate::layout::plan::Plan;
use crate::letters::Letters;
use crate::pick::Pick;
use crate::replicas::{self, Status};
use crate::words::listed;

/// In how many steps something fades.
const FADES: u64 = 20;

pub(super) struct Scene<'a> {
    pub view: &'a View,
    pub focus: Option<&'a Key>,
    pub pick: Option<&'a Pick>,
    pub plan: &'a Plan,
    pub layout: &'a Layout,
    pub letters: Letters,
    /// The walk from the focused key, the latest request for it, and the merge of its replicas.
    pub walk: Option<Walk>,
    pub request: Option<&'a RequestView>,
    pub latest: Versions,
    /// The membership change that is not complete yet.
    pub spread: Option<Spread>,
    /// Whose view it is; nobody's is how things stand.
    pub eyes: Option<NodeId>,
    /// In what that view is wrong.
    pub differences: Vec<Difference>,
    /// What was wrong with the results of requests.
    pub flags: &'a [(RequestId, String)],
    /// What cards show in place of a key.
    pub summary: Option<&'a Summary>,
    /// Whether messages pass too quickly to be followed.
    pub is_fast: bool,
}

impl<'a> Scene<'a> {
    pub fn of(
        view: &'a View,
        plan: &'a Plan,
        eyes: Option<NodeId>,
        focus: Option<&'a Key>,
        pick: Option<&'a Pick>,
    ) -> Self {
        let request = focus.and_then(|key| replicas::latest_request(view, key));
        let is_selected = matches!(pick, Some(Pick::Key(key)) if focus == Some(key));
        Scene {
            view,
            focus,
            pick,
            plan,
            layout: &plan.layout,
            letters: Letters::of(view, focus),
            walk: focus.map(|key| Walk::of(view, key, request, is_selected)),
            request,
            latest: focus.map(|key| replicas::merged(view, key)).unwrap_or_default(),
            // One node cannot see what the others know.
            spread: gossip::latest(view).filter(|it| eyes.is_none() && it.phase != Phase::Complete),
            eyes,
            differences: Vec::new(),
            flags: &[],
            summary: None,
            is_fast: false,
        }
    }

    /// The request whose quorum is shown: the selected one, or else the focused key's latest.
    pub fn counted_request(&self) -> Option<&'a RequestView> {
        let picked = match self.pick {
            Some(Pick::Request(id)) => self.view.requests.get(id).map(|it| &**it),
            _ => None,
        };
        picked.or(self.request)
    }

    /// Whether a request ended before the shown one began, for the same key. Its traces would seem
    /// to belong to the shown one.
    pub fn is_superseded(&self, request: &RequestId) -> bool {
        self.view.requests.get(request).zip(self.counted_request()).is_some_and(|(it, shown)| {
            it.started.key == shown.started.key
                && it.ended.as_ref().is_some_and(|(.., event)| *event < shown.event)
        })
    }

    /// The running nodes that suspect a node.
    pub fn suspecting(&self, node: NodeId) -> Vec<NodeId> {
        let all = self.view.nodes.iter();
        all.filter(|(_, it)| it.is_up() && it.suspects.contains_key(&node))
            .map(|it| *it.0)
            .collect()
    }

    /// Whether what a node holds can be seen.
    pub fn sees_into(&self, node: NodeId) -> bool {
        self.eyes.is_none_or(|eyes| eyes == node)
    }

    /// The rank of a primary of the focused key, from 1.
    pub fn rank(&self, node: NodeId) -> Option<usize> {
        self.walk.as_ref()?.rank(node)
    }

    /// The status of a node's replica of the focused key, once any node stores that key.
    pub fn status(&self, node: NodeId) -> Option<Status> {
        let key = self.focus.filter(|_| self.sees_into(node) && !self.latest.is_empty())?;
        Some(replicas::status(self.view.nodes.get(&node)?, key, &self.latest))
    }

    /// Display names as part of a sentence.
    pub fn names(&self, nodes: &[NodeId]) -> String {
        listed(&nodes.iter().map(|node| self.view.name(*node)).collect::<Vec<_>>())
    }

    pub fn is_picked(&self, pick: &Pick) -> bool {
        self.pick == Some(pick)
    }

    /// How much of something has faded that began at a time and is gone after a while, in percent;
    /// none if all. By steps that nobody sees, so that it need not be drawn anew with every frame.
    pub fn faded(&self, since: Time, length: Duration) -> Option<u8> {
        let (age, length) = (self.view.moment.time.since(since).as_micros(), length.as_micros());
        (age < length).then(|| (age * FADES / length * (100 / FADES)) as u8)
    }

    /// The class that marks what is picked.
    pub fn mark(&self, pick: &Pick) -> &'static str {
        if self.is_picked(pick) { " picked" } else { "" }
    }
}
