//! Problems about the ring: a key's preference list, and the keys that a membership change moves.

use dynamo_core::collections::Set;
use dynamo_core::{Duration, Fact, Key, NodeId};
use dynamo_sim::trace::Record;
use dynamo_sim::{Script, TraceEvent, View};

use super::answer::{Part, ResponseKind};
use super::draw::Draw;
use super::problem::{
    Figure, PracticeProblem, Solution, key, list, millis, nodes, run, strings, table, view_at,
};
use dynamo_analysis::overview::Tab;

const RULE: &str = "The ring has the positions 0 to 99, clockwise, and each node has two tokens.";

/// Two tokens for each node, and keys, far enough apart to be labelled.
fn figure(draw: &mut Draw, count: usize, keys: &[&str], marked: &'static str) -> Figure {
    let slots = draw.shuffled(0..20);
    let positions: Vec<usize> = slots.iter().map(|it| it * 5 + draw.between(1, 2)).collect();
    let mut positions = positions.into_iter();
    let mut tokens: Vec<_> =
        nodes(count).chain(nodes(count)).zip(&mut positions).map(|(node, at)| (at, node)).collect();
    tokens.sort_unstable();
    let keys = positions.zip(strings(keys)).collect();
    Figure { tokens, keys, marked: (NodeId(count as u16), marked), solution: None }
}

impl Figure {
    fn tokens_of(&self, node: NodeId) -> Vec<String> {
        strings(self.tokens.iter().filter(|it| it.1 == node).map(|it| it.0))
    }

    fn nodes(&self) -> impl Iterator<Item = NodeId> {
        nodes(self.tokens.len() / 2)
    }

    /// The tokens clockwise from a position.
    fn walk(&self, from: usize) -> Vec<(usize, NodeId)> {
        let (before, after) = self.tokens.split_at(self.tokens.partition_point(|it| it.0 < from));
        [after, before].concat()
    }

    /// Whether fewer than `n` other nodes precede the marked one on the walk from a position.
    fn is_marked_within(&self, from: usize, n: usize) -> bool {
        let walk = self.walk(from).into_iter().map(|it| it.1);
        walk.take_while(|it| *it != self.marked.0).collect::<Set<_>>().len() < n
    }

    fn setup(&self) -> String {
        let tokens = self.nodes().map(|it| format!("{it}: {}", self.tokens_of(it).join(" ")));
        let keys = self.keys.iter().map(|(at, key)| format!("{key}: {at}"));
        format!("scale=100 positions=\"{}\" key-positions=\"{}\"", list(tokens), list(keys))
    }

    fn table(&self) -> String {
        let row = |cells: Vec<String>| cells.join(" | ");
        let tokens = self.nodes().map(|it| self.tokens_of(it).join(", ")).collect();
        table(
            &format!("Node | {}", row(strings(self.nodes()))),
            [format!("Tokens | {}", row(tokens))],
        )
    }
}

/// The nodes that store a key, as a replica or as a hint.
fn holders(view: &View, key: &Key) -> Vec<NodeId> {
    let holds = |node: &NodeId| view.nodes[node].disk.keys().any(|slot| slot.key == *key);
    view.nodes.keys().copied().filter(holds).collect()
}

pub(super) fn preference_list(draw: &mut Draw) -> PracticeProblem {
    let (count, n, cart) = (6, draw.between(3, 4), key("cart"));
    // Most walks should pass a second token of a node, which is what students get wrong.
    let must_skip = draw.between(0, 3) > 0;
    let (mut figure, setup, walk) = loop {
        let figure = figure(draw, count, &["cart"], "down");
        let walk = figure.walk(figure.keys[0].0);
        let skips = (1..n).any(|index| walk[..index].iter().any(|it| it.1 == walk[index].1));
        if skips || !must_skip {
            let setup = format!("nodes={count} n={n} r=2 w=2 {}", figure.setup());
            break (figure, setup, walk);
        }
    };
    let ring = view_at(&run(&setup, "", 1), millis(0)).ring;
    let preference = ring.preference_with(&cart, n as u8);
    let primaries = preference.primaries();
    let down = draw.pick(&[primaries, &preference.others()[..1]].concat());
    figure.marked.0 = down;
    let via = primaries[usize::from(primaries[0] == down)];
    let lines = format!("at 0s crash {down}\nat 100ms c1 put cart milk via {via}\n");
    let run = run(&setup, &lines, 200);
    let stored = holders(&view_at(&run, millis(200)), &cart);
    let fallback = stored.iter().find(|it| !primaries.contains(it));
    figure.solution =
        Some(Solution::Walk { primaries: primaries.to_vec(), fallback: fallback.copied() });
    let last = fallback.unwrap_or(&primaries[n - 1]);
    let length = walk.iter().position(|it| it.1 == *last).map_or(0, |it| it + 1);
    let (at, all) = (figure.keys[0].0, strings(nodes(count)));
    PracticeProblem {
        statement: format!(
            "{RULE}\n\n{}\n\nN = {n}, and the quorum is sloppy. Node {down} is down. A client \
             puts the key *cart*, which is at position {at}.",
            figure.table()
        ),
        parts: vec![
            Part::new(
                &format!(
                    "The first {n} nodes of the preference list, in order, whether up or down"
                ),
                ResponseKind::Sequence,
                all.clone(),
                &list(primaries),
            ),
            Part::new(
                "The nodes that store the value, including any fallback",
                ResponseKind::Subset,
                all,
                &list(&stored),
            ),
        ],
        explanation: format!(
            "The walk from {at} meets {}. It skips any node that it has already met. {}",
            list(walk[..length].iter().map(|(at, node)| format!("{node} at {at}"))),
            match fallback {
                Some(node) => format!(
                    "{node} is the first node after the {n} replicas, so it stores a hint for {down}."
                ),
                None => format!("{down} is not among the first {n}, so no hint is needed."),
            }
        ),
        key: cart,
        figure: Some(figure),
        script: run.script().clone(),
        start: millis(0),
        view: Tab::Replicas,
    }
}

