//! What a step is about. Its kind and its label follow from that, and no code reads a label.

use dynamo_core::{ClientId, NodeId};

use crate::phrases::Names;

/// More nodes than this are counted in a label instead of named.
const MOST_NAMED: usize = 3;

/// The mechanism that a step belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKind {
    /// A request of the script, or a batch of them.
    Request,
    /// A command that breaks something.
    Fault,
    /// Any other command.
    Command,
    /// A workload.
    Traffic,
    /// A put that already has its response goes to a fallback.
    Hint,
    /// Hints reach their owners.
    Handoff,
    /// A get updates stale replicas.
    ReadRepair,
    /// Two Merkle trees differ.
    Comparison,
    /// Anti-entropy updates replicas.
    Repair,
    /// Tombstones are garbage-collected.
    Collection,
    /// A membership change spreads.
    Gossip,
    /// Keys move, and nodes switch to the new ring.
    Rebalance,
}

/// What a command does to one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "`words` says it")]
pub enum Tampering {
    Drop,
    Delay,
    Hold,
    Release,
    Duplicate,
    Deliver,
}

impl Tampering {
    /// The verb and its participle.
    pub fn words(self) -> [&'static str; 2] {
        match self {
            Tampering::Drop => ["drop", "dropped"],
            Tampering::Delay => ["delay", "delayed"],
            Tampering::Hold => ["hold", "held"],
            Tampering::Release => ["release", "released"],
            Tampering::Duplicate => ["duplicate", "duplicated"],
            Tampering::Deliver => ["deliver", "delivered at once"],
        }
    }
}

/// What a step is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "`name` says it")]
pub enum StepSubject {
    Put,
    Delete,
    Merge,
    Get(ClientId),
    Siblings,
    PutFailed,
    PutTimedOut,
    GetFailed,
    Puts,
    Gets,
    Requests,

    Crash,
    Wipe,
    Corruption,
    DataLoss,
    ZoneDown,
    Partition,
    LinkFault,
    /// A fault of a machine, or else the end of one, with its keyword.
    Machine {
        name: &'static str,
        is_fault: bool,
    },
    /// Something is done to a message with this purpose.
    Message(Tampering, &'static str),
    /// A fault is set for a message that has not been sent.
    FutureMessage,
    /// A fault was meant for a message that is no longer sent at that time.
    NoEffect,

    Restart,
    ZoneUp,
    Heal,
    /// These of N, R and W change.
    Set(&'static str),
    Strict,
    Sloppy,
    Setting,
    Join,
    Leave,
    Remove,
    Replace,
    Tokens,
    StartGossip,
    StartRepair,
    Traffic,
    TrafficOff,
    Rejected,

    Fallback,
    Hint,
    Handoff,
    ReadRepair,
    RepairLost,
    TreesDiffer,
    AntiEntropy,
    Collection,
    Gossip,
    NewRing,
    KeysMove,
}

impl StepSubject {
    /// The mechanism that it belongs to.
    pub fn kind(self) -> StepKind {
        use StepSubject::*;
        match self {
            Put | Delete | Merge | Get(_) | Siblings | PutFailed | PutTimedOut | GetFailed
            | Puts | Gets | Requests => StepKind::Request,
            Message(Tampering::Release, _) | Machine { is_fault: false, .. } => StepKind::Command,
            Crash
            | Wipe
            | Corruption
            | DataLoss
            | ZoneDown
            | Partition
            | LinkFault
            | Machine { .. }
            | Message(..)
            | FutureMessage
            | NoEffect => StepKind::Fault,
            Restart | ZoneUp | Heal | Set(_) | Strict | Sloppy | Setting | Join | Leave
            | Remove | Replace | Tokens | StartGossip | StartRepair | TrafficOff | Rejected => {
                StepKind::Command
            }
            Traffic => StepKind::Traffic,
            Fallback | Hint => StepKind::Hint,
            Handoff => StepKind::Handoff,
            ReadRepair | RepairLost => StepKind::ReadRepair,
            TreesDiffer => StepKind::Comparison,
            AntiEntropy => StepKind::Repair,
            Collection => StepKind::Collection,
            Gossip => StepKind::Gossip,
            NewRing | KeysMove => StepKind::Rebalance,
        }
    }

    /// Whether two commands at one time do the same, and so are one step.
    pub(super) fn is_like(self, other: StepSubject) -> bool {
        match (self, other) {
            (StepSubject::Set(_), StepSubject::Set(_)) => true,
            (StepSubject::Message(one, _), StepSubject::Message(other, _)) => one == other,
            _ => self == other,
        }
    }

    /// Whether all requests of its step are gets.
    pub(super) fn only_reads(self) -> bool {
        matches!(
            self,
            StepSubject::Get(_)
                | StepSubject::Siblings
                | StepSubject::GetFailed
                | StepSubject::Gets
        )
    }

    /// The name on the time bar of a step with so many requests, or else with these nodes.
    pub(super) fn label(self, requests: usize, nodes: &[NodeId], names: Names<'_>) -> String {
        let name = self.name();
        match (self, nodes.len()) {
            (StepSubject::Get(client), _) => format!("{client} {name}"),
            (StepSubject::Puts | StepSubject::Gets | StepSubject::Requests, _) => {
                format!("{requests} {name}")
            }
            (StepSubject::Message(_, purpose), _) => format!("{name} {purpose}"),
            (StepSubject::Set(setting), _) => format!("{name} {setting}"),
            (_, count)
                if count == 0 || !matches!(self.kind(), StepKind::Fault | StepKind::Command) =>
            {
                name.into()
            }
            (_, 1..=MOST_NAMED) => {
                let names: Vec<String> = nodes.iter().map(|it| names.node(*it)).collect();
                format!("{name} {}", names.join(", "))
            }
            (_, count) => format!("{name} {count} nodes"),
        }
    }

    fn name(self) -> &'static str {
        use StepSubject::*;
        match self {
            Put => "put",
            Delete => "delete",
            Merge => "merge",
            Get(_) => "get",
            Siblings => "siblings",
            PutFailed => "put fails",
            PutTimedOut => "put timeout",
            GetFailed => "get fails",
            Puts => "puts",
            Gets => "gets",
            Requests => "requests",
            Crash => "crash",
            Wipe => "wipe",
            Corruption => "corrupt",
            DataLoss => "data loss",
            ZoneDown => "zone down",
            Partition => "partition",
            LinkFault => "link fault",
            Machine { name, .. } => name,
            Message(tampering, _) => tampering.words()[0],
            FutureMessage => "message",
            NoEffect => "no effect",
            Restart => "restart",
            ZoneUp => "zone up",
            Heal => "heal",
            Set(_) => "set",
            Strict => "strict",
            Sloppy => "sloppy",
            Setting => "setting",
            Join => "add",
            Leave => "leave",
            Remove => "remove",
            Replace => "replace",
            Tokens => "tokens",
            StartGossip | Gossip => "gossip",
            StartRepair => "repair",
            Traffic => "traffic",
            TrafficOff => "traffic off",
            Rejected => "rejected",
            Fallback => "fallback",
            Hint => "hint",
            Handoff => "handoff",
            ReadRepair => "read repair",
            RepairLost => "repair lost",
            TreesDiffer => "trees differ",
            AntiEntropy => "anti-entropy",
            Collection => "tombstone GC",
            NewRing => "new ring",
            KeysMove => "keys move",
        }
    }
}
