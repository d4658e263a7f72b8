//! The live views beside the stage, as tabs.

mod bar;
mod durations;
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
mod shares;
mod summary;
pub(crate) mod versions;
mod walk;

use dynamo_scene::svg::Picture;
use dynamo_session::selection::Mode;
use dynamo_session::selection::tab::Tab;
use dynamo_session::session::Select;
use dynamo_session::shown::Shown;
use dynamo_session::shown::sight::Sight;
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::tabs::tab_row;
use crate::parts::enlarge::size_button;
use crate::state::store::use_dispatch;

/// The props of [`Views`].
#[derive(Clone, PartialEq, Properties)]
pub struct ViewsProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The selected tab.
    pub view: Tab,
    /// Whether the view has the stage.
    pub is_staged: bool,
    /// Whether free play's switch of modes is there. Merkle is then a mode, and no tab.
    #[prop_or_default]
    pub has_modes: bool,
    /// What Traffic shows above the latency.
    #[prop_or_default]
    pub totals: Option<Html>,
}

/// A view as a picture, unless it is a table.
pub fn diagram(view: Tab, sight: &Sight, size: (f64, f64)) -> Option<Picture> {
    match view {
        Tab::Merkle => merkle::draw(sight, size),
        Tab::Messages => Some(messages::draw(sight, size)),
        _ => None,
    }
}

fn id(tab: Tab) -> String {
    format!("tab-{}", tab.name())
}

/// The tabs and the selected view.
#[component]
pub fn Views(ViewsProps { shown, view, is_staged, has_modes, totals }: &ViewsProps) -> Html {
    let (shown, dispatch, selected) = (shown.clone(), use_dispatch(), *view);
    let (opened, step) = (dispatch.session().document.opened, shown.step_view.step);
    let (mode, has_traffic) = (shown.mode, shown.report.is_some());
    let has_latency = selected == Tab::Traffic || shown.step_view.tab == Some(Tab::Traffic);
    // What was chosen in a view applies to one key of one document.
    let key = format!("{opened} {step:?} {}", shown.focus.as_ref().map_or("", |key| key.as_str()));
    // What free play adds to a view could answer a question of a lesson that was put aside.
    let is_free = *has_modes && dispatch.session().document.study().is_none();
    let body = match (selected, shown.report.clone()) {
        (Tab::Replicas, _) => replicas::replicas(&shown),
        (Tab::Versions, _) => html! { <versions::Versions {key} {shown} /> },
        (Tab::Messages, _) => html! { <messages::Messages {key} {shown} /> },
        (Tab::Merkle, _) => merkle::merkle(&shown, key, is_free),
        (Tab::Gossip, _) => gossip::gossip(&shown, &dispatch),
        (Tab::Load, _) => html! { <load::Load {shown} {is_free} /> },
        // A step that selects this tab is about the histogram.
        (Tab::Traffic, Some(report)) if shown.step_view.tab == Some(Tab::Traffic) => {
            html! { <><latency::Latency {report} />{ for totals.clone() }</> }
        }
        (Tab::Traffic, Some(report)) => {
            html! { <>{ for totals.clone() }<latency::Latency {report} /></> }
        }
        (Tab::Traffic, None) => durations::durations(&shown),
    };
    if *has_modes && selected == Tab::Merkle {
        return html! {
            <section class="views is-staged is-mode" aria-label={selected.label()} aria-describedby={summary::ID}>
                <div class="pane"><div id="view" class="pane-body view">{ body }</div></div>
            </section>
        };
    }
    // The key keeps a view from opening at the scroll position of the previous one.
    html! {
        <section class={classes!("views", is_staged.then_some("is-staged"))} aria-label={say::views::NAME}>
            <div class="views-head"><Tabs {selected} {mode} {has_traffic} {has_latency} {has_modes} />{ size_button(&dispatch, *is_staged) }</div>
            <div class="pane"><div key={selected.label()} id="view" class="pane-body view" role="tabpanel" tabindex="0" aria-labelledby={id(selected)} aria-describedby={summary::ID}>{ body }</div></div>
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct TabsProps {
    selected: Tab,
    mode: Mode,
    has_traffic: bool,
    /// Without traffic, that tab has the latencies of single requests.
    has_latency: bool,
    has_modes: bool,
}

#[component]
fn Tabs(&TabsProps { selected, mode, has_traffic, has_latency, has_modes }: &TabsProps) -> Html {
    let dispatch = use_dispatch();
    let all: Vec<Tab> = Tab::of(mode)
        .iter()
        .copied()
        .filter(|tab| !has_modes || *tab != Tab::Merkle)
        .chain((has_traffic || has_latency).then_some(Tab::Traffic))
        .collect();
    let label =
        |tab: Tab| if tab == Tab::Traffic && !has_traffic { "Latency" } else { tab.label() };
    let tabs = all.iter().map(|it| (id(*it), label(*it))).collect();
    let at = all.iter().position(|it| *it == selected).unwrap_or(0);
    let on_select = Callback::from(move |at: usize| dispatch.dispatch(Select::View(all[at])));
    tab_row(say::views::NAME, "view", tabs, at, on_select)
}
