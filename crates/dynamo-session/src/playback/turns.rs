//! Buttons take turns. A few simulated milliseconds last seconds on screen, so a click during the
//! motion means "next": it applies where the playing action ends, and the picture then catches up.

use std::cell::OnceCell;
use std::rc::Rc;

use dynamo_explain::steps::StepKind;
use dynamo_sim::{Moment, View};

use super::{Playback, Speed};
use crate::document::Document;
use crate::trace::stops::Stop;

/// Where the next click applies, while that is ahead of the picture.
#[derive(Debug)]
pub struct NextTurn {
    /// The document, with all stages of the playing action.
    pub document: Rc<Document>,
    /// The moment at which that action is over.
    pub moment: Moment,
    view: OnceCell<Rc<View>>,
}

impl NextTurn {
    /// The cluster at that moment.
    pub fn view(&self) -> &Rc<View> {
        self.view.get_or_init(|| Rc::new(self.document.run.get().view_at(self.moment)))
    }
}

impl PartialEq for NextTurn {
    fn eq(&self, other: &Self) -> bool {
        self.document.run == other.document.run && self.moment == other.moment
    }
}

impl Playback {
    /// Where a button applies, unless that is the moment on screen.
    pub fn next_turn(&self) -> Option<&Rc<NextTurn>> {
        self.action.next_turn.as_ref()
    }

    /// Advice on the first fault or membership change that has waited for its turn.
    pub fn advice(&self) -> Option<&'static str> {
        self.action.has_advice.then_some("To interrupt an action, pause it first.")
    }

    /// Never gives that advice.
    pub(crate) fn skip_advice(&mut self) {
        self.preferences.has_had_advice = true;
    }

    /// Whoever pauses, fixes the speed or lets time run freely chooses the moment themselves.
    fn takes_turns(&self) -> bool {
        let is_action = self.player.is_playing() && self.player.stop().is_some();
        let has_traffic = self.document.run.index().loads.at(self.playhead()).is_some();
        self.player.is_lagging() || is_action && self.speed() == Speed::Automatic && !has_traffic
    }

    /// Goes to where a button applies.
    pub(crate) fn go_to_turn(&mut self) {
        self.parts.player.catch_up();
        if self.takes_turns() {
            // A later stage would take the focus from a key that the user has typed since.
            let selection = self.selection.clone();
            let overlays = self.overlays.clone();
            self.skip_to_result();
            self.parts.selection = selection;
            self.parts.overlays = overlays;
            self.parts.player.release_caption();
        }
    }

    /// Looks ahead once for each action. The copy is dropped, so it reports nothing.
    pub(crate) fn find_next_turn(&mut self) {
        if !self.takes_turns() {
            self.action.next_turn = None;
        } else if self.action.next_turn.is_none() {
            let mut ahead = self.clone();
            ahead.go_to_turn();
            let moment = ahead.playhead();
            let turn = NextTurn { document: ahead.parts.document, moment, view: OnceCell::new() };
            self.action.next_turn = Some(Rc::new(turn));
        }
    }

    /// After a command that was given in its turn, lets the picture go on from what was `on_screen`
    /// at the click. `at_turn` is the state in which the command was given, and `view` its cluster.
    pub(crate) fn lag_behind(&mut self, on_screen: &Playback, at_turn: &Playback, view: &View) {
        if self.has_disturbed_cluster() && !self.preferences.has_had_advice {
            self.action.has_advice = true;
            self.preferences.has_had_advice = true;
        }
        let run = &at_turn.document.run;
        let selection = &at_turn.selection;
        let last_caption = run.caption_in(
            selection.mode,
            view,
            selection.pick.as_ref(),
            selection.viewer(),
            at_turn.caption(),
            selection.focus.as_ref(),
        );
        let last_caption = last_caption.unwrap_or_default();
        self.parts.player.lag_behind(&on_screen.player, &at_turn.player, run, last_caption);
    }

    /// Whether the command that was just given is a fault or a membership change.
    fn has_disturbed_cluster(&self) -> bool {
        let step = self.current_step().map(|index| &self.document.run.index().steps.all()[index]);
        step.is_some_and(|step| step.kind == StepKind::Fault)
            || self.player.stop().is_some_and(Stop::changes_membership)
    }
}
