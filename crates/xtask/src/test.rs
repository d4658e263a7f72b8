//! The subcommands `test` and `lint`: run the selected steps, continue after a failure, print a total.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;
use std::thread::{self, ScopedJoinHandle};
use std::time::Instant;

use clap::builder::PossibleValuesParser;
use dynamo_seeds::Sample;

use crate::report::Report;
use crate::steps::{DEFAULT, LINT, REPEATING, TEST};
use crate::{Outcome, progress, shell};
use schedule::{Lane, phases};

mod schedule;

/// One thing that is checked.
pub struct Step {
    /// What to call it on the command line and in the report.
    pub name: &'static str,
    /// The step whose result this one looks at.
    pub needs: Option<&'static str>,
    /// Does the checking.
    pub run: fn(Effort) -> Report,
}

/// How many random runs the tests try.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Effort {
    /// What fits into every change.
    Usual,
    /// Ten times as many, asked for with `--full`.
    Full,
}

impl Effort {
    fn sample(self) -> Outcome<Sample> {
        Sample::from_env(if self == Effort::Full { 10 } else { 1 })
    }

    /// The environment that passes the seed and the scale on to the tests, and to proptest.
    pub fn variables(self) -> [(&'static str, String); 5] {
        let Sample { seed, scale } = self.sample().expect("it is checked before the first step");
        let numbers = [
            ("DYNAMO_SEED", seed),
            ("DYNAMO_SCALE", scale),
            ("PROPTEST_RNG_SEED", seed),
            ("PROPTEST_CASES", 256 * scale),
            ("PROPTEST_MAX_GLOBAL_REJECTS", 1_024 * scale),
        ];
        numbers.map(|(name, number)| (name, number.to_string()))
    }
}

/// Which steps to run.
#[derive(clap::Parser)]
pub struct Options {
    /// Run everything else that CI runs, with the release page.
    #[arg(long)]
    rest: bool,
    /// Try ten times the random runs, and run all browser tests.
    #[arg(long)]
    full: bool,
    /// Also lint.
    #[arg(long)]
    lint: bool,
    /// Also test in Firefox and WebKit.
    #[arg(long)]
    browsers: bool,
    /// Resume at this step.
    #[arg(long, value_name = "STEP", value_parser = step_parser(), hide_possible_values = true)]
    from: Option<String>,
    /// Only these steps, and the builds that they need.
    #[arg(value_name = "STEP", value_parser = step_parser())]
    steps: Vec<String>,
}

fn step_parser() -> PossibleValuesParser {
    PossibleValuesParser::new(LINT.iter().chain(TEST).map(|step| step.name))
}

/// The subcommand `test`.
pub fn test(options: &Options) -> Outcome {
    run(choose(DEFAULT.iter().copied().collect(), options))
}

/// The subcommand `lint`.
pub fn lint(options: &Options) -> Outcome {
    run(choose(names(LINT), options))
}

struct Chosen {
    steps: Vec<&'static Step>,
    effort: Effort,
}

fn names(table: &[Step]) -> BTreeSet<&'static str> {
    table.iter().map(|step| step.name).collect()
}

/// Selects steps. `implied` are those that run without arguments.
fn choose(mut implied: BTreeSet<&'static str>, options: &Options) -> Chosen {
    let mut steps: Vec<&Step> = LINT.iter().chain(TEST).collect();
    let effort = if options.full { Effort::Full } else { Effort::Usual };
    if options.lint {
        implied.extend(names(LINT));
    }
    if options.browsers {
        implied.extend(["dist", "browsers"]);
    }
    let mut named = BTreeSet::new();
    for step in &steps {
        if options.steps.iter().any(|name| name == step.name) {
            named.insert(step.name);
            named.extend(step.needs);
        }
    }
    // Asked for by name, `smoke` tests every feature.
    if named.contains("smoke") {
        named.insert("basics");
    }
    if options.rest {
        implied = &names(LINT) | &names(TEST);
        implied.retain(|name| !REPEATING.contains(name) && !DEFAULT.contains(name));
    }
    if effort == Effort::Full && (options.rest || implied.contains("basics")) {
        implied.extend(["slow", "markup", "model", "dask", "dist", "dev", "smoke", "journeys"]);
    }
    if let Some(first) = steps.iter().position(|step| Some(step.name) == options.from.as_deref()) {
        implied.insert(steps[first].name);
        if first < LINT.len() {
            implied.extend(names(LINT));
        }
        steps.drain(..first);
    }
    let mut selected = if named.is_empty() { implied } else { named };
    if selected.contains("journeys") {
        selected.remove("remaining");
    }
    steps.retain(|step| selected.contains(step.name));
    Chosen { steps, effort }
}

