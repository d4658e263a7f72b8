//! The contract between a [`Node`] and its host, the program that gives it a disk, a network, a
//! clock and timers. A node cannot check most of these rules, and breaking one can lose
//! acknowledged writes. `examples/redb` in the repository follows them on five threads.
//!
//! # Starting a node
//!
//! 1. **Pass the same initial ring to every node, forever.** It holds the founding members, and
//!    every later ring is derived from it and the membership history. A node that joins later gets
//!    it too, although it is not in it, and becomes a member through [`Input::Told`] with a
//!    [`Change::Join`]. With another ring, a node looks for keys in the wrong place and reports them
//!    as absent. [`Config::replicas`] and [`Config::versions`] are as permanent. Compare
//!    [`ClusterSettings`] before you connect two nodes.
//! 2. **Draw a random [`Boot::nonce`]** at every start, for both the node and its engine. Run at
//!    most one process for each [`NodeId`].
//! 3. **The first input depends on the disk.** If the engine has a [history](ByteEngine::history),
//!    it is [`Input::Started`]. Otherwise it is [`Input::StartedEmpty`], with all nodes that have not
//!    been removed as contacts: the disk may have been lost, and the initial ring may be outdated.
//!    The node then ignores requests until [`Fact::RingFetched`], so a new cluster serves once all
//!    founders are up. `Started` without a history is safe only on a disk that was never lost.
//!
//! # Running it
//!
//! Execute the effects of each [`Node::step`] in order.
//!
//! - **Clock.** `now` counts microseconds from an origin that all nodes share and that survives
//!   restarts, such as the Unix epoch. Under [`Versioning::Newest`] it is the timestamp of a write,
//!   so a clock that starts again with its process makes new writes lose against old ones.
//! - **Timers.** [`Effect::Arm`] replaces an equal [`Timer`], and a replaced or disarmed timer must
//!   not fire. Measure them on a monotonic clock, and give each [`Input::Fired`] a random `chance`.
//! - **Disk.** Execute operations one at a time, in the order of their effects, and return each
//!   [`Input::Done`] once and in that order. Other inputs may come in between. An older result that
//!   overtook a newer one would corrupt the Merkle trees.
//! - **Crashes.** A process may stop at any point. Its timers and disk results must never reach the
//!   next one. Stop it at any [`EngineError`]; after [`EngineError::Unreadable`], a restart does
//!   not help.
//! - **Network.** Messages may be lost, duplicated and reordered, but not altered, and `from` must
//!   be their true sender. Nodes authenticate nobody. If keys are deleted, no message or retry may
//!   arrive later than [`Config::tombstone_life`] after it was first sent.
//! - **Discovery.** Before [`Timer::Reap`] fires, pass every node that was ever started to
//!   [`Node::discover`]. Otherwise a node whose join was forgotten can resurrect a deleted value.
//! - **Serialization.** Use [`wire::bytes`] and [`wire::read`], which are postcard without a
//!   checksum or framing. No other serde format is supported. In particular, messages do not
//!   round-trip through JSON.
//!
//! # Adding a node
//!
//! Start the new node, then pass [`Input::Told`] with a [`Change::Join`] to one running member.
//! There is no reply, so watch that member's facts:
//!
//! - [`Fact::ChangeHeard`]: the join is on its disk. If the member restarts before this, the order
//!   may be lost, so repeat it. A member that already knows the join refuses the repetition with
//!   [`BadChange::Member`], and the join continues.
//! - [`Fact::ChangeAgreed`]: every member knows the join, and data is moving. Until then, the join
//!   is lost if all nodes that know it are wiped or removed. In that case, tell another member.
//! - [`Fact::ChangeInEffect`]: the join has succeeded. Each node reports this when it starts to use
//!   the new ring.
//! - [`Fact::ChangeRefused`]: the order has no effect. This comes at once, or later if a concurrent
//!   change made the join impossible. After [`BadChange::RingUnknown`], wait for
//!   [`Fact::RingFetched`] and repeat the order.
//!
//! A join has no timeout. It waits for earlier changes, for the new node and for every member. If
//! one of those nodes is down, repeating the order does not help: restart or remove that node.
//!
//! # Clients
//!
//! - **Never reuse a [`RequestId`],** even after every process has restarted: stored versions keep
//!   the IDs of their puts. A put with a known ID counts as a retry, whatever its value, so it is
//!   ignored, or reported as stored although its value is not. Give each client its own
//!   [`ClientId`], and take its IDs from [`RequestIds`]. Random IDs can collide, and a process keeps
//!   an entry for each of them, but less than a byte for each sequential one.
//! - **The reply can come from any node,** because requests are forwarded. Every node must be able
//!   to send to every [`Endpoint::Client`]. Match replies by their `request`, and ignore the others.
//! - **There may be no reply, or several.** After a timeout, send [`Message::again`] of the same
//!   request to any node. A put without a reply, like [`PutOutcome::Unknown`], may still take effect.
//! - **R and W** are the `needed` of each request, from 1 to N.
//!
//! # Settings for real hardware
//!
//! The default [`Config`] suits the simulator. On real disks, [`Config::answer_within`] must exceed
//! a round trip plus a slow `fsync`, and [`Config::deadline`] several of them.
//!
//! Even an idle node rereads all its hints every [`Config::hint_scan_every`], at two calls to its
//! [`ByteStore`] for each hint, as long as their primary is down. A longer interval lowers that
//! cost, but slows handoff, because one scan delivers about [`Config::background_slices`] hints.

mod request_ids;
mod settings;

pub use request_ids::RequestIds;
pub use settings::ClusterSettings;

#[cfg(doc)]
use crate::{
    byte_store::{ByteEngine, ByteStore, EngineError},
    message::PutOutcome,
    *,
};
