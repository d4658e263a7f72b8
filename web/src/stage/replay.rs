//! "What if?": the run beside its replay.

use std::rc::Rc;

use dynamo_explain::phrases::Tone;
use dynamo_session::document::replay::OpenReplay;
use dynamo_session::session::{Replaying, Session};
use dynamo_session::shown::replay::{Comparison, Side};
use dynamo_session::trace::order::Way;
use yew::prelude::*;

use super::still::Still;
use crate::kit::hooks::use_size;
use crate::kit::tag;
use crate::parts::choices::Choices;
use crate::state::store::use_dispatch;
use crate::state::surface::Surface;

/// Two rings need this many pixels.
const SIDE_BY_SIDE: f64 = 640.0;

/// The open replay.
pub(crate) fn comparison(session: &Rc<Session>) -> Html {
    session.overlays.replay().cloned().map(|open| html! { <Replay {open} /> }).unwrap_or_default()
}

#[derive(PartialEq, Properties)]
struct ReplayProps {
    open: OpenReplay,
}

#[component]
fn Replay(ReplayProps { open }: &ReplayProps) -> Html {
    let (dispatch, node) = (use_dispatch(), use_node_ref());
    let (width, _) = use_size(&node);
    // With room for one ring, the replay is the news.
    let chosen = use_state_eq(|| 1);
    let comparison = use_memo(open.clone(), |_| Comparison::of(&dispatch.session()));
    let exit = |class, name: &str, action: Replaying| {
        tag::button(class, name, dispatch.callback::<MouseEvent>(action))
    };
    let (heading, body) = match &*comparison {
        None => (Html::from("Replaying…"), Html::default()),
        Some(Comparison { heading, label, sentence, note, sides, neighbours, .. }) => {
            let is_narrow = width < SIDE_BY_SIDE;
            let side = |(index, side): (usize, &Side)| {
                let (is_chosen, chosen) = (*chosen == index, chosen.setter());
                let onclick = is_narrow.then(|| Callback::from(move |_| chosen.set(index)));
                run(side, onclick, is_chosen)
            };
            let turn = |name: &str, way, is_possible: bool| {
                let onclick = dispatch.callback::<MouseEvent>(Replaying::Turn(way));
                html! { <button type="button" class="button" aria-disabled={(!is_possible).then_some("true")} {onclick}>{ name }</button> }
            };
            let body = html! {
                <>
                    <div class={classes!("replay-runs", is_narrow.then_some("is-narrow"))}>{ for sides.iter().enumerate().map(side) }</div>
                    <div class="replay-foot">
                        { turn("Previous", Way::Back, neighbours[0]) }
                        <div><p data-say="text">{ sentence }</p>{ note.as_ref().map(tag::hint) }</div>
                        { turn("Next", Way::Forward, neighbours[1]) }
                    </div>
                </>
            };
            (html! { <><b>{ heading }{ ": " }</b><bdi>{ label }</bdi></> }, body)
        }
    };
    // The menu keeps its place, and so the focus, while its own choice is being simulated.
    let request = Option::as_ref(&comparison).map_or(open.what_if().request, |it| it.request);
    let session = dispatch.session();
    let menu = match request {
        Some(request) if Surface::of(&session).commands => html! {
            <Choices {request} tree={session.document.tree.clone()} open={open.what_if().clone()} />
        },
        _ => Html::default(),
    };
    html! {
        <section class="replay" ref={node} aria-label="Replay">
            <div class="replay-head">
                <h2 tabindex="-1" data-focus="replay">{ heading }</h2>
                { menu }
                if comparison.is_some() { { exit("button", "Continue from the replay", Replaying::Adopt) } }
                { exit("button is-main", "Back to your run", Replaying::Close) }
            </div>
            { body }
        </section>
    }
}

/// A run with its name and its result. If only one ring fits, `onclick` chooses this one.
fn run(side: &Side, onclick: Option<Callback<MouseEvent>>, is_chosen: bool) -> Html {
    let result = side.result.as_ref().map(|(tone, text)| {
        let class = match tone {
            Tone::Good => "replay-result",
            Tone::Bad => "replay-result is-bad",
            Tone::Unknown => "replay-result is-warn",
        };
        html! { <span {class}>{ text }</span> }
    });
    let name = html! { <><b>{ &side.title }</b>{ " " }{ result }</> };
    let is_visible = is_chosen || onclick.is_none();
    html! {
        <>
            if onclick.is_some() {
                <button type="button" class="replay-name" aria-pressed={is_chosen.to_string()} {onclick}>{ name }</button>
            } else {
                <h3 class="replay-name">{ name }</h3>
            }
            if is_visible { <div class="replay-ring"><Still sight={side.sight.clone()} /></div> }
        </>
    }
}
