//! The search in Lessons: its field, and its hits.

use dynamo_session::address;
use dynamo_session::course::search::{self, Entry, Hit, Place, Query};
use dynamo_session::document::route::Route;
use dynamo_session::session::Navigate;
use dynamo_session::words::{capital, slug};
use wasm_bindgen_futures::spawn_local;

use crate::adapters::article;
use crate::kit::fields::on_type;
use crate::kit::hooks::focus_first;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::lesson::onward::Link;
use crate::platform::{manual, random};
use crate::state::store::{Dispatch, use_dispatch};

/// Limits the work for each keystroke. No term is longer.
const MOST_CHARACTERS: &str = "100";

/// The parts of the search.
pub struct Search {
    pub field: Html,
    /// What takes the place of the topics while something is typed.
    pub results: Option<Html>,
}

#[hook]
pub fn use_search() -> Search {
    let dispatch = use_dispatch();
    let typed = use_state_eq(String::new);
    let query = Query::new(&typed);
    // Most visitors never search, so nothing is parsed or fetched before the first letter.
    let has_begun = use_mut_ref(|| false);
    *has_begun.borrow_mut() |= !query.is_empty();
    let has_begun = *has_begun.borrow();
    let built_in = use_memo(has_begun, |has_begun| {
        has_begun.then(|| (search::glossary(), search::lessons_and_examples()))
    });
    let sections = use_article(!query.is_empty());

    let mut hits = Vec::new();
    if let Some((glossary, course)) = &*built_in
        && !query.is_empty()
    {
        let entries: Vec<&Entry> = glossary.iter().chain(&*sections).chain(course).collect();
        hits = query.find(&entries);
    }
    let status = if query.is_empty() {
        String::new()
    } else if hits.is_empty() {
        "Nothing found. Try fewer words, or browse the glossary.".into()
    } else {
        format!("{} found", hits.len())
    };
    let results = (!query.is_empty()).then(|| {
        let rows: Html = hits.iter().map(|hit| row(&dispatch, &query, hit)).collect();
        html! { <div class="hits">{ tag::hint(status.clone()) }<ul class="plain">{ rows }</ul></div> }
    });
    Search { field: field(&typed, status), results }
}

/// The sections of the article, once they have arrived. After a failure, the next search tries again.
#[hook]
fn use_article(is_searching: bool) -> UseStateHandle<Vec<Entry>> {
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
            <input id="search" class="input" type="search" aria-label="Find a term" placeholder="Find a term, such as “virtual nodes”"
                maxlength={MOST_CHARACTERS} autocomplete="off" autocapitalize="none" autocorrect="off" value={String::clone(typed)}
                oninput={on_type(move |text| changed.set(text))} {onkeydown} />
            <span class="hidden" role="status">{ status }</span>
        </div>
    }
}

fn row(dispatch: &Dispatch, query: &Query, Hit { entry, passage }: &Hit) -> Html {
    let source = match &entry.place {
        Place::Term => "Glossary".into(),
        Place::Article(_) => "Article".into(),
        Place::Lesson { number, step, .. } => format!("Lesson {number}, step {}", step + 1),
        Place::Example(_) => "Example".into(),
    };
    let highlight = |word: &str| match query.count_in(word) {
        0 => Html::from(word),
        _ => html! { <strong>{ word }</strong> },
    };
    let quoted: Html = passage.split_inclusive(' ').map(highlight).collect();
    let content = html! {
        <><small>{ source }</small>{ " " }<b>{ capital(&entry.title) }</b>{ " " }<span>{ quoted }</span></>
    };
    let link = match &entry.place {
        Place::Article(id) => manual::article_link("hit", &passage_in(id, passage), content),
        Place::Term => {
            looking_up(dispatch, Route::Term(slug(&entry.title))).draw("hit", None, content)
        }
        Place::Lesson { name, step, .. } => {
            looking_up(dispatch, Route::Lesson(name.clone(), *step)).draw("hit", None, content)
        }
        Place::Example(example) => {
            let play = dispatch.callback(Navigate::PlayExample(*example));
            Link::new(&Route::Example(*example, None), play).draw("hit", None, content)
        }
    };
    html! { <li>{ link }</li> }
}

/// The fragment that highlights a passage of the article. Older browsers go to its section.
fn passage_in(section: &str, passage: &str) -> String {
    // A hyphen has a meaning of its own in a text fragment.
    let text = String::from(js_sys::encode_uri_component(passage)).replace('-', "%2D");
    format!("#{section}:~:text={text}")
}

/// A link that leaves the reader's progress as it is, here and in a new tab.
fn looking_up(dispatch: &Dispatch, route: Route) -> Link {
    let fragment = route.fragment().unwrap_or_default() + address::FROM_SEARCH;
    let dispatch = dispatch.clone();
    let on_open = Callback::from(move |_| {
        if let Some(action) = address::looking_up(route.clone(), random::seed) {
            dispatch.dispatch(action);
        }
    });
    Link { fragment, on_open }
}
