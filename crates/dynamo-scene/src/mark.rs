//! How a message looks, on the ring and in the ladder. What carries versions is a square, as a
//! stored copy is; anything else is a small disc with a sign: a question, yes, no. The talk that
//! goes on for ever is a dot.

use dynamo_analysis::messages::hint_owner;
use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::message::{GetOutcome, MessageKind, PutOutcome};
use dynamo_core::{Message, NodeId};

use crate::shape::{Point, Shape, number, place};

/// The outline of a kind of message.
pub(crate) fn outline(kind: MessageKind, at: Point, half: f64) -> Shape {
    match kind {
        MessageKind::Put
        | MessageKind::PutAgain
        | MessageKind::Write
        | MessageKind::DurableWrite
        | MessageKind::Mend
        | MessageKind::ReadReply
        | MessageKind::GetReply => {
            Shape::Rectangle { at, width: half * 2.0, height: half * 2.0, corner: half * 0.45 }
        }
        MessageKind::Taken => Shape::Circle { at, radius: half * 0.5 },
        _ if kind.is_background() => Shape::Circle { at, radius: half * 0.5 },
        _ => Shape::Circle { at, radius: half },
    }
}

/// The sign in a message, as path commands, and its tone.
pub(crate) fn sign(message: &Message, at: Point, half: f64) -> Option<(&'static str, String)> {
    match message {
        Message::Get(_) | Message::GetAgain(_) | Message::Read(_) | Message::RangeOffer(_) => {
            Some(("ask", question(at, half)))
        }
        Message::WriteAck(_) | Message::RangeConfirm(_) => Some(("good", tick(at, half))),
        // Kept where a crash loses it.
        Message::BufferedAck(_) => Some(("warn", tick(at, half))),
        Message::NotMine(_) => Some(("bad", cross(at, half * 0.4))),
        Message::PutReply(reply) => Some(match reply.outcome {
            PutOutcome::Stored(_) => ("good", tick(at, half)),
            PutOutcome::Failed(_) => ("bad", cross(at, half * 0.4)),
            PutOutcome::Unknown { .. } => ("warn", question(at, half)),
        }),
        Message::GetReply(reply) => match reply.outcome {
            GetOutcome::Found { .. } => None,
            GetOutcome::Failed(_) => Some(("bad", cross(at, half * 0.4))),
        },
        // `taken` has no check mark, because nothing is stored yet.
        Message::Taken(_)
        | Message::Put(_)
        | Message::PutAgain(_)
        | Message::Write(_)
        | Message::DurableWrite(_)
        | Message::ReadReply(_)
        | Message::Mend(_)
        | Message::Compare(_)
        | Message::Hashes(_)
        | Message::Ping(_)
        | Message::Pong(_)
        | Message::RingPoll(_)
        | Message::RingReply(_)
        | Message::ReapQuery(_)
        | Message::ReapVote(_)
        | Message::Reap(_)
        | Message::Gossip(_)
        | Message::History(_) => None,
    }
}

/// A check mark, as path commands.
pub(crate) fn tick(at: Point, half: f64) -> String {
    let arm = |x: f64, y: f64| place(at.shifted(x * half, y * half));
    format!("M{}L{}L{}", arm(-0.42, 0.02), arm(-0.1, 0.36), arm(0.45, -0.32))
}

/// A cross, as path commands.
pub(crate) fn cross(at: Point, half: f64) -> String {
    let arm = |x: f64, y: f64| place(at.shifted(x * half, y * half));
    format!("M{}L{}M{}L{}", arm(-1.0, -1.0), arm(1.0, 1.0), arm(-1.0, 1.0), arm(1.0, -1.0))
}

/// A question mark, as path commands.
pub(crate) fn question(at: Point, half: f64) -> String {
    let r = number(half * 0.32);
    format!(
        "M{}A{r} {r} 0 1 1 {}L{}M{}v0.1",
        place(at.shifted(-half * 0.32, -half * 0.3)),
        place(at.shifted(0.0, half * 0.05)),
        place(at.shifted(0.0, half * 0.2)),
        place(at.shifted(0.0, half * 0.62)),
    )
}

/// Its [`hint_owner`] without range transfers, which the stage draws as ordinary writes.
pub(crate) fn drawn_hint(message: &Message) -> Option<NodeId> {
    match &message.as_write()?.subject {
        Subject::Task(task)
            if matches!(task.kind, TaskKind::Transfer { .. } | TaskKind::Return { .. }) =>
        {
            None
        }
        _ => hint_owner(message),
    }
}
