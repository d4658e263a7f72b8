//! The wording of claims: a sentence for "Why?", and a clause for captions and the result card.
//! Both are in the past tense, because they stay on the page while the run goes on.

mod fragment;
mod opening;
mod route;
mod sentences;

use dynamo_analysis::account::{
    Account, Claim, Detour, Discount, Failure, Halt, MessageObstacle, RingCount, Skip, Statement,
    Unhinted, is_outbound,
};
use dynamo_core::effect::Refusal;
use dynamo_core::message::MessageKind;

use dynamo_core::{Change, Endpoint, NodeId, Strictness};
use dynamo_sim::script::FaultKind;
use dynamo_sim::trace::{Access, Loss};
use dynamo_sim::{View, english};
use itertools::Itertools;

use crate::phrases::{ObstacleWords, refusal};
pub use fragment::Fragment;

/// More nodes than this are counted instead of named.
const MOST_NAMED: usize = 5;

/// Words the claims about one request.
#[derive(Clone, Copy)]
pub struct Words<'a> {
    account: &'a Account,
    view: &'a View,
    tense: Tense,
}

/// A short form of a claim.
enum Clause {
    /// A node and its state, which other nodes may share: `n2 was down`, `n2 and n3 were down`.
    State(NodeId, &'static str),
    Text(Fragment),
}

/// A caption describes a fault that lasts, and a result one that its request ran into.
#[derive(Clone, Copy)]
enum Tense {
    Past,
    Present,
}

impl<'a> Words<'a> {
    /// The wording of an account, with the display names of a view.
    pub fn of(account: &'a Account, view: &'a View) -> Self {
        Words { account, view, tense: Tense::Past }
    }

    /// `get`, `put` or `delete`.
    pub fn verb(self) -> &'static str {
        match self.account.started.access {
            Access::Get { .. } => "get",
            Access::Put { value: None, .. } => "delete",
            Access::Put { .. } => "put",
        }
    }

