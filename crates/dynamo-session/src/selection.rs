//! The selection: what the user is looking at.

pub mod arrangement;
pub mod opening;
pub mod panel;
pub mod step_view;
pub mod topic;
pub mod why;

use std::rc::Rc;

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_analysis::pick::Pick;
use dynamo_core::{Key, NodeId};
use dynamo_explain::steps::RunStep;
use dynamo_lab::health::period::Period;
use dynamo_merge::Draft;
use dynamo_sim::Moment;

use crate::merge::Merging;
use crate::selection::arrangement::Arrangement;
use crate::selection::panel::{Inspection, Panel};
use crate::tool::Tool;
use crate::trace::shared::Viewer;

/// What is selected, highlighted and open.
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
    pub(super) inspection: Inspection,
    /// The panels that take the whole of a small window while they are visible.
    pub(super) filling: Vec<Panel>,
    /// The client whose reach All keys shows.
    pub client: Option<dynamo_core::ClientId>,
    /// What the text under the pointer refers to. The ring highlights it.
    pub lit: Option<Pick>,
    /// The node whose local view the ring shows. Without one, it shows the actual state.
    pub viewed_node: Option<NodeId>,
    /// What the open explanation answers.
    pub why: Option<why::Asked>,
    /// The live view that the user, a lesson or a link has chosen.
    pub view: Option<Tab>,
    /// The open tool, even if it is covered; see [`Selection::panel`].
    pub tool: Option<Tool>,
    /// Whether the view or the diagram takes the stage, if the user has chosen.
    pub enlarged: Option<bool>,
    /// Whether the user has enlarged it with its button, and not a step or an example.
    pub(super) is_enlarged_by_user: bool,
    /// Whether the user prefers the true ring to a magnified one.
    pub is_to_scale: bool,
    /// Whether the user has moved a wide tool from the stage to the side.
    pub is_tool_shrunk: bool,
    /// Whether a click on the ring marks nodes and clients for a partition.
    pub cutting: bool,
    /// The open merge table.
    pub merging: Option<Merging>,
    /// What was typed into the form for traffic, which is not rendered beside other views.
    pub traffic: Option<Vec<String>>,
    /// The period whose requests are counted, if the user or a link has chosen one.
    pub period: Option<Period>,
    /// The last choices in the merge table.
    pub(super) draft: Rc<Draft>,
    pub(super) before_why: BeforeWhy,
}

/// What was shown before the explanation was opened.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct BeforeWhy {
    pub moment: Moment,
    pub mode: Mode,
    pub was_live: bool,
    /// Only an explanation of a workload's request changes the key in focus.
    pub focus: Option<FocusChange>,
}

/// The user's key, and the one that an explanation shows in its place.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct FocusChange {
    pub own: Option<Key>,
    pub explained: Key,
}

impl Selection {
    /// A mode and a key, with nothing selected.
    pub fn of(mode: Mode, focus: Option<Key>) -> Self {
        Selection { mode, focus, ..Selection::default() }
    }

    /// Shows the versions of a key.
    pub(super) fn follow(&mut self, key: Key) {
        self.show_mode(Mode::Key);
        (self.focus, self.own_key) = (Some(key), None);
    }

    /// Focuses a key as it is typed, in any mode.
    pub(super) fn type_key(&mut self, key: Key) {
        self.pick.take_if(|it| matches!(it, Pick::Key(_)));
        self.typed_key = Some(key.clone());
        (self.focus, self.own_key, self.is_typed) = (Some(key), None, true);
    }

    /// Focuses the key of a step. One key draws only that key, and All keys highlights it.
    pub(super) fn follow_step(&mut self, step: &RunStep) {
        if self.mode != Mode::Gossip && step.key.is_some() && step.key != self.focus {
            (self.focus, self.is_typed) = (step.key.clone(), false);
        }
    }

    /// Shows the local view of a node, or the actual state.
    pub(super) fn view_from(&mut self, node: Option<NodeId>) {
        self.show_mode(if node.is_some() { Mode::Key } else { self.mode });
        self.viewed_node = node;
    }

    /// Opens the merge table, and closes what would cover it.
    pub(super) fn open_merge(&mut self, merging: Merging) {
        self.follow(merging.key.clone());
        self.filling.clear();
        self.view = self.view.map(|_| Tab::Versions);
        (self.tool, self.pick, self.why, self.merging) = (None, None, None, Some(merging));
    }

    /// Replaces the choices in that table.
    pub(super) fn choose(&mut self, draft: Rc<Draft>) {
        self.merging.iter_mut().for_each(|it| it.draft = draft.clone());
        self.draft = draft;
    }

    /// Opens an explanation in One key, the only mode that draws the messages of a request.
    pub(super) fn ask_why(&mut self, asked: why::Asked, before: BeforeWhy) {
        self.show_mode(Mode::Key);
        (self.why, self.before_why) = (Some(asked), before);
    }

    /// The run that is pictured: that of the open explanation, or else the user's.
    pub fn side(&self) -> why::Side {
        self.why.as_ref().map_or(why::Side::Own, |asked| asked.side)
    }

    /// What All keys and Gossip need to know of it.
    pub fn viewer(&self) -> Viewer {
        Viewer { client: self.client, entered: self.entered }
    }

    /// How the run is shown.
    pub fn arrangement(&self) -> Arrangement {
        Arrangement { mode: self.mode, view: self.view, enlarged: self.enlarged }
    }

    pub(super) fn show(&mut self, arrangement: Arrangement) {
        self.show_mode(arrangement.mode);
        (self.view, self.enlarged) = (arrangement.view, arrangement.enlarged);
        self.is_enlarged_by_user = self.has_user_enlarged();
    }

    /// Changes the mode, and closes what only another one can show.
    pub(super) fn show_mode(&mut self, mode: Mode) {
        if mode != self.mode {
            self.pick.take_if(|pick| !matches!(pick, Pick::Node(_)));
            (self.mode, self.viewed_node, self.why, self.is_typed) = (mode, None, None, false);
            self.view = self.view.map(|it| it.in_mode(mode));
        }
    }

    /// Forgets what a new command outdates. Event IDs are valid in one run only.
    pub(super) fn forget_command(&mut self) {
        (self.why, self.is_typed) = (None, false);
        // The ring has to show the result, and not an earlier request.
        self.filling.clear();
        if self.inspection == Inspection::Marked && matches!(self.pick, Some(Pick::Request(_))) {
            self.pick = None;
        }
    }

    /// Drops references to events, whose IDs are valid in one run only.
    pub(super) fn forget_events(&mut self) {
        self.forget_messages();
        self.why = None;
    }

    /// Drops a selected or highlighted message. Nodes, keys and requests are the same in any run.
    pub(super) fn forget_messages(&mut self) {
        self.pick.take_if(|pick| matches!(pick, Pick::Message(_)));
        self.lit.take_if(|lit| matches!(lit, Pick::Message(_)));
    }
}
