//! What a student has done in an exercise, up to the moment at which it got its result.

use dynamo_sim::history::Bookmark;
use dynamo_sim::history::link::Link;
use dynamo_sim::script::Line;
use serde::{Deserialize, Serialize};

use super::study::Study;
use crate::trace::shared::SharedRun;

/// A student's moves in one exercise. The browser stores them as JSON, so fields can only be added.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Moves {
    /// Each command, as a script has it.
    pub commands: Vec<String>,
    /// The part after the `#` of a link that plays them, unless that would be too long.
    pub fragment: Option<String>,
}

impl Moves {
    /// The commands that a run adds to the lesson's own script, at the open exercise.
    pub(crate) fn in_run(run: &SharedRun, study: &Study) -> Moves {
        let mut added = run.get().script().lines.clone();
        for given in study.lesson.script_at(study.step).lines {
            let is_given =
                |line: &Line| line.trigger == given.trigger && line.command == given.command;
            if let Some(index) = added.iter().position(is_given) {
                added.remove(index);
            }
        }
        Moves {
            commands: added.iter().map(|line| line.command.to_string()).collect(),
            fragment: link(run, study).fragment().ok(),
        }
    }
}

/// An ordinary run that opens where the student took over. Inside the lesson, a replay would earn
/// its viewer the point.
fn link(run: &SharedRun, study: &Study) -> Link {
    let mut script = run.get().script().without_comments();
    script.about = vec![format!("# A student's moves: {}", study.lesson.title)];
    let start = Bookmark {
        moment: study.begins(study.step),
        key: study.key(study.step),
        ..Bookmark::default()
    };
    Link { script, bookmark: Some(start), recorded: None }
}
