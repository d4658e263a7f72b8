//! The verbs `test` and `lint`: run steps in order, go on after a failure, and close with a count.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::fs;
use std::io::{self, Write as _};
use std::path::PathBuf;
use std::time::Instant;

use crate::Outcome;
use crate::shell;
use crate::steps::{GONE, LINT, TEST};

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
    /// Many more, asked for with `--full`.
    Full,
}

/// What a step found out.
pub struct Report {
    /// Tests that passed; a step without tests counts as one.
    pub passed: u64,
    /// Tests that failed, and whatever else went wrong.
    pub failed: u64,
    /// Shown when something failed.
    pub output: String,
}

impl From<Outcome> for Report {
    fn from(outcome: Outcome) -> Self {
        match outcome {
            Ok(()) => Report { passed: 1, failed: 0, output: String::new() },
            Err(output) => Report { passed: 0, failed: 1, output },
        }
    }
}

/// The verb `test`.
pub fn test(args: &[String]) -> Outcome {
    run(parse(TEST, LINT, args)?)
}

/// The verb `lint`.
pub fn lint(args: &[String]) -> Outcome {
    run(parse(LINT, &[], args)?)
}

struct Chosen {
    steps: Vec<&'static Step>,
    effort: Effort,
}

/// Reads the arguments. `own` are the verb's steps; those of `other` run when they are asked for,
/// by name or with `--lint`.
fn parse(own: &'static [Step], other: &'static [Step], args: &[String]) -> Outcome<Chosen> {
    let (mut effort, mut lints, mut from) = (Effort::Usual, false, None);
    let mut browsers = false;
    let mut names = BTreeSet::new();
    let known = |name: &String| -> Outcome<&'static str> {
        if let Some((_, instead)) = GONE.iter().find(|(gone, _)| gone == name) {
            return Err(format!("There is no step `{name}` any more: {instead}."));
        }
        let mut all = other.iter().chain(own);
        all.find(|step| step.name == name).map(|step| step.name).ok_or_else(|| {
            let names: Vec<_> = other.iter().chain(own).map(|step| step.name).collect();
            format!("There is no step `{name}`; the steps: {}.", names.join(" "))
        })
    };
    let mut args = args.iter();
    while let Some(arg) = args.next() {
        match arg.as_str() {
            "--full" => effort = Effort::Full,
            "--lint" if !other.is_empty() => lints = true,
            "--browsers" if !other.is_empty() => browsers = true,
            "--from" => from = Some(known(args.next().ok_or("--from needs the name of a step.")?)?),
            flag if flag.starts_with('-') => return Err(format!("There is no option {flag}.")),
            _ => drop(names.insert(known(arg)?)),
        }
    }
    let other_too = lints || from.is_some_and(|from| other.iter().any(|step| step.name == from));
    let mut steps: Vec<&Step> = other.iter().chain(own).collect();
    if names.is_empty() {
        steps.retain(|step| other_too || own.iter().any(|own| own.name == step.name));
        steps.retain(|step| step.name != "browsers" || browsers || from == Some(step.name));
        let is_before = |step: &&&Step| from.is_some_and(|from| step.name != from);
        let skipped = steps.iter().take_while(is_before).count();
        steps.drain(..skipped);
    } else {
        let needs: Vec<_> = steps.iter().filter(|step| names.contains(step.name)).collect();
        let needs: Vec<_> = needs.into_iter().filter_map(|step| step.needs).collect();
        names.extend(needs);
        steps.retain(|step| names.contains(step.name));
    }
    Ok(Chosen { steps, effort })
}

fn run(Chosen { steps, effort }: Chosen) -> Outcome {
    let begin = Instant::now();
    let (mut passed, mut failed) = (0, 0);
    let mut broken = BTreeSet::new();
    let mut times = read_times();
    for step in steps {
        let report = perform(step, effort, &broken, &mut times);
        passed += report.passed;
        failed += report.failed;
        if report.failed > 0 {
            broken.insert(step.name);
        }
    }
    println!("{:<10} {:>30.1} s", "in all", begin.elapsed().as_secs_f64());
    if !broken.is_empty() {
        println!("failed: {}", broken.into_iter().collect::<Vec<_>>().join(", "));
    }
    println!("{passed} passed, {failed} failed");
    // The count is the last line, so there is nothing left to say.
    if failed == 0 { Ok(()) } else { Err(String::new()) }
}

/// Runs a step; says that it runs and how long it took the last time, then how it went.
fn perform(
    step: &Step,
    effort: Effort,
    broken: &BTreeSet<&str>,
    times: &mut BTreeMap<String, f64>,
) -> Report {
    let last = times.get(step.name).map(|last| format!(" (took {last:.0} s last time)"));
    println!("{:<10} runs{}", step.name, last.unwrap_or_default());
    let _ = io::stdout().flush();
    let begin = Instant::now();
    let report = match step.needs.filter(|name| broken.contains(name)) {
        Some(name) => Err(format!("`{}` needs `{name}`, which failed.\n", step.name)).into(),
        None => (step.run)(effort),
    };
    let seconds = begin.elapsed().as_secs_f64();
    let verdict = if report.failed == 0 { "ok" } else { "FAILED" };
    let tests = match report.passed + report.failed {
        1 => String::new(),
        _ => format!("{} of {}", report.passed, report.passed + report.failed),
    };
    println!("{:<10} {verdict:<7}{tests:>16} {seconds:>6.1} s", step.name);
    if report.failed > 0 {
        println!("{}", report.output.trim_end());
    } else {
        times.insert(step.name.to_owned(), seconds);
        write_times(times);
    }
    report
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
    use super::{Report, Step, parse};

    const fn step(name: &'static str, needs: Option<&'static str>) -> Step {
        Step { name, needs, run: |_| Report { passed: 1, failed: 0, output: String::new() } }
    }

    const OWN: &[Step] =
        &[step("native", None), step("build", None), step("journeys", Some("build"))];
    const OTHER: &[Step] = &[step("format", None)];

    fn chosen(args: &str) -> Result<Vec<&'static str>, String> {
        let args: Vec<String> = args.split_whitespace().map(str::to_owned).collect();
        Ok(parse(OWN, OTHER, &args)?.steps.into_iter().map(|step| step.name).collect())
    }

    #[test]
    fn steps_are_chosen_by_name_with_what_they_need_or_from_one_on() {
        assert_eq!(chosen("").unwrap(), ["native", "build", "journeys"]);
        assert_eq!(chosen("--lint").unwrap(), ["format", "native", "build", "journeys"]);
        assert_eq!(chosen("--from build").unwrap(), ["build", "journeys"]);
        assert_eq!(chosen("--lint --from build").unwrap(), ["build", "journeys"]);
        assert_eq!(chosen("journeys format").unwrap(), ["format", "build", "journeys"]);
    }

    #[test]
    fn firefox_and_webkit_are_needed_only_on_request() {
        let has_browsers = |args: &[String]| {
            parse(super::TEST, OTHER, args).unwrap().steps.iter().any(|it| it.name == "browsers")
        };
        assert!(!has_browsers(&[]) && has_browsers(&["--browsers".into()]));
    }

    #[test]
    fn a_wrong_name_is_refused_with_the_right_ones() {
        let error = chosen("jorneys").unwrap_err();
        assert_eq!(error, "There is no step `jorneys`; the steps: format native build journeys.");
        assert!(chosen("--from").is_err() && chosen("--ful").is_err());
    }
}
