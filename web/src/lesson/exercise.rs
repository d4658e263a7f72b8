//! The controls of a lesson's exercise, as one wrapping row.

use std::rc::Rc;

use dynamo_core::ClientId;
use dynamo_lessons::{Act, Lesson};
use dynamo_session::session::{Action, Session, UserInput};
use dynamo_session::shown::Shown;
use dynamo_session::shown::exercise::{self, Control, Entries};
use dynamo_session::storage::homework::Note;
use dynamo_session::store::Remark;
use dynamo_sim::history::Place;
use itertools::Itertools;
use yew::prelude::*;

use crate::kit::fields::{on_enter, on_type, switch, use_select};
use crate::kit::lock::for_command;
use crate::merge;
use crate::request::answer::Answer;
use crate::state::store::{Dispatch, use_dispatch};

/// The controls that the open exercise needs, and the result of the student's last request.
pub(crate) fn controls(session: &Session, shown: &Shown, dispatch: &Dispatch) -> Html {
    let Some(study) = session.document.study() else { return html! {} };
    let (lesson, step) = (study.lesson.clone(), study.step);
    let generation = dispatch.workspace().homework.generation();
    html! {
        if lesson.steps.get(step).is_some_and(|it| matches!(it.act, Act::Goal(_))) {
            <Exercise key={format!("{generation} {} {step}", study.id)} {lesson} {step} is_homework={session.is_at_homework()} shown={shown.clone()} />
        }
    }
}

#[derive(PartialEq, Properties)]
struct ExerciseProps {
    lesson: Rc<Lesson>,
    step: usize,
    /// Whether its fields are stored.
    is_homework: bool,
    shown: Shown,
}

/// What the student has chosen or typed. The attempt keeps it under `task`: each label and its text,
/// all separated by NUL.
#[hook]
fn use_entries(task: Option<usize>) -> UseStateHandle<Entries> {
    let dispatch = use_dispatch();
    let entries = use_state_eq(|| {
        let stored = task.map(|task| dispatch.workspace().homework.note(Note::Fields, task));
        let stored = stored.unwrap_or_default();
        stored.split('\0').map(String::from).tuples().collect::<Entries>()
    });
    let text = entries.iter().flat_map(|(label, text)| [label, text]).join("\0");
    use_effect_with(text, move |text| {
        // An exercise without entries leaves those of another embed or tab alone.
        if let Some(task) = task.filter(|_| !text.is_empty()) {
            dispatch.send(Remark::Entered(Note::Fields, task, text.clone()));
        }
    });
    entries
}

#[component]
fn Exercise(ExerciseProps { lesson, step, is_homework, shown }: &ExerciseProps) -> Html {
    let dispatch = use_dispatch();
    let entries = use_entries(is_homework.then_some(step + 1));
    let enter = {
        let entries = entries.clone();
        Callback::from(move |new: Entries| {
            let kept = entries.iter().filter(|old| new.iter().all(|it| it.0 != old.0));
            entries.set(kept.chain(&new).cloned().collect());
        })
    };
    let turn = shown.in_turn();
    let controls = exercise::controls(&lesson.steps[*step], &turn.run, &turn.view, &entries);
    let action_of = |label: &str| {
        controls.iter().find_map(|it| match it {
            (name, Control::Button(action)) if name == label => Some(action.clone()),
            _ => None,
        })
    };
    let (put, get) = (action_of("Put"), action_of("Get"));
    let client = match put.as_ref().filter(|put| put.is_ok()).or(get.as_ref()) {
        Some(Ok(Action::InTurn(UserInput::Request(it)))) => Some(it.request.client),
        _ => None,
    };
    let main = if put.is_some() { "Put" } else { "Get" };
    let can_merge = controls.iter().any(|(_, control)| {
        matches!(control, Control::Merge(client) if merge::offer(shown, &dispatch, *client, Callback::noop()).is_some())
    });
    let has_value = controls.iter().any(|(label, _)| label == "Value");
    let on_client = |it: ClientId| ("Client".to_string(), it.to_string());
    let control = |(label, control): (String, Control)| {
        let name = label.clone();
        let remember = enter.reform(move |text: String| vec![(name.clone(), text)]);
        let html = match control {
            Control::List(options, now) => {
                let (names, dispatch) =
                    (options.iter().map(|it| it.0.clone()).collect::<Vec<_>>(), dispatch.clone());
                let on_choose = Callback::from(move |name: String| {
                    match options.iter().find(|it| it.0 == name).and_then(|it| it.1.clone()) {
                        Some(action) => dispatch.dispatch(action),
                        None => remember.emit(name),
                    }
                });
                html! { <List label={label.clone()} {names} {now} {on_choose} /> }
            }
            Control::Text(value) => {
                let put =
                    put.clone().map(|it| dispatch.callback::<()>(it.unwrap_or_else(Action::Fail)));
                let onkeydown = on_enter(move || put.iter().for_each(|it| it.emit(())));
                html! {
                    <label class={classes!("labelled", "is-text", value.starts_with(['{', '[']).then_some("is-document"))}>
                        { &label }
                        <textarea class="input" aria-label={label.clone()} rows="1" wrap="off" enterkeyhint="send" autocomplete="off" spellcheck="false"
                            autocapitalize="none" autocorrect="off" {value} {onkeydown} oninput={on_type(move |text| remember.emit(text))} />
                    </label>
                }
            }
            Control::Switch(is_on, Some(action)) => {
                for_command(switch("Sloppy quorum", is_on, dispatch.callback(action)))
            }
            Control::Switch(is_on, None) => {
                switch("Blind write", is_on, remember.reform(|it: bool| it.to_string()))
            }
            Control::Button(action) => {
                let obstacle = action.as_ref().err().cloned();
                for_command(html! {
                    <button type="button" class={classes!("button", (label == main && !can_merge).then_some("is-main"))}
                        aria-disabled={obstacle.as_ref().map(|_| "true")} title={obstacle}
                        onclick={dispatch.callback::<MouseEvent>(action.unwrap_or_else(Action::Say))}>{ &label }</button>
                })
            }
            Control::Merge(client) => {
                let on_open = enter.reform(move |it| vec![on_client(it)]);
                merge::offer(shown, &dispatch, client, on_open).unwrap_or_default()
            }
        };
        // Crash becomes Restart, and must keep the focus.
        let key = if label == "Restart" { "Crash".into() } else { label };
        html! { <key={key}>{ html }</> }
    };
    let on_edit = has_value.then(|| {
        enter.reform(move |(client, text)| vec![on_client(client), ("Value".into(), text)])
    });
    let has_acted = shown.place != Place::Trunk && dispatch.session().player.request().is_some();
    html! {
        <>
            <section class="exercise" aria-label="Exercise">{ for controls.into_iter().map(control) }</section>
            if let Some(client) = client.filter(|_| has_acted) {
                <div class="exercise-result"><Answer shown={shown.clone()} {client} {on_edit} /></div>
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct ListProps {
    label: String,
    names: Vec<String>,
    now: usize,
    on_choose: Callback<String>,
}

#[component]
fn List(ListProps { label, names, now, on_choose }: &ListProps) -> Html {
    let now = names.get(*now).cloned().unwrap_or_default();
    let (node, onchange) = use_select(now.clone(), on_choose.clone());
    html! {
        <label class="labelled">
            { label }
            <select ref={node} class="input" aria-label={label.clone()} {onchange}>
                { for names.iter().map(|it| html! { <option value={it.clone()} selected={*it == now}>{ it }</option> }) }
            </select>
        </label>
    }
}
