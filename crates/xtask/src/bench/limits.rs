//! The CPU time and peak memory of the CLI on large scripts. It needs a Unix shell and GNU `time`.

mod scripts;

use std::path::Path;

use super::engines::{ROUNDS, median};
use super::lab::{build_baseline, build_cli};
use super::{Row, spread};
use crate::Outcome;
use crate::baseline::BASELINE;
use crate::shell::{self, capture, command, root};

/// Runs its arguments under a cap of 2 GB, and prints what they used.
const MEASURE: &str = r#"ulimit -v 2097152; exec env time -f '%U %S %M' "$@" >/dev/null"#;

struct Cost {
    seconds: f64,
    megabytes: f64,
    /// The limit that the run reached, or what else the CLI reported.
    end: String,
}

fn cost(dynamo: &Path, verb: &str, script: &str) -> Outcome<Cost> {
    let file = root().join("target").join("large-script.txt");
    shell::write(&file, script)?;
    let said = capture(command("sh").args(["-c", MEASURE, "sh"]).arg(dynamo).arg(verb).arg(file))?;
    let last = said.all.lines().last().unwrap_or_default();
    let figures: Vec<f64> = last.split(' ').map_while(|it| it.parse().ok()).collect();
    let [user, system, kilobytes] = figures[..] else {
        return Err(format!("This benchmark needs GNU time. The shell said: {}", said.all));
    };
    let end = match said.all.split_once("reached the ") {
        Some((_, limit)) => limit.split(['.', ',']).next().unwrap_or_default(),
        None if said.success => "finished",
        None => return Err(format!("`dynamo {verb}` failed: {}", said.all)),
    };
    Ok(Cost { seconds: user + system, megabytes: kilobytes / 1_024.0, end: end.into() })
}

/// A large ring and many siblings, in alternating rounds with the baseline.
pub fn large() -> Outcome<Vec<Row>> {
    let (old, new) = (build_baseline(BASELINE)?, build_cli(root())?);
    let mut rows = Vec::new();
    for (name, script) in
        [("4 joins", scripts::four_joins()), ("500 blind puts", scripts::siblings())]
    {
        let round = |_| Ok([cost(&old, "check", &script)?, cost(&new, "check", &script)?]);
        let rounds: Vec<[Cost; 2]> = (0..ROUNDS).map(round).collect::<Outcome<_>>()?;
        let all = |figure: &dyn Fn(&[Cost; 2]) -> f64| rounds.iter().map(figure).collect();
        for (side, build) in [BASELINE, "now"].into_iter().enumerate() {
            let seconds = median(all(&|it| it[side].seconds));
            let megabytes = median(all(&|it| it[side].megabytes));
            rows.push(Row::new(
                format!("{name}, {build}"),
                format!("{seconds:7.2} s, {megabytes:.0} MB"),
            ));
        }
        let faster = spread(all(&|[old, new]| old.seconds / new.seconds));
        let smaller = spread(all(&|[old, new]| new.megabytes / old.megabytes));
        rows.push(Row::new(format!("{name}, speed-up"), faster).with_bar(">= 0.9"));
        rows.push(Row::new(format!("{name}, memory ratio"), smaller).with_bar("<= 1.1"));
    }
    Ok(rows)
}

/// Scripts at several limits at once, relative to an ordinary run of a million events.
pub fn corners() -> Outcome<Vec<Row>> {
    let (dynamo, mut rows) = (build_cli(root())?, Vec::new());
    for verb in ["check", "run"] {
        let ordinary = cost(&dynamo, verb, &scripts::ordinary())?.seconds;
        rows.push(Row::new(format!("{verb}, ordinary"), format!("{ordinary:5.1} s")));
        for (name, script) in scripts::corners() {
            let Cost { seconds, megabytes, end } = cost(&dynamo, verb, &script)?;
            let figure = format!("{:5.1} times, {megabytes:4.0} MB, {end}", seconds / ordinary);
            // The table takes minutes.
            eprintln!("{verb}, {name}: {figure}");
            rows.push(Row::new(format!("{verb}, {name}"), figure).with_bar("<= 10"));
        }
    }
    Ok(rows)
}
