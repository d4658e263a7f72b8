//! The live views beside the stage, as tabs.

mod bar;
pub mod figure;
mod gossip;
mod hints;
mod keys;
mod latency;
mod load;
pub(crate) mod merkle;
mod messages;
mod outage;
mod replicas;
mod summary;
pub(crate) mod versions;
mod walk;

use dynamo_words as say;
use yew::prelude::*;

use crate::kit::tabs::tab_row;
use crate::parts::enlarge::size_button;
use crate::run::selection::Mode;
use crate::run::session::Action;
use crate::run::shown::Shown;
use crate::run::store::use_dispatch;
use crate::run::tab::Tab;
use summary::nothing;

/// The props of [`Views`].
#[derive(Clone, PartialEq, Properties)]
pub struct ViewsProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The selected tab.
    pub view: Tab,
    /// Whether the view has the stage.
    pub is_staged: bool,
    /// What Traffic shows above the latency.
    #[prop_or_default]
    pub totals: Option<Html>,
}

fn id(tab: Tab) -> String {
    format!("tab-{}", tab.name())
}

/// The tabs and the selected view.
#[component]
pub fn Views(ViewsProps { shown, view, is_staged, totals }: &ViewsProps) -> Html {
    let (shown, dispatch, selected) = (shown.clone(), use_dispatch(), *view);
    let (opened, step) = (dispatch.session().document.opened, shown.step_view.step);
    let (mode, has_traffic) = (shown.mode, shown.report.is_some() || selected == Tab::Traffic);
    // What was chosen in a view applies to one key of one document.
    let key = format!("{opened} {step:?} {}", shown.focus.as_ref().map_or("", |key| key.as_str()));
    let body = match (selected, shown.report.clone()) {
        (Tab::Replicas, _) => html! { <replicas::Replicas {shown} /> },
        (Tab::Versions, _) => html! { <versions::Versions {key} {shown} /> },
        (Tab::Messages, _) => html! { <messages::Messages {key} {shown} /> },
        (Tab::Merkle, _) => html! { <merkle::Merkle {key} {shown} /> },
        (Tab::Gossip, _) => html! { <gossip::Gossip {shown} /> },
        (Tab::Load, _) => html! { <load::Load {shown} /> },
        (Tab::Traffic, Some(report)) => {
            html! { <>{ for totals.clone() }<latency::Latency {report} /></> }
        }
        (Tab::Traffic, None) => nothing("This run has no traffic."),
    };
    html! {
        <section class={classes!("views", is_staged.then_some("is-staged"), dispatch.session().selection.view.map(|_| "is-chosen"))} aria-label={say::views::NAME}>
            <div class="views-head"><Tabs {selected} {mode} {has_traffic} />{ size_button(&dispatch, *is_staged) }</div>
            <div id="view" class="view" role="tabpanel" tabindex="0" aria-labelledby={id(selected)} aria-describedby={summary::ID}>{ body }</div>
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct TabsProps {
    selected: Tab,
    mode: Mode,
    has_traffic: bool,
}

#[component]
fn Tabs(&TabsProps { selected, mode, has_traffic }: &TabsProps) -> Html {
    let dispatch = use_dispatch();
    let all: Vec<Tab> =
        Tab::of(mode).iter().copied().chain(has_traffic.then_some(Tab::Traffic)).collect();
    let tabs = all.iter().map(|it| (id(*it), it.label())).collect();
    let at = all.iter().position(|it| *it == selected).unwrap_or(0);
    let on_select = Callback::from(move |at: usize| dispatch.dispatch(Action::View(all[at])));
    tab_row(say::views::NAME, "view", tabs, at, on_select)
}
