//! The root component, which chooses between the page, an embed and a printout.

mod access;
mod card;
mod clicker;
mod desk;
mod dialogs;
mod editing;
pub(crate) mod embed;
mod figures;
pub(crate) mod full;
mod gallery;
mod handout;
mod header;
mod help;
mod interruption;
mod keyboard;
mod merge;
mod notices;
mod paper;
pub(crate) mod regions;
pub(crate) mod ring;
mod sheet;
mod shell;
mod story;
mod tool_list;
mod tools;
mod traffic;

use std::rc::Rc;

use dynamo_session::session::Transport;
use yew::prelude::*;

use crate::adapters::clock::use_playback;
use crate::adapters::{address, api, history, reload, trap, upkeep};
use crate::kit::fields::submit_on_click;
use crate::kit::hooks::{find, focus_first, use_intersection, use_window_event};
use crate::kit::lock::Lock;
use crate::lesson::earlier_work::{EarlierWork, use_question};
use crate::platform::location::Form;
use crate::state::shown::use_shown;
use crate::state::store::{Dispatch, use_session};
use embed::Embed;
use full::Page;
use notices::Notices;
use paper::Paper;

/// The whole page, or the part of it that stands in a page of somebody else.
#[component]
pub(crate) fn App() -> Html {
    let (session, dispatch) = use_session(address::store);
    trap::use_script(&session.document.run);
    let pictured = session.poster().map_or_else(|| session.clone(), Rc::new);
    let shown = use_shown(&pictured);
    let form = *use_memo((), |()| Form::of_the_address());
    let is_seen = use_intersection(None);
    use_playback(session.player.is_playing() && is_seen, &dispatch);
    let lock = dispatch.lock();
    // The ring's power buttons are shapes, which only a style can disable.
    use_effect_with(lock.looks_locked, |looks_locked| {
        _ = gloo_utils::document_element()
            .toggle_attribute_with_force("data-locked", *looks_locked);
    });
    editing::use_current_editors(&dispatch);
    keyboard::use_keys(&dispatch, form);
    use_window_event("click", |click| _ = submit_on_click(click));
    history::use_history(&session, &dispatch);
    reload::use_reload(&session, &dispatch);
    upkeep::use_import(&dispatch);
    upkeep::use_freed_room(&dispatch);
    upkeep::use_persistence(&session, &dispatch);
    api::use_scripts(&dispatch, crate::views::diagram);
    use_early_press(&dispatch);
    clicker::use_lecture(&session, &dispatch);
    let narration = access::use_access(&session, &shown);
    let question = use_question(&session, &dispatch);
    let body = match form {
        Form::Page => html! { <Page session={session.clone()} shown={shown.clone()} /> },
        Form::Paper => html! { <Paper session={session.clone()} /> },
        Form::Embed => {
            html! { <Embed session={session.clone()} {pictured} shown={shown.clone()} /> }
        }
    };
    html! {
        <ContextProvider<Dispatch> context={dispatch}>
            if let Some(question) = question { <EarlierWork {question} can_leave={form == Form::Page} /> }
            <ContextProvider<Lock> context={lock}>{ body }</ContextProvider<Lock>>
            if form == Form::Paper { <Notices notice={session.notice().cloned()} /> }
            { narration }
        </ContextProvider<Dispatch>>
    }
}

/// Follows up on a press while the module was loading; see `start.js`.
#[hook]
fn use_early_press(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        if find(":root[data-presses]").is_some() {
            focus_first(".next");
        } else if find(":root[data-pressed]").is_some() && dispatch.session().chapter().is_none() {
            dispatch.dispatch(Transport::Toggle);
        }
    });
}
