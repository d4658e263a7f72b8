//! Decides what an embed shows, and where. It needs no browser.

use dynamo_analysis::overview::Tab;
use dynamo_explain::steps::StepKind;
use dynamo_session::host::figure::is_unplayed;
use dynamo_session::overlays::Layer;
use dynamo_session::overlays::Panel;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::Session;
use dynamo_session::shown::Shown;

use super::fit::{Fit, is_exercise};
use crate::cluster::bar::{Bar, Width};
use crate::page::regions::{Desk, More, Part, Regions, Room, Wanted};
use crate::parts::enlarge::Size;
use crate::state::surface::Surface;

const WIDE_AND_LOW: (f64, f64) = (f64::MAX, 0.0);

/// The room that the iframe has.
#[derive(Clone, Copy)]
pub(crate) struct Space {
    /// What its row of actions has room for.
    pub width: Width,
    /// Whether a card or a tool has room beside both a text and the ring.
    pub is_wide: bool,
    pub is_narrow: bool,
    pub is_low: bool,
    /// Whether the totals fit beside the health chart. Otherwise they are in the Traffic view.
    pub fits_totals: bool,
    /// The size of the stage, in pixels.
    pub stage: (f64, f64),
}

/// What the address and the reader have asked for.
#[derive(Clone, Copy, Default)]
pub(crate) struct Choices {
    /// Whether the address selects a view.
    pub has_view: bool,
    /// Whether it has `view=none`, which keeps the run's own views closed.
    pub hides_views: bool,
    /// Whether the embed waits for a presenter's clicker.
    pub has_clicker: bool,
    pub is_more_open: bool,
    /// What the reader has given the stage to, if they have used the switch.
    pub switched: Option<Subject>,
}

/// What has the stage.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Subject {
    Ring,
    View,
}

/// All that a layout depends on.
#[derive(Clone, Copy)]
pub(crate) struct Situation<'a> {
    pub session: &'a Session,
    pub shown: &'a Shown,
    pub surface: Surface,
    pub space: Space,
    pub choices: Choices,
}

/// What an embed shows, and where.
pub(crate) struct Layout {
    pub wanted: Wanted,
    pub regions: Regions,
    /// The view that shares the stage with the ring.
    pub view: Option<Tab>,
    pub fit: Fit,
    pub bar: Bar,
    /// Whether the row of actions is in view.
    pub has_actions: bool,
    /// Whether the totals of the traffic are in the Traffic view.
    pub has_totals_in_view: bool,
    pub has_chart: bool,
    /// Whether a button on the picture invites the reader to play it.
    pub is_inviting: bool,
    /// The room that a card or a tool can take.
    pub panel_size: Option<Size>,
}

