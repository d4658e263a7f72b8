//! The events of a trace.

use dynamo_core::effect::Refusal;
use dynamo_core::message::MessageName;
use dynamo_core::storage::{Content, EngineKind, Recovery};
use dynamo_core::{
    BadChange, Boot, ClientId, Duration, Endpoint, Fact, Key, Message, NodeId, NotFound, Operation,
    Outcome, RequestId, Shared, Sibling, Strictness, Ticket, Timer, Value, Zone,
};
use serde::{Deserialize, Serialize};

use crate::script::{Command, ContextChoice};
use crate::time::{Moment, Time};

/// Names a record of a run: its number from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct EventId(pub u32);

/// One thing that happened, when, and in answer to what.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    /// When. A record that does not count shares the place of the counting one before it.
    pub moment: Moment,
    /// The event that this answers, if it answers one.
    pub cause: Option<EventId>,
    /// What.
    pub event: TraceEvent,
}

/// What can happen in a world.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TraceEvent {
    /// A line of the script was carried out.
    CommandApplied {
        /// Its index in the script.
        line: u32,
        /// What it said.
        command: Command,
    },
    /// A line of the script was refused.
    CommandRefused {
        /// Its index in the script.
        line: u32,
        /// What it said.
        command: Command,
        /// Why not.
        why: Refused,
    },
    /// A node's process started. Counts.
    NodeStarted {
        /// The process.
        boot: Boot,
    },
    /// A node's process died. Completed disk operations stay.
    NodeCrashed {
        /// The node.
        node: NodeId,
    },
    /// A client began an operation.
    OperationStarted(Started),
    /// A client's operation ended, as the client sees it.
    OperationEnded {
        /// Which one.
        request: RequestId,
        /// How.
        ended: Ended,
    },
    /// A message left its sender. Counts.
    MessageSent {
        /// Its name.
        name: MessageName,
        /// What it says.
        message: Shared<Message>,
        /// When it arrives, or would arrive if it were not lost on its way.
        due: Time,
    },
    /// A message went out once more, by chance or by command. Counts.
    MessageCopied {
        /// The event that sent the original.
        original: EventId,
        /// When the copy arrives, or would arrive if it were not lost on its way.
        due: Time,
    },
    /// A message reached its receiver. Counts.
    MessageArrived {
        /// The event that sent it.
        sent: EventId,
    },
    /// A message did not reach its receiver.
    MessageLost {
        /// The event that sent it.
        sent: EventId,
        /// Why.
        why: Loss,
    },
    /// A message in flight was delayed.
    MessageDelayed {
        /// The event that sent it.
        sent: EventId,
        /// When it arrives now.
        due: Time,
    },
    /// A node asked its disk. Counts.
    DiskAsked {
        /// The node.
        node: NodeId,
        /// Names the answer.
        ticket: Ticket,
        /// What.
        operation: Operation,
        /// When the disk will have done it.
        due: Time,
    },
    /// A disk carried out an operation, which survives a crash from here on. Counts.
    DiskCompleted {
        /// The event that asked.
        asked: EventId,
        /// The node.
        node: NodeId,
        /// The result.
        outcome: Outcome,
    },
    /// The node hears from its disk. Counts.
    DiskAnswered {
        /// The event that completed.
        completed: EventId,
        /// The node.
        node: NodeId,
    },
    /// A node's timer was set.
    TimerArmed {
        /// The node.
        node: NodeId,
        /// What for.
        timer: Timer,
        /// When it fires.
        due: Time,
    },
    /// A node's timer was cancelled.
    TimerDisarmed {
        /// The node.
        node: NodeId,
        /// What for.
        timer: Timer,
    },
    /// A node's timer fired. Counts.
    TimerFired {
        /// The node.
        node: NodeId,
        /// What for.
        timer: Timer,
    },
    /// A node decided something.
    Noted {
        /// The node.
        node: NodeId,
        /// What.
        fact: Fact,
    },
    /// A fault changed what a disk holds.
    DiskChanged {
        /// The node.
        node: NodeId,
        /// What happened to it.
        fault: DiskFault,
        /// The slots that changed, with their new content.
        slots: Vec<Content>,
    },
    /// A client has heard nothing and asks again.
    OperationRetried {
        /// Which operation.
        request: RequestId,
        /// Which attempt this is, from 2.
        attempt: u32,
        /// The node that is asked; none if the client's own library sees to it.
        via: Option<NodeId>,
    },
    /// A timer of a client's library fired. Counts.
    ClientTimerFired {
        /// The client.
        client: ClientId,
        /// What for.
        timer: Timer,
    },
    /// A client's library decided something.
    ClientNoted {
        /// The client.
        client: ClientId,
        /// What.
        fact: Fact,
    },
    /// A process that started has read its log.
    DiskRecovered {
        /// The node.
        node: NodeId,
        /// What was found.
        found: Recovery,
    },
    /// A bit of a message was flipped, and the receiver takes what became of it.
    MessageAltered {
        /// The event that sent it.
        sent: EventId,
        /// What it says now.
        message: Shared<Message>,
    },
}

