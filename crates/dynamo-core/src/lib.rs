//! Amazon's Dynamo (DeCandia et al., SOSP 2007) as a deterministic sans-IO state machine.
//!
//! [`Node::step`] takes one [`Input`] and returns a list of [`Effect`]s. A node has no clock,
//! network, disk, logging or randomness of its own. The host program, such as a simulator or a
//! server, executes the effects.
//!
//! A minimal host has one node, its disk and a queue of inputs:
//!
//! ```
//! use std::collections::VecDeque;
//!
//! use dynamo_core::message::{Hop, Put, PutOutcome};
//! use dynamo_core::{
//!     Boot, ClientId, Config, ContextToken, Effect, Effects, Engine, Input, Key, LocalTime,
//!     Message, Node, NodeId, RequestId, Ring, Shared, Strategy, Strictness, Value,
//! };
//!
//! let config = Shared::new(Config { replicas: 1, ..Config::default() });
//! let ring = Ring::new(&[NodeId(1).into()], Strategy::EqualShares { partitions: 8 })?;
//! // The nonce is a new random number at every start of a node.
//! let boot = Boot { node: NodeId(1), nonce: 2007 };
//! let mut disk = Engine::new(&config, boot);
//! let mut node = Node::try_new(boot, config, Shared::new(ring))?;
//!
//! let client = ClientId(1);
//! let put = Message::Put(Put {
//!     request: RequestId { client, operation: 1 },
//!     key: Key::new("cart")?,
//!     value: Some(Value::new("milk")?),
//!     context: ContextToken::none(),
//!     needed: 1,
//!     strictness: Strictness::Sloppy,
//!     hop: Hop::Direct,
//! });
//! let mut inputs = VecDeque::from([
//!     Input::Started { kept: disk.history().cloned() },
//!     Input::Received { from: client.into(), message: put },
//! ]);
//!
//! let now = LocalTime(0);
//! let mut effects = Effects::default();
//! let mut answer = None;
//! while let Some(input) = inputs.pop_front() {
//!     node.step(now, input, &mut effects);
//!     for effect in effects.drain() {
//!         match effect {
//!             Effect::Disk { ticket, operation } => {
//!                 let outcome = disk.apply(now, operation);
//!                 inputs.push_back(Input::Done { ticket, outcome });
//!             }
//!             // With more nodes, other messages go over the network.
//!             Effect::Send { message: Message::PutReply(reply), .. } => {
//!                 answer = Some(reply.outcome)
//!             }
//!             Effect::Send { .. } => {}
//!             // A timer comes back as `Input::Fired` when it is due.
//!             Effect::Arm { .. } | Effect::Disarm { .. } => {}
//!             Effect::Note(fact) => println!("{}", fact.name()),
//!         }
//!     }
//! }
//! assert!(matches!(answer, Some(PutOutcome::Stored(_))));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! `examples/hinted_handoff.rs` is a complete host for three nodes, with timers, a crash and a hinted
//! handoff. Run it with `cargo run -p dynamo-core --example hinted_handoff`.
//!
//! [`Engine`] is a simulated disk. To store data in a real database, see [`byte_store`].
//!
//! **Before you run real nodes, read the contract in [`host`].** It covers the initial ring, request
//! IDs, the clock, the disk and the network.
//!
//! By default [`Shared`] is `Rc`, so a [`Node`] stays on one thread. The feature `threads` makes it
//! `Arc`, and `Node` is then `Send`.
//!
//! `docs/rust.md` in the repository lists the public API. Everything else can change in any release.
#![deny(unreachable_pub)]
#![no_std]

