//! Turns simulation state into shapes: layout, styles and labels. It does not depend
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
//! `docs/rust.md` in the repository lists the public API. Everything else can change in any release.
#![deny(unreachable_pub)]

// | Module | Contents |
// |---|---|
// | `stage` | The ring at one simulation time. It has six layers, because a browser repaints a changed surface whole. |
// | `sequence_diagram`, `search`, `canvas` | The message diagram; anti-entropy as a search; the shapes of both |
// | `difference_marks`, `badges` | Where two runs differ; the legend |
// | `strip` | The cluster under traffic, as a row of clients above a row of nodes |
// | `slide` | Pictures side by side in a 16:9 image |
// | `chart` | Charts with confidence intervals |
// | `film` | Scenes as an animated SVG |
// | `layout`, `mark`, `palette`, `shape`, `svg` | Positions, message styles, colours, shapes and SVG output |

#[doc(hidden)]
pub mod badges;
mod canvas;
#[doc(hidden)]
pub mod centre_link;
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
pub mod slide;
#[doc(hidden)]
pub mod stage;
#[doc(hidden)]
pub mod strip;
pub mod svg;
mod text;

pub use stage::stage;

/// The style sheet for [`svg::document`], in light and dark. Without one, every shape is black.
// The page links these files, and should not be compiled again when one changes.
#[cfg(not(target_family = "wasm"))]
pub const STYLE: &str = concat!(
    include_str!("../styles/tokens.css"),
    include_str!("../styles/versions.css"),
    include_str!("../styles/stage.css"),
);
