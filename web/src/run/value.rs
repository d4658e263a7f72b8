//! A stored value. A long one is shortened, and a dialog shows all of it.

use dynamo_words as say;
use yew::prelude::*;

use crate::kit::dialog::Dialog;
use crate::kit::text::value;
use crate::platform::clipboard;

/// The number of characters that are shown in place.
const SHORT: usize = 48;

/// A value, or the word for a tombstone.
pub fn stored_value(of: Option<&str>) -> Html {
    match of.filter(|text| text.chars().count() > SHORT || text.contains('\n')) {
        Some(text) => html! { <LongValue text={text.to_string()} /> },
        None => html! { <span class="value">{ value(of) }</span> },
    }
}

#[derive(PartialEq, Properties)]
struct LongValueProps {
    text: AttrValue,
}

#[component]
fn LongValue(LongValueProps { text }: &LongValueProps) -> Html {
    // While the dialog is open: what it says about copying.
    let status = use_state_eq(|| None::<&'static str>);
    let set = {
        let status = status.setter();
        Callback::from(move |next| status.set(next))
    };
    let copy = {
        let (text, set) = (text.clone(), set.clone());
        Callback::from(move |_: MouseEvent| {
            let set = set.clone();
            clipboard::copy(&text, move |is_done| {
                set.emit(Some(if is_done { say::share::COPIED } else { say::share::NOT_COPIED }));
            });
        })
    };
    let start: String = text.chars().take(SHORT).map(|c| if c == '\n' { '↵' } else { c }).collect();
    html! {
        <>
            <span class="value">{ start }if text.chars().count() > SHORT { { "…" } }</span>{ " " }
            <button type="button" class="link" onclick={set.reform(|_: MouseEvent| Some(""))}>{ say::merge::SHOW_ALL }</button>
            if let Some(status) = *status {
                <Dialog id="full-value" title={say::merge::FULL_VALUE} on_close={set.reform(|()| None)}>
                    <div class="form">
                        <textarea class="input mono" readonly=true rows="12" aria-label={say::play::VALUE} value={text.clone()} />
                        <div class="actions">
                            <button type="button" class="button" onclick={copy}>{ say::share::COPY }</button>
                            <span class="hint" role="status">{ status }</span>
                        </div>
                    </div>
                </Dialog>
            }
        </>
    }
}
