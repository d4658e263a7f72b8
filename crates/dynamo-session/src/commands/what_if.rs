//! What a replay changes: settings that hold from the start of a replay, or faults that it
//! does without. Every comparison of a run with itself is made from one, with or without traffic.

pub mod choices;
pub(crate) mod faults;
mod names;
mod offered;
pub(crate) mod text;

use dynamo_core::{Change, RequestId, Strategy, Strictness};
use dynamo_sim::script::{
    Line, OperationCommand, OperationKind, Setting, SettingSpec, Trigger, standard_term,
};
use dynamo_sim::{Command, Moment, Script, Setup, Time, View};
use itertools::Itertools;

use super::forms;
use super::quorum::QuorumState;
use super::settings::{PARTITIONING, Values};

/// A title counts the settings if there are more than this.
const MOST_NAMED: usize = 3;

/// What a replay changes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct WhatIf {
    /// Settings by name, with their values as a script writes them.
    fields: Vec<(&'static str, String)>,
    /// The faults that it leaves out, each by the index of the script's line that starts it.
    faults: Vec<usize>,
    /// The request that it is about. Its replay opens there.
    pub request: Option<RequestId>,
    /// Whether it changes only an option of that request, such as its own `r=`.
    is_option: bool,
}

/// The question that a change of the quorum raises.
#[derive(Clone, Debug, PartialEq)]
pub struct Offer {
    /// What the change does.
    pub statement: String,
    /// The label of the button.
    pub question: String,
    /// What the button replays with.
    pub what_if: WhatIf,
}

