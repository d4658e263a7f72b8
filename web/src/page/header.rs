//! The header: the logo, undo and redo, and the navigation.

use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Navigate, Select, Touring};
use dynamo_session::tool::Tool;
use yew::prelude::*;

use crate::cluster::modes::Modes;
use crate::kit::icons::Icon;
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::platform::{progress, skip};
use crate::state::store::use_dispatch;
use dynamo_session::overlays::DialogKind;

pub(crate) const FREE_PLAY: &str = "Free play";

/// The props of [`Header`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct HeaderProps {
    /// Whether there is something to undo.
    pub can_undo: bool,
    /// Whether there is something to redo.
    pub can_redo: bool,
    /// Whether the run has the controls of free play, with which undo and redo are always shown.
    pub has_controls: bool,
    /// Whether the user's own run is open.
    pub is_own: bool,
    /// Whether the tour is open.
    pub is_tour: bool,
    /// The name of the document that is open for editing.
    pub editing: Option<String>,
    /// Whether an explanation, a replay or the advice is open. Menu would close it, so Share leaves
    /// Menu.
    pub has_finding: bool,
    /// The open tool.
    pub tool: Option<Tool>,
    /// The mode of free play, if its menu takes the place of the title.
    pub mode_menu: Option<Topic>,
    /// Where the skip links lead.
    pub skips: Vec<skip::Target>,
    /// Opens a dialog.
    pub on_open: Callback<DialogKind>,
}

/// Closes the open tool, and returns to the user's own run.
#[hook]
pub(crate) fn use_free_play() -> Callback<MouseEvent> {
    let dispatch = use_dispatch();
    Callback::from(move |_| {
        let session = dispatch.session();
        if session.document.study().is_some() || session.chapter().is_some() {
            progress::leave();
        }
        dispatch.dispatch(Navigate::FreePlay);
    })
}

/// The header. On a phone, the menu has the entries of class `is-wide`.
#[component]
pub(crate) fn Header(props: &HeaderProps) -> Html {
    let HeaderProps {
        can_undo, can_redo, has_controls, is_own, is_tour, tool, skips, on_open, ..
    } = props;
    let dispatch = use_dispatch();
    let free_play = use_free_play();
    // The tool whose entry is marked as current. Without one, that is Tour or Free play.
    let current_tool = match tool {
        Some(Tool::Advice | Tool::Laboratory) => Some(Tool::All),
        Some(tool) if tool.is_gallery() => Some(Tool::Lessons),
        _ => (!has_controls && !is_tour).then_some(Tool::Lessons),
    };
    let opener = |name: Html, of: Tool| {
        let is_open = tool.is_some_and(|open| open == of || open.tabs().contains(&of));
        let current = (current_tool == Some(of)).then_some("page");
        let onclick = dispatch.callback::<MouseEvent>(Select::Tool((!is_open).then_some(of)));
        html! {
            <button type="button" class="nav-item" aria-current={current}
                aria-expanded={is_open.to_string()} {onclick}>{ name }</button>
        }
    };
    let history = |name: &'static str, icon: Icon, keys: &str, action, is_possible: bool| {
        for_command(html! {
            <button type="button" class="button is-quiet is-icon" title={format!("{name} ({keys})")} aria-label={name}
                disabled={!is_possible} onclick={dispatch.callback::<MouseEvent>(action)}>{ icon.html() }</button>
        })
    };
    let (name, rest) = "Dynamo Playground".split_once(' ').unwrap_or(("Dynamo Playground", ""));
    let tools = html! { <><span class="is-wide">{ "Tools" }</span><span class="is-narrow">{ "Menu" }</span></> };
    let share_class = if props.has_finding { "nav-item" } else { "nav-item is-wide" };
    html! {
        <header class="header">
            { skip::links(skips) }
            <h1 class="brand">
                <svg class="logo" viewBox="0 0 22 22" aria-hidden="true">
                    <circle cx="11" cy="11" r="8" />
                    <circle class="v0" cx="11" cy="3.5" r="3.5" />
                    <circle class="v1" cx="17.5" cy="15" r="3.5" />
                    <circle class="v2" cx="4.5" cy="15" r="3.5" />
                </svg>
                <span class={props.mode_menu.map(|_| "hidden")}>{ name }<span class="is-wide">{ " " }{ rest }</span></span>
            </h1>
            if let Some(topic) = props.mode_menu { <Modes {topic} is_menu=true /> }
            if let Some(name) = props.editing.clone().filter(|_| !tool.is_some_and(Tool::is_full_width)) {
                <p class="editing" title={name.clone()}><span>{ "Editing" }</span>{ " " }<b>{ name }</b></p>
            }
            if *has_controls || *can_undo || *can_redo {
                <div class="history">
                    { history("Undo", Icon::Undo, "Ctrl Z", Action::Undo, *can_undo) }
                    { history("Redo", Icon::Redo, "Ctrl Shift Z", Action::Redo, *can_redo) }
                </div>
            }
            <nav class={classes!("nav", props.has_finding.then_some("has-finding"))}>
                <button type="button" class="nav-item is-wide" aria-current={(current_tool.is_none() && *is_tour).then_some("page")} onclick={dispatch.callback::<MouseEvent>(Touring::Return)}>{ "Tour" }</button>
                <button type="button" class="nav-item is-wide" aria-current={(current_tool.is_none() && *is_own).then_some("page")} onclick={free_play}>{ FREE_PLAY }</button>
                { opener("Lessons".into(), Tool::Lessons) }
                { tag::button(share_class, "Share", on_open.reform(|_: MouseEvent| DialogKind::Share)) }
                { opener(tools, Tool::All) }
            </nav>
        </header>
    }
}
