//! The answer to "why?": the root cause, then the chain of events. A step links to its time.

use dynamo_scene::words::instant;
use dynamo_sim::explain::Question;
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::dialog::focus;
use crate::run::session::Action;
use crate::run::shown::PanelProps;
use crate::run::store::use_dispatch;
use crate::run::things::step_number;
use crate::words;

/// The id of the heading.
const HEADING: &str = "explanation";

/// The open explanation.
#[component]
pub fn Explanation(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    // Moves the keyboard focus to the answer, so that screen readers go on there.
    use_effect_with(shown.why.as_ref().map(|why| why.question.clone()), |_| focus(HEADING));
    let Some(why) = &shown.why else { return html! {} };
    let run = shown.run.get();
    let moment = |id| run.trace().get(id).map(|record| record.moment).unwrap_or_default();
    let question = match &why.question {
        Question::Event(_) => {
            let outcome = why.told.last().map(|last| &last.text);
            why.about_flag.as_ref().or(outcome).cloned().unwrap_or_default()
        }
        Question::Replica { node, key, at } => {
            words::replica_question(&shown.view.name(*node), key, *at)
        }
    };
    let current = why.told.iter().rposition(|told| moment(told.id) <= shown.view.moment);
    html! {
        <div class="explanation">
            <h2 id={HEADING} tabindex="-1">{ say::why::WHY }</h2>
            <p class="question">{ question }</p>
            if !why.root_cause.is_empty() {
                <div class="root-cause">
                    <h3>{ say::root_cause::TITLE }</h3>
                    { for why.root_cause.iter().map(|cause| html! { <p>{ cause }</p> }) }
                </div>
            }
            if why.told.is_empty() {
                <p class="nothing">{ say::why::NO_CAUSES }</p>
            } else {
                <p class="hint">{ say::why::ABOUT }</p>
            }
            <ol class="plain chain">
                { for why.told.iter().enumerate().map(|(place, told)| {
                    let (dispatch, id, pick) = (dispatch.clone(), told.id, told.pick.clone());
                    let onclick = Callback::from(move |_: MouseEvent| {
                        dispatch.dispatch(Action::Show(id, pick.clone()));
                    });
                    html! {
                        <li key={id.0}>
                            <button type="button" class="log-row chain-row" {onclick}
                                aria-current={(current == Some(place)).then_some("step")}>
                                { step_number(Some(place + 1)) }{ " " }
                                <span class="log-time">{ instant(moment(id).time) }</span>{ " " }
                                <span class="log-what">{ &told.text }</span>
                            </button>
                        </li>
                    }
                }) }
            </ol>
        </div>
    }
}
