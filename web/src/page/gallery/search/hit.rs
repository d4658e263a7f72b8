//! A hit of the search: where it is, what it quotes, and the link that opens it.

use dynamo_lessons::practice::{PracticeSet, ProblemKind};
use dynamo_session::address;
use dynamo_session::course::search::{Hit, Piece, Place};
use dynamo_session::document::route::Route;
use dynamo_session::session::Navigate;
use dynamo_session::words::slug;
use dynamo_sim::english;
use strum::VariantArray;
use yew::prelude::*;

use crate::lesson::onward::{self, Link};
use crate::platform::{manual, random};
use crate::state::store::Dispatch;

/// The number of problems that a hit on a kind of practice opens.
const PROBLEMS: u8 = 2;

pub(crate) fn row(dispatch: &Dispatch, hit: &Hit) -> Html {
    let quote: Html = hit.quote.iter().map(piece).collect();
    let content = html! {
        <><small>{ source(hit) }</small>{ " " }<b>{ english::capitalized(&hit.title) }</b>{ " " }<span>{ quote }</span></>
    };
    html! { <li>{ link(dispatch, hit, content) }</li> }
}

fn source(hit: &Hit) -> String {
    match &hit.place {
        Place::Term => "Glossary".into(),
        Place::Article(_) => "Article".into(),
        Place::Chapter(chapter) => format!("Tour, chapter {}", chapter.number()),
        Place::Lesson { number, step, .. } => {
            // Otherwise the quote would seem to have little to do with the query.
            let remark = if hit.is_in_conclusion { " · found in its answer" } else { "" };
            format!("Lesson {number}, step {}{remark}", step + 1)
        }
        Place::Practice(_) => "Practice".into(),
        Place::Example(_) => "Example".into(),
    }
}

fn piece(Piece { text, is_match }: &Piece) -> Html {
    if *is_match {
        html! { <strong>{ text }</strong> }
    } else {
        Html::from(text)
    }
}

fn link(dispatch: &Dispatch, hit: &Hit, content: Html) -> Html {
    let link = match &hit.place {
        Place::Article(id) => {
            return manual::article_link("hit", &passage_in(id, &hit.passage()), content);
        }
        Place::Term => looking_up(dispatch, Route::Term(slug(&hit.title))),
        Place::Chapter(chapter) => looking_up(dispatch, Route::Chapter(*chapter)),
        Place::Lesson { name, step, .. } => {
            looking_up(dispatch, Route::Lesson(name.clone(), *step))
        }
        Place::Practice(kind) => onward::link_to_practice(dispatch, problems_of(*kind)),
        Place::Example(example) => {
            let play = dispatch.callback(Navigate::PlayExample(*example));
            Link::new(&Route::Example(*example, None), play)
        }
    };
    link.draw("hit", None, content)
}

fn problems_of(kind: ProblemKind) -> PracticeSet {
    let empty =
        ProblemKind::VARIANTS.iter().fold(PracticeSet::default(), |set, other| set.with(*other, 0));
    empty.with(kind, PROBLEMS)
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
