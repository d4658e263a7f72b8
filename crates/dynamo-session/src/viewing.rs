//! The actions that only change what is shown of the open run. None has state of its own, changes
//! the script or adds to Undo.

pub(crate) mod explain;
pub(crate) mod follow;
pub(crate) mod merge_table;
pub(crate) mod search;
pub(crate) mod select;
