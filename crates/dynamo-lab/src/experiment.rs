//! A question that many runs answer: a run text, and what varies in it.
//!
//! ```
//! use dynamo_lab::experiment::{Axis, Experiment};
//!
//! let run = "dynamo 1\nsetup nodes=5\nat 0s c1 put cart milk\nuntil 1s\n".parse()?;
//! let axes: Vec<Axis> = vec!["r=1..3".parse()?, "w=1,2".parse()?];
//! assert_eq!(Experiment::new(&run, &axes)?.cells.len(), 6);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

use std::fmt;
use std::str::FromStr;

use dynamo_core::Change;
use dynamo_sim::randomness::Seed;
use dynamo_sim::script::settings::Settings;
use dynamo_sim::script::{
    FIELDS, Line, OperationKind, SETTINGS, Trigger, did_you_mean, nearest, setting_name,
    standard_term,
};
use dynamo_sim::{Command, Moment, Script, Setup};

use crate::rejection::foreseen;

const EXPECTED_AXIS: &str = "NAME=VALUES, such as r=1..3 or loss=0,1%,5%";

/// The most combinations of values.
const MAX_CELLS: usize = 1_000;

/// Fields of the command `workload` that can vary, too.
const LOAD: [&str; 7] = ["clients", "rate", "reads", "keys", "skew", "length", "deletes"];

/// What varies, and its values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Axis {
    /// A field of the setup, a setting, or a field of the workload.
    pub name: String,
    /// Its values as they are written in a run text.
    pub values: Vec<String>,
}

/// What can vary, in the order in which forms list it.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    SETTINGS.iter().map(|spec| spec.name).filter(|name| *name != "seed").chain(LOAD)
}

impl FromStr for Axis {
    type Err = String;

    /// Reads `r=1..3`, `loss=0,1%,5%` or, for values that have commas, `zones=A|B`.
    fn from_str(text: &str) -> Result<Axis, String> {
        let (name, values) = text.split_once('=').ok_or(EXPECTED_AXIS)?;
        let name = name.trim().to_ascii_lowercase();
        let name = setting_name(&name).map_or(name, String::from);
        if !names().any(|it| it == name) {
            return Err(match nearest(&name, names().map(standard_term)) {
                Some(meant) => did_you_mean(name, meant),
                None => format!(
                    "{name} cannot be varied: choose a setup field, a setting or a workload field"
                ),
            });
        }
        let mark = if values.contains('|') { '|' } else { ',' };
        let values = values.split(mark).map(str::trim).filter(|value| !value.is_empty());
        let values: Vec<String> = values.flat_map(range).collect();
        match values.len() {
            0 => Err(EXPECTED_AXIS.to_string()),
            count if count > MAX_CELLS => Err(too_many_cells()),
            _ => Ok(Axis { name, values }),
        }
    }
}

/// The numbers of `1..3`, both ends included; any other text as it is.
fn range(text: &str) -> Vec<String> {
    let ends = text.split_once("..").and_then(|(first, last)| {
        Some((first.trim().parse::<u32>().ok()?, last.trim().parse::<u32>().ok()?))
    });
    match ends {
        // One more than may be: so that it is refused and not cut.
        Some((first, last)) => {
            (first..=last).take(MAX_CELLS + 1).map(|it| it.to_string()).collect()
        }
        None => Vec::from([text.to_string()]),
    }
}

impl fmt::Display for Axis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mark = if self.values.iter().any(|value| value.contains(',')) { "|" } else { "," };
        write!(f, "{}={}", self.name, self.values.join(mark))
    }
}

/// One combination of values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The values, in the order of the axes.
    pub values: Vec<(String, String)>,
    /// The run with them; its seed is 0.
    pub script: Script,
}

/// Values in one line: `r=1 w=2`.
pub fn name(values: &[(String, String)]) -> String {
    let values = values.iter().map(|(name, value)| format!("{name}={value}"));
    values.collect::<Vec<_>>().join(" ")
}

/// A sentence about one combination: `r=1 w=2: ...`.
pub fn labelled(values: &[(String, String)], sentence: &str) -> String {
    if values.is_empty() { sentence.into() } else { format!("{}: {sentence}", name(values)) }
}

/// A run text with everything that varies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Experiment {
    /// Every combination that is possible. The last axis varies fastest.
    pub cells: Vec<Cell>,
    /// Combinations that contradict themselves, such as R = 3 with N = 2, or in which a command
    /// names a node that does not exist, and why.
    pub left_out: Vec<String>,
}

