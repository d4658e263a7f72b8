//! The tab Lessons: the search, the reader's progress, and a card for each topic.

use dynamo_session::course::progress::{Progress, lessons};
use dynamo_session::course::topics::topics;
use dynamo_session::document::route;
use dynamo_session::tour::chapter::Chapter;
use yew::prelude::*;

use super::reset::use_reset_button;
use super::search::use_search;
use super::topic::Cards;
use super::work::{CREATE, create_lesson};
use crate::kit::hooks::use_window_event;
use crate::kit::tag;
use crate::lesson::onward;
use crate::platform::{location, manual, progress};
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;

const ABOUT: &str = "Five-minute lessons on Dynamo, the key-value store that Amazon described in 2007. DynamoDB is a different, later system.";
const PAPER: &str = "https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf";

/// The props of [`Lessons`].
#[derive(PartialEq, Properties)]
pub(crate) struct LessonsProps {
    /// Opens the lesson editor.
    pub on_edit: Callback<MouseEvent>,
}

/// The course, by topic.
#[component]
pub(crate) fn Lessons(props: &LessonsProps) -> Html {
    let dispatch = &use_dispatch();
    let search = use_search();
    let are_examples_unfolded = use_were_examples_requested();
    let forget = use_reset_button(dispatch);
    let surface = Surface::of(&dispatch.session());
    let progress = &progress::read();
    let cards = Cards { dispatch, progress, are_examples_unfolded };
    let create = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| create_lesson(&dispatch))
    };
    let is_searching = search.results.is_some();
    html! {
        <div class={classes!("gallery", "contents", is_searching.then_some("is-searching"))}>
            <div class="gallery-head">
                if surface.search { { search.field } }
                <p class="contents-links">
                    if let Some(article) = manual::article("") { { article }{ " · " } }
                    <a href={PAPER} target="_blank" rel="noopener noreferrer">{ "The paper (PDF)" }</a>
                </p>
                { continuation(dispatch, progress) }
            </div>
            // It keeps its slot while it is empty, or Yew would mount the field above it again.
            { search.results.unwrap_or_default() }
            // A search only hides the cards, so that they keep their pictures and folds.
            { for topics().iter().map(|topic| cards.card(topic)) }
            { tag::hint(ABOUT) }
            <div class="actions">
                if surface.navigation { { tag::button("button is-small", CREATE, create) } }
                { tag::button("button is-small", "Edit lesson", props.on_edit.clone()) }
                // An embed has no progress of its own, and its results belong to its host.
                if surface.stores { { forget } }
                <a class="link" href="?print" target="_blank" rel="noopener">{ "For teachers: handouts, SCORM packages, embeds" }</a>
            </div>
        </div>
    }
}

/// Whether the address has asked for the examples since the lessons were first opened.
#[hook]
fn use_were_examples_requested() -> bool {
    let is_asked = || route::part(&location::hash(), "page") == Some("examples");
    let was_asked = use_state_eq(is_asked);
    let asked = was_asked.setter();
    use_window_event("popstate", move |_| {
        if is_asked() {
            asked.set(true);
        }
    });
    *was_asked
}

/// The progress, and the button that continues.
fn continuation(dispatch: &Dispatch, progress: &Progress) -> Html {
    let lessons = lessons();
    let done = lessons.iter().filter(|entry| progress.is_done(&entry.name)).count();
    let chapters = Chapter::all().count();
    let finished = Chapter::all().filter(|chapter| progress.has_finished(*chapter)).count();
    let verb = if progress.has_begun() { "Continue" } else { "Start" };
    html! {
        <>
            <div class="contents-progress">
                <p>{ format!("{finished} of {chapters} chapters and {done} of {} lessons completed", lessons.len()) }</p>
                <progress max={(chapters + lessons.len()).to_string()} value={(finished + done).to_string()} aria-hidden="true" />
            </div>
            if let Some(next) = progress.next() {
                { tag::button("button is-main", format!("{verb}: {}", onward::title(&next)), onward::open(dispatch, next)) }
            }
        </>
    }
}
