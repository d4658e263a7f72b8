//! A Dynamo node on [redb](https://www.redb.org). To use another database, replace `store.rs`.

mod server;
mod store;

pub use server::Server;
pub use store::RedbStore;

/// A result with any error.
pub type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;
