//! Commands whose times are part of their meaning, such as those that stage a race.

use dynamo_sim::{Command, Moment};

/// Steps that are added to the end of a run as one change, and then played.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    /// The commands in order, with their requests numbered.
    pub commands: Vec<(Moment, Command)>,
    /// The moment at which playback stops.
    pub end: Moment,
}