impl Situation<'_> {
    pub(crate) fn layout(self) -> Layout {
        let view = self.view();
        let fit = self.fit(view);
        let wanted = self.wanted();
        let regions = self.regions(wanted);
        Layout {
            wanted,
            regions,
            view,
            fit,
            bar: self.bar(),
            has_actions: self.has_actions(&regions),
            has_totals_in_view: self.has_totals_in_view(),
            has_chart: self.has_report() && !self.is_crowded(wanted, fit),
            is_inviting: self.is_inviting(),
            panel_size: self.space.is_narrow.then_some(Size::Window(wanted.fills_window)),
        }
    }

    fn is_merging(self) -> bool {
        self.shown.merging.is_some() && !self.session.is_text_only()
    }

    /// Whether a chart of traffic is a part of the time bar. Traffic has its own on the stage.
    fn has_report(self) -> bool {
        self.shown.chart().is_some()
            && !self.shown.is_traffic()
            && self.surface.time_bar
            && !self.session.is_text_only()
    }

    fn has_totals_in_view(self) -> bool {
        self.has_report() && !self.space.fits_totals
    }

    fn view(self) -> Option<Tab> {
        if self.session.is_text_only() || self.is_merging() || self.shown.is_traffic() {
            return None;
        }
        let selected = self.session.selection.view;
        if self.choices.hides_views && selected != Some(Tab::Merkle) {
            return None;
        }
        selected.or(self.has_totals_in_view().then_some(Tab::Traffic))
    }

    fn fit(self, view: Option<Tab>) -> Fit {
        let Situation { session, shown, surface, space, choices } = self;
        // A presentation always has the ring and the view side by side.
        let size = if surface.is_presenting { WIDE_AND_LOW } else { space.stage };
        // A view that is the point of the embed is pinned: it stays while something plays.
        let is_authors_view = surface.is_figure() || choices.has_view && !surface.commands;
        let is_mode = surface.free_views && view == Some(Tab::Merkle);
        let wants_view = choices.switched.map(|subject| subject == Subject::View);
        Fit::of(session, shown, view, size, wants_view, is_authors_view || is_mode)
    }

    fn bar(self) -> Bar {
        // The tour changes the mode by itself, and keeps the buttons of One key.
        let topic = if self.surface.modes { self.session.selection.topic() } else { Topic::OneKey };
        // In All keys a fault is another experiment than the tokens, and the row has room for one.
        let has_tokens = topic == Topic::AllKeys && !has_fault_or_traffic(&self.shown.in_turn());
        Bar { topic, width: self.space.width, has_tokens }
    }

    fn wanted(self) -> Wanted {
        let Situation { session, shown, surface, space, .. } = self;
        let has_tour = session.chapter().is_some() && surface.time_bar;
        let has_text = session.document.study().is_some() || has_tour;
        // An inspector has commands, but an explanation has none.
        let has_panel = surface.commands || shown.why.is_some() && session.panel() == Panel::Why;
        Wanted {
            desk: has_text.then(|| Desk::of(session)),
            is_text_only: session.is_text_only(),
            // An embed has its view inside the region of the ring; see `Layout::view`.
            view: None,
            has_totals: false,
            is_staged: false,
            tool: if surface.commands { session.overlays.tool() } else { None },
            panel: if has_panel { session.panel() } else { Panel::View },
            has_replay: session.is_open(Layer::Replay),
            fills_window: space.is_narrow && session.fills_window(),
            more: Some(self.more()),
        }
    }

    fn more(self) -> More {
        let has_more = self.surface.action_bar && self.surface.chosen.is_none();
        if !has_more || !self.choices.is_more_open {
            More::Closed
        } else if self.space.width >= Width::Fields {
            More::BesideRing
        } else {
            More::InPlaceOfRing
        }
    }

    fn regions(self, wanted: Wanted) -> Regions {
        let room = Room::of(self.surface, self.space.is_wide);
        let regions = Regions::of(wanted, self.shown, room);
        // The corner has the commands for a selected message.
        if self.surface.commands { regions } else { Regions { corner: None, ..regions } }
    }

    fn has_actions(self, regions: &Regions) -> bool {
        let is_covered = !regions.is_timed() || regions.stage == Part::Card || self.is_merging();
        let is_plain_slide = self.surface.is_presenting && !self.session.is_solvable_slide();
        // As on a phone's page, an explanation takes the room of a narrow widget's controls.
        let is_narrow_widget = self.surface.chosen.is_some() && self.space.is_narrow;
        let is_explaining = is_narrow_widget && regions.side == Some(Part::Card);
        !is_covered && !is_plain_slide && !is_explaining
    }

    /// In a small iframe, the chart gives way to the controls, or to a text with its view.
    fn is_crowded(self, wanted: Wanted, fit: Fit) -> bool {
        let has_controls = self.surface.action_bar || is_exercise(self.session);
        if self.space.is_low {
            return has_controls || self.shown.step_view.takes_stage;
        }
        self.space.is_narrow && wanted.desk.is_some() && (has_controls || fit.is_staged())
    }

    fn is_inviting(self) -> bool {
        let is_directed = self.surface.is_presenting || self.choices.has_clicker;
        is_unplayed(self.session) && self.surface.time_bar && !is_directed
    }
}

/// Whether the run has a fault anywhere, or traffic at this moment.
fn has_fault_or_traffic(shown: &Shown) -> bool {
    let index = shown.run.index();
    index.loads.at(shown.view.moment).is_some()
        || index.steps.all().iter().any(|step| step.kind == StepKind::Fault)
}
