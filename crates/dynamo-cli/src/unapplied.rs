//! The commands that a run rejected or never ran. An `expect` line proves nothing about a fault that
//! did not happen, so a script that has one must permit them with `expect rejected=N`.

use std::collections::BTreeMap;

use dynamo_analysis::changes::is_late_rejection;
use dynamo_core::{BadChange, Change, Fact, Member, NodeId, Strategy};
use dynamo_lab::rejection::Rejection;
use dynamo_sim::english::counted_as;
use dynamo_sim::script::Expectation;
use dynamo_sim::trace::idle::idle_lines;
use dynamo_sim::trace::{Record, Refused, Trace};
use dynamo_sim::{Command, Moment, Run, Script, Setup, TraceEvent};

/// Names the commands that were rejected or never ran, if the script's `expect` permits fewer.
pub fn complaint(run: &Run) -> Option<String> {
    let script = run.script();
    // A truncated run has its own exit code, and its last lines never had their turn.
    if script.expect.is_empty() || run.truncation().is_some() {
        return None;
    }
    let sentences = unapplied_lines(run);
    let count = sentences.len();
    let permitted = permitted_rejections(script).unwrap_or(0);
    (count > permitted).then(|| {
        format!(
            "{} rejected or never ran, and `expect` permits {permitted}. Correct the script, or \
             write `expect rejected={count}`.\n  {}",
            counted_as(count, "command was", "commands were"),
            sentences.join("\n  ")
        )
    })
}

/// The N of the script's last `expect rejected=N`.
pub fn permitted_rejections(script: &Script) -> Option<usize> {
    script.expect.iter().rev().find_map(Expectation::permitted_rejections)
}

/// A sentence for each line that was rejected or never ran, in the order of the script.
fn unapplied_lines(run: &Run) -> Vec<String> {
    let (script, trace) = (run.script(), run.trace());
    let mut tracker = Tracker::new(&script.setup);
    let end = trace.count_until(Moment::end_of(script.horizon()));
    trace.show(0, end, |_, record| tracker.read(trace, record));

    let mut sentences = BTreeMap::new();
    for (line, why) in tracker.rejected {
        sentences.insert(line, Rejection { line, why }.describe(script));
    }
    for line in idle_lines(script, trace, script.horizon()) {
        sentences.entry(line.index).or_insert(line.sentence);
    }
    sentences.into_values().collect()
}

/// Collects the rejected lines of a trace, except those whose result was already true.
struct Tracker<'a> {
    setup: &'a Setup,
    /// The first reason for each line. A workload can have many.
    rejected: BTreeMap<usize, Refused>,
    /// The membership changes that were ordered and not rejected, oldest first.
    accepted: Vec<Order>,
    /// The changes that were rejected after a node had accepted them, once for each order.
    late_rejections: Vec<Change>,
    /// The changes in `late_rejections` that each node has noted.
    noted: BTreeMap<NodeId, Vec<Change>>,
}

/// A line that orders a membership change.
struct Order {
    line: usize,
    change: Change,
    /// Whether an earlier line had ordered the same result.
    is_repetition: bool,
}

impl<'a> Tracker<'a> {
    fn new(setup: &'a Setup) -> Self {
        Tracker {
            setup,
            rejected: BTreeMap::new(),
            accepted: Vec::new(),
            late_rejections: Vec::new(),
            noted: BTreeMap::new(),
        }
    }

    fn read(&mut self, trace: &Trace, record: &Record) {
        match &record.event {
            TraceEvent::CommandRefused { line, command, why }
                if !self.is_already_true(command, why) =>
            {
                self.rejected.entry(*line as usize).or_insert_with(|| why.clone());
            }
            TraceEvent::CommandApplied { line, command: Command::Membership { change, .. } } => {
                let is_repetition = self.intended().has(change);
                let order = Order { line: *line as usize, change: change.clone(), is_repetition };
                self.accepted.push(order);
            }
            // Two nodes can each accept a change, although only one of the two is possible.
            TraceEvent::Noted { node, fact: Fact::ChangeRefused { change, why } } => {
                let is_news = !is_late_rejection(trace, record) || self.note_late(*node, change);
                if is_news {
                    self.reject_latest(change, *why);
                }
            }
            // A node without a history notes all of it again.
            TraceEvent::Noted { node, fact: Fact::FetchesRing } => {
                self.noted.remove(node);
            }
            _ => {}
        }
    }

