//! The head of an embed: its title, its description and a few buttons.

use std::rc::Rc;

use dynamo_session::session::Session;
use yew::prelude::*;

use crate::lesson::score::Credit;
use crate::platform::frame::text_option;
use crate::state::surface::Surface;

/// What the author has written in the fragment of the address.
pub(crate) struct Authored {
    pub heading: Option<String>,
    pub description: Option<String>,
    pub view: Option<String>,
}

/// A lesson rewrites the URL at each step, so it is read once. It does not apply to the next lesson.
#[hook]
pub(crate) fn use_authored(session: &Session) -> Rc<Authored> {
    let lesson = session.document.study().map(|study| study.id.clone());
    use_memo(lesson.ok_or(session.document.opened), |_| Authored {
        heading: text_option("heading"),
        description: text_option("description"),
        view: text_option("view"),
    })
}

/// The author's heading, or else the name of what is open. A figure has no title by itself.
pub(crate) fn title(session: &Session, surface: Surface, authored: &Authored) -> Option<String> {
    if authored.heading.is_some() || !surface.time_bar {
        return authored.heading.clone();
    }
    let title = if let Some(study) = session.document.followed_lesson() {
        study.lesson.title.as_str()
    } else if let Some(chapter) = session.chapter() {
        chapter.row().heading
    } else if let Some(title) = session.document.tree.trunk().title() {
        title
    } else if surface.commands && session.is_own() {
        "Try it yourself"
    } else {
        ""
    };
    (!title.is_empty()).then(|| title.into())
}

/// From any step, the full page would show the solutions at no cost.
pub(crate) fn has_points_at_stake(session: &Session, credit: Credit) -> bool {
    let Some(study) = session.document.study() else { return false };
    if study.preview_end.is_some() {
        return true;
    }
    credit == Credit::Reported
        && !study.tasks.is_empty()
        && !session.results(study).is_complete(study)
}

/// Whether the student has a score that the full page would not know of.
pub(crate) fn has_private_score(session: &Session, credit: Credit) -> bool {
    let Some(study) = session.document.study() else { return false };
    credit == Credit::Private && session.results(study).has_work()
}

/// The head, unless it would be empty.
pub(crate) fn head(
    title: Option<String>,
    description: Option<&str>,
    buttons: Option<Html>,
) -> Html {
    let is_untitled = title.is_none() && description.is_none();
    if is_untitled && buttons.is_none() {
        return Html::default();
    }
    html! {
        <header class={classes!("embed-head", is_untitled.then_some("is-untitled"))}>
            <h1 class={if title.is_some() { "title" } else { "hidden" }}>{ title.as_deref().unwrap_or("Dynamo Playground") }</h1>
            { buttons.unwrap_or_default() }
            if let Some(description) = description { <p class="embed-description" tabindex="0">{ description }</p> }
        </header>
    }
}
