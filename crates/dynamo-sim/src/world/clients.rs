//! The clients: which operations they have begun, which contexts they hold, how long they wait.

use std::collections::BTreeMap;

use dynamo_core::collections::Set;

use dynamo_core::clock::Dot;
use dynamo_core::message::{GetOutcome, PutOutcome};
use dynamo_core::wire::Hash;
use dynamo_core::{
    ClientId, ContextToken, Duration, Key, Message, NodeId, RequestId, Shared, Versioning, wire,
};
use smallvec::SmallVec;

use super::event_queue::Handle;
use super::table::Table;
use crate::script::{ContextChoice, OperationKind};
use crate::trace::{Access, Doubt, Ended, Refused, Started};

/// The puts that a client has seen of a key: mostly one.
pub type Seen = SmallVec<RequestId, 2>;

/// What a client holds of a key after an answer: the context, which is opaque to it, and, for the
/// checks, the puts that the context covers.
#[derive(Clone, Debug, Default)]
pub struct Held {
    /// Sent along with the next put of the key.
    pub token: ContextToken,
    /// The puts that the client saw last, in order.
    pub seen: Seen,
}

/// An operation that waits for its end.
#[derive(Clone, Debug)]
pub struct OpenOperation {
    /// As it began.
    pub started: Started,
    /// Its time-out.
    pub timeout: Handle,
    /// The message, to be sent again in a retry.
    pub message: Shared<Message>,
    /// The node that was asked last; none if the client's own library coordinates.
    pub asked: Option<NodeId>,
    /// How often it has been sent.
    pub attempt: u32,
    /// How often it may be sent: the setting when it began.
    pub attempts: u32,
    /// How long the client waits each time: the setting then.
    pub wait: Duration,
}

/// All clients of a world.
#[derive(Clone, Debug, Default)]
pub struct Clients {
    each: Table<ClientId, Client>,
    /// A number for every key that was used: there can be a million keys.
    keys: BTreeMap<HashedKey, u32>,
    /// The number of puts of each key.
    puts: Vec<u32>,
    versions: Versioning,
}

/// A key behind its hash, which is faster to compare.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct HashedKey(Hash, Key);

impl HashedKey {
    fn new(key: &Key) -> Self {
        HashedKey(wire::hash(key), key.clone())
    }
}

/// An operation that was begun.
#[derive(Clone, Debug)]
struct Begun {
    operation: u32,
    /// The number of its key.
    key: u32,
    /// What the client held after its answer.
    left: Option<Shared<Held>>,
}

/// One client.
#[derive(Clone, Debug, Default)]
struct Client {
    /// By the number of the key.
    held: Vec<Option<Shared<Held>>>,
    /// Every operation that has begun, in the order of their numbers.
    begun: Vec<Begun>,
    open: BTreeMap<u32, OpenOperation>,
}

impl Client {
    /// The index of an operation in `begun`, or where it belongs. Numbers mostly have no gaps, so that
    /// no search is needed.
    fn place(&self, operation: u32) -> Result<usize, usize> {
        let Some(last) = self.begun.last() else { return Err(0) };
        let Some(behind) = last.operation.checked_sub(operation) else {
            return Err(self.begun.len());
        };
        let likely = self.begun.len().checked_sub(behind as usize + 1);
        match likely.filter(|place| self.begun[*place].operation == operation) {
            Some(place) => Ok(place),
            None => self.begun.binary_search_by_key(&operation, |it| it.operation),
        }
    }
}

/// The most puts of one key in a run, so that the memory of the checks is bounded.
pub(crate) const MAX_PUTS_PER_KEY: u32 = 2_000;

impl Clients {
    /// The clients of a cluster with these versions.
    pub(crate) fn new(versions: Versioning) -> Self {
        Clients { versions, ..Clients::default() }
    }

    /// Begins an operation, if that is possible. Returns the context that a put sends along.
    pub fn admit(
        &mut self,
        request: RequestId,
        key: &Key,
        kind: &OperationKind,
    ) -> Result<Shared<Held>, Refused> {
        let number = *self.keys.entry(HashedKey::new(key)).or_insert_with(|| {
            self.puts.push(0);
            (self.puts.len() - 1) as u32
        });
        let held = match kind {
            OperationKind::Get { .. } => Shared::default(),
            OperationKind::Put { value, context, .. } => {
                let held = self.context(request.client, key, number, *context)?;
                // A timestamp deletes without a context.
                if value.is_none() && held.seen.is_empty() && self.versions != Versioning::Newest {
                    return Err(Refused::NothingSeen);
                }
                held
            }
        };
        let client = self.each.get_or_default(request.client);
        let Err(place) = client.place(request.operation) else {
            return Err(Refused::NumberTaken(request));
        };
        if let OperationKind::Put { .. } = kind
            && let Some(puts) = self.puts.get_mut(number as usize)
        {
            if *puts == MAX_PUTS_PER_KEY {
                return Err(Refused::TooManyPuts);
            }
            *puts += 1;
        }
        client.begun.insert(place, Begun { operation: request.operation, key: number, left: None });
        Ok(held)
    }

    /// The number after the highest that a client has used, and at least `first`. After the largest
    /// number follows the first free one.
    pub(crate) fn next_number(&self, client: ClientId, first: u32) -> u32 {
        let Some(client) = self.each.get(client) else { return first };
        let Some(last) = client.begun.last() else { return first };
        match last.operation.checked_add(1) {
            Some(next) => next.max(first),
            None => (first..last.operation).find(|it| client.place(*it).is_err()).unwrap_or(first),
        }
    }