    /// Records that a node has noted a late rejection, and returns whether it is the first to do so.
    fn note_late(&mut self, node: NodeId, change: &Change) -> bool {
        let count = |changes: &[Change]| changes.iter().filter(|other| *other == change).count();
        let noted = self.noted.entry(node).or_default();
        noted.push(change.clone());
        let is_first = count(noted) > count(&self.late_rejections);
        if is_first {
            self.late_rejections.push(change.clone());
        }
        is_first
    }

    /// Takes back the latest order of a change.
    fn reject_latest(&mut self, change: &Change, why: BadChange) {
        let Some(index) = self.accepted.iter().rposition(|order| order.change == *change) else {
            return;
        };
        let order = self.accepted.remove(index);
        if !(order.is_repetition && is_about_the_result(why)) {
            self.rejected.insert(order.line, Refused::Membership(why));
        }
    }

    /// The ring that the setup and the accepted commands ask for.
    fn intended(&self) -> IntendedRing {
        let mut ring = IntendedRing::of(self.setup);
        for order in &self.accepted {
            ring.apply(&order.change);
        }
        ring
    }

    /// Whether a command was rejected only because there was nothing left to do.
    fn is_already_true(&self, command: &Command, why: &Refused) -> bool {
        match (command, why) {
            (Command::Crash(_) | Command::CrashZone(_), Refused::AlreadyDown(_))
            | (Command::Restart(_) | Command::RestartZone(_), Refused::AlreadyUp(_))
            | (Command::Machine(..), Refused::AlreadySo(_)) => true,
            // The node that gives such a reason may not have heard of an earlier change yet.
            (Command::Membership { change, .. }, Refused::Membership(why)) => {
                is_about_the_result(*why) && self.intended().has(change)
            }
            _ => false,
        }
    }
}

/// Whether a node may give this reason because it sees the result of the change already.
fn is_about_the_result(why: BadChange) -> bool {
    matches!(why, BadChange::Member(_) | BadChange::NoMember(_) | BadChange::Same)
}

/// What membership changes can alter about a ring.
struct IntendedRing {
    members: BTreeMap<NodeId, Member>,
    replicas: u8,
    strategy: Strategy,
}

impl IntendedRing {
    fn of(setup: &Setup) -> Self {
        IntendedRing {
            members: setup.members().into_iter().map(|member| (member.node, member)).collect(),
            replicas: setup.quorum.n(),
            strategy: setup.placement(),
        }
    }

    /// Whether the ring already is as a change would make it.
    fn has(&self, change: &Change) -> bool {
        let is_member = |node| self.members.contains_key(node);
        match change {
            Change::Join(member) => self.members.get(&member.node) == Some(member),
            Change::Leave(node) | Change::Remove(node) => !is_member(node),
            // Members do not show whose tokens they have.
            Change::Replace { .. } => false,
            Change::Replicas(n) => self.replicas == *n,
            Change::Strategy(strategy) => self.strategy == *strategy,
        }
    }

    fn apply(&mut self, change: &Change) {
        match change {
            Change::Join(member) => {
                self.members.insert(member.node, member.clone());
            }
            Change::Leave(node) | Change::Remove(node) => {
                self.members.remove(node);
            }
            Change::Replace { dead, new } => {
                if let Some(member) = self.members.remove(dead) {
                    self.members.insert(*new, Member { node: *new, ..member });
                }
            }
            Change::Replicas(n) => self.replicas = *n,
            Change::Strategy(strategy) => self.strategy = *strategy,
        }
    }
}
