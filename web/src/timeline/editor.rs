//! The form that edits, captions or deletes the current step.

use dynamo_core::Value;
use dynamo_sim::script::{OperationCommand, OperationKind};
use dynamo_sim::{Command, Script};
use yew::prelude::*;

use crate::kit::dialog::Dialog;
use crate::kit::fields::{Choice, Field, on_submit, typed};
use crate::kit::hooks::focus_first;
use crate::kit::icons::Icon;
use crate::run::selection::Mode;
use crate::run::session::{Action, Session, StepEdit};
use crate::run::store::use_dispatch;
use crate::run::tab::Tab;

#[derive(Clone)]
struct Draft {
    index: usize,
    title: String,
    edit: StepEdit,
    /// The value of a single put, or else the commands as lines of a script.
    text: String,
    is_value: bool,
    mode: Mode,
    view: Option<Tab>,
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

impl Draft {
    fn of(session: &Session) -> Option<Draft> {
        let (steps, setup) =
            (&session.document.run.index().steps, &session.document.tree.trunk().setup);
        let index = steps.current(session.playhead())?;
        let mut edit = session.step_edit(index)?;
        let lines: Vec<String> = edit.commands.iter().map(|it| setup.print_command(it)).collect();
        let text = value(&mut edit.commands).map_or(lines.join("\n"), |it| it.as_str().into());
        let title =
            format!("Step {} of {}: {}", index + 1, steps.all().len(), steps.all()[index].label);
        Some(Draft {
            index,
            title,
            is_value: value(&mut edit.commands).is_some(),
            edit,
            text,
            mode: session.mode(),
            view: session.selection.view,
            error: None,
        })
    }

    /// The same draft with the whole command in its field.
    fn as_command(&self, session: &Session) -> Draft {
        let setup = &session.document.tree.trunk().setup;
        match self.read(session).map(|it| setup.print_command(&it.commands[0])) {
            Ok(text) => Draft { text, is_value: false, error: None, ..self.clone() },
            Err(error) => Draft { error: Some(error), ..self.clone() },
        }
    }

    fn read(&self, session: &Session) -> Result<StepEdit, String> {
        let mut edit = self.edit.clone();
        if let Some(value) = value(&mut edit.commands).filter(|_| self.is_value) {
            *value = Value::new(self.text.as_str())
                .map_err(|_| "This value is too long. Enter a shorter one.")?;
        } else {
            edit.commands.clear();
            for line in self.text.lines().filter(|it| !it.trim().is_empty()) {
                let setup = &session.document.tree.trunk().setup;
                let script = format!("dynamo 1\nsetup {setup}\nat 0s {line}\n").parse::<Script>();
                let script =
                    script.map_err(|it| format!("In “{line}”, expected {}.", it.expected))?;
                edit.commands.extend(script.lines.into_iter().map(|it| it.command));
            }
        }
        let look = session.step_look().unwrap_or(session.base_look());
        if (look.mode, look.view) != (self.mode, self.view) {
            (edit.note.mode, edit.note.view) =
                (Some(self.mode), self.view.map(Tab::name).unwrap_or_default());
        }
        Ok(edit)
    }
}

/// The button on the time bar, and the form that it opens.
#[component]
pub fn StepEditor() -> Html {
    let (dispatch, state) = (use_dispatch(), use_state(|| None::<Draft>));
    use_effect_with(state.is_some(), |&is_open| {
        _ = is_open && focus_first("#step .input");
        move || _ = is_open && focus_first(".step-edit")
    });
    let form = state.as_ref().map(|draft| {
        let change = |change: fn(&mut Draft, String)| {
            let state = state.clone();
            Callback::from(move |text| {
                let mut draft = (*state).clone();
                if let Some(draft) = &mut draft { change(draft, text); }
                state.set(draft);
            })
        };
        let on_input = |it| change(it).reform(|event: InputEvent| typed(&event));
        let finish = {
            let (dispatch, state, draft) = (dispatch.clone(), state.clone(), draft.clone());
            Callback::from(move |deletes: bool| {
                let session = dispatch.session();
                let edit = if deletes { Ok(StepEdit::default()) } else { draft.read(&session) };
                let next = edit.and_then(|it| session.with_edit(draft.index, it));
                let error = next.map(|it| dispatch.replace(it)).err();
                state.set(error.is_some().then(|| Draft { error, ..draft.clone() }));
            })
        };
        let (delete, close) = (finish.reform(|_: MouseEvent| true), state.setter());
        let field = |id, label, error, control| Field { id, label, error, ..Field::default() }.around(control);
        let choice = |id: &'static str, label, of: Vec<_>, now: &str, on_choose: Callback<String>| {
            field(id, label, None, html! { <Choice {id} {of} now={now.to_string()} {on_choose} /> })
        };
        let views = Tab::of(draft.mode).iter().copied().chain(draft.view.filter(|it| !Tab::of(draft.mode).contains(it)));
        let views = [("", "Default")].into_iter().chain(views.map(|it| (it.label(), it.label())));
        let has_commands = !draft.edit.commands.is_empty();
        let label = if draft.is_value { "Value" } else { "Commands" };
        let expand = {
            let (dispatch, state) = (dispatch.clone(), state.clone());
            move |_| {
                state.set(state.as_ref().map(|it| it.as_command(&dispatch.session())));
                focus_first("#step-text");
            }
        };
        html! {
            <Dialog id="step" title="Edit step" on_close={move |()| close.set(None)}>
                <form class="form" onsubmit={on_submit(move || finish.emit(false))}>
                    <p>{ &draft.title }</p>
                    if has_commands {
                        { field("step-text", label, draft.error.as_deref(), html! {
                            <textarea id="step-text" class="input mono" rows="3" spellcheck="false" aria-describedby="step-text-more"
                                value={draft.text.clone()} oninput={on_input(|it, text| it.text = text)} />
                        }) }
                    }
                    if draft.is_value { <button type="button" class="link step-expand" onclick={expand}>{ "Change the client, key or options" }</button> }
                    { field("step-caption", "Caption", None, html! {
                        <input id="step-caption" class="input" maxlength="240" autocomplete="off" placeholder="Automatic"
                            value={draft.edit.note.text.clone()} oninput={on_input(|it, text| it.edit.note.text = text)} />
                    }) }
                    <div class="grid">
                        { choice("step-mode", "Mode", Mode::ALL.map(|it| (it.name(), it.label())).to_vec(), draft.mode.name(),
                            change(|it, name| (it.mode, it.view) = (Mode::named(&name).unwrap_or_default(), None))) }
                        { choice("step-view", "View", views.collect(), draft.view.map_or("", Tab::label), change(|it, name| it.view = Tab::named(&name))) }
                    </div>
                    <div class="actions">
                        <button type="submit" class="button is-main">{ "Save" }</button>
                        if has_commands { <button type="button" class="button step-delete" onclick={delete}>{ "Delete step" }</button> }
                    </div>
                </form>
            </Dialog>
        }
    });
    let open = move |_| {
        let draft = Draft::of(&dispatch.session());
        dispatch.dispatch(if draft.is_some() {
            Action::Pause
        } else {
            Action::Say("Select a step on the time bar first.".into())
        });
        state.set(draft);
    };
    html! {
        <>
            <button type="button" class="button is-quiet is-icon step-edit" aria-label="Edit step" title="Edit, caption or delete this step" onclick={open}>{ Icon::Edit.html() }</button>
            { for form }
        </>
    }
}
