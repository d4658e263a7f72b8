//! The buttons that play, pause, step and present.

use dynamo_session::session::{Presenting, Transport};
use dynamo_session::trace::order::Way;
use yew::prelude::*;

use crate::kit::icons::Icon;
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::platform::presentation;
use crate::state::store::{Dispatch, use_dispatch};

/// The props of [`TransportButtons`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TransportButtonsProps {
    /// Whether time passes.
    pub playing: bool,
    /// Whether this is the first screen, which has no earlier step.
    pub is_first: bool,
    /// Whether Play is the suggested next click.
    pub is_main: bool,
    /// Whether it has the button that presents.
    pub can_present: bool,
}

/// Buttons for play and pause, and for one step back or forward.
#[component]
pub(crate) fn TransportButtons(props: &TransportButtonsProps) -> Html {
    let dispatch = use_dispatch();
    let (icon, name) = play_or_pause(props.playing);
    let step = |way: Way, name: &'static str, icon: &'static str| {
        let dispatch = dispatch.clone();
        let onclick = move |_| {
            let action = if presentation::is_on() { Transport::Page } else { Transport::Advance };
            dispatch.dispatch(action(way));
        };
        // Present moves the focus to the button with this class.
        let class =
            classes!("button", "is-icon", "is-quiet", (way == Way::Forward).then_some("next-step"));
        for_command(html! {
            <button type="button" {class} aria-label={name} title={name} {onclick}>{ icon_html(icon) }</button>
        })
    };
    let presenter = dispatch.clone();
    let on_exit = {
        let dispatch = dispatch.clone();
        move |_| exit(&dispatch)
    };
    html! {
        <div class={classes!("transport", props.is_first.then_some("is-first"))} role="group" aria-label="Playback controls">
            { for_command(html! {
                <button type="button" class={classes!("button", props.is_main.then_some("is-main"), "is-play")} title="Space"
                    onclick={dispatch.callback::<MouseEvent>(Transport::Toggle)}>
                    { icon }<span>{ name }</span>
                </button>
            }) }
            { step(Way::Back, "Previous step", BACK) }
            { step(Way::Forward, "Next step", FORWARD) }
            if props.can_present {
                <button type="button" class="button is-icon is-quiet present" aria-label="Present" title="Present (P)" onclick={move |_| present(&presenter)}>{ Icon::Present.html() }</button>
            }
            { tag::button("button is-quiet present-exit", "Exit", on_exit) }
        </div>
    }
}

/// The icon and the name of the button that starts or pauses playback.
pub(crate) fn play_or_pause(is_playing: bool) -> (Html, &'static str) {
    match is_playing {
        true => (icon_html(PAUSE), "Pause"),
        false => (icon_html(PLAY), "Play"),
    }
}

/// Begins to present.
pub(crate) fn present(dispatch: &Dispatch) {
    dispatch.dispatch(Presenting::Begin(presentation::presenter()));
    presentation::set(true);
}

/// Ends presenting. Leaving only its view would open a copy of the slide.
fn exit(dispatch: &Dispatch) {
    // The tour is presented as it is, which must not end a lecture that is interrupted.
    if dispatch.session().is_lecture() {
        dispatch.dispatch(Presenting::End);
    }
    presentation::set(false);
}

const PLAY: &str = "M4 2.5v11l9-5.5z";
const PAUSE: &str = "M4 3h3v10H4zM9 3h3v10H9z";
const FORWARD: &str = "M4 3l6 5-6 5zM10.5 3h2v10h-2z";
const BACK: &str = "M12 3L6 8l6 5zM5.5 3h-2v10h2z";

fn icon_html(path: &'static str) -> Html {
    html! { <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={path} /></svg> }
}
