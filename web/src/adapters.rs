//! Adapters turn outside events into actions: the URL, files, a reload, `window.dynamo`.

pub mod address;
pub mod animation;
pub mod api;
pub mod article;
pub mod clock;
pub mod embed_code;
pub mod files;
pub mod history;
pub mod library;
pub mod package;
pub mod pictures;
pub mod reload;
mod standalone;
pub mod translation;
pub mod trap;
pub mod upkeep;
