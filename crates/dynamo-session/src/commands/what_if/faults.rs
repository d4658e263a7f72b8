//! The faults that a replay can do without: their lines in a script, and their names.

use dynamo_explain::phrases::text::instant;
use dynamo_explain::phrases::{FaultWords, Names};
use dynamo_sim::script::{Cut, FaultKind, Trigger};
use dynamo_sim::{Command, Script, english};

/// One fault from its start to its end, by the indices of its lines.
struct Episode {
    kind: FaultKind,
    /// A fault can be renewed before it ends, as when a partition gets a new node.
    starts: Vec<usize>,
    /// A partition can heal in parts.
    ends: Vec<usize>,
    is_over: bool,
}

fn episodes(script: &Script) -> Vec<Episode> {
    let mut all: Vec<Episode> = Vec::new();
    for (index, line) in script.lines.iter().enumerate() {
        let command = &line.command;
        let first_command = |episode: &Episode| &script.lines[episode.starts[0]].command;
        for episode in all.iter_mut().filter(|episode| !episode.is_over) {
            if command.ends(first_command(episode), &script.setup) {
                episode.ends.push(index);
                episode.is_over = !may_end_only_a_part(command, first_command(episode));
            }
        }
        let Some(kind) = command.started_fault() else { continue };
        let renewed = all.iter_mut().find(|episode| {
            let has_same_target = command.has_target_of(first_command(episode), &script.setup);
            !episode.is_over && episode.kind == kind && has_same_target
        });
        match renewed {
            Some(episode) => episode.starts.push(index),
            None => {
                all.push(Episode { kind, starts: vec![index], ends: Vec::new(), is_over: false })
            }
        }
    }
    all
}

fn may_end_only_a_part(end: &Command, fault: &Command) -> bool {
    match (end, fault) {
        (Command::HealLinks(healed), Command::Cut(links) | Command::Clog(links)) => healed != links,
        (Command::Restart(_), Command::CrashZone(_)) => true,
        _ => false,
    }
}

/// The first line of the fault that a line starts or renews.
pub(crate) fn first_line(script: &Script, line: usize) -> Option<usize> {
    let episode = episodes(script).into_iter().find(|episode| episode.starts.contains(&line))?;
    Some(episode.starts[0])
}

/// The lines that a replay without some faults leaves out. Their ends go too, because the restart
/// of a running node would be refused.
pub(super) fn lines(script: &Script, faults: &[usize]) -> Vec<usize> {
    let is_omitted = |episode: &Episode| episode.starts.iter().any(|line| faults.contains(line));
    let (omitted, kept): (Vec<_>, Vec<_>) = episodes(script).into_iter().partition(is_omitted);
    // One heal can end two faults, and the crash that ends a pause is a fault of its own.
    let is_needed = |line: &usize| {
        kept.iter().any(|episode| episode.ends.contains(line) || episode.starts.contains(line))
    };
    let mut all = Vec::new();
    for episode in omitted {
        all.extend(episode.starts);
        all.extend(episode.ends.into_iter().filter(|line| !is_needed(line)));
    }
    all
}

/// What follows "What if": `n2 and n3 had not crashed`.
pub(crate) fn clause(script: &Script, faults: &[usize]) -> String {
    let mut groups: Vec<(Vec<String>, String)> = Vec::new();
    for line in faults {
        let Some((subject, predicate)) = dated_words(script, *line) else { continue };
        match groups.iter_mut().find(|(_, shared)| *shared == predicate) {
            Some((subjects, _)) => subjects.push(subject),
            None => groups.push((vec![subject], predicate)),
        }
    }
    let clauses = groups
        .iter()
        .map(|(subjects, predicate)| format!("{} had not {predicate}", english::listed(subjects)));
    english::listed(&Vec::from_iter(clauses))
}

/// The words for a fault, with its time if another fault of the script has the same ones.
fn dated_words(script: &Script, line: usize) -> Option<(String, String)> {
    let own = words(script, line)?;
    let episodes = episodes(script);
    let namesakes =
        episodes.iter().filter(|episode| words(script, episode.starts[0]).as_ref() == Some(&own));
    let recurs = namesakes.count() > 1;
    let (subject, predicate) = own;
    Some(match script.lines[line].trigger {
        Trigger::At(at) if recurs => (subject, format!("{predicate} at {}", instant(at.time))),
        _ => (subject, predicate.into()),
    })
}

/// What stands before "had not" for the fault that a line starts, and what follows it.
fn words(script: &Script, line: usize) -> Option<(String, &'static str)> {
    let command = &script.lines.get(line)?.command;
    let names = Names::of_setup(&script.setup);
    let target = match command {
        Command::CrashZone(zone) => format!("zone {zone}"),
        Command::Cut(Cut::OneWay(from, to)) => {
            format!("the link from {} to {}", names.list(from), names.list(to))
        }
        Command::Link(link) => {
            format!("the link from {} to {}", names.list(&[link.from]), names.list(&[link.to]))
        }
        Command::Message(message, _) => format!("the message to {}", names.list(&[message.to])),
        _ => match command.faulty_node() {
            Some(node) => script.setup.name(node),
            None => "the network".into(),
        },
    };
    let words = FaultWords::of(command.started_fault()?, Some(command)).what_if;
    Some((target + words.part, words.predicate))
}
