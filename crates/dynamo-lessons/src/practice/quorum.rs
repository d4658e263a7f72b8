//! Problems about the requests that succeed during a network partition.

use dynamo_core::NodeId;
use dynamo_sim::Run;
use dynamo_sim::trace::Ended;

use super::answer::{Part, ResponseKind};
use super::draw::Draw;
use super::problem::{
    PracticeProblem, key, list, millis, nodes, results, run, strings, table, view_at,
};
use dynamo_analysis::overview::Tab;

const OUTCOMES: [&str; 2] = ["succeeds", "fails"];
/// The time for one request, in milliseconds. A coordinator may have to try every node.
const GAP: usize = 1_000;

#[derive(Clone, Copy)]
struct Request {
    kind: &'static str,
    mode: &'static str,
    side: usize,
    via: NodeId,
}

pub(super) fn problem(draw: &mut Draw) -> PracticeProblem {
    // The outcomes are drawn first, so that all combinations are equally likely.
    let outcomes = [(); 4].map(|()| draw.coin());
    loop {
        if let Some(problem) = with_outcomes(draw, outcomes) {
            return problem;
        }
    }
}

fn successes(run: &Run) -> Vec<bool> {
    results(run).map(|it| matches!(it, Ended::Stored | Ended::Found { .. })).collect()
}

/// `None` if the drawn cluster has too few requests that succeed, or too few that fail.
fn with_outcomes(draw: &mut Draw, outcomes: [bool; 4]) -> Option<PracticeProblem> {
    let count = draw.between(5, 7);
    let n = draw.between(3, count - 2);
    let (r, w) = (draw.between(1, n), draw.between(2, n));
    let all = draw.shuffled(nodes(count));
    let (left, right) = all.split_at(draw.between(2, count - 2));
    let mut left = left.to_vec();
    left.sort_unstable();
    let mut right = right.to_vec();
    right.sort_unstable();
    let sides = [&*left, &*right];
    let setup = format!(
        "nodes={count} n={n} r={r} w={w} positions=even key-positions=\"cart: {}\" deadline=400ms \
         client-timeout=900ms probe-every=60s hint-scan-every=60s gossip-every=60s",
        draw.between(0, 99)
    );
    let play = |requests: &[Request]| {
        let [left, right] = sides.map(|it| strings(it).join(" "));
        let lines =
            requests.iter().enumerate().map(|(index, Request { kind, mode, side, via })| {
                let value = if *kind == "put" { format!("v{}", index + 1) } else { String::new() };
                format!(
                    "at {}ms c{} {kind} cart {value} via {via} mode={mode}\n",
                    100 + index * GAP,
                    side + 1
                )
            });
        let lines =
            format!("at 0s partition {left} c1 from {right} c2\n{}", lines.collect::<String>());
        run(&setup, &lines, requests.len() * GAP)
    };

    let mut candidates = Vec::new();
    for (side, members) in sides.iter().enumerate() {
        for (kind, mode) in
            [("put", "strict"), ("put", "sloppy"), ("get", "strict"), ("get", "sloppy")]
        {
            candidates.push(Request { kind, mode, side, via: draw.pick(members) });
        }
    }
    let mut tried = draw.shuffled(successes(&play(&candidates)).into_iter().zip(candidates));
    let mut requests = Vec::new();
    for outcome in outcomes {
        let index = tried.iter().position(|it| it.0 == outcome)?;
        requests.push(tried.remove(index).1);
    }

    let (run, cart) = (play(&requests), key("cart"));
    let primaries = view_at(&run, millis(0)).primaries(&cart);
    let (mut parts, mut reasons) = (Vec::new(), Vec::new());
    for (Request { kind, mode, side, via }, succeeds) in requests.into_iter().zip(successes(&run)) {
        let (label, outcome) =
            (format!("A {mode} {kind} through {via}"), OUTCOMES[usize::from(!succeeds)]);
        let counted = sides[side].iter().filter(|it| mode == "sloppy" || primaries.contains(it));
        let needed = if kind == "put" { format!("W = {w}") } else { format!("R = {r}") };
        reasons
            .push(format!("{mode} {kind} through {via} | {} | {needed}", counted.count().min(n)));
        parts.push(Part::new(&label, ResponseKind::One, strings(OUTCOMES), outcome));
    }
    Some(PracticeProblem {
        statement: format!(
            "N = {n}, R = {r} and W = {w}. The primary replicas of a key are {}. A network \
             partition splits the cluster:\n\n{}\n\nEach client reaches the node that it contacts, \
             and no request times out before every node was tried. A reply without a value counts toward R. \
             The requests are independent. Which of them succeed?",
            list(&primaries),
            table("One side | The other side", [sides.map(list).join(" | ")]),
        ),
        figure: None,
        parts,
        explanation: format!(
            "A strict quorum counts only the primaries on the coordinator's side. A sloppy quorum \
             also counts fallbacks there, up to N nodes in all.\n\n{}",
            table("Request | Nodes that count | Needs", reasons)
        ),
        script: run.script().clone(),
        start: millis(0),
        key: cart,
        view: Tab::Replicas,
    })
}
