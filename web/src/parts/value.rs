//! A stored value and the chip of its version. A long value is shortened, and a dialog shows all of it.

use dynamo_analysis::letters::is_own_label;
use dynamo_core::{RequestId, Value};
use dynamo_explain::excerpt;
use dynamo_session::shown::written;
use dynamo_sim::View;
use yew::prelude::*;

use super::abridged::Abridged;
use crate::kit::dialog::Dialog;
use crate::kit::icons::Icon;
use crate::kit::tag;
use crate::kit::text::value;
use crate::platform::clipboard;
use crate::state::store::use_dispatch;
use crate::words::NOT_COPIED;
use dynamo_session::overlays::DialogKind;

/// The number of characters that are shown in place.
const SHORT: usize = 48;
/// The number of characters that are shown in place for each of several siblings.
const SHORT_SIBLING: usize = 24;

/// How a version looks everywhere on the page.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Chip {
    /// Its letter, number or label.
    pub name: String,
    /// The class of its colour, if it has one.
    pub hue: Option<&'static str>,
    /// Whether it has been superseded or lost.
    pub is_hollow: bool,
}

impl Chip {
    /// The chip, with this after its name.
    pub(crate) fn with(&self, content: Html) -> Html {
        let class = classes!("version", self.hue, self.is_hollow.then_some("is-hollow"));
        let title = format!(
            "Version {}{}",
            self.name,
            if self.is_hollow { ", no longer current" } else { "" }
        );
        html! { <span {class} {title}><b>{ &self.name }</b>{ content }</span> }
    }

    /// The chip with the value of a put.
    pub(crate) fn with_put(&self, view: &View, put: RequestId, others: &[Value]) -> Html {
        self.with_value(written(view, put).as_deref(), others)
    }

    /// The chip with an [`Abridged`] value.
    pub(crate) fn with_typed(&self, text: &str, siblings: &[&str], most: usize) -> Html {
        if is_own_label(&self.name, text) {
            return self.with(Html::default());
        }
        let Abridged { same, rest, is_cut } = Abridged::of(text, siblings, most);
        // The style sheet may cut a sibling further.
        let is_sibling = siblings.len() > 1;
        let is_long = is_cut || is_sibling && text.chars().count() > SHORT_SIBLING;
        self.with(html! {
            <>
                { " " }<span class="value">if !same.is_empty() { <span class="value-same">{ same }</span> }<span>{ rest }</span></span>
                if is_long { { " " }<ShowAll text={text.to_string()} is_icon={is_sibling} /> }
            </>
        })
    }

    /// The chip with a value, or with the word for a tombstone. A long one keeps what `others` lack.
    pub(crate) fn with_value(&self, value: Option<&str>, others: &[Value]) -> Html {
        if is_own_label(&self.name, value.unwrap_or_default()) {
            return self.with(Html::default());
        }
        self.with(html! { <>{ " " }{ stored_value(value, others) }</> })
    }
}

/// A value, or the word for a tombstone.
pub(crate) fn stored_value(of: Option<&str>, others: &[Value]) -> Html {
    match of.filter(|text| text.chars().count() > SHORT || text.contains('\n')) {
        Some(text) => {
            let short = excerpt::of(text, others, &excerpt::within_characters(SHORT));
            html! { <><span class="value">{ short }</span>{ " " }<ShowAll text={text.to_string()} is_icon=false /></> }
        }
        None => {
            html! { <span class={classes!("value", of.is_none().then_some("is-tombstone"))}>{ value(of) }</span> }
        }
    }
}

#[derive(PartialEq, Properties)]
struct ShowAllProps {
    text: AttrValue,
    is_icon: bool,
}

#[component]
fn ShowAll(ShowAllProps { text, is_icon }: &ShowAllProps) -> Html {
    let dispatch = use_dispatch();
    let text = text.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        dispatch.open_dialog(DialogKind::FullValue(text.as_str().into()))
    });
    let name = "Show all";
    html! {
        if *is_icon {
            <button type="button" class="link value-all" aria-label={name} title={name} {onclick}>{ Icon::Enlarge.html() }</button>
        } else {
            { tag::button("link", name, onclick) }
        }
    }
}

/// The props of [`FullValue`].
#[derive(PartialEq, Properties)]
pub(crate) struct FullValueProps {
    /// The value.
    pub text: AttrValue,
    /// Closes the dialog.
    pub on_close: Callback<()>,
}

/// The dialog with the whole of a value.
#[component]
pub(crate) fn FullValue(FullValueProps { text, on_close }: &FullValueProps) -> Html {
    let status = use_state_eq(|| "");
    let copy = {
        let text = text.clone();
        let status = status.setter();
        Callback::from(move |_: MouseEvent| {
            let status = status.clone();
            clipboard::copy(&text, move |is_done| {
                status.set(if is_done { "Copied." } else { NOT_COPIED });
            });
        })
    };
    html! {
        <Dialog id="full-value" title="Full value" {on_close}>
            <div class="form">
                <textarea class="input mono" readonly=true rows="12" aria-label="Value" value={text.clone()} />
                <div class="actions">
                    { tag::button("button", "Copy", copy) }
                    <span class="hint" role="status">{ *status }</span>
                </div>
            </div>
        </Dialog>
    }
}
