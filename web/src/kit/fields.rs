//! Fields of forms.

use gloo_timers::callback::Timeout;
use web_sys::{
    Element, EventInit, HtmlButtonElement, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement,
};
use yew::prelude::*;

use super::lock::{ControlLock, for_command, use_lock};
use super::tag;

/// A handler for submitted forms. It keeps the browser from sending the form.
pub(crate) fn on_submit(then: impl Fn() + 'static) -> Callback<SubmitEvent> {
    Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        then();
    })
}

/// Submits the form of a clicked submit button; Enter in a field clicks it, too. In a sandboxed iframe
/// without `allow-forms`, browsers do not fire `submit` themselves.
pub(crate) fn submit_on_click(click: &Event) -> Option<bool> {
    if click.default_prevented() {
        return None;
    }
    let button = click.target_dyn_into::<Element>()?.closest("button[type=submit]").ok()??;
    let form = wasm_bindgen::JsCast::dyn_ref::<HtmlButtonElement>(&button)?.form()?;
    click.prevent_default();
    let options = EventInit::new();
    options.set_bubbles(true);
    options.set_cancelable(true);
    form.dispatch_event(&Event::new_with_event_init_dict("submit", &options).ok()?).ok()
}

/// Whether the target of an event is inside an element that matches the selector.
pub(crate) fn is_within(event: &Event, selector: &str) -> bool {
    event.target_dyn_into::<Element>().and_then(|it| it.closest(selector).ok()?).is_some()
}

/// Whether a key was pressed in a field or a dialog, where the page's shortcuts do not apply.
pub(crate) fn keeps_all_keys(event: &Event) -> bool {
    is_within(event, "input, textarea, select, [contenteditable], dialog")
}

/// A key handler for the text area of a value: Enter submits it, and Shift+Enter starts a line. The
/// area needs `enterkeyhint`, so that `web/assets/enter.js` handles brackets and phones.
pub(crate) fn on_enter(then: impl Fn() + 'static) -> Callback<KeyboardEvent> {
    Callback::from(move |key: KeyboardEvent| {
        if key.key() == "Enter" && !key.shift_key() && !key.is_composing() {
            key.prevent_default();
            then();
        }
    })
}

/// The text of the input, select or text area that has changed.
pub(crate) fn typed(event: &Event) -> String {
    use wasm_bindgen::JsCast;
    let Some(target) = event.target() else { return String::new() };
    if let Some(input) = target.dyn_ref::<HtmlInputElement>() {
        input.value()
    } else if let Some(select) = target.dyn_ref::<HtmlSelectElement>() {
        select.value()
    } else if let Some(area) = target.dyn_ref::<HtmlTextAreaElement>() {
        area.value()
    } else {
        String::new()
    }
}

/// A handler that passes on the typed text.
pub(crate) fn on_type(then: impl Fn(String) + 'static) -> Callback<InputEvent> {
    Callback::from(move |event: InputEvent| then(typed(&event)))
}

/// A handler that passes on the chosen value.
pub(crate) fn on_choose(then: impl Fn(String) + 'static) -> Callback<Event> {
    Callback::from(move |event: Event| then(typed(&event)))
}

/// A control with its label, error and hint. The control must name `ID-more` in `aria-describedby`.
#[derive(Default)]
pub(crate) struct Field<'a> {
    /// The id of the control.
    pub id: &'a str,
    /// Its label.
    pub label: &'static str,
    /// An error message.
    pub error: Option<&'a str>,
    /// A hint below the control.
    pub hint: &'a str,
    /// A further CSS class.
    pub class: &'static str,
}

impl Field<'_> {
    /// The label, the control, and below them error and hint.
    pub(crate) fn around(self, control: Html) -> Html {
        let Field { id, label, error, hint, class } = self;
        html! {
            <div key={id.to_string()} class={classes!("entry", class, error.is_some().then_some("is-wrong"))}>
                <label for={id.to_string()}>{ label }</label>
                { control }
                <div id={format!("{id}-more")} class="field-more">
                    if let Some(error) = error {
                        <p class="error" role="alert">{ error }</p>
                    }
                    if !hint.is_empty() {
                        { tag::hint(hint) }
                    }
                </div>
            </div>
        }
    }
}

/// The props of [`Choice`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ChoiceProps {
    /// Its id. The field around it has error and hint under `ID-more`.
    pub id: AttrValue,
    /// Its label, if there is no field around it.
    #[prop_or_default]
    pub label: Option<&'static str>,
    /// The values and their names.
    pub of: Vec<(&'static str, &'static str)>,
    /// The current value.
    pub now: String,
    /// Called with the chosen value.
    pub on_choose: Callback<String>,
}

/// A list to choose from. It always shows the current value, even if a choice was refused.
#[component]
pub(crate) fn Choice(props: &ChoiceProps) -> Html {
    let ChoiceProps { id, label, of, now, on_choose: chosen } = props;
    let (node, onchange) = use_select(now.clone(), chosen.clone());
    let more = label.is_none().then(|| format!("{id}-more"));
    html! {
        <select ref={node} id={id.clone()} class="input" aria-label={*label} aria-describedby={more} {onchange}>
            { for of.iter().map(|(value, name)| html! {
                <option key={*value} value={*value} selected={value == now}>{ *name }</option>
            }) }
        </select>
    }
}

