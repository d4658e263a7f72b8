//! Draws the commands of a random run: operations, crashes, cuts, faults of messages, settings.

use dynamo_core::collections::Set;
use dynamo_core::message::MessageKind;
use dynamo_core::{
    ClientId, Duration, Endpoint, Key, NodeId, NotFound, RequestId, Strictness, Value, Zone,
};
use strum::VariantArray;

use super::draw::Draw;
use crate::script::ZoneCut;
use crate::script::{
    Command, ContextChoice, Cut, Line, MessageFault, MessageRef, OperationCommand, OperationKind,
    Script, Setting, Setup, Trigger,
};
use crate::time::Moment;

/// How often each kind of command is drawn in a run; 0 if the run has none of the kind.
pub(super) struct Mixture {
    pub crashes: u64,
    pub cuts: u64,
    pub message_faults: u64,
    /// In a hundred puts: how many go without their client's context.
    pub puts_without_context: u64,
    pub settings: u64,
    /// In a hundred puts.
    pub deletes: u64,
}

/// Adds a command at the end of a script.
pub(super) fn push(script: &mut Script, at: Moment, command: Command) {
    script.lines.push(Line { comments: Vec::new(), trigger: Trigger::At(at), command });
}

/// The next command, or none if the drawn one makes no sense.
pub(super) fn command(
    draw: &mut Draw,
    script: &Script,
    mixture: &Mixture,
    clients: u16,
    keys: &[Key],
) -> Option<Command> {
    let nodes = u64::from(script.setup.nodes);
    let node = NodeId(draw.between(1, nodes) as u16);
    let kinds = [
        30,
        30,
        mixture.crashes,
        mixture.crashes,
        mixture.cuts,
        mixture.message_faults,
        mixture.settings,
    ];
    let mut left = draw.below(kinds.iter().sum());
    let kind = kinds.iter().position(|weight| {
        let is_here = left < *weight;
        left = left.saturating_sub(*weight);
        is_here
    });
    match kind? {
        0 => {
            let get = OperationKind::Get { not_found: None };
            Some(operation(draw, script, clients, keys, get))
        }
        1 => {
            let text = format!("v{}", script.lines.len());
            let context = if draw.percent(mixture.puts_without_context) {
                ContextChoice::None
            } else {
                ContextChoice::Held
            };
            let number = script.lines.len() as u64;
            let chance = script.setup.seed.draw("delete", &number);
            let value = Value::new(text).ok().filter(|_| chance.below(100) >= mixture.deletes);
            let put = OperationKind::Put { value, context };
            Some(operation(draw, script, clients, keys, put))
        }
        2 => Some(Command::Crash(node)),
        3 => Some(Command::Restart(node)),
        4 => cut(draw, nodes),
        5 => message_fault(draw, script, clients, nodes),
        _ => Some(setting(draw, script.setup.quorum.n())),
    }
}

fn operation(
    draw: &mut Draw,
    script: &Script,
    clients: u16,
    keys: &[Key],
    kind: OperationKind,
) -> Command {
    let client = ClientId(draw.between(1, clients.into()) as u16);
    let request = RequestId { client, operation: script.next_operation(client) };
    let key = keys[draw.below(keys.len() as u64) as usize].clone();
    let node = NodeId(draw.between(1, script.setup.nodes.into()) as u16);
    let via = draw.percent(50).then_some(node);
    let strictness = draw.percent(10).then_some(Strictness::Strict);
    Command::Operation(OperationCommand { request, kind, key, via, needed: None, strictness })
}

fn cut(draw: &mut Draw, nodes: u64) -> Option<Command> {
    if draw.percent(40) {
        return Some(Command::Heal);
    }
    let (mut left, mut right): (Vec<Endpoint>, Vec<Endpoint>) = (Vec::new(), Vec::new());
    for node in 1..=nodes {
        let side = match draw.below(5) {
            0 | 1 => &mut left,
            2 | 3 => &mut right,
            _ => continue,
        };
        side.push(NodeId(node as u16).into());
    }
    if left.is_empty() || right.is_empty() {
        return None;
    }
    let one_way = draw.percent(30);
    Some(Command::Cut(if one_way {
        Cut::OneWay(left, right)
    } else {
        Cut::Groups(Vec::from([left, right]))
    }))
}

/// The longest delay of a message by a command, in milliseconds.
pub(super) const MOST_DELAY: u64 = 500;

fn message_fault(draw: &mut Draw, script: &Script, clients: u16, nodes: u64) -> Option<Command> {
    let client = ClientId(draw.between(1, clients.into()) as u16);
    let request = RequestId { client, operation: script.next_operation(client) };
    let kind = draw.pick(&[
        MessageKind::Write,
        MessageKind::WriteAck,
        MessageKind::Read,
        MessageKind::ReadReply,
    ]);
    let (from, to) = (draw.between(1, nodes), draw.between(1, nodes));
    if from == to {
        return None;
    }
    let (from, to) = (NodeId(from as u16).into(), NodeId(to as u16).into());
    let by = Duration::millis(draw.between(1, MOST_DELAY));
    let change = draw.pick(&[MessageFault::Lose, MessageFault::Delay(by), MessageFault::Copy(by)]);
    Some(Command::Message(MessageRef { kind, request, from, to }, change))
}

fn setting(draw: &mut Draw, n: u8) -> Command {
    let number = draw.between(1, n.into()) as u8;
    let mode = draw.pick(&[Strictness::Sloppy, Strictness::Strict]);
    Command::Set(draw.pick(&[Setting::R(number), Setting::W(number), Setting::Mode(mode)]))
}

/// A few commands about one node are given to its whole zone.
pub(super) fn for_whole_zone(draw: &mut Draw, setup: &Setup, command: Command) -> Command {
    let zone = |node: NodeId| setup.zone(node).cloned();
    let wide = match &command {
        Command::Crash(node) => zone(*node).map(Command::CrashZone),
        Command::Restart(node) => zone(*node).map(Command::RestartZone),
        Command::Cut(_) => {
            let zones: Set<Zone> = setup.zones.values().cloned().collect();
            (zones.len() > 1).then(|| Command::Cut(Cut::Zones(ZoneCut::between(zones.into()))))
        }
        _ => None,
    };
    wide.filter(|_| draw.percent(30)).unwrap_or(command)
}

/// A few operations have options that differ from the setup.
pub(super) fn with_options(draw: &mut Draw, setup: &Setup, mut command: Command) -> Command {
    if let Command::Operation(operation) = &mut command {
        if draw.percent(10) {
            let primaries = draw.between(1, setup.quorum.n().into()) as u8;
            operation.strictness = Some(Strictness::Primaries(primaries));
        }
        if let OperationKind::Get { not_found } = &mut operation.kind
            && draw.percent(10)
        {
            *not_found = Some(draw.pick(NotFound::VARIANTS));
        }
    }
    command
}
