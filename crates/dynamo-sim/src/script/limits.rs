//! How large a run may be.

use crate::time::Time;

/// The longest run text, in bytes.
pub const MAX_TEXT_BYTES: usize = 1_000_000;
/// The most lines with commands.
pub const MAX_COMMANDS: usize = 10_000;
/// The most nodes.
pub const MAX_NODES: u16 = 64;
/// The most nodes of a setup that a program made: the laboratory plays larger clusters.
pub(crate) const MAX_LAB_NODES: u16 = 1_000;
/// The most clients.
pub const MAX_CLIENTS: u16 = 64;
/// The latest simulated time.
pub const MAX_TIME: Time = Time(3_600_000_000);
/// The most words in a line.
pub(super) const MAX_WORDS: usize = 512;
/// The most entries of a list: enough to name every node and every client once.
pub(super) const MAX_LISTED: usize = (MAX_NODES + MAX_CLIENTS) as usize;
/// The most latency rules: enough for every link between 32 nodes.
pub(super) const MAX_LATENCY_RULES: usize = 1_024;