fn run(Chosen { steps, effort }: Chosen) -> Outcome {
    let sample = effort.sample()?;
    let begin = Instant::now();
    let mut total = Report::default();
    let mut broken = BTreeSet::new();
    let mut times = read_times();
    for phase in phases(&steps) {
        let results: Vec<_> = thread::scope(|scope| {
            let start = |lane| scope.spawn(|| run_lane(lane, effort, broken.clone(), &times));
            let join = |it: ScopedJoinHandle<Vec<_>>| it.join().expect("steps do not panic");
            phase.map(start).into_iter().flat_map(join).collect()
        });
        for (step, report, seconds) in results {
            total.passed += report.passed;
            total.failed += report.failed;
            total.skipped.extend(report.skipped);
            if report.failed > 0 {
                broken.insert(step.name);
            } else {
                times.insert(step.name.to_owned(), seconds);
            }
        }
        write_times(&times);
        // Otherwise the advice on a missing tool would be buried under minutes of compilation.
        if broken.contains("tools") {
            break;
        }
    }
    println!("{:<34} {:>6.1} s", "total", begin.elapsed().as_secs_f64());
    for name in total.skipped {
        println!("skipped: {name}");
    }
    if !broken.is_empty() {
        let names: Vec<_> = broken.into_iter().collect();
        let full = if effort == Effort::Full { " --full" } else { "" };
        println!("To repeat: {sample} cargo xtask test{full} {}", names.join(" "));
        println!("failed: {}", names.join(", "));
    }
    println!("{} passed, {} failed", total.passed, total.failed);
    // The count must be the last line, so the error has no message.
    if total.failed == 0 { Ok(()) } else { Err(String::new()) }
}

/// Runs steps in order. `broken` names those that have failed before.
fn run_lane(
    lane: Lane,
    effort: Effort,
    mut broken: BTreeSet<&str>,
    times: &BTreeMap<String, f64>,
) -> Vec<(&'static Step, Report, f64)> {
    let mut results = Vec::new();
    for step in lane {
        let (report, seconds) = perform(step, effort, &broken, times);
        if report.failed > 0 {
            broken.insert(step.name);
        }
        results.push((step, report, seconds));
    }
    results
}

/// Runs a step, prints its result, and returns it with the seconds that it took.
fn perform(
    step: &Step,
    effort: Effort,
    broken: &BTreeSet<&str>,
    times: &BTreeMap<String, f64>,
) -> (Report, f64) {
    let last = times.get(step.name).map(|last| format!(" (took {last:.0} s last time)"));
    println!("{:<10} running{}", step.name, last.unwrap_or_default());
    let begin = Instant::now();
    let report: Report = match step.needs.filter(|name| broken.contains(name)) {
        Some(name) => Err(format!("`{}` needs `{name}`, which failed.\n", step.name)).into(),
        None => progress::watch(step.name, || (step.run)(effort)),
    };
    let seconds = begin.elapsed().as_secs_f64();
    let verdict = match (report.passed, report.failed) {
        (0, 0) => "skipped",
        (_, 0) => "ok",
        _ => "FAILED",
    };
    let tests = match report.passed + report.failed {
        0 | 1 => String::new(),
        _ => format!("{} of {}", report.passed, report.passed + report.failed),
    };
    let mut text = format!("{:<10} {verdict:<7}{tests:>16} {seconds:>6.1} s", step.name);
    if report.failed > 0 {
        let _ = write!(text, "\n{}", report.output.trim_end());
    }
    println!("{text}");
    (report, seconds)
}

