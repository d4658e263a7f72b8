//! The drawing of a key's quorums: its replicas, between a bracket for a put and one for a get.

mod meeting;

use std::fmt::Write;

use dynamo_analysis::account::{Account, Attempt, Contact};
use dynamo_analysis::replicas::{ReplicaRow, rows};
use dynamo_core::ring::Replica;
use dynamo_core::{Key, RequestId};
use dynamo_scene::palette::hue;
use dynamo_session::shown::Shown;
use itertools::Itertools;
use yew::prelude::*;

use crate::parts::version;
use meeting::{Meeting, Side};

/// A node shows this many of its siblings.
const MOST_VERSIONS: usize = 3;
/// The style sheet has widths for groups of up to this many nodes. Larger ones wrap.
const WIDEST: usize = 5;

/// The nodes that confirmed the key's latest put, and those that replied to the latest get after it.
/// A dashed bracket is the worst case, for a request that has not happened with these settings.
pub(crate) fn drawing(shown: &Shown, has_verdict: bool) -> Html {
    let Some(key) = shown.form_key() else { return Html::default() };
    let (run, view) = (shown.run.get(), &shown.view);
    let meeting = Meeting::of(&run, view, &key);
    let (sum, verdict) = meeting.verdict(&run, view, &key);
    let Meeting { nodes, put, get } = &meeting;
    let (_, r, w) = view.settings.quorum.into();
    let labels = [label(put, 'W', w, "put", "confirmed"), label(get, 'R', r, "get", "replied to")];

    // Nodes are grouped by their quorums, so that each bracket is one piece.
    let (only_put, both, only_get, neither) =
        ((true, false), (true, true), (false, true), (false, false));
    let order = match nodes.iter().any(|it| put.has(it.node) && get.has(it.node)) {
        true => [only_put, both, only_get, neither],
        false => [only_put, neither, only_get, both],
    };
    let colour = put.request.and_then(|it| shown.version(&key, it)).map(hue);
    let bracket = |name: &'static str, side: &Side, colour: Option<&'static str>| {
        let worst = side.request.is_none().then_some("is-worst");
        html! { <div class={classes!("quorum-bracket", name, colour, worst)} /> }
    };
    let rows = rows(view, &key);
    let account = get.request.and_then(|get| Account::of(run.trace(), view, get));
    let replies = account.as_ref().and_then(Account::decisive).map(Attempt::responders);
    let replies = replies.unwrap_or_default();
    let (mut groups, mut text, mut align) = (Vec::new(), String::new(), "");
    for (has_put, has_get) in order {
        let is_member = |it: &&Replica| (put.has(it.node), get.has(it.node)) == (has_put, has_get);
        let mut members = Vec::new();
        for replica in nodes.iter().filter(is_member) {
            let row = rows.iter().find(|it| it.node == replica.node);
            let reply =
                replies.iter().copied().find(|contact| contact.replica.node == replica.node);
            members.push(node(shown, &key, *replica, row, reply, &mut text));
        }
        if members.is_empty() {
            continue;
        }
        // The get's label is at the edge that its bracket reaches.
        align = match align {
            _ if has_get && groups.is_empty() => "is-left",
            "is-left" => align,
            _ if has_get => "is-right",
            _ => "",
        };
        let size = format!("of-{}", members.len().min(WIDEST));
        let sides = [has_put.then_some("has-put"), has_get.then_some("has-get")];
        groups.push(html! {
            <div class={classes!("quorum-group", size, sides[0], sides[1])}>
                { bracket("is-put", put, colour) }
                <div class="quorum-nodes">{ for members }</div>
                { bracket("is-get", get, None) }
            </div>
        });
    }
    for (label, side) in labels.iter().zip([put, get]) {
        let _ =
            write!(text, "{label}: {}. ", side.nodes.iter().map(|it| view.name(*it)).join(", "));
    }
    let [put_label, get_label] = labels;
    html! {
        <div class="quorums">
            <div class="quorum-drawing" role="img" aria-label={text}>
                <b>{ put_label }</b>
                <div class="quorum-groups">{ for groups }</div>
                <b class={classes!("quorum-get", align)}>{ get_label }</b>
            </div>
            if has_verdict { <p class="quorum-verdict"><b>{ sum }</b>{ verdict }</p> }
        </div>
    }
}

fn label(side: &Side, name: char, needed: u8, verb: &str, responded: &str) -> String {
    match (side.request, side.nodes.len()) {
        (None, _) => format!("Worst case: a {verb} waits for {name} = {needed}"),
        (_, count) if let Some(setback) = side.setback => {
            format!("The {verb} {setback}: {count} of {name} = {needed} counted")
        }
        (_, count) if count == usize::from(needed) => {
            format!("{name} = {needed} {responded} the {verb}")
        }
        (_, count) => format!("{count} {responded} the {verb} ({name} = {needed})"),
    }
}

/// One node with the versions that it holds, after those of its `reply` if it has been repaired
/// since. The same is added to `text` in words.
fn node(
    shown: &Shown,
    key: &Key,
    replica: Replica,
    row: Option<&ReplicaRow>,
    reply: Option<&Contact>,
    text: &mut String,
) -> Html {
    let name = shown.view.name(replica.node);
    let is_down = !shown.view.nodes.get(&replica.node).is_some_and(|it| it.is_up());
    let owner = replica.hint().map(|it| format!("for {}", shown.view.name(it)));
    let versions = row.map_or(&[][..], |it| &it.versions);
    let letters = versions.iter().map(|it| shown.names().version(it.put, it.number)).join(", ");
    let _ = write!(
        text,
        "{name}{}{} holds {}. ",
        owner.as_ref().map_or(String::new(), |it| format!(", a fallback {it},")),
        if is_down { " is down and" } else { "" },
        if letters.is_empty() { "nothing" } else { &letters },
    );
    let is_held = |put: &RequestId| versions.iter().any(|version| version.put == *put);
    let outdated = reply.map(|contact| &contact.returned).filter(|puts| !puts.iter().all(is_held));
    let answered = outdated.map(|puts| {
        let name = |put: &RequestId| shown.version_name(key, *put);
        let _ = write!(text, "It replied with {}. ", puts.iter().filter_map(name).join(", "));
        html! { <>{ for puts.iter().take(MOST_VERSIONS).map(|put| version(shown, key, *put)) }{ "→" }</> }
    });
    let class = classes!(
        "quorum-node",
        is_down.then_some("is-down"),
        owner.as_ref().map(|_| "is-fallback")
    );
    let older = versions.len().saturating_sub(MOST_VERSIONS);
    html! {
        <div {class}>
            <b>{ name }</b>
            { answered }
            if older > 0 { <span>{ format!("+{older}") }</span> }
            { for versions[older..].iter().map(|it| version(shown, key, it.put)) }
            if let Some(owner) = owner { <small>{ owner }</small> }
            if is_down { <small>{ "down" }</small> }
        </div>
    }
}
