//! Lessons that were written for the earlier forwarding rule. Students can still take them, and
//! their authors are told what to revise.

use dynamo_lessons::{Act, End, Lesson, LessonStep, Problem};
use dynamo_sim::{Moment, Run, Time, english};

use crate::trace::shared::SharedRun;
use crate::trace::{rerouted, stops};

/// The first reason not to open a lesson. An event that the earlier rule may have produced is none.
pub(crate) fn obstacle(lesson: &Lesson) -> Option<Problem> {
    let first = dynamo_lessons::obstacles(lesson).into_iter().next()?;
    if rerouted::first(&Run::new(lesson.script.clone())).is_none() {
        return Some(first);
    }
    let mut rest = lesson.clone();
    rest.steps.iter_mut().filter(|step| awaits_event(step)).for_each(|step| step.act = Act::Read);
    dynamo_lessons::obstacles(&rest).into_iter().next()
}

fn awaits_event(step: &LessonStep) -> bool {
    matches!(step.act, Act::Until(End::Event(_)))
}

/// The moment from which a run differs.
fn divergence(run: &Run) -> Option<Moment> {
    Some(run.trace().get(rerouted::first(run)?)?.moment)
}

/// What the author of a lesson file is told, if steps no longer match its run.
pub fn of_markdown(text: &str) -> Option<String> {
    let lesson: Lesson = text.parse().ok()?;
    let run = SharedRun::new(Run::new(lesson.script.clone()));
    let since = divergence(&run.get())?;
    let ends: Vec<Moment> =
        run.index().steps.all().iter().map(|step| stops::step(&run, step)).collect();
    let places = stops::lesson(&lesson);
    let is_outdated = |index: &usize| {
        let (step, (_, event)) = (&lesson.steps[*index], places[*index]);
        // A time that an author has typed need not be the end of anything.
        let is_generated =
            ["Watch: ", "Prediction ", "Exercise "].iter().any(|word| step.title.starts_with(word));
        let has_moved = step.stop().is_some_and(|stop| stop >= since && !ends.contains(&stop));
        is_generated && has_moved
            || awaits_event(step) && event.is_none()
            || !step.is_solvable_at(&lesson.script_at(*index), Time::ZERO)
    };
    let numbers = (0..lesson.steps.len()).filter(is_outdated).map(|index| (index + 1).to_string());
    Some(notice(&match &numbers.collect::<Vec<_>>()[..] {
        [] => return None,
        [only] => format!("Step {only} no longer matches the run"),
        all => format!("Steps {} no longer match the run", english::listed(all)),
    }))
}

/// What the author of a list of steps is told, if it differs from its recording. Its file has no
/// end times, so only the first changed step is known.
pub(crate) fn of_steps(run: &SharedRun) -> Option<String> {
    let first = run.index().steps.over(divergence(&run.get())?) + 1;
    Some(notice(&format!("From step {first} on, the run no longer matches the saved one")))
}

fn notice(steps: &str) -> String {
    format!(
        "{steps}: requests are now forwarded to the first healthy replica. Sharing the new version \
         makes a new link; results stay under the old one."
    )
}
