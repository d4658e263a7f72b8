//! A run that all components share, with its index.

mod diagnoses;
mod playing;
mod readings;
mod revising;

use std::cell::{Ref, RefCell};
use std::rc::{Rc, Weak};

use dynamo_analysis::condition::Copies;
use dynamo_analysis::inspect::exchange::Exchange;
use dynamo_analysis::overview::{Mode, Overview, Placement, Rumour};
use dynamo_analysis::pick::Pick;
use dynamo_check::audit::Audit;
use dynamo_check::audit::health::Health;
use dynamo_core::{ClientId, Duration, Key};
use dynamo_explain::steps;
use dynamo_explain::steps::obstacles::one_sided;
use dynamo_explain::steps::{Caption, Ending, Repair, StepKind};
use dynamo_sim::history::admission::Admission;
use dynamo_sim::script::{MAX_TIME, Workload};
use dynamo_sim::trace::{EventId, Refused};
use dynamo_sim::view::Labels;
use dynamo_sim::{Command, Moment, Run, Script, Time, View};

use crate::trace::index::{LogRow, RunIndex};
use diagnoses::Diagnoses;
pub(crate) use playing::WORK_BEFORE_SHOWING;
pub use playing::without_waiting;
use readings::Readings;

/// For whom All keys and Gossip are drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Viewer {
    /// The client whose reach All keys shows.
    pub client: Option<ClientId>,
    /// When Gossip was chosen. A suspicion that had ended by then is no news.
    pub entered: Moment,
}

/// A shared run. Playing on extends it in place. That is safe because the trace follows from the
/// script: an older handle sees more of the same run, never another one.
#[derive(Clone, Debug)]
pub struct SharedRun {
    run: Rc<RefCell<Run>>,
    index: Rc<RunIndex>,
    /// The index of the handle that is furthest ahead. No record is read twice.
    newest_index: Rc<RefCell<Rc<RunIndex>>>,
    /// The time up to which it is loaded, if that is after its horizon.
    goal: Time,
    health: Rc<RefCell<Health>>,
    /// Where the keys were when that was last asked.
    placement: Rc<RefCell<Placement>>,
    admission: Rc<RefCell<Admission>>,
    readings: Rc<RefCell<Readings>>,
    diagnoses: Rc<RefCell<Diagnoses>>,
    /// The run before the last change, and the number of records that both have.
    origin: (Weak<RefCell<Run>>, usize),
}

impl PartialEq for SharedRun {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.index, &other.index)
    }
}

impl SharedRun {
    /// Shares a run.
    pub fn new(mut run: Run) -> Self {
        let index = RunIndex::of(&mut run);
        SharedRun::of(run, index)
    }

    fn of(run: Run, index: RunIndex) -> Self {
        let health = Rc::new(RefCell::new(Health::new(&run.script().setup)));
        let index = Rc::new(index);
        SharedRun {
            run: Rc::new(RefCell::new(run)),
            newest_index: Rc::new(RefCell::new(index.clone())),
            index,
            goal: Time::ZERO,
            health,
            placement: Rc::default(),
            admission: Rc::default(),
            readings: Rc::default(),
            diagnoses: Rc::default(),
            origin: Default::default(),
        }
    }

    /// Takes over the comments of a script. No earlier state may share the run.
    pub(crate) fn annotate(&self, script: &Script) {
        self.run.borrow_mut().annotate(script);
    }

    /// Names its versions by these labels.
    pub fn set_labels(&self, labels: &Labels) {
        // A run that has them already may be borrowed.
        if self.get().labels() != labels {
            self.run.borrow_mut().set_labels(labels.clone());
        }
    }

    /// A copy that shares nothing. It is cheaper than a replay.
    pub(crate) fn copy(&self) -> Self {
        let copy = SharedRun::of(self.get().clone(), RunIndex::clone(&self.index));
        copy.newest_index.replace(self.newest_index.borrow().clone());
        copy.health.replace(self.health.borrow().clone());
        SharedRun { goal: self.goal, ..copy }
    }

