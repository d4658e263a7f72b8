//! Simulates a large run up to its horizon in slices, so that the page responds meanwhile.

use std::iter::zip;
use std::rc::Rc;

use dynamo_sim::Moment;
use dynamo_sim::history::recorded::Recorded;
use dynamo_sim::trace::EVENT_WORK;

use super::Playback;
use crate::course::outdated;
use crate::document::Document;
use crate::notices::Notice;
use crate::overlays::Layers;
use crate::trace::problems;
use crate::trace::shared::SharedRun;

/// The work between two chances to handle input.
const SLICE: u64 = 8_000 * EVENT_WORK;

/// The run that is being simulated, if there is one. A copy is cheap.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Loading(Option<Rc<Job>>);

/// The run that is being simulated, and what is left to do afterwards.
#[derive(Clone, Debug)]
struct Job {
    run: SharedRun,
    /// The number of the notice that shows the progress.
    notice: u32,
    /// Where the playhead waits for the bookmark.
    parked_at: Moment,
    bookmark: Option<Moment>,
    recorded: Option<Recorded>,
    /// What a link or a reload opens at the bookmark.
    reopening: Option<Reopening>,
}

/// Layers to open, and the moment to end at.
#[derive(Clone, Debug)]
pub(crate) struct Reopening {
    pub layers: Box<Layers>,
    pub end_at: Moment,
}

// Every change makes a new value.
impl PartialEq for Job {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Loading {
    /// The moment that a playhead at `now` goes to as soon as the run has been simulated that far.
    fn awaited(&self, run: &SharedRun, now: Moment) -> Option<Moment> {
        self.target(now).filter(|bookmark| run.is_unloaded(*bookmark))
    }

    /// Has layers opened once the bookmark has been simulated.
    fn reopen_later(&mut self, reopening: Reopening) {
        if let Some(job) = &mut self.0 {
            Rc::make_mut(job).reopening = Some(reopening);
        }
    }

    /// Stops if the notice with this number is that of the progress. Playback still simulates on.
    fn dismiss(&mut self, notice: u32) {
        self.0.take_if(|job| job.notice == notice);
    }

    fn has_layers_to_open(&self) -> bool {
        self.0.as_ref().is_some_and(|job| job.reopening.is_some())
    }

    /// The bookmark, unless the user has moved the playhead and no layer waits.
    fn target(&self, now: Moment) -> Option<Moment> {
        self.0.as_ref().filter(|job| job.parked_at == now || self.has_layers_to_open())?.bookmark
    }

    /// Once the bookmark has been simulated, returns it with the layers that have waited for it.
    fn take_due(&mut self, run: &SharedRun, now: Moment) -> Option<(Moment, Option<Reopening>)> {
        let bookmark = self.target(now).filter(|bookmark| !run.is_unloaded(*bookmark))?;
        let job = Rc::make_mut(self.0.as_mut()?);
        job.bookmark = None;
        Some((bookmark, job.reopening.take()))
    }

    /// The recording to compare the finished run with.
    fn recorded(&self) -> Option<Recorded> {
        self.0.as_ref()?.recorded.clone()
    }

    /// The notice that shows the progress.
    fn notice(&self, document: &Document) -> Option<Notice> {
        let job = self.0.as_ref()?;
        let percent = document.partial_run().map_or(100, SharedRun::percent);
        Some(Notice::of_progress(job.notice, false, percent))
    }
}

impl Playback {
    /// Whether a large run is being simulated in slices.
    pub fn is_loading(&self) -> bool {
        self.loading.0.is_some()
    }

    /// The moment that the playhead goes to as soon as it has been simulated.
    pub fn awaited_moment(&self) -> Option<Moment> {
        self.loading.awaited(&self.document.run, self.playhead())
    }

    /// Whether a link or a reload has yet to open its layers at that moment.
    pub(crate) fn has_layers_to_open(&self) -> bool {
        self.loading.has_layers_to_open()
    }

    /// Loads the rest of a run that has just been opened, and then reports its problems.
    pub(crate) fn load(&mut self, bookmark: Option<Moment>, recorded: Option<Recorded>) {
        if self.document.run.is_partial() {
            self.begin_loading(bookmark, recorded);
        } else {
            self.report_problems(recorded.as_ref());
        }
    }

