//! The rings that a run has had.

use dynamo_core::{Ring, Shared};
use dynamo_sim::{Command, View};

use crate::trace::order::timed;
use crate::trace::shared::SharedRun;

/// More rows than these and the current one would not fit beside the stage.
const MOST: usize = 3;

/// The rings before the last changes of members or tokens up to a view, the oldest first.
pub fn earlier(run: &SharedRun, view: &View) -> Vec<Shared<Ring>> {
    let run = run.get();
    let changes =
        run.script().lines.iter().filter_map(timed).filter(|(at, command)| {
            *at < view.moment && matches!(command, Command::Membership { .. })
        });
    let mut rings: Vec<_> = changes.rev().take(MOST).map(|(at, _)| run.view_at(at).ring).collect();
    rings.dedup_by(|one, other| {
        one.strategy() == other.strategy() && one.members() == other.members()
    });
    rings.reverse();
    rings
}
