//! What the panels show: the run at the current moment.

pub mod cover;
pub mod data_centre;
pub mod exercise;
mod explained;
pub mod export;
mod finished;
pub mod health;
pub mod log;
pub mod node;
pub mod offer_search;
pub mod pair;
pub mod phrase;
pub mod replay;
pub mod ring_data;
pub mod rings;
mod seats;
pub mod slide;
pub mod traffic;
pub mod trees;
pub mod watch;

use std::rc::Rc;

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_analysis::pick::Pick;
use dynamo_analysis::quorums::{Counted, Quorums};
use dynamo_analysis::requests::latest_request;
use dynamo_core::{Key, NodeId, RequestId, Zone};
use dynamo_explain::phrases::Names;
use dynamo_explain::walkthrough::Highlight;
use dynamo_sim::history::{BranchTree, Place};
use dynamo_sim::trace::{Ended, EventId};
use dynamo_sim::view::RequestView;
use dynamo_sim::{Command, Moment, TraceEvent, View};
use itertools::Itertools;

use crate::merge::Merging;
use crate::overlays::why::Why;
use crate::playback::NextTurn;
use crate::selection::step_view::StepView;
use crate::selection::topic::Topic;
use crate::shown::health::Report;
use crate::shown::pair::SecondRun;
use crate::status::ClusterStatus;
use crate::trace::index::key_or_first;
use crate::trace::shared::{SharedRun, Viewer};
use crate::words;

/// The run at the current moment, with the selection and the key in focus.
#[derive(Clone, Debug)]
pub struct Shown {
    /// The run that was opened, with its branches.
    pub tree: Rc<BranchTree>,
    /// Which run of the tree is shown.
    pub place: Place,
    /// The pictured run: that one, or its variant while "Why?" explains it.
    pub run: SharedRun,
    /// The view of the run at the current moment.
    pub view: Rc<View>,
    /// How many records that view includes.
    pub events: usize,
    /// The mode of the stage.
    pub mode: Mode,
    /// The mode of free play that this mode and the selected view stand for.
    pub topic: Topic,
    /// The key in focus: its versions have colours.
    pub focus: Option<Key>,
    /// The selection.
    pub pick: Option<Pick>,
    /// The client whose reach All keys shows.
    pub client: Option<dynamo_core::ClientId>,
    /// When the user last chose Gossip.
    pub entered: Moment,
    /// The node whose view is shown. Without one, the actual state is shown.
    pub viewed_node: Option<NodeId>,
    /// The open merge table, while its client holds the siblings.
    pub merging: Option<Merging>,
    /// The open explanation.
    pub why: Option<Rc<Why>>,
    /// The second run, if two branches are compared.
    pub comparison: Option<Rc<SecondRun>>,
    /// What clients have experienced, if the run has a workload.
    pub report: Option<Rc<Report>>,
    /// What the step of a lesson asks the views to show.
    pub step_view: Rc<StepView>,
    /// Where a button applies, unless that is the current moment.
    pub next_turn: Option<Rc<NextTurn>>,
    /// What is wrong with the cluster. Only free play has it.
    pub status: Option<Rc<ClusterStatus>>,
}

/// Panels are rendered only at events and at the ends of steps.
impl PartialEq for Shown {
    fn eq(&self, other: &Self) -> bool {
        self.run == other.run
            && self.place == other.place
            && self.tree == other.tree
            && self.events == other.events
            && self.step_place() == other.step_place()
            && (self.mode, self.topic) == (other.mode, other.topic)
            && self.focus == other.focus
            && self.pick == other.pick
            && self.viewer() == other.viewer()
            && self.viewed_node == other.viewed_node
            && self.merging == other.merging
            && self.comparison == other.comparison
            && self.report == other.report
            && self.step_view == other.step_view
            && self.next_turn == other.next_turn
            && self.status == other.status
            && same_why(self.why.as_ref(), other.why.as_ref())
    }
}

/// Whether both are the same explanation.
fn same_why(one: Option<&Rc<Why>>, other: Option<&Rc<Why>>) -> bool {
    match (one, other) {
        (Some(one), Some(other)) => Rc::ptr_eq(one, other),
        (one, other) => one.is_none() && other.is_none(),
    }
}

impl Shown {
    /// The run where a button applies. Controls take their targets and values from there.
    pub fn in_turn(&self) -> Shown {
        let Some(next_turn) = &self.next_turn else { return self.clone() };
        let run = next_turn.document.run.clone();
        Shown {
            events: run.events_at(next_turn.moment),
            view: next_turn.view().clone(),
            run,
            ..self.clone()
        }
    }

    /// Whether nothing has been stored, lost or returned since an earlier state, as right after a
    /// click on Put. It may say no where it cannot tell quickly.
    pub fn has_data_of(&self, earlier: &Shown) -> bool {
        const MOST_READ: usize = 64;
        let run = self.run.get();
        let is_in_transit = |index| {
            use TraceEvent::*;
            matches!(
                run.trace().get(EventId(index as u32)).map(|record| &record.event),
                Some(
                    CommandApplied { command: Command::Operation(_), .. }
                        | OperationStarted(_)
                        | MessageSent { .. }
                        | MessageArrived { .. }
                        | DiskAsked { .. }
                        | TimerArmed { .. }
                        | TimerDisarmed { .. }
                        | TimerFired { .. }
                )
            )
        };
        self.run.continues(&earlier.run, earlier.events)
            && (earlier.events..earlier.events + MOST_READ).contains(&self.events)
            && (earlier.events..self.events).all(is_in_transit)
    }

    /// A step or an explanation's picture can end without an event.
    fn step_place(&self) -> (usize, bool) {
        (self.run.index().steps.over(self.view.moment), self.reason().is_some())
    }

