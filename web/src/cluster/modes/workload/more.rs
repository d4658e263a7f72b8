//! The fields of a workload that have no slider.

use std::collections::BTreeMap;

use dynamo_lab::picture::SKEW_LABEL;
use dynamo_session::session::Select;
use dynamo_sim::script::Workload;
use yew::prelude::*;

use super::fields;
use crate::kit::fields::{Field, on_submit, on_type};
use crate::kit::lock::for_command;
use crate::state::store::use_dispatch;

/// The name, the label and the hint of each field.
const FIELDS: [(&str, &str, &str); 4] = [
    ("clients", "Clients", "c1, c2 and so on take turns; at most 64."),
    ("skew", SKEW_LABEL, "0: all keys alike. 1: k1 twice as often as k2."),
    ("length", "Duration", "“unlimited”, or such as 10s, up to an hour."),
    ("deletes", "Delete fraction", "Of the writes, from 0 to 1."),
];

#[derive(PartialEq, Properties)]
pub(super) struct MoreProps {
    pub workload: Workload,
    pub on_apply: Callback<Workload>,
}

#[component]
pub(super) fn More(MoreProps { workload, on_apply }: &MoreProps) -> Html {
    let (dispatch, workload) = (use_dispatch(), *workload);
    let redraw = use_force_update();
    let typed = dispatch.session().selection.traffic.clone();
    // A field that nobody has typed into follows the workload.
    let texts = FIELDS
        .map(|(name, ..)| typed.get(name).cloned().unwrap_or_else(|| fields::text(workload, name)));
    let error = use_state_eq(|| None::<(usize, String)>);
    let apply = {
        let (texts, error, on_apply) = (texts.clone(), error.setter(), on_apply.clone());
        let dispatch = dispatch.clone();
        move || {
            let changed = with_texts(workload, &texts);
            error.set(changed.clone().err());
            if let Ok(changed) = changed {
                dispatch.dispatch_now(Select::Traffic(BTreeMap::new()));
                on_apply.emit(changed);
            }
        }
    };
    let field = |(index, (name, label, hint)): (usize, (&'static str, &'static str, &str))| {
        let id = format!("load-{name}");
        let wrong = error.as_ref().filter(|(at, _)| *at == index).map(|(_, text)| text.as_str());
        let oninput = on_type({
            let (typed, dispatch, redraw) = (typed.clone(), dispatch.clone(), redraw.clone());
            move |text| {
                let mut typed = typed.clone();
                typed.insert(name, text);
                dispatch.dispatch_now(Select::Traffic(typed));
                redraw.force_update();
            }
        });
        Field { id: &id, label, error: wrong, hint, ..Field::default() }.around(html! {
            <input id={id.clone()} class="input" autocomplete="off" spellcheck="false" autocapitalize="none" autocorrect="off"
                aria-describedby={format!("{id}-more")} value={texts[index].clone()} {oninput} />
        })
    };
    html! {
        <details>
            <summary aria-label="More about the workload">{ "More" }</summary>
            <form class="form traffic-form" aria-label="Workload" onsubmit={on_submit(apply)}>
                { for FIELDS.into_iter().enumerate().map(field) }
                { for_command(html! { <button type="submit" class="button is-main">{ "Apply" }</button> }) }
            </form>
        </details>
    }
}

/// The workload with these texts, or else the index of the wrong one and what it should be.
fn with_texts(mut workload: Workload, texts: &[String]) -> Result<Workload, (usize, String)> {
    for (index, ((name, ..), text)) in FIELDS.iter().zip(texts).enumerate() {
        workload = fields::with_text(workload, name, text).map_err(|expected| (index, expected))?;
    }
    Ok(workload)
}
