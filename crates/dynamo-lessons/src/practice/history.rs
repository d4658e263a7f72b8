//! Problems about the values that a get returns after several puts.

use super::answer::{Part, ResponseKind};
use super::draw::Draw;
use super::problem::{PracticeProblem, key, last_read, list, millis, run, strings, table, view_at};
use dynamo_analysis::overview::Tab;

const VALUES: [&str; 5] = ["bread", "eggs", "jam", "milk", "tea"];
const PUTS: usize = VALUES.len();
/// The time between two requests, in milliseconds.
const GAP: usize = 50;

/// Requests as a client and the value that it puts, or `None` for a get. The puts that survive are
/// drawn first, so that all combinations are equally likely.
fn requests(draw: &mut Draw) -> Vec<(usize, Option<&'static str>)> {
    let survives: Vec<bool> = (0..PUTS).map(|put| put == PUTS - 1 || draw.coin()).collect();
    // A get covers everything before it, so only the puts before the first survivor can be read
    // by a client that writes afterwards. Any other put is overwritten by its own client.
    let read = survives.iter().position(|it| *it).unwrap_or_default();
    let names = draw.shuffled(1..=PUTS);
    let mut clients = names.clone();
    for put in (read..PUTS).rev().filter(|put| !survives[*put]) {
        clients[put] = clients[draw.between(put + 1, PUTS - 1)];
    }
    // Each get is a client and the number of puts before it.
    let mut gets = Vec::new();
    if read > 0 {
        gets.push((draw.pick(&clients[read..]), read));
        gets.push((draw.pick(&clients[read..]), draw.between(1, read)));
    }
    let after = draw.between(read + 1, PUTS);
    let idle: Vec<usize> = names.into_iter().filter(|it| !clients[after..].contains(it)).collect();
    gets.push((draw.pick(&idle), after));
    gets.dedup();

    let mut requests = Vec::new();
    for (put, value) in draw.shuffled(VALUES).into_iter().enumerate() {
        requests.push((clients[put], Some(value)));
        requests.extend(gets.iter().filter(|it| it.1 == put + 1).map(|it| (it.0, None)));
    }
    requests
}

pub(super) fn problem(draw: &mut Draw) -> PracticeProblem {
    let requests = requests(draw);
    let (mut lines, mut rows) = (Vec::new(), Vec::new());
    for (index, (client, value)) in requests.iter().chain([&(1, None)]).enumerate() {
        let (kind, value) = value.map_or(("get", ""), |it| ("put", it));
        let (time, via) = (index * GAP, draw.between(1, 3));
        lines.push(format!("at {time}ms c{client} {kind} cart {value} via n{via}\n"));
        rows.push(format!("{} | c{client} | {kind} {value}", index + 1));
    }
    rows.pop();
    let run = run("nodes=3 n=3 r=3 w=3 positions=even", &lines.concat(), lines.len() * GAP);

    let cart = key("cart");
    let stored = |step: usize| {
        let view = view_at(&run, millis(step * GAP - 1));
        let versions = view.nodes.values().find_map(|node| node.replica(&cart));
        list(versions.iter().flat_map(|it| it.siblings()).filter_map(|(_, it)| it.text()))
    };
    let states = requests.iter().enumerate().map(|(index, (client, value))| {
        let request = value.map_or("get".into(), |it| format!("put {it}"));
        format!("{} | c{client} {request} | {}", index + 1, stored(index + 1))
    });
    PracticeProblem {
        statement: format!(
            "Clients use one key with dotted version vectors, and each request reaches all \
             replicas before the next begins. A put sends the context of its client's previous \
             request, if any. The context of a get covers the values read; that of a put covers \
             only its own value and those that it replaced.\n\n{}",
            table("Step | Client | Request", rows)
        ),
        figure: None,
        parts: vec![Part::new(
            "The values that the next get returns",
            ResponseKind::Subset,
            strings(VALUES),
            &list(last_read(&run)),
        )],
        explanation: format!(
            "A put replaces what its client has read or written. A get reads all stored values. \
             Values that the client has not seen remain as siblings.\n\n{}",
            table("Step | Request | Stored afterwards", states)
        ),
        script: run.script().clone(),
        start: millis(0),
        key: cart,
        view: Tab::Versions,
    }
}