fn times_path() -> PathBuf {
    shell::root().join("target").join("steps.txt")
}

/// How many seconds each step took when it last passed.
fn read_times() -> BTreeMap<String, f64> {
    let text = fs::read_to_string(times_path()).unwrap_or_default();
    let line = |line: &str| {
        let (name, seconds) = line.split_once(' ')?;
        Some((name.to_owned(), seconds.parse().ok()?))
    };
    text.lines().filter_map(line).collect()
}

/// Without the note the next run says less, which is no reason to stop.
fn write_times(times: &BTreeMap<String, f64>) {
    let mut text = String::new();
    for (name, seconds) in times {
        let _ = writeln!(text, "{name} {seconds:.1}");
    }
    let _ = shell::write(&times_path(), &text);
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::{DEFAULT, LINT, Lane, Options, Step, TEST, choose, phases};

    fn steps(args: &str) -> Result<Lane, String> {
        let words = ["test"].into_iter().chain(args.split_whitespace());
        let options = Options::try_parse_from(words).map_err(|error| error.to_string())?;
        Ok(choose(DEFAULT.iter().copied().collect(), &options).steps)
    }

    fn chosen(args: &str) -> Result<String, String> {
        steps(args).map(names)
    }

    fn names<'a>(steps: impl IntoIterator<Item = &'a Step>) -> String {
        steps.into_iter().map(|step| step.name).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn steps_are_chosen_by_name_with_what_they_need_or_from_one_on() {
        assert_eq!(chosen("").unwrap(), "tools native dev basics");
        assert_eq!(chosen("--lint").unwrap(), names(LINT) + " tools native dev basics");
        assert_eq!(chosen("--from format"), chosen("--lint"));
        assert_eq!(chosen("--lint --from dist").unwrap(), "dist dev basics");
        assert_eq!(chosen("smoke").unwrap(), "dev basics smoke");
        assert_eq!(chosen("--from journeys").unwrap(), "journeys");
        assert_eq!(chosen("journeys format").unwrap(), "format dist journeys");
        assert_eq!(chosen("--browsers").unwrap(), "tools native dist dev basics browsers");
        assert_eq!(
            chosen("--full").unwrap(),
            "tools native slow markup model dask dist dev basics smoke journeys"
        );
    }

    #[test]
    fn the_default_run_and_the_rest_cover_every_step_once() {
        let mut both = [steps("").unwrap(), steps("--rest").unwrap()].concat();
        both.sort_by_key(|step| step.name);
        let is_new = |step: &&Step| !matches!(step.name, "smoke" | "journeys");
        let mut all: Lane = LINT.iter().chain(TEST).filter(is_new).collect();
        all.sort_by_key(|step| step.name);
        assert_eq!(names(both), names(all));
    }

    #[test]
    fn a_step_follows_the_build_that_it_needs_and_chromium_runs_alone() {
        let lanes = |args| phases(&steps(args).unwrap()).map(|phase| phase.map(names));
        assert_eq!(
            lanes("--browsers"),
            [["tools", ""], ["native", "dist dev browsers"], ["basics", ""]]
        );
        assert_eq!(
            lanes("--rest --from slow"),
            [
                ["", ""],
                ["guide released dask slow markup model", "dist browsers"],
                ["remaining", ""]
            ]
        );
    }

    #[test]
    fn a_wrong_name_is_refused_with_the_right_ones() {
        let error = chosen("jorneys").unwrap_err();
        assert!(
            error.contains("jorneys") && error.contains("possible values: format, "),
            "{error}"
        );
        assert!(chosen("--from").is_err() && chosen("--ful").is_err());
    }
}
