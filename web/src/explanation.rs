//! The answer to "Why?", and the inspector of a request: its cause, then steps that each have
//! a picture, and then "What if…".

mod details;
mod meter;
mod steps;
mod what_if;

use std::rc::Rc;

use dynamo_analysis::causality::Question;
use dynamo_analysis::pick::Pick;
use dynamo_core::RequestId;
use dynamo_explain::phrases::flags::anomaly_title;
use dynamo_explain::walkthrough::Walkthrough;
use dynamo_session::overlays::why::{self, Answer, Asked, WhySubject};
use dynamo_session::shown::Shown;
use dynamo_session::shown::phrase::verb;
use dynamo_session::words::text;
use dynamo_sim::english;
use dynamo_sim::trace::EventId;
use yew::prelude::*;

use crate::kit::dialog::focus;
use crate::kit::hooks::{find, focus_first, use_readable};
use crate::kit::pane::reveal;
use crate::kit::tag;
use crate::state::shown::PanelProps;
use crate::state::store::{Dispatch, use_dispatch};
use crate::{parts, words};
use what_if::WhatIfMenu;

/// The id of the heading.
const HEADING: &str = "explanation";
const CURRENT: &str = ".reason[aria-current]";

/// The open explanation, or else that of the selected request.
#[component]
pub(crate) fn Explanation(PanelProps { shown }: &PanelProps) -> Html {
    let dispatch = &use_dispatch();
    let followed = use_followed(shown, dispatch);
    let answer = shown.why.as_ref().map(|why| why.answer.clone()).or(followed.map(Answer::Steps));
    let asked = shown.why.as_ref().map(|why| &why.asked);
    use_focus(asked.zip(answer.as_ref()).map(|(asked, answer)| Place::of(asked, answer)));
    let Some(answer) = answer else { return tag::hint("This request has not started yet.") };

    let question = answer.question();
    // The steps of a wrong result or of siblings lead to their story, unless they come from it.
    let is_alone =
        asked.is_none_or(|it| matches!(it.subject, WhySubject::Request { story: None, .. }));
    let story = question.clone().filter(|question| {
        is_alone
            && !matches!(WhySubject::of(&shown.run, question.clone()), WhySubject::Request { .. })
    });
    let story = story.map(|question| parts::why(dispatch, question, "this result"));
    let current = asked.and_then(|asked| asked.step).filter(|_| shown.reason().is_some());
    html! {
        <div class="explanation">
            <h2 id={HEADING} tabindex="-1">{ format!("Why? {}", subject(&answer)).trim_end() }</h2>
            <p class="opening">{ opening(shown, &answer) }{ " " }{ story }</p>
            { steps::list(dispatch, &answer, current) }
            if let Some(question) = question { <WhatIfMenu shown={shown.clone()} {question} faults={answer.faults().to_vec()} is_draft={is_draft(asked)} /> }
            { fold(shown, dispatch, &answer, asked) }
        </div>
    }
}

fn subject(answer: &Answer) -> String {
    match answer {
        Answer::Steps(walkthrough) => {
            let started = &walkthrough.started;
            let name = english::capitalized(verb(started));
            format!("{name} of {} by {}", text(started.key.as_str()), started.request.client)
        }
        Answer::Story(story) => {
            story.flag.as_ref().map(|flag| anomaly_title(flag.anomaly)).unwrap_or_default().into()
        }
    }
}

fn opening(shown: &Shown, answer: &Answer) -> String {
    match answer {
        Answer::Steps(walkthrough) => walkthrough.answer.clone(),
        Answer::Story(story) => match &story.question {
            Question::Event(_) => story.opening.clone(),
            Question::Replica { node, key, at } => {
                words::replica_question(&shown.view.name(*node), key, *at)
            }
        },
    }
}

fn fold(shown: &Shown, dispatch: &Dispatch, answer: &Answer, asked: Option<&Asked>) -> Html {
    match answer {
        Answer::Steps(walkthrough) => {
            let until = asked.map(|asked| asked.until);
            html! { <details::Details shown={shown.clone()} id={walkthrough.started.request} {until} /> }
        }
        Answer::Story(story) => {
            tag::fold("Events", details::events(shown, dispatch, &story.told, true))
        }
    }
}

/// The steps of the selected request at the playhead. Under traffic they change at reading speed.
#[hook]
fn use_followed(shown: &Shown, dispatch: &Dispatch) -> Option<Rc<Walkthrough>> {
    let is_busy = shown.report.is_some() && dispatch.session().player.is_playing();
    let readable = use_readable(vec![shown.clone()], is_busy).pop();
    let state = readable.filter(|state| state.pick == shown.pick).unwrap_or_else(|| shown.clone());
    let steps = use_memo(shown.why.is_none().then_some(state), |state| {
        let Shown { run, view, pick: Some(Pick::Request(id)), .. } = state.as_ref()? else {
            return None;
        };
        why::walkthrough(run, view, *id).map(Rc::new)
    });
    Option::clone(&steps)
}

/// Where the reader is.
#[derive(Clone, PartialEq)]
struct Place {
    /// A story has none.
    request: Option<RequestId>,
    question: Option<Question>,
    /// The title and the record of the selected step. Its number changes when a cause is confirmed.
    step: Option<(String, Option<EventId>)>,
}

impl Place {
    fn of(asked: &Asked, answer: &Answer) -> Place {
        let request = match answer {
            Answer::Steps(walkthrough) => Some(walkthrough.started.request),
            Answer::Story(_) => None,
        };
        let step = asked.step.and_then(|index| answer.steps().get(index));
        let step = step.map(|step| (step.title.clone(), step.record));
        Place { request, question: answer.question(), step }
    }
}

/// The focus follows, so that screen readers go on with the answer or the step.
#[hook]
fn use_focus(place: Option<Place>) {
    let previous = use_mut_ref(|| None::<Place>);
    use_effect_with(place, move |place| {
        let before = previous.replace(place.clone());
        let Some(place) = place else { return };
        // A story opens with its last step selected, and is still read from its answer on.
        let was_open =
            before.is_some_and(|it| it.request.is_none() && it.question == place.question);
        if place.step.is_none() || place.request.is_none() && !was_open {
            find(".card-room").inspect(|room| room.set_scroll_top(0));
            focus(HEADING);
        } else {
            find(CURRENT).inspect(reveal);
            if find(".explanation :focus").is_some() {
                focus_first(CURRENT);
            }
        }
    });
}

fn is_draft(asked: Option<&Asked>) -> bool {
    asked.is_some_and(|asked| matches!(asked.subject, WhySubject::Draft(_)))
}
