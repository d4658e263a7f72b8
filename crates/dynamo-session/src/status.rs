//! What is wrong with the cluster, and the way back.
//!
//! Faults are cheap to find. The sentences take them from the picture, and the buttons from where
//! the next click applies. What is wrong with the data takes a survey of all disks, which
//! `shown/watch.rs` repeats only between actions.

mod faults;
mod leftovers;
mod membership;
pub(crate) mod recovery;
mod stale;

use dynamo_analysis::condition::survey::Survey;
use dynamo_core::{ClientId, Key, NodeId};
use dynamo_explain::phrases::listed;
use dynamo_sim::reach::is_running;
use dynamo_sim::{Command, View};
use itertools::Itertools;

use crate::trace::shared::SharedRun;
use crate::words::quoted;
use dynamo_analysis::condition::has_departed;

/// More nodes than this are counted instead of named.
const MOST_NAMED: usize = 3;

/// What a problem is about, the most important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Concern {
    /// A fault that a command can end.
    Fault,
    /// A membership change or a repair that waits for such a fault to end.
    Blocked,
    /// A membership change or a repair that needs only time.
    Changing,
    /// Hints, or replicas that have yet to move to their new nodes.
    Handoff,
    /// A replica that is out of date.
    Stale,
    /// A setting under which replicas need not converge.
    Setting,
    /// What remains when replicas agree: a lost write, a resurrected value or a conflict.
    Leftover,
}

/// A button that solves a problem.
#[derive(Clone, Debug, PartialEq)]
pub struct Remedy {
    /// Its accessible name.
    pub name: String,
    /// The part of `name` that is shown where room is short.
    pub label: String,
    /// What it does.
    pub command: Command,
    /// Whether that is a get whose siblings the user goes on to merge.
    pub opens_merge: bool,
}

impl Remedy {
    fn new(name: String, command: Command) -> Remedy {
        Remedy { label: name.clone(), name, command, opens_merge: false }
    }

    fn labelled(self, label: &str) -> Remedy {
        Remedy { label: label.into(), ..self }
    }
}

/// One thing that is wrong.
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterProblem {
    /// What it is about.
    pub concern: Concern,
    /// A short sentence.
    pub headline: String,
    /// Its cause or its consequence. It may be empty.
    pub detail: String,
    /// A fault needs all of these, and any other problem one of them.
    pub remedies: Vec<Remedy>,
}

impl ClusterProblem {
    fn new(concern: Concern, headline: String, detail: &str) -> ClusterProblem {
        ClusterProblem { concern, headline, detail: detail.into(), remedies: Vec::new() }
    }
}

/// What is wrong with the stored data. The default says nothing about it.
#[derive(Debug, Default)]
pub struct Damage {
    problems: Vec<ClusterProblem>,
    /// The number of nodes that would stay stale after all hints were delivered.
    repairs: usize,
    is_converged: bool,
}

impl Damage {
    /// Withdraws the claim that replicas agree, until the next survey.
    pub(crate) fn forget_convergence(&mut self) {
        self.is_converged = false;
    }

    /// Surveys all disks. Versions of the `focus` are named by their letters, and `client` is the
    /// one that would get a stale key.
    pub fn of(run: &SharedRun, view: &View, focus: Option<&Key>, client: ClientId) -> Damage {
        let survey = Survey::of(&run.index().chronicle.tombstones, view);
        let mut problems = stale::handoffs(view, &survey);
        problems.extend(stale::replicas(run, view, &survey, focus, client));
        problems.extend(leftovers::all(run, view, &survey, focus, client));
        Damage { problems, repairs: survey.unhinted().len(), is_converged: survey.is_converged() }
    }
}

/// The state of the cluster at a glance.
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterStatus {
    /// What is wrong where the next click applies, the most important first.
    pub problems: Vec<ClusterProblem>,
    /// What is wrong in the picture, which may be behind that.
    pub pictured: Vec<ClusterProblem>,
    /// Whether "Recover all" is offered, because no single remedy is enough.
    pub offers_recovery: bool,
    is_converged: bool,
}

/// The circumstances of a status.
#[derive(Clone, Copy)]
pub struct Situation<'a> {
    /// The run in which the next click applies.
    pub run: &'a SharedRun,
    /// The cluster at that click.
    pub in_turn: &'a View,
    /// The cluster in the picture.
    pub on_screen: &'a View,
    /// Whether time passes.
    pub is_playing: bool,
    /// Whether the picture is still catching up with the last click.
    pub is_lagging: bool,
    /// Whether repairs may be offered. They could solve an exercise.
    pub has_shortcuts: bool,
}

