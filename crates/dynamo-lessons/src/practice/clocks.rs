//! Problems about two vector clocks. Both belong to versions that the run writes.

use std::cmp::Ordering;

use dynamo_core::NodeId;
use dynamo_core::clock::VectorClock;
use dynamo_core::versions::Mark;

use super::answer::{Part, ResponseKind};
use super::draw::Draw;
use super::problem::{
    PracticeProblem, key, last_read, list, millis, nodes, run, strings, table, view_at,
};
use dynamo_analysis::overview::Tab;

const RELATIONS: [&str; 3] = ["X descends from Y", "Y descends from X", "they are concurrent"];
/// The time between two requests, in milliseconds.
const GAP: usize = 50;

fn printed(clock: &VectorClock) -> String {
    format!("[{}]", list(clock.iter().map(|(actor, count)| format!("{}:{count}", actor.node()))))
}

pub(super) fn problem(draw: &mut Draw) -> PracticeProblem {
    let count = draw.between(3, 4);
    let all = draw.shuffled(nodes(count));
    // Two clients extend a common history. Through one coordinator, their clocks would be ordered.
    let sides = all.split_at(draw.between(1, count - 1));
    let common = draw.between(2, 7);
    let mut lengths = [draw.between(1, 3), draw.between(1, 3)];
    if let Some(ancestor) = lengths.get_mut(draw.between(0, 2)) {
        *ancestor = 0;
    }

    let mut requests: Vec<String> = Vec::new();
    let mut ends = [common; 2];
    let mut puts = |requests: &mut Vec<String>, client, via: &[NodeId], length, last: &str| {
        for left in (0..length).rev() {
            let value = if left == 0 { last.into() } else { format!("v{}", requests.len() + 1) };
            requests.push(format!("{client} put cart {value} via {}", draw.pick(via)));
        }
    };
    let ancestor = lengths.iter().position(|it| *it == 0).map_or("base", |it| ["X", "Y"][it]);
    puts(&mut requests, "c1", &all, common, ancestor);
    requests.push("c2 get cart".into());
    for (index, (client, via, name)) in
        [("c1", sides.0, "X"), ("c2", sides.1, "Y")].into_iter().enumerate()
    {
        puts(&mut requests, client, via, lengths[index], name);
        if lengths[index] > 0 {
            ends[index] = requests.len();
        }
    }
    requests.push("c3 get cart".into());
    let lines =
        requests.iter().enumerate().map(|(index, it)| format!("at {}ms {it}\n", index * GAP));
    let setup =
        format!("nodes={count} n={count} r={count} w={count} positions=even versions=clocks");
    let run = run(&setup, &lines.collect::<String>(), requests.len() * GAP);

    let cart = key("cart");
    let stored = |after: usize| {
        let view = view_at(&run, millis(after * GAP - 1));
        view.nodes[&all[0]].replica(&cart).cloned().unwrap_or_default()
    };
    let [x, y] = [("X", ends[0]), ("Y", ends[1])].map(|(name, end)| {
        let versions = stored(end);
        match versions
            .siblings()
            .find(|(_, it)| it.text() == Some(name))
            .map(|it| versions.mark(it.0))
        {
            Some(Mark::Clock(clock)) => clock.clone(),
            _ => VectorClock::default(),
        }
    });
    let merged = stored(requests.len()).context().vector().clone();
    let relation = match last_read(&run)[..] {
        ["X"] => RELATIONS[0],
        ["Y"] => RELATIONS[1],
        _ => RELATIONS[2],
    };
    let ahead = |order: Ordering| {
        let actors = merged.iter().filter(|(it, _)| x.counter(it).cmp(&y.counter(it)) == order);
        let names = list(actors.map(|(actor, _)| actor.node()));
        if names.is_empty() { "no entry".into() } else { names }
    };
    PracticeProblem {
        statement: format!(
            "Two versions of a key have these vector clocks. A missing entry counts as zero.\n\n{}",
            table(
                "Version | Clock",
                [format!("X | {}", printed(&x)), format!("Y | {}", printed(&y))]
            )
        ),
        figure: None,
        parts: vec![
            Part::new(
                "How the versions are related",
                ResponseKind::One,
                strings(RELATIONS),
                relation,
            ),
            Part::new(
                "The smallest clock that covers both, whatever their relation",
                ResponseKind::Clock,
                strings(nodes(count)),
                &printed(&merged),
            ),
        ],
        explanation: format!(
            "X is ahead in {}, and Y is ahead in {}, so {relation}. The merge takes the larger \
             counter of each entry. In the run, X and Y are the values of the two versions.",
            ahead(Ordering::Greater),
            ahead(Ordering::Less),
        ),
        script: run.script().clone(),
        start: millis(common * GAP - 1),
        key: cart,
        view: Tab::Versions,
    }
}
