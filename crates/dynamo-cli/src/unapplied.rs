//! The commands that a run rejected or never ran. An `expect` line proves nothing about a fault that
//! did not happen, so a script that has one must permit them with `expect rejected=N`.

use std::collections::BTreeMap;

use dynamo_core::{BadChange, Change, Fact, Member, NodeId, Strategy};
use dynamo_lab::rejection::Rejection;
use dynamo_sim::english::counted_as;
use dynamo_sim::script::Expectation;
use dynamo_sim::trace::Refused;
use dynamo_sim::trace::idle::idle_lines;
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
    trace.show(0, end, |_, record| tracker.read(&record.event));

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
struct Tracker {
    /// The first reason for each line. A workload can have many.
    rejected: BTreeMap<usize, Refused>,
    pending: Vec<PendingChange>,
    intended: IntendedRing,
}

/// A membership change that was ordered, and has neither taken effect nor been rejected.
struct PendingChange {
    line: usize,
    change: Change,
    /// Whether an earlier line had ordered the same result.
    is_repetition: bool,
}

impl Tracker {
    fn new(setup: &Setup) -> Self {
        Tracker {
            rejected: BTreeMap::new(),
            pending: Vec::new(),
            intended: IntendedRing::of(setup),
        }
    }

    fn read(&mut self, event: &TraceEvent) {
        match event {
            TraceEvent::CommandRefused { line, command, why }
                if !self.is_already_true(command, why) =>
            {
                self.rejected.entry(*line as usize).or_insert_with(|| why.clone());
            }
            TraceEvent::CommandApplied { line, command: Command::Membership { change, .. } } => {
                self.pending.push(PendingChange {
                    line: *line as usize,
                    change: change.clone(),
                    is_repetition: self.intended.has(change),
                });
                self.intended.apply(change);
            }
            // Two nodes can each accept a change, although only one of the two is possible.
            TraceEvent::Noted { fact: Fact::ChangeRefused { change, why }, .. } => {
                if let Some(ended) = self.end(change)
                    && !(ended.is_repetition && is_about_the_result(*why))
                {
                    self.rejected.insert(ended.line, Refused::Membership(*why));
                }
            }
            TraceEvent::Noted { fact: Fact::ChangeInEffect { change, .. }, .. } => {
                self.end(change);
            }
            _ => {}
        }
    }

    /// Removes the latest pending order of a change. Every node notes its end, and the first counts.
    fn end(&mut self, change: &Change) -> Option<PendingChange> {
        let index = self.pending.iter().rposition(|pending| pending.change == *change)?;
        Some(self.pending.remove(index))
    }

    /// Whether a command was rejected only because there was nothing left to do.
    fn is_already_true(&self, command: &Command, why: &Refused) -> bool {
        match (command, why) {
            (Command::Crash(_) | Command::CrashZone(_), Refused::AlreadyDown(_))
            | (Command::Restart(_) | Command::RestartZone(_), Refused::AlreadyUp(_))
            | (Command::Machine(..), Refused::AlreadySo(_)) => true,
            // The node that gives such a reason may not have heard of an earlier change yet.
            (Command::Membership { change, .. }, Refused::Membership(why)) => {
                is_about_the_result(*why) && self.intended.has(change)
            }
            _ => false,
        }
    }
}

/// Whether a node may give this reason because it sees the result of the change already.
fn is_about_the_result(why: BadChange) -> bool {
    matches!(why, BadChange::Member(_) | BadChange::NoMember(_) | BadChange::Same)
}

/// The ring that the setup and the accepted commands ask for.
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
