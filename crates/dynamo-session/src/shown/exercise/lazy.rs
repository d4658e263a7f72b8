//! Tries what a lazy student would: each button of an exercise, without changing any field.

use dynamo_lessons::Act;
use dynamo_sim::Command;

use super::{Control, Entries, controls};
use crate::course::exercise::Exercise;
use crate::course::study::Study;
use crate::session::{Action, Jump, Navigate, Session, UserInput};
use crate::teaching::attempt;

/// Each request may reach another coordinator, and a put has another value. So it is sent this often.
const MOST_PRESSES: usize = 10;
/// In a run of more records, repeating a request would hold up the author's typing.
const MOST_RECORDS: usize = 20_000;

/// A button that earns the point of an exercise, although it is not the author's solution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loophole {
    /// The label of the button.
    pub button: String,
    /// How often it has to be pressed.
    pub presses: usize,
}

impl Loophole {
    /// What the author is told.
    pub fn warning(&self) -> String {
        let times = match self.presses {
            1 => String::new(),
            2 => " twice".into(),
            count => format!(" {count} times"),
        };
        format!(
            "A student who presses “{}”{times} and changes nothing gets the point. \
             Let the exercise begin earlier, or add a condition.",
            self.button
        )
    }
}

/// The search for the loopholes of one exercise. It goes through a session, as a student's presses
/// do, and one press at a time, so that a page can respond in between.
pub struct LazyStudent {
    /// The loopholes found so far.
    pub loopholes: Vec<Loophole>,
    /// The attempts that are still to be continued, the next one last.
    open: Vec<Attempt>,
}

struct Attempt {
    session: Session,
    button: String,
    presses: usize,
}

impl LazyStudent {
    /// A student at a step of a lesson. Unless that is an exercise, there is nothing to try.
    pub fn at(study: &Study, step: usize) -> LazyStudent {
        let mut student = LazyStudent { loopholes: Vec::new(), open: Vec::new() };
        if Exercise::at(study, step).is_none() {
            return student;
        }
        let start = Session::default().reduce(Navigate::Study(Box::new(study.clone()), step));
        // An exercise that waiting solves is refused for that reason, and no button is to blame.
        if !earns_point(&start) {
            for (button, _) in buttons(&start).into_iter().rev() {
                student.open.push(Attempt { session: start.clone(), button, presses: 0 });
            }
        }
        student
    }

    /// Whether there is more to try.
    pub fn is_busy(&self) -> bool {
        !self.open.is_empty()
    }

    /// Presses one button once. False if all had been tried already.
    pub fn advance(&mut self) -> bool {
        let Some(Attempt { session, button, presses }) = self.open.pop() else { return false };
        // The button is looked up again, because its defaults follow the run.
        let offered = buttons(&session).into_iter().find(|(label, _)| *label == button);
        let Some((_, action)) = offered else { return true };
        let is_request = matches!(action, Action::InTurn(UserInput::Request(_)));
        let session = session.reduce(action).reduce(Jump::ToResult);
        let presses = presses + 1;
        if earns_point(&session) {
            if !follows_solution(&session) {
                self.loopholes.push(Loophole { button, presses });
            }
        } else if is_request && presses < MOST_PRESSES && is_small(&session) {
            self.open.push(Attempt { session, button, presses });
        }
        true
    }
}

/// The buttons and switches that do something now, with their labels.
fn buttons(session: &Session) -> Vec<(String, Action)> {
    let Some(study) = session.document.study() else { return Vec::new() };
    let run = &session.document.run;
    let view = run.get().view_at(session.playhead());
    let all = controls(&study.lesson.steps[study.step], run, &view, &Entries::new());
    let pressable = |(label, control)| match control {
        Control::Button(Ok(action)) | Control::Switch(_, Some(action)) => Some((label, action)),
        _ => None,
    };
    all.into_iter().filter_map(pressable).collect()
}

/// Whether the goal is reached, or will be if the student only waits.
fn earns_point(session: &Session) -> bool {
    let exercise = session.document.study().and_then(|study| Exercise::at(study, study.step));
    let mut run = session.document.run.clone();
    session.reading().is_step_over()
        || exercise.is_some_and(|it| it.completion(&mut run, session.playhead()).is_some())
}

/// Whether the student has given exactly the author's commands, at whatever times.
fn follows_solution(session: &Session) -> bool {
    let Some(study) = session.document.study() else { return false };
    let Act::Goal(goal) = &study.lesson.steps[study.step].act else { return false };
    let own = attempt::commands(session).into_iter().map(|(_, command)| unnumbered(command));
    own.eq(goal.solution.iter().map(|line| unnumbered(line.command.clone())))
}

/// Nobody chooses the number of a request.
fn unnumbered(mut command: Command) -> Command {
    if let Command::Operation(operation) = &mut command {
        operation.request.operation = 0;
    }
    command
}

fn is_small(session: &Session) -> bool {
    session.document.run.get().trace().len() <= MOST_RECORDS
}
