//! A form for any command, made from the table of commands.

use crate::kit::lock::for_command;
use crate::state::store::use_dispatch;
use dynamo_explain::phrases::command_help;
use dynamo_scene::badges::Origin;
use dynamo_session::session::{Action, Session};
use dynamo_session::words::text;
use dynamo_sim::script::{COMMANDS, CommandSpec};
use yew::prelude::*;

use crate::kit::fields::{Field, on_choose, on_submit, on_type};
use crate::words::labels;

/// A form for any command.
#[component]
pub(crate) fn AnyCommand() -> Html {
    let dispatch = &use_dispatch();
    let chosen = use_state_eq(|| 0usize);
    let typed = use_state_eq(String::new);
    let error = use_state_eq(|| None::<String>);
    let spec: &CommandSpec = COMMANDS.get(*chosen).unwrap_or(&COMMANDS[0]);
    let act = {
        let (dispatch, typed, error) = (dispatch.clone(), typed.clone(), error.clone());
        let parse = move |session: &Session| {
            let line = format!("{} {}", spec.name, typed.trim());
            session.document.run.get().script().setup.parse_commands(&line)
        };
        move || match parse(&dispatch.session()) {
            Ok(commands) => {
                error.set(None);
                dispatch.dispatch_together(commands.into_iter().map(Action::in_turn).collect());
            }
            Err(wrong) => {
                let found =
                    if wrong.found.is_empty() { "the end of the input" } else { &wrong.found };
                let expected = || {
                    format!("Expected {}, found {}.", wrong.expected_with_example(), text(found))
                };
                error.set(Some(wrong.suggestion().unwrap_or_else(expected)));
            }
        }
    };
    let choose = {
        let (chosen, error) = (chosen.clone(), error.clone());
        on_choose(move |name| {
            error.set(None);
            chosen.set(COMMANDS.iter().position(|spec| spec.name == name).unwrap_or(0));
        })
    };
    let oninput = on_type({
        let typed = typed.clone();
        move |text| typed.set(text)
    });
    let section = match spec.section {
        "" => Origin::Ours.words(),
        section => format!("paper {section}"),
    };
    let hint = format!("{} ({section})", command_help(spec.help));
    let kind = Field { id: "any-command", label: "Command", hint: &hint, ..Field::default() };
    let follows = format!("Script syntax: {}", spec.args);
    let rest = Field {
        id: "any-command-rest",
        label: "Arguments",
        error: error.as_deref(),
        hint: &follows,
        ..Field::default()
    };
    html! {
        <form class="form" onsubmit={on_submit(act)}>
            { kind.around(html! {
                <select id="any-command" class="input" aria-describedby="any-command-more" onchange={choose}>
                    { for COMMANDS.iter().map(|it| html! {
                        <option value={it.name} selected={it.name == spec.name}>{ labels::command(it.name) }</option>
                    }) }
                </select>
            }) }
            { rest.around(html! {
                <input id="any-command-rest" class="input" autocomplete="off" spellcheck="false" autocapitalize="none" autocorrect="off"
                    aria-describedby="any-command-rest-more" value={(*typed).clone()} {oninput} />
            }) }
            <div class="actions">{ for_command(html! { <button type="submit" class="button is-main">{ "Execute" }</button> }) }</div>
        </form>
    }
}