    fn begin_loading(&mut self, bookmark: Option<Moment>, recorded: Option<Recorded>) {
        self.loading = Loading(Some(Rc::new(Job {
            run: self.document.run.clone(),
            notice: self.notices.next_number(),
            parked_at: self.playhead(),
            bookmark,
            recorded,
            reopening: None,
        })));
    }

    /// Pauses at a moment, at once or when it has been simulated.
    pub(crate) fn aim_at(&mut self, moment: Moment) {
        if !self.document.run.is_unloaded(moment) {
            return self.pause_at(moment);
        }
        self.pause();
        // A waiting layer keeps the moment that it is about.
        if !self.has_layers_to_open() {
            self.begin_loading(Some(moment), self.loading.recorded());
        }
    }

    /// Has layers opened once the run has been simulated up to `moment`.
    pub(crate) fn reopen_once_loaded(&mut self, moment: Moment, reopening: Reopening) {
        self.aim_at(moment);
        self.loading.reopen_later(reopening);
    }

    /// Removes the notice with this number. If it shows the progress of loading, that stops.
    pub(crate) fn dismiss_notice(&mut self, number: u32) {
        self.notices.dismiss(number);
        self.loading.dismiss(number);
    }

    /// After an action, loads the runs that are shown now. The progress replaces no other notice,
    /// unless the page would look empty without it.
    pub(crate) fn follow_loading(&mut self, before: &Playback) {
        let run = self.document.run.clone();
        self.loading.0.take_if(|job| !job.run.is_same_run(&run));
        if run.is_unloaded(self.playhead()) {
            // Undo, Back and a change of branch return to a moment that has to be simulated again.
            let moment = self.playhead();
            self.pause_at(Moment::default());
            self.aim_at(moment);
        }
        let has_new_run = zip(self.document.loaded_runs(), before.document.loaded_runs())
            .any(|(run, earlier)| !run.is_same_run(earlier));
        if !self.is_loading() && has_new_run && self.document.partial_run().is_some() {
            self.begin_loading(None, None);
        }
        let is_awaiting = self.awaited_moment().is_some();
        let gives_way =
            |notice: &Notice| notice.percent.is_some() || is_awaiting && !notice.is_error;
        if self.notice().is_none_or(gives_way) {
            self.notices.set(self.loading.notice(&self.parts.document));
        }
    }

    /// Simulates one more slice, and returns the layers that can be opened now.
    pub(crate) fn load_on(&mut self) -> Option<Reopening> {
        if !self.is_loading() {
            return None;
        }
        let was_partial = self.document.run.is_partial();
        if let Some(run) = self.document.partial_run() {
            self.extend(run.clone().load_on(SLICE));
        }
        self.apply_due(was_partial)
    }

    /// Goes to the awaited moment however long that takes, because a command is meant for it.
    /// Returns the layers that have waited for that moment.
    pub(crate) fn reach_awaited_moment(&mut self) -> Option<Reopening> {
        let moment = self.awaited_moment()?;
        self.extend(self.document.run.clone().play_towards(moment.time, u64::MAX));
        self.notices.clear();
        self.apply_due(true)
    }

    /// Does what has waited for the part of the run that is simulated now.
    fn apply_due(&mut self, was_partial: bool) -> Option<Reopening> {
        let due = self.loading.take_due(&self.parts.document.run, self.parts.player.playhead());
        if let Some((bookmark, _)) = due {
            self.pause_at(bookmark);
        }
        if was_partial && !self.document.run.is_partial() {
            self.report_problems(self.loading.recorded().as_ref());
        }
        if self.document.partial_run().is_none() {
            self.loading = Loading::default();
        }
        due.and_then(|(_, reopening)| reopening)
    }

    /// Says if a run was cut short, differs from its recording, or has lines that do nothing.
    fn report_problems(&mut self, recorded: Option<&Recorded>) {
        let run = &self.parts.document.run;
        match problems::on_opening(run, recorded) {
            None => {}
            Some((text, true)) => self.notices.say_error(text),
            Some((text, false)) => {
                // The author of a lesson needs to know which steps have changed.
                let is_lesson = self.parts.document.outline().has_questions();
                let steps = if is_lesson { outdated::of_steps(run) } else { None };
                self.notices.say(steps.unwrap_or(text));
            }
        }
    }
}
