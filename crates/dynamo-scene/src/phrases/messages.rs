//! Messages in words: what each kind is for, what one carries, why it did not arrive.

use dynamo_core::message::Hop;
use dynamo_core::{Message, MessageKind, MessageName, Store, Subject, TaskKind};
use dynamo_sim::script::Quoted;
use dynamo_sim::trace::Loss;
use dynamo_words as say;

use super::Names;
use crate::letters::Letters;

/// What a kind of message is called and what it is for.
pub struct KindWords {
    /// Its name, as in scripts.
    pub name: &'static str,
    /// What it is for.
    pub sentence: &'static str,
    /// The section of the paper; empty if it is ours.
    pub section: &'static str,
}

/// The words for a kind of message.
pub fn kind(kind: MessageKind) -> KindWords {
    let (sentence, section) = match kind {
        MessageKind::Put => (say::message::PUT, "5"),
        MessageKind::PutReply => (say::message::PUT_REPLY, "4.5"),
        MessageKind::Get => (say::message::GET, "5"),
        MessageKind::GetReply => (say::message::GET_REPLY, "4.4"),
        MessageKind::Taken => (say::message::TAKEN, ""),
        MessageKind::Write => (say::message::WRITE, "4.5"),
        MessageKind::WriteAck => (say::message::WRITE_ACK, "4.5"),
        MessageKind::Read => (say::message::READ, "4.5"),
        MessageKind::ReadReply => (say::message::READ_REPLY, "4.5"),
        MessageKind::Ping => (say::message::PING, "4.8.3"),
        MessageKind::NotMine => (say::message::NOT_MINE, "4.9"),
        MessageKind::Gossip => (say::message::GOSSIP, "4.8.1"),
        MessageKind::History => (say::message::HISTORY, "4.8.1"),
        MessageKind::RangeOffer => (say::message::RANGE_OFFER, "4.9"),
        MessageKind::RangeConfirm => (say::message::RANGE_CONFIRM, "4.9"),
        MessageKind::Pong => (say::message::PONG, "4.8.3"),
        MessageKind::ReapQuery => (say::message::REAP_QUERY, ""),
        MessageKind::ReapVote => (say::message::REAP_VOTE, ""),
        MessageKind::Reap => (say::message::REAP, ""),
        MessageKind::DurableWrite => (say::message::DURABLE_WRITE, "6.1"),
        MessageKind::PutAgain => (say::message::PUT_AGAIN, "4.5"),
        MessageKind::GetAgain => (say::message::GET_AGAIN, "4.5"),
        MessageKind::RingPoll => (say::message::RING_POLL, "6.4"),
        MessageKind::RingReply => (say::message::RING_REPLY, "6.4"),
        MessageKind::BufferedAck => (say::message::BUFFERED_ACK, "6.1"),
        MessageKind::Compare => (say::message::COMPARE, "4.7"),
        MessageKind::Hashes => (say::message::HASHES, "4.7"),
        MessageKind::Mend => (say::message::MEND, "4.7"),
    };
    KindWords { name: kind.name(), sentence, section }
}

/// What a message is, in one or two words. `of_get` says whether it belongs to a client's get,
/// because only that distinguishes a read repair from the write of a put.
#[doc(hidden)]
pub fn label(message: &Message, of_get: bool) -> &'static str {
    use say::narration as text;
    match message {
        Message::Put(put) | Message::PutAgain(put) if put.hop != Hop::Direct => text::FORWARD,
        Message::Put(put) if put.value.is_none() => text::DELETE,
        Message::Put(_) => text::PUT,
        Message::Get(_) => text::GET,
        Message::PutAgain(_) | Message::GetAgain(_) => text::RETRY,
        Message::PutReply(_) | Message::GetReply(_) => text::RESPONSE,
        Message::Taken(_) => "will coordinate",
        Message::RangeConfirm(_) => text::ACCEPTED,
        Message::Write(write) | Message::DurableWrite(write) => match &write.subject {
            Subject::Task(task) => match task.kind {
                TaskKind::Handoff { .. } => text::HANDOFF,
                TaskKind::Repair { .. } => text::REPAIR,
                _ => text::TRANSFER,
            },
            _ if of_get => text::READ_REPAIR,
            _ if write.slot.store != Store::Main => text::HINT,
            _ if message.kind() == MessageKind::DurableWrite => text::DURABLE_WRITE,
            _ => text::WRITE,
        },
        Message::WriteAck(_) => text::ACK,
        Message::BufferedAck(_) => text::BUFFERED_ACK,
        Message::Read(_) => text::READ,
        Message::ReadReply(_) => text::REPLY,
        Message::Mend(_) => text::REPAIR,
        Message::NotMine(_) => text::REJECTED,
        Message::Ping(_) => text::PING,
        Message::Pong(_) => text::PONG,
        Message::Gossip(_) => text::GOSSIP,
        Message::History(_) => text::MEMBERSHIP,
        Message::RangeOffer(_) => text::RANGE_OFFER,
        Message::RingPoll(_) => text::RING_POLL,
        Message::RingReply(_) => text::RING,
        Message::Compare(_) => text::COMPARE,
        Message::Hashes(_) => text::HASHES,
        Message::ReapQuery(_) => text::GC_QUERY,
        Message::ReapVote(_) => text::GC_VOTE,
        Message::Reap(_) => text::GC,
    }
}

/// A message in a few words.
pub(crate) fn message_title(
    name: &MessageName,
    message: &Message,
    is_copy: bool,
    letters: &Letters,
    names: Names<'_>,
) -> String {
    let what = kind(name.kind).name;
    let about = match (message, message.key()) {
        (Message::Put(put), _) => match &put.value {
            Some(value) => format!(" {} = {}", put.key, Quoted(value.as_str())),
            None => say::flight::to_be_deleted(&put.key),
        },
        (_, Some(key)) => format!(" {key}"),
        (_, None) => String::new(),
    };
    let with = match &names.versions(letters, &letters.carried(message))[..] {
        [] => String::new(),
        carried => say::flight::with(carried.join(" ")),
    };
    let message =
        say::flight::message(what, about, with, names.endpoint(name.from), names.endpoint(name.to));
    if is_copy { say::flight::copy(message) } else { message }
}

/// Why a message did not arrive.
pub fn loss(why: Loss) -> &'static str {
    match why {
        Loss::Dropped => say::loss::DROPPED,
        Loss::Taken => say::loss::TAKEN,
        Loss::Cut => say::loss::CUT,
        Loss::ReceiverDown => say::loss::RECEIVER_DOWN,
        Loss::Corrupt => say::loss::CORRUPT,
        Loss::Overflow => say::loss::OVERFLOW,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_of_message_has_a_sentence() {
        for each in MessageKind::ALL {
            assert!(kind(each).sentence.ends_with(['.', '?', '”']), "{each}");
            assert_eq!(kind(each).name, each.name());
        }
    }
}