// The modules, in dependency order. Each uses only those listed before it.
//
// | Paper | Contents | File |
// |---|---|---|
// | | small ordered maps, reference counts, durations and clocks | `collections.rs`, `shared.rs`, `time.rs` |
// | | IDs of nodes, clients, requests, tasks and replicas; keys and values | `id.rs`, `id/` |
// | 4.4 | vector clocks, causal contexts | `clock.rs` |
// | 4.4 | serialization and hashes; the opaque context that clients hold | `wire.rs`, `wire/` |
// | 4.5 | N, R and W, counting responses | `quorum.rs` |
// | 4.2, 4.3, 6.2 | the ring, its three strategies, preference lists | `ring.rs`, `ring/` |
// | 4.4 | the versions of a key, in three modes | `versions.rs`, `versions/` |
// | 4.7 | Merkle trees | `merkle.rs` |
// | 4.8.1, 4.9 | the membership history and the rings derived from it | `membership.rs`, `membership/` |
// | 4, 5, 6.1 | disk operations, three storage engines, disk faults | `storage.rs`, `storage/` |
// | | configuration and runtime settings | `config.rs`, `node_setting.rs` |
// | 5 | pluggable storage | `byte_store.rs`, `byte_store/` |
// | | messages and their payloads | `message.rs`, `message/` |
// | | the protocol events that a node emits | `fact.rs` |
// | | inputs and effects | `effect.rs` |
// | | node state, the step function, pending disk operations | `node.rs`, `node/disk.rs` |
// | | the contract with a host, request IDs, the settings that nodes share | `host.rs`, `host/` |
//
// A node's subprotocols:
//
// | Paper | Contents | File |
// |---|---|---|
// | 4.5, 4.6 | writes and reads | `node/put.rs`, `node/get.rs` |
// | 4.5, 4.6 | tracking the replicas and responses of a request | `node/coordinator.rs`, `node/coordinator/` |
// | 4.5, 4.6 | the replica side of reads and writes | `node/replica.rs` |
// | 4.5, 5 | coordinator selection and forwarding | `node/forward.rs` |
// | | limits on hints, and local quorums | `node/routing.rs` |
// | 5 | read repair | `node/read_repair.rs` |
// | | request validation | `node/validation.rs` |
// | | client retries | `node/retry.rs` |
// | 4.6 | hinted handoff | `node/handoff.rs` |
// | 4.7 | anti-entropy | `node/sync.rs`, `node/sync/` |
// | 4.8.1, 4.8.2 | gossip | `node/gossip.rs` |
// | 4.8.3 | failure detection by timeouts, and by phi accrual | `node/detector.rs`, `node/phi.rs` |
// | 4.9 | transfer of ranges to new primaries | `node/transfer.rs` |
// | 4.9 | requests and replicas at a node that does not own the key | `node/not_mine.rs`, `node/misplaced.rs` |
// | | fetching the ring after a wipe | `node/bootstrap.rs` |
// | 6.1 | the write buffer | `node/buffer.rs` |
// | 6.4 | client-driven coordination | `node/client_routing.rs` |
// | 6.5 | admission control for background tasks | `node/admission.rs` |
// | | tombstone garbage collection | `node/reap.rs` |
// | | fencing of former members | `node/fence.rs` |
// | | runtime reconfiguration | `node/reconfigure.rs` |
//
// Where the paper is silent or this crate deviates, `docs/protocol.md` gives the decision and its reason.

extern crate alloc;

pub mod byte_store;
#[doc(hidden)]
pub mod clock;
#[doc(hidden)]
pub mod collections;
#[doc(hidden)]
pub mod config;
#[doc(hidden)]
pub mod effect;
#[doc(hidden)]
pub mod fact;
pub mod host;
#[doc(hidden)]
pub mod id;
#[doc(hidden)]
pub mod membership;
#[doc(hidden)]
pub mod merkle;
pub mod message;
#[doc(hidden)]
pub mod node;
#[doc(hidden)]
pub mod node_setting;
#[doc(hidden)]
pub mod quorum;
#[doc(hidden)]
pub mod ring;
mod shared;
#[doc(hidden)]
pub mod storage;
mod time;
#[doc(hidden)]
pub mod versions;
pub mod wire;
mod work;

pub use config::{BadConfig, Config};
pub use effect::{Effect, Effects, Input, Ticket, Timer};
pub use fact::Fact;
pub use id::{Boot, ClientId, Endpoint, Key, NodeId, RequestId, Slot, Store, Value, Zone};
pub use membership::{BadChange, Change, History};
pub use message::Message;
pub use node::Node;
pub use quorum::{NotFound, Strictness};
pub use ring::{BadRing, Member, Ring, Strategy};
pub use shared::Shared;
pub use storage::{Engine, Operation, Outcome};
pub use time::{Duration, LocalTime};
pub use versions::{Sibling, Versioning, Versions};
pub use wire::ContextToken;
