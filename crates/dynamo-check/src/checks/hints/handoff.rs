//! A node offers its hints to every primary that it can reach, whatever happens to other nodes.

use dynamo_core::collections::Map;
use dynamo_core::{Config, Duration, Fact, Key, NodeId, Store, Timer};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Command, Finding, Time, TraceEvent};

use crate::causes::NOW;
use crate::check::property::Step;

const NOT_OFFERED: &str = "a hint was not handed off, although its primary could be reached";

/// A throttled node is sure of only one slice for its hints in this time.
const SLICE_PERIOD: Duration = Duration::seconds(1);

#[derive(Clone, Debug, Default)]
pub(super) struct Handoff {
    /// Each hint by its holder and its primary, and since when nothing has kept them apart.
    hints: Map<(NodeId, NodeId, Key), (EventId, Time)>,
    /// When each node last offered a hint. A throttled node offers one at a time.
    offered: Map<NodeId, Time>,
    /// The nodes that have throttled their background work, and when each last deleted a hint.
    throttled: Map<NodeId, Option<Time>>,
}

impl Handoff {
    /// When a throttled node can go on after its last completed handoff.
    pub(super) fn next_slice(&self, node: NodeId) -> Option<Time> {
        Some((*self.throttled.get(&node)?)? + SLICE_PERIOD)
    }

    pub(super) fn see(&mut self, step: &mut Step) {
        let (now, known, cluster) = (step.record.moment.time, step.known, &step.known.cluster);
        for change in &known.changes {
            let (holder, Store::Hints(primary)) = change.place else { continue };
            match change.held.is_empty() {
                true => self.hints.remove(&(holder, primary, change.key.clone())),
                false => self.hints.insert((holder, primary, change.key.clone()), (step.id, now)),
            };
        }
        let node = match step.record.event {
            TraceEvent::Noted { node, fact: Fact::HintSent { .. } } => {
                self.offered.insert(node, now);
                return;
            }
            TraceEvent::Noted { node, fact: Fact::BackgroundThrottled { .. } } => {
                self.throttled.entry(node).or_default();
                return;
            }
            TraceEvent::Noted { node, fact: Fact::HintDeleted { .. } } => {
                // A node that starts with few slices reports no slowdown.
                let has_few =
                    cluster.setup().config.background_slices < Config::default().background_slices;
                let is_throttled = has_few || self.throttled.contains_key(&node);
                if is_throttled {
                    self.throttled.insert(node, Some(now));
                }
                return;
            }
            TraceEvent::TimerFired { node, timer: Timer::HintScan } if !self.hints.is_empty() => {
                node
            }
            _ => return,
        };
        let (offered, bound) =
            (self.offered.get(&node).copied().unwrap_or_default(), cluster.handoff_bound());
        let ready = offered.max(self.next_slice(node).unwrap_or_default());
        let is_overdue = |since: Time| now > since.max(ready) + bound;
        for ((_, primary, key), since) in
            self.hints.iter_mut().filter(|(it, since)| it.0 == node && is_overdue(since.1))
        {
            let (span, pair) = ((since.0, NOW), [node, *primary]);
            let disturbs = |it: &Command| match it {
                Command::Machine(of, _) => pair.contains(of),
                _ => matches!(it, Command::Set(_) | Command::Link(_)),
            };
            let is_member = |it: &NodeId| cluster.memberships.newest().ring.member(*it).is_some();
            let is_reachable = pair.iter().all(|it| cluster.works(*it) && is_member(it))
                && known.faults.obstacle(node.into(), (*primary).into(), span).is_none()
                && known.faults.last(span, &disturbs).is_none()
                && known.faults.wrong_detector(span.0).is_none()
                && cluster.loses_nothing()
                && cluster.memberships.of(node).keeps(*primary, key)
                && !known.transitions.changed_since(span.0);
            if is_reachable {
                let (key, node) = (Some(key.clone()), Some(node));
                step.violate(Finding { key, node, ..step.broken(NOT_OFFERED) });
            }
            *since = (step.id, now);
        }
    }
}
