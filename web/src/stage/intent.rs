//! Decides what a press on the stage asks for. It needs no browser.

use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_core::Key;
use dynamo_scene::shape::Touch;
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::trace::hold;
use dynamo_sim::Command;

use super::pointer::Button;

/// What a press asks for.
#[derive(Debug, PartialEq)]
pub(crate) enum Intent {
    Select(Pick),
    Deselect,
    /// Makes this the key that the picture is about.
    Focus(Key),
    Give(Command),
    /// Switches between the magnified ring and the true one.
    ToggleScale,
    /// Lists the nodes that are dots.
    ListNodes,
    /// Gives each node one token.
    OneToken,
    /// Presses Merge, if that is offered.
    Merge,
}

impl Intent {
    /// The intent of a press on an item, or on one of its buttons. Without either, the press was on
    /// empty space. A button whose message has moved on asks for nothing.
    pub(crate) fn of(
        sight: &RingData,
        touch: Option<Touch>,
        button: Option<Button>,
    ) -> Option<Intent> {
        let view = &sight.view;
        Some(match (touch, button) {
            (_, Some(Button::Scale)) => Intent::ToggleScale,
            (_, Some(Button::MoreNodes)) => Intent::ListNodes,
            (_, Some(Button::OneToken)) => Intent::OneToken,
            (_, Some(Button::Conflict)) => Intent::Merge,
            (Some(Touch::Pick(Pick::Node(node))), Some(Button::Power)) => {
                let is_up = view.nodes.get(&node).is_some_and(|node| node.is_up());
                Intent::Give(if is_up { Command::Crash(node) } else { Command::Restart(node) })
            }
            (Some(Touch::Pick(Pick::Message(id))), Some(Button::Release)) => {
                Intent::Give(hold::release(view, id)?)
            }
            (Some(Touch::Pick(Pick::Message(id))), Some(Button::GetThrough)) => {
                let (_, get) = hold::overtaking_get(view, id)?;
                Intent::Give(get)
            }
            (Some(Touch::Pick(Pick::Key(key))), _) if !is_followed(sight, &key) => {
                Intent::Focus(key)
            }
            (Some(Touch::Pick(pick)), _) => Intent::Select(pick),
            (Some(Touch::Heal), _) => Intent::Give(Command::Heal),
            (None, _) => Intent::Deselect,
        })
    }
}

/// Whether the picture is about this key already, so that a press opens its inspector.
fn is_followed(sight: &RingData, key: &Key) -> bool {
    sight.mode == Mode::Key && sight.focus.as_ref() == Some(key)
}