impl WhatIf {
    /// These values.
    pub fn new(fields: Vec<(&'static str, String)>) -> WhatIf {
        WhatIf { fields, ..WhatIf::default() }
    }

    /// The run without the faults that these lines of its script start.
    pub fn without(faults: Vec<usize>, request: Option<RequestId>) -> WhatIf {
        WhatIf { faults, request, ..WhatIf::default() }
    }

    /// The lines that start the faults which it leaves out.
    pub fn faults(&self) -> &[usize] {
        &self.faults
    }

    /// Whether it changes the setting with this name.
    pub(crate) fn changes(&self, setting: &str) -> bool {
        self.fields.iter().any(|(name, _)| *name == setting)
    }

    /// One hashed token for each node. No membership change can do that to an evenly spaced ring.
    pub(crate) fn hashed_tokens() -> WhatIf {
        let fields = [("positions", "hashed"), ("strategy", "1"), ("tokens", "1")];
        WhatIf::new(fields.map(|(name, value)| (name, value.into())).to_vec())
    }

    /// One setting with its value.
    pub(crate) fn setting(name: &'static str, value: &str) -> WhatIf {
        WhatIf::new(vec![(name, value.into())])
    }

    /// Another mode for a script, with the R and W that follow from it. They rely on the N of `state`,
    /// which a command may have changed.
    fn mode(script: &Script, state: &QuorumState, mode: Strictness) -> Option<WhatIf> {
        let settings = state.change_to(mode).ok()?;
        let described = settings.iter().map(|setting| setting.describe());
        let mut fields: Vec<_> = described.map(|(spec, value)| (spec.name, value)).collect();
        let n = state.quorum.0;
        if fields.len() > 1 && own_values(script, "n") != [script.setup.quorum.n().to_string()] {
            fields.push(("n", n.to_string()));
        }
        Some(WhatIf::new(fields))
    }

    /// Last write wins, or else siblings.
    pub(crate) fn last_write_wins(is_on: bool) -> WhatIf {
        WhatIf::setting("versions", if is_on { "lww" } else { "dotted" })
    }

    /// These changes without the request that has raised them. `None` if it leaves out a fault or
    /// changes only that request.
    pub(crate) fn only_settings(&self) -> Option<WhatIf> {
        (self.faults.is_empty() && !self.is_option).then(|| WhatIf::new(self.fields.clone()))
    }

    /// Whether a request of a script has another value for one of its settings.
    pub(crate) fn differs_from(&self, script: &Script) -> bool {
        self.fields.iter().any(|(name, value)| own_values(script, name) != [value.as_str()])
    }

    /// Whether it changes nothing.
    pub fn is_empty(&self) -> bool {
        self.fields.is_empty() && self.faults.is_empty()
    }

    /// Whether it sets the same values as another, whichever request each is about.
    pub fn has_values_of(&self, other: &WhatIf) -> bool {
        self.fields == other.fields && self.faults == other.faults
    }

    /// For each line of a script, whether the replay leaves it out.
    pub(crate) fn left_out(&self, script: &Script) -> Vec<bool> {
        let of_faults = faults::lines(script, &self.faults);
        let lines = script.lines.iter().enumerate();
        lines
            .map(|(index, line)| of_faults.contains(&index) || self.replaces(&line.command))
            .collect()
    }

    /// Whether a command changes one of its settings.
    fn replaces(&self, command: &Command) -> bool {
        let mut names = self.fields.iter().map(|(name, _)| name);
        !self.is_option && names.any(|name| value_set_by(command, name).is_some())
    }

    /// What a command of the user's becomes in a replay with this setup, unless it is left out.
    pub(crate) fn adapt(&self, command: &Command, setup: &Setup) -> Option<Command> {
        if self.replaces(command) {
            return None;
        }
        let mut command = command.clone();
        self.limit_quorum(&mut command, setup);
        Some(command)
    }

    /// Lowers the R or W of a command to the N that these changes have given to a setup.
    fn limit_quorum(&self, command: &mut Command, setup: &Setup) {
        if let Command::Set(Setting::R(needed) | Setting::W(needed))
        | Command::Operation(OperationCommand { needed: Some(needed), .. }) = command
            && self.changes("n")
        {
            *needed = setup.quorum.n().min(*needed);
        }
    }

    /// A script with these settings from its start. The times of its commands stay.
    pub(crate) fn apply(&self, script: &Script) -> Result<Script, String> {
        if self.faults.iter().any(|line| faults::first_line(script, *line).is_none()) {
            return Err("This run does not have the fault that the replay leaves out.".into());
        }
        let mut left_out = self.left_out(script).into_iter();
        let mut script = script.clone();
        if self.is_option {
            self.change_option(&mut script);
            return Ok(script);
        }
        // A window for hints is an error without hinted handoff.
        if self.fields.iter().any(|(name, value)| *name == "hinted-handoff" && value == "off") {
            script.setup.config.max_hint_window = None;
        }
        script.setup = forms::setup(script.setup, &self.fields).map_err(|errors| {
            let (name, error) = &errors[0];
            format!("Another setting excludes this one. {}: {error}", label(name))
        })?;
        script.lines.retain(|_| left_out.next() == Some(false));
        for line in &mut script.lines {
            self.limit_quorum(&mut line.command, &script.setup);
        }
        for (name, value) in &self.fields {
            // Some settings are no part of a setup.
            if SettingSpec::find(name).is_some_and(|spec| spec.field.is_none()) {
                let (n, nodes) = (script.setup.quorum.n(), script.setup.nodes.into());
                let command = forms::setting(name, value, n, nodes)?;
                let trigger = Trigger::At(Moment::default());
                script.lines.insert(0, Line { comments: Vec::new(), trigger, command });
            }
        }
        // Only the parser knows whether the new setup allows every command.
        match script.to_string().parse::<Script>() {
            Ok(_) => Ok(script),
            Err(wrong) => Err(format!(
                "A step of this run does not fit these settings: expected {}.",
                wrong.expected
            )),
        }
    }

    /// Edits the line of its request, because a replay pairs the turns by counting lines.
    fn change_option(&self, script: &mut Script) {
        for line in &mut script.lines {
            if let Command::Operation(operation) = &mut line.command
                && Some(operation.request) == self.request
                && let [(name, value)] = &self.fields[..]
            {
                match (*name, value.as_str()) {
                    ("mode", "strict") => operation.strictness = Some(Strictness::Strict),
                    ("mode", _) => operation.strictness = Some(Strictness::Sloppy),
                    _ => operation.needed = value.parse().ok(),
                }
            }
        }
    }

    /// Says that a request keeps an option of its own in place of one of these settings. If several
    /// do, it names the one that is `shown`, or else the first.
    pub(crate) fn exception(&self, script: &Script, shown: Option<RequestId>) -> Option<String> {
        if self.is_option {
            return Some("Only this request changes, because it has an option of its own.".into());
        }
        let mut all = Vec::new();
        for operation in operations(script) {
            for (name, value) in &self.fields {
                if let Some(own) = option(operation, name).filter(|own| own != value) {
                    all.push((operation, described(name, &own)));
                }
            }
        }
        let (operation, own) =
            all.iter().find(|(it, _)| Some(it.request) == shown).or(all.first())?;
        let verb = match operation.kind {
            OperationKind::Get { .. } => "get",
            OperationKind::Put { value: None, .. } => "delete",
            _ => "put",
        };
        let has_others = all.iter().any(|(other, _)| other.request != operation.request);
        let others = if has_others { ", and other requests keep theirs" } else { "" };
        Some(format!("{}’s {verb} keeps its own setting, {own}{others}.", operation.request.client))
    }

    /// What a script's own run has for these settings, and what its replay has.
    pub(crate) fn titles(&self, script: &Script) -> [String; 2] {
        if !self.faults.is_empty() {
            let clause = faults::clause(script, &self.faults);
            return ["Your run".into(), format!("Replay: if {clause}")];
        }
        let (mut own, mut replayed) = (Vec::new(), Vec::new());
        for (name, value) in &self.fields {
            let mut values = match self.request {
                Some(id) if self.is_option => Vec::from_iter(option_of(script, id, name)),
                only => values_at_requests(script, name, only),
            };
            if values.is_empty() {
                values.push(Values::initial(&script.setup).text(name));
            }
            if values != [value.clone()] || self.fields.len() == 1 {
                let later = values[1..].join(", ");
                let later = if later.is_empty() { later } else { format!(" (later {later})") };
                own.push(described(name, &values[0]) + &later);
                replayed.push(described(name, value));
            }
        }
        match own.len() {
            0 => ["Your run".into(), "Replay".into()],
            count if count > MOST_NAMED => {
                ["Your run".into(), format!("Replay: {count} other settings")]
            }
            _ => [
                format!("Your run: {}", own.join(", ")),
                format!("Replay: {}", replayed.join(", ")),
            ],
        }
    }
}

impl Offer {
    /// The offer in a view whose latest commands have changed R, W or the kind of quorum.
    pub fn of(script: &Script, view: &View) -> Option<Offer> {
        use Setting::{Mode, R, W};
        let is_past = |line: &Line| matches!(line.trigger, Trigger::At(at) if at <= view.moment);
        // After rewinding, later commands follow the change.
        let past = script.lines.iter().rev().filter(|line| is_past(line));
        let changes =
            past.take_while(|line| matches!(line.command, Command::Set(R(_) | W(_) | Mode(_))));
        let changes: Vec<&Line> = changes.collect();
        let mut fields = Vec::new();
        for name in ["r", "w", "mode"] {
            if let Some(value) = changes.iter().find_map(|line| value_set_by(&line.command, name))
                && values_at_requests(script, name, None).iter().any(|earlier| *earlier != value)
            {
                fields.push((name, value));
            }
        }
        if fields.is_empty() {
            return None;
        }
        // R and W may rely on an N that the run has raised.
        if forms::setup(script.setup.clone(), &fields).is_err() {
            fields.insert(0, ("n", view.quorum().n().to_string()));
            forms::setup(script.setup.clone(), &fields).ok()?;
        }
        let (statement, question) = match &fields[..] {
            [("mode", mode)] => {
                let kind = names::without_quorum_suffix(mode);
                (
                    format!("The quorum is {kind} from now on."),
                    format!("What if it had been {kind} all along?"),
                )
            }
            [(name, value)] => (
                format!("{} applies from now on.", described(name, value)),
                format!("What if {} had been {value} all along?", name.to_ascii_uppercase()),
            ),
            all => {
                let all = all.iter().map(|(name, value)| described(name, value)).join(", ");
                (format!("From now on: {all}."), "What if it had been so all along?".into())
            }
        };
        Some(Offer { statement, question, what_if: WhatIf::new(fields) })
    }
}

fn operations(script: &Script) -> impl Iterator<Item = &OperationCommand> {
    script.lines.iter().filter_map(|line| match &line.command {
        Command::Operation(operation) => Some(operation),
        _ => None,
    })
}

/// The value that a request has in place of a setting.
fn option(operation: &OperationCommand, name: &str) -> Option<String> {
    match (name, &operation.kind) {
        ("r", OperationKind::Get { .. }) | ("w", OperationKind::Put { .. }) => {
            operation.needed.map(|needed| needed.to_string())
        }
        ("mode", _) => operation.strictness.map(|mode| Setting::Mode(mode).describe().1),
        _ => None,
    }
}

fn option_of(script: &Script, request: RequestId, name: &str) -> Option<String> {
    option(operations(script).find(|operation| operation.request == request)?, name)
}

fn label(name: &'static str) -> &'static str {
    SettingSpec::find(name).map_or(name, SettingSpec::label)
}

/// A setting in a title: `W = 3`, `strict`, `read repair off`, `loss=0.1`.
fn described(name: &'static str, value: &str) -> String {
    match (name, value) {
        ("n" | "r" | "w", _) => format!("{} = {value}", name.to_ascii_uppercase()),
        ("mode", _) => value.into(),
        ("versions", "lww") => "last write wins".into(),
        ("versions", "dotted") => "vector clocks with dots".into(),
        (_, "on" | "off") => format!("{} {value}", label(name).to_ascii_lowercase()),
        _ => format!("{}={value}", standard_term(name)),
    }
}

/// The value that a command gives to a setting.
fn value_set_by(command: &Command, name: &str) -> Option<String> {
    match command {
        Command::Set(setting) => {
            let (spec, value) = setting.describe();
            (spec.name == name).then_some(value)
        }
        Command::Membership { change: Change::Replicas(n), .. } if name == "n" => {
            Some(n.to_string())
        }
        Command::Membership { change: Change::Strategy(strategy), .. }
            if PARTITIONING.contains(&name) =>
        {
            let (number, tokens, partitions) = match *strategy {
                Strategy::RandomRanges { tokens } => (1, Some(tokens), None),
                Strategy::RandomOwners { tokens, partitions } => {
                    (2, Some(tokens), Some(partitions))
                }
                Strategy::EqualShares { partitions } => (3, None, Some(partitions)),
            };
            let value = match name {
                "strategy" => Some(number.to_string()),
                "tokens" => tokens.map(|tokens| tokens.to_string()),
                _ => partitions.map(|partitions| partitions.to_string()),
            };
            Some(value.unwrap_or_else(|| "unused".into()))
        }
        _ => None,
    }
}

/// The values of a setting under which a script's requests begin, in their order, or else the value
/// of `only` one request.
fn values_at_requests(script: &Script, name: &str, only: Option<RequestId>) -> Vec<String> {
    let (mut current, mut values) = (Values::initial(&script.setup).text(name), Vec::new());
    let mut traffic_end = Time::ZERO;
    for line in &script.lines {
        let command = &line.command;
        if let Some(value) = value_set_by(command, name) {
            current = value;
        } else if matches!(command, Command::Operation(operation) if Some(operation.request) == only)
        {
            return vec![current];
        }
        // Traffic sends requests between the lines, so it meets every value until it ends.
        traffic_end = traffic_end_after(line, traffic_end);
        let has_traffic = match line.trigger {
            Trigger::At(at) => at.time < traffic_end,
            Trigger::When(_) => traffic_end > Time::ZERO,
        };
        let is_used = has_traffic || matches!(command, Command::Operation(_));
        if is_used && values.last() != Some(&current) {
            values.push(current.clone());
        }
    }
    values
}

/// When all traffic has ended, given a line and the end of the traffic before it.
fn traffic_end_after(line: &Line, end: Time) -> Time {
    let Command::Workload(workload) = &line.command else { return end };
    match line.trigger {
        Trigger::At(at) if workload.is_off() => end.min(at.time),
        Trigger::At(at) => end.max(at.time + workload.length),
        // The script does not say when this happens.
        Trigger::When(_) => Time(u64::MAX),
    }
}

/// The values of a setting in a script's own run, in their order. There is at least one.
fn own_values(script: &Script, name: &str) -> Vec<String> {
    let values = values_at_requests(script, name, None);
    if values.is_empty() { vec![Values::initial(&script.setup).text(name)] } else { values }
}
