//! Components and hooks that know nothing of runs: fields, dialogs, shapes as SVG.

pub(crate) mod anchored;
pub(crate) mod dialog;
pub(crate) mod fields;
pub(crate) mod hooks;
pub(crate) mod icons;
pub(crate) mod lock;
pub(crate) mod pager;
pub(crate) mod pane;
pub(crate) mod scheduler;
pub(crate) mod shapes;
pub(crate) mod slices;
pub(crate) mod tabs;
pub(crate) mod tag;
pub(crate) mod text;
