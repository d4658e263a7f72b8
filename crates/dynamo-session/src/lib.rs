//! The state of the playground page, without a browser. [`session::Session`] holds it, and every
//! change is an action for its reducer. ARCHITECTURE.md describes the folders.
//!
//! This crate is internal to the page, and its API may change in any release.
#![deny(unreachable_pub)]

pub mod address;
pub mod commands;
pub mod course;
pub mod document;
pub mod files;
pub mod host;
pub mod merge;
pub mod selection;
pub mod session;
pub mod shown;
pub mod status;
pub mod storage;
pub mod tour;
pub mod trace;
pub mod words;

#[cfg(test)]
extern crate self as dynamo_session;

#[cfg(test)]
#[allow(unreachable_pub, reason = "the tests of two crates share a driver")]
#[path = "../tests/main.rs"]
mod integration;
