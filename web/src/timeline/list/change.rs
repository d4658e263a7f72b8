//! The part of the open step that changes what happens in it, and how it is shown.

use dynamo_analysis::overview::Tab;
use dynamo_session::document::Handle;
use dynamo_session::document::step_ids::StepId;
use dynamo_session::selection::arrangement::Arrangement;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::Author;
use dynamo_session::store::{Message, Reply};
use dynamo_sim::Command;
use strum::VariantArray;
use yew::prelude::*;

use super::draft::{Draft, use_draft};
use super::fields::Fields;
use crate::kit::fields::{Choice, Field, is_within, on_enter, on_type};
use crate::kit::hooks::{focus_first, reveal, use_window_event};
use crate::kit::tag;

#[derive(PartialEq, Properties)]
pub(crate) struct ChangeProps {
    pub fields: Fields,
    pub index: usize,
    pub commands: Vec<Command>,
    /// Which step it is, so that it is rendered again when an equal one takes its place.
    pub document: Handle,
    pub step: Option<StepId>,
    pub arrangement: Arrangement,
}

const FIELD: &str = "#step-text";
/// The buttons under the field, which the footer of the list could cover.
const ACTIONS: &str = ".step-change[open] .actions";

/// The field for the value or the commands of a step, and whether it differs from the step. Leaving
/// the field applies a new text, so that nothing which the list shows is missing from a link.
#[hook]
fn use_commands_field(props: &ChangeProps) -> (Html, bool) {
    let dispatch = &props.fields.dispatch;
    let index = props.index;
    let setup = dispatch.session().document.tree.trunk().setup.clone();
    let (draft, on_change) = use_draft(dispatch, index, &props.commands, &setup);
    let is_unapplied = draft.is_changed(&setup);
    // Scrolls only while the field has the focus. After a press elsewhere, scrolling would put
    // another control under the pointer.
    use_effect_with(draft.error.clone(), |_| reveal(".step-change:has(#step-text:focus) .actions"));

    let oninput = on_type({
        let (on_change, draft) = (on_change.clone(), draft.clone());
        move |text| on_change.emit(Some(Draft { text, error: None, ..draft.clone() }))
    });
    let apply = {
        let (dispatch, on_change) = (dispatch.clone(), on_change.clone());
        let (draft, setup) = (draft.clone(), setup.clone());
        Callback::from(move |()| {
            // A waiting action may be this edit, or may move its step. The document keeps the text.
            if !is_unapplied || dispatch.is_waiting() {
                return;
            }
            let commands = draft.read(&setup);
            let apply = |commands| match dispatch
                .send(Message::Submit(Author::Commands(index, commands).into()))
            {
                Reply::Rejected(reason) => Err(reason),
                _ => Ok(()),
            };
            if let Err(error) = commands.and_then(apply) {
                on_change.emit(Some(Draft { error: Some(error), ..draft.clone() }));
            }
        })
    };
    // The time bar and the ring take no focus, so a press on them does not leave the field.
    use_window_event("pointerdown", {
        let (apply, has_error) = (apply.clone(), draft.error.is_some());
        move |event| {
            if !has_error && !is_within(event, ".tool") {
                apply.emit(());
            }
        }
    });
    let onkeydown = draft.is_value.then(|| {
        let apply = apply.clone();
        on_enter(move || apply.emit(()))
    });
    let replace_draft = Callback::from(move |next| {
        on_change.emit(next);
        focus_first(FIELD);
    });
    let as_lines = draft.as_lines(&setup);
    let expand = replace_draft.reform(move |_: MouseEvent| Some(as_lines.clone()));
    let press_apply = {
        let apply = apply.clone();
        move |_| {
            apply.emit(());
            focus_first(FIELD);
        }
    };
    // Leaving the field could show an error, which would move the button from under the pointer.
    let keep_focus = |event: MouseEvent| event.prevent_default();
    let label = if draft.is_value { "Value" } else { "Commands" };
    let field = html! {
        <>
            { Field { id: "step-text", label, error: draft.error.as_deref(), ..Field::default() }.around(html! {
                <textarea id="step-text" class="input mono" rows="2" enterkeyhint={draft.is_value.then_some("done")} spellcheck="false" autocapitalize="none" autocorrect="off" aria-describedby="step-text-more" value={draft.text.clone()} {oninput} {onkeydown} onchange={apply.reform(|_| ())} />
            }) }
            <div class="actions">
                <button type="button" class="button" onmousedown={keep_focus} onclick={press_apply}>{ "Apply" }</button>
                if draft.is_value { { tag::button("link", "Change the client, key or options", expand) } }
                if draft.error.is_some() { { tag::button("link", "Discard edits", replace_draft.reform(|_: MouseEvent| None)) } }
            </div>
        </>
    };
    (field, is_unapplied)
}

#[component]
pub(crate) fn Change(props: &ChangeProps) -> Html {
    let ChangeProps { fields, index, commands, arrangement, .. } = props;
    let (index, arrangement) = (*index, *arrangement);
    let (field, is_unapplied) = use_commands_field(props);
    // A draft unfolds this part only at first. After that, folding is up to the user.
    let starts_open = *use_state(|| is_unapplied);
    let choice = |id: &'static str,
                  label,
                  of: Vec<_>,
                  now: &str,
                  new: fn(Arrangement, &str) -> Arrangement| {
        let fields = fields.clone();
        let on_choose = move |name: String| {
            fields.edit_outline(&|it| it.items[index].arrangement = new(arrangement, &name));
        };
        Field { id, label, ..Field::default() }
            .around(html! { <Choice {id} {of} now={now.to_string()} {on_choose} /> })
    };
    let own = Tab::of(arrangement.mode);
    let views = own.iter().copied().chain(arrangement.view.filter(|it| !own.contains(it)));
    let (topic, views) = (Topic::of(arrangement), views.filter(|view| *view != Tab::Merkle));
    let views = [("", "Default")].into_iter().chain(views.map(|it| (it.label(), it.label())));
    html! {
        <details class="step-change" open={starts_open} ontoggle={|_| reveal(ACTIONS)}>
            <summary>{ if commands.is_empty() { "Change its view" } else { "Change this step or its view" } }</summary>
            <div class="form">
                if !commands.is_empty() { { field } }
                <div class="grid">
                    { choice("step-mode", "Mode", Topic::VARIANTS.iter().copied().map(|it| (it.name(), it.label())).collect::<Vec<_>>(), topic.name(), |_, name| Topic::named(name).unwrap_or_default().arrangement()) }
                    if topic.view().is_none() {
                        { choice("step-view", "View", views.collect(), arrangement.view.map_or("", Tab::label), |arrangement, name| Arrangement { view: Tab::named(name), ..arrangement }) }
                    }
                </div>
            </div>
        </details>
    }
}
