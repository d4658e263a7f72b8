//! The commands of a run, and how they are printed.

use std::fmt;

use dynamo_core::message::MessageKind;
use dynamo_core::{
    Change, Duration, Endpoint, Key, NodeId, NotFound, RequestId, Strictness, Value, Zone,
};
use serde::{Deserialize, Serialize};

use super::print::{Quoted, Word};
use super::setting::Setting;
use super::workload::Workload;
use super::zone_cut::ZoneCut;
use crate::latency::Latency;
use crate::machine::MachineFault;
use crate::rate::Rate;

/// One command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Command {
    /// A client reads or writes.
    Operation(OperationCommand),
    /// A process dies; its disk stays.
    Crash(NodeId),
    /// A dead node's process starts again.
    Restart(NodeId),
    /// Links stop carrying messages.
    Cut(Cut),
    /// All links carry messages again.
    Heal,
    /// A setting changes from here on.
    Set(Setting),
    /// One message is lost, delayed, copied or delivered, whatever chance had for it.
    Message(MessageRef, MessageFault),
    /// A node loses its disk and its process; its name stays.
    Wipe(NodeId),
    /// A sector goes bad under a node's replica of a key.
    Rot(NodeId, Key),
    /// A machine loses power, and the last write of a key is gone although the disk had confirmed
    /// it. It may have overwritten the last write of another key.
    Misplace(NodeId, Key, Option<Key>),
    /// A process dies in the middle of an append, of which this many bytes reach the log.
    Tear(NodeId, u32),
    /// All processes of a zone die; their disks stay.
    CrashZone(Zone),
    /// The dead processes of a zone start again.
    RestartZone(Zone),
    /// An administrator tells a node who joins, leaves or is removed.
    Membership {
        /// The change.
        change: Change,
        /// Who is told; the first seed that is up if none.
        via: Option<NodeId>,
    },
    /// A fault of a machine begins or ends.
    Machine(NodeId, MachineFault),
    /// Links hold messages back until they are healed.
    Clog(Cut),
    /// These links carry messages again.
    HealLinks(Cut),
    /// One link differs from all others.
    Link(LinkCommand),
    /// Clients read and write for a while.
    Workload(Workload),
    /// A node's next round of gossip is with this peer.
    Gossip(NodeId, NodeId),
    /// A node synchronizes all its ranges with their other replicas.
    Repair(NodeId),
}

impl Command {
    /// The name of the operation, if it is one.
    pub fn request(&self) -> Option<RequestId> {
        match self {
            Command::Operation(operation) => Some(operation.request),
            _ => None,
        }
    }

    /// Whether the events that follow from it say all that it does.
    pub fn is_told_by_its_effects(&self) -> bool {
        matches!(
            self,
            Command::Operation(_)
                | Command::Crash(_)
                | Command::Restart(_)
                | Command::Wipe(_)
                | Command::Rot(..)
                | Command::Misplace(..)
                | Command::Tear(..)
        )
    }
}

/// A client's operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperationCommand {
    /// Its name. Its number stays when other lines are removed.
    pub request: RequestId,
    /// Read or write.
    pub kind: OperationKind,
    /// The key.
    pub key: Key,
    /// The node that is asked; a load balancer's choice if none.
    pub via: Option<NodeId>,
    /// R or W of this request; the current setting if none.
    pub needed: Option<u8>,
    /// Which answers count; the current setting if none.
    pub strictness: Option<Strictness>,
}

/// Read or write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum OperationKind {
    /// A read.
    Get {
        /// Whether an empty answer counts toward R; as in the setup if none.
        not_found: Option<NotFound>,
    },
    /// A write.
    Put {
        /// The new value; none for a deletion.
        value: Option<Value>,
        /// The context that is sent along.
        context: ContextChoice,
    },
}

/// Which context a put sends along.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ContextChoice {
    /// The one that the client holds for the key.
    #[default]
    Held,
    /// None: as if the client had seen nothing.
    None,
    /// The one that this operation returned.
    Of(RequestId),
    /// The one that it holds, with a further write of each actor that nobody has made.
    Forged,
}

/// Which links stop.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Cut {
    /// Nothing passes between the groups. Endpoints in no group reach all others.
    Groups(Vec<Vec<Endpoint>>),
    /// Nothing passes from the first to the second; the way back works.
    OneWay(Vec<Endpoint>, Vec<Endpoint>),
    /// Sides that name zones. The world replaces each zone by its nodes and clients.
    Zones(ZoneCut),
}

/// What differs on one link, in one direction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LinkCommand {
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
    /// How long messages travel.
    pub latency: Option<Latency>,
    /// The share of messages that are lost.
    pub loss: Option<Rate>,
    /// The share that arrive twice.
    pub copies: Option<Rate>,
}

impl LinkCommand {
    /// A link like all others.
    pub fn usual(from: Endpoint, to: Endpoint) -> Self {
        LinkCommand { from, to, latency: None, loss: None, copies: None }
    }
}

/// Names one message of a client's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct MessageRef {
    /// Its kind.
    pub kind: MessageKind,
    /// The request it belongs to.
    pub request: RequestId,
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
}

