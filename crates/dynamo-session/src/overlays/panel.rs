//! Which panel is visible. An explanation covers an inspector, which covers a tool, which covers
//! the view.

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_analysis::pick::Pick;
use dynamo_sim::Moment;

use super::Overlays;
use crate::selection::Selection;
use crate::selection::topic::Topic;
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

/// Whether what is selected has its inspector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Inspection {
    /// The inspector is open, and closing it ends the selection.
    #[default]
    Open,
    /// The selection is only highlighted.
    Marked,
    /// The inspector is open, and the selection stays highlighted afterwards.
    OfMarked,
}

impl Overlays {
    /// The open tool, even if it is covered.
    pub fn tool(&self) -> Option<Tool> {
        self.tool
    }

    /// Whether the user has moved a wide tool from the stage to the side.
    pub fn is_tool_shrunk(&self) -> bool {
        self.is_tool_shrunk
    }

    /// Whether the view takes the whole of a small window while nothing covers it.
    pub fn has_whole_view(&self) -> bool {
        self.filling.contains(&Panel::View)
    }

    /// The visible panel.
    pub(crate) fn panel(&self, selection: &Selection) -> Panel {
        self.panels(selection).next().unwrap_or(Panel::View)
    }

    /// The panels that cover the view, the visible one first.
    pub fn panels(&self, selection: &Selection) -> impl Iterator<Item = Panel> {
        let why = self.why.is_some().then_some(Panel::Why);
        let inspector = self.has_inspector(selection).then_some(Panel::Inspector);
        [why, inspector, self.tool.map(Panel::Tool)].into_iter().flatten()
    }

    /// Whether the inspector is open, even if it is covered.
    pub(super) fn has_inspector(&self, selection: &Selection) -> bool {
        selection.pick.is_some() && self.inspection != Inspection::Marked
    }

    /// Whether a panel takes the whole of a small window while it is visible.
    pub(crate) fn fills_window(&self, panel: Panel) -> bool {
        self.filling.contains(&panel)
    }

    pub(crate) fn set_fills_window(&mut self, panel: Panel, fills: bool) {
        self.filling.retain(|other| *other != panel);
        self.filling.extend(fills.then_some(panel));
    }

    /// Selects something and opens its inspector, or selects nothing.
    pub(crate) fn inspect(&mut self, selection: &mut Selection, pick: Option<Pick>) {
        if let Some(Pick::Key(key)) = &pick {
            selection.show_key(key.clone());
        }
        if pick.is_some() {
            self.why = None;
        }
        let was_marked = selection.pick == pick && self.inspection != Inspection::Open;
        // The Gossip view is about the selected node.
        let stays_marked = was_marked || selection.mode == Mode::Gossip;
        self.inspection = if stays_marked { Inspection::OfMarked } else { Inspection::Open };
        selection.pick = pick;
    }

    /// Selects something, and keeps the visible panel.
    pub(crate) fn mark(&mut self, selection: &mut Selection, pick: Option<Pick>) {
        if self.panel(selection) != Panel::Inspector {
            self.inspection = Inspection::Marked;
        }
        selection.pick = pick;
    }

    /// Opens a tool, and closes what would cover it.
    pub(crate) fn open_tool(&mut self, tool: Tool) {
        self.tool = Some(tool);
        self.why = None;
        self.inspection = Inspection::Marked;
        self.filling.clear();
        // These are long lists, while the others refer to the ring.
        let is_long = matches!(tool, Tool::All | Tool::Settings | Tool::Log);
        self.set_fills_window(Panel::Tool(tool), is_long);
    }

    /// Brings back the tool that was open earlier, or none, and leaves the other panels alone.
    pub(crate) fn restore_tool(&mut self, tool: Option<Tool>) {
        self.tool = tool;
    }

    pub(crate) fn close_tool(&mut self) {
        self.tool = None;
    }

    /// Closes a gallery, which would cover the run that opens.
    pub(crate) fn close_gallery(&mut self) {
        self.tool.take_if(|tool| tool.is_gallery());
    }

    /// Gives the stage to the open tool, or else to the view, or back to the ring.
    pub(crate) fn enlarge(&mut self, selection: &mut Selection, is_large: bool) {
        if self.tool.is_some_and(Tool::can_take_stage) {
            self.is_tool_shrunk = !is_large;
        } else {
            selection.enlarged = Some(is_large);
            self.is_enlarged_by_user = is_large;
        }
    }

    /// Returns an enlarged view to its usual size, whatever covers it.
    pub(crate) fn shrink_view(&mut self, selection: &mut Selection) {
        self.set_fills_window(Panel::View, false);
        if self.is_enlarged_by_user {
            selection.enlarged = Some(false);
        }
    }

    /// Shows a view, and closes the tool and the inspector that would cover it.
    pub(crate) fn show_view(&mut self, selection: &mut Selection, view: Tab) {
        selection.show_mode(view.mode(selection.mode));
        selection.view = Some(view);
        self.tool = None;
        self.inspection = Inspection::Marked;
    }

    /// Switches to a mode of free play, whose picture no panel may hide.
    pub(crate) fn show_topic(&mut self, selection: &mut Selection, topic: Topic, now: Moment) {
        self.filling.clear();
        selection.show_topic(topic, now);
        if let Some(view) = topic.view() {
            self.show_view(selection, view);
        }
    }

    /// Returns to the panel beneath the visible one. In the view, it ends the selection.
    pub(crate) fn close_panel(&mut self, selection: &mut Selection) {
        let panel = self.panel(selection);
        let has_filled_window = self.fills_window(panel);
        self.set_fills_window(panel, false);
        match panel {
            Panel::Why => self.why = None,
            Panel::Inspector if self.inspection == Inspection::Open => selection.pick = None,
            Panel::Inspector => self.inspection = Inspection::Marked,
            Panel::Tool(_) => {
                self.tool = None;
                selection.cutting = false;
            }
            Panel::View if has_filled_window => {
                selection.pick = None;
                selection.view = None;
            }
            Panel::View => {
                selection.pick = None;
                selection.cutting = false;
            }
        }
    }
}
