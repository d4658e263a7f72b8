//! What the other folders share: what to show, text, chips and free room.

pub(super) mod box_cuts;
pub(super) mod chip;
pub(super) mod footer;
pub(super) mod quorum;
pub(super) mod room;
pub(super) mod scene;
pub(super) mod symbols;
