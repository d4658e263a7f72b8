//! The answer to "why?": a few steps, each with its picture, and all events behind a link.

use dynamo_scene::steps::explanation::Reason;
use dynamo_scene::words::instant;
use dynamo_session::selection::why::Why;
use dynamo_session::session::{Explain, Playback};
use dynamo_session::shown::Shown;
use dynamo_session::trace::replay::Replay;
use dynamo_sim::explain::Question;
use dynamo_words as say;

use crate::kit::dialog::focus;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::parts::step_number;
use crate::state::shown::PanelProps;
use crate::state::store::{Dispatch, use_dispatch};
use crate::words;

/// The id of the heading.
const HEADING: &str = "explanation";

/// The open explanation.
#[component]
pub fn Explanation(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    let question = shown.why.as_ref().map(|why| why.question.clone());
    // Moves the keyboard focus to the answer, so that screen readers go on there.
    use_effect_with(question.clone(), |_| focus(HEADING));
    // A comparison would be replaced, and a lesson has its own course.
    let may_replay = shown.comparison.is_none() && dispatch.session().has_shortcuts();
    let replay =
        use_memo(question.filter(|_| may_replay), |it| Replay::find(&shown.run, it.as_ref()?));
    let Some(why) = &shown.why else { return html! {} };
    let question = match &why.question {
        Question::Event(_) => {
            let outcome = why.told.last().map(|last| &last.text);
            why.about_flag.as_ref().or(outcome).cloned().unwrap_or_default()
        }
        Question::Replica { node, key, at } => {
            words::replica_question(&shown.view.name(*node), key, *at)
        }
    };
    let reason = |(index, it): (usize, &Reason)| {
        html! {
            <li>
                <button type="button" class="reason" onclick={dispatch.callback::<MouseEvent>(Explain::Step(it.moment))}
                    aria-current={(it.moment == shown.view.moment).then_some("step")}>
                    <b>{ format!("{}. {}", index + 1, it.title) }</b>{ " " }<span>{ it.text.join(" ") }</span>
                </button>
            </li>
        }
    };
    let replay = (*replay).clone().map(|it| {
        let (label, result) = (format!("Replay with {}", it.setting), it.result);
        html! {
            <>
                { tag::button("button", label, dispatch.callback::<MouseEvent>(Explain::Replay(it))) }
                { tag::hint(result) }
            </>
        }
    });
    html! {
        <div class="explanation">
            <h2 id={HEADING} tabindex="-1">{ say::why::WHY }</h2>
            <p class="question">{ question }</p>
            <ol class="plain reasons">{ for why.reasons.iter().enumerate().map(reason) }</ol>
            { for replay }
            if why.told.is_empty() { <p class="nothing">{ say::why::NO_CAUSES }</p> } else { { chain(shown, dispatch, why) } }
        </div>
    }
}

/// Every event that led to the result. Each links to its time.
fn chain(shown: &Shown, dispatch: &Dispatch, why: &Why) -> Html {
    let run = shown.run.get();
    let moment = |id| run.trace().get(id).map(|record| record.moment).unwrap_or_default();
    let current = why.told.iter().rposition(|told| moment(told.id) <= shown.view.moment);
    let rows = why.told.iter().enumerate().map(|(place, told)| {
        let onclick = dispatch.callback::<MouseEvent>(Playback::Show(told.id, told.pick.clone()));
        html! {
            <li key={told.id.0}>
                <button type="button" class="log-row chain-row" {onclick}
                    aria-current={(current == Some(place)).then_some("step")}>
                    { step_number(Some(place + 1)) }{ " " }
                    <span class="log-time">{ instant(moment(told.id).time) }</span>{ " " }
                    <span class="log-what">{ &told.text }</span>
                </button>
            </li>
        }
    });
    html! {
        <details class="all-events">
            <summary>{ match why.told.len() { 1 => "The event".into(), count => format!("All {count} events") } }</summary>
            <ol class="plain chain">{ for rows }</ol>
        </details>
    }
}
