//! The dialogs of the page.

use std::rc::Rc;

use yew::prelude::*;

use super::help::Help;
use crate::panels::run_text::RunText;
use crate::panels::share::Share;
use crate::run::session::Session;
use crate::timeline::diagram;

/// A dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Open {
    /// Links, files and exports.
    Share,
    /// The script.
    Text,
    /// The help.
    Help,
}

/// The open dialog, if any.
pub fn dialog(
    session: &Rc<Session>,
    open: &UseStateHandle<Option<Open>>,
    draft: UseStateHandle<Option<String>>,
) -> Html {
    let on_close = {
        let open = open.setter();
        Callback::from(move |()| open.set(None))
    };
    match **open {
        None => html! {},
        Some(Open::Share) => {
            html! { <Share session={session.clone()} diagram={diagram::picture as fn() -> _} {on_close} /> }
        }
        Some(Open::Text) => {
            let lesson = session.document.lesson().and_then(|study| study.text.as_deref());
            let run = || session.document.run.get().script().to_string();
            let script = lesson.map_or_else(run, String::from);
            html! { <RunText {script} {draft} {on_close} /> }
        }
        Some(Open::Help) => html! { <Help {on_close} /> },
    }
}
