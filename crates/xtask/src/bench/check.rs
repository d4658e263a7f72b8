//! How the cost of `dynamo check` grows with the length of a run.

use std::env;
use std::path::Path;
use std::time::Instant;

use super::engines::{ROUNDS, rounds};
use super::{Row, spread};
use crate::Outcome;
use crate::shell::{self, capture, command, root};

/// Steady traffic in periods of 30 s.
fn script(periods: u32) -> String {
    let workload = |period| {
        format!("at {}s workload clients=4 rate=50 reads=0.5 keys=50 length=30s\n", 30 * period)
    };
    let workloads: String = (0..periods).map(workload).collect();
    format!("dynamo 1\nsetup nodes=5 seed=7\n{workloads}until {}s\n", 30 * periods)
}

/// The mean time of several checks of a script, in seconds.
fn cost(dynamo: &Path, script: &Path, times: u32) -> Outcome<f64> {
    let began = Instant::now();
    for _ in 0..times {
        capture(command(&dynamo.to_string_lossy()).arg("check").arg(script))?.ok()?;
    }
    Ok(began.elapsed().as_secs_f64() / f64::from(times))
}

pub fn rows() -> Outcome<Vec<Row>> {
    let mut build = command("cargo");
    build.args(["build", "--release", "--locked", "--quiet", "--package", "dynamo-cli"]);
    capture(&mut build)?.ok()?;
    let folder = root().join("target").join("release");
    let dynamo = folder.join(format!("dynamo{}", env::consts::EXE_SUFFIX));
    let (short, long) = (folder.join("steady-30s.txt"), folder.join("steady-300s.txt"));
    shell::write(&short, &script(1))?;
    shell::write(&long, &script(10))?;
    let ratios = rounds(ROUNDS, &mut || Ok(cost(&dynamo, &long, 1)? / cost(&dynamo, &short, 10)?))?;
    Ok(vec![Row::new("time, 300 s of traffic / 30 s", spread(ratios)).with_bar("<= 12")])
}