/// A client's operation as it begins.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Started {
    /// Its name.
    pub request: RequestId,
    /// The key.
    pub key: Key,
    /// Read or write.
    pub access: Access,
    /// The node that is asked; none if the client's own library sees to it (6.4).
    pub via: Option<NodeId>,
    /// R or W.
    pub needed: u8,
    /// Which answers count toward R or W.
    pub strictness: Strictness,
    /// When the client gives up.
    pub patience: Duration,
}

/// Read or write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Access {
    /// A read.
    Get {
        /// Whether an empty answer counts toward R.
        not_found: NotFound,
    },
    /// A write.
    Put {
        /// The new value; none for a deletion.
        value: Option<Value>,
        /// How its context was chosen.
        context: ContextChoice,
        /// The puts that its context covers. It replaces these and all that they replaced. For the
        /// checks; no node sees it.
        replaces: Vec<RequestId>,
    },
}

/// How an operation ended for its client: ok, certainly failed, or unknown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ended {
    /// The write is stored.
    Stored,
    /// The read returned these, tombstones included; none if the key was never written.
    Found {
        /// All values in conflict.
        siblings: Vec<Sibling>,
    },
    /// Certainly without effect.
    Failed(Refusal),
    /// Nobody can say whether the write was or will be stored.
    Unknown(Doubt),
}

/// Why the end of a write is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Doubt {
    /// The coordinator had too few acknowledgements at its deadline.
    TooFewAcks {
        /// Acknowledgements so far.
        answers: u8,
        /// W.
        needed: u8,
    },
    /// The client heard nothing in time.
    NoAnswer,
}

/// Why a message did not arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Loss {
    /// The network dropped it by chance.
    Dropped,
    /// A command dropped it.
    Taken,
    /// The link is cut.
    Cut,
    /// The receiver is down.
    ReceiverDown,
    /// A bit was flipped on its way.
    Corrupt,
    /// The link was full.
    Overflow,
}

/// What a fault did to a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum DiskFault {
    /// A crash lost the write buffer.
    BufferLost,
    /// A crash came so late in an append that the record is whole, although no process was told.
    Finished,
    /// The disk is gone.
    Wiped,
    /// A sector went bad.
    Rotten,
    /// It was set back to an old backup.
    Restored,
    /// The last write of a slot was lost, and an older one is served.
    Outdated,
}

impl DiskFault {
    /// Whether overwritten or erased values are there again.
    pub fn brings_back(self) -> bool {
        matches!(self, DiskFault::Restored | DiskFault::Outdated)
    }
}

