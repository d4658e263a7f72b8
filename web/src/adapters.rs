//! Adapters turn outside events into actions: the URL, files, a reload, `window.dynamo`.

pub(crate) mod address;
pub(crate) mod animation;
pub(crate) mod api;
pub(crate) mod article;
mod blob_writer;
pub(crate) mod clock;
pub(crate) mod embed_code;
pub(crate) mod embedded_run;
pub(crate) mod files;
pub(crate) mod history;
pub(crate) mod library;
pub(crate) mod package;
mod page_load;
pub(crate) mod pictures;
pub(crate) mod reload;
pub(crate) mod slides;
mod standalone;
mod translation;
pub(crate) mod trap;
pub(crate) mod upkeep;
