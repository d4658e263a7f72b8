//! The selection: what the user is looking at.

pub mod look;
pub mod opening;
pub mod step_view;
pub mod tab;
pub mod tool;
pub mod why;

use std::rc::Rc;

use dynamo_core::{Key, NodeId};
use dynamo_scene::Pick;
pub use dynamo_scene::overview::Mode;
use dynamo_sim::Moment;
use dynamo_sim::explain::Question;

use crate::run::merge::{Draft, Merging};
use crate::run::selection::look::Look;
use crate::run::selection::tab::Tab;
use crate::run::selection::tool::Tool;

/// What is selected, highlighted and open.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Selection {
    /// What the stage is about.
    pub mode: Mode,
    /// The focused key.
    pub focus: Option<Key>,
    /// Whether that key has been typed since the last command.
    pub is_typed: bool,
    /// The selected node, client, key, message or request.
    pub pick: Option<Pick>,
    /// The client whose reach All keys shows.
    pub client: Option<dynamo_core::ClientId>,
    /// What the text under the pointer refers to. The ring highlights it.
    pub lit: Option<Pick>,
    /// The node whose local view the ring shows. Without one, it shows the actual state.
    pub eyes: Option<NodeId>,
    /// The question that the open explanation answers.
    pub why: Option<Question>,
    /// The live view that the user, a lesson or a link has chosen.
    pub view: Option<Tab>,
    /// The open tool. It takes the place of the live views.
    pub tool: Option<Tool>,
    /// Whether the view or the diagram takes the stage, if the user has chosen.
    pub enlarged: Option<bool>,
    /// Whether a click on the ring marks nodes and clients for a partition.
    pub cutting: bool,
    /// The open merge table.
    pub merging: Option<Merging>,
    /// The last choices in that table.
    pub(super) draft: Rc<Draft>,
    pub(super) before_why: BeforeWhy,
}

/// What was shown before the explanation was opened.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct BeforeWhy {
    pub moment: Moment,
    /// The moment of the explanation's step that was chosen last.
    pub explained: Moment,
    pub mode: Mode,
    pub was_live: bool,
}

impl Selection {
    /// A mode and a key, with nothing selected.
    pub fn of(mode: Mode, focus: Option<Key>) -> Self {
        Selection { mode, focus, ..Selection::default() }
    }

    pub(super) fn select(&mut self, pick: Option<Pick>) {
        if let Some(Pick::Key(key)) = &pick {
            self.follow(key.clone());
        }
        // The selection and an explanation share a card.
        self.why.take_if(|_| pick.is_some());
        self.pick = pick;
    }

    /// Shows the versions of a key.
    pub(super) fn follow(&mut self, key: Key) {
        self.show_mode(Mode::Key);
        self.focus = Some(key);
    }

    /// How the run is shown.
    pub fn look(&self) -> Look {
        Look { mode: self.mode, view: self.view, enlarged: self.enlarged }
    }

    pub(super) fn show(&mut self, look: Look) {
        self.show_mode(look.mode);
        (self.view, self.enlarged) = (look.view, look.enlarged);
    }

    /// Changes the mode, and closes what only another one can show.
    pub(super) fn show_mode(&mut self, mode: Mode) {
        if mode != self.mode {
            self.pick.take_if(|pick| !matches!(pick, Pick::Node(_)));
            (self.mode, self.eyes, self.why, self.is_typed) = (mode, None, None, false);
            self.view = self.view.map(|it| it.in_mode(mode));
        }
    }

    /// Forgets what a new command outdates. Event IDs are valid in one run only.
    pub(super) fn forget_command(&mut self) {
        (self.why, self.is_typed) = (None, false);
    }

    /// Closes the card, or else the tool.
    pub(super) fn close(&mut self) {
        if self.pick.take().is_none() {
            (self.tool, self.cutting) = (None, false);
        }
    }

    pub(super) fn show_view(&mut self, view: Tab) {
        self.show_mode(view.mode(self.mode));
        (self.view, self.tool) = (Some(view), None);
    }

    /// Drops references to events, whose IDs are valid in one run only.
    pub(super) fn forget_events(&mut self) {
        self.pick.take_if(|pick| matches!(pick, Pick::Message(_)));
        self.why = None;
    }
}
