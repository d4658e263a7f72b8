//! The header: the page's name, and buttons for lessons, examples, the laboratory, sharing and tools.

use dynamo_words as say;
use yew::prelude::*;

use super::dialogs::Open;
use crate::run::session::Action;
use crate::run::store::use_dispatch;
use crate::run::tool::Tool;

/// The props of [`Header`].
#[derive(Clone, PartialEq, Properties)]
pub struct HeaderProps {
    /// Whether there is something to undo.
    pub can_undo: bool,
    /// Whether there is something to redo.
    pub can_redo: bool,
    /// Whether the user is in free play, where undo and redo are always shown.
    pub is_free: bool,
    /// The open tool.
    pub tool: Option<Tool>,
    /// Opens a dialog.
    pub on_open: Callback<Open>,
}

/// The header.
#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let HeaderProps { can_undo, can_redo, is_free, tool, on_open } = props;
    let dispatch = use_dispatch();
    let opener = |name: &'static str, of: Tool| {
        let is_open = tool.is_some_and(|it| it == of || it.tabs().contains(&of));
        let onclick = dispatch.callback::<MouseEvent>(Action::Tool(Some(of).filter(|_| !is_open)));
        // On a phone, the list of tools has what does not fit here.
        let class = classes!("button", (of == Tool::Runs).then_some("is-wide"));
        let short = (of == Tool::Laboratory).then_some(say::tune::SHORT_NAME);
        html! {
            <button type="button" {class} aria-expanded={is_open.to_string()} {onclick}>
                if let Some(short) = short {
                    <span class="full-name">{ name }</span><span class="is-narrow" aria-hidden="true">{ short }</span>
                } else {
                    { name }
                }
            </button>
        }
    };
    let history = |name: &'static str,
                   symbol: &'static str,
                   keys: &'static str,
                   action,
                   is_possible: bool| {
        html! {
            <button type="button" class="button" title={keys} aria-label={name} disabled={!is_possible}
                onclick={dispatch.callback::<MouseEvent>(action)}>
                <span class="is-wide">{ name }</span><span class="is-narrow">{ symbol }</span>
            </button>
        }
    };
    let (name, rest) = say::page::NAME.split_once(' ').unwrap_or((say::page::NAME, ""));
    html! {
        <header class="header">
            <h1 class="brand">{ name }<span class="is-wide">{ " " }{ rest }</span></h1>
            <p class="about">{ say::top::ABOUT }</p>
            <nav class="nav">
                if *is_free || *can_undo || *can_redo {
                    { history(say::top::UNDO, "↶", say::keyboard::CTRL_Z, Action::Undo, *can_undo) }
                    { history(say::controls::REDO, "↷", say::controls::REDO_KEYS, Action::Redo, *can_redo) }
                }
                { opener(say::lesson::LESSONS, Tool::Lessons) }
                { opener(say::top::RUNS, Tool::Runs) }
                { opener(say::lab::NAME, Tool::Laboratory) }
                <button type="button" class="button is-wide" onclick={on_open.reform(|_: MouseEvent| Open::Share)}>{ say::top::SHARE }</button>
                { opener(say::top::TOOLS, Tool::All) }
            </nav>
        </header>
    }
}
