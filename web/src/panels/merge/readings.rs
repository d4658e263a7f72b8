//! The line above the rows of an array, which says and chooses how its items are matched.

use dynamo_scene::json::Reading;
use yew::prelude::*;

use super::rows::span;
use crate::kit::text::text;
use crate::run::merge::{Array, Draft, Merging};

/// The choice for the array with this index in the table.
pub fn readings(index: usize, array: &Array, merging: &Merging, choose: &Callback<Draft>) -> Html {
    let name = format!("merge-reading-{index}");
    let option = |&reading: &Reading| {
        let label = match reading {
            Reading::Field => format!("by “{}”", text(array.field.as_deref().unwrap_or_default())),
            Reading::Item => "by item".into(),
            Reading::Position => "by position".into(),
        };
        let (merging, path) = (merging.clone(), array.label.clone());
        let onchange = choose.reform(move |_| merging.with_reading(&path, reading));
        let checked = array.reading == Some(reading);
        html! { <label class="merge-cell"><input type="radio" name={name.clone()} {checked} {onchange} />{ label }</label> }
    };
    let options: Html = array.offered().iter().map(option).collect();
    let hint = match array.reading {
        None => "It could be a list or a tuple, so nothing is proposed.",
        Some(Reading::Field) => "Objects that agree in this field are one item.",
        Some(Reading::Item) => "As in a list: an edited item counts as a new one.",
        Some(Reading::Position) => "As in a tuple: first with first, second with second.",
    };
    let title = match array.label.as_str() {
        "" => "Compare the array".into(),
        label => format!("Compare “{}”", text(label)),
    };
    let class = if array.reading.is_some() { "merge-reading" } else { "merge-reading is-open" };
    html! {
        <div key={name.clone()} {class} role="radiogroup" aria-label={title.clone()}>
            { span("merge-label", title.into()) }{ span("merge-options", options) }{ span("hint", hint.into()) }
        </div>
    }
}
