//! What the released versions wrote opens today and means the same. `tests/released/VERSION/` was
//! written by that version and is never written again.
//!
//! Each module tests one format. Lessons, the session and the command-line programs have their own
//! `released.rs`, and the page has `tests/browser/released`.

mod commands;
mod links;
mod saved;
mod scripts;
mod settings;
mod stores;

use dynamo_core::{Change, ClientId, Duration, Endpoint, NodeId, Value, Zone};
use dynamo_sim::rate::Rate;
use dynamo_sim::script::{ContextChoice, OperationCommand, OperationKind, Pattern, Trigger};
use dynamo_sim::{Command, Moment, Script, Time};
use dynamo_testkit::released::sample;
use dynamo_testkit::{key, request};

fn script(path: &str) -> Script {
    sample(path).parse()
}

fn n(number: u16) -> NodeId {
    NodeId(number)
}

/// Nodes and clients by their names: `n1 c1`.
fn ends(names: &str) -> Vec<Endpoint> {
    let end = |name: &str| match name.split_at(1) {
        ("n", number) => Endpoint::Node(NodeId(number.parse().expect("a number"))),
        (_, number) => Endpoint::Client(ClientId(number.parse().expect("a number"))),
    };
    names.split(' ').map(end).collect()
}

fn ms(length: u64) -> Duration {
    Duration::millis(length)
}

fn at(millis: u64) -> Moment {
    Moment::at(Time(millis * 1_000))
}

fn zone(name: &str) -> Zone {
    Zone::new(name).expect("a zone")
}

fn rate(text: &str) -> Rate {
    Rate::parse(text).expect("a rate")
}

fn operation(client: u16, number: u32, of: &str, kind: OperationKind) -> OperationCommand {
    let (request, key) = (request(client, number), key(of));
    OperationCommand { request, kind, key, via: None, needed: None, strictness: None }
}

fn put(
    client: u16,
    number: u32,
    of: &str,
    value: &str,
    context: ContextChoice,
) -> OperationCommand {
    let value = Some(Value::new(value).expect("a value"));
    operation(client, number, of, OperationKind::Put { value, context })
}

fn told(change: Change, via: Option<u16>) -> Command {
    Command::Membership { change, via: via.map(NodeId) }
}

fn when(fact: &str, fields: &[(&str, &str)]) -> Trigger {
    let fields = fields.iter().map(|(name, value)| (name.to_string(), value.to_string()));
    Trigger::When(Pattern { fact: fact.into(), fields: fields.collect(), after: Duration::ZERO })
}