    /// About how many bytes a copy takes, with what nodes remember of the operations. What clients
    /// hold is shared between copies.
    pub fn weight(&self) -> usize {
        let each = self.each.values().map(|client| {
            client.held.len() * 8 + client.begun.len() * 64 + client.open.values().count() * 128
        });
        each.sum::<usize>() + self.keys.len() * 40
    }

    fn held(&self, client: ClientId, number: u32) -> Shared<Held> {
        let held = self.each.get(client).and_then(|it| it.held.get(number as usize));
        held.cloned().flatten().unwrap_or_default()
    }

    fn close(&mut self, request: RequestId) -> Option<OpenOperation> {
        self.each.get_mut(request.client)?.open.remove(&request.operation)
    }

    /// The context that a put sends along.
    fn context(
        &self,
        client: ClientId,
        key: &Key,
        number: u32,
        choice: ContextChoice,
    ) -> Result<Shared<Held>, Refused> {
        match choice {
            ContextChoice::None => Ok(Shared::default()),
            ContextChoice::Held => Ok(self.held(client, number)),
            ContextChoice::Forged => {
                let held = self.held(client, number);
                Ok(Shared::new(Held { token: forge(&held.token, key), seen: held.seen.clone() }))
            }
            ContextChoice::Of(request) => {
                let client = self.each.get(request.client);
                let returned = client.and_then(|it| {
                    let place = it.place(request.operation).ok()?;
                    it.begun.get(place)?.left.clone()
                });
                returned.ok_or(Refused::NoContext(request))
            }
        }
    }

    /// The operation waits for its end from here on.
    pub fn open(&mut self, open: OpenOperation) {
        let RequestId { client, operation } = open.started.request;
        self.each.get_or_default(client).open.insert(operation, open);
    }

    /// The current attempt at an operation, from 1.
    pub fn attempt(&self, request: RequestId) -> u32 {
        let client = self.each.get(request.client);
        client.and_then(|it| it.open.get(&request.operation)).map_or(1, |open| open.attempt)
    }

    /// Whether an operation may be retried.
    pub(crate) fn may_retry(&self, request: RequestId) -> bool {
        let client = self.each.get(request.client);
        let open = client.and_then(|it| it.open.get(&request.operation));
        open.is_some_and(|open| open.attempt < open.attempts)
    }

    /// An operation that waits for its end.
    pub(crate) fn open_of(&mut self, request: RequestId) -> Option<&mut OpenOperation> {
        self.each.get_mut(request.client)?.open.get_mut(&request.operation)
    }

    /// The client receives an answer. Returns the operation and its end, if the client still waits.
    pub fn hear(&mut self, message: &Message) -> Option<(OpenOperation, Ended)> {
        match message {
            Message::PutReply(reply) => {
                let open = self.close(reply.request)?;
                let ended = match &reply.outcome {
                    PutOutcome::Stored(token) => {
                        let seen = Seen::from_iter([reply.request]);
                        self.keep(reply.request, Held { token: token.clone(), seen });
                        Ended::Stored
                    }
                    // An earlier attempt may still store it.
                    PutOutcome::Failed(_) if open.attempt > 1 => Ended::Unknown(Doubt::NoAnswer),
                    PutOutcome::Failed(why) => Ended::Failed(*why),
                    PutOutcome::Unknown { answers, needed } => {
                        Ended::Unknown(Doubt::TooFewAcks { answers: *answers, needed: *needed })
                    }
                };
                Some((open, ended))
            }
            Message::GetReply(reply) => {
                let open = self.close(reply.request)?;
                let ended = match &reply.outcome {
                    GetOutcome::Found { siblings, context } => {
                        let seen: Set<RequestId> = siblings.iter().map(|it| it.request).collect();
                        let seen = seen.into_iter().collect();
                        self.keep(reply.request, Held { token: context.clone(), seen });
                        Ended::Found { siblings: siblings.clone() }
                    }
                    GetOutcome::Failed(why) => Ended::Failed(*why),
                };
                Some((open, ended))
            }
            _ => None,
        }
    }

    /// The client stops waiting. Returns how its operation ended, if it had not ended before.
    pub fn give_up(&mut self, request: RequestId) -> Option<Ended> {
        let open = self.close(request)?;
        Some(match open.started.access {
            Access::Get { .. } => Ended::Failed(dynamo_core::effect::Refusal::NoAnswer),
            Access::Put { .. } => Ended::Unknown(Doubt::NoAnswer),
        })
    }

    fn keep(&mut self, request: RequestId, held: Held) {
        let client = self.each.get_or_default(request.client);
        let Ok(place) = client.place(request.operation) else { return };
        let held = Shared::new(held);
        let begun = &mut client.begun[place];
        begun.left = Some(held.clone());
        let key = begun.key as usize;
        if key >= client.held.len() {
            client.held.resize(key + 1, None);
        }
        client.held[key] = Some(held);
    }

    /// The puts that a context covers, which the trace records for the checks.
    pub fn replaces(held: &Held) -> Vec<RequestId> {
        held.seen.to_vec()
    }
}

/// A context that also covers the next write of every actor in it, which nobody has made.
fn forge(token: &ContextToken, key: &Key) -> ContextToken {
    let mut seen = token.open(key).unwrap_or_default();
    for actor in &seen.actors() {
        seen.insert(Dot { actor: *actor, counter: seen.highest(actor).saturating_add(1) });
    }
    ContextToken::seal(key, &seen, None)
}
