//! How the ring and a view share the stage of an embed.

use dynamo_analysis::overview::Tab;
use dynamo_session::course::study::Study;
use dynamo_session::session::Session;
use dynamo_session::shown::Shown;

/// A stage of this width has room for the ring and a view side by side; in pixels.
const SIDE_BY_SIDE: f64 = 530.0;
/// A stage of this height has room for a small ring below a view.
const STACKED: f64 = 400.0;

/// What the stage shows. The caption is always there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fit {
    /// The ring alone.
    Ring,
    /// The ring, with the view beside it.
    RingAndView,
    /// The view, with a small ring beside it.
    ViewAndRing,
    /// The view, with a small ring below it.
    ViewAboveRing,
    /// The view alone.
    View,
}

impl Fit {
    /// What fits a stage of this size. `switched` is what the student has asked for with the switch.
    /// A view that `is_pinned` is the subject of a figure, and stays while something plays.
    pub(crate) fn of(
        session: &Session,
        shown: &Shown,
        view: Option<Tab>,
        size: (f64, f64),
        switched: Option<bool>,
        is_pinned: bool,
    ) -> Fit {
        let Some(view) = view else { return Fit::Ring };
        let (is_wide, is_high) = (size.0 >= SIDE_BY_SIDE, size.1 >= STACKED);
        // Whoever acts must see the ring, whatever was enlarged before.
        let is_acting = is_exercise(session)
            || session.player.is_playing()
                && !is_pinned
                && session.document.is_edited
                && session.chapter().is_none();
        let chosen =
            switched.or((is_acting && !is_wide).then_some(false)).or(session.selection.enlarged);
        // A diagram needs the whole width.
        let is_diagram = matches!(view, Tab::Messages | Tab::Merkle);
        let is_subject = chosen.unwrap_or(shown.step_view.takes_stage || is_pinned && is_diagram);
        // The ring shows the replicas too, what is playing, and what a prediction is about.
        let needs_ring = session.player.is_playing() || session.reading().awaits_prediction();
        let is_unwritten = |key| !shown.view.minted.contains_key(key);
        let is_empty = view == Tab::Versions && shown.focus.as_ref().is_none_or(is_unwritten);
        let is_wanted = chosen.is_none()
            && session.selection.view.is_some()
            && !(session.document.is_lesson() && (view == Tab::Replicas || is_empty))
            && (is_high || is_pinned || !needs_ring);
        match (is_subject, is_wide) {
            (false, true) => Fit::RingAndView,
            (false, false) if !is_wanted => Fit::Ring,
            (true, true) if !is_diagram || is_acting || size.0 >= 1.2 * SIDE_BY_SIDE => {
                Fit::ViewAndRing
            }
            _ if is_high && !(is_subject && is_diagram) => Fit::ViewAboveRing,
            _ => Fit::View,
        }
    }

    /// Whether the view has the stage.
    pub(crate) fn is_staged(self) -> bool {
        !matches!(self, Fit::Ring | Fit::RingAndView)
    }

    /// Whether the two are side by side, so that nobody has to switch between them.
    pub(crate) fn is_wide(self) -> bool {
        matches!(self, Fit::RingAndView | Fit::ViewAndRing)
    }

    /// Its class in `embed.css`.
    pub(crate) fn class(self) -> &'static str {
        match self {
            Fit::Ring => "is-ring",
            Fit::RingAndView => "is-ring-and-view",
            Fit::ViewAndRing => "is-view-and-ring",
            Fit::ViewAboveRing => "is-view-above-ring",
            Fit::View => "is-view",
        }
    }
}

/// Whether the student is working on an exercise.
pub(crate) fn is_exercise(session: &Session) -> bool {
    session.document.study().is_some_and(Study::is_at_exercise) && !session.reading().is_step_over()
}
