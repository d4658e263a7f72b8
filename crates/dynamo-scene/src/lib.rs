//! A view of a run turned into shapes and words: what stands where, in which look, and what it
//! is called. Knows no page: the same shapes become keyed SVG nodes in the browser and an SVG file
//! in the README.
//!
//! ```
//! use dynamo_scene::{stage, svg};
//! use dynamo_sim::{Moment, Run, Time};
//!
//! let run = Run::new("dynamo 1\nsetup nodes=5 seed=7\nat 1s c1 put basket milk\n".parse()?);
//! let view = run.view_at(Moment::at(Time(1_010_000)));
//! // The last argument takes the style sheet.
//! let picture = svg::document(&stage(&view, None, None), "A write", "");
//! assert!(picture.starts_with("<svg"), "{picture}");
//! # Ok::<(), dynamo_sim::ParseError>(())
//! ```
//!
//! Each room stands on those below it:
//!
//! | room | what is in it |
//! |---|---|
//! | `stage` | a moment as a picture of the ring |
//! | `ladder` | a stretch of a run as a message diagram |
//! | `compare` | in what two runs differ |
//! | `chart` | lines with their uncertainty, for the laboratory |
//! | `inspect` | the versions of a key, an exchange of hashes, what an operation cost |
//! | `replicas`, `gossip` | the replicas of a key with their clocks; the progress of a membership change |
//! | `words` | captions, causes and the words for everything else |
//! | `layout`, `mark`, `letters`, `pick`, `shape`, `svg` | where things stand, what a message looks like, what versions are called, what can be picked, shapes and how they are written |
#![no_std]

extern crate alloc;

pub mod chart;
pub mod compare;
pub mod gossip;
pub mod inspect;
pub mod ladder;
pub mod layout;
pub mod letters;
mod mark;
mod palette;
pub mod pick;
pub mod replicas;
pub mod shape;
pub mod stage;
pub mod svg;
pub mod words;

pub use inspect::{cost, exchange, history, rail};
pub use ladder::Ladder;
pub use letters::Letters;
pub use palette::node_class;
pub use pick::Pick;
pub use shape::{Item, Shape, Touch};
pub use stage::belief as eyes;
pub use stage::{
    Knife, LAYERS, Lasso, Layer, NoCut, Stops, cut_off, in_crowd, is_crowd, is_same_ring, knife,
    lasso, layers, marks, seen, stage,
};
pub use words::captions::{Caption, caption, latest};
pub use words::{badges, captions, machines, members};

/// Why something happened: in words, and on the ring.
pub mod why {
    pub use crate::stage::on_the_ring;
    pub use crate::words::causes::{Told, numbered, told, told_named};
}
