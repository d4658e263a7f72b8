//! What Gossip shows: the spread of a membership change (4.8.1), or what the nodes believe about one
//! of them (4.8.3).

use dynamo_core::{Duration, NodeId};
use dynamo_sim::reach::are_connected;
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::{Moment, Time, View};

use super::chronicle::{Chronicle, Step, Suspicion, is_among, last_sent};
use super::hop::GossipHop;
use crate::condition::{departed, has_departed};
use crate::gossip::{self, Spread};
use crate::wait::TimerWait;

/// The subject of Gossip.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Rumour {
    /// No change and no failure so far.
    Nothing,
    /// The latest membership change; how each informed node learned of it, in order; and the hops
    /// to the others, which are in flight or were lost to a fault that lasts.
    Change(Spread, Vec<Telling>, Vec<GossipHop>),
    /// A node, and what each other running node believes about it.
    Health(NodeId, Vec<Belief>),
}

/// How a node learned of a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Telling {
    /// The node.
    pub node: NodeId,
    /// The node that told it; none if an administrator did.
    pub from: Option<NodeId>,
    /// The message that told it.
    pub message: Option<EventId>,
    /// When it stored the change.
    pub at: Time,
    /// How long after the first node that was.
    pub after: Duration,
}

/// What a node believes about another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Belief {
    /// The node that believes it.
    pub by: NodeId,
    /// Whether it suspects the other.
    pub is_down: bool,
    /// Why.
    pub reason: Reason,
    /// The message that timed out, or the response.
    pub message: Option<EventId>,
}

/// The evidence for a belief.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// Nodes are believed to be up until a message times out.
    None,
    /// A response or a heartbeat was overdue, perhaps after a known wait.
    Timeout(Option<Duration>),
    /// The other node has responded.
    Reply,
}

impl Rumour {
    /// Whether nobody is suspected, and every node knows all that there is to know.
    pub fn is_settled(&self) -> bool {
        match self {
            Rumour::Nothing => true,
            Rumour::Change(spread, ..) => spread.uninformed.is_empty(),
            Rumour::Health(..) => false,
        }
    }

    /// The beliefs about the selected node. Without one, the latest change or failure. A failure
    /// that had ended when the viewer `entered` the mode does not count.
    pub fn of(
        trace: &Trace,
        chronicle: &Chronicle,
        view: &View,
        selected: Option<NodeId>,
        entered: Moment,
    ) -> Self {
        let events = trace.count_until(view.moment);
        let past = &chronicle.suspicions;
        let past = &past[..past.partition_point(|it| is_among(it.id, events))];
        let selected = selected.filter(|it| view.nodes.contains_key(it));
        let former = departed(view);
        let change = gossip::latest(view).filter(|_| selected.is_none()).map(|mut spread| {
            // A node that left earlier may still gossip, but nothing depends on what it knows.
            let counts =
                |node: &NodeId| !former.contains(node) || spread.change.node() == Some(*node);
            spread.informed.retain(counts);
            spread.uninformed.retain(counts);
            let told = chronicle
                .steps(spread.stamp, events)
                .filter(|it| matches!(it.1, Step::Learned { .. }));
            (told.last().map(|it| it.0), spread)
        });
        let seen = if entered <= view.moment { trace.count_until(entered) } else { 0 };
        let recent = &past[past.partition_point(|it| is_among(it.id, seen))..];
        let is_down = |node| view.nodes.get(&node).is_some_and(|it| !it.is_up());
        let is_news = |node: NodeId| {
            is_down(node)
                || view.nodes.values().any(|it| it.is_up() && it.suspects.contains_key(&node))
                || recent.iter().any(|it| it.about == node)
        };
        // A node that is busy with the keys of a change may miss a timeout, which is no failure.
        let began =
            change.as_ref().and_then(|(_, spread)| chronicle.steps(spread.stamp, events).next());
        let is_side_effect = |failure: &Suspicion| {
            let command = chronicle.last_command(failure.id.0 as usize);
            !is_down(failure.about) && command < began.map(|(id, _)| id)
        };
        let failure = past
            .iter()
            .rfind(|it| it.is_down && is_news(it.about) && !former.contains(&it.about))
            .filter(|it| !is_side_effect(it));

        match (selected, change, failure) {
            (Some(node), ..) => health(trace, view, past, node),
            // A failure is part of the story of a change that it may be holding up.
            (_, Some((told, spread)), _)
                if !spread.uninformed.is_empty() || told > failure.map(|it| it.id) =>
            {
                let mut tellings: Vec<Telling> = Vec::new();
                let mut first = None;
                for (_, step) in chronicle.steps(spread.stamp, events) {
                    if let Step::Learned { node, from, at } = *step {
                        // A node that has lost its disk learns it again, but that is not how it spread.
                        if tellings.iter().any(|it| it.node == node) {
                            continue;
                        }
                        let (from, message) = from.unzip();
                        let after = at.since(*first.get_or_insert(at));
                        tellings.push(Telling { node, from, message, at, after });
                    }
                }
                tellings.retain(|it| spread.informed.contains(&it.node));
                let hops = open_hops(chronicle, view, &spread);
                Rumour::Change(spread, tellings, hops)
            }
            (.., Some(failure)) => health(trace, view, past, failure.about),
            _ => Rumour::Nothing,
        }
    }

