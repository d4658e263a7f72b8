//! The answer to "Why?", and the inspector of a request: one sentence, then steps or cards that
//! each have a picture.

mod details;
mod steps;

use std::rc::Rc;

use dynamo_scene::Pick;
use dynamo_scene::steps::explanation::Reason;
use dynamo_session::selection::why::{Answer, Story, Subject};
use dynamo_session::session::Explain;
use dynamo_session::shown::Shown;
use dynamo_session::shown::phrase::verb;
use dynamo_session::trace::flags;
use dynamo_session::trace::replay::Replay;
use dynamo_session::trace::walkthrough::Walkthrough;
use dynamo_sim::explain::Question;
use dynamo_words as say;
use gloo_timers::callback::Timeout;

use crate::kit::dialog::focus;
use crate::kit::hooks::{find, focus_first, use_readable};
use crate::kit::pane::reveal;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::kit::text::text;
use crate::parts::why;
use crate::state::shown::PanelProps;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;
use crate::words;

/// The id of the heading.
const HEADING: &str = "explanation";
const CURRENT: &str = ".reason[aria-current]";
/// Replays wait for so many milliseconds, so that the answer is painted first.
const REPLAY_DELAY: u32 = 100;

/// The open explanation, or else that of the selected request.
#[component]
pub fn Explanation(PanelProps { shown }: &PanelProps) -> Html {
    let dispatch = &use_dispatch();
    let followed = use_followed(shown, dispatch);
    let answer = shown.why.as_ref().map(|why| why.answer.clone()).or(followed.map(Answer::Steps));
    let asked = shown.why.as_ref().map(|why| &why.asked);
    let step = asked.and_then(|asked| asked.step);
    let (request, question) = match &answer {
        Some(Answer::Steps(steps)) => {
            (Some(steps.started.request), steps.result.map(Question::Event))
        }
        Some(Answer::Story(story)) => (None, Some(story.question.clone())),
        None => (None, None),
    };
    // The focus follows, so that screen readers go on with the answer or the step.
    use_effect_with(asked.map(|_| (request, question.clone(), step)), |place| match place {
        None => {}
        Some((.., None)) => {
            find(".card-room").inspect(|room| room.set_scroll_top(0));
            focus(HEADING);
        }
        Some(_) => {
            find(CURRENT).inspect(reveal);
            if find(".explanation :focus").is_some() {
                focus_first(CURRENT);
            }
        }
    });
    // The steps of a wrong result or of siblings lead to their story, unless they come from it.
    let is_alone =
        asked.is_none_or(|it| matches!(it.subject, Subject::Request { story: None, .. }));
    let story = question.clone().filter(|question| {
        is_alone && !matches!(Subject::of(&shown.run, question.clone()), Subject::Request { .. })
    });
    let story = story.map(|question| why(dispatch, question, "this result"));
    let replay = use_replay(shown, dispatch, question);
    let (subject, opening, list, details) = match answer {
        None => return tag::hint("This request has not started yet."),
        Some(Answer::Steps(walkthrough)) => {
            let started = &walkthrough.started;
            let (name, key) = (words::capital(verb(started)), text(started.key.as_str()));
            let (id, until) = (started.request, asked.map(|asked| asked.until));
            (
                format!("{name} of {key} by {}", id.client),
                walkthrough.answer.clone(),
                steps::list(dispatch, &walkthrough, step.filter(|_| shown.reason().is_some())),
                html! { <details::Details shown={shown.clone()} {id} {until} /> },
            )
        }
        Some(Answer::Story(story)) => {
            let subject = story.flag.as_ref().map(|flag| flags::title(flag.anomaly));
            let opening = match &story.question {
                Question::Event(_) => story.opening.clone(),
                Question::Replica { node, key, at } => {
                    words::replica_question(&shown.view.name(*node), key, *at)
                }
            };
            let events = tag::fold("Events", details::events(shown, dispatch, &story.told, true));
            (subject.unwrap_or_default().into(), opening, cards(shown, dispatch, &story), events)
        }
    };
    html! {
        <div class="explanation">
            <h2 id={HEADING} tabindex="-1">{ format!("{} {subject}", say::why::WHY).trim_end() }</h2>
            <p class="opening">{ opening }{ " " }{ story }</p>
            { list }{ replay }{ details }
        </div>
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
        Walkthrough::of(run, view, *id).map(Rc::new)
    });
    Option::clone(&steps)
}

/// Runs the replays for a question, and offers the one that changes its result.
#[hook]
fn use_replay(shown: &Shown, dispatch: &Dispatch, question: Option<Question>) -> Html {
    let found = use_state_eq(|| None::<Replay>);
    // A comparison would be replaced, and a lesson has its own course.
    let session = dispatch.session();
    let is_offered = session.offers().shortcuts && Surface::of(&session).other_runs;
    let may_replay = shown.comparison.is_none() && is_offered;
    let is_draft =
        shown.why.as_ref().is_some_and(|why| matches!(why.asked.subject, Subject::Draft(_)));
    let (setter, store) = (found.setter(), dispatch.clone());
    use_effect_with((question.clone(), may_replay, is_draft), move |_| {
        setter.set(None);
        let later = Timeout::new(REPLAY_DELAY, move || {
            if is_draft {
                store.dispatch(Explain::Confirm);
            } else if may_replay && let Some(question) = question {
                setter.set(store.session().find_replay(&question));
            }
        });
        move || drop(later)
    });
    let Some(replay) = Option::clone(&found) else { return Html::default() };
    let (label, result) = (format!("Replay with {}", replay.setting), replay.result);
    let onclick = dispatch.callback::<MouseEvent>(Explain::Replay(replay));
    Html::from_iter([tag::button("button", label, onclick), tag::hint(result)])
}

fn cards(shown: &Shown, dispatch: &Dispatch, story: &Story) -> Html {
    let card = |(index, card): (usize, &Reason)| {
        let link = card.request.map(|id| {
            let onclick = dispatch.callback::<MouseEvent>(Explain::Request(id));
            html! { <button type="button" class="link" aria-label={format!("Steps: {}", card.title)} {onclick}>{ "Steps ›" }</button> }
        });
        let text = html! { <span>{ card.text.join(" ") }</span> };
        let is_current = card.moment == shown.view.moment;
        html! { <li>{ steps::button(dispatch, index, is_current, &card.title, text) }{ link }</li> }
    };
    html! { <ol class="plain reasons is-story">{ for story.reasons.iter().enumerate().map(card) }</ol> }
}