/// What is done to one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MessageFault {
    /// It never arrives.
    Lose,
    /// It arrives later by this much.
    Delay(Duration),
    /// It arrives as it would, and once more this much later.
    Copy(Duration),
    /// It arrives at once.
    Deliver,
}

struct List<'a>(&'a [Endpoint]);

impl fmt::Display for List<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut space = "";
        for endpoint in self.0 {
            write!(f, "{space}{endpoint}")?;
            space = " ";
        }
        Ok(())
    }
}

impl fmt::Display for Cut {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut word = "";
        match self {
            Cut::OneWay(from, to) => write!(f, "{} to {}", List(from), List(to)),
            Cut::Groups(groups) => groups.iter().try_for_each(|group| {
                write!(f, "{word}{}", List(group))?;
                word = " from ";
                Ok(())
            }),
            Cut::Zones(cut) => cut.fmt(f),
        }
    }
}

impl fmt::Display for LinkCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "link {} to {}", self.from, self.to)?;
        if let Some(latency) = self.latency {
            write!(f, " latency={latency}")?;
        }
        if let Some(loss) = self.loss {
            write!(f, " loss={loss}")?;
        }
        self.copies.map_or(Ok(()), |copies| write!(f, " copies={copies}"))
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Operation(operation) => operation.fmt(f),
            Command::Crash(node) => write!(f, "crash {node}"),
            Command::Restart(node) => write!(f, "restart {node}"),
            Command::Cut(links) => write!(f, "cut {links}"),
            Command::Clog(links) => write!(f, "clog {links}"),
            Command::HealLinks(links) => write!(f, "heal {links}"),
            Command::Link(link) => link.fmt(f),
            Command::Workload(workload) => workload.fmt(f),
            Command::CrashZone(zone) => write!(f, "crash zone {zone}"),
            Command::RestartZone(zone) => write!(f, "restart zone {zone}"),
            Command::Heal => f.write_str("heal"),
            Command::Set(setting) => write!(f, "set {setting}"),
            Command::Message(message, MessageFault::Lose) => write!(f, "lose {message}"),
            Command::Message(message, MessageFault::Deliver) => write!(f, "deliver {message}"),
            Command::Message(message, MessageFault::Delay(by)) => {
                write!(f, "delay {message} by {by}")
            }
            Command::Message(message, MessageFault::Copy(after)) => {
                write!(f, "copy {message} after {after}")
            }
            Command::Wipe(node) => write!(f, "wipe {node}"),
            Command::Rot(node, key) => write!(f, "rot {node} {}", Word(key.as_str())),
            Command::Misplace(node, key, over) => {
                write!(f, "misplace {node} {}", Word(key.as_str()))?;
                over.iter().try_for_each(|over| write!(f, " over {}", Word(over.as_str())))
            }
            Command::Gossip(node, peer) => write!(f, "gossip {node} with {peer}"),
            Command::Repair(node) => write!(f, "repair {node}"),
            Command::Tear(node, bytes) => write!(f, "tear {node} {bytes}"),
            Command::Machine(node, MachineFault::Slow(times)) => write!(f, "slow {node} {times}"),
            Command::Machine(node, MachineFault::Clock(drift)) => write!(f, "clock {node} {drift}"),
            Command::Machine(node, fault) => write!(f, "{} {node}", fault.name()),
            Command::Membership { change, via } => {
                change.fmt(f)?;
                if let Change::Join(member) = change {
                    if member.weight != 1 {
                        write!(f, " weight={}", member.weight)?;
                    }
                    if member.zone != Zone::default() {
                        write!(f, " zone={}", Word(member.zone.as_str()))?;
                    }
                }
                via.map_or(Ok(()), |via| write!(f, " via {via}"))
            }
        }
    }
}

impl fmt::Display for OperationCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let key = Word(self.key.as_str());
        let quorum = match &self.kind {
            OperationKind::Get { .. } => {
                write!(f, "{} get {key}", self.request)?;
                "r"
            }
            OperationKind::Put { value: Some(value), .. } => {
                write!(f, "{} put {key} {}", self.request, Quoted(value.as_str()))?;
                "w"
            }
            OperationKind::Put { value: None, .. } => {
                write!(f, "{} delete {key}", self.request)?;
                "w"
            }
        };
        if let Some(via) = self.via {
            write!(f, " via {via}")?;
        }
        match &self.kind {
            OperationKind::Put { context: ContextChoice::None, .. } => {
                f.write_str(" context none")?
            }
            OperationKind::Put { context: ContextChoice::Forged, .. } => {
                f.write_str(" context forged")?;
            }
            OperationKind::Put { context: ContextChoice::Of(request), .. } => {
                write!(f, " context of {request}")?;
            }
            _ => {}
        }
        if let Some(needed) = self.needed {
            write!(f, " {quorum}={needed}")?;
        }
        if let Some(strictness) = self.strictness {
            write!(f, " mode={strictness}")?;
        }
        match &self.kind {
            OperationKind::Get { not_found: Some(choice) } => write!(f, " not-found={choice}"),
            _ => Ok(()),
        }
    }
}

impl fmt::Display for MessageRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {} {}", self.kind, self.request, self.from, self.to)
    }
}
