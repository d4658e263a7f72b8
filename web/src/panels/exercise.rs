//! The controls of a lesson's exercise.

use dynamo_core::Change;
use dynamo_lessons::Act;
use dynamo_sim::Command;
use dynamo_sim::script::Setting;
use yew::prelude::*;

use super::cluster::ClusterControls;
use super::commands::AnyCommand;
use super::modes::Modes;
use super::settings::settings;
use super::strategy::StrategyForm;
use super::write::Write;
use crate::run::session::Session;
use crate::run::shown::Shown;

/// The main controls, after any form from Tools that the exercise's solution needs.
pub fn controls(session: &Session, shown: &Shown) -> Html {
    let step = session.document.study().and_then(|it| it.lesson.steps.get(it.step));
    let Some(Act::Goal(goal)) = step.map(|step| &step.act) else { return html! {} };
    let extra = goal.solution.iter().find_map(|line| form_for(&line.command, shown.clone()));
    html! {
        <>
            // An open tool may show the same form, with the same element IDs.
            if let Some(form) = extra.filter(|_| session.selection.tool.is_none()) { <div>{ form }</div> }
            <Modes mode={shown.mode} />
            <Write shown={shown.clone()} />
            <ClusterControls shown={shown.clone()} can_reset=false />
        </>
    }
}

/// The form for a command that neither the main controls nor a node's card offer.
fn form_for(command: &Command, shown: Shown) -> Option<Html> {
    Some(match command {
        Command::Set(Setting::R(_) | Setting::W(_) | Setting::Mode(_)) => return None,
        Command::Set(setting) => {
            let only = setting.to_string().split('=').next().map(String::from);
            settings(&shown, only)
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
