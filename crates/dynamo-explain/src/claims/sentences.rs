//! Each claim as a sentence of "Why?".

use dynamo_analysis::account::{
    Claim, Discount, Forwarding, Halt, MessageObstacle, RingCount, Skip,
};
use dynamo_core::Strictness;
use dynamo_sim::trace::{Access, Loss};

use super::Words;
use crate::phrases::{ObstacleWords, refusal};

impl Words<'_> {
    /// A claim in full, without its last full stop.
    pub fn sentence(self, claim: &Claim) -> String {
        let started = &self.account.started;
        let (verb, letter, needed, client) =
            (self.verb(), self.letter(), started.needed, started.request.client);
        match claim {
            Claim::Faulty { node, why, cut_from } => {
                format!("{} was {}", self.name(*node), self.state(*node, *why, *cut_from))
            }
            Claim::Balanced(node) => {
                format!("The load balancer sent the {verb} to {}", self.name(*node))
            }
            Claim::Forwarded { by, to, why } => {
                let action = format!("forwarded the {verb} to {}", self.name(*to));
                match why {
                    // The sentences before it say what became of the earlier forward.
                    Forwarding::Silent(_) | Forwarding::Returned(_) => {
                        format!("{} then {action}", self.name(*by))
                    }
                    _ => self.forwarding(*by, *why, &action),
                }
            }
            Claim::Retried { via } => {
                let via = via.map(|node| format!(" through {}", self.name(node)));
                format!("{client} had no response in time, and retried{}", via.unwrap_or_default())
            }
            Claim::Unsure(node) => format!(
                "No node stored the {verb}, but {} had forwarded it and cannot be sure of that",
                self.name(*node)
            ),
            Claim::AllReplicas => "Every node is already a replica, so there is no fallback".into(),
            Claim::HintWindow { unused, .. } => format!(
                "A replica that has not responded for max-hint-window gets no fallback, which ruled out {}",
                self.nodes(unused)
            ),
            Claim::NoHint { nodes, .. } => {
                format!("No fallback stored a hint for {}", self.nodes(nodes))
            }
            Claim::Undelivered { kind, from, to, why } => {
                let is_one_way = self.account.is_one_way(*from, *to);
                let (what, from, to) = (self.message(*kind), self.name(*from), self.name(*to));
                let fate = match why {
                    MessageObstacle::Lost(Loss::ReceiverDown) | MessageObstacle::Down => {
                        format!("did not arrive: {to} was down")
                    }
                    MessageObstacle::Lost(Loss::Cut) | MessageObstacle::Cut if is_one_way => {
                        "was blocked by a one-way link".into()
                    }
                    MessageObstacle::Lost(Loss::Cut) | MessageObstacle::Cut => {
                        "was blocked by a partition".into()
                    }
                    MessageObstacle::Lost(Loss::Dropped | Loss::Taken) => "was dropped".into(),
                    MessageObstacle::Lost(Loss::Corrupt) => "was corrupted and discarded".into(),
                    MessageObstacle::Lost(Loss::Overflow) => {
                        "was dropped, because the link was full".into()
                    }
                    MessageObstacle::Held => "was held".into(),
                    MessageObstacle::Stalled => "waited on a held link".into(),
                    MessageObstacle::Paused => format!("had to wait: {to} was paused"),
                    MessageObstacle::Fetching { awaited, change } => {
                        let rule = if change.is_some() {
                            ", and during a change it needs every member’s reply"
                        } else {
                            ""
                        };
                        format!(
                            "was not served: {}. A wiped node holds requests until it has the ring{rule}",
                            self.fetching(&to, awaited, change.as_ref())
                        )
                    }
                    MessageObstacle::Fenced(node) => {
                        format!("was ignored: {} was fenced as a former member", self.name(*node))
                    }
                    MessageObstacle::Late { slow: None } => "was still in flight".into(),
                    MessageObstacle::Late { slow: Some(node) } => {
                        format!("was still in flight: {} was slow", self.name(*node))
                    }
                };
                format!("The {what} from {from} to {to} {fate}")
            }
            Claim::Altered { kind, from, to } => format!(
                "The {} from {} to {} arrived corrupted, because checksums were off",
                self.message(*kind),
                self.name(*from),
                self.name(*to)
            ),
            Claim::Halted { node, why } => {
                let rest = match why {
                    Halt::Fault(kind) => ObstacleWords::of(*kind).halt_in_full,
                    Halt::DiskBusy if self.account.is_get() => " was still reading from its disk",
                    Halt::DiskBusy => "’s disk had not finished",
                    Halt::Declined => " replied that it does not own the key",
                    Halt::Fenced => " was fenced as a former member, and abandoned the request",
                };
                format!("{}{rest}", self.name(*node))
            }
            Claim::Uncounted { node, why } => {
                let rest = match (why, &started.access) {
                    (Discount::Empty, Access::Get { not_found }) => {
                        format!("an empty reply does not count under not-found={not_found}")
                    }
                    (Discount::Empty | Discount::NoHint, _) => {
                        "it was a fallback without a hint".into()
                    }
                    (Discount::OtherZone, _) => "it is in another zone".into(),
                    (Discount::Fallback, _) => "it was only a fallback".into(),
                    (Discount::SameSlot(other), _) => format!(
                        "it counts only once with {}, as primary and fallback",
                        self.name(*other)
                    ),
                };
                format!("{} responded, but {rest}", self.name(*node))
            }
            Claim::Skipped { by, node, why } => {
                let rest = match why {
                    Skip::Suspected => "which it suspected to be down",
                    Skip::StillSuspected => {
                        "which had restarted: a suspicion lasts until the node replies"
                    }
                    Skip::Tried => "which it had already tried as the coordinator",
                };
                format!("{} did not ask {}, {rest}", self.name(*by), self.name(*node))
            }
            Claim::WrongDetector { by } => {
                format!(
                    "{} chose its replicas with a failure detector that is wrong on purpose",
                    self.name(*by)
                )
            }
            Claim::Shortfall { by, counted, needed } => {
                let only = if counted.is_empty() { "" } else { "only " };
                format!(
                    "{} needed {needed} and counted {only}{}",
                    self.name(*by),
                    self.nodes(counted)
                )
            }
            Claim::Rings { by, rings, is_rejected } => {
                let count = |ring: &RingCount| {
                    let only = if ring.is_met || ring.counted.is_empty() { "" } else { "only " };
                    let primaries: Vec<String> =
                        ring.primaries.iter().map(|node| self.name(*node)).collect();
                    format!(
                        "{only}{} on {} ({})",
                        self.nodes(&ring.counted),
                        self.ring(ring),
                        primaries.join(", ")
                    )
                };
                format!(
                    "During a membership change, a {verb} needs {letter} = {needed} on each ring. {} {} {}",
                    self.name(*by),
                    if *is_rejected { "could ask" } else { "counted" },
                    rings.iter().map(count).collect::<Vec<_>>().join(", and "),
                )
            }
            Claim::Rejected { by, why } => {
                format!("{} rejected the {verb}: {}", self.name(*by), refusal(why))
            }
            Claim::TooFewReplicas { count, needed } => {
                format!("The {verb} needed {needed} replicas, and only {count} could count")
            }
            Claim::Met { by } => format!("{} had reached its quorum", self.name(*by)),
            Claim::Waiting { by, nodes } => {
                format!("{} was still waiting for {}", self.name(*by), self.nodes(nodes))
            }
            Claim::Stored { nodes } => {
                format!("{} stored the {verb}, but {client} cannot know that", self.nodes(nodes))
            }
            Claim::NoRing => format!("{client}’s library had not received a ring from any node"),
            Claim::AllDown => "Every node was down, so none could take the request".into(),
            Claim::Mode => match started.strictness {
                Strictness::Sloppy | Strictness::Strict => {
                    format!(
                        "The quorum is strict: {letter} = {needed} primary replicas must respond, \
                         and fallbacks do not count"
                    )
                }
                Strictness::Local => format!(
                    "The quorum is local: {letter} = {needed} primary replicas in the \
                     coordinator's zone must respond"
                ),
                Strictness::Primaries(count) => format!(
                    "The quorum is sloppy, but {letter} = {needed} nodes must respond, including \
                     {count} of the primary replicas"
                ),
            },
            Claim::NoHandoff => format!(
                "{letter} = {needed} replicas must respond, and hinted handoff is off, so there \
                 are no fallbacks"
            ),
            Claim::GaveUp(after) => format!("{client} waits only {after} for a response"),
        }
    }
}
