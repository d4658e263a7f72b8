//! A row of tabs. It is one tab stop, and the arrow keys select.

use yew::prelude::*;

use super::dialog::focus;

/// Tabs that control the element with the ID `panel`. Each has an ID and a label, and `label` names
/// the row for screen readers.
pub(crate) fn tab_row(
    label: &'static str,
    panel: &'static str,
    tabs: Vec<(String, &'static str)>,
    selected: usize,
    on_select: Callback<usize>,
) -> Html {
    let buttons: Html = tabs.iter().enumerate().map(|(index, (id, name))| html! {
        <button type="button" role="tab" class="tab" id={id.clone()} aria-controls={panel}
            aria-selected={(index == selected).to_string()} tabindex={if index == selected { "0" } else { "-1" }}
            onclick={on_select.reform(move |_: MouseEvent| index)}>{ *name }</button>
    }).collect();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let count = tabs.len();
        let next = match event.key().as_str() {
            "ArrowRight" => (selected + 1) % count,
            "ArrowLeft" => (selected + count - 1) % count,
            "Home" => 0,
            "End" => count - 1,
            _ => return,
        };
        event.prevent_default();
        on_select.emit(next);
        focus(&tabs[next].0);
    });
    html! { <div class="tabs" role="tablist" aria-label={label} {onkeydown}>{ buttons }</div> }
}