    /// Whether a node is its subject, or among those that it counts.
    pub fn includes(&self, node: NodeId) -> bool {
        match self {
            Rumour::Nothing => false,
            Rumour::Change(spread, ..) => {
                spread.informed.contains(&node) || spread.uninformed.contains(&node)
            }
            Rumour::Health(about, beliefs) => {
                *about == node || beliefs.iter().any(|it| it.by == node)
            }
        }
    }

    /// Whether a timer decides what a node believes about the subject.
    pub fn depends_on(&self, wait: &TimerWait) -> bool {
        !wait.is_for_hint()
            && matches!(self, Rumour::Health(about, _) if wait.peers.contains(about))
    }
}

fn open_hops(chronicle: &Chronicle, view: &View, spread: &Spread) -> Vec<GossipHop> {
    let is_open = |hop: &&GossipHop| {
        let is_blocked =
            || hop.is_lost && hop.end <= view.moment && !are_connected(view, hop.from, hop.to);
        hop.stamp == spread.stamp
            && (spread.uninformed.contains(&hop.to)
                || !hop.is_lost && spread.informed.contains(&hop.to))
            && (hop.is_in_flight(view.moment) || is_blocked())
    };
    chronicle.hops().iter().filter(is_open).copied().collect()
}

fn health(trace: &Trace, view: &View, past: &[Suspicion], about: NodeId) -> Rumour {
    let requests = view.clients.keys().filter_map(|it| Some(view.requests.last_of(*it)?.1));
    let request = requests.max_by_key(|it| it.event).filter(|it| it.answered.contains(&about));
    // A response from before a crash says nothing about the present.
    let crash = past.iter().rfind(|it| it.by == about && it.about == about).map(|it| it.id);
    let answered = request.filter(|it| Some(it.event) > crash).and_then(|it| it.coordinator);
    let others = view
        .nodes
        .iter()
        .filter(|(node, it)| **node != about && it.is_up() && !has_departed(view, **node));
    let beliefs = others.map(|(&by, state)| {
        // Its own crash makes a node forget what it believed.
        let last = past.iter().rfind(|it| it.by == by && (it.about == about || it.about == by));
        let last = last.filter(|it| it.about == about);
        let is_down = state.suspects.contains_key(&about);
        let time = |id| Some(trace.get(id)?.moment.time);
        let waited = last.and_then(|it| Some(time(it.id)?.since(time(it.message?)?)));
        let (reason, message) = match (last, request) {
            _ if is_down => (Reason::Timeout(waited), last.and_then(|it| it.message)),
            (Some(it), _) if Some(it.id) > crash => (Reason::Reply, it.message),
            (_, Some(it)) if answered == Some(by) => {
                let end = Moment::end_of(it.at + it.started.patience).min(view.moment);
                let end = EventId(trace.count_until(end) as u32);
                (Reason::Reply, last_sent(trace, end, [about, by], &it.started.request.into()))
            }
            _ => (Reason::None, None),
        };
        Belief { by, is_down, reason, message }
    });
    Rumour::Health(about, beliefs.collect())
}
