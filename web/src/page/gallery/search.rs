//! The search in Lessons: its field, and what it has found.

mod hit;

use std::rc::Rc;

use dynamo_session::course::search::{self, Correction, Found, Index, SearchEntry};
use dynamo_sim::english;
use itertools::Itertools;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::adapters::article;
use crate::kit::fields::on_type;
use crate::kit::hooks::focus_first;
use crate::kit::tag;
use crate::platform::manual;
use crate::state::store::use_dispatch;

/// Limits the work for each keystroke.
const MOST_CHARACTERS: usize = 100;

/// The parts of the search.
pub(crate) struct Search {
    pub field: Html,
    /// What takes the place of the topics while something is typed.
    pub results: Option<Html>,
}

#[hook]
pub(crate) fn use_search() -> Search {
    let dispatch = use_dispatch();
    let typed = use_state_eq(String::new);
    let query: String = typed.chars().take(MOST_CHARACTERS).collect();
    let found = use_found(&query);
    let mut status = Option::as_ref(&found).map(status).unwrap_or_default();
    if query.len() < typed.len() {
        status = format!("Searched for the first {MOST_CHARACTERS} characters. {status}");
    }
    let results = Option::as_ref(&found).map(|found| {
        let rows: Html = found.hits.iter().map(|hit| hit::row(&dispatch, hit)).collect();
        html! { <div class="hits">{ tag::hint(status.clone()) }<ul class="plain">{ rows }</ul></div> }
    });
    Search { field: field(&typed, status), results }
}

/// What the search finds, if a word is typed.
#[hook]
fn use_found(typed: &str) -> Rc<Option<Found>> {
    let is_searching = search::has_words(typed);
    // Most visitors never search, so nothing is parsed or fetched before the first letter.
    let has_begun = use_mut_ref(|| false);
    *has_begun.borrow_mut() |= is_searching;
    let sections = use_article(is_searching);
    let index = use_memo((*has_begun.borrow(), sections.len()), |(has_begun, _)| {
        has_begun.then(|| Index::new(&sections))
    });
    use_memo((typed.to_string(), sections.len()), |(typed, _)| {
        let index = Option::as_ref(&index).filter(|_| is_searching)?;
        Some(index.find(typed))
    })
}

/// How many hits there are, and what became of the words that the site does not have.
fn status(found: &Found) -> String {
    let mut sentences = Vec::new();
    for Correction { typed, meant } in &found.corrections {
        sentences.push(format!("Searched for “{meant}” instead of “{typed}”."));
    }
    let missing = found.missing.iter().map(|word| format!("“{word}”")).collect_vec();
    if !missing.is_empty() {
        sentences.push(format!("Nothing found for {}.", english::alternatives(&missing)));
    }
    let scope = if missing.is_empty() { "" } else { " for the rest" };
    sentences.push(match found.hits.len() {
        0 => "Try another word, or browse the glossary.".into(),

        search::MOST_HITS => format!("The best {} results{scope}.", search::MOST_HITS),
        count => format!("{}{scope}.", english::counted(count, "result")),
    });
    sentences.join(" ")
}

/// The sections of the article, once they have arrived. After a failure, the next search tries again.
#[hook]
fn use_article(is_searching: bool) -> UseStateHandle<Vec<SearchEntry>> {
    let sections = use_state_eq(Vec::new);
    let arrived = sections.setter();
    let should_fetch = is_searching && sections.is_empty() && manual::has_article();
    use_effect_with(should_fetch, move |should_fetch| {
        if *should_fetch {
            spawn_local(async move { arrived.set(article::sections().await) });
        }
    });
    sections
}

fn field(typed: &UseStateHandle<String>, status: String) -> Html {
    let changed = typed.setter();
    // Enter also puts away a phone's keyboard, which covers the hits.
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        if event.key() == "Enter" && focus_first(".hit") {
            event.prevent_default();
        }
    });
    html! {
        <div class="search" role="search">
            <input id="search" class="input" type="search" aria-label="Find a term" placeholder="Find a term, or ask a question"
                autocomplete="off" autocapitalize="none" autocorrect="off" value={String::clone(typed)}
                oninput={on_type(move |text| changed.set(text))} {onkeydown} />
            <span class="hidden" role="status">{ status }</span>
        </div>
    }
}
