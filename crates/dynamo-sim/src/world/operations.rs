//! The operations of clients: they begin at a node that a load balancer chooses, or at the client's
//! own library, are retried after silence, and end.

use dynamo_core::message::{Get, Hop, Put};
use dynamo_core::node::client_routing::Call;
use dynamo_core::{Duration, Message, NodeId, RequestId, Shared};

use super::clients::{Clients, Held, OpenOperation};
use super::{Actor, QueuedEvent, World};
use crate::reach::{Backend, choices};
use crate::script::{Driven, OperationCommand, OperationKind};
use crate::trace::{Access, EventId, QuorumKind, Recorder, Refused, Started, TraceEvent};

impl<A: Actor> World<A> {
    /// Whether an operation may begin; if so, what its client holds for it, and the node that is
    /// asked.
    pub(super) fn check_operation(
        &mut self,
        operation: &OperationCommand,
    ) -> Result<(Shared<Held>, Option<NodeId>), Refused> {
        let request = operation.request;
        let via = match operation.via {
            Some(node) => {
                self.check_known(node)?;
                Some(node)
            }
            None if self.setup.driven == Driven::Client => None,
            None => Some(self.balanced(request, 1, None)),
        };
        let quorum = match operation.kind {
            OperationKind::Get { .. } => QuorumKind::Read,
            OperationKind::Put { .. } => QuorumKind::Write,
        };
        operation.needed.map_or(Ok(()), |needed| quorum.check(needed, self.largest_quorum()))?;
        operation.strictness.map_or(Ok(()), |mode| self.check_mode(mode, self.largest_quorum()))?;
        let held = self.clients.admit(request, &operation.key, &operation.kind)?;
        Ok((held, via))
    }

    pub(super) fn start_operation(
        &mut self,
        operation: OperationCommand,
        held: Shared<Held>,
        via: Option<NodeId>,
        cause: EventId,
        recorder: &mut dyn Recorder,
    ) {
        let OperationCommand { request, kind, key, needed, strictness, .. } = operation;
        let strictness = strictness.unwrap_or(self.settings.strictness);
        let quorum = self.settings.quorum;
        let (message, access, needed) = match kind {
            OperationKind::Get { not_found } => {
                let needed = needed.unwrap_or(quorum.r());
                let not_found = not_found.unwrap_or(self.setup.not_found);
                let get = Get { request, key: key.clone(), needed, strictness, not_found };
                (Message::Get(get), Access::Get { not_found }, needed)
            }
            OperationKind::Put { value, context } => {
                let needed = needed.unwrap_or(quorum.w());
                let replaces = Clients::replaces(&held);
                let access = Access::Put { value: value.clone(), context, replaces };
                let put = Put {
                    request,
                    key: key.clone(),
                    value,
                    context: held.token.clone(),
                    needed,
                    strictness,
                    hop: Hop::Direct,
                };
                (Message::Put(put), access, needed)
            }
        };
        let attempts = u32::from(self.setup.retries) + 1;
        let wait = self.setup.client_timeout;
        let patience = Duration::micros(wait.as_micros() * u64::from(attempts));
        let started = Started { request, key, access, via, needed, strictness, patience };
        let event = TraceEvent::OperationStarted(started.clone());
        let began = self.record(Some(cause), event, recorder);
        let timeout = QueuedEvent::ClientTimeout { request };
        let timeout = self.queue.schedule(self.moment.time + wait, timeout);
        let message = Shared::new(message);
        self.clients.open(OpenOperation {
            started,
            timeout,
            message: message.clone(),
            asked: via,
            attempt: 1,
            attempts,
            wait,
        });
        match via {
            Some(via) => {
                self.send(request.client.into(), via.into(), message, Some(began), recorder);
            }
            None => {
                let call = Call::Begin(Shared::unwrap_or_clone(message));
                self.call_library(request.client, call, began);
            }
        }
    }

    /// The client has heard nothing in time: it asks again, or gives up.
    pub(super) fn client_timeout(&mut self, request: RequestId, recorder: &mut dyn Recorder) {
        if self.clients.may_retry(request) {
            return self.retry(request, recorder);
        }
        if let Some(ended) = self.clients.give_up(request) {
            let event = TraceEvent::OperationEnded { request, ended };
            let ended = self.record(None, event, recorder);
            self.report_silence(request, ended);
        }
    }

    /// Asks again under the same name and with the same context.
    fn retry(&mut self, request: RequestId, recorder: &mut dyn Recorder) {
        let Some(open) = self.clients.open_of(request) else { return };
        let due = self.moment.time + open.wait;
        let timeout = self.queue.schedule(due, QueuedEvent::ClientTimeout { request });
        (open.timeout, open.attempt) = (timeout, open.attempt + 1);
        let (attempt, asked, message) = (open.attempt, open.asked, (*open.message).clone().again());
        let via = asked.map(|silent| self.balanced(request, attempt, Some(silent)));
        if let Some(open) = self.clients.open_of(request) {
            open.asked = via;
        }
        let event = TraceEvent::OperationRetried { request, attempt, via };
        let retried = self.record(None, event, recorder);
        match via {
            Some(via) => {
                let message = message.into();
                self.send(request.client.into(), via.into(), message, Some(retried), recorder);
            }
            None => {
                self.report_silence(request, retried);
                self.call_library(request.client, Call::Begin(message), retried);
            }
        }
    }

    /// The client hears how its operation ended, if it still waits for that.
    pub(super) fn end_operation(
        &mut self,
        message: &Message,
        cause: EventId,
        recorder: &mut dyn Recorder,
    ) {
        if let Some((open, ended)) = self.clients.hear(message) {
            self.queue.cancel(open.timeout);
            let request = open.started.request;
            let event = TraceEvent::OperationEnded { request, ended };
            self.record(Some(cause), event, recorder);
        }
    }

    /// The node that a load balancer chooses. `silent` did not respond to the last attempt.
    fn balanced(&self, request: RequestId, attempt: u32, silent: Option<NodeId>) -> NodeId {
        let seed = self.setup.seed;
        let chance = match silent {
            None => seed.draw("balance", &request),
            Some(_) => seed.draw("balance", &(request, attempt)),
        };
        let zone = self.setup.client_zones.get(&request.client);
        let backend = |node| Backend {
            node,
            is_up: self.is_up(node),
            is_ready: self.is_ready(node),
            is_local: zone.is_some() && self.setup.zone(node) == zone,
        };
        let backends: Vec<Backend> = self.nodes.names().map(backend).collect();
        let among = choices(&self.network.links, &backends, request.client, silent);
        among[chance.below(among.len() as u64) as usize]
    }

    /// Whether a node is listed and able to handle requests.
    fn is_ready(&self, node: NodeId) -> bool {
        let Some(host) = self.nodes.get(node) else { return false };
        let runs = host.process.is_some() && !host.machine.paused && !host.disk.has_lost_ring();
        runs && self.is_listed(node)
    }

    /// Whether load balancers and service discovery list a node.
    pub(super) fn is_listed(&self, node: NodeId) -> bool {
        let history = self.nodes.get(node).and_then(|host| host.disk.history());
        let is_member = node.0 <= self.setup.nodes || history.is_some_and(|it| !it.is_empty());
        is_member && !self.retired.contains(&node)
    }
}