impl Experiment {
    /// Every valid combination of the axes. Fails if a value fits none of them, because the page
    /// does not show what is left out.
    pub fn new(template: &Script, axes: &[Axis]) -> Result<Experiment, String> {
        let (cells, invalid) = build_cells(|_| Ok(template.clone()), axes)?;
        let is_used = |value| cells.iter().any(|cell| cell.values.contains(value));
        match invalid.iter().find(|combination| !combination.values.iter().all(is_used)) {
            Some(combination) => Err(combination.why.clone()),
            None => Experiment::of_valid(cells, &invalid),
        }
    }

    /// Every valid combination of the axes, each from its own template. A script has only numbers,
    /// so `r=quorum` follows a varied N only if its text is read again. Fails if none is valid.
    pub fn with_templates(
        template: impl Fn(&[(String, String)]) -> Result<Script, String>,
        axes: &[Axis],
    ) -> Result<Experiment, String> {
        let (cells, invalid) = build_cells(template, axes)?;
        Experiment::of_valid(cells, &invalid)
    }

    /// The cells that have all their nodes and zones. Fails if none is left.
    fn of_valid(mut cells: Vec<Cell>, invalid: &[InvalidCell]) -> Result<Experiment, String> {
        let mut left_out: Vec<String> = invalid.iter().map(InvalidCell::describe).collect();
        // Without the fault that it cannot have, a smaller cluster would look better.
        cells.retain(|cell| {
            let Some(rejection) = foreseen(&cell.script) else { return true };
            left_out.push(labelled(&cell.values, &rejection.describe(&cell.script)));
            false
        });
        if cells.is_empty() {
            return Err(left_out.join("\n"));
        }
        Ok(Experiment { cells, left_out })
    }
}

/// A combination of values that gives no valid script.
struct InvalidCell {
    values: Vec<(String, String)>,
    why: String,
}

impl InvalidCell {
    /// The combination and the reason, which may already begin with it.
    fn describe(&self) -> String {
        if self.why.starts_with(&name(&self.values)) {
            self.why.clone()
        } else {
            labelled(&self.values, &self.why)
        }
    }
}

/// Builds the script of each combination, and separates the valid ones from the others.
fn build_cells(
    template: impl Fn(&[(String, String)]) -> Result<Script, String>,
    axes: &[Axis],
) -> Result<(Vec<Cell>, Vec<InvalidCell>), String> {
    let mut cells = Vec::new();
    let mut invalid = Vec::new();
    for values in combinations(axes)? {
        match template(&values).and_then(|script| with_values(script, &values)) {
            Ok(script) => cells.push(Cell { values, script }),
            Err(why) => invalid.push(InvalidCell { values, why }),
        }
    }
    Ok((cells, invalid))
}

/// Every combination of the axes' values. The last axis varies fastest.
fn combinations(axes: &[Axis]) -> Result<Vec<Vec<(String, String)>>, String> {
    let count = axes.iter().try_fold(1usize, |all, axis| all.checked_mul(axis.values.len()));
    if count.is_none_or(|count| count > MAX_CELLS) {
        return Err(too_many_cells());
    }
    for (index, axis) in axes.iter().enumerate() {
        if axes[..index].iter().any(|other| other.name == axis.name) {
            return Err(format!("{} only once", axis.name));
        }
    }
    let mut combinations = Vec::from([Vec::new()]);
    for axis in axes {
        let with = |before: Vec<(String, String)>| {
            axis.values.iter().map(move |value| {
                let mut values = before.clone();
                values.push((axis.name.clone(), value.clone()));
                values
            })
        };
        combinations = combinations.into_iter().flat_map(with).collect();
    }
    Ok(combinations)
}

pub(crate) fn is_request(command: &Command) -> bool {
    matches!(command, Command::Operation(_) | Command::Workload(_))
}

/// The setup with what the run changes before its first request.
pub(crate) fn setup_of_requests(script: &Script) -> Setup {
    let mut settings = Settings::of(&script.setup);
    // Lines need not be in the order of their times, and one that waits for an event has no time.
    let mut timed: Vec<(Moment, &Line)> = Vec::new();
    for line in &script.lines {
        if let Trigger::At(moment) = line.trigger {
            timed.push((moment, line));
        }
    }
    timed.sort_by_cached_key(|(moment, _)| *moment);
    for (_, line) in timed.into_iter().take_while(|(_, line)| !is_request(&line.command)) {
        match &line.command {
            // The line has not been played, and may yet be rejected.
            Command::Set(setting) => drop(settings.change(*setting)),
            command => settings.apply(command),
        }
    }
    settings.over(&script.setup)
}

