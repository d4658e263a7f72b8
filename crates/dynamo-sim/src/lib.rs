//! A deterministic discrete-event simulator for Dynamo nodes. It executes their effects on a
//! simulated network, disks and clock, and records every event.
//!
//! Executing a [`Script`] in a [`Run`] produces a [`trace::Trace`]. Everything that is displayed or
//! checked is derived from that trace.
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
//! `docs/rust.md` in the repository lists the public API. Everything else can change in any release.
#![deny(unreachable_pub)]

// | Module | Contents |
// |---|---|
// | `script` | Parsing and printing scripts, with all commands and settings |
// | `world` | Execution: event queue, network, disks, clients and faults |
// | `trace` | Recorded events, and their counters |
// | `transcript`, `shiviz` | A trace as text |
// | `view` | Cluster state at a given simulation time |
// | `history` | Seeking, branching, saving and sharing runs |
// | `explain` | Causal explanations of events |
// | `sliced` | Long work that can pause, such as an export |
// | `swarm` | Random scripts generated from a seed |
//
// The remaining modules hold small types that these share.

#[doc(hidden)]
pub mod english;
#[doc(hidden)]
pub mod latency;
#[doc(hidden)]
pub mod links;
#[doc(hidden)]
pub mod machine;
#[doc(hidden)]
pub mod rate;
#[doc(hidden)]
pub mod time;

mod client;
#[doc(hidden)]
pub mod data_centres;
#[doc(hidden)]
pub mod history;
#[doc(hidden)]
pub mod hold;
#[doc(hidden)]
pub mod randomness;
#[doc(hidden)]
pub mod reach;
#[doc(hidden)]
pub mod script;
#[doc(hidden)]
pub mod shiviz;
#[doc(hidden)]
pub mod sliced;
pub mod swarm;
pub mod trace;
pub mod transcript;
#[doc(hidden)]
pub mod view;
#[doc(hidden)]
pub mod world;

pub use client::RequestError;
pub use dynamo_core::ClientId;
pub use history::Run;
pub use script::{Command, ParseError, Script, Setup};
pub use time::{Moment, Time};
pub use trace::event::TraceEvent;
pub use trace::finding::{Finding, Status};
pub use view::View;
