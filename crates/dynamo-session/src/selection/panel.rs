//! Which panel is visible. An explanation covers an inspector, which covers a tool, which covers
//! the view. What is covered stays as it was.

use dynamo_analysis::overview::Tab;
use dynamo_analysis::pick::Pick;

use super::{Mode, Selection};
use crate::tool::Tool;

/// What the side column shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// The chosen view, or the first of the mode.
    View,
    /// A tool.
    Tool(Tool),
    /// The details of the selection.
    Inspector,
    /// The answer to "Why?".
    Why,
}

/// Whether the selection has its inspector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Inspection {
    /// It has, and the two end together.
    #[default]
    Open,
    /// It is only highlighted.
    Marked,
    /// It has, and stays highlighted afterwards.
    OfMarked,
}

impl Selection {
    /// The visible panel.
    pub fn panel(&self) -> Panel {
        self.panels().next().unwrap_or(Panel::View)
    }

    /// The panels that cover the view, the visible one first.
    pub fn panels(&self) -> impl Iterator<Item = Panel> {
        let is_inspected = self.pick.is_some() && self.inspection != Inspection::Marked;
        let why = self.why.is_some().then_some(Panel::Why);
        [why, is_inspected.then_some(Panel::Inspector), self.tool.map(Panel::Tool)]
            .into_iter()
            .flatten()
    }

    /// Whether the visible panel takes the whole of a small window.
    pub fn fills_window(&self) -> bool {
        self.filling.contains(&self.panel())
    }

    /// Whether the view does so while nothing covers it.
    pub fn has_whole_view(&self) -> bool {
        self.filling.contains(&Panel::View)
    }

    pub(crate) fn fill_window(&mut self, fills: bool) {
        let panel = self.panel();
        self.filling.retain(|other| *other != panel);
        self.filling.extend(fills.then_some(panel));
    }

    /// Selects something and opens its inspector, or selects nothing.
    pub(crate) fn select(&mut self, pick: Option<Pick>) {
        if let Some(Pick::Key(key)) = &pick {
            self.follow(key.clone());
        }
        if pick.is_some() {
            self.why = None;
        }
        // The Gossip view is about the selected node.
        let stays =
            self.mode == Mode::Gossip || self.pick == pick && self.inspection != Inspection::Open;
        self.inspection = if stays { Inspection::OfMarked } else { Inspection::Open };
        self.pick = pick;
    }

    /// Selects something, and keeps the visible panel.
    pub(crate) fn mark(&mut self, pick: Option<Pick>) {
        if self.panel() != Panel::Inspector {
            self.inspection = Inspection::Marked;
        }
        self.pick = pick;
    }

    pub(crate) fn open_tool(&mut self, tool: Tool) {
        (self.tool, self.why, self.inspection) = (Some(tool), None, Inspection::Marked);
        self.filling.clear();
        // These are long lists, while the others refer to the ring.
        self.fill_window(matches!(tool, Tool::All | Tool::Settings | Tool::Log));
    }

    /// Gives the stage to the open tool, or else to the view, or back to the ring.
    pub(crate) fn enlarge(&mut self, is_large: bool) {
        if self.tool.is_some_and(Tool::can_take_stage) {
            self.is_tool_shrunk = !is_large;
        } else {
            self.enlarged = Some(is_large);
            self.is_enlarged_by_user = is_large;
        }
    }

    /// Whether the view has the stage because the user has enlarged it.
    pub(crate) fn has_user_enlarged(&self) -> bool {
        self.is_enlarged_by_user && self.enlarged == Some(true)
    }

    /// Gives the view the whole of a small window, or else the stage, whatever covers it.
    pub(crate) fn enlarge_view(&mut self, fills_window: bool) {
        if fills_window {
            self.filling.push(Panel::View);
        } else {
            self.enlarged = Some(true);
            self.is_enlarged_by_user = true;
        }
    }

    /// Takes both back.
    pub(crate) fn shrink_view(&mut self) {
        self.filling.retain(|panel| *panel != Panel::View);
        if self.has_user_enlarged() {
            self.enlarged = Some(false);
        }
        self.is_enlarged_by_user = false;
    }

    pub(crate) fn show_view(&mut self, view: Tab) {
        self.show_mode(view.mode(self.mode));
        (self.view, self.tool, self.inspection) = (Some(view), None, Inspection::Marked);
    }

    /// Returns to the panel beneath the visible one. In the view, it ends the selection.
    pub(crate) fn close(&mut self) {
        let (panel, has_filled) = (self.panel(), self.fills_window());
        self.fill_window(false);
        match panel {
            Panel::Why => self.why = None,
            Panel::Inspector if self.inspection == Inspection::Open => self.pick = None,
            Panel::Inspector => self.inspection = Inspection::Marked,
            Panel::Tool(_) => (self.tool, self.cutting) = (None, false),
            Panel::View if has_filled => (self.view, self.pick) = (None, None),
            Panel::View => (self.pick, self.cutting) = (None, false),
        }
    }
}
