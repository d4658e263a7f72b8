//! Changes what the user looks at, and which panel is open.

use std::collections::BTreeMap;
use std::rc::Rc;

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_analysis::pick::Pick;
use dynamo_core::{ClientId, Key, NodeId};
use dynamo_lab::health::period::Period;
use dynamo_lab::tune::Inputs;

use super::explain;
use crate::commands::merkle::Experiment;
use crate::document::advice_page::AdvicePage;
use crate::overlays::Overlays;
use crate::playback::Playback;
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
    /// Keeps what has been typed into the fields of a workload, by their names.
    Traffic(BTreeMap<&'static str, String>),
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
    /// Opens "Choose N, R and W" with these inputs.
    Advice(Rc<AdvicePage>),
    /// Opens it with the current cluster, in place of any inputs that were chosen.
    AdviceOnCluster,
    /// Starts or ends marking nodes and clients to cut off.
    Cutting(bool),
}

pub(crate) fn select(playback: &mut Playback, action: Select) {
    match action {
        Select::Pick(pick) => {
            playback.change_screen(|overlays, selection| overlays.inspect(selection, pick));
        }
        Select::Mark(pick) => {
            playback.change_screen(|overlays, selection| overlays.mark(selection, pick));
        }
        Select::Close if playback.overlays.why().is_some() => explain::leave_why(playback),
        Select::Close => playback.change_screen(Overlays::close_panel),
        Select::CloseWhy => playback.close_why(),
        Select::Focus(key) => playback.change_selection(|it| it.show_key(key)),
        Select::Type(key) => playback.change_selection(|it| it.type_key(key)),
        Select::Refocus(key) => playback.focus(key),
        Select::Client(client) => playback.change_selection(|it| it.client = Some(client)),
        Select::Mode(mode) => playback.change_selection(|it| it.show_mode(mode)),
        Select::Topic(topic) => show_topic(playback, topic),
        Select::Belief(node) => playback.change_selection(|it| it.view_from(node)),
        Select::View(view) => {
            playback.change_screen(|overlays, selection| overlays.show_view(selection, view));
        }
        Select::DefaultView => playback.change_selection(|it| it.view = None),
        Select::WholeView(view) => {
            playback.close_why();
            select(playback, Select::View(view));
            select(playback, Select::Fill(true));
        }
        Select::Fill(fills) => {
            let panel = playback.panel();
            playback.overlays_mut().set_fills_window(panel, fills);
        }
        Select::Traffic(fields) => playback.change_selection(|it| it.traffic = fields),
        Select::Period(period) => playback.change_selection(|it| it.period = Some(period)),
        Select::WholeRunByDefault => playback.count_whole_runs(),
        Select::ToScale(is_on) => playback.change_selection(|it| it.is_to_scale = is_on),
        Select::Enlarge(is_large) => {
            playback.change_screen(|overlays, selection| overlays.enlarge(selection, is_large));
        }
        Select::ShrinkView => playback.change_screen(Overlays::shrink_view),
        Select::Light(lit) => playback.change_selection(|it| it.lit = lit),
        Select::Cutting(cutting) => playback.change_selection(|it| it.cutting = cutting),
        Select::Tool(None) => playback.overlays_mut().close_tool(),
        Select::Tool(Some(Tool::Advice)) => match playback.overlays.advice() {
            // The cluster of a practice problem is not one that the user has chosen.
            Some(page) if page.is_chosen || is_practice(playback) => {
                open_tool(playback, Tool::Advice)
            }
            _ => select(playback, Select::AdviceOnCluster),
        },
        Select::Tool(Some(tool)) => open_tool(playback, tool),
        Select::Advice(page) => {
            playback.overlays_mut().set_advice(page);
            open_tool(playback, Tool::Advice);
        }
        Select::AdviceOnCluster => {
            let inputs = Inputs::of(playback.document.run.get().script(), &playback.view());
            let aspect = playback.overlays.advice().map(|page| page.aspect).unwrap_or_default();
            let page = AdvicePage { inputs, aspect, is_chosen: false };
            select(playback, Select::Advice(Rc::new(page)));
        }
    }
}

fn open_tool(playback: &mut Playback, tool: Tool) {
    playback.close_why();
    playback.overlays_mut().open_tool(tool);
    if tool.is_gallery() {
        playback.pause();
    }
}

fn is_practice(playback: &Playback) -> bool {
    playback.document.study().is_some_and(|study| study.practice.is_some())
}

/// Enters a mode of free play. Merkle turns to a key whose replicas differ.
pub(crate) fn show_topic(playback: &mut Playback, topic: Topic) {
    let now = playback.playhead();
    playback.change_screen(|overlays, selection| overlays.show_topic(selection, topic, now));
    if topic == Topic::Merkle
        && playback.document.study().is_none()
        && !playback.is_live()
        && let Some(key) = playback.preset_key()
        && let Some(pair) =
            Experiment::of(&playback.document.run, &playback.view(), &key).difference
    {
        playback.change_selection(|selection| selection.lend_focus(key, pair.key));
    }
}
