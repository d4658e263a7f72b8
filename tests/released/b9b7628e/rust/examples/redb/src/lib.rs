//! Dynamo on [redb](https://www.redb.org), by the contract in [`dynamo_core::host`].
//!
//! | File | Contents |
//! |---|---|
//! | `store.rs` | the adapter; replace it to use another database |
//! | `host.rs` | one node with its disk, clock and timers |
//! | `network.rs` | channels that carry bytes; replace them to use sockets |
//! | `client.rs` | request IDs, replies and retries |
//! | `cluster.rs` | the settings, and a thread for each node |
//! | `server.rs` | a single node without threads, for the program `cart` |

mod client;
mod cluster;
mod host;
mod network;
mod server;
mod store;

pub use client::Client;
pub use cluster::{Cluster, Settings};
pub use server::Server;
pub use store::{RedbStore, open_database};

/// A result with any error.
pub type Result<T> = std::result::Result<T, Box<dyn std::error::Error + Send + Sync>>;
