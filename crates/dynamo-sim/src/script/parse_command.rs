//! Reads the arguments of commands that have more than a node.

use dynamo_core::{Change, ClientId, Member, NotFound, RequestId};
use strum::VariantArray;

use super::command::{Command, ContextChoice, Cut, LinkCommand, OperationCommand, OperationKind};
use super::error::ParseError;
use super::levels;
use super::lists::MAX_WEIGHT;
use super::setting_spec::FIELDS;
use super::setup::Setup;
use super::token::Token;
use super::values::{named_node, number, one_of, strictness, zone};
use super::words::Words;
use super::workload::Workload;
use super::zone_cut::{SideMember, ZoneCut};
use crate::rate::Rate;
use crate::script::words::{A_NODE, A_ZONE};

const JOIN_POSITION: &str = "the position of a joining node in the setup line, such as \
    positions=\"A: 10, B: 45, C: 72, D: 60\"";

/// The operations of clients.
pub(super) const OPERATIONS: [&str; 3] = ["put", "get", "delete"];

/// Endpoints and zones up to `from`, `|`, `to` or the end of the line. `listed` counts those of all
/// sides, since a command affects every pair of them.
fn side(words: &mut Words, listed: &mut usize) -> Result<Vec<SideMember>, ParseError> {
    let mut side = Vec::new();
    while side.is_empty() || words.peek().is_some_and(|word| !matches!(word, "from" | "|" | "to")) {
        words.check_room(*listed)?;
        side.push(match words.optional_zone()? {
            Some(zone) => SideMember::Zone(zone),
            None => SideMember::Endpoint(words.endpoint()?),
        });
        *listed += 1;
    }
    Ok(side)
}

fn separator(words: &mut Words) -> Result<(), ParseError> {
    words.read_as("from", |word| matches!(word, "from" | "|").then_some(()))
}

/// The links between the sides of a partition, or from one side to another.
pub(super) fn links(words: &mut Words) -> Result<Cut, ParseError> {
    let listed = &mut 0;
    let mut sides = Vec::from([side(words, listed)?]);
    let is_one_way = words.peek() == Some("to");
    if is_one_way {
        words.exactly("to")?;
        sides.push(side(words, listed)?);
    }
    while !is_one_way && (sides.len() < 2 || words.tokens.peek().is_some()) {
        separator(words)?;
        sides.push(side(words, listed)?);
    }
    // The members of a zone are known only when the command runs.
    let cut = ZoneCut { sides, is_one_way };
    Ok(cut.resolve(|_| Err(())).unwrap_or(Cut::Zones(cut)))
}

pub(super) fn heal(words: &mut Words) -> Result<Command, ParseError> {
    if words.tokens.len() == 1 {
        words.tokens.next_if(|token| token.text == "all");
    }
    match words.tokens.peek() {
        None => Ok(Command::Heal),
        Some(_) => Ok(Command::HealLinks(links(words)?)),
    }
}

pub(super) fn misplace(words: &mut Words) -> Result<Command, ParseError> {
    let (node, key) = (words.node()?, words.key()?);
    let over = match words.tokens.peek() {
        None => None,
        Some(_) => {
            words.exactly("over")?;
            let token = words.tokens.peek().cloned();
            let over = words.key()?;
            match token.filter(|_| over == key) {
                Some(same) => return Err(words.error(&same, "another key")),
                None => Some(over),
            }
        }
    };
    Ok(Command::Misplace(node, key, over))
}

pub(super) fn link(words: &mut Words) -> Result<Command, ParseError> {
    let from = words.endpoint()?;
    words.exactly("to")?;
    let to = words.endpoint()?;
    let mut link = LinkCommand::usual(from, to);
    while let Some(token) = words.next() {
        let read = match token.text.split_once('=') {
            Some(("latency", text)) => text.parse().map(|it| link.latency = Some(it)),
            Some(("loss", text)) => Rate::share(text).map(|it| link.loss = Some(it)),
            Some(("copies" | "duplicates", text)) => {
                Rate::parse(text).map(|it| link.copies = Some(it))
            }
            _ => Err("latency=constant-5ms, loss=0.05 or duplicates=0.05".to_string()),
        };
        let names = ["latency", "loss", "duplicates"];
        read.map_err(|expected| words.unknown(&token, names, expected))?;
    }
    Ok(Command::Link(link))
}

pub(super) fn join(words: &mut Words) -> Result<Command, ParseError> {
    let mut member = Member::from(words.node()?);
    while let Some(token) = words.field() {
        match token.text.split_once('=') {
            Some(("weight", weight)) => {
                let weight = weight.parse().ok().filter(|it| (1..=MAX_WEIGHT).contains(it));
                let expected = || format!("a weight from 1 to {MAX_WEIGHT}");
                member.weight = weight.ok_or_else(|| words.error(&token, expected()))?;
            }
            Some(("zone", _)) => {
                let expected = A_ZONE;
                member.zone = zone(token.value()).ok_or_else(|| words.error(&token, expected))?;
            }
            Some(("at" | "position" | "token", _)) => {
                return Err(words.error(&token, JOIN_POSITION));
            }
            _ => {
                return Err(words.unknown(
                    &token,
                    ["weight", "zone"],
                    "weight=2, zone=east or via NODE",
                ));
            }
        }
    }
    if let Some(token) = words.tokens.next_if(|token| token.text == "at") {
        return Err(words.error(&token, JOIN_POSITION));
    }
    let change = Change::Join(member);
    Ok(Command::Membership { change, via: words.via()? })
}