    /// Whether the stage has the picture of Traffic. An explanation is about one key, and a lesson's
    /// step may be about single requests, or about traffic that its run does not have.
    pub fn is_traffic(&self) -> bool {
        let has_own_traffic = match &self.report {
            Some(report) => !report.is_added,
            None => self.step_view.step.is_none(),
        };
        self.topic == Topic::Traffic && self.why.is_none() && has_own_traffic
    }

    /// The view beside the stage: the chosen one, or else the first of the mode.
    pub fn tab(&self, chosen: Option<Tab>) -> Tab {
        let is_watched =
            self.mode == Mode::Keys && self.report.as_ref().is_some_and(|it| !it.is_added);
        chosen.unwrap_or(if is_watched { Tab::Traffic } else { Tab::of(self.mode)[0] })
    }

    /// The report for the health chart. A step can add traffic for its view alone.
    pub fn chart(&self) -> Option<Rc<Report>> {
        self.report.clone().filter(|it| !(it.is_added && self.step_view.hides_health))
    }

    /// For whom All keys and Gossip are drawn.
    pub fn viewer(&self) -> Viewer {
        Viewer { client: self.client, entered: self.entered }
    }

    /// The zones, if there are several.
    pub fn zones(&self) -> Vec<Zone> {
        let mut zones: Vec<Zone> = Vec::new();
        for member in self.view.ring.members() {
            if !zones.contains(&member.zone) {
                zones.push(member.zone.clone());
            }
        }
        if zones.len() > 1 { zones } else { Vec::new() }
    }

    /// Whether the card has an explanation, which is also the inspector of a request.
    pub fn is_explained(&self) -> bool {
        self.why.is_some() || matches!(self.pick, Some(Pick::Request(_)))
    }

    /// The events of the open explanation, with their step numbers.
    pub fn because(&self) -> &[(EventId, Option<usize>)] {
        self.why.as_ref().map_or(&[], |why| &why.events)
    }

    /// What the open explanation adds to the ring at this moment.
    pub fn reason(&self) -> Option<Highlight> {
        self.why.as_ref()?.picture(self.view.moment)
    }

    /// The quorums that a lesson's step outlines, unless an explanation has the ring.
    pub fn quorums(&self) -> Option<Quorums> {
        if self.why.is_some() {
            return None;
        }
        let key = self.focus.as_ref().filter(|_| self.step_view.shows_quorums)?;
        let put = *self.view.minted.get(key)?.last()?;
        let get = latest_request(&self.view, key)
            .filter(|last| matches!(last.ended, Some((_, Ended::Found { .. }, _))))?;
        let counted = |request| Counted::of(self.run.get().trace(), &self.view, request);
        Some(Quorums { write: counted(put), read: counted(get.started.request) })
    }

    /// The step number of an event in the open explanation.
    pub fn step(&self, id: EventId) -> Option<usize> {
        self.because().iter().find(|(other, _)| *other == id)?.1
    }

    /// The number of a version, which gives its letter and colour: the place of its put in the
    /// order in which the key's puts were stored.
    pub fn version(&self, key: &Key, request: RequestId) -> Option<usize> {
        self.view.minted.get(key)?.iter().position(|minted| *minted == request)
    }

    /// The key in focus, or else the one that the form starts with.
    pub fn form_key(&self) -> Option<Key> {
        key_or_first(self.focus.as_ref())
    }

    /// The name of a version, once a disk has stored it.
    pub fn version_name(&self, key: &Key, put: RequestId) -> Option<String> {
        Some(self.names().version(put, self.version(key, put)?))
    }

    /// A key's puts so far, oldest first.
    pub fn puts<'a>(&'a self, key: &'a Key) -> impl DoubleEndedIterator<Item = &'a RequestView> {
        let requests = self.view.requests.values().map(|request| &**request);
        let puts = requests.filter(|request| request.started.key == *key && is_put(request));
        puts.sorted_by_cached_key(|request| request.event)
    }

    /// The value that a put wrote; `None` if it deleted.
    pub fn value(&self, request: RequestId) -> Option<String> {
        written(&self.view, request)
    }

    /// The display names of the nodes and versions.
    pub fn names(&self) -> Names<'_> {
        Names::of(&self.view)
    }

    /// The nodes, in order.
    pub fn nodes(&self) -> Vec<NodeId> {
        self.view.nodes.keys().copied().collect()
    }
}

/// The value that a put wrote; `None` if it deleted.
pub fn written(view: &View, request: RequestId) -> Option<String> {
    match &view.requests.get(&request)?.started.access {
        dynamo_sim::trace::Access::Put { value, .. } => {
            value.as_ref().map(|value| value.as_str().to_string())
        }
        dynamo_sim::trace::Access::Get { .. } => None,
    }
}

/// Whether a request writes.
pub fn is_put(request: &RequestView) -> bool {
    matches!(request.started.access, dynamo_sim::trace::Access::Put { .. })
}

/// One of the two runs.
pub struct Side {
    /// Its name.
    pub name: String,
    /// Its view.
    pub view: Rc<View>,
    /// Whether commands go to it.
    pub is_shown: bool,
}

/// Both runs, in the order in which they are drawn.
pub fn sides(shown: &Shown, beside: &SecondRun) -> [Side; 2] {
    let name = words::run_name(&shown.tree, shown.place);
    let here = Side { name, view: shown.view.clone(), is_shown: true };
    let name = words::run_name(&shown.tree, beside.place);
    let there = Side { name, view: beside.view.clone(), is_shown: false };
    if beside.is_first { [there, here] } else { [here, there] }
}
