//! Every message between endpoints: one row of the table below each. The contents are defined in
//! `message/`, in a file for each conversation.

mod get;
mod gossip;
mod put;
mod reap;
mod refusal;
mod ring;
mod sync;
mod transfer;

use core::fmt;

use serde::{Deserialize, Serialize};

pub use get::{Get, GetOutcome, GetReply, NotMine, Read, ReadReply};
pub(crate) use gossip::Digest;
pub use gossip::News;
pub use put::{Hop, Put, PutOutcome, PutReply, Write, WriteAck};
pub(crate) use reap::{Reap, ReapVote};
pub use refusal::Refusal;
pub(crate) use ring::RingReply;
pub use sync::{Compare, Found, Hashes, Places, Scope};
pub(crate) use transfer::RangeOffer;

use crate::id::{Endpoint, Key, Poll, RequestId, Subject, Task};

/// Defines [`Message`] and [`MessageKind`] from rows of this form:
/// `Variant(name: Content) => "name in scripts", subject, key;`
macro_rules! messages {
    ($(
        $(#[$doc:meta])*
        $kind:ident($it:ident: $content:ty) => $name:literal, $subject:expr, $key:expr;
    )+) => {
        /// A message between two endpoints.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum Message {
            $($(#[$doc])* $kind($content),)+
        }

        /// The kind of a message, without its content.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        pub enum MessageKind {
            $($(#[$doc])* $kind,)+
        }

        impl MessageKind {
            /// Every kind.
            pub const ALL: [MessageKind; [$($name),+].len()] = [$(MessageKind::$kind),+];

            /// The name in scripts and transcripts.
            pub fn name(self) -> &'static str {
                match self {
                    $(MessageKind::$kind => $name,)+
                }
            }
        }

        impl Message {
            /// The kind.
            pub fn kind(&self) -> MessageKind {
                match self {
                    $(Message::$kind(_) => MessageKind::$kind,)+
                }
            }

            /// The request or task that the message belongs to.
            pub fn subject(&self) -> Subject {
                match self {
                    $(Message::$kind($it) => $subject.clone().into(),)+
                }
            }

            /// The key of a message that concerns one key.
            #[expect(unused_variables, reason = "some messages concern no key")]
            pub fn key(&self) -> Option<&Key> {
                match self {
                    $(Message::$kind($it) => $key,)+
                }
            }
        }
    };
}

messages! {
    /// A client writes, or a node forwards the write.
    Put(it: Put) => "put", it.request, Some(&it.key);
    /// The result of a write, to the client.
    PutReply(it: PutReply) => "put-reply", it.request, Some(&it.key);
    /// A client reads, or a node that is not a member forwards the read.
    Get(it: Get) => "get", it.request, Some(&it.key);
    /// The result of a read, to the client.
    GetReply(it: GetReply) => "get-reply", it.request, Some(&it.key);
    /// A forwarded request has arrived, and its receiver takes care of it.
    Taken(it: RequestId) => "taken", it, None;
    /// A replica is to merge these versions.
    Write(it: Write) => "write", it.subject, Some(&it.slot.key);
    /// A replica has stored what it was to merge.
    WriteAck(it: WriteAck) => "write-ack", it.subject, Some(&it.slot.key);
    /// A coordinator asks a replica for its versions.
    Read(it: Read) => "read", it.request, Some(&it.slot.key);
    /// A replica answers with its versions.
    ReadReply(it: ReadReply) => "read-reply", it.request, Some(&it.key);
    /// A heartbeat, or a question to a node that seems down.
    Ping(it: Task) => "ping", it, None;
    /// The answer to a ping.
    Pong(it: Task) => "pong", it, None;
    /// As a write, but the replica must not answer from its write buffer (6.1).
    DurableWrite(it: Write) => "durable-write", it.subject, Some(&it.slot.key);
    /// A replica has the versions in its write buffer. A crash would lose them (6.1).
    BufferedAck(it: WriteAck) => "buffered-ack", it.subject, Some(&it.slot.key);
    /// May this tombstone be erased? To every member.
    ReapQuery(it: Reap) => "reap-query", it.task, it.task.kind.key();
    /// The answer of a member.
    ReapVote(it: ReapVote) => "reap-vote", it.task, it.task.kind.key();
    /// A primary is to erase a tombstone.
    Reap(it: Reap) => "reap", it.task, it.task.kind.key();
    /// A node asks a peer for hashes of its Merkle trees (4.7).
    Compare(it: Compare) => "compare", it.task, None;
    /// The peer's hashes (4.7).
    Hashes(it: Hashes) => "hashes", it.task, None;
    /// A peer is to merge these versions and to send back what it has beyond them (4.7).
    Mend(it: Write) => "mend", it.subject, Some(&it.slot.key);
    /// A node was asked as an owner of a key that it does not own (4.9).
    NotMine(it: NotMine) => "not-mine", it.subject, Some(&it.slot.key);
    /// The hash of a node's membership history, to a random peer (4.8.1).
    Gossip(it: Digest) => "gossip", it.task, None;
    /// The whole membership history, to a peer whose history differs (4.8.1).
    History(it: News) => "history", it.task, None;
    /// An old owner offers ranges to a new owner (4.9).
    RangeOffer(it: RangeOffer) => "range-offer", it.task, None;
    /// The new owner wants them (4.9).
    RangeConfirm(it: RangeOffer) => "range-confirm", it.task, None;
    /// A client's library asks a node for its ring (6.4).
    RingPoll(it: Poll) => "ring-poll", it, None;
    /// The node's ring (6.4).
    RingReply(it: RingReply) => "ring-reply", it.poll, None;
    /// A client sends a write again under the same name.
    PutAgain(it: Put) => "put-again", it.request, Some(&it.key);
    /// A client sends a read again under the same name.
    GetAgain(it: Get) => "get-again", it.request, Some(&it.key);
}

impl MessageKind {
    /// Whether messages of this kind are sent all the time, also when nothing happens.
    pub fn is_background(self) -> bool {
        matches!(
            self,
            MessageKind::Ping
                | MessageKind::Pong
                | MessageKind::RingPoll
                | MessageKind::RingReply
                | MessageKind::Gossip
                | MessageKind::Compare
                | MessageKind::Hashes
                | MessageKind::ReapQuery
                | MessageKind::ReapVote
                | MessageKind::Reap
        )
    }
}

impl fmt::Display for MessageKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl Message {
    /// Marks a put or a get as a retry. Other messages are unchanged.
    pub fn again(self) -> Message {
        match self {
            Message::Put(put) => Message::PutAgain(put),
            Message::Get(get) => Message::GetAgain(get),
            other => other,
        }
    }

    /// The versions that a replica is to merge, in any message that carries some.
    pub fn as_write(&self) -> Option<&Write> {
        match self {
            Message::Write(write) | Message::DurableWrite(write) | Message::Mend(write) => {
                Some(write)
            }
            _ => None,
        }
    }

    /// Whether this is a request and not an answer.
    pub fn is_request(&self) -> bool {
        matches!(
            self,
            Message::Put(_)
                | Message::PutAgain(_)
                | Message::Get(_)
                | Message::GetAgain(_)
                | Message::Write(_)
                | Message::DurableWrite(_)
                | Message::Read(_)
                | Message::Ping(_)
                | Message::RingPoll(_)
                | Message::ReapQuery(_)
                | Message::Reap(_)
                | Message::Compare(_)
                | Message::Mend(_)
                | Message::Gossip(_)
                | Message::RangeOffer(_)
        )
    }

    /// Whether it belongs to routine work that no client waits for: failure detection,
    /// anti-entropy, tombstones.
    pub fn is_background(&self) -> bool {
        self.kind().is_background() || self.subject().is_repair()
    }
}

/// The name of one message of a run. The simulator draws the fate of a message from its name, and
/// commands refer to it. It depends on nothing else that happens, so a change elsewhere in the run
/// renames no message. It needs no attempt counter, because a request or background task sends
/// each kind of message to a node at most once.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct MessageName {
    /// The request or task that it belongs to.
    pub subject: Subject,
    /// Its kind.
    pub kind: MessageKind,
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
}

impl fmt::Display for MessageName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {} {}", self.kind, self.subject, self.from, self.to)
    }
}
