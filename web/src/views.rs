//! The live views beside the stage, as tabs.

mod bar;
mod durations;
pub(crate) mod figure;
mod gossip;
mod hints;
mod keys;
mod latency;
mod load;
mod merkle;
mod messages;
mod outage;
mod replicas;
mod shares;
mod summary;
pub(crate) mod versions;
mod walk;

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_analysis::pick::Pick;
use dynamo_scene::svg::Picture;
use dynamo_session::session::Select;
use dynamo_session::shown::Shown;
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::tool::Tool;
use yew::prelude::*;

use crate::kit::tabs::tab_row;
use crate::kit::tag;
use crate::parts::enlarge::{Size, size_button};
use crate::state::store::use_dispatch;

/// The props of [`Views`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ViewsProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The selected tab.
    pub view: Tab,
    /// Whether the view has the stage.
    pub is_staged: bool,
    /// Whether these are the views of free play, where Merkle is a mode, and no tab.
    #[prop_or_default]
    pub has_modes: bool,
    /// The actions for the selection.
    #[prop_or_default]
    pub bar: Html,
    /// Whether the view was opened from a menu, and so needs a way back.
    #[prop_or_default]
    pub can_close: bool,
    /// The figures of the traffic, which are shown with its latency.
    #[prop_or_default]
    pub totals: Option<Html>,
}

/// A view as a picture, unless it is a table.
pub(crate) fn diagram(view: Tab, sight: &RingData, size: (f64, f64)) -> Option<Picture> {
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
pub(crate) fn Views(props: &ViewsProps) -> Html {
    let ViewsProps { shown, view, is_staged, has_modes, bar, can_close, totals } = props;
    let (shown, dispatch, selected) = (shown.clone(), use_dispatch(), *view);
    let (opened, step) = (dispatch.session().document.opened, shown.step_view.step);
    let has_traffic = shown.report.is_some();
    let has_latency = selected == Tab::Traffic || shown.step_view.tab == Some(Tab::Traffic);
    let all = if *has_modes {
        Tab::of_free_play(
            shown.mode,
            has_traffic,
            shown.comparison.is_some() && selected == Tab::Traffic,
        )
    } else {
        let traffic = (has_traffic || has_latency).then_some(Tab::Traffic);
        Tab::of(shown.mode).iter().copied().chain(traffic).collect()
    };
    // Only these views select without opening an inspector.
    let has_selection = match shown.pick {
        Some(Pick::Message(_)) => selected == Tab::Messages,
        _ => matches!(selected, Tab::Versions | Tab::Messages | Tab::Gossip),
    };
    let way_back = match can_close {
        true => {
            tag::button("button is-small", "Close", dispatch.callback::<MouseEvent>(Select::Close))
        }
        false => size_button(&dispatch, Size::Stage(*is_staged)),
    };
    // What was chosen in a view applies to one key of one document.
    let key = format!("{opened} {step:?} {}", shown.focus.as_ref().map_or("", |key| key.as_str()));
    // What free play adds to a view could answer a question of a lesson that was put aside, and an
    // author has to see what students will.
    let session = dispatch.session();
    let is_authoring = session.overlays.tool() == Some(Tool::Steps);
    let is_free = *has_modes && session.offers().extras && !is_authoring;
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
        <section class={classes!("views", is_staged.then_some("is-staged"))} aria-label="Live views">
            <div class="views-head"><Tabs {selected} {all} {has_traffic} />{ way_back }</div>
            <div class="pane"><div key={selected.label()} id="view" class="pane-body view" role="tabpanel" tabindex="0" aria-labelledby={id(selected)} aria-describedby={summary::ID}>{ body }</div></div>
            if has_selection { { bar.clone() } }
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct TabsProps {
    selected: Tab,
    all: Vec<Tab>,
    /// Without traffic, that tab has the latencies of single requests.
    has_traffic: bool,
}

#[component]
fn Tabs(TabsProps { selected, all, has_traffic }: &TabsProps) -> Html {
    let (dispatch, selected, all) = (use_dispatch(), *selected, all.clone());
    let label = |tab: Tab| match (tab, has_traffic) {
        (Tab::Traffic, true) => "Figures",
        (Tab::Traffic, false) => "Latency",
        _ => tab.label(),
    };
    let tabs = all.iter().map(|it| (id(*it), label(*it))).collect();
    let at = all.iter().position(|it| *it == selected).unwrap_or(0);
    let on_select = Callback::from(move |at: usize| {
        // The figures are the default view of All keys. As its chosen view they are the Traffic mode.
        let is_default = all[at] == Tab::Traffic && dispatch.session().mode() == Mode::Keys;
        dispatch.dispatch(if is_default { Select::DefaultView } else { Select::View(all[at]) });
    });
    tab_row("Live views", "view", tabs, at, on_select)
}
