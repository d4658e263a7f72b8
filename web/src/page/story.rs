//! The title and the story of the open run, and buttons for its variations and the next example.

use dynamo_session::course::outline;
use dynamo_session::session::Navigate;
use dynamo_session::shown::Shown;
use dynamo_session::tour::examples::Example;
use dynamo_sim::history::Place;
use yew::prelude::*;

use crate::kit::tag;
use crate::state::store::Dispatch;

/// Title and story. The run `is_over` once it has been played to its end.
pub(crate) fn story(shown: &Shown, title: &str, is_over: bool, dispatch: &Dispatch) -> Html {
    let is_true = dispatch.session().document.is_as_described();
    let about = if is_true { outline::description(shown.tree.trunk()) } else { String::new() };
    let activity = &dispatch.session().document.activity;
    let example =
        activity.example().filter(|_| shown.place == Place::Trunk && activity.chapter().is_none());
    let (alternatives, next) = example.map(|it| (it.alternatives(), it.next())).unwrap_or_default();
    let button = |label: &str, run: Example| {
        tag::button("button", label, dispatch.callback::<MouseEvent>(Navigate::PlayExample(run)))
    };
    html! {
        <section class="story" data-say="text">
            <h2>{ title }</h2>
            if !about.is_empty() {
                if is_over { { tag::heading("Summary") } }
                <p>{ about }</p>
            }
            { for alternatives.iter().map(|(label, run)| button(label, *run)) }
            if let Some(next) = next.filter(|_| is_over) {
                { button(&format!("Next: {}", next.title()), next) }
            }
        </section>
    }
}
