//! A deterministic discrete-event simulator for Dynamo nodes. It executes their effects on a
//! simulated network, disks and clock, and records every event.
//!
//! Executing a [`Script`] in a [`World`] produces a [`Trace`]. Everything that is displayed or
//! checked is derived from that trace.
//!
//! | Module | Contents |
//! |---|---|
//! | [`script`] | Parsing and printing scripts, with all commands and settings |
//! | [`world`] | Execution: event queue, network, disks, clients and faults |
//! | [`trace`] | Recorded events and their exports: transcript, ShiViz and counters |
//! | [`view`] | Cluster state at a given simulation time |
//! | [`history`] | Seeking, branching, saving and sharing runs |
//! | [`explain`] | Causal explanations of events |
//! | [`swarm`] | Random scripts generated from a seed |
//!
//! The remaining modules hold small types that these share.
//!
//! Run a script and print its transcript:
//!
//! ```
//! use dynamo_sim::{Run, Script, transcript};
//!
//! let script: Script = "dynamo 1
//! setup nodes=5 n=3 r=2 w=2 seed=7
//! at 0s crash n3
//! at 100ms c1 put basket milk
//! until 1s
//! "
//! .parse()?;
//! let run = Run::new(script);
//! let text = transcript::transcript(run.script(), run.trace(), run.known_until());
//! assert!(text.contains("stores basket as a hint for n3"), "{text}");
//! # Ok::<(), dynamo_sim::ParseError>(())
//! ```
//!
//! Or drive the cluster from Rust. [`Run::put`], [`Run::get`] and [`Run::delete`] take any text and
//! wait for the result, and [`Run::act`] executes any other command.
//!
//! ```
//! use dynamo_sim::{ClientId, Run, Script};
//!
//! let mut run = Run::begin("dynamo 1\nsetup nodes=5 seed=7\n".parse()?);
//! run.put(ClientId(1), "basket", "milk")?;
//! run.put(ClientId(2), "basket", r#"a 12" pizza"#)?;
//!
//! // The writes are concurrent, so a read returns both as siblings.
//! let siblings = run.get(ClientId(3), "basket")?;
//! assert_eq!(siblings.len(), 2);
//! run.put(ClientId(3), "basket", &siblings.join(" and "))?;
//!
//! // The commands are recorded as a script that reproduces the run.
//! let script: Script = run.script().to_string().parse()?;
//! assert_eq!(script.lines.len(), 4);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! Items marked `#[doc(hidden)]` are not public API, and can change in any release.

pub mod chance;
#[doc(hidden)]
pub mod english;
pub mod latency;
pub mod links;
pub mod machine;
pub mod rate;
pub mod time;

#[doc(hidden)]
pub mod account;
mod client;
pub mod explain;
pub mod history;
#[doc(hidden)]
pub mod hold;
#[doc(hidden)]
pub mod reach;
pub mod script;
pub mod swarm;
pub mod trace;
pub mod view;
pub mod world;

pub use chance::Seed;
pub use client::RequestError;
pub use dynamo_core::ClientId;
pub use history::{
    Bookmark, Branch, BranchError, Cursor, PickName, Place, Run, Saved, Tree, link, recorded,
    run as timeline,
};
pub use latency::Latency;
pub use script::{Command, ParseError, Script, Setup, settings};
pub use time::{Moment, Time};
pub use trace::{
    Condition, EventId, Finding, Record, Recorder, Settled, Status, Trace, TraceEvent, Wait, idle,
    shiviz, tally, transcript, until,
};
pub use view::View;
pub use world::{Actor, Progress, World, disk, network};
