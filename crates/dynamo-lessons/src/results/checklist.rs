//! The conditions that an author's clicks meet, and which of them make a fair goal.

use dynamo_core::{Change, Duration};
use dynamo_explain::claims::Fragment;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::{Cut, Line, MessageFault, OperationCommand, OperationKind};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Command, Moment, Run, TraceEvent, english};

use super::command_key::CommandKey;
use super::kinds::{self, Found, KINDS, Kind};
use super::{Span, commands, describe, distinct, replicas};

/// Traffic produces one kind of result for many clients.
const MOST_NAMED: usize = 3;
/// The results of a request that goes well, which say nothing about the faults before it.
const ORDINARY: [&str; 4] = ["put", "delete", "fresh-read", "get"];
const REPAIRS: [&str; 3] = ["hint-delivered", "read-repair", "key-repaired"];
pub(crate) const NO_CRASH: &str = "not action crash";
const PARTITION: &str = "partition";
const NO_CONFLICT: &str = "not result conflict";

/// The solution of an exercise in its author's run.
pub struct Clicks<'a> {
    /// The run.
    pub run: &'a Run,
    /// The commands.
    pub solution: &'a [Line],
    /// The moment of the first command.
    pub from: Moment,
    /// Where the step that is the exercise begins and ends.
    pub step: (Moment, Moment),
    /// The end of the automatic steps that follow it.
    pub aftermath: Moment,
}

/// A line of the checklist.
#[derive(Clone, Debug, PartialEq)]
pub struct Condition {
    /// What happens, for any client and node.
    pub phrase: Fragment,
    /// How narrow it can be: labels with their `dynamo-require` lines. The default comes first.
    pub variants: Vec<(String, Vec<String>)>,
    /// Its place if the most interesting condition comes first.
    pub rank: usize,
    /// Whether a goal with it requires the first command of the solution.
    pub is_first: bool,
    kind: &'static str,
    /// Present if it is about commands.
    key: Option<CommandKey>,
    /// When it last happens.
    event: EventId,
}

