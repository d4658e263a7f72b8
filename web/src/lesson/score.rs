//! The score and its rule as the student sees them.

use dynamo_session::course::results::{HINT_COST, Results};
use dynamo_session::course::standing::Standing;
use dynamo_session::course::study::Study;
use dynamo_session::course::task::GradedKind;
use dynamo_session::storage::homework::Keeping;
use dynamo_sim::english;
use yew::prelude::*;

use crate::platform::frame;

/// Who receives the score of a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Credit {
    /// Only the student, as far as the page knows.
    Private,
    /// A learning platform.
    Reported,
    /// Nobody, although the student came from a graded activity. No points are shown.
    None,
    /// Whoever it is, a hall is watching. No points are shown.
    Hidden,
}

/// Where a score stays that no platform records.
pub(crate) fn keeping_sentence(keeping: Keeping, is_embed: bool) -> &'static str {
    match keeping {
        // Safari forgets such a frame's storage when it quits, and other browsers may do so too.
        Keeping::Device if frame::is_on_other_site() => {
            " No learning platform has confirmed that it records this score. It may last only for \
             this visit, so hand it in before you leave."
        }
        // A student may take an embed in a course for a graded activity.
        Keeping::Device if is_embed => {
            " No learning platform has confirmed that it records this score. It stays on this \
             device, unless you hand it in."
        }
        Keeping::Device => " This score stays on this device, unless you hand it in.",
        Keeping::Tab => " This score stays only in this tab. Hand it in before you close the tab.",
        Keeping::Nowhere => " This score is not stored.",
    }
}

/// What the step's exercise or problem is worth, or what it has earned.
pub(crate) fn points(study: &Study, results: &Results) -> Html {
    let Some(task) = study.tasks.iter().find(|it| it.number == study.step + 1) else {
        return html! {};
    };
    let worth = results.worth(task.number);
    let text = match task.kind {
        _ if results.is_graded(task.number) => {
            let standing = Standing::of(&study.tasks, results);
            let rest = match standing.open {
                0 => String::new(),
                open => format!(", with {} left", english::counted(open, "graded task")),
            };
            let score = standing.text().unwrap_or_default();
            format!("You earned {worth} of 1 point. Your score is {score}{rest}.")
        }
        GradedKind::Exercise if study.lesson.steps[study.step].hints.is_empty() => {
            "Worth 1 point, or none after “Show me”.".into()
        }
        GradedKind::Exercise => {
            format!(
                "Worth {worth} of 1 point. Each tip costs {HINT_COST}, and seeing the solution costs it all."
            )
        }
        _ => "Worth 1 point if all parts are right. You can submit once.".into(),
    };
    html! { <p class="hint lesson-points" data-say="text">{ text }</p> }
}

/// What the next tip costs, or the solution after the last tip. `None` if it is free.
pub(crate) fn help_cost(study: &Study, results: &Results, is_tip: bool) -> Option<String> {
    let (task, mut after) = (study.step + 1, results.clone());
    match is_tip {
        true => after.note_hints(task, study.hints + 1),
        false => after.note(task, false, None),
    }
    let cost = results.worth(task) - after.worth(task);
    (cost > 0.0).then(|| format!("−{cost} {}", if cost < 1.0 { "points" } else { "point" }))
}

/// How a lesson is graded, as far as it has each kind of task.
fn rules(study: &Study) -> String {
    let has_task = |kind| study.tasks.iter().any(|task| task.kind == kind);
    let steps = &study.lesson.steps;
    let mut text = String::from("Each task is worth 1 point.");
    if has_task(GradedKind::Question) {
        text += " A question can be answered once.";
    }
    if steps.iter().any(|step| !step.hints.is_empty()) {
        text += &format!(" Asking for a tip costs {HINT_COST}.");
    }
    if has_task(GradedKind::Exercise) {
        text += " Seeing the solution of an exercise costs its whole point.";
    }
    if steps.iter().any(|step| !step.prediction.is_empty()) {
        text += " Predictions are not graded.";
    }
    text
}

/// The score, the points of each task, and the rule. `hand_in` follows them.
pub(crate) fn summary(
    study: &Study,
    results: &Results,
    credit: Credit,
    keeping: &str,
    hand_in: Html,
) -> Html {
    if study.tasks.is_empty() {
        return html! {};
    }
    let rows = study.tasks.iter().map(|task| {
        let points = match results.is_graded(task.number) {
            true => format!("{} of 1", results.worth(task.number)),
            false => "not answered".into(),
        };
        html! { <tr><th scope="row">{ &task.title }</th><td>{ points }</td></tr> }
    });
    let standing = Standing::of(&study.tasks, results);
    let reported = (results.score(study) * 100.0).round();
    let is_kept =
        Results { best: None, ..results.clone() }.score(study) + 0.001 < results.score(study);
    html! {
        <section class="lesson-score" aria-label="Score">
            <h3>{ standing.text().map_or("No score yet".into(), |score| format!("Your score: {score}")) }</h3>
            <table class="table" data-say="off"><tbody>{ for rows }</tbody></table>
            <p class="hint" data-say="off">
                if study.practice.is_some() {
                    { "Each problem is worth 1 point if all its parts are right." }
                } else {
                    { rules(study) }
                }
                if credit == Credit::Reported && standing.open > 0 { { format!(" Your course counts a task as 0 until you answer it, so it has {reported}% for now.") } }
                if is_kept { { " Your higher score from an earlier visit is kept." } }
                if credit == Credit::Private { { keeping } }
            </p>
            { hand_in }
        </section>
    }
}
