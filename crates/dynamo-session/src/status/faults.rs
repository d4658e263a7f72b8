//! The faults that are in effect, each with the commands that end it.

use dynamo_analysis::condition::{ending_commands, is_affected};
use dynamo_core::config::Detector;
use dynamo_explain::phrases::{FaultWords, Headline, Names, StatusWords, faulty_nodes};
use dynamo_sim::data_centres::DataCentres;
use dynamo_sim::rate::Rate;
use dynamo_sim::script::FaultKind;
use dynamo_sim::{Command, Script, View};

use super::{ClusterProblem, Concern, MOST_NAMED, Remedy};
use crate::trace::shared::SharedRun;

/// All faults, the most serious first.
pub(super) fn all(run: &SharedRun, view: &View) -> Vec<ClusterProblem> {
    listed(run, view, &|_, _| true)
}

/// The faults that the status names. A node that is down is only that, until it restarts.
pub(super) fn visible(run: &SharedRun, view: &View) -> Vec<ClusterProblem> {
    let is_down = |node| is_affected(view, node, FaultKind::Crash);
    listed(run, view, &|kind, end| {
        kind == FaultKind::Crash || !end.faulty_node().is_some_and(is_down)
    })
}

fn listed(
    run: &SharedRun,
    view: &View,
    is_offered: &dyn Fn(FaultKind, &Command) -> bool,
) -> Vec<ClusterProblem> {
    let run = run.get();
    let mut problems = Vec::new();
    for kind in FaultKind::ALL {
        let Some(words) = FaultWords::of(kind, None).status else { continue };
        let mut ends = ending_commands(run.script(), view, kind);
        ends.retain(|end| is_offered(kind, end));
        // In the order of their crashes, so that a further crash moves no button.
        ends.sort_by_cached_key(|end| last_crash(run.script(), end));
        if !ends.is_empty() {
            problems.push(problem(view, &words, ends));
        }
    }
    problems
}

/// The last line that crashes the node of a command.
fn last_crash(script: &Script, command: &Command) -> Option<usize> {
    let crash = Command::Crash(command.faulty_node()?);
    script.lines.iter().rposition(|line| line.command == crash)
}

fn problem(view: &View, words: &StatusWords, ends: Vec<Command>) -> ClusterProblem {
    let headline = headline(view, &words.headline, &ends);
    let mut remedies = Vec::new();
    for end in by_data_centre(view, ends) {
        let target = target(view, &end);
        let remedy = Remedy::new(format!("{} {target}", words.remedy), end);
        remedies.push(match words.headline {
            Headline::Network(_) => remedy.labelled(words.remedy),
            Headline::Nodes(_) if !remedies.is_empty() => remedy.labelled(&target),
            Headline::Nodes(_) | Headline::Counted(_) => remedy,
        });
    }
    ClusterProblem { remedies, ..ClusterProblem::new(Concern::Fault, headline, "") }
}

/// These commands, with one restart for each data centre that is down as a whole.
fn by_data_centre(view: &View, ends: Vec<Command>) -> Vec<Command> {
    let restarted = |end: &Command| match end {
        Command::Restart(node) => Some(*node),
        _ => None,
    };
    let centres = DataCentres::of(view);
    let down = centres.among(&Vec::from_iter(ends.iter().filter_map(restarted)));
    let mut merged = Vec::new();
    for end in ends {
        let centre =
            restarted(&end).and_then(|node| down.iter().find(|centre| centre.has(node.into())));
        let end = centre.map_or(end, |centre| Command::RestartZone(centre.zone.clone()));
        if !merged.contains(&end) {
            merged.push(end);
        }
    }
    merged
}

fn headline(view: &View, headline: &Headline, ends: &[Command]) -> String {
    match headline {
        Headline::Nodes(predicate) => {
            let nodes = Vec::from_iter(ends.iter().filter_map(Command::faulty_node));
            faulty_nodes(view, &nodes, *predicate, MOST_NAMED)
        }
        Headline::Network(sentence) => sentence(view),
        Headline::Counted(forms) if ends.len() == 1 => format!("A {}.", forms.one),
        Headline::Counted(forms) => format!("{} {}.", ends.len(), forms.several),
    }
}

/// What a remedy applies to, as its button names it.
fn target(view: &View, end: &Command) -> String {
    let name = |endpoint| Names::of(view).list(&[endpoint]);
    match end {
        Command::Link(link) => format!("{} → {}", name(link.from), name(link.to)),
        Command::RestartZone(zone) => zone.to_string(),
        Command::Message(message, _) => name(message.to),
        _ => end.faulty_node().map_or_else(|| "the network".into(), |node| view.name(node)),
    }
}

/// The settings under which replicas need not converge. They are the user's, so none has a remedy.
pub(super) fn settings(view: &View) -> Vec<ClusterProblem> {
    let settings = &view.settings;
    let all = [
        (settings.loss != Rate::NEVER, "loss", "drops messages"),
        (settings.corruption != Rate::NEVER, "corruption", "damages messages"),
        (settings.capacity > 0, "capacity", "drops excess messages"),
        (settings.config.detector == Detector::Contrary, "detector", "prevents handoff"),
    ];
    let problem = |(_, name, effect)| {
        ClusterProblem::new(Concern::Setting, format!("The setting “{name}” {effect}."), "")
    };
    all.into_iter().filter(|(applies, ..)| *applies).map(problem).collect()
}
