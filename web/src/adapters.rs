//! Adapters turn outside events into actions: the URL, files, a reload, `window.dynamo`.

pub mod address;
pub mod api;
pub mod back;
pub mod clock;
pub mod files;
pub mod pictures;
pub mod reload;
pub mod trap;