    fn letter(self) -> &'static str {
        if self.account.is_get() { "R" } else { "W" }
    }

    fn name(self, end: impl Into<Endpoint>) -> String {
        match end.into() {
            Endpoint::Node(node) => self.view.name(node),
            Endpoint::Client(client) => client.to_string(),
        }
    }

    fn nodes(self, nodes: &[NodeId]) -> String {
        match nodes.len() {
            0 => "no node".into(),
            count if count > MOST_NAMED => format!("{count} nodes"),
            _ => english::listed(&nodes.iter().map(|node| self.name(*node)).collect::<Vec<_>>()),
        }
    }

    fn message(self, kind: MessageKind) -> &'static str {
        match kind {
            MessageKind::Write | MessageKind::DurableWrite => "write",
            MessageKind::WriteAck | MessageKind::BufferedAck => "acknowledgement",
            MessageKind::Read => "read",
            MessageKind::ReadReply => "reply",
            MessageKind::Taken => "receipt for the forward",
            MessageKind::GetReply | MessageKind::PutReply => "response",
            _ => self.verb(),
        }
    }

    fn ring(self, ring: &RingCount) -> String {
        match (ring.is_new, ring.without) {
            (true, Some(node)) => format!("the ring without {}", self.name(node)),
            (true, None) => "the new ring".into(),
            (false, _) => "the old ring".into(),
        }
    }

    fn fetching(self, node: &str, awaited: &[NodeId], change: Option<&Change>) -> String {
        let change = match change {
            _ if awaited.is_empty() => return format!("{node} was wiped and had no ring yet"),
            None => {
                return format!(
                    "{node} was wiped and waited for the ring from {}",
                    self.nodes(awaited)
                );
            }
            Some(Change::Join(_)) => "a join",
            Some(Change::Leave(_)) => "a leave",
            Some(_) => "a ring change",
        };
        format!(
            "{node} was wiped and waited for {}, because {change} was in progress",
            self.nodes(awaited)
        )
    }

    /// Why a request failed, as part of a sentence with at most so many causes.
    pub fn summary(self, failure: &Failure, most: usize) -> Option<Fragment> {
        let causes = self.clauses(&failure.causes, most)?;
        Some(match &failure.decisive.last()?.claim {
            Claim::Stored { nodes } => {
                causes.and(&format!(", but {} stored it", self.nodes(nodes)))
            }
            _ => causes,
        })
    }

    /// The faults among some causes, as the first sentence of an explanation, without its full stop.
    pub(crate) fn lead(self, causes: &[Statement]) -> Option<String> {
        let mut faults = causes.to_vec();
        faults.retain(|cause| matches!(cause.claim, Claim::Faulty { .. }));
        Some(self.clauses(&faults, usize::MAX)?.to_string())
    }

    /// Some claims as part of a sentence.
    pub(crate) fn claims(self, claims: &[&Claim]) -> String {
        self.grouped(claims.iter().filter_map(|claim| self.short(claim))).iter().join("; ")
    }

    /// Why a put has left no hint, as a sentence.
    pub fn unhinted(self, unhinted: &Unhinted) -> Option<String> {
        Some(self.why_unhinted(unhinted)? + ".")
    }

    /// Why a put has left no hint, as a sentence without its full stop.
    pub(crate) fn why_unhinted(self, unhinted: &Unhinted) -> Option<String> {
        let faults = self.clauses(&unhinted.faults, 2)?;
        let reason = self.clause(&unhinted.reason.claim)?;
        Some(match unhinted.reason.claim {
            Claim::NoHint { .. } => format!("{faults}: {reason}"),
            _ => format!("{faults} and got no hint: {reason}"),
        })
    }

    /// At most so many clauses. Nodes in the same state share one.
    fn clauses(self, statements: &[Statement], most: usize) -> Option<Fragment> {
        let mut parts = self.grouped(statements.iter().filter_map(|it| self.short(&it.claim)));
        parts.truncate(most);
        parts.into_iter().reduce(|all, part| all.and(&format!("; {part}")))
    }

    /// Compares wording, because different claims read alike: a skipped node and the receiver of a
    /// lost write are both "down", and share one clause.
    fn grouped(self, clauses: impl Iterator<Item = Clause>) -> Vec<Fragment> {
        let mut parts: Vec<(Vec<NodeId>, Clause)> = Vec::new();
        for clause in clauses {
            let same = parts.iter_mut().find(|(_, other)| match (other, &clause) {
                (Clause::State(_, one), Clause::State(_, other)) => one == other,
                (Clause::Text(one), Clause::Text(other)) => one == other,
                _ => false,
            });
            match (same, &clause) {
                (Some((nodes, _)), Clause::State(node, _)) if !nodes.contains(node) => {
                    nodes.push(*node)
                }
                (Some(_), _) => {}
                (None, Clause::State(node, _)) => parts.push((Vec::from([*node]), clause)),
                (None, Clause::Text(_)) => parts.push((Vec::new(), clause)),
            }
        }
        parts.into_iter().map(|(nodes, clause)| self.join(&nodes, clause)).collect()
    }

    fn state(self, node: NodeId, fault: FaultKind, cut_from: Option<Endpoint>) -> &'static str {
        if cut_from.is_some_and(|from| self.account.is_one_way(from, node.into())) {
            return "behind a one-way link";
        }
        ObstacleWords::of(fault).state
    }

    fn join(self, nodes: &[NodeId], clause: Clause) -> Fragment {
        let [is, are] = match self.tense {
            Tense::Past => ["was", "were"],
            Tense::Present => ["is", "are"],
        };
        match clause {
            Clause::State(_, state) if nodes.len() > 1 => {
                Fragment::named(format!("{} {are} {state}", self.nodes(nodes)))
            }
            Clause::State(node, state) => {
                Fragment::named(format!("{} {is} {state}", self.name(node)))
            }
            Clause::Text(text) => text,
        }
    }

    /// A cause as part of a sentence.
    pub fn clause(self, claim: &Claim) -> Option<Fragment> {
        Some(self.join(&[], self.short(claim)?))
    }

    /// Why a request did without a node.
    pub fn detour(self, detour: &Detour) -> Option<String> {
        let clause = self.clause(&detour.reason.claim)?.capitalized();
        let attempt = self.account.success();
        let is_silent = attempt.zip(detour.fallback).is_some_and(|(attempt, fallback)| {
            attempt.contact(fallback).is_some_and(|asked| asked.has_timed_out && asked.is_silent())
        });
        let text = match detour.fallback.map(|node| self.name(node)) {
            Some(fallback) if is_silent => format!("{clause}, and fallback {fallback} timed out."),
            Some(fallback) => {
                format!("{clause}, so {fallback} became {}’s fallback.", self.name(detour.node))
            }
            None => format!("{clause}, so it could not store the {}.", self.verb()),
        };
        Some(text)
    }

    fn short(self, claim: &Claim) -> Option<Clause> {
        let (needed, letter) = (self.account.started.needed, self.letter());
        let in_state =
            |node, fault, cut_from| Some(Clause::State(node, self.state(node, fault, cut_from)));
        Some(Clause::Text(match claim {
            Claim::Faulty { node, why, cut_from } => return in_state(*node, *why, *cut_from),
            Claim::AllReplicas => Fragment::plain("every node is already a replica"),
            Claim::HintWindow { unused, .. } => {
                Fragment::named(format!("max-hint-window ruled out {}", self.nodes(unused)))
            }
            Claim::NoHint { nodes, .. } => {
                Fragment::plain(format!("no fallback stored a hint for {}", self.nodes(nodes)))
            }
            Claim::Undelivered { kind, from, to, why } => {
                use MessageKind::{DurableWrite, Read, Write};
                let (what, sender, receiver) =
                    (self.message(*kind), self.name(*from), self.name(*to));
                let is_to_replica = matches!(kind, Read | Write | DurableWrite);
                let is_outbound = is_outbound(*kind);
                let message = match is_outbound {
                    true => Fragment::plain(format!("the {what} to {receiver}")),
                    false => Fragment::named(format!("{sender}’s {what}")),
                };
                match (why, *to) {
                    (
                        MessageObstacle::Lost(Loss::ReceiverDown) | MessageObstacle::Down,
                        Endpoint::Node(node),
                    ) => {
                        return in_state(node, FaultKind::Crash, None);
                    }
                    (MessageObstacle::Paused, Endpoint::Node(node)) => {
                        return in_state(node, FaultKind::Pause, None);
                    }
                    (
                        MessageObstacle::Lost(Loss::Cut) | MessageObstacle::Cut,
                        Endpoint::Node(node),
                    ) if is_to_replica => {
                        return in_state(node, FaultKind::Partition, Some(*from));
                    }
                    (MessageObstacle::Lost(Loss::Cut) | MessageObstacle::Cut, _)
                        if self.account.is_one_way(*from, *to) =>
                    {
                        Fragment::plain(format!("a one-way link blocked {message}"))
                    }
                    (MessageObstacle::Lost(Loss::Cut) | MessageObstacle::Cut, _) => {
                        Fragment::plain(format!("the partition blocked {message}"))
                    }
                    (MessageObstacle::Lost(Loss::Corrupt), _) => message.and(" was corrupted"),
                    (MessageObstacle::Lost(_) | MessageObstacle::Down, _) => {
                        message.and(" was lost")
                    }
                    (
                        MessageObstacle::Held | MessageObstacle::Stalled | MessageObstacle::Paused,
                        _,
                    ) => message.and(" was held"),
                    (MessageObstacle::Fetching { awaited, change }, _) => {
                        Fragment::named(self.fetching(&receiver, awaited, change.as_ref()))
                    }
                    (MessageObstacle::Fenced(node), _) => {
                        return Some(Clause::State(*node, "fenced"));
                    }
                    (MessageObstacle::Late { slow: Some(node) }, _) => {
                        match (is_outbound, *from == (*node).into()) {
                            (true, true) => {
                                Fragment::named(format!("{sender} was slow to reach {receiver}"))
                            }
                            (false, false) => Fragment::named(format!(
                                "{receiver} was slow to hear from {sender}"
                            )),
                            _ => return in_state(*node, FaultKind::Slow, None),
                        }
                    }
                    (MessageObstacle::Late { slow: None }, _) => message.and(" was late"),
                }
            }
            Claim::Altered { kind, to, .. } => Fragment::plain(format!(
                "the {} to {} arrived corrupted",
                self.message(*kind),
                self.name(*to)
            )),
            Claim::Halted { node, why } => match (why, self.name(*node)) {
                (Halt::Fault(kind), name) => match ObstacleWords::of(*kind).halt {
                    Some(halt) => Fragment::named(format!("{name}{halt}")),
                    None => return in_state(*node, *kind, None),
                },
                (Halt::DiskBusy, _) => {
                    return Some(Clause::State(*node, "still busy with the disk"));
                }
                (Halt::Declined, name) => Fragment::named(format!("{name} did not own the key")),
                (Halt::Fenced, _) => return Some(Clause::State(*node, "fenced")),
            },
            Claim::Uncounted { node, why } => {
                let state = match why {
                    Discount::Empty | Discount::NoHint => "empty, which did not count",
                    Discount::OtherZone => "in another zone",
                    Discount::Fallback => "not among the primaries",
                    Discount::SameSlot(_) => return None,
                };
                return Some(Clause::State(*node, state));
            }
            Claim::Skipped { node, why, .. } => {
                let state = match why {
                    Skip::Suspected => "suspected",
                    Skip::StillSuspected => "still suspected after restarting",
                    Skip::Tried => "already tried as coordinator",
                };
                return Some(Clause::State(*node, state));
            }
            Claim::WrongDetector { by } => Fragment::named(format!(
                "{}’s failure detector was wrong on purpose",
                self.name(*by)
            )),
            Claim::Rings { rings, .. } => {
                let short = rings.iter().find(|ring| !ring.is_met)?;
                // The rings explain nothing if none had its quorum.
                rings.iter().find(|ring| ring.is_met)?;
                let lacking = match &short.missing[..] {
                    [] => String::new(),
                    nodes => format!(", where {} did not count", self.nodes(nodes)),
                };
                Fragment::named(format!(
                    "{letter} = {needed} was also needed on {}{lacking}",
                    self.ring(short)
                ))
            }
            Claim::Rejected { why: why @ Refusal::BadContext(_), .. } => {
                Fragment::plain(refusal(why))
            }
            Claim::TooFewReplicas { count, .. } => match self.account.started.strictness {
                Strictness::Local => {
                    Fragment::plain(format!("the zone had only {count} of the replicas"))
                }
                _ => Fragment::plain(format!(
                    "the ring had only {}",
                    english::counted(*count, "replica")
                )),
            },
            Claim::Waiting { by, nodes } => Fragment::named(format!(
                "{} was still waiting for {}",
                self.name(*by),
                self.nodes(nodes)
            )),
            Claim::NoRing => Fragment::plain("the client library had no ring yet"),
            Claim::AllDown => Fragment::plain("every node was down"),
            Claim::Balanced(_)
            | Claim::Forwarded { .. }
            | Claim::Retried { .. }
            | Claim::Unsure(_)
            | Claim::Rejected { .. }
            | Claim::Shortfall { .. }
            | Claim::Met { .. }
            | Claim::Stored { .. }
            | Claim::Mode
            | Claim::NoHandoff
            | Claim::GaveUp(_) => return None,
        }))
    }
}
