//! The cluster that curves are about, in a line, so that a reader knows whether they apply to hers.

use dynamo_sim::latency::{Latency, Model};
use dynamo_sim::rate::Rate;
use dynamo_sim::script::Line;
use dynamo_sim::{Script, english};

use crate::experiment::{Axis, changes, is_request, setup_of_requests};
use crate::picture::time;

/// The most commands that are named.
const MOST: usize = 3;

/// What is so in all runs: the cluster when its requests begin, and what happens to it.
pub fn cluster(script: &Script, axes: &[Axis]) -> String {
    let setup = setup_of_requests(script);
    let (n, r, w) = setup.quorum.into();
    let latency = match setup.latency {
        _ if !setup.latencies.is_empty() => "latencies by message type".to_string(),
        Latency { body: Model::Lognormal { median, p99 }, tail: None } => {
            let [median, p99] = [median, p99].map(|it| time(it.as_micros() as f64));
            format!("latency {median} (p99 {p99})")
        }
        latency => format!("latency {latency}"),
    };
    let parts = [
        ("nodes", english::counted(setup.nodes, "node")),
        ("n", format!("N = {n}")),
        ("r", format!("R = {r}")),
        ("w", format!("W = {w}")),
        ("mode", format!("{} quorum", setup.strictness)),
        ("latency", latency),
    ];
    let varies = |name: &str| axes.iter().any(|axis| axis.name == name);
    let mut says = Vec::new();
    for (name, part) in &parts {
        if !varies(name) {
            says.push(part.clone());
        }
    }
    let steady = says.len();
    for (name, rate) in [("loss", script.setup.loss), ("copies", script.setup.copies)] {
        if rate != Rate::NEVER && !varies(name) {
            says.push(format!("{name} = {rate}"));
        }
    }
    let mut has_begun = false;
    for Line { command, .. } in &script.lines {
        has_begun |= is_request(command);
        let is_said = !has_begun && parts.iter().any(|(name, _)| changes(command, name));
        let varies = axes.iter().any(|axis| changes(command, &axis.name));
        if !is_request(command) && !is_said && !varies {
            says.push(command.to_string());
        }
    }
    match says.len() - steady {
        0 => says.push("no faults".to_string()),
        count if count > MOST => {
            says.truncate(steady + MOST);
            says.push(format!("{} more", count - MOST));
        }
        _ => {}
    }
    says.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(run: &str, axes: &[&str]) -> String {
        let axes: Vec<Axis> = axes.iter().map(|axis| axis.parse().expect("an axis")).collect();
        cluster(&run.parse().expect("a run"), &axes)
    }

    #[test]
    fn a_line_names_what_does_not_vary() {
        let usual = "dynamo 1\nsetup nodes=5\nat 1s c1 get cart\n";
        assert_eq!(
            said(usual, &["r=1..3"]),
            "5 nodes, N = 3, W = 2, sloppy quorum, latency 4 ms (p99 15 ms), no faults"
        );
        let own = "dynamo 1\nsetup nodes=4 loss=1%\nat 0s set latency=constant-5ms\nat 0s set w=1\n\
                   at 1s crash n3\nat 1s workload\nat 2s set w=3\n";
        assert_eq!(
            said(own, &["r=1..3", "nodes=4..6"]),
            "N = 3, W = 1, sloppy quorum, latency constant-5ms, loss = 0.01, crash n3, set w=3"
        );
        assert!(said(own, &["w=1..3", "loss=0,1%"]).ends_with("constant-5ms, crash n3"));
    }
}
