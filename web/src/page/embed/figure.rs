//! What an embed has as a figure in a text: autoplay, the few controls that need no bar, and the
//! error of its script.

use std::rc::Rc;

use dynamo_core::ClientId;
use dynamo_session::host::figure::ScriptError;
use dynamo_session::shown::Shown;
use yew::prelude::*;

use super::remote::Remote;
use crate::kit::hooks::{REDUCED_MOTION, media_matches, use_intersection, use_media};
use crate::kit::tag;
use crate::merge;
use crate::platform::location::parameter;
use crate::state::store::Dispatch;
use crate::state::surface::Surface;
use crate::timeline::transport::play_or_pause;

fn has_autoplay() -> bool {
    parameter("autoplay").is_some()
}

/// Follows `?autoplay` when the centre of the embed comes into view. Returns the mark of that centre.
#[hook]
pub(crate) fn use_autoplay(remote: &Rc<Remote>) -> Html {
    let centre = use_node_ref();
    let is_in_view = use_intersection(Some(centre.clone()));
    let is_still = use_media(REDUCED_MOTION);
    let remote = remote.clone();
    use_effect_with(is_in_view && !is_still, move |is_due| {
        // An iframe that was out of view may hear of its return before it hears of a new preference.
        if *is_due && has_autoplay() && !media_matches(REDUCED_MOTION) {
            remote.autoplay();
        }
    });
    html! { <div class="embed-centre" ref={centre} /> }
}

/// Merge for `?merge`, and Pause unless the time bar has it.
pub(crate) fn corner(
    remote: &Rc<Remote>,
    shown: &Shown,
    dispatch: &Dispatch,
    surface: Surface,
) -> Html {
    if surface.time_bar && !surface.merge {
        return Html::default();
    }
    let is_moving = remote.is_moving();
    // The siblings of a poster have yet to be read.
    let is_reached = shown.view.moment <= dispatch.session().playhead();
    let can_merge = surface.merge && is_reached && !is_moving;
    let merge = can_merge.then(|| merge::offer(shown, dispatch, ClientId(1), Callback::noop()));
    let can_play = is_moving || remote.is_interrupted() || has_autoplay();
    let has_toggle = can_play && !surface.time_bar;
    let (icon, name) = play_or_pause(is_moving);
    let remote = remote.clone();
    let onclick = move |_| if is_moving { remote.pause() } else { remote.play() };
    html! {
        <div class="figure-controls">
            { merge.flatten() }
            if has_toggle {
                <button type="button" class="button is-icon" aria-label={name} title={name} {onclick}>{ icon }</button>
            }
        </div>
    }
}

/// The wrong line and its remedy, in place of the figure.
pub(crate) fn script_error(error: &ScriptError, node: NodeRef) -> Html {
    html! {
        <main class="script-error" ref={node}>
            <h1>{ "This figure cannot be shown" }</h1>
            <pre translate="no">{ &error.line }</pre>
            <p role="alert">{ tag::with_code(&error.message) }</p>
        </main>
    }
}
