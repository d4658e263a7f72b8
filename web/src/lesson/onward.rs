//! What the buttons and links do that lead through the course: to a chapter, a lesson or a drill.

mod link;

use dynamo_lessons::practice::PracticeSet;
use dynamo_session::address::{self, practice_link};
use dynamo_session::course::drill::UnfinishedSet;
use dynamo_session::course::progress::Next;
use dynamo_session::course::study::Study;
use dynamo_session::session::{Action, Navigate, Touring};
use dynamo_session::store::HomeworkChange;
use yew::prelude::*;

use crate::platform::{progress, random};
use crate::state::store::Dispatch;
pub(crate) use link::Link;

/// The title of a chapter or a lesson.
pub(crate) fn title(next: &Next) -> String {
    match next {
        Next::Chapter(chapter) => {
            format!("Chapter {}, {}", chapter.number(), chapter.row().heading)
        }
        Next::Lesson(entry, _) => entry.title.clone(),
    }
}

/// Opens it. A chapter that was left half way continues there.
pub(crate) fn open(dispatch: &Dispatch, next: Next) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        dispatch.dispatch(match &next {
            Next::Lesson(entry, step) => address::lesson(&entry.name, *step),
            Next::Chapter(chapter) => {
                let left = dispatch.session().reduce(Touring::Return).suggestion();
                let is_left =
                    left.is_some_and(|next| next.chapter == *chapter && !next.step.ends_chapter());
                Action::Touring(if is_left {
                    Touring::Return
                } else {
                    progress::continuing(*chapter)
                })
            }
        });
    })
}

/// A link to the problems of a set. Like a lesson, a set that was left half done continues there.
pub(crate) fn link_to_practice(dispatch: &Dispatch, set: PracticeSet) -> Link {
    let dispatch = dispatch.clone();
    let on_open = Callback::from(move |_| {
        let all = dispatch.workspace().homework.unfinished_practice();
        match all.iter().find(|unfinished| unfinished.set == set) {
            Some(unfinished) => continue_practice(&dispatch, unfinished),
            None => open_new_problems(&dispatch, set),
        }
    });
    Link { fragment: format!("practice={set}"), on_open }
}

/// Opens a set at its first open problem.
pub(crate) fn continue_practice(dispatch: &Dispatch, unfinished: &UnfinishedSet) {
    dispatch.dispatch(Navigate::Study(Box::new(unfinished.study()), unfinished.step));
}

/// Opens new problems of a set, as the reader's own practice.
pub(crate) fn open_new_problems(dispatch: &Dispatch, set: PracticeSet) {
    dispatch.send(HomeworkChange::Practise(new_problems(set)));
}

/// A click handler that opens new problems of a set, as the reader's own practice.
pub(crate) fn practise(dispatch: &Dispatch, set: PracticeSet) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| open_new_problems(&dispatch, set))
}

/// Opens new problems of the open set.
pub(crate) fn practise_again(dispatch: &Dispatch, set: PracticeSet) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| _ = dispatch.send(HomeworkChange::PractiseAgain(new_problems(set))))
}

fn new_problems(set: PracticeSet) -> Box<Study> {
    Box::new(practice_link::fresh(set, random::seed(), 0))
}
