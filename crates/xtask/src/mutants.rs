//! `cargo xtask mutants --sample`: the share of random mutants of the core that the tests catch.
//!
//! A mutant is the protocol with one small change, such as a replaced operator. Each runs against
//! the core's own tests and the `native` test program, without the slow tests and the model checker.
//! A timeout or a changed golden transcript counts as caught, even if no guarantee is violated.
//! `--sample 60 1` draws 60 mutants from seed 1, and takes about an hour of CPU time.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::Outcome;
use crate::shell::{self, command};
use crate::tools::{self, Tool};

/// Cargo's arguments, the test filters and a limit in seconds. The cheapest tests come first.
const STAGES: [(&str, &str, u32); 3] = [
    ("--lib --test=integration", "", 180),
    ("--package=dynamo-tests --test=native", "transcripts:: conversations::", 180),
    ("--package=dynamo-tests --test=native", "", 900),
];

/// Draws mutants of the last commit until `COUNT` of them have compiled.
pub fn sample(count: u64, seed: u64) -> Outcome {
    tools::ensure(&[Tool::CargoMutants])?;
    crate::baseline::require_repository()?;
    // Mutating one copy in place keeps the builds incremental.
    let copy = shell::root().join("target/mutants");
    if !copy.exists() {
        shell::run(command("git").args(["clone", "--quiet", "."]).arg(&copy))?;
    }
    for args in ["fetch --quiet origin HEAD", "checkout --quiet --force FETCH_HEAD"] {
        shell::run(command("git").current_dir(&copy).args(args.split(' ')))?;
    }
    let list = mutants(&copy).arg("--list").output().map_err(|it| it.to_string())?.stdout;
    let list = String::from_utf8_lossy(&list);
    let names: Vec<&str> = list.lines().collect();
    let (mut viable, mut caught, mut verified) = (0, 0, [false; STAGES.len()]);
    for index in shuffled(names.len(), seed) {
        if viable == count {
            break;
        }
        let outcome = test(&copy, &format!("--shard={index}/{}", names.len()), &mut verified)?;
        println!("{outcome:<9}{}", names[index]);
        viable += u64::from(outcome != "unviable");
        caught += u64::from(matches!(outcome, "caught" | "timeout"));
    }
    println!("Caught {caught} of {viable} viable mutants, drawn from {}.", names.len());
    Ok(())
}

fn mutants(copy: &Path) -> Command {
    let mut cargo = command("cargo");
    cargo.current_dir(copy).args(["mutants", "--no-config", "--package=dynamo-core"]);
    cargo
}

/// The outcome of one mutant. A stage first runs without it, unless it is `verified`.
fn test(copy: &Path, shard: &str, verified: &mut [bool]) -> Outcome<&'static str> {
    for ((targets, filters, limit), verified) in STAGES.into_iter().zip(verified) {
        let results = copy.join("mutants.out");
        let _ = fs::remove_dir_all(&results);
        let output = mutants(copy)
            .args(["--in-place", "--profile=serve", "--cap-lints=true", shard])
            .arg(if std::mem::replace(verified, true) {
                "--baseline=skip"
            } else {
                "--baseline=run"
            })
            .arg(format!("--timeout={limit}"))
            .args(targets.split(' ').map(|it| format!("--cargo-arg={it}")))
            .args(["--", "--"])
            .args(filters.split_whitespace())
            // A failure needs no minimal example, and must not become a case for the next mutant.
            .env("PROPTEST_MAX_SHRINK_ITERS", "0")
            .env("PROPTEST_DISABLE_FAILURE_PERSISTENCE", "1")
            .output()
            .map_err(|it| it.to_string())?;
        let is_listed = |it: &&str| {
            fs::metadata(results.join(format!("{it}.txt"))).is_ok_and(|it| it.len() > 0)
        };
        match ["missed", "caught", "timeout", "unviable"].into_iter().find(is_listed) {
            Some("missed") => {}
            Some(outcome) => return Ok(outcome),
            None => {
                return Err(
                    String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into()
                );
            }
        }
    }
    Ok("missed")
}

/// The numbers below `count`, ordered by the output of SplitMix64.
fn shuffled(count: usize, seed: u64) -> Vec<usize> {
    let mut all: Vec<usize> = (0..count).collect();
    all.sort_by_key(|index| {
        let state = seed.wrapping_add((*index as u64 + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15));
        let state = (state ^ (state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let state = (state ^ (state >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        state ^ (state >> 31)
    });
    all
}