/// Whether a command changes what has this name.
pub(crate) fn changes(command: &Command, name: &str) -> bool {
    match command {
        Command::Set(setting) => setting.describe().0.name == name,
        Command::Membership { change: Change::Replicas(_), .. } => name == "n",
        Command::Membership { change: Change::Strategy(_), .. } => {
            ["strategy", "tokens", "partitions"].contains(&name)
        }
        _ => false,
    }
}

/// Takes from a request its own value of what has this name.
fn without_own(command: &mut Command, name: &str) {
    let Command::Operation(operation) = command else { return };
    match (name, &mut operation.kind) {
        ("r", OperationKind::Get { .. }) | ("w", OperationKind::Put { .. }) => {
            operation.needed = None;
        }
        ("not-found", OperationKind::Get { not_found }) => *not_found = None,
        ("mode", _) => operation.strictness = None,
        _ => {}
    }
}

/// The run with these values, from its beginning to its end.
fn with_values(mut script: Script, values: &[(String, String)]) -> Result<Script, String> {
    script.setup = Setup { seed: Seed(0), ..setup_of_requests(&script) };
    script.expect.clear();
    for (name, _) in values {
        script.lines.retain(|line| !changes(&line.command, name));
        script.lines.iter_mut().for_each(|line| without_own(&mut line.command, name));
    }
    let value = |name: &str| values.iter().find(|(it, _)| it == name).map(|(_, value)| value);
    // In the order of the table, so that R and W are checked against the given N.
    // `r=quorum` also depends on the mode and the zones, so R and W are read once more.
    let quorums = FIELDS.iter().filter(|field| matches!(field.name, "r" | "w"));
    for field in FIELDS.iter().chain(quorums) {
        let Some(value) = value(field.name) else { continue };
        field
            .enter(&mut script.setup, value)
            .map_err(|expected| format!("{}={value}: expected {expected}", field.name))?;
    }
    if let Some((name, expected)) = script.setup.contradiction() {
        return Err(format!("{}: {name} must be {expected}", self::name(values)));
    }
    check_levels(&script, values)?;
    for name in SETTINGS.iter().filter(|spec| spec.field.is_none()).map(|spec| spec.name) {
        let Some(value) = value(name) else { continue };
        let command = read(&format!("set {name}={value}"))?;
        script.lines.insert(0, at_start(command));
    }
    for name in LOAD {
        let Some(value) = value(name) else { continue };
        let mut loads =
            script.lines.iter_mut().filter(|it| matches!(it.command, Command::Workload(_)));
        let Some(first) = loads.next() else {
            return Err(format!(
                "{name} is a workload field, but the script has no workload command"
            ));
        };
        for line in std::iter::once(first).chain(loads) {
            let text = line.command.to_string();
            let others = text.split(' ').filter(|word| word.split('=').next() != Some(name));
            let others = others.collect::<Vec<_>>().join(" ");
            line.command = read(&format!("{others} {name}={value}"))?;
        }
    }
    Ok(script)
}

/// A varied `r=quorum` is one number for the whole run, so N must not change during it.
fn check_levels(script: &Script, values: &[(String, String)]) -> Result<(), String> {
    let is_level = |(name, value): &&(String, String)| {
        matches!(name.as_str(), "r" | "w")
            && ["quorum", "all"].iter().any(|level| value.eq_ignore_ascii_case(level))
    };
    let changes_n = |line: &&Line| {
        matches!(line.command, Command::Membership { change: Change::Replicas(n), .. }
            if n != script.setup.quorum.n())
    };
    match (values.iter().find(is_level), script.lines.iter().find(changes_n)) {
        (Some((name, level)), Some(line)) => Err(format!(
            "{name}={level} would not follow “{}”. Vary {name} as numbers.",
            script.setup.quote_line(line)
        )),
        _ => Ok(()),
    }
}

fn read(command: &str) -> Result<Command, String> {
    command
        .parse::<Command>()
        .map_err(|error| format!("{command}: expected {}", error.expected_with_example()))
}

fn at_start(command: Command) -> Line {
    Line { comments: Vec::new(), trigger: Trigger::At(Moment::default()), command }
}

fn too_many_cells() -> String {
    format!("at most {MAX_CELLS} combinations")
}

#[cfg(test)]
mod tests {
    use super::*;

    const RUN: &str = "dynamo 1\nsetup nodes=4\nat 0s workload rate=5\nuntil 1s\n";

