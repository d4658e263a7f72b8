//! The modes All keys and Gossip.

pub(super) mod all_keys;
pub(super) mod arrows;
pub(super) mod gossip;
mod legend;
mod look;
pub(super) mod outage;
pub(super) mod spokes;