impl Clicks<'_> {
    /// The conditions that hold, in the order in which they come true.
    pub fn conditions(&self) -> Vec<Condition> {
        let span = self.span(self.run, self.end());
        let mut all: Vec<Condition> = Vec::new();
        for kind in &KINDS {
            let mut found = span.find(kind, None);
            match kind.name {
                commands::NAME => {}
                // While a partition lasts, `command-like` has it.
                PARTITION if !all.iter().any(is_healed_partition) => {}
                commands::LIKE => self.commands(&span, &found, &mut all),
                "get" if all.iter().any(|it| it.kind == "fresh-read") => {}
                name if ORDINARY.contains(&name) && !self.requests().any(|it| is_of(it, name)) => {}
                _ => {
                    found.retain(|it| it.end.is_none());
                    all.extend(self.result(kind, &found));
                }
            }
        }
        let of = |kind| all.iter().find(|it| it.kind == kind);
        if let (Some(put), None) = (of("put"), of("conflict")) {
            let variants = vec![(String::new(), vec![NO_CONFLICT.into()])];
            let (phrase, event) = (Fragment::plain("no write creates a sibling"), put.event);
            all.push(Condition {
                phrase,
                variants,
                rank: 0,
                is_first: false,
                kind: NO_CONFLICT,
                key: None,
                event,
            });
        }
        // The ring's power buttons are a shortcut to what most faults of the network do.
        let given = || self.solution.iter().map(|it| &it.command);
        if given().any(|it| matches!(it, Command::Cut(_) | Command::Link(_) | Command::Message(..)))
            && !given().any(|it| matches!(it, Command::Crash(_) | Command::CrashZone(_)))
        {
            let variants = vec![(String::new(), vec![NO_CRASH.into()])];
            let phrase = describe(NO_CRASH, &self.run.script().setup).unwrap_or_default();
            let condition = Condition {
                phrase,
                variants,
                rank: 0,
                is_first: false,
                kind: NO_CRASH,
                key: None,
                event: EventId(u32::MAX),
            };
            all.insert(all.len().min(1), condition);
        }
        for (rank, condition) in all.iter_mut().enumerate() {
            condition.rank = rank;
        }
        all.sort_by_cached_key(|it| it.event);
        all
    }

    /// The default goal: the outcome of the clicks. It includes their faults and settings only if
    /// the outcome would be the same without them.
    pub fn goal(&self) -> Vec<String> {
        let all = self.conditions();
        let of = |kind: &str| all.iter().find(|it| it.kind == kind);
        let own = self.run.trace().count_until(self.step.0);
        let is_own = |it: &Condition| it.event.0 as usize >= own;
        let outcomes = all.iter().filter(|it| {
            !ORDINARY.contains(&it.kind)
                && ![commands::NAME, commands::LIKE, NO_CONFLICT, NO_CRASH, PARTITION, "up-to-date"]
                    .contains(&it.kind)
        });
        let outcome = outcomes.min_by_key(|it| (!is_own(it), it.rank));
        let request = all.iter().rfind(|it| ORDINARY.contains(&it.kind));

        let mut kinds: Vec<&str> = outcome.iter().map(|it| it.kind).collect();
        if kinds == ["merge"] {
            kinds.push("complete-merge");
        }
        let is_repair = match outcome {
            Some(it) => REPAIRS.contains(&it.kind),
            // Any put updates the replicas, so that is the point only if they were behind.
            None => !replicas::outdated(&self.run.view_at(self.from), None).is_empty(),
        };
        let catches_up = of("up-to-date").filter(|_| is_repair);
        kinds.extend(catches_up.map(|it| it.kind));
        if outcome.is_none() {
            let reads_first = self.requests().any(|it| is_of(it, "get"))
                && request.is_some_and(|it| it.kind == "put");
            kinds.extend(if reads_first { &["put", NO_CONFLICT][..] } else { &ORDINARY });
        }
        if !outcome.is_some_and(is_own) {
            let last = request.filter(|it| is_own(it)).or(catches_up.filter(|it| is_own(it)));
            kinds.extend(last.map(|it| it.kind));
            if last.is_none_or(|it| outcome.is_none() && self.happens_anyway(it.kind)) {
                kinds.push(commands::LIKE);
            }
        }
        // No result shows the weight of a new node.
        let has_weight = |line: &Line| matches!(&line.command, Command::Membership { change: Change::Join(it), .. } if it.weight != 1);
        kinds.extend(self.solution.iter().any(has_weight).then_some(commands::LIKE));
        let ticked = all.iter().filter(|it| kinds.contains(&it.kind));
        ticked.flat_map(|it| it.variants[0].1.clone()).collect()
    }

    fn span<'a>(&'a self, run: &'a Run, until: Moment) -> Span<'a> {
        Span::new(run, self.solution, self.from, until, None)
    }

    /// The outcome of a restart or a join is in the steps after it.
    fn end(&self) -> Moment {
        match self.solution.last() {
            Some(line) if has_aftermath(&line.command) => self.aftermath,
            _ => self.step.1,
        }
    }

    fn requests(&self) -> impl DoubleEndedIterator<Item = &OperationCommand> {
        self.solution.iter().filter_map(request)
    }

    /// Whether the requests of the solution have a result as often without its other commands.
    fn happens_anyway(&self, kind: &str) -> bool {
        let mut script = self.run.script().clone();
        let last =
            self.solution.last().and_then(|last| script.lines.iter().rposition(|it| it == last));
        script.lines.truncate(last.map_or(0, |it| it + 1));
        script.lines.retain(|it| request(it).is_some() || !self.solution.contains(it));
        let end = self.end().time + Duration::seconds(1);
        script.until = Some(end);
        let count = |span: Span| kinds::named(kind).map(|it| span.find(it, None).len());
        count(self.span(&Run::new(script), Moment::end_of(end)))
            >= count(self.span(self.run, self.end()))
    }

    fn result(&self, kind: &'static Kind, found: &[Found]) -> Option<Condition> {
        let (last, script) = (found.last()?, self.run.script());
        let is_last = |it: &OperationCommand| is_of(it, kind.name) && self.solution.len() > 1;
        let then =
            if self.solution.last().and_then(request).is_some_and(is_last) { "then " } else { "" };
        let mut line = format!("result {then}{}", kind.name);
        let is_only = |key: &&str| found.iter().all(|it| it.field("key") == Some(key));
        if let Some(key) = last.field("key").filter(is_only).filter(|it| is_word(it))
            && script.lines.iter().filter_map(request).any(|it| it.key.as_str() != key)
        {
            line += &format!(" key={key}");
        }
        let mut variants = Vec::new();
        let mut add = |label: String, fields: String| {
            let variant = (label, vec![format!("{line}{fields}")]);
            if !variants.contains(&variant) && variants.len() < 2 + MOST_NAMED {
                variants.push(variant);
            }
        };
        // More than the author's commands can explain is the work of traffic.
        let count = distinct(&mut found.iter().filter_map(|it| it.field(kind.subject())));
        if (2..=self.solution.len()).contains(&count) && !REPAIRS.contains(&kind.name) {
            add(format!("{count} different {}", kind.subjects()), format!(" different={count}"));
        }
        if let Some(count) = last.field("count").filter(|it| *it != "2") {
            add(format!("exactly {count}"), format!(" count={count}"));
        }
        add(
            if last.field("client").is_some() {
                "any client"
            } else if last.field("for").is_some() {
                "for any node"
            } else {
                "any node"
            }
            .into(),
            String::new(),
        );
        for (field, before) in [("client", "only"), ("node", "only"), ("for", "for"), ("by", "by")]
        {
            for value in found.iter().filter_map(|it| it.field(field)) {
                let name = kinds::shown(field, value, &script.setup);
                add(format!("{before} {name}"), format!(" {field}={value}"));
            }
        }
        let mut phrase = describe(&line, &script.setup)?;
        if kind.name == "complete-merge" {
            phrase = Fragment::plain("the merge keeps what yours kept");
            variants.truncate(1);
        }
        let is_first = self.needs_first_command(kind, found);
        Some(Condition {
            phrase,
            variants,
            rank: 0,
            is_first,
            kind: kind.name,
            key: None,
            event: last.event,
        })
    }

    /// Whether the first command of the solution is the only source of these results.
    fn needs_first_command(&self, kind: &Kind, found: &[Found]) -> bool {
        let event = |it: &Found| self.run.trace().get(it.event).map(|it| &it.event);
        match self.solution.first().map(|it| &it.command) {
            Some(Command::Operation(first)) => found.iter().all(|it| {
                matches!(event(it), Some(TraceEvent::OperationEnded { request, .. }) if *request == first.request)
            }),
            Some(Command::Cut(Cut::Groups(_))) => kind.name == PARTITION,
            Some(Command::Membership { change, .. }) => {
                kind.name == if change.joiner().is_some() { "joined" } else { "left" }
            }
            _ => false,
        }
    }

    /// Adds a condition for each group of commands that differ only in their nodes.
    fn commands(&self, span: &Span, found: &[Found], all: &mut Vec<Condition>) {
        let (script, setup) = (self.run.script(), &self.run.script().setup);
        let earlier = script.lines.iter().take_while(|it| Some(*it) != self.solution.first());
        let key =
            earlier.filter_map(request).chain(self.requests()).last().map(|it| it.key.as_str());
        let given: Vec<_> =
            found.iter().filter_map(|it| Some((it, span.command(it.event)?))).collect();
        for &(first, command) in &given {
            let (exact, general) = (CommandKey::exact(command), CommandKey::general(command));
            let named = |it: &Command| format!("result command {}", commands::printed(it));
            // A command that the solution undoes can only be named.
            let (kind, phrase, own) = match first.end {
                Some(_) => (commands::NAME, commands::phrase(command, setup), &exact),
                None => (commands::LIKE, commands::general(command, setup), &general),
            };
            let (mut variants, mut group) = (Vec::new(), vec![(first, command)]);
            if kind == commands::LIKE {
                group.clone_from(&given);
                group.retain(|it| it.0.end.is_none() && CommandKey::general(it.1) == general);
                let count = distinct(&mut group.iter().filter_map(|it| it.0.field("node")));
                let different =
                    if count > 1 { format!("different={count} ") } else { String::new() };
                let like = |key: &str| {
                    vec![format!("result {kind} {key}{different}{}", commands::printed(command))]
                };
                let is_link = commands::sides(command).is_some();
                let [any, replicas] = match (is_link, count) {
                    (true, 1) => ["anywhere".into(), "between replicas".into()],
                    (true, _) => {
                        [format!("in any {count} places"), format!("{count} between replicas")]
                    }
                    (false, 1) => ["any node".into(), "any replica".into()],
                    (false, _) => [format!("any {count} nodes"), format!("any {count} replicas")],
                };
                variants.push((any, like("")));
                if let Some(key) = key
                    .filter(|key| is_word(key) && group.iter().all(|it| span.hits(it.0.event, key)))
                {
                    // Without a request, a partition is not about a key.
                    let place = usize::from(is_link && self.requests().next().is_none());
                    variants.insert(place, (replicas, like(&format!("key={key} "))));
                }
            }
            if exact != general || variants.is_empty() {
                let places: Vec<_> = group.iter().map(|it| commands::place(it.1, setup)).collect();
                variants.push((
                    format!("only {}", english::listed(&places)),
                    group.iter().map(|it| named(it.1)).collect(),
                ));
            }
            let key = Some(own.clone());
            if all.iter().all(|it| it.key != key) {
                let taken_over = self.solution.first().map(|it| CommandKey::exact(&it.command));
                let is_first = taken_over == Some(exact.clone());
                all.push(Condition {
                    phrase,
                    variants,
                    rank: 0,
                    is_first,
                    kind,
                    key,
                    event: first.event,
                });
            }
        }
    }
}

