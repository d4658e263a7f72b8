//! What the user can do about a held message.

use dynamo_analysis::messages::behind_held;
use dynamo_core::{ClientId, Key, NodeId, RequestId};
use dynamo_sim::script::{MessageFault, OperationCommand, OperationKind};
use dynamo_sim::trace::EventId;
use dynamo_sim::view::Flight;
use dynamo_sim::{Command, View, hold};

/// The command that releases the message of a record, if it is held.
pub fn release(view: &View, id: EventId) -> Option<Command> {
    let (_, flight) = hold::held(view).find(|(sent, _)| *sent == id)?;
    Some(Command::Message(hold::reference(&flight.name)?, MessageFault::Deliver))
}

/// The held message that a command releases.
pub(crate) fn released<'a>(view: &'a View, command: &Command) -> Option<&'a Flight> {
    let Command::Message(message, MessageFault::Deliver) = command else { return None };
    hold::held(view).map(|(_, it)| it).find(|it| hold::reference(&it.name) == Some(*message))
}

/// The replica that a held write has not reached, and a get through it by another client than the
/// writer. The load balancer would almost never choose that replica.
pub fn overtaking_get(view: &View, id: EventId) -> Option<(NodeId, Command)> {
    let (_, flight) = hold::held(view).find(|(sent, _)| *sent == id)?;
    let (node, writer) =
        (behind_held(view, flight)?, hold::reference(&flight.name)?.request.client);
    let client = ClientId(if writer == ClientId(2) { 1 } else { 2 });
    Some((node, get_through(client, flight.message.key()?, node)))
}

/// A get with this coordinator.
pub(crate) fn get_through(client: ClientId, key: &Key, node: NodeId) -> Command {
    get(client, key, Some(node))
}

/// A get through a node, or else through the load balancer.
pub(crate) fn get(client: ClientId, key: &Key, via: Option<NodeId>) -> Command {
    Command::Operation(OperationCommand {
        request: RequestId { client, operation: 0 },
        kind: OperationKind::Get { not_found: None },
        key: key.clone(),
        via,
        needed: None,
        strictness: None,
    })
}
