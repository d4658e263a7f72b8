//! Details of a key: its position, its preference list, and its puts.

use crate::kit::tag;
use crate::kit::text::{fact, list as commas, text, woven};
use crate::parts::node;
use crate::state::store::Dispatch;
use dynamo_core::Key;
use dynamo_session::session::Select;
use dynamo_session::shown::Shown;
use dynamo_words as say;
use yew::prelude::*;

use crate::panels::operations::operation;

/// How many puts are listed.
const MOST: usize = 20;

pub fn inspect(shown: &Shown, dispatch: &Dispatch, key: &Key) -> Html {
    let position = shown.view.ring.position(key);
    let on_ring = match shown.view.ring.number(position) {
        Some(number) => number.to_string(),
        None => format!("{:08x}…", position.0 >> 96),
    };
    let hash = (!shown.view.ring.is_key_placed(key)).then(|| format!("MD5 {:032x}", position.0));
    let list = shown.view.ring.preference(key, shown.view.founding.n());
    let puts: Vec<_> = shown.puts(key).rev().take(MOST).collect();
    let in_focus = shown.focus.as_ref() == Some(key);
    let focus = {
        let (dispatch, key) = (dispatch.clone(), key.clone());
        Callback::from(move |_: MouseEvent| dispatch.dispatch(Select::Focus(key.clone())))
    };
    html! {
        <>
            <div class="inspector-head">
                <h2>{ woven(
                    [html! { <span class="value">{ text(key.as_str()) }</span> }],
                    |[key]| say::key_card::title(key),
                ) }</h2>
                if in_focus { <span class="pill">{ say::key_card::IN_FOCUS }</span> }
                else { { tag::button("button is-small", say::key_card::FOCUS, focus) } }
            </div>
            <dl class="facts">
                { fact(say::key_card::POSITION, html! { <code class="dot" title={hash}>{ on_ring }</code> }) }
                { fact(say::key_card::PARTITION, html! { shown.view.ring.partition_of(position).0.to_string() }) }
            </dl>
            <section>
                { tag::heading(say::key_card::PREFERENCE_LIST) }
                { tag::hint(say::key_card::walk(list.primaries().len())) }
                <p>{ commas(list.primaries().iter().chain(list.others()).map(|id| node(dispatch, *id)).collect()) }</p>
            </section>
            <section>
                { tag::heading(say::key_card::PUTS) }
                if puts.is_empty() { { tag::hint(say::key_card::NEVER_WRITTEN) } }
                <ul class="plain">
                    { for puts.into_iter().map(|put| html! {
                        <li key={put.started.request.to_string()}>{ operation(shown, dispatch, put) }</li>
                    }) }
                </ul>
            </section>
        </>
    }
}
