//! A deterministic world around Dynamo nodes: it carries out their effects with a simulated network,
//! simulated disks and simulated time, and records what happens.
//!
//! A run is a [`Script`]; playing it on a [`World`] gives a [`Trace`]; everything that is shown or
//! checked is read off that trace.
//!
//! | room | what happens there |
//! |---|---|
//! | [`script`] | the text of a run: parsed, printed, with all commands and settings |
//! | [`world`] | the run is played: event queue, network, disks, clients, faults |
//! | [`trace`] | what happened, and its exports: transcript, ShiViz, counters |
//! | [`view`] | the state at a moment |
//! | [`history`] | a run is seeked, branched, saved and shared |
//! | [`explain`] | why something happened |
//! | [`swarm`] | a seed becomes a run |
//!
//! The modules beside them are the small types that all rooms share.
//!
//! Play a run and read what happened:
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
//! Or be a client yourself: [`Run::act`] does something now and returns what the client is told.
//!
//! ```
//! use dynamo_sim::trace::Ended;
//! use dynamo_sim::{Run, Script};
//!
//! let mut run = Run::begin("dynamo 1\nsetup nodes=5 seed=7\n".parse()?);
//! run.act("c1 put basket milk".parse()?)?;
//! run.act("c2 put basket bread".parse()?)?;
//!
//! // Neither had seen the other. The next client merges both.
//! let Some(Ended::Found { siblings }) = run.act("c3 get basket".parse()?)? else {
//!     panic!("the read failed");
//! };
//! let found: Vec<&str> = siblings.iter().filter_map(|sibling| sibling.text()).collect();
//! assert_eq!(found.len(), 2);
//! let both = format!("c3 put basket \"{}\"", found.join(" and "));
//! assert_eq!(run.act(both.parse()?)?, Some(Ended::Stored));
//!
//! // All of it is a script, which plays the same run again.
//! let script: Script = run.script().to_string().parse()?;
//! assert_eq!(script.lines.len(), 4);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
#![no_std]

extern crate alloc;

pub mod chance;
pub mod latency;
pub mod links;
pub mod machine;
pub mod rate;
pub mod settings;
pub mod time;

pub mod explain;
pub mod history;
pub mod script;
pub mod swarm;
pub mod trace;
pub mod view;
pub mod world;

pub use chance::Seed;
pub use history::{
    Bookmark, Branch, BranchError, Cursor, PickName, Place, Run, Saved, Tree, link, recorded,
    run as timeline,
};
pub use latency::Latency;
pub use script::{Command, ParseError, Script, Setup};
pub use time::{Moment, Time};
pub use trace::{
    Condition, EventId, Finding, Record, Recorder, Settled, Status, Trace, TraceEvent, Wait, idle,
    shiviz, tally, transcript, until,
};
pub use view::View;
pub use world::{Actor, Progress, World, disk, network};
