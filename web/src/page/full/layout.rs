//! Decides what the page shows in a window of its own, and where. It needs no browser.

use dynamo_analysis::overview::Tab;
use dynamo_session::overlays::Layer;
use dynamo_session::session::Session;
use dynamo_session::shown::Shown;
use dynamo_session::tool::Tool;

use crate::page::regions::{Desk, Part, Regions, Room, Wanted};
use crate::parts::enlarge::Size;
use crate::platform::skip;

/// What the page shows, and where.
#[derive(Clone, Copy)]
pub(crate) struct Layout {
    pub room: Room,
    pub wanted: Wanted,
    pub regions: Regions,
    /// Whether the views follow the text or the controls, for lack of a region of their own.
    pub has_views_in_desk: bool,
}

impl Layout {
    pub(crate) fn of(session: &Session, shown: &Shown, room: Room) -> Layout {
        let wanted = wanted(session, shown, room);
        let is_enlarged = wanted.is_staged || session.overlays.has_whole_view();
        Layout {
            room,
            wanted,
            regions: Regions::of(wanted, shown, room),
            has_views_in_desk: room == Room::Compact && !is_enlarged,
        }
    }

    pub(crate) fn is_wide(&self) -> bool {
        self.room != Room::Compact
    }

    /// The room that a tool or a card can take.
    pub(crate) fn panel_size(&self) -> Size {
        if self.is_wide() {
            Size::Stage(self.wanted.is_staged)
        } else {
            Size::Window(self.wanted.fills_window)
        }
    }

    /// Whether the stage has room for the cluster's status.
    pub(crate) fn has_status(&self) -> bool {
        // The ring keeps its size while an explanation covers the controls.
        let is_explaining = self.is_wide() && self.regions.panel == Some(Part::Card);
        (self.has_controls_in_view() || is_explaining) && !self.wanted.has_replay
    }

    fn has_controls_in_view(&self) -> bool {
        self.regions.panel == Some(Part::Desk(Desk::Controls))
    }

    /// The open tool, unless something covers it.
    pub(crate) fn visible_tool(&self) -> Option<Tool> {
        self.regions.find(|part| matches!(part, Part::Tool(_))).and(self.wanted.tool)
    }

    /// The targets of the links that skip to a part of the page.
    pub(crate) fn skips(&self) -> Vec<skip::Target> {
        let mut skips = vec![skip::CONTENT];
        if !self.regions.is_timed() {
            return skips;
        }
        if self.has_controls_in_view() {
            skips.push(skip::FAULTS);
        }
        skips.push(skip::RING);
        if self.wanted.view.is_some() && !self.wanted.has_card() {
            skips.push(skip::VIEWS);
        }
        skips.push(skip::TIME);
        skips
    }
}

fn wanted(session: &Session, shown: &Shown, room: Room) -> Wanted {
    let tool = session.overlays.tool();
    let view = view(session, shown, room);
    let is_staged = match view {
        Some(_) => is_view_enlarged(session, shown, room) && shown.comparison.is_none(),
        None => {
            room == Room::Wide
                && tool.is_some_and(Tool::can_take_stage)
                && !session.overlays.is_tool_shrunk()
        }
    };
    Wanted {
        desk: Some(Desk::of(session)),
        is_text_only: session.is_text_only(),
        view,
        has_totals: match room {
            Room::Wide => tool.is_none() && (shown.report.is_some() || shown.is_traffic()),
            Room::Presenting => shown.is_traffic() && shown.report.is_some(),
            Room::Compact => false,
        },
        is_staged,
        tool,
        panel: session.panel(),
        has_replay: session.is_open(Layer::Replay),
        fills_window: room == Room::Compact && session.fills_window(),
        more: None,
    }
}

/// The view that is shown with the ring.
fn view(session: &Session, shown: &Shown, room: Room) -> Option<Tab> {
    let selection = &session.selection;
    let is_chosen = selection.view.is_some();
    // A text or a presentation keeps to the essentials, unless it selects a view.
    let is_plain_slide = room == Room::Presenting && !is_view_enlarged(session, shown, room);
    let is_minimal = !session.offers().controls || is_plain_slide;
    if session.is_text_only() || shown.is_traffic() || is_minimal && !is_chosen {
        return None;
    }
    // A tool takes the place of the views, but the list of steps shows a step's own view.
    let is_step_view =
        session.overlays.tool() == Some(Tool::Steps) && room == Room::Wide && is_chosen;
    if session.overlays.tool().is_some() && !is_step_view {
        return None;
    }
    // The figures are the only view about both branches of a comparison.
    let is_about_both = !is_minimal && selection.view == Some(Tab::Traffic);
    if shown.comparison.is_some() && !is_about_both {
        return None;
    }
    Some(shown.tab(selection.view))
}

fn is_view_enlarged(session: &Session, shown: &Shown, room: Room) -> bool {
    // In free play, Merkle is a mode, whose picture is the tree.
    let has_modes = session.offers().controls && room != Room::Presenting;
    let is_merkle = has_modes && session.selection.view == Some(Tab::Merkle);
    is_merkle || session.selection.enlarged.unwrap_or(shown.step_view.takes_stage)
}
