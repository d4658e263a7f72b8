//! The controls of a lesson's exercise.

use dynamo_core::Change;
use dynamo_lessons::{Act, Step};
use dynamo_sim::script::Setting;
use dynamo_sim::{Command, Place};
use dynamo_words as say;
use yew::prelude::*;

use super::cluster::ClusterControls;
use super::commands::AnyCommand;
use super::settings::Settings;
use super::strategy::StrategyForm;
use super::write::Write;
use crate::kit::hooks::focus_first;
use crate::lesson::text::Text;
use crate::run::session::{Action, Reader, Session};
use crate::run::shown::Shown;
use crate::run::store::use_dispatch;

/// The main controls, after any form from Tools that the exercise's solution needs.
pub fn controls(session: &Session, shown: &Shown) -> Html {
    let step = session.document.study.as_ref().and_then(|it| it.lesson.steps.get(it.step));
    let Some(step @ Step { act: Act::Goal(goal), .. }) = step else { return html! {} };
    let extra = goal.solution.iter().find_map(|line| form_for(&line.command, shown.clone()));
    html! {
        <>
            // An open tool may show the same form, with the same element IDs.
            if let Some(form) = extra.filter(|_| session.selection.tool.is_none()) { <div>{ form }</div> }
            <Write shown={shown.clone()} />
            <ClusterControls shown={shown.clone()} can_reset=false />
            { feedback(session, step) }
        </>
    }
}

/// Why the attempt so far falls short, once the result of the last action is visible.
fn feedback(session: &Session, step: &Step) -> Html {
    let Session { document, playback, .. } = session;
    if document.place == Place::Trunk || playback.outcome.is_some() || session.is_step_over() {
        return html! {};
    }
    html! {
        <div class="lesson-feedback">
            <b>{ say::exercise::NOT_REACHED }</b>
            <Text blocks={step.feedback(&document.run.get(), playback.playhead)} />
            <StartOver />
        </div>
    }
}

#[component]
fn StartOver() -> Html {
    let dispatch = use_dispatch();
    let onclick = Callback::from(move |_: MouseEvent| {
        // This button is about to disappear.
        focus_first(".lesson > h2");
        dispatch.dispatch(Action::Read(Reader::StartsOver));
    });
    html! { <button type="button" class="button" {onclick}>{ say::exercise::START_OVER }</button> }
}

/// The form for a command that neither the main controls nor a node's card offer.
fn form_for(command: &Command, shown: Shown) -> Option<Html> {
    Some(match command {
        Command::Set(Setting::R(_) | Setting::W(_) | Setting::Mode(_)) => return None,
        Command::Set(setting) => {
            let only = setting.to_string().split('=').next().map(String::from);
            html! { <Settings {shown} {only} /> }
        }
        Command::Membership { change: Change::Strategy(_), .. } => {
            html! { <StrategyForm {shown} /> }
        }
        Command::Membership { change: Change::Join(it), .. } if it.weight != 1 => {
            html! { <AnyCommand /> }
        }
        _ => return None,
    })
}