    fn experiment(run: &str, axes: &[&str]) -> Result<Experiment, String> {
        let axes: Result<Vec<Axis>, String> = axes.iter().map(|axis| axis.parse()).collect();
        Experiment::new(&run.parse().expect("a run"), &axes?)
    }

    #[test]
    fn every_field_can_vary_and_so_can_settings_and_load() {
        let axes =
            ["N = 2..3", "latency=constant-1ms,exponential-2ms", "corruption=0,1%", "rate=9"];
        let cells = experiment(RUN, &axes).expect("an experiment").cells;
        assert_eq!(cells.len(), 8);
        let last = cells[7].script.to_string();
        for part in ["n=3", "exponential-2ms", "set corruption=0.01", "rate=9 "] {
            assert!(last.contains(part), "{part} in {last}");
        }
        assert_eq!(last.parse::<Script>().as_ref(), Ok(&cells[7].script), "a run text like any");
    }

    #[test]
    fn what_varies_is_what_is_played_whatever_the_run_sets() {
        let run = "dynamo 1
setup nodes=5
at 0s set r=1
at 0s set late=5ms
at 0s replicas 4
at 0s strategy 2 partitions=8
at 1s set w=1
at 1s workload rate=5
at 1s c9.1 get cart r=1 mode=strict
at 1s c9.2 put cart milk w=1
at 2s set r=3
until 3s
";
        let played = |axes: &[&str]| {
            let cells = experiment(run, axes).expect("an experiment").cells;
            cells[cells.len() - 1].script.to_string()
        };
        let reads = played(&["r=1..4"]);
        for part in ["n=4 r=4 w=1", "get cart mode=strict", "set w=1", "put cart \"milk\" w=1"] {
            assert!(reads.contains(part), "{part} in {reads}");
        }
        assert!(!reads.contains("set r="), "{reads}");
        let all = played(&["n=3", "w=2", "mode=sloppy", "late=1ms", "partitions=16"]);
        let other = ["replicas", "strategy 2", " w=1", "mode=strict", "late=5ms"];
        assert!(other.iter().all(|other| !all.contains(other)), "{all}");
    }

    #[test]
    fn combinations_that_contradict_themselves_are_left_out() {
        let found = experiment(RUN, &["n=1..3", "r=1..3"]).expect("an experiment");
        assert_eq!((found.cells.len(), found.left_out.len()), (6, 3));
    }

    #[test]
    fn a_later_setting_does_not_apply_from_the_start_for_standing_above_the_workload() {
        for trigger in ["at 9s", "when hint-stored"] {
            let run = format!("setup r=1\n{trigger} set r=3\nat 0s workload rate=50\nuntil 10s");
            let script: Script = run.parse().expect("a script");
            assert_eq!(super::setup_of_requests(&script).quorum.r(), 1, "{trigger}");
        }
    }

    #[test]
    fn a_combination_that_lacks_a_node_is_left_out() {
        let run = RUN.replace("until", "at 0s crash n4\nuntil");
        let found = experiment(&run, &["nodes=3..5"]).expect("an experiment");
        assert_eq!(found.cells.len(), 2);
        assert!(found.left_out[0].starts_with("nodes=3: “at 0s crash n4”"), "{:?}", found.left_out);
        assert_eq!(experiment(&run, &["nodes=3"]), Err(found.left_out[0].clone()));
        let joined = run.replace("at 0s crash", "at 0s join n4\nat 1s crash");
        assert!(experiment(&joined, &["nodes=3"]).is_ok());
    }

    #[test]
    fn a_value_that_fits_nowhere_and_a_name_that_nobody_knows_are_errors() {
        let wrong = |axes: &[&str]| experiment(RUN, axes).expect_err("an error");
        assert!(wrong(&["r=1,x"]).contains("r=x"), "{}", wrong(&["r=1,x"]));
        assert!(wrong(&["r=1,9"]).contains("1 to N = 3"));
        assert!(wrong(&["latancy=1ms"]).contains("`latency`"), "{}", wrong(&["latancy=1ms"]));
        assert!(wrong(&["r=1", "r=2"]).contains("only once"));
        assert!(wrong(&["seed=1..9"]).contains("seed"));
        assert!(wrong(&["r"]).contains("r=1..3"));
        assert!(wrong(&["clock-pairs=1..4000000000"]).contains("1000"));
        let without = RUN.replace("at 0s workload rate=5\n", "");
        assert!(experiment(&without, &["rate=5"]).expect_err("no load").contains("workload"));
    }
}
