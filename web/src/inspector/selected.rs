//! The bar below a view or the log that names the selection, and offers what can be done with it.

use dynamo_analysis::pick::Pick;
use dynamo_explain::steps::purpose;
use dynamo_session::shown::Shown;
use dynamo_session::shown::phrase::Phrase;
use yew::prelude::*;

use super::message::faults;
use crate::parts::link;
use crate::state::store::use_dispatch;

/// The bar, if something is selected. With `has_details` it leads to the inspector.
pub(crate) fn selection_bar(shown: &Shown, has_details: bool) -> Html {
    html! { if let Some(pick) = shown.pick.clone() { <Bar shown={shown.clone()} {pick} {has_details} /> } }
}

#[derive(PartialEq, Properties)]
struct BarProps {
    shown: Shown,
    pick: Pick,
    has_details: bool,
}

#[component]
fn Bar(BarProps { shown, pick, has_details }: &BarProps) -> Html {
    let dispatch = use_dispatch();
    let mut actions = Html::default();
    let name = match pick {
        Pick::Node(node) => shown.view.name(*node),
        Pick::Key(key) => key.as_str().into(),
        Pick::Client(client) => client.to_string(),
        Pick::DataCentre(zone) => zone.to_string(),
        Pick::Request(request) => Phrase::default().request(shown, *request).to_string(),
        Pick::Message(id) => {
            let run = shown.run.get();
            let Some((message, _)) = run.trace().message(*id) else { return Html::default() };
            actions = faults(shown, &dispatch, *id, message);
            let [from, to] = [message.from, message.to].map(|end| shown.names().endpoint(end));
            format!("{from} → {to}: {}", purpose(run.trace(), *id))
        }
    };
    html! {
        <div class="selection-bar" role="group" aria-label="Selection">
            <b>{ name }if !matches!(pick, Pick::Message(_)) { { " is selected." } }</b>
            { actions }
            if *has_details { { link(&dispatch, pick.clone(), "Details") } }
        </div>
    }
}
