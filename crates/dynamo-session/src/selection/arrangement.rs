//! How a run is shown. Examples, lessons, steps and the tour all ask for one of these.

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_explain::steps::notes::Note;
use dynamo_explain::steps::{RunStep, StepKind};

use crate::trace::shared::SharedRun;

/// The mode of the stage and the view beside it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Arrangement {
    /// What the stage is about.
    pub mode: Mode,
    /// The view, unless it is the default one of the mode.
    pub view: Option<Tab>,
    /// Whether the view takes the stage. Without a value, the layout decides.
    pub enlarged: Option<bool>,
}

impl Arrangement {
    /// A mode with its default view.
    pub const fn of(mode: Mode) -> Arrangement {
        Arrangement { mode, view: None, enlarged: None }
    }

    /// This arrangement with a view beside the stage.
    pub const fn with(self, view: Tab) -> Arrangement {
        Arrangement { view: Some(view), ..self }
    }

    /// What a step remembers. An automatic step otherwise looks like the one before it.
    pub fn of_step(run: &SharedRun, index: usize, base: Arrangement) -> Option<Arrangement> {
        let (played, steps) = (run.get(), run.index().steps.all());
        let noted = |step: &RunStep| Arrangement::noted(&Note::of(&played, steps, step), base);
        for step in steps[..=index].iter().rev() {
            // One click can begin two requests, and notes its arrangement on only one of them.
            let began_together = |other: &&RunStep| {
                [step.kind, other.kind] == [StepKind::Request; 2]
                    && other.start.time == step.start.time
            };
            let arrangement =
                noted(step).or_else(|| steps.iter().filter(began_together).take(2).find_map(noted));
            if arrangement.is_some() || !step.commands.is_empty() {
                return arrangement;
            }
        }
        None
    }

    /// What a step's note asks for, if anything.
    pub(crate) fn noted(note: &Note, base: Arrangement) -> Option<Arrangement> {
        let (mode, view) = (note.mode.unwrap_or(base.mode), Tab::named(&note.view));
        let arrangement =
            Arrangement { view, ..Arrangement::of(view.map_or(mode, |it| it.mode(mode))) };
        (note.mode.is_some() || view.is_some()).then_some(arrangement)
    }

    /// Makes a step's note ask for this arrangement.
    pub fn note(self, note: &mut Note) {
        (note.mode, note.view) = (Some(self.mode), self.view.map(Tab::name).unwrap_or_default());
    }

    /// This arrangement with its view on the stage.
    pub const fn enlarged(self) -> Arrangement {
        Arrangement { enlarged: Some(true), ..self }
    }
}
