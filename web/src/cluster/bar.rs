//! Which controls an embed has in its row of actions. All others are under More.

use dynamo_session::selection::topic::Topic;
use yew::prelude::*;

use crate::kit::hooks::use_media;
use crate::platform::controls::Control;

/// The row of actions. It has the first experiment of its mode.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Bar {
    pub topic: Topic,
    pub width: Width,
    /// Whether it has the tokens of All keys in place of the faults.
    pub has_tokens: bool,
}

/// What the row of One key has room for. Each includes those above it.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub(crate) enum Width {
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

impl Piece {
    /// The control that brings it into a widget.
    pub(crate) fn control(self) -> Control {
        match self {
            Piece::Client => Control::Client,
            Piece::Key => Control::Key,
            Piece::Value | Piece::Put => Control::Put,
            Piece::Get => Control::Get,
            Piece::Delete => Control::Delete,
        }
    }
}

/// A button of the group "Break it".
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum FaultButton {
    Crash,
    Restart,
    Partition,
    Conflict,
}

/// What the window has room for.
#[hook]
pub(crate) fn use_width() -> Width {
    let has_key = use_media("(width >= 52rem)");
    let has_conflict = use_media("(width >= 44rem)");
    let has_fields = use_media("(width >= 36rem)");
    if has_key {
        Width::Key
    } else if has_conflict {
        Width::Conflict
    } else if has_fields {
        Width::Fields
    } else {
        Width::Buttons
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
    pub(crate) fn has_fault(self, fault: FaultButton) -> bool {
        match (self.topic, fault) {
            _ if self.has_tokens => false,
            (Topic::Merkle, _) => false,
            (topic, FaultButton::Conflict) => {
                topic == Topic::OneKey && self.width >= Width::Conflict
            }
            (Topic::AllKeys | Topic::Gossip, FaultButton::Partition) => self.width >= Width::Fields,
            _ => true,
        }
    }
}
