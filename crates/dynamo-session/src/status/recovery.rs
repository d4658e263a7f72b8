//! "Recover all": the ordinary commands that lead back to a healthy cluster, found by trying them
//! on a copy of the run.
//!
//! ```text
//! end the faults -> wait for hints and membership changes -> repair a stale node -> wait -> ...
//! ```

use dynamo_analysis::condition::settling::{has_moved_keys, is_changing, is_writing};
use dynamo_analysis::condition::survey::Survey;
use dynamo_core::{Duration, NodeId, Timer};
use dynamo_sim::reach::is_running;
use dynamo_sim::trace::EVENT_WORK;
use dynamo_sim::{Command, Moment, Time, View, hold};

use super::{faults, has_departed};
use crate::commands::plan::Plan;
use crate::trace::order::next_millisecond;
use crate::trace::shared::SharedRun;

/// The longest wait for the cluster to settle. With a high `loss`, it may never do so.
const LONGEST_WAIT: Duration = Duration::seconds(30);
/// No command comes later than this.
const LONGEST: Duration = Duration::seconds(60);
/// The most that is simulated, so that a click stays short under heavy traffic too.
const MOST_WORK: u64 = 200_000 * EVENT_WORK;
/// The interval at which the cluster is examined.
const POLL: Duration = Duration::millis(20);
/// A repair can fail by chance, so a node gets a second one.
const ATTEMPTS: usize = 2;

/// The way back from a moment of a run that has no later commands.
pub(crate) fn plan(run: &SharedRun, from: Moment) -> Plan {
    let mut trial = Trial {
        run: run.clone().known_to(from.time),
        plan: Plan { commands: Vec::new(), end: from },
        deadline: from.time + LONGEST,
        most_work: run.get().work() + MOST_WORK,
    };
    let mut view = trial.run.get().view_at(from);
    trial.end_faults(&view);
    // While traffic keeps losing messages, the cluster never settles, and no repair would last.
    if run.index().loads.at(from).is_some() && !faults::settings(&view).is_empty() {
        return trial.plan;
    }
    loop {
        view = trial.wait();
        // A fault can begin to count, as when the cluster rejects the removal of a dead node.
        if trial.is_over() || !(trial.end_faults(&view) || trial.repair(&view)) {
            return trial.plan;
        }
    }
}

struct Trial {
    run: SharedRun,
    /// The commands so far. Its end is the trial's current moment.
    plan: Plan,
    deadline: Time,
    most_work: u64,
}

impl Trial {
    fn is_over(&self) -> bool {
        self.plan.end.time >= self.deadline.min(self.run.limit())
            || self.run.get().work() > self.most_work
    }

    /// Gives a command, and returns whether it was possible.
    fn give(&mut self, command: Command) -> bool {
        let now = self.plan.end;
        let earlier = self.plan.commands.iter().filter(|(_, given)| *given == command).count();
        if earlier >= ATTEMPTS || self.run.refusal(now, std::slice::from_ref(&command)).is_some() {
            return false;
        }
        self.run = self.run.with_command(now, command.clone());
        self.plan.commands.push((now, command));
        true
    }

    /// Returns whether there was a fault to end.
    fn end_faults(&mut self, view: &View) -> bool {
        let mut has_given = false;
        for remedy in faults::all(&self.run, view).into_iter().flat_map(|fault| fault.remedies) {
            has_given |= self.give(remedy.command);
        }
        has_given
    }

    /// Starts anti-entropy on one stale node, which may also repair the others.
    fn repair(&mut self, view: &View) -> bool {
        let gaps = Survey::of(&self.run.index().chronicle.tombstones, view).gaps;
        gaps.iter().any(|gap| gap.has_source && self.give(Command::Repair(gap.node)))
    }

    /// Lets time pass until the cluster has done what it does by itself.
    fn wait(&mut self) -> View {
        let (mut cursor, latest) = (self.run.get().cursor(), self.plan.end.time + LONGEST_WAIT);
        loop {
            let next = next_millisecond(self.plan.end.time + POLL);
            self.run = self.run.clone().known_to(next);
            self.plan.end = Moment::at(next.min(self.run.limit()));
            cursor.seek(&self.run.get(), self.plan.end);
            if next >= latest || self.is_over() || self.has_settled(cursor.view()) {
                return cursor.view().clone();
            }
        }
    }

    fn has_settled(&self, view: &View) -> bool {
        let is_member = |node: &NodeId| view.ring.member(*node).is_some();
        let mut nodes =
            view.nodes.iter().filter(|(id, _)| is_running(view, **id) && !has_departed(view, **id));
        let is_busy = nodes.any(|(id, node)| {
            // A wiped member refuses a repair until it has fetched the ring.
            let is_fetching = || self.run.refusal(view.moment, &[Command::Repair(*id)]).is_some();
            let is_outsider = !is_member(id) && !node.disk.is_empty();
            is_outsider
                || node.timers.contains_key(&Timer::Repair)
                || node.suspects.keys().any(is_member)
                || node.hints().next().is_some()
                || is_member(id) && is_fetching()
        });
        let mut flights = view.flights.values().filter(|flight| !hold::is_held(flight.due));
        let is_quiet = view.under_way.is_empty()
            && !is_writing(view)
            && flights.all(|it| it.message.key().is_none());
        let has_traffic = self.run.index().loads.at(view.moment).is_some();
        !is_busy && (is_quiet || has_traffic) && !is_changing(view) && !has_moved_keys(view)
    }
}
