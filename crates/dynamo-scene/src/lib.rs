//! Turns simulation state into shapes and captions: layout, styles and labels. It does not depend
//! on a browser; the same shapes become keyed SVG nodes on the page and standalone SVG files.
//!
//! ```
//! use dynamo_scene::{STYLE, stage, svg};
//! use dynamo_sim::{Moment, Run, Time};
//!
//! let run = Run::new("dynamo 1\nsetup nodes=5 seed=7\nat 1s c1 put basket milk\n".parse()?);
//! let view = run.view_at(Moment::at(Time(1_010_000)));
//! // A complete SVG file, with the page's colours.
//! let picture = svg::document(&stage(&view, None, None), "A write", STYLE);
//! assert!(picture.starts_with("<svg") && picture.contains(".stage {"), "{picture}");
//! # Ok::<(), dynamo_sim::ParseError>(())
//! ```
//!
//! Each module depends only on those listed after it:
//!
//! | Module | Contents |
//! |---|---|
//! | `ladder`, `search`, `canvas` | the message diagram; anti-entropy as a search; the shapes of both |
//! | `words` | captions, explanations and other descriptions |
//! | `steps` | a run as steps with captions; an explanation as steps |
//! | `film` | scenes as an animated SVG |
//! | `stage` | the ring at one simulation time |
//! | `compare` | the differences between two runs |
//! | `chart` | charts with confidence intervals, for the laboratory |
//! | `inspect` | the versions of a key, an anti-entropy session, the cost of an operation |
//! | `overview` | where all keys are, what a membership change moved, and who told whom |
//! | `replicas`, `gossip` | the replicas of a key with their clocks; the progress of a membership change |
//! | `json` | the parts of a JSON value, and which of them correspond in two versions |
//! | `phrases` | names and short descriptions |
//! | `condition` | the members, what replicas lack, what blocks a change, and the active faults |
//! | `layout`, `network`, `mark`, `letters`, `excerpt`, `pick`, `shape`, `svg` | positions, reachability, message styles, version labels, shortened values, selection, shapes and SVG output |
#![deny(unreachable_pub)]

#[doc(hidden)]
pub mod badges;
mod canvas;
#[doc(hidden)]
pub mod chart;
#[doc(hidden)]
pub mod difference_marks;
#[doc(hidden)]
pub mod film;
#[doc(hidden)]
pub mod layout;
mod mark;
#[doc(hidden)]
pub mod palette;
#[doc(hidden)]
pub mod search;
#[doc(hidden)]
pub mod sequence_diagram;
#[doc(hidden)]
pub mod shape;
#[doc(hidden)]
pub mod stage;
pub mod svg;

pub use stage::stage;

/// The style sheet for [`svg::document`], in light and dark. Without one, every shape is black.
// The page links these files, and should not be compiled again when one changes.
#[cfg(not(target_family = "wasm"))]
pub const STYLE: &str = concat!(
    include_str!("../styles/tokens.css"),
    include_str!("../styles/versions.css"),
    include_str!("../styles/stage.css"),
);
