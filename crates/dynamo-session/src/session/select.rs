//! Changes what the user looks at.

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_analysis::pick::Pick;
use dynamo_core::{ClientId, Key, NodeId};
use dynamo_lab::health::period::Period;

use super::Session;
use crate::selection::topic::Topic;
use crate::tool::Tool;

/// A change of the selection.
#[derive(Clone, Debug)]
pub enum Select {
    /// Selects something and opens its inspector, or selects nothing.
    Pick(Option<Pick>),
    /// Selects something or nothing, and keeps the visible panel.
    Mark(Option<Pick>),
    /// Returns to the panel beneath the visible one.
    Close,
    /// Closes only the explanation.
    CloseWhy,
    /// Shows the versions of a key.
    Focus(Key),
    /// Puts a key in focus as it is typed, in any mode.
    Type(Key),
    /// Returns the focus to the key that was on screen, and changes nothing else.
    Refocus(Option<Key>),
    /// Shows what this client can reach.
    Client(ClientId),
    /// Changes the mode of the stage.
    Mode(Mode),
    /// Changes the mode of free play.
    Topic(Topic),
    /// Shows the view of a node, or the actual state.
    Belief(Option<NodeId>),
    /// Shows a live view in place of the open tool.
    View(Tab),
    /// Returns to the first view of the mode.
    DefaultView,
    /// Shows a live view in the whole of a small window.
    WholeView(Tab),
    /// Gives the whole of a small window to the visible panel, or takes it back.
    Fill(bool),
    /// Keeps the fields of the form for traffic.
    Traffic(Vec<String>),
    /// Counts the requests of this period.
    Period(Period),
    /// Counts the whole of every run for which no period is chosen, as an embed does.
    WholeRunByDefault,
    /// Gives the stage to the view or the diagram, or back to the ring.
    Enlarge(bool),
    /// Returns an enlarged view to its usual size, also beneath a tool.
    ShrinkView,
    /// Shows the true ring, or lets it be magnified.
    ToScale(bool),
    /// Highlights what a text refers to, or nothing.
    Light(Option<Pick>),
    /// Opens another tool, or closes it.
    Tool(Option<Tool>),
    /// Starts or ends marking nodes and clients to cut off.
    Cutting(bool),
}

impl Session {
    pub(super) fn select(&mut self, action: Select) {
        let selection = self.selection_mut();
        match action {
            Select::Pick(pick) => selection.select(pick),
            Select::Mark(pick) => selection.mark(pick),
            Select::Close if selection.why.is_none() => selection.close(),
            Select::Close => self.leave_why(),
            Select::CloseWhy => self.close_why(),
            Select::Focus(key) => selection.follow(key),
            Select::Type(key) => selection.type_key(key),
            Select::Refocus(key) => selection.focus = key,
            Select::Client(client) => selection.client = Some(client),
            Select::Mode(mode) => selection.show_mode(mode),
            Select::Topic(topic) => self.show_topic(topic),
            Select::Belief(node) => selection.view_from(node),
            Select::View(view) => selection.show_view(view),
            Select::DefaultView => selection.view = None,
            Select::WholeView(view) => {
                self.close_why();
                self.selection_mut().show_view(view);
                self.selection_mut().fill_window(true);
            }
            Select::Fill(fills) => selection.fill_window(fills),
            Select::Traffic(fields) => selection.traffic = Some(fields),
            Select::Period(period) => selection.period = Some(period),
            Select::WholeRunByDefault => self.user.counts_whole_runs = true,
            Select::ToScale(is_to_scale) => selection.is_to_scale = is_to_scale,
            Select::Enlarge(is_large) => selection.enlarge(is_large),
            Select::ShrinkView => selection.shrink_view(),
            Select::Light(lit) => selection.lit = lit,
            Select::Cutting(cutting) => selection.cutting = cutting,
            Select::Tool(None) => selection.tool = None,
            Select::Tool(Some(tool)) => {
                self.close_why();
                self.selection_mut().open_tool(tool);
                if tool.is_gallery() {
                    self.parts.player.set_playing(false);
                }
            }
        }
    }
}
