//! Components and hooks that know nothing of runs: fields, dialogs, shapes as SVG.

pub mod dialog;
pub mod fields;
pub mod hooks;
pub mod icons;
pub mod pane;
pub mod prelude;
pub mod scheduler;
pub mod shapes;
pub mod tabs;
pub mod tag;
pub mod text;
