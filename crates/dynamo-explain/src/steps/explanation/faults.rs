//! The faults behind a wrong result, as the first sentence of its story.

use dynamo_analysis::account::{Account, Claim, Origin};
use dynamo_analysis::condition::harms_other_nodes;
use dynamo_check::audit::Flag;
use dynamo_core::{Endpoint, NodeId};
use dynamo_sim::script::FaultKind;
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::{TraceEvent, View};

use crate::claims::{Fragment, Words};
use crate::phrases::{CauseWords, FaultWords, Names};
use crate::steps::narrator::nodes;

/// What is said about a fault.
#[derive(PartialEq)]
enum Clause {
    /// What follows the name of one node, and what follows the names of several.
    Predicate(String, String),
    /// A whole clause.
    Text(String),
}

/// The faults that an opening names.
pub(crate) struct Faults {
    /// The sentence, without its full stop.
    pub text: String,
    /// Their commands.
    pub origins: Vec<Origin>,
}

/// Words the faults of a diagnosis that the flagged request or the missed write has met.
pub(crate) fn describe(
    trace: &Trace,
    view: &View,
    flag: &Flag,
    faults: &[EventId],
) -> Option<Faults> {
    let write = Account::of(trace, view, flag.write)?;
    let flagged = Account::of(trace, view, flag.request)?;
    let mut involved = participants(trace, view, &write);
    involved.extend(participants(trace, view, &flagged));

    // Settings and membership changes have no origin. The second sentence names them.
    let is_relevant = |id: &EventId| {
        Origin::of(trace, *id).is_some_and(|origin| !is_bystander(trace, *id, origin, &involved))
    };
    let mut relevant: Vec<EventId> = faults.iter().copied().filter(is_relevant).collect();
    relevant.sort_unstable();
    relevant.dedup();

    let origins = Vec::from_iter(relevant.iter().filter_map(|id| Origin::of(trace, *id)));
    let text = Wording { trace, view, write: &write }.sentence(&relevant);
    (!origins.is_empty()).then_some(Faults { text, origins })
}

/// Whether a fault struck a node that took part in neither request. Under traffic a replay can
/// confirm such a fault, because it changes the load balancer's draws.
fn is_bystander(trace: &Trace, id: EventId, origin: Origin, involved: &[NodeId]) -> bool {
    !harms_other_nodes(origin.kind)
        && struck_node(trace, id).is_some_and(|node| !involved.contains(&node))
}

/// The nodes that a request was sent to or should have reached.
fn participants(trace: &Trace, view: &View, account: &Account) -> Vec<NodeId> {
    let mut all = account.primaries(trace, view);
    all.extend(account.started.via);
    for attempt in &account.attempts {
        if let Endpoint::Node(node) = attempt.coordinator {
            all.push(node);
        }
        all.extend(attempt.contacts.iter().map(|contact| contact.replica.node));
    }
    for turn in account.approach(trace, view) {
        if let Claim::Forwarded { to, .. } = turn.claim {
            all.push(to);
        }
    }
    all
}

fn struck_node(trace: &Trace, id: EventId) -> Option<NodeId> {
    match &trace.get(id)?.event {
        TraceEvent::NodeCrashed { node } | TraceEvent::DiskChanged { node, .. } => Some(*node),
        TraceEvent::CommandApplied { command, .. } => command.faulty_node(),
        _ => None,
    }
}

struct Wording<'a> {
    trace: &'a Trace,
    view: &'a View,
    /// The write that was missed or lost.
    write: &'a Account,
}

impl Wording<'_> {
    /// Some faults as one sentence. Nodes with the same fault share a clause.
    fn sentence(&self, faults: &[EventId]) -> String {
        let mut groups: Vec<(Clause, Vec<NodeId>)> = Vec::new();
        for &id in faults {
            let Some(origin) = Origin::of(self.trace, id) else { continue };
            let node = struck_node(self.trace, id);
            let clause = self.clause(id, origin.kind, node);
            match groups.iter_mut().find(|(shared, _)| *shared == clause) {
                Some((_, nodes)) => nodes.extend(node.filter(|node| !nodes.contains(node))),
                None => groups.push((clause, Vec::from_iter(node))),
            }
        }
        let clauses = groups.into_iter().map(|(clause, mut struck)| match clause {
            Clause::Predicate(one, several) => {
                struck.sort_unstable();
                let predicate = if struck.len() == 1 { one } else { several };
                Fragment::named(format!("{} {predicate}", nodes(Names::of(self.view), &struck)))
            }
            Clause::Text(text) => Fragment::plain(text),
        });
        Words::enumeration(clauses.collect())
    }

    fn clause(&self, id: EventId, kind: FaultKind, node: Option<NodeId>) -> Clause {
        let command = match self.trace.get(id).map(|record| &record.event) {
            Some(TraceEvent::CommandApplied { command, .. }) => Some(command),
            _ => None,
        };
        match FaultWords::of(kind, command).cause {
            CauseWords::Nodes(forms) => Clause::Predicate(forms.one.into(), forms.several.into()),
            CauseWords::Clause(text) => Clause::Text(text.into()),
            CauseWords::Outage => self.crash(id, node),
        }
    }

    /// Says when a node crashed: after the write, or before it and without a restart until then, or
    /// before it with such a restart.
    fn crash(&self, id: EventId, node: Option<NodeId>) -> Clause {
        let verb = Words::of(self.write, self.view).verb();
        if self.write.ended.as_ref().is_some_and(|(end, _)| *end < id) {
            return action(&format!("crashed after the {verb}"));
        }
        let mut has_restarted = false;
        self.trace.show(id.0 as usize, self.write.began.max(id).0 as usize, |_, record| {
            has_restarted |= matches!(record.event, TraceEvent::NodeStarted { boot } if Some(boot.node) == node);
        });
        match has_restarted {
            true => action(&format!("had crashed before the {verb}")),
            false => state(&format!("down during the {verb}")),
        }
    }
}

fn state(state: &str) -> Clause {
    Clause::Predicate(format!("was {state}"), format!("were {state}"))
}

fn action(action: &str) -> Clause {
    Clause::Predicate(action.into(), action.into())
}