pub(super) fn replicas(words: &mut Words) -> Result<Command, ParseError> {
    let n = words.read_as("N, a number from 1 to 64", |text| number(text, 1, 64).ok())?;
    Ok(Command::Membership { change: Change::Replicas(n), via: words.via()? })
}

/// T and Q are those of a default setup unless they are given.
pub(super) fn strategy(words: &mut Words) -> Result<Command, ParseError> {
    let strategy = words.read_as("a strategy: 1, 2 or 3", |text| number(text, 1, 3).ok())?;
    let mut setup = Setup { strategy, ..Setup::default() };
    let takes = match strategy {
        1 => &["tokens"][..],
        2 => &["tokens", "partitions"],
        _ => &["partitions"],
    };
    while let Some(token) = words.field() {
        let (name, value) = token.text.split_once('=').unwrap_or_default();
        let field = FIELDS.iter().find(|field| field.name == name && takes.contains(&name));
        let read = match field {
            Some(field) => (field.read)(&mut setup, value),
            None => Err(format!("{}=NUMBER or via NODE", takes.join("=NUMBER, "))),
        };
        read.map_err(|expected| words.error(&token, expected))?;
    }
    let change = Change::Strategy(setup.placement());
    Ok(Command::Membership { change, via: words.via()? })
}

/// An operation of a client. `put cart=milk` puts milk into the cart, unless the line can be read
/// with `cart=milk` as the key.
pub(super) fn operation(
    words: &mut Words,
    client: ClientId,
    number: u32,
) -> Result<Command, ParseError> {
    let mut assigned = words.clone();
    let read = operation_as_written(words, client, number);
    if read.is_ok() || !assigned.split_assignment() {
        return read;
    }
    std::mem::swap(words, &mut assigned);
    operation_as_written(words, client, number)
}

fn operation_as_written(
    words: &mut Words,
    client: ClientId,
    number: u32,
) -> Result<Command, ParseError> {
    let verb = words
        .read_as("put, get or delete", |text| OPERATIONS.into_iter().find(|verb| *verb == text))?;
    let is_write = verb != "get";
    let key = words.key()?;
    let mut context = ContextChoice::Held;
    let value = if verb == "put" { Some(words.value()?) } else { None };
    let mut operation = OperationCommand {
        request: RequestId { client, operation: number },
        kind: OperationKind::Get { not_found: None },
        key,
        via: None,
        needed: None,
        strictness: None,
    };
    let (quorum, expected) = match is_write {
        true => {
            ("w", "via NODE, context none, context forged, context of REQUEST, w=2 or mode=strict")
        }
        false => ("r", "via NODE, r=2, mode=strict or not-found=waits"),
    };
    let (mut not_found, mut needed) = (None, None);
    let names = ["via", "mode", if is_write { "context" } else { "not-found" }];
    while let Some(token) = words.option() {
        match token.text.split_once('=') {
            None if token.text == "via" => operation.via = Some(words.node()?),
            None if token.text == "context" && is_write => {
                context = match words.peek() {
                    Some("none") => words.exactly("none").map(|()| ContextChoice::None)?,
                    Some("forged") => words.exactly("forged").map(|()| ContextChoice::Forged)?,
                    _ => {
                        words.exactly("of").map_err(|error| ParseError {
                            expected: "none, forged, or of REQUEST".to_owned(),
                            ..error
                        })?;
                        ContextChoice::Of(words.request()?)
                    }
                };
            }
            Some(("via", name)) => {
                let node = named_node(name, &words.names);
                operation.via = Some(node.ok_or_else(|| words.error(&token, A_NODE))?);
            }
            Some((name, level)) if name == quorum => {
                needed = Some((level.to_string(), token.clone()))
            }
            Some(("mode", mode)) => {
                let mode = strictness(mode).map_err(|it| words.error(&token, it))?;
                operation.strictness = Some(mode);
            }
            Some(("not-found", choice)) if !is_write => {
                let choice =
                    one_of(NotFound::VARIANTS, choice).map_err(|it| words.error(&token, it))?;
                not_found = Some(choice);
            }
            None if value.is_some() && operation.via.is_none() => {
                let expected = "quotes around a value with spaces, or an option such as via n1";
                return Err(words.unknown(&token, names, expected));
            }
            _ => return Err(words.unknown(&token, names, expected)),
        }
    }
    if let Some((level, token)) = needed {
        let levels = words.levels.map(|levels| levels.in_mode(operation.strictness));
        operation.needed =
            Some(levels::read(&level, levels).map_err(|it| words.error(&token, it))?);
    }
    operation.kind = match is_write {
        true => OperationKind::Put { value, context },
        false => OperationKind::Get { not_found },
    };
    Ok(Command::Operation(operation))
}

pub(super) fn workload(words: &mut Words) -> Result<Command, ParseError> {
    let mut workload = Workload::default();
    let mut given: Vec<Token> = Vec::new();
    while let Some(token) = words.next() {
        if given.iter().any(|other| other.name() == token.name()) {
            return Err(words.error(&token, "each field once"));
        }
        let names = ["clients", "rate", "reads", "keys", "skew", "length", "deletes"];
        workload.read(&token.text).map_err(|expected| words.unknown(&token, names, expected))?;
        given.push(token);
    }
    Ok(Command::Workload(workload))
}