impl ClusterStatus {
    /// Combines the faults of a situation with the last known damage.
    pub fn of(situation: Situation<'_>, damage: &Damage) -> ClusterStatus {
        let Situation { in_turn, on_screen, is_playing, has_shortcuts, .. } = situation;
        let mut problems = problems_in(in_turn, situation, damage);
        let pictured = if in_turn.moment == on_screen.moment {
            problems.clone()
        } else {
            problems_in(on_screen, situation, damage)
        };
        // A fault that the user has clicked can be ended at once. One that a demonstration brings
        // later would be a button without a reason.
        if !situation.is_lagging
            && !pictured.iter().any(|problem| problem.concern == Concern::Fault)
        {
            problems.retain(|problem| problem.concern != Concern::Fault);
        }
        let faults = problems.iter().filter(|problem| problem.concern == Concern::Fault);
        let clicks = damage.repairs + faults.map(|fault| fault.remedies.len()).sum::<usize>();
        let needs_time = problems.first().is_some_and(|first| {
            !is_playing && first.concern <= Concern::Stale && first.remedies.is_empty()
        });
        // While a recovery plays, the last survey still counts the repairs that it includes.
        let offers_recovery = has_shortcuts && !problems.is_empty() && (clicks > 1 || needs_time);
        ClusterStatus { problems, pictured, offers_recovery, is_converged: damage.is_converged }
    }

    /// Whether nothing is broken and no replica is left behind.
    pub(crate) fn is_healthy(&self) -> bool {
        self.problems.iter().all(|problem| problem.concern == Concern::Leftover)
    }

    /// What it says, the most important first. A view shows as many of them as fit.
    pub fn sentences(&self) -> Vec<&str> {
        match self.urgent() {
            [] if self.is_converged => vec!["All nodes are up, and replicas agree."],
            [] => vec!["All nodes are up."],
            [only] if only.concern != Concern::Leftover && !only.detail.is_empty() => {
                vec![&only.headline, &only.detail]
            }
            all => all.iter().map(|problem| problem.headline.as_str()).collect(),
        }
    }

    /// How many problems are left out by a view that shows so many sentences.
    pub fn unsaid(&self, sentences: usize) -> usize {
        self.pictured.len() - self.urgent().len().min(sentences)
    }

    /// The problems that get a sentence. Leftovers wait until the cluster is healthy.
    fn urgent(&self) -> &[ClusterProblem] {
        match self.pictured.partition_point(|problem| problem.concern < Concern::Leftover) {
            0 => &self.pictured,
            count => &self.pictured[..count],
        }
    }
}

/// The problems of one of a situation's two views, the most important first.
fn problems_in(view: &View, situation: Situation<'_>, damage: &Damage) -> Vec<ClusterProblem> {
    let Situation { run, on_screen, is_playing, has_shortcuts, .. } = situation;
    let mut problems = faults::visible(run, view);
    problems.extend(membership::change(run, view, on_screen));
    problems.extend(stale::open_repairs(view, is_playing));
    problems.extend(faults::settings(view));
    for mut problem in damage.problems.iter().cloned() {
        problem.remedies.retain(|remedy| {
            has_shortcuts && (remedy.opens_merge || can_repair(run, view, &remedy.command))
        });
        problems.push(problem);
    }
    problems.into_iter().sorted_by_key(|problem| problem.concern).collect()
}

/// The damage can be older than the last click, which may have crashed its node.
fn can_repair(run: &SharedRun, view: &View, command: &Command) -> bool {
    let node = match command {
        Command::Operation(get) => get.via,
        Command::Repair(node) => Some(*node),
        _ => None,
    };
    node.is_some_and(|node| {
        is_running(view, node) && run.refusal(view.moment, &[Command::Repair(node)]).is_none()
    })
}

/// Nodes in a sentence: `n2 and n3`, `5 nodes`.
fn named(view: &View, nodes: &[NodeId]) -> String {
    let nodes = distinct(nodes.to_vec());
    if nodes.len() > MOST_NAMED {
        return format!("{} nodes", nodes.len());
    }
    listed(&nodes.iter().map(|node| view.name(*node)).collect::<Vec<_>>())
}

fn distinct(mut nodes: Vec<NodeId>) -> Vec<NodeId> {
    nodes.sort_unstable();
    nodes.dedup();
    nodes
}
