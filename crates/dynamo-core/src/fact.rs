//! The decisions of a node, for people and scripts that follow a run. They have no effect.

use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use crate::config::CoordinatorChoice;
use crate::id::{Key, NodeId, RequestId, Slot, Subject};
use crate::membership::{BadChange, Change};
use crate::message::Refusal;
use crate::quorum::Strictness;
use crate::ring::Replica;
use crate::time::Duration;

/// How an exchange of anti-entropy ended (4.7).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ExchangeEnd {
    /// Both nodes have the same versions of all keys that they share.
    Agreed,
    /// The peer stopped answering.
    Silent,
    /// The peer's trees are for another ring or another N.
    OtherScope,
}

impl fmt::Display for ExchangeEnd {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            ExchangeEnd::Agreed => "agreed",
            ExchangeEnd::Silent => "silent",
            ExchangeEnd::OtherScope => "other-scope",
        })
    }
}

/// How much a fact matters to a reader.
#[derive(PartialEq)]
enum Weight {
    /// Routine work that no client waits for.
    Background,
    Ordinary,
    /// A request failed, or data is lost or missing somewhere.
    Setback,
}

/// Defines [`Fact`] from rows of this form:
/// `Variant { field: Type } => "name", "section of the paper", [fields in scripts], Weight;`
///
/// A field in scripts is `field` itself or `name: value`. A last one behind a semicolon is an
/// `Option`. A weight that is left out is ordinary, and what is ours alone has the section "".
macro_rules! facts {
    ($(
        $(#[$doc:meta])*
        $fact:ident $({ $($field:ident: $type:ty),+ })?
        => $name:literal, $section:expr,
        [$($shown:ident $(: $value:expr)?),* $(; $maybe:ident: $option:expr)?]
        $(, $weight:expr)?;
    )+) => {
        /// A decision of a node, and its reason. Its name and fields are stable: scripts can wait
        /// for them.
        #[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        #[expect(missing_docs, reason = "the fields are explained with their fact")]
        pub enum Fact {
            $($(#[$doc])* $fact $({ $($field: $type),+ })?,)+
        }

        #[allow(unused_mut, unused_variables, reason = "no fact uses all that others do")]
        impl Fact {
            /// Every name.
            pub const NAMES: [&'static str; [$($name),+].len()] = [$($name),+];

            /// The name in scripts: `hint-kept`.
            pub fn name(&self) -> &'static str {
                match self {
                    $(Fact::$fact $({ $($field),+ })? => $name,)+
                }
            }

            /// The section of the paper; empty if the paper has nothing of the kind.
            pub fn section(&self) -> &'static str {
                match self {
                    $(Fact::$fact $({ $($field),+ })? => $section,)+
                }
            }

            fn weight(&self) -> Weight {
                match self {
                    $(Fact::$fact $({ $($field),+ })? => facts!(@weight $($weight)?),)+
                }
            }

            /// The names of the [`fields`](Fact::fields) of the fact with this name.
            pub fn field_names(fact: &str) -> &'static [&'static str] {
                match fact {
                    $($name => &[$(stringify!($shown),)* $(stringify!($maybe))?],)+
                    _ => &[],
                }
            }

            /// The fields that a script can ask for, as `name=value`. A script can also ask for
            /// `by`, the node that decided.
            pub fn fields(&self) -> Vec<(&'static str, String)> {
                match self {
                    $(Fact::$fact $({ $($field),+ })? => {
                        let mut fields = vec![$(
                            (stringify!($shown), facts!(@value $shown $(: $value)?).to_string())
                        ),*];
                        $(fields.extend($option.map(|it| (stringify!($maybe), it.to_string())));)?
                        fields
                    })+
                }
            }
        }
    };
    (@weight) => { Weight::Ordinary };
    (@weight $weight:expr) => { $weight };
    (@value $field:ident) => { $field };
    (@value $name:ident: $value:expr) => { $value };
}

facts! {
    /// This node coordinates the request, with these replicas.
    Coordinates {
        request: RequestId, key: Key, replicas: Vec<Replica>, needed: u8, strictness: Strictness
    } => "coordinates", "4.5", [request, key, needed, mode: strictness];

    /// This node forwards the request, once: it is not a member, or not in the key's preference
    /// list for a write.
    Forwarded { request: RequestId, to: NodeId } => "hands-on", "4.5", [request, to];

    /// The node has this request already and ignores the copy.
    DuplicateIgnored { request: RequestId } => "knows-already", "4.5", [request];

    /// The request is refused. No other node was asked.
    RequestRejected { request: RequestId, why: Refusal }
        => "refuses", "4.5", [request], Weight::Setback;

    /// R or W replicas have answered.
    QuorumMet { request: RequestId, answers: u8 } => "quorum-met", "4.5", [request, answers];

    /// The deadline has passed with fewer than R or W answers.
    QuorumMissed { request: RequestId, answers: u8, needed: u8 }
        => "quorum-missed", "4.5", [request, answers], Weight::Setback;

    /// A replica answered after the client had its answer.
    LateResponse { request: RequestId, from: NodeId } => "late-answer", "4.5", [request, from];

    /// The write is over and neither this primary nor a fallback has acknowledged it. The primary
    /// may lack the write until a read or anti-entropy repairs it.
    WriteMissed { request: RequestId, key: Key, primary: NodeId }
        => "leaves-behind", "4.6", [request, key, node: primary], Weight::Setback;

    /// This node suspects another that did not answer `because`.
    Suspected { node: NodeId, because: Subject } => "seems-down", "4.8.3", [node];

    /// A suspected node has answered.
    SuspicionCleared { node: NodeId } => "seems-up", "4.8.3", [node];

    /// A fallback takes the place of a primary that seems down.
    FallbackChosen { request: RequestId, fallback: NodeId, missing: NodeId }
        => "stands-in", "4.6", [request, node: fallback, for: missing];

    /// This node keeps a hint: a replica for another node.
    HintKept { owner: NodeId, key: Key } => "hint-kept", "4.6", [for: owner, key];

    /// This node sends a hint to its owner.
    HintSent { owner: NodeId, key: Key } => "hint-offered", "4.6", [for: owner, key];

    /// The owner has acknowledged its hint, so the hint may be deleted.
    HintDelivered { owner: NodeId, key: Key } => "hint-delivered", "4.6", [for: owner, key];

    /// A delivered hint is deleted.
    HintDeleted { owner: NodeId, key: Key } => "hint-forgotten", "4.6", [for: owner, key];

    /// A hint got another write while it was being delivered. It stays and is sent again.
    HintUpdated { owner: NodeId, key: Key } => "hint-grew", "4.6", [for: owner, key];

    /// A read found concurrent versions. The client gets all of them.
    Conflict { request: RequestId, siblings: u32 } => "conflict", "4.4", [request, siblings];

    /// A replica lacks versions that a read returned, and the coordinator sends them.
    ReadRepair { request: RequestId, key: Key, node: NodeId }
        => "read-repair", "5", [request, key, node];

    /// This replica must store a write on its disk before it answers, while others may buffer it.
    DurableWriteRequested { request: RequestId, node: NodeId } => "asks-durably", "6.1", [request, node];

    /// The write buffer is on the disk. It had this many slots.
    BufferFlushed { entries: u32 } => "buffer-flushed", "6.1", [entries];

    /// A vector clock was full, so its oldest pair is dropped.
    ClockTruncated { request: RequestId, node: NodeId, counter: u64 }
        => "clock-truncated", "4.4", [request, node];

    /// Last write wins: this write is dropped, since the node has one with a later timestamp.
    WriteDiscarded { request: RequestId } => "overruled", "4.4", [request], Weight::Setback;

    /// A tombstone is not erased yet, since `node` does not agree or does not answer.
    TombstoneRetained { key: Key, node: NodeId } => "tombstone-stays", "", [key, node];

    /// A tombstone is erased here. No node has any version that it deletes.
    TombstoneCollected { key: Key } => "tombstone-reaped", "", [key];

    /// Clients wait too long, so background work gets only this many slices a second.
    BackgroundThrottled { slices: u16 } => "background-slows", "6.5", [slices];

    /// Clients are served fast enough, so background work gets this many slices a second.
    BackgroundRecovers { slices: u16 } => "background-recovers", "6.5", [slices];

    /// This node has learnt of a membership change.
    ChangeHeard { change: Change }
        => "change-heard", "4.8.1", [change: change.word(); node: change.node()];

    /// All members know the change, so its data may move.
    ChangeAgreed { change: Change }
        => "change-agreed", "4.8.1", [change: change.word(); node: change.node()];

    /// The change is in effect: this node uses the new ring, which has this epoch.
    ChangeInEffect { change: Change, epoch: u32 }
        => "change-in-effect", "4.8.1", [change: change.word(); node: change.node()];

    /// An administrator ordered a change that is not possible.
    ChangeRefused { change: Change, why: BadChange }
        => "change-refused", "4.8.1", [change: change.word(); node: change.node()];

    /// This node offers a new owner the ranges that it is to get.
    RangesOffered { to: NodeId, ranges: u32 } => "ranges-offered", "4.9", [to];

    /// This node wants the ranges of an old owner (the paper's "confirmation round").
    RangesConfirmed { from: NodeId, ranges: u32 } => "ranges-confirmed", "4.9", [from];

    /// The new owners have all keys of this node's old ranges.
    RangesTransferred { keys: u32 } => "ranges-given", "4.9", [keys];

    /// This node was asked as an owner of a key that it does not own.
    NotAReplica { subject: Subject, key: Key } => "not-mine", "4.9", [key];

    /// A misplaced replica is deleted here, since all owners have it.
    ReplicaDropped { key: Key } => "replica-dropped", "4.9", [key];

    /// The owner of a hint does not own the key any more, so the hint goes to the owners.
    HintRerouted { owner: NodeId, key: Key } => "hint-rerouted", "4.9", [for: owner, key];

    /// This node has left the ring and has no data any more.
    Decommissioned => "emptied", "4.9", [];

    /// A bad sector has destroyed this slot. The slot is empty until it is repaired.
    SectorCorrupted { slot: Slot } => "sector-broken", "5", [key: slot.key], Weight::Setback;

    /// The Merkle trees are built from the disk, with this many keys in all.
    TreesBuilt { keys: u32 } => "trees-built", "4.7", [keys], Weight::Background;

    /// This node begins to compare its trees with a peer's, over the ranges that both replicate and
    /// in which this node has keys.
    AntiEntropyStarted { with: NodeId, ranges: u32 }
        => "exchange-begun", "4.7", [with, ranges], Weight::Background;

    /// Both nodes now have the same versions of a key that differed.
    KeyRepaired { key: Key, with: NodeId } => "key-repaired", "4.7", [key, with];

    /// An exchange is over: the keys that differed, and the hashes and bytes that both sides sent,
    /// acknowledgements left out.
    AntiEntropyEnded { with: NodeId, end: ExchangeEnd, keys: u32, hashes: u32, bytes: u32 }
        => "exchange-ended", "4.7", [with, end, keys, hashes],
        if *end == ExchangeEnd::Agreed && *keys == 0 {
            Weight::Background
        } else {
            Weight::Ordinary
        };

    /// This node leaves a write to another node of the preference list, by this rule.
    CoordinatorChosen { request: RequestId, to: NodeId, choice: CoordinatorChoice }
        => "chooses", if *choice == CoordinatorChoice::Fastest { "5" } else { "4.5" },
        [request, to, choice];

    /// A read ends with "not found", since this many replicas have nothing.
    NotFound { request: RequestId, places: u8 }
        => "nothing-there", "4.5", [request, places];

    /// A read fails before its deadline, since fewer than R replicas can still have something.
    QuorumUnreachable { request: RequestId, answers: u8, needed: u8 }
        => "out-of-reach", "5", [request, answers], Weight::Setback;

    /// A client's library sends a write directly to a node that may coordinate it.
    ClientRouted { request: RequestId, to: NodeId } => "drives", "6.4", [request, to];

    /// A client's library has got a ring of this epoch.
    RingReceived { from: NodeId, epoch: u32 } => "learns-ring", "6.4", [from, epoch];

    /// This node has coordinated the write before, and repeats its answer.
    ResponseResent { request: RequestId } => "answers-again", "4.5", [request];

    /// Phi, in thousandths, has crossed the threshold: the node was silent for too long, compared
    /// with the mean time between its heartbeats.
    PhiCrossed { node: NodeId, phi: u64, mean: Duration } => "phi-crossed", "4.8.3", [node];

    /// The disk is full. The write is not stored and its sender gets no answer.
    DiskFull => "no-room", "5", [], Weight::Setback;
    /// This node has started on an empty disk, and serves nothing until it has the ring.
    FetchesRing => "fetches-ring", "", [];
    /// It has fetched the ring, which has this epoch.
    RingFetched { epoch: u32 } => "ring-fetched", "", [epoch];
    /// A former member does not vote on tombstones, so the cluster gives up its data.
    Fences { node: NodeId } => "fences", "", [node];
    /// This node is fenced and discards what it stores of a key.
    Discards { key: Key } => "discards", "", [key], Weight::Setback;
    /// This node has discarded all its data and is no longer fenced.
    FenceLifted => "fence-lifted", "", [];
    /// A manual repair begins, with this many other replicas.
    RepairStarted { peers: u32 } => "repair-begun", "", [];
    /// It is over, and found this many differences. `failed` is a node that it could not repair.
    RepairEnded { keys: u32, failed: Option<NodeId> } => "repair-ended", "", [keys; failed: failed],
        if failed.is_some() { Weight::Setback } else { Weight::Ordinary };
}

impl Fact {
    /// Whether it only reports routine work: trees are built, compared and equal.
    pub fn is_background(&self) -> bool {
        self.weight() == Weight::Background
    }

    /// Whether a request failed, or data is lost or missing somewhere.
    pub fn is_setback(&self) -> bool {
        self.weight() == Weight::Setback
    }
}