    /// The run itself. Drop the borrow soon: playing on needs the run alone.
    pub fn get(&self) -> Ref<'_, Run> {
        self.run.borrow()
    }

    /// The run index.
    pub fn index(&self) -> &Rc<RunIndex> {
        &self.index
    }

    /// The traffic that the switch starts at a moment.
    pub fn next_traffic(&self, now: Moment) -> Workload {
        self.index.loads.next_traffic(now, &self.get().script().setup)
    }

    /// The health of the run so far. Each record is audited once, when it is first needed.
    pub fn health(&self) -> Ref<'_, Health> {
        let run = self.get();
        if self.health.borrow().audit().records() < run.trace().len() {
            self.health.borrow_mut().follow(run.trace(), run.trace().len());
        }
        self.health.borrow()
    }

    /// The flags of all results so far.
    pub fn audit(&self) -> Ref<'_, Audit> {
        Ref::map(self.health(), Health::audit)
    }

    /// Where all keys are in a view of this run. Drop the borrow before asking again.
    pub fn placement(&self, view: &View, client: Option<ClientId>) -> Ref<'_, Placement> {
        self.placement.borrow_mut().follow(self.get().trace(), &self.index.chronicle, view, client);
        self.placement.borrow()
    }

    /// What the cluster stores of a key in a view of this run.
    pub fn copies<'a>(&self, view: &'a View, key: &'a Key) -> Copies<'a> {
        let mut copies = Copies::of(view, key);
        copies.find_erased(&self.index.chronicle.tombstones);
        copies
    }

    /// Why the simulator would refuse one of these commands for the cluster at a moment.
    pub(crate) fn refusal(&self, at: Moment, commands: &[Command]) -> Option<Refused> {
        let (changes, now) = (&self.index.cluster_changes, self.events_at(at));
        let past = &changes[..changes.partition_point(|id| (id.0 as usize) < now)];
        let records = past.last().map_or(0, |id| id.0 as usize + 1);
        self.admission.borrow_mut().refusal(&self.get(), records, commands)
    }

    /// The subject of Gossip in a view of this run, given the selection.
    pub fn rumour(&self, view: &View, pick: Option<&Pick>, entered: Moment) -> Rumour {
        let node = if let Some(Pick::Node(node)) = pick { Some(*node) } else { None };
        Rumour::of(self.get().trace(), &self.index.chronicle, view, node, entered)
    }

    /// Passes what a mode is drawn from to a function. One key needs only the view.
    pub(crate) fn with_overview(
        &self,
        mode: Mode,
        view: &View,
        pick: Option<&Pick>,
        viewer: Viewer,
        with: &mut dyn FnMut(Option<Overview<'_>>),
    ) {
        match mode {
            Mode::Key => with(None),
            Mode::Keys => with(Some(Overview::Keys(&self.placement(view, viewer.client)))),
            Mode::Gossip => with(Some(Overview::Gossip(&self.rumour(view, pick, viewer.entered)))),
        }
    }

    /// The caption of the `held` record in a view of this run, or else the newest one.
    pub fn caption(&self, view: &View, held: Option<EventId>) -> Option<Caption> {
        self.caption_beside(view, held, None)
    }

    /// The caption beside a picture of the key in `focus`. It names the key of any other version.
    pub fn caption_beside(
        &self,
        view: &View,
        held: Option<EventId>,
        focus: Option<&Key>,
    ) -> Option<Caption> {
        self.index.steps.caption(&self.get(), &self.audit(), view, held, focus)
    }

    /// The text below the stage. Unless an author has written one, All keys and Gossip describe
    /// their state. If that has no news for a request, Gossip gives its result instead.
    pub fn caption_in(
        &self,
        mode: Mode,
        view: &View,
        pick: Option<&Pick>,
        viewer: Viewer,
        held: Option<EventId>,
        focus: Option<&Key>,
    ) -> Option<String> {
        let caption = self.caption_beside(view, held, focus);
        let mut text = None;
        // The state does not show a command until it has had its effect.
        let step = self.index.steps.resting(view.moment).filter(|it| held == Some(it.record));
        let is_request = mode == Mode::Keys && step.is_some_and(|it| it.kind == StepKind::Command);
        // Nor does it show how a repair has ended.
        let ending = caption.as_ref().and_then(|caption| self.index.steps.ending(caption.id));
        let workload = self.index.loads.at(view.moment);
        let is_result = mode == Mode::Keys
            && workload.is_none()
            && ending.is_some_and(Ending::is_of_manual_repair);
        if !is_request && !is_result && !caption.as_ref().is_some_and(|it| it.is_narrated) {
            self.with_overview(mode, view, pick, viewer, &mut |overview| {
                let Some(overview) = overview else { return };
                if let Overview::Gossip(rumour) = overview
                    && rumour.is_settled()
                    && self.has_request_since(viewer.entered, view)
                {
                    return;
                }
                let routing = workload
                    .as_ref()
                    .and_then(|load| one_sided(&self.get().script().setup, view, load));
                text = steps::state(view, overview, routing.as_deref());
            });
        }
        text.or(caption.map(|it| it.text))
    }

    /// Whether the last command of a view is a single request, and was given since a moment.
    fn has_request_since(&self, since: Moment, view: &View) -> bool {
        let (chronicle, events) = (&self.index.chronicle, self.events_at(view.moment));
        let run = self.get();
        let given = chronicle.last_command(events).and_then(|id| run.trace().get(id));
        chronicle.requested(events).is_some() && given.is_some_and(|record| record.moment >= since)
    }

    /// The record whose caption describes the motion at a moment.
    pub(crate) fn playing_caption(&self, now: Moment) -> Option<EventId> {
        let steps = &self.index.steps;
        let passage = steps.passage(now).map(|passage| passage.record);
        passage.or_else(|| steps.recent(now, self.events_at(now)).next())
    }

    /// The whole exchange in which a difference was found.
    pub fn exchange(&self, repair: &Repair) -> Option<Exchange> {
        let run = self.get();
        // The peer may have begun an exchange of its own in the meantime.
        let earlier = self.index.exchanges.iter().rev().skip_while(|begun| **begun > repair.id);
        earlier
            .filter_map(|begun| {
                Exchange::last(run.trace(), &[*begun], run.trace().len(), repair.nodes)
            })
            .find(|exchange| exchange.by == repair.nodes[0])
    }

    /// The search that repairs a key, or else the first. Playback and the Merkle view both show it.
    pub(crate) fn drawn_search(&self, searches: &[Repair], key: Option<&Key>) -> Option<Repair> {
        let run = self.get();
        let repairs_key = |search: &&Repair| {
            let sent = self.exchange(search).into_iter().flat_map(|exchange| exchange.sent);
            let mut keys = sent.filter_map(|sent| run.trace().message(sent.event)?.1.key());
            keys.any(|repaired| Some(repaired) == key)
        };
        searches.iter().find(repairs_key).or(searches.first()).copied()
    }

    /// The log row of a record.
    pub fn row_of(&self, id: EventId) -> Option<LogRow> {
        self.index.row(self.get().trace(), id)
    }

    /// The last row of the log at or before a moment.
    pub fn row_at(&self, moment: Moment) -> Option<LogRow> {
        let run = self.get();
        let last = self.index.rows_until(run.trace(), moment).last()?;
        self.index.row(run.trace(), *last)
    }

    /// The time up to which the run has been played.
    pub fn known_until(&self) -> Time {
        self.index.known_until
    }

    /// The first moment that is shown. It comes after the events of the first instant, so the
    /// processes run and the faults that the script begins with are in effect.
    pub fn start(&self) -> Moment {
        let behind = Moment::at(Time::ZERO + Duration::micros(1));
        self.get().previous_moment(behind).unwrap_or_default()
    }

    /// The time at which the script pauses.
    pub fn horizon(&self) -> Time {
        self.get().script().horizon()
    }

    /// The latest time up to which the run can be played.
    pub fn limit(&self) -> Time {
        if self.index.full { self.known_until() } else { MAX_TIME }
    }

    /// Whether both are handles of the same run.
    pub fn is_same_run(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.run, &other.run)
    }

    /// Whether it is known to begin with so many records of another run.
    pub(crate) fn continues(&self, earlier: &Self, records: usize) -> bool {
        let (origin, common) = &self.origin;
        self.is_same_run(earlier)
            || origin.as_ptr() == Rc::as_ptr(&earlier.run) && records <= *common
    }

    /// The number of records up to and including a moment.
    pub fn events_at(&self, moment: Moment) -> usize {
        self.get().trace().count_until(moment)
    }
}
