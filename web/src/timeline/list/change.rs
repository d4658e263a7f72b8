//! The part of the open step that changes what happens in it, and how it is shown.

use dynamo_session::selection::look::Look;
use dynamo_session::selection::tab::Tab;
use dynamo_session::selection::topic::Topic;
use dynamo_sim::Command;
use yew::prelude::*;

use super::draft::{Draft, use_draft};
use super::fields::Fields;
use crate::kit::fields::{Choice, Field, on_submit, on_type};
use crate::kit::hooks::{focus_first, reveal};
use crate::kit::tag;

#[derive(PartialEq, Properties)]
pub struct ChangeProps {
    pub fields: Fields,
    pub index: usize,
    pub commands: Vec<Command>,
    pub look: Look,
}

#[component]
pub fn Change(ChangeProps { fields, index, commands, look }: &ChangeProps) -> Html {
    let (index, look) = (*index, *look);
    let setup = fields.dispatch.session().document.tree.trunk().setup.clone();
    let (draft, on_change) = use_draft(&fields.dispatch, index, commands, &setup);
    let is_unapplied = draft.is_changed(&setup);
    let starts_open = *use_state(|| is_unapplied);
    let oninput = on_type({
        let (on_change, draft) = (on_change.clone(), draft.clone());
        move |text| on_change.emit(Some(Draft { text, ..draft.clone() }))
    });
    let discard = on_change.reform(|_: MouseEvent| {
        focus_first("#step-text");
        None
    });
    let submit = {
        let (dispatch, draft) = (fields.dispatch.clone(), draft.clone());
        Callback::from(move |applies: bool| {
            let next = draft.read(&setup).and_then(|commands| {
                if !applies {
                    return Ok(Some(draft.as_lines(&commands, &setup)));
                }
                dispatch.replace(dispatch.session().with_commands(index, &commands)?);
                Ok(None)
            });
            on_change.emit(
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
        <details class="step-change" open={starts_open} ontoggle={|_| reveal(".step-change[open] .actions")}>
            <summary>{ if commands.is_empty() { "Change its view" } else { "Change this step or its view" } }</summary>
            <form class="form" onsubmit={on_submit(move || submit.emit(true))}>
                if !commands.is_empty() {
                    { Field { id: "step-text", label, error: draft.error.as_deref(), ..Field::default() }.around(html! {
                        <textarea id="step-text" class="input mono" rows="2" spellcheck="false" autocapitalize="none" autocorrect="off" aria-describedby="step-text-more" value={draft.text.clone()} {oninput} />
                    }) }
                    <div class="actions">
                        <button type="submit" class="button">{ "Apply" }</button>
                        if draft.is_value { { tag::button("link", "Change the client, key or options", expand) } }
                        if is_unapplied { { tag::button("link", "Discard edits", discard) } }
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
