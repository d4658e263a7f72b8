//! Which controls an embed has in its row of actions. All others are under More.

use dynamo_session::selection::topic::Topic;

use crate::kit::hooks::use_media;
use crate::kit::prelude::*;

/// The row of actions. It has the first experiment of its mode.
#[derive(Clone, Copy, PartialEq)]
pub struct Bar {
    pub topic: Topic,
    pub width: Width,
}

/// What the row of One key has room for. Each includes those above it.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub enum Width {
    Buttons,
    Fields,
    Conflict,
    Key,
}

/// A field or a button of the request form.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Piece {
    Client,
    Key,
    Value,
    Put,
    Get,
    Delete,
}

/// A button of the group "Break it".
#[derive(Clone, Copy, PartialEq)]
pub enum Fault {
    Crash,
    Restart,
    Partition,
    Conflict,
}

/// The width of the window, given whether it has room for the client and the value.
#[hook]
pub fn use_width(has_fields: bool) -> Width {
    match (use_media("(width >= 52rem)"), use_media("(width >= 44rem)")) {
        (true, _) => Width::Key,
        (_, true) => Width::Conflict,
        _ if has_fields => Width::Fields,
        _ => Width::Buttons,
    }
}

impl Bar {
    /// Whether it has this part of the request form.
    pub(crate) fn has_piece(self, piece: Piece) -> bool {
        let is_roomy = self.width >= Width::Fields;
        match (self.topic, piece) {
            (Topic::OneKey, Piece::Put | Piece::Get) | (Topic::Gossip, Piece::Put) => true,
            (Topic::OneKey, Piece::Client | Piece::Value) => is_roomy,
            (Topic::OneKey, Piece::Key) => self.width == Width::Key,
            (Topic::Gossip, Piece::Get) => is_roomy,
            (Topic::AllKeys, Piece::Put | Piece::Get) => self.width >= Width::Conflict,
            _ => false,
        }
    }

    /// Whether it has this fault.
    pub fn has_fault(self, fault: Fault) -> bool {
        match (self.topic, fault) {
            (Topic::Merkle, _) => false,
            (topic, Fault::Conflict) => topic == Topic::OneKey && self.width >= Width::Conflict,
            (Topic::AllKeys | Topic::Gossip, Fault::Partition) => self.width >= Width::Fields,
            _ => true,
        }
    }
}