pub(super) fn membership(draw: &mut Draw) -> PracticeProblem {
    const STAYS: &str = "none";
    let (is_join, n) = (draw.coin(), draw.between(1, 2));
    let verb = if is_join { "joins" } else { "leaves" };
    // The keys that move are drawn first, as bits, so that all combinations are equally likely.
    let moving = draw.between(1, 31);
    let mut figure = loop {
        let mut figure = figure(draw, 5, &["k1", "k2", "k3", "k4", "k5"], verb);
        if !is_join {
            figure.marked.0 = NodeId(draw.between(1, 5) as u16);
        }
        let mut keys = figure.keys.iter().enumerate();
        if keys.all(|(bit, key)| figure.is_marked_within(key.0, n) == ((moving >> bit) & 1 == 1)) {
            break figure;
        }
    };
    let (node, members) = (figure.marked.0, if is_join { 4 } else { 5 });
    let setup = format!("nodes={members} n={n} r=1 w={n} gossip-every=200ms {}", figure.setup());
    let put = |(index, (_, key)): (usize, &(usize, String))| {
        format!("at {}ms c1 put {key} v{}\n", index * 50, index + 1)
    };
    let command = if is_join { "join" } else { "decommission" };
    let puts: String = figure.keys.iter().enumerate().map(put).collect();
    let run = run(&setup, &format!("{puts}at 400ms {command} {node}\n"), 6_000);
    let is_drop = |it: &&Record| {
        matches!(it.event, TraceEvent::Noted { fact: Fact::ReplicaDropped { .. }, .. })
    };
    let last = run.trace().iter_from(0).map(|it| it.1).rfind(is_drop);
    let end = last.map_or(run.known_until(), |it| it.moment.time + Duration::millis(50));
    let (before, after) = (view_at(&run, millis(390)), view_at(&run, end));

    let others: Vec<NodeId> = figure.nodes().filter(|it| *it != node).collect();
    let options = [vec![STAYS.to_string()], strings(&others)].concat();
    let (mut parts, mut rows) = (Vec::new(), Vec::new());
    let mut answers = Vec::new();
    for (_, name) in &figure.keys {
        let [old, new] = [&before, &after].map(|view| holders(view, &key(name)));
        let other = others.iter().copied().find(|it| old.contains(it) != new.contains(it));
        answers.push(other);
        let label = format!("{name} moves {}", if is_join { "from" } else { "to" });
        parts.push(Part::new(
            &label,
            ResponseKind::One,
            options.clone(),
            &other.map_or(STAYS.into(), |it| it.to_string()),
        ));
        rows.push(format!("{name} | {} | {}", list(old), list(new)));
    }
    figure.solution = Some(Solution::Moves { is_join, others: answers });
    let question = match is_join {
        true => "which node hands it over and no longer stores it",
        false => "which node receives it that did not store it before",
    };
    PracticeProblem {
        statement: format!(
            "{RULE}\n\n{}\n\nThe keys are {}.\n\nN = {n}. Node {node} {verb}. For each key, {question}? \
             Select “{STAYS}” if the key does not move.",
            figure.table(),
            list(figure.keys.iter().map(|(at, key)| format!("{key} at {at}"))),
        ),
        parts,
        explanation: format!(
            "A key moves only if {node} is among the first N distinct nodes clockwise from it.\n\n{}",
            table("Key | Replicas before | Replicas after", rows)
        ),
        key: key(&figure.keys[moving.trailing_zeros() as usize].1),
        figure: Some(figure),
        script: Script { until: Some(end), ..run.script().clone() },
        start: millis(390),
        view: Tab::Replicas,
    }
}
