//! The part of the open step that changes what happens in it, and how it is shown.

use dynamo_core::Value;
use dynamo_session::selection::look::Look;
use dynamo_session::selection::tab::Tab;
use dynamo_session::selection::topic::Topic;
use dynamo_sim::script::{OperationCommand, OperationKind};
use dynamo_sim::{Command, Script, Setup};
use yew::prelude::*;

use super::fields::Fields;
use crate::kit::fields::{Choice, Field, on_submit, on_type};
use crate::kit::hooks::focus_first;
use crate::kit::tag;

#[derive(PartialEq, Properties)]
pub struct ChangeProps {
    pub fields: Fields,
    pub index: usize,
    pub commands: Vec<Command>,
    pub look: Look,
}

/// The field for the commands. Unlike a caption, half a command cannot be applied.
#[derive(Clone, PartialEq)]
struct Draft {
    /// The commands that it was begun from.
    of: Vec<Command>,
    /// The value of a single put, or else the commands as lines of a script.
    text: String,
    is_value: bool,
    error: Option<String>,
}

fn value(commands: &mut [Command]) -> Option<&mut Value> {
    match commands {
        [Command::Operation(OperationCommand { kind: OperationKind::Put { value, .. }, .. })] => {
            value.as_mut()
        }
        _ => None,
    }
}

fn printed(commands: &[Command], setup: &Setup) -> String {
    commands.iter().map(|it| setup.print_command(it)).collect::<Vec<_>>().join("\n")
}

impl Draft {
    fn new(commands: &[Command], setup: &Setup) -> Draft {
        let mut of = commands.to_vec();
        let own = value(&mut of).map(|it| it.as_str().to_string());
        let is_value = own.is_some();
        Draft { text: own.unwrap_or_else(|| printed(commands, setup)), is_value, of, error: None }
    }

    fn read(&self, setup: &Setup) -> Result<Vec<Command>, String> {
        let mut commands = self.of.clone();
        if let Some(value) = value(&mut commands).filter(|_| self.is_value) {
            *value = Value::new(self.text.as_str())
                .map_err(|_| "This value is too long. Enter a shorter one.")?;
            return Ok(commands);
        }
        commands.clear();
        for line in self.text.lines().filter(|it| !it.trim().is_empty()) {
            let script = format!("dynamo 1\nsetup {setup}\nat 0s {line}\n").parse::<Script>();
            let script = script.map_err(|it| format!("In “{line}”, expected {}.", it.expected))?;
            commands.extend(script.lines.into_iter().map(|it| it.command));
        }
        Ok(commands)
    }
}

#[component]
pub fn Change(ChangeProps { fields, index, commands, look }: &ChangeProps) -> Html {
    let (index, look, state) = (*index, *look, use_state(|| None::<Draft>));
    let setup = fields.dispatch.session().document.tree.trunk().setup.clone();
    let draft = (*state).clone().filter(|it| it.of == *commands);
    let draft = draft.unwrap_or_else(|| Draft::new(commands, &setup));
    let oninput = on_type({
        let (state, draft) = (state.setter(), draft.clone());
        move |text| state.set(Some(Draft { text, ..draft.clone() }))
    });
    let submit = {
        let (dispatch, draft) = (fields.dispatch.clone(), draft.clone());
        Callback::from(move |applies: bool| {
            let next = draft.read(&setup).and_then(|it| match applies {
                true => dispatch
                    .session()
                    .with_commands(index, &it)
                    .map(|it| dispatch.replace(it))
                    .map(|()| None),
                false => Ok(Some(Draft {
                    text: printed(&it, &setup),
                    is_value: false,
                    error: None,
                    ..draft.clone()
                })),
            });
            state.set(
                next.unwrap_or_else(|error| Some(Draft { error: Some(error), ..draft.clone() })),
            );
            focus_first("#step-text");
        })
    };
    let expand = submit.reform(|_: MouseEvent| false);
    let choice = |id: &'static str, label, of: Vec<_>, now: &str, new: fn(Look, &str) -> Look| {
        let fields = fields.clone();
        let on_choose = move |name: String| {
            fields
                .apply(&|it| it.with_outline(&|it| it.items[index].look = new(look, &name), false));
        };
        Field { id, label, ..Field::default() }
            .around(html! { <Choice {id} {of} now={now.to_string()} {on_choose} /> })
    };
    let own = Tab::of(look.mode);
    let views = own.iter().copied().chain(look.view.filter(|it| !own.contains(it)));
    let (topic, views) = (Topic::of(look), views.filter(|view| *view != Tab::Merkle));
    let views = [("", "Default")].into_iter().chain(views.map(|it| (it.label(), it.label())));
    let label = if draft.is_value { "Value" } else { "Commands" };
    html! {
        <details class="step-change">
            <summary>{ if commands.is_empty() { "Change its view" } else { "Change this step or its view" } }</summary>
            <form class="form" onsubmit={on_submit(move || submit.emit(true))}>
                if !commands.is_empty() {
                    { Field { id: "step-text", label, error: draft.error.as_deref(), ..Field::default() }.around(html! {
                        <textarea id="step-text" class="input mono" rows="2" spellcheck="false" autocapitalize="none" autocorrect="off" aria-describedby="step-text-more" value={draft.text.clone()} {oninput} />
                    }) }
                    <div class="actions">
                        <button type="submit" class="button">{ "Apply" }</button>
                        if draft.is_value { { tag::button("link", "Change the client, key or options", expand) } }
                    </div>
                }
                <div class="grid">
                    { choice("step-mode", "Mode", Topic::ALL.map(|it| (it.name(), it.label())).to_vec(), topic.name(), |_, name| Topic::named(name).unwrap_or_default().look()) }
                    if topic != Topic::Merkle {
                        { choice("step-view", "View", views.collect(), look.view.map_or("", Tab::label), |look, name| Look { view: Tab::named(name), ..look }) }
                    }
                </div>
            </form>
        </details>
    }
}
