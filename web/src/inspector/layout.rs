//! The parts that all inspectors are made of.

use dynamo_analysis::pick::Pick;
use dynamo_core::NodeId;
use dynamo_explain::phrases::Tone;
use dynamo_session::session::Select;
use yew::prelude::*;

use crate::kit::tag;
use crate::parts::node_name;
use crate::state::store::Dispatch;

/// The title line: a name, and a remark that continues it. Screen readers hear `label` as the name.
pub(crate) fn title(label: String, name: &str, remark: Html) -> Html {
    html! {
        <div class="inspector-head">
            <h2 tabindex="-1" aria-label={label}>{ name }</h2>{ " " }<span>{ remark }</span>
        </div>
    }
}

/// Rows below a heading. Without rows, it takes no room.
pub(crate) fn section(heading: &str, rows: Vec<Html>) -> Html {
    html! { if !rows.is_empty() { <section>{ tag::heading(heading) }{ list(rows) }</section> } }
}

/// Rows, one below the other.
pub(crate) fn list(rows: Vec<Html>) -> Html {
    html! { <ul class="plain">{ for rows.into_iter().map(|row| html! { <li>{ row }</li> }) }</ul> }
}

/// Terms with their descriptions.
pub(crate) fn facts(all: Vec<Html>) -> Html {
    html! { <dl class="facts">{ all }</dl> }
}

/// A key, and beside it what there is of that key.
pub(crate) fn slot(key: Html, content: Html) -> Html {
    html! { <div class="slot">{ key }{ content }</div> }
}

/// What the simulator knows and the node does not.
pub(crate) fn discrepancy(text: Html) -> Html {
    html! { <p class="differs">{ text }</p> }
}

/// A small tile that selects a node, with a word about it. Only trouble has a colour.
pub(crate) fn tile(dispatch: &Dispatch, node: NodeId, word: &str, tone: Tone) -> Html {
    let class = match tone {
        Tone::Good => "peer",
        Tone::Unknown => "peer is-warn",
        Tone::Bad => "peer is-bad",
    };
    let content = html! { <><b>{ node_name(dispatch, node) }</b>{ " " }{ word }</> };
    tag::button(
        class,
        content,
        dispatch.callback::<MouseEvent>(Select::Pick(Some(Pick::Node(node)))),
    )
}

/// Tiles, side by side.
pub(crate) fn tiles(all: Vec<Html>) -> Html {
    html! { <div class="peers">{ all }</div> }
}
