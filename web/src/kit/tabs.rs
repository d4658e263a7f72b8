//! A row of tabs. It is one tab stop, and the arrow keys select.

use yew::prelude::*;

use super::dialog::focus;

/// The props of [`Tabs`].
#[derive(PartialEq, Properties)]
pub struct TabsProps {
    /// The name of the row, for screen readers.
    pub label: &'static str,
    /// The ID of the panel that the tabs control.
    pub panel: &'static str,
    /// The labels of the tabs.
    pub names: Vec<&'static str>,
    /// The index of the selected tab.
    pub selected: usize,
    /// Called with the index of the requested tab.
    pub on_select: Callback<usize>,
}

/// The ID of a tab, by which its panel is labelled.
pub fn tab_id(panel: &str, index: usize) -> String {
    format!("{panel}-tab-{index}")
}

/// The tabs.
#[component]
pub fn Tabs(props: &TabsProps) -> Html {
    let (panel, selected, count) = (props.panel, props.selected, props.names.len());
    let on_select = props.on_select.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowRight" => (selected + 1) % count,
            "ArrowLeft" => (selected + count - 1) % count,
            "Home" => 0,
            "End" => count - 1,
            _ => return,
        };
        event.prevent_default();
        on_select.emit(next);
        focus(&tab_id(panel, next));
    });
    html! {
        <div class="tabs" role="tablist" aria-label={props.label} {onkeydown}>
            { for props.names.iter().enumerate().map(|(index, name)| html! {
                <button type="button" role="tab" class="tab" id={tab_id(panel, index)} aria-controls={panel}
                    aria-selected={(index == selected).to_string()} tabindex={if index == selected { "0" } else { "-1" }}
                    onclick={props.on_select.reform(move |_: MouseEvent| index)}>{ *name }</button>
            }) }
        </div>
    }
}
