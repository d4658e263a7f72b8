//! The gallery of examples.

use dynamo_session::session::Navigate;
use dynamo_session::tour::famous::{BY_TOPIC, Famous, named};
use dynamo_words as say;
use yew::prelude::*;

use super::picture::{Picture, Subject};
use crate::kit::tag;
use crate::state::store::Dispatch;

/// A card for each example, by topic.
pub fn examples(dispatch: &Dispatch) -> Html {
    html! {
        <div class="gallery">
            { tag::hint(say::share::OPEN_ABOUT) }
            { for BY_TOPIC.into_iter().map(|(title, names)| html! {
                <section>
                    { tag::heading(title) }
                    <ul class="plain gallery-cards">
                        { for names.iter().filter_map(|name| named(name)).map(|run| card(dispatch, run)) }
                    </ul>
                </section>
            }) }
        </div>
    }
}

fn card(dispatch: &Dispatch, run: Famous) -> Html {
    let is_shown = dispatch.session().document.activity.example() == Some(run);
    let onclick = dispatch.callback::<MouseEvent>(Navigate::PlayExample(run));
    html! {
        <li key={run.name}>
            <button type="button" class="gallery-card famous" aria-current={is_shown.then_some("true")} {onclick}>
                <b>{ run.title() }</b>
                <span class="hint">{ run.about() }</span>
                <Picture subject={Subject::Example(run)} />
            </button>
        </li>
    }
}
