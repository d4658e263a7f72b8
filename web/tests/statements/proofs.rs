//! What makes each claim about a request true. The matches are exhaustive, so a new kind of claim
//! does not compile without its check. A claim of a new kind of fault fails without one.

use dynamo_analysis::account::{
    Claim, Discount, Forwarding, Halt, MessageObstacle, RingCount, Skip, Statement,
};
use dynamo_core::config::Detector;
use dynamo_core::effect::Refusal;
use dynamo_core::message::MessageKind;
use dynamo_core::message::MessageKind::{BufferedAck, GetReply, PutReply, ReadReply, WriteAck};
use dynamo_core::{Endpoint, Fact, Message, NodeId, NotFound, Outcome, RequestId, Strictness};
use dynamo_explain::steps::noted;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::settings::Settings;
use dynamo_sim::script::{FaultKind, MAX_TIME};
use dynamo_sim::trace::{Access, EventId, Started};
use dynamo_sim::{Command, TraceEvent};

use super::raw::{Raw, Sent};

/// A statement about a request, and the trace that it is checked against.
pub struct Proof<'a> {
    pub raw: &'a Raw<'a>,
    pub request: RequestId,
    pub statement: &'a Statement,
}

impl Proof<'_> {
    fn started(&self) -> &Started {
        self.raw.requests[&self.request].1
    }

    fn event(&self) -> &TraceEvent {
        &self.raw.record(self.statement.proof).event
    }

    /// The protocol event that is cited, if this endpoint noted it.
    fn fact(&self, by: Endpoint) -> Option<&Fact> {
        noted(self.raw.record(self.statement.proof))
            .filter(|(of, _)| *of == by)
            .map(|(_, fact)| fact)
    }

    fn has_responded(&self, node: NodeId, by: Endpoint) -> bool {
        !self.raw.responses(self.request, (node, by), self.statement.at).is_empty()
    }

    /// Whether the cited verdict reports this count.
    fn reports(&self, by: Endpoint, count: usize, needs: Option<u8>) -> bool {
        use Refusal::{TooFewPrimaries, TooFewReachable};
        match self.fact(by) {
            Some(
                Fact::QuorumMissed { request, answers, needed }
                | Fact::QuorumUnreachable { request, answers, needed }
                | Fact::RequestRejected {
                    request,
                    why:
                        TooFewReachable { reachable: answers, needed }
                        | TooFewPrimaries { reachable: answers, needed },
                },
            ) => {
                *request == self.request
                    && usize::from(*answers) == count
                    && needs.is_none_or(|it| it == *needed)
            }
            Some(Fact::RequestRejected { why: Refusal::NoRoom, .. }) => needs.is_none(),
            _ => false,
        }
    }

    pub fn holds(&self) -> bool {
        let (raw, request, started) = (self.raw, self.request, self.started());
        let Statement { claim, proof, at } = self.statement;
        let (at, setup) = (*at, &raw.run.script().setup);
        let is_own = |of: &RequestId| *of == request;
        *proof <= at
            && match claim {
                Claim::Faulty { node, why, cut_from } => self.has_fault(*node, *why, *cut_from),
                Claim::Balanced(node) => started.via == Some(*node) && !self.is_addressed(),
                Claim::Forwarded { by, to, why } => self.forwards(*by, *to, *why),
                Claim::Retried { via } => {
                    matches!(self.event(), TraceEvent::OperationRetried { request, via: to, .. }
                    if is_own(request) && to == via)
                }
                Claim::Unsure(node) => self.is_unsure(*node),
                Claim::AllReplicas => self.has_only_replicas(),
                Claim::HintWindow { by, unused } => self.is_past_window(*by, unused),
                Claim::NoHint { by, nodes } => {
                    raw.fallbacks(request, at).iter().all(|(fallback, primary)| {
                        !nodes.contains(primary) || !self.has_responded(*fallback, *by)
                    })
                }
                Claim::Undelivered { kind, from, to, why } => raw.sent(request, at).any(|sent| {
                    (sent.name.kind, sent.name.from, sent.name.to) == (*kind, *from, *to)
                        && self.hinders(why, sent)
                }),
                Claim::Altered { kind, from, to } => {
                    matches!(self.event(), TraceEvent::MessageAltered { sent, .. }
                    if raw.run.trace().message(*sent).is_some_and(|(name, _)| {
                        (name.kind, name.from, name.to) == (*kind, *from, *to) && name.subject == request.into()
                    }))
                }
                Claim::Halted { node, why } => self.halts(*node, *why),
                Claim::Uncounted { node, why } => self.discounts(*node, *why),
                Claim::Skipped { by, node, why } => self.skips(*by, *node, *why),
                Claim::WrongDetector { by } => {
                    let mut settings = Settings::of(setup);
                    raw.commands(at).for_each(|command| settings.apply(command));
                    matches!(
                        (by, settings.config.detector),
                        (Endpoint::Node(_), Detector::Contrary | Detector::Erratic)
                    )
                }
                Claim::Shortfall { by, counted, needed } => {
                    self.reports(*by, counted.len(), Some(*needed))
                        && counted.iter().all(|node| self.has_responded(*node, *by))
                }
                Claim::Rings { by, rings, is_rejected } => {
                    let mut short = rings.iter().filter(|ring| !ring.is_met).peekable();
                    (short.peek().is_none()
                        || short.any(|ring| self.reports(*by, ring.counted.len(), None)))
                        && rings.iter().filter(|ring| !ring.is_new).count() == 1
                        && rings.iter().all(|ring| self.is_ring(*by, ring, *is_rejected))
                }
                Claim::Rejected { by, why } => {
                    self.fact(*by) == Some(&Fact::RequestRejected { request, why: *why })
                }
                Claim::TooFewReplicas { count, needed } => {
                    let is_asked = |(.., fact): (_, _, &Fact)| matches!(fact, Fact::QuorumMet { request, answers } if is_own(request) && usize::from(*answers) > *count);
                    let may_differ = started.strictness == Strictness::Local
                        || raw
                            .commands(at)
                            .any(|command| matches!(command, Command::Membership { .. }));
                    *count < usize::from(*needed)
                        && may_differ
                        && (started.strictness == Strictness::Local || !raw.facts(at).any(is_asked))
                }
                Claim::Met { by } => matches!(self.fact(*by),
                Some(Fact::QuorumMet { request, .. } | Fact::NotFound { request, .. }) if is_own(request)),
                Claim::Waiting { by, nodes } => {
                    let sets = |fact: &Fact| match fact {
                        Fact::Coordinates { request, .. } => is_own(request).then_some(true),
                        Fact::QuorumMet { request, .. }
                        | Fact::QuorumMissed { request, .. }
                        | Fact::NotFound { request, .. }
                        | Fact::QuorumUnreachable { request, .. } => {
                            is_own(request).then_some(false)
                        }
                        _ => None,
                    };
                    let is_first = raw
                        .facts(at)
                        .filter(|(_, of, fact)| of == by && sets(fact) == Some(true))
                        .count()
                        == 1;
                    let is_silent =
                        |node: &NodeId| *by == (*node).into() || !self.has_responded(*node, *by);
                    raw.holds(*by, at, &sets) && (!is_first || nodes.iter().all(is_silent))
                }
                Claim::Stored { nodes } => {
                    nodes.iter().all(|node| raw.stores(request, *node, at).next().is_some())
                }
                Claim::NoRing => {
                    let learns =
                        |fact: &Fact| matches!(fact, Fact::RingReceived { .. }).then_some(true);
                    started.via.is_none() && !raw.holds(request.client.into(), at, &learns)
                }
                Claim::AllDown => raw.before(at).all(|(_, record)| match record.event {
                    TraceEvent::NodeStarted { boot } => raw.process(boot.node, at).is_none(),
                    _ => true,
                }),
                Claim::Mode => started.strictness != Strictness::Sloppy,
                Claim::NoHandoff => {
                    !setup.config.hinted_handoff && raw.fallbacks(request, at).is_empty()
                }
                Claim::GaveUp(after) => {
                    raw.record(at).cause.is_none()
                        && raw.time(raw.requests[&request].0) + *after == raw.time(at)
                }
            }
    }

    fn has_fault(&self, node: NodeId, fault: FaultKind, cut_from: Option<Endpoint>) -> bool {
        let (raw, at) = (self.raw, self.statement.at);
        match (fault, cut_from) {
            (FaultKind::Crash, None) => raw.process(node, at).is_none(),
            (FaultKind::Partition, Some(by)) => {
                let cuts = raw.links(at).cuts;
                cuts.holds_back(by, node.into()) || cuts.holds_back(node.into(), by)
            }
            (FaultKind::Pause, None) => raw.machine(node, at).paused,
            (FaultKind::Slow, None) => raw.machine(node, at).slow > 1,
            _ => false,
        }
    }

    fn is_addressed(&self) -> bool {
        self.raw.commands(self.statement.at).any(|command| {
            matches!(command, Command::Operation(it) if it.request == self.request && it.via.is_some())
        })
    }

    /// The preference list of the node that noted the cited record. A client library has none.
    fn list(&self) -> Option<dynamo_core::ring::PreferenceList> {
        let record = self.raw.record(self.statement.proof);
        let TraceEvent::Noted { node, .. } = record.event else { return None };
        let view = self.raw.run.view_at(record.moment);
        Some(view.membership(node).ring.preference(&self.started().key, view.founding.n()))
    }

    fn has_only_replicas(&self) -> bool {
        self.list().is_none_or(|list| list.others().is_empty())
    }

    fn forwards(&self, by: NodeId, to: NodeId, why: Forwarding) -> bool {
        use dynamo_core::config::CoordinatorChoice::{Fastest, First};
        let (raw, request, at) = (self.raw, self.request, self.statement.at);
        let has_sent = |from: NodeId, to: NodeId| {
            raw.sent(request, at)
                .any(|sent| (sent.name.from, sent.name.to) == (from.into(), to.into()))
        };
        let choice = match self.fact(by.into()) {
            Some(fact) if *fact == Fact::Forwarded { request, to } => None,
            Some(Fact::CoordinatorChosen { to: chosen, choice, .. }) if *chosen == to => {
                Some(*choice)
            }
            _ => return false,
        };
        let list = || self.list().expect("a node");
        match why {
            Forwarding::NoReplica => !list().primaries().contains(&by),
            Forwarding::NoMember => ![list().primaries(), list().others()].concat().contains(&by),
            Forwarding::DiskFull => raw.disks.iter().any(|(id, node, _, outcome)| {
                *id < at && *node == by && **outcome == Outcome::NoRoom
            }),
            Forwarding::First => choice == Some(First),
            Forwarding::Fastest => choice == Some(Fastest),
            Forwarding::Silent(node) => has_sent(by, node),
            Forwarding::Returned(node) => has_sent(by, node) && has_sent(node, by),
        }
    }

    fn is_unsure(&self, forwarder: NodeId) -> bool {
        let (raw, request, at) = (self.raw, self.request, self.statement.at);
        let stores = |sent: &Sent<'_>| matches!(sent.name.to, Endpoint::Node(node) if raw.stores(request, node, at).next().is_some());
        let forwards = [MessageKind::Put, MessageKind::PutAgain];
        raw.has_sent(request, forwarder, &forwards, [EventId(0), at])
            && !raw.sent(request, at).any(stores)
    }

    /// Whether the unused nodes were free, and a primary's last heartbeat was older than the window.
    fn is_past_window(&self, by: Endpoint, unused: &[NodeId]) -> bool {
        let (raw, began) = (self.raw, self.statement.proof);
        let (Some(window), Some(list)) =
            (raw.run.script().setup.config.max_hint_window, self.list())
        else {
            return false;
        };
        let is_silent = |node: &NodeId| {
            let mut recent = raw
                .before(began)
                .filter(|(_, record)| record.moment.time + window > raw.time(began));
            by != (*node).into()
                && !recent.any(|(_, record)| {
                    matches!(record.event, TraceEvent::MessageArrived { sent }
                    if raw.run.trace().message(sent).is_some_and(|(name, _)| {
                        (name.kind, name.from, name.to) == (MessageKind::Pong, (*node).into(), by)
                    }))
                })
        };
        list.primaries().iter().any(is_silent)
            && unused.iter().all(|node| list.others().contains(node))
    }

    fn hinders(&self, why: &MessageObstacle, sent: &Sent<'_>) -> bool {
        let (raw, Statement { proof, at, .. }) = (self.raw, self.statement);
        let (from, to, at) = (sent.name.from, sent.name.to, *at);
        let receiver = if let Endpoint::Node(node) = to { Some(node) } else { None };
        let dues = || sent.dues.iter().filter(|(id, _)| *id < at).map(|(_, due)| *due);
        let is_up = receiver.is_none_or(|node| raw.process(node, at).is_some());
        !sent.has_arrived(at) && match why {
            MessageObstacle::Lost(loss) => *proof < at && sent.losses.contains(&(*proof, *loss)),
            MessageObstacle::Down => !is_up,
            MessageObstacle::Cut => raw.links(at).cuts.holds_back(from, to),
            MessageObstacle::Held => dues().any(|due| due >= MAX_TIME),
            MessageObstacle::Stalled => raw.links(at).clogs.holds_back(from, to) && dues().any(|due| due <= raw.time(at)),
            MessageObstacle::Paused => receiver.is_some_and(|node| {
                let was_paused = |(id, record): (EventId, &dynamo_sim::trace::Record)| {
                    matches!(record.event, TraceEvent::CommandApplied { command: Command::Machine(of, MachineFault::Resume), .. } if of == node)
                        && id > *proof && dues().any(|due| due <= record.moment.time)
                };
                raw.machine(node, at).paused || raw.before(at).any(was_paused)
            }),
            MessageObstacle::Fetching { awaited, change } => {
                let sets = |fact: &Fact| match fact {
                    Fact::FetchesRing => Some(true),
                    Fact::RingFetched { .. } => Some(false),
                    _ => None,
                };
                let since = raw.run.trace().iter_from(proof.0 as usize).take_while(|(id, _)| *id < at);
                let mut replies = since.filter_map(|(_, record)| match record.event {
                    TraceEvent::MessageArrived { sent } if sent > *proof => raw.run.trace().message(sent),
                    _ => None,
                });
                let boot = receiver.and_then(|node| raw.process(node, at)).map(|id| &raw.record(id).event);
                let is_reply = |(name, message): (&dynamo_core::message::MessageName, &Message)| {
                    matches!((message, boot), (Message::History(news), Some(TraceEvent::NodeStarted { boot })) if news.task.boot == *boot)
                        && name.to == to && awaited.iter().any(|node| name.from == (*node).into())
                };
                let is_ordered = |change: &dynamo_core::Change| {
                    raw.commands(at).any(|it| matches!(it, Command::Membership { change: it, .. } if it.word() == change.word()))
                };
                raw.holds(to, at, &sets) && !replies.any(is_reply) && change.iter().all(is_ordered)
            }
            MessageObstacle::Fenced(node) => self.is_fenced(*node) && [from, to].contains(&(*node).into()),
            MessageObstacle::Late { slow } => {
                let is_slow = |node: &NodeId| raw.machine(*node, sent.id).slow > 1 && [from, to].contains(&(*node).into());
                let in_flight = dues().count() > sent.losses.iter().filter(|(id, _)| *id < at).count();
                is_up && in_flight && dues().any(|due| due < MAX_TIME) && slow.iter().all(is_slow)
            }
        }
    }

    fn is_fenced(&self, node: NodeId) -> bool {
        self.raw.facts(self.statement.at).any(|(.., fact)| *fact == Fact::Fences { node })
    }

    fn halts(&self, node: NodeId, why: Halt) -> bool {
        let (raw, request, Statement { proof, at, .. }) = (self.raw, self.request, self.statement);
        let received = raw.sent(request, *at).filter(|sent| sent.name.to == node.into());
        let arrivals: Vec<EventId> =
            received.flat_map(|sent| &sent.arrivals).copied().filter(|id| id < at).collect();
        // It is a replica or a coordinator, and may be both for different attempts.
        let owes_response = |until: EventId| {
            let roles: [&[MessageKind]; 2] =
                [&[WriteAck, BufferedAck, ReadReply], &[PutReply, GetReply]];
            let owes = |since| {
                roles.iter().any(|kinds| !raw.has_sent(request, node, kinds, [since, until]))
            };
            arrivals.iter().any(|since| *since < until && owes(*since))
        };
        !arrivals.is_empty()
            && match why {
                Halt::Fault(FaultKind::Crash) => {
                    *self.event() == TraceEvent::NodeCrashed { node } && owes_response(*proof)
                }
                Halt::Fault(FaultKind::Pause) => {
                    raw.machine(node, *at).paused && owes_response(*at)
                }
                Halt::DiskBusy => {
                    matches!(self.event(), TraceEvent::DiskAsked { node: of, .. } if *of == node)
                        && raw.process(node, *at).is_some_and(|start| start < *proof)
                        && owes_response(*at)
                }
                Halt::Fault(FaultKind::DiskFull) => {
                    matches!(self.event(), TraceEvent::DiskCompleted { node: of, outcome: Outcome::NoRoom, .. } if *of == node)
                }
                Halt::Fault(_) => false,
                Halt::Declined => {
                    raw.has_sent(request, node, &[MessageKind::NotMine], [EventId(0), *at])
                }
                Halt::Fenced => self.is_fenced(node),
            }
    }

    fn discounts(&self, node: NodeId, why: Discount) -> bool {
        let (raw, request, started, at) =
            (self.raw, self.request, self.started(), self.statement.at);
        let by = match self.event() {
            TraceEvent::MessageArrived { sent } => {
                raw.run.trace().message(*sent).expect("sent").0.to
            }
            _ => node.into(),
        };
        let (responses, fallbacks) =
            (raw.responses(request, (node, by), at), raw.fallbacks(request, at));
        let is_moving =
            raw.commands(at).any(|command| matches!(command, Command::Membership { .. }));
        let is_fallback = fallbacks.iter().any(|(fallback, _)| *fallback == node);
        !responses.is_empty()
            && match why {
                Discount::Empty => {
                    responses.contains(&true)
                        && started.access != Access::Get { not_found: NotFound::Counts }
                }
                Discount::NoHint => responses.contains(&true) && is_fallback,
                Discount::OtherZone => {
                    let (setup, Endpoint::Node(by)) = (&raw.run.script().setup, by) else {
                        return false;
                    };
                    started.strictness == Strictness::Local
                        && (is_moving || setup.zone(node) != setup.zone(by))
                }
                Discount::Fallback => {
                    started.strictness != Strictness::Sloppy && (is_fallback || is_moving)
                }
                Discount::SameSlot(other) => {
                    let slot = |node| {
                        fallbacks.iter().filter(move |it| it.0 == node).map(|it| it.1).chain([node])
                    };
                    self.has_responded(other, by)
                        && (is_moving || slot(node).any(|own| slot(other).any(|it| it == own)))
                }
            }
    }

    fn skips(&self, by: Endpoint, node: NodeId, why: Skip) -> bool {
        let (raw, request, Statement { proof, at, .. }) = (self.raw, self.request, self.statement);
        let sets = |fact: &Fact| match fact {
            Fact::Suspected { node: of, .. } if *of == node => Some(true),
            Fact::SuspicionCleared { node: of } if *of == node => Some(false),
            _ => None,
        };
        let is_chosen = matches!(noted(raw.record(*at)), Some((_, Fact::Coordinates { replicas, .. }))
            if replicas.iter().any(|replica| replica.node == node));
        !is_chosen
            && match why {
                Skip::Suspected => raw.holds(by, *at, &sets),
                Skip::StillSuspected => {
                    raw.holds(by, *at, &sets) && raw.process(node, *at) > Some(*proof)
                }
                Skip::Tried => raw.sent(request, *at).any(|sent| {
                    (sent.id, sent.name.from, sent.name.to) == (*proof, by, node.into())
                        && sent.message.is_request()
                }),
            }
    }

    /// Whether a coordinator has used a ring during the request, and heard from the counted nodes.
    fn is_ring(&self, by: Endpoint, ring: &RingCount, is_rejected: bool) -> bool {
        let (raw, started, at) = (self.raw, self.started(), self.statement.at);
        let (began, Endpoint::Node(node)) = (raw.requests[&self.request].0, by) else {
            return false;
        };
        let kept = raw
            .disks
            .iter()
            .filter(|disk| disk.1 == node && *disk.3 == Outcome::Kept)
            .map(|disk| disk.0);
        let earlier = kept.clone().filter(|id| *id < began).rev().take(2);
        let mut moments = earlier.chain([began]).chain(kept.filter(|id| (began..at).contains(id)));
        let is_used = moments.any(|id| {
            let view = raw.run.view_at(raw.record(id).moment);
            view.membership(node).rings().any(|used| {
                used.preference(&started.key, view.founding.n()).primaries() == ring.primaries
                    && ring.without.is_none_or(|gone| used.member(gone).is_none())
            })
        });
        is_used
            && (!ring.is_met || ring.counted.len() >= started.needed.into())
            && ring
                .missing
                .iter()
                .all(|node| ring.primaries.contains(node) && !ring.counted.contains(node))
            && (is_rejected || ring.counted.iter().all(|node| self.has_responded(*node, by)))
    }
}
