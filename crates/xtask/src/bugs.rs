//! The subcommand `bugs`: measures the checks by the share of planted bugs that random runs find.
//!
//! All bugs go into one copy of the workspace, each behind a switch, so `dynamo` is built once.

mod catalog;

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

use crate::Outcome;
use crate::shell::{self, command, root};
use catalog::{CORE, Catalog, VARIABLE};

/// Calm and ordinary runs take turns in batches of this many seeds.
const BATCH: u64 = 25;
/// Where the seed ranges begin, after `--from`. Luck finds a rare bug in one range, seldom in all.
const RANGES: [u64; 3] = [0, 1_000_000, 2_000_000];

/// Which bugs to look for, and in which runs.
#[derive(clap::Args)]
pub struct Options {
    /// The number of runs in each seed range.
    #[arg(long, value_name = "N", default_value_t = 2_000)]
    count: u32,
    /// The first seed.
    #[arg(long, value_name = "SEED", default_value_t = 0)]
    from: u32,
    /// Only these bugs.
    #[arg(value_name = "BUG")]
    names: Vec<String>,
}

pub fn run(options: &Options) -> Outcome {
    let catalog = Catalog::load()?;
    let count = u64::from(options.count);
    let from = u64::from(options.from);
    let names = &options.names;
    for name in names {
        if !catalog.bugs.iter().any(|bug| bug.name == *name) {
            return Err(format!("tests/planted-bugs.txt has no bug `{name}`."));
        }
    }
    let folder = root().join("target").join("planted");
    let dynamo = build(&catalog, &folder)?;
    let search = |bug| -> Outcome<Vec<_>> {
        RANGES.iter().map(|start| search(&dynamo, &folder, bug, from + start, count)).collect()
    };
    // A run that fails without a bug would count for every bug.
    if names.is_empty()
        && let Some(found) = search("")?.into_iter().flatten().next()
    {
        return Err(format!("Without a planted bug: {found}\nFix that, or choose another --from."));
    }
    for group in catalog.bugs.chunk_by(|one, next| one.group == next.group) {
        let mut results = Vec::new();
        for bug in group.iter().filter(|it| names.is_empty() || names.contains(&it.name)) {
            let found = search(&bug.name)?;
            let cells: Vec<_> =
                found.iter().map(|it| it.as_deref().unwrap_or("NOT FOUND")).collect();
            println!("{:<13}{:<53}{}", bug.area, bug.name, cells.join("; "));
            results.push(found);
        }
        if !results.is_empty() {
            println!("{}", summary(&group[0].group, &results, count));
        }
    }
    println!("To reproduce one: {VARIABLE}=BUG {} sweep [--calm] --seed SEED", dynamo.display());
    Ok(())
}

/// How many bugs of a group were found, given each bug's result in each range.
fn summary(group: &str, results: &[Vec<Option<String>>], count: u64) -> String {
    let everywhere = results.iter().filter(|it| it.iter().all(Option::is_some)).count();
    let in_range = |range: usize| results.iter().filter(|it| it[range].is_some()).count();
    let by_range: Vec<_> = (0..RANGES.len()).map(|it| in_range(it).to_string()).collect();
    let (all, bugs) = (results.len(), format!("{group} bugs"));
    format!(
        "{everywhere} of {all} {} were found within {count} runs in every seed range (by range: {}).",
        bugs.trim_start(),
        by_range.join(", ")
    )
}

/// Copies the workspace, plants the bugs and builds `dynamo`. Unchanged files are not rewritten, so
/// that a second build is incremental.
fn build(catalog: &Catalog, folder: &Path) -> Outcome<PathBuf> {
    crate::baseline::require_repository()?;
    let mut list = command("git");
    list.args(["ls-files", "-z", "--cached", "--others", "--exclude-standard"]);
    let listed = shell::capture(&mut list)?.ok()?.stdout;
    for name in listed.split('\0').filter(|name| root().join(name).is_file()) {
        let planted = name.strip_prefix(CORE).and_then(|it| catalog.files.get(it.get(1..)?));
        let copy = folder.join(name);
        let update = || {
            let bytes = match planted {
                Some(text) => text.clone().into_bytes(),
                None => fs::read(root().join(name))?,
            };
            if fs::read(&copy).is_ok_and(|old| old == bytes) {
                return Ok(());
            }
            copy.parent().map_or(Ok(()), fs::create_dir_all)?;
            fs::write(&copy, bytes)
        };
        update().map_err(|error| format!("Cannot copy {name}: {error}."))?;
    }
    let target = folder.join("target");
    let mut build = command("cargo");
    build.current_dir(folder).args(["build", "--quiet", "--package", "dynamo-cli", "--target-dir"]);
    shell::run(build.arg(&target))?;
    Ok(target.join("debug").join(format!("dynamo{}", env::consts::EXE_SUFFIX)))
}

/// A violation among `count` runs with this bug, half of them calm.
fn search(
    dynamo: &Path,
    folder: &Path,
    bug: &str,
    from: u64,
    count: u64,
) -> Outcome<Option<String>> {
    let seeds = count.div_ceil(2);
    for first in (0..seeds).step_by(BATCH as usize) {
        for (kind, flag) in [("calm", Some("--calm")), ("ordinary", None)] {
            let mut sweep = Command::new(dynamo);
            sweep.current_dir(folder).env(VARIABLE, bug).args(["sweep", "--keep-going"]).args(flag);
            sweep.arg(format!("--from={}", from + first));
            sweep.arg(format!("--count={}", BATCH.min(seeds - first)));
            if let Some(found) = first_violation(&mut sweep)? {
                return Ok(Some(format!("{kind} {found}")));
            }
        }
    }
    Ok(None)
}

/// The seed and check of a sweep's first violation. The sweep is stopped before it minimizes it.
fn first_violation(sweep: &mut Command) -> Outcome<Option<String>> {
    let failed = |error| format!("Cannot run the planted `dynamo`: {error}.");
    let mut child = sweep.stdout(Stdio::piped()).spawn().map_err(failed)?;
    let output = child.stdout.take().map(BufReader::new);
    let mut lines = output.into_iter().flat_map(|it| it.lines().map_while(Result::ok));
    let found = lines.find_map(|line| {
        let (seed, result) = line.split_once(": violated ")?;
        Some(format!("{seed}: {}", result.split(':').next()?))
    });
    if found.is_some() {
        child.kill().map_err(failed)?;
    }
    let status = child.wait().map_err(failed)?;
    // Exit code 3 means that a run was truncated, which is no violation.
    match found.is_some() || matches!(status.code(), Some(0 | 3)) {
        true => Ok(found),
        false => Err(format!("The planted `dynamo` failed ({status}).")),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_bug_counts_as_found_only_if_every_range_finds_it() {
        let seed = || Some(String::from("calm seed 1: hints"));
        let results = [vec![seed(), seed(), seed()], vec![seed(), None, seed()]];
        assert_eq!(
            super::summary("rule", &results, 50),
            "1 of 2 rule bugs were found within 50 runs in every seed range (by range: 2, 1, 2)."
        );
    }
}