fn is_healed_partition(condition: &Condition) -> bool {
    matches!(condition.key, Some(CommandKey::Partition(_)))
}

fn request(line: &Line) -> Option<&OperationCommand> {
    if let Command::Operation(request) = &line.command { Some(request) } else { None }
}

/// Whether a kind of result is the success of a request.
fn is_of(request: &OperationCommand, kind: &str) -> bool {
    match request.kind {
        OperationKind::Get { .. } => kind == "get" || kind == "fresh-read",
        OperationKind::Put { value: Some(_), .. } => kind == "put",
        OperationKind::Put { value: None, .. } => kind == "delete",
    }
}

/// Whether a key can be the value of a field.
fn is_word(key: &str) -> bool {
    !key.contains(|it: char| it.is_whitespace() || it.is_control() || it == '`')
}

/// Whether the outcome of a command appears only in later steps.
fn has_aftermath(command: &Command) -> bool {
    match command {
        Command::Restart(_)
        | Command::RestartZone(_)
        | Command::Heal
        | Command::HealLinks(_)
        | Command::Repair(_)
        | Command::Membership { .. }
        | Command::Machine(_, MachineFault::Resume)
        | Command::Message(_, MessageFault::Deliver) => true,
        Command::Set(setting) => setting.describe().0.name == "exchange-every",
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use dynamo_sim::script::{COMMANDS, FaultChange, FaultKind};

    use super::*;

    #[test]
    fn the_grading_waits_after_the_same_ends_of_faults_as_the_commands_describe() {
        use FaultKind::{Crash, Message, Partition, Pause};
        // These examples are lists of several commands.
        let is_list = |name| ["crash", "restart", "set"].contains(&name);
        let examples =
            COMMANDS.iter().filter(|spec| !is_list(spec.name)).map(|spec| spec.example());
        let others = [
            "crash n1",
            "crash zone east",
            "restart n1",
            "restart zone east",
            "slow n1 1",
            "clock n1 +0s",
            "link n1 to n2",
            "heal n1 from n2",
        ];
        for line in examples.chain(others) {
            let command: Command = line.parse().expect(line);
            let Some(change) = command.fault_change() else { continue };
            let is_recovery =
                matches!(change, FaultChange::Ends(Crash | Partition | Pause | Message));
            assert_eq!(has_aftermath(&command), is_recovery, "{line}");
        }
    }
}
