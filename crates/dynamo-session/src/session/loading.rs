//! Simulates a large run up to its horizon in slices, so that the page responds meanwhile.

use std::rc::Rc;

use dynamo_sim::Moment;
use dynamo_sim::recorded::Recorded;
use dynamo_sim::trace::EVENT_WORK;

use super::{Action, Notice, Session};
use crate::trace::shared::SharedRun;

/// The work between two chances to handle input.
const SLICE: u64 = 20_000 * EVENT_WORK;

/// A run that is being simulated, and what is left to do afterwards.
#[derive(Clone, Debug)]
pub(super) struct Loading {
    run: SharedRun,
    /// The number of the notice that shows the progress.
    notice: u32,
    /// Where the playhead waits. It goes to the bookmark unless the user has moved it.
    from: Moment,
    bookmark: Option<Moment>,
    recorded: Option<Recorded>,
    /// The commands that were given meanwhile, and are meant for the bookmark.
    waiting: Vec<Action>,
}

// Actions cannot be compared, and every change makes a new value.
impl PartialEq for Loading {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Session {
    /// Whether [`super::Clock::LoadOn`] has work to do.
    pub fn is_loading(&self) -> bool {
        self.pending.loading.is_some()
    }

    pub(super) fn begin_loading(&mut self, bookmark: Option<Moment>, recorded: Option<Recorded>) {
        self.user.notices += 1;
        let (run, notice, from) = (self.document.run.clone(), self.user.notices, self.playhead());
        let waiting = Vec::new();
        self.pending.loading =
            Some(Rc::new(Loading { run, notice, from, bookmark, recorded, waiting }));
    }

    /// The moment that the playhead goes to as soon as it has been simulated.
    pub(super) fn awaited(&self) -> Option<Moment> {
        let loading = self.pending.loading.as_ref().filter(|it| it.from == self.playhead())?;
        loading.bookmark.filter(|it| self.is_unloaded(*it))
    }

    /// Lets a command wait for that moment.
    pub(super) fn wait_for_loading(&mut self, action: Action) {
        self.notice = None;
        if let Some(loading) = &mut self.pending.loading {
            Rc::make_mut(loading).waiting.push(action);
        }
    }

    /// Whether a moment is in the part of a large run that has yet to be simulated.
    pub(super) fn is_unloaded(&self, moment: Moment) -> bool {
        self.document.run.is_partial() && moment.time > self.document.run.known_until()
    }

    /// Pauses at a moment, at once or when it has been simulated.
    pub(super) fn aim_at(&mut self, moment: Moment) {
        if !self.is_unloaded(moment) {
            return self.pause_at(moment);
        }
        self.player.set_playing(false);
        let recorded = self.pending.loading.as_ref().and_then(|it| it.recorded.clone());
        self.begin_loading(Some(moment), recorded);
    }

    /// After an action, loads the run that is shown now. Other notices go before its progress.
    pub(super) fn follow_loading(&mut self, before: &Session) {
        let run = self.document.run.clone();
        self.pending.loading.take_if(|it| !it.run.is_same_run(&run));
        if self.is_unloaded(self.playhead()) {
            // Undo, Back and a change of branch return to a moment that has to be simulated again.
            let moment = self.playhead();
            self.pause_at(Moment::default());
            self.aim_at(moment);
        }
        if !self.is_loading() && !run.is_same_run(&before.document.run) && run.is_partial() {
            self.begin_loading(None, None);
        }
        self.notice.take_if(|it| it.percent.is_some());
        if let (Some(loading), None) = (&self.pending.loading, &self.notice) {
            let (mut text, percent) =
                (String::from("Simulating a large run…"), Some(run.percent()));
            if !loading.waiting.is_empty() && self.awaited().is_some() {
                text += " Your action follows.";
            }
            self.notice = Some(Notice {
                number: loading.notice,
                is_error: false,
                is_brief: false,
                text,
                percent,
            });
        }
    }

    pub(super) fn load_on(&mut self) {
        let Some(loading) = self.pending.loading.clone() else { return };
        let run = &self.document.run;
        self.extend(run.clone().towards(run.horizon(), SLICE));
        let is_due = |it: &Moment| self.playhead() == loading.from && !self.is_unloaded(*it);
        let due = loading.bookmark.filter(is_due);
        if let Some(moment) = due {
            self.pause_at(moment);
            self.pending.loading =
                Some(Rc::new(Loading { bookmark: None, ..Loading::clone(&loading) }));
        }
        if !self.document.run.is_partial() {
            self.pending.loading = None;
            self.report_problems(loading.recorded.as_ref());
        }
        for action in loading.waiting.iter().filter(|_| due.is_some()) {
            *self = self.reduce(action.clone());
        }
    }

    /// Dismisses a notice. That of the progress also stops loading; playback still simulates on.
    pub(super) fn dismiss(&mut self, number: u32) {
        self.notice.take_if(|it| it.number == number);
        self.pending.loading.take_if(|it| it.notice == number);
    }
}
