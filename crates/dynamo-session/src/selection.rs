//! The selection: the mode, the key and the view that the user is looking at.

pub mod arrangement;
pub mod opening;
pub mod step_view;
pub mod topic;

use std::collections::BTreeMap;

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_analysis::pick::Pick;
use dynamo_core::{ClientId, Key, NodeId};
use dynamo_explain::steps::RunStep;
use dynamo_lab::health::period::Period;
use dynamo_sim::Moment;

use crate::selection::arrangement::Arrangement;
use crate::trace::shared::Viewer;

/// What is selected and highlighted. What is open over it is in [`crate::overlays::Overlays`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Selection {
    /// What the stage is about.
    pub mode: Mode,
    /// The focused key.
    pub focus: Option<Key>,
    /// The user's key, while Merkle has focused another one.
    pub(super) own_key: Option<Key>,
    /// When the user last chose Gossip.
    pub entered: Moment,
    /// Whether the focused key has been typed since the last command.
    pub is_typed: bool,
    /// The key that the user last typed. A new cluster begins with it.
    pub(super) typed_key: Option<Key>,
    /// The selected node, client, key, message or request.
    pub pick: Option<Pick>,
    /// The client of the request form, whose reach All keys shows.
    pub client: Option<ClientId>,
    /// What the text under the pointer refers to. The ring highlights it.
    pub lit: Option<Pick>,
    /// The node whose local view the ring shows. Without one, it shows the actual state.
    pub viewed_node: Option<NodeId>,
    /// The live view that the user, a lesson or a link has chosen.
    pub view: Option<Tab>,
    /// Whether the view or the diagram takes the stage, if the user has chosen.
    pub enlarged: Option<bool>,
    /// Whether the user prefers the true ring to a magnified one.
    pub is_to_scale: bool,
    /// Whether a click on the ring marks nodes and clients for a partition.
    pub cutting: bool,
    /// What has been typed into the fields of a workload and is not applied yet, by their names.
    pub traffic: BTreeMap<&'static str, String>,
    /// The period whose requests are counted, if the user or a link has chosen one.
    pub period: Option<Period>,
}

impl Selection {
    /// A mode and a key, with nothing selected.
    pub fn of(mode: Mode, focus: Option<Key>) -> Self {
        Selection { mode, focus, ..Selection::default() }
    }

    /// Shows the versions of a key, in One key.
    pub(super) fn show_key(&mut self, key: Key) {
        self.show_mode(Mode::Key);
        self.focus = Some(key);
        self.own_key = None;
    }

    /// Focuses a key as it is typed, in any mode.
    pub(super) fn type_key(&mut self, key: Key) {
        self.pick.take_if(|pick| matches!(pick, Pick::Key(_)));
        self.typed_key = Some(key.clone());
        self.focus = Some(key);
        self.own_key = None;
        self.is_typed = true;
    }

    /// Focuses the key of a step. One key draws only that key, and All keys highlights it.
    pub(super) fn focus_key_of(&mut self, step: &RunStep) {
        if self.mode != Mode::Gossip && step.key.is_some() && step.key != self.focus {
            self.focus = step.key.clone();
            self.is_typed = false;
        }
    }

    /// Shows the local view of a node, or the actual state.
    pub(super) fn view_from(&mut self, node: Option<NodeId>) {
        if node.is_some() {
            self.show_mode(Mode::Key);
        }
        self.viewed_node = node;
    }

    /// What All keys and Gossip need to know of the selection.
    pub fn viewer(&self) -> Viewer {
        Viewer { client: self.client, entered: self.entered }
    }

    /// The mode and the view.
    pub fn arrangement(&self) -> Arrangement {
        Arrangement { mode: self.mode, view: self.view, enlarged: self.enlarged }
    }

    pub(super) fn show(&mut self, arrangement: Arrangement) {
        self.show_mode(arrangement.mode);
        self.view = arrangement.view;
        self.enlarged = arrangement.enlarged;
    }

    /// Changes the mode, and drops what only another mode can show.
    pub(super) fn show_mode(&mut self, mode: Mode) {
        if mode == self.mode {
            return;
        }
        self.mode = mode;
        self.pick.take_if(|pick| !matches!(pick, Pick::Node(_)));
        self.viewed_node = None;
        self.is_typed = false;
        self.view = self.view.map(|view| view.in_mode(mode));
    }

    /// Drops a selected or highlighted message, whose ID is valid in one run only. Nodes, keys and
    /// requests are the same in any run.
    pub(super) fn forget_messages(&mut self) {
        self.pick.take_if(|pick| matches!(pick, Pick::Message(_)));
        self.lit.take_if(|lit| matches!(lit, Pick::Message(_)));
    }
}