/// Keeps a `<select>` at a value. Once the user has chosen, browsers ignore `selected` attributes.
/// While the command of a choice waits, the list shows that choice.
#[hook]
pub(crate) fn use_select(now: String, chosen: Callback<String>) -> (NodeRef, Callback<Event>) {
    let node = use_node_ref();
    let ControlLock { owns_command, claim, .. } = use_lock();
    let last_choice = use_mut_ref(String::new);
    let now = if owns_command { last_choice.borrow().clone() } else { now };
    let show = {
        let node = node.clone();
        move || {
            if let Some(select) = node.cast::<HtmlSelectElement>().filter(|it| it.value() != now) {
                select.set_value(&now);
            }
        }
    };
    use_effect(show.clone());
    let onchange = on_choose(move |value| {
        show();
        chosen.emit(value.clone());
        if let Some(claim) = &claim {
            last_choice.replace(value);
            claim.emit(());
        }
    });
    (node, onchange)
}

/// The props of [`NumberChoice`].
#[derive(PartialEq, Properties)]
pub(crate) struct NumberChoiceProps {
    /// Its visible label.
    pub label: AttrValue,
    /// What the label stands for.
    pub about: AttrValue,
    /// The current number.
    pub now: u8,
    /// The lowest number.
    #[prop_or(1)]
    pub least: u8,
    /// The highest number.
    pub most: u8,
    /// Called with the chosen number.
    pub on_choose: Callback<u8>,
    /// Whether a choice with the keyboard waits for Enter, because it starts a long action. In a
    /// closed list, every arrow key is a choice.
    #[prop_or_default]
    pub is_costly: bool,
    /// Whether a choice only fills in a form, and gives no command.
    #[prop_or_default]
    pub is_in_form: bool,
    /// Why no other number can be chosen now.
    #[prop_or_default]
    pub obstacle: Option<String>,
}

/// A list of consecutive numbers.
#[component]
pub(crate) fn NumberChoice(props: &NumberChoiceProps) -> Html {
    let NumberChoiceProps { label, about, now, least, most, is_costly, obstacle, .. } = props;
    let (pending, is_key_down) = (use_state_eq(|| None::<String>), use_mut_ref(|| false));
    let now_text = now.to_string();
    let shown = (*pending).clone().unwrap_or_else(|| now_text.clone());
    let apply = {
        let (pending, on_choose) = (pending.setter(), props.on_choose.clone());
        Callback::from(move |text: Option<String>| {
            pending.set(None);
            text.and_then(|it| it.parse().ok()).into_iter().for_each(|it| on_choose.emit(it));
        })
    };
    let choose = {
        let (apply, pending, is_key_down) = (apply.clone(), pending.setter(), is_key_down.clone());
        Callback::from(move |text: String| match *is_key_down.borrow() {
            true => pending.set(Some(text).filter(|it| *it != now_text)),
            false => apply.emit(Some(text)),
        })
    };
    let (node, onchange) = use_select(shown.clone(), choose);
    let onkeydown = is_costly.then(|| {
        let (apply, pending) = (apply.clone(), (*pending).clone());
        Callback::from(move |event: KeyboardEvent| {
            if pending.is_some() && ["Enter", "Escape"].contains(&event.key().as_str()) {
                event.prevent_default();
                event.stop_propagation();
                return apply.emit(pending.clone().filter(|_| event.key() == "Enter"));
            }
            // A key that opens the list has no `keyup` here, and a choice from that list is final.
            let is_key_down = is_key_down.clone();
            is_key_down.replace(event.key() != "Enter");
            Timeout::new(0, move || _ = is_key_down.replace(false)).forget();
        })
    });
    let onblur = pending.is_some().then(|| {
        apply.reform({
            let pending = (*pending).clone();
            move |_: FocusEvent| pending.clone()
        })
    });
    let numbers = (*least.min(now)..=*most.max(now)).map(|it| it.to_string());
    let list = html! {
        <select ref={node} class="input" aria-label={about} aria-disabled={obstacle.as_ref().map(|_| "true")} {onchange} {onkeydown} {onblur}>
            { for numbers.map(|it| html! { <option key={it.clone()} selected={it == shown}>{ &it }</option> }) }
        </select>
    };
    html! {
        <label class="labelled" title={obstacle.clone().unwrap_or_else(|| about.to_string())}>
            { label }
            { if props.is_in_form { list } else { for_command(list) } }
            if pending.is_some() { <span class="pending" role="status">{ "Press Enter to apply" }</span> }
        </label>
    }
}

/// An on/off switch. Unlike a checkbox, it keeps its state if a change is rejected.
pub(crate) fn switch(label: &'static str, on: bool, on_change: Callback<bool>) -> Html {
    html! {
        <button type="button" class="switch" role="switch" aria-checked={on.to_string()}
            onclick={on_change.reform(move |_: MouseEvent| !on)}>{ label }</button>
    }
}