/// Why a command could not be carried out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Refused {
    /// There is no such node.
    NoSuchNode(NodeId),
    /// It is down already.
    AlreadyDown(NodeId),
    /// It is up already.
    AlreadyUp(NodeId),
    /// R or W is not between 1 and N. The simulator reports [`Refused::AboveN`] instead.
    OutsideN {
        /// What was given.
        given: u8,
        /// N.
        n: u8,
    },
    /// An endpoint stands in two groups of a cut.
    InTwoGroups(Endpoint),
    /// This operation has returned no context for the key.
    NoContext(RequestId),
    /// The client's operation of this number was begun before.
    NumberTaken(RequestId),
    /// A client can only delete what it has seen of a key, and it has seen nothing.
    NothingSeen,
    /// The key has had the most puts that a run may have.
    TooManyPuts,
    /// Only this storage engine can have this fault.
    OnlyEngine(EngineKind),
    /// The node has no readable replica of the key.
    NothingStored(NodeId),
    /// The node is not appending anything.
    NothingUnderWay(NodeId),
    /// There is no such zone.
    NoSuchZone(Zone),
    /// The node that is told refuses the change.
    Membership(BadChange),
    /// The machine is in this state already.
    AlreadySo(NodeId),
    /// No backup of this disk was made.
    NoBackup(NodeId),
    /// No member is up that could be told of a membership change.
    NoMemberUp,
    /// Only a node that is down can be replaced.
    NotDead(NodeId),
    /// A local quorum needs zones.
    NoZones,
    /// `coordinator=asked` needs hinted handoff.
    NeedsHints,
    /// A quorum would be larger than N.
    AboveN {
        /// Which one.
        quorum: QuorumKind,
        /// Its size.
        given: u8,
        /// N.
        n: u8,
    },
}

/// A number of responses that a request needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum QuorumKind {
    /// R.
    Read,
    /// W.
    Write,
    /// The responses of primaries, as in `mode=primaries-2`.
    Primaries,
}

impl QuorumKind {
    /// Its name in messages.
    pub fn name(self) -> &'static str {
        match self {
            QuorumKind::Read => "R",
            QuorumKind::Write => "W",
            QuorumKind::Primaries => "the number of required primaries",
        }
    }

    pub(crate) fn check(self, given: u8, n: u8) -> Result<(), Refused> {
        if given > n { Err(Refused::AboveN { quorum: self, given, n }) } else { Ok(()) }
    }
}

impl TraceEvent {
    /// The protocol event that it notes, and the node or client library that decided it.
    pub fn fact(&self) -> Option<(Endpoint, &Fact)> {
        match self {
            TraceEvent::Noted { node, fact } => Some(((*node).into(), fact)),
            TraceEvent::ClientNoted { client, fact } => Some(((*client).into(), fact)),
            _ => None,
        }
    }

    /// Whether it counts for a [`Moment`].
    pub fn counts(&self) -> bool {
        match self {
            TraceEvent::NodeStarted { .. }
            | TraceEvent::MessageSent { .. }
            | TraceEvent::MessageCopied { .. }
            | TraceEvent::MessageArrived { .. }
            | TraceEvent::DiskAsked { .. }
            | TraceEvent::DiskCompleted { .. }
            | TraceEvent::DiskAnswered { .. }
            | TraceEvent::ClientTimerFired { .. }
            | TraceEvent::TimerFired { .. } => true,
            TraceEvent::CommandApplied { .. }
            | TraceEvent::CommandRefused { .. }
            | TraceEvent::NodeCrashed { .. }
            | TraceEvent::OperationStarted(_)
            | TraceEvent::OperationEnded { .. }
            | TraceEvent::OperationRetried { .. }
            | TraceEvent::MessageLost { .. }
            | TraceEvent::MessageDelayed { .. }
            | TraceEvent::MessageAltered { .. }
            | TraceEvent::TimerArmed { .. }
            | TraceEvent::TimerDisarmed { .. }
            | TraceEvent::Noted { .. }
            | TraceEvent::ClientNoted { .. }
            | TraceEvent::DiskChanged { .. }
            | TraceEvent::DiskRecovered { .. } => false,
        }
    }
}

impl Record {
    /// The line of the script that this carries out or refuses.
    pub(super) fn line(&self) -> Option<u32> {
        match &self.event {
            TraceEvent::CommandApplied { line, .. } | TraceEvent::CommandRefused { line, .. } => {
                Some(*line)
            }
            _ => None,
        }
    }

    /// Gives that line the index that it has in another script.
    pub(super) fn renumber(&mut self, index_of: &dyn Fn(u32) -> u32) {
        if let TraceEvent::CommandApplied { line, .. } | TraceEvent::CommandRefused { line, .. } =
            &mut self.event
        {
            *line = index_of(*line);
        }
    }
}
