//! When a coordinator stores a hint. It must for a replica that does not respond in time, also after
//! W is met. It must not while hinted handoff is off, or for a node that has been silent for longer
//! than the hint window.

use std::collections::VecDeque;

use dynamo_core::collections::Map;
use dynamo_core::id::Subject;
use dynamo_core::{Duration, Endpoint, Fact, NodeId, RequestId, Store, Strictness};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::{Command, Finding, Time, TraceEvent};

use crate::causes::NOW;
use crate::check::Named;
use crate::check::property::Step;
use crate::model::Reply;

const NO_HINT: &str = "no fallback got a hint for this primary, although it had timed out";

#[derive(Clone, Debug, Default)]
pub(super) struct Policy {
    /// When each node last heard from another.
    heard: Map<(Endpoint, Endpoint), Time>,
    /// When each node, or all of them, last began to measure outages anew.
    restarted: Map<Option<NodeId>, Time>,
    /// Sloppy writes before their deadlines, oldest first.
    writes: VecDeque<Write>,
}

#[derive(Clone, Debug)]
struct Write {
    put: RequestId,
    by: NodeId,
    deadline: Time,
    /// When the first replicas time out.
    timeout: Option<Time>,
    /// The primaries within the hint window for which no hint was sent from then on.
    unhinted: Vec<NodeId>,
}

impl Policy {
    pub(super) fn see(&mut self, step: &mut Step) {
        let (now, known) = (step.record.moment.time, step.known);
        let config = &known.cluster.setup().config;
        while let Some(write) = self.writes.pop_front_if(|it| it.deadline < now) {
            write.judge(step);
        }
        if let Some(node) = known.new_membership {
            self.restarted.insert(Some(node), now);
        }
        match &step.record.event {
            TraceEvent::CommandApplied { command, .. } => match *command {
                Command::Set(_) | Command::RestartZone(_) => {
                    self.restarted.insert(None, now);
                }
                Command::Restart(node) | Command::Machine(node, MachineFault::Resume) => {
                    self.restarted.insert(Some(node), now);
                }
                _ => {}
            },
            TraceEvent::MessageArrived { .. } if config.max_hint_window.is_some() => {
                if let Some(message) = &known.io.landed {
                    self.heard.insert((message.name.to, message.name.from), now);
                }
            }
            &TraceEvent::Noted {
                node: by,
                fact: Fact::Coordinates { request: put, strictness, .. },
            } => {
                let is_sloppy = config.hinted_handoff && strictness != Strictness::Strict;
                let Some(key) = known.oracle.puts.key_of(put).filter(|_| is_sloppy) else { return };
                // Outages are measured in heartbeats, and a clock step can add one.
                let latest = now + config.probe_every + config.probe_every;
                let is_recent = |node, window| latest.since(self.last_heard(by, node)) <= window;
                let mut unhinted = known.cluster.memberships.of(by).owners(key);
                unhinted
                    .retain(|node| config.max_hint_window.is_none_or(|it| is_recent(*node, it)));
                let deadline = now + config.deadline;
                self.writes.push_back(Write { put, by, deadline, timeout: None, unhinted });
            }
            TraceEvent::MessageSent { name, message, .. } => {
                let (Some(sent), Subject::Request(put), Endpoint::Node(by)) =
                    (message.as_write(), &name.subject, name.from)
                else {
                    return;
                };
                if let Some(write) =
                    self.writes.iter_mut().rfind(|it| (it.put, it.by) == (*put, by))
                    && *write.timeout.get_or_insert(now + config.answer_within) <= now
                {
                    write.unhinted.retain(|it| sent.slot.store != Store::Hints(*it));
                }
                if let Store::Hints(owner) = sent.slot.store {
                    self.judge_hint(*put, by, owner, step);
                }
            }
            _ => {}
        }
    }

    fn last_heard(&self, by: NodeId, from: NodeId) -> Time {
        self.heard.get(&(by.into(), from.into())).copied().unwrap_or_default()
    }

    fn judge_hint(&self, request: RequestId, by: NodeId, owner: NodeId, step: &mut Step) {
        let (known, setup) = (step.known, step.known.cluster.setup());
        let (config, name) = (&setup.config, setup.name(owner));
        let restarted = self.restarted.get(&Some(by)).max(self.restarted.get(&None));
        let since = self.last_heard(by, owner).max(*restarted.unwrap_or(&Time::ZERO));
        let silent = step.record.moment.time.since(since);
        // A coordinator starts to measure with its first heartbeat, and decides when it takes the
        // request. A clock that is set can hide one more heartbeat period.
        let periods = 1 + u64::from(known.faults.clock(by, NOW).is_some());
        let slack = periods * config.probe_every.as_micros() + config.deadline.as_micros();
        let has_passed =
            |window: Duration| silent.as_micros() > window.as_micros() * 101 / 100 + slack;
        let statement = match config.max_hint_window {
            // A request keeps the settings with which it began.
            _ if !config.hinted_handoff
                && !known.faults.interrupts(by.into(), known.requests.began(request)) =>
            {
                format!("a hint for {name} was sent although hinted handoff is off")
            }
            // Only members get heartbeats.
            Some(_) if known.cluster.memberships.of(by).ring.member(owner).is_none() => {
                return step.skip(1);
            }
            Some(window) if has_passed(window) => format!(
                "a hint for {name} was sent although it had been down for longer than \
                 max-hint-window={window}"
            ),
            _ => return,
        };
        let (request, node, statement) = (Some(request), Some(owner), Some(statement));
        step.report_naming(
            Named::Node,
            None,
            Finding { request, node, statement, ..step.breach() },
        );
    }
}

impl Write {
    /// Only a fault of the coordinator itself releases it from storing hints.
    fn judge(&self, step: &mut Step) -> Option<()> {
        let known = step.known;
        let round = known.requests.round(self.put, self.by.into())?;
        let is_stored = |node| node == self.by || round.reply(node) == Some(&Reply::Stored);
        let is_filled = |slot| round.replicas().any(|it| it.place() == slot && is_stored(it.node));
        let node = Some(*self.unhinted.iter().find(|it| !is_filled(**it))?);
        let membership = known.cluster.memberships.of(self.by);
        let list = membership.ring.preference(known.oracle.puts.key_of(self.put)?, membership.n());
        let is_free = |it: &NodeId| {
            !round.has_asked(*it) && !known.trails.may_skip(self.put, round, *it, known)
        };
        let is_due = round.is_simple
            && self.timeout? < self.deadline
            && list.others().iter().any(is_free)
            && round.responses.iter().all(|(_, reply, _)| *reply != Reply::NotMine)
            && !known.transitions.changed_since(round.began)
            && !known.faults.interrupts(round.by, round.began);
        let (guilty, request) = (Vec::from([round.began]), Some(self.put));
        is_due.then(|| step.violate(Finding { guilty, request, node, ..step.broken(NO_HINT) }))
    }
}
