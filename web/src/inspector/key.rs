//! Details of a key: its position, its preference list, and its puts.

use dynamo_analysis::letters::Letters;
use dynamo_core::Key;
use dynamo_explain::phrases::Tone;
use dynamo_session::session::Select;
use dynamo_session::shown::Shown;
use dynamo_session::words::text;
use yew::prelude::*;

use super::layout::{facts, section, tile, tiles, title};
use super::operations::history;
use crate::kit::tag;
use crate::kit::text::{fact, list as commas};
use crate::parts::node;
use crate::state::store::Dispatch;

/// How many puts are listed.
const MOST: usize = 20;

pub(crate) fn inspect(shown: &Shown, dispatch: &Dispatch, key: &Key) -> Html {
    let position = shown.view.ring.position(key);
    let on_ring = match shown.view.ring.number(position) {
        Some(number) => number.to_string(),
        None => format!("{:08x}…", position.0 >> 96),
    };
    let hash = (!shown.view.ring.is_key_placed(key)).then(|| format!("MD5 {:032x}", position.0));
    let list = shown.view.ring.preference(key, shown.view.founding.n());
    let puts: Vec<_> = shown.puts(key).collect();
    let copies = shown.run.copies(&shown.view, key);
    let remark = match Letters::of(&shown.view, Some(key)).versions(&copies.latest).len() {
        0 if !copies.abandoned.is_empty() => "is stored only on a removed node".into(),
        0 => "is stored on no node".into(),
        1 => "has one current version".into(),
        count => format!("has {count} siblings"),
    };
    let replicas = list.primaries().iter().map(|id| {
        match shown.view.nodes.get(id).is_some_and(|node| node.is_up()) {
            true if copies.lack(*id).is_some_and(|lack| !lack.is_on_its_way) => {
                tile(dispatch, *id, "behind", Tone::Unknown)
            }
            true => tile(dispatch, *id, "up", Tone::Good),
            false => tile(dispatch, *id, "down", Tone::Bad),
        }
    });
    let mut placement = vec![
        fact("Position", html! { <code class="dot" title={hash}>{ on_ring }</code> }),
        fact("Partition", shown.view.ring.partition_of(position).0.to_string().into()),
    ];
    if !list.others().is_empty() {
        let others = list.others().iter().map(|id| node(dispatch, *id));
        placement.push(fact("Fallbacks", commas(others.collect())));
    }
    let focus = (shown.focus.as_ref() != Some(key)).then(|| {
        let onclick = dispatch.callback::<MouseEvent>(Select::Focus(key.clone()));
        tag::button("button", "Show its versions", onclick)
    });
    let name = text(key.as_str());
    Html::from_iter([
        title(format!("Key {name}"), &name, remark.into()),
        focus.unwrap_or_default(),
        section(
            "Preference list",
            vec![tiles(replicas.collect()), tag::fold("Position and fallbacks", facts(placement))],
        ),
        section(
            "Puts, newest first",
            history(shown, dispatch, &puts, MOST, |started| {
                format!("by {}", started.request.client)
            }),
        ),
    ])
}
