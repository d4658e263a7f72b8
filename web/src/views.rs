//! The live views beside the ring, as tabs.

mod gossip;
mod hints;
mod keys;
mod merkle;
mod replicas;
mod versions;

use dynamo_lessons::LiveView;
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::dialog::focus;
use crate::run::session::Action;
use crate::run::shown::Shown;
use crate::run::store::use_dispatch;

/// The props of [`Views`].
#[derive(Clone, PartialEq, Properties)]
pub struct ViewsProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The selected tab.
    pub view: LiveView,
}

/// The tabs and the selected view.
#[component]
pub fn Views(ViewsProps { shown, view }: &ViewsProps) -> Html {
    let shown = shown.clone();
    // What was chosen in a view applies to one key of one document.
    let opened = use_dispatch().session().document.opened;
    let key = format!("{opened} {}", shown.focus.as_ref().map_or("", |key| key.as_str()));
    let body = match view {
        LiveView::Replicas => html! { <replicas::Replicas {shown} /> },
        LiveView::Versions => html! { <versions::Versions {key} {shown} /> },
        LiveView::Merkle => html! { <merkle::Merkle {key} {shown} /> },
        LiveView::Gossip => html! { <gossip::Gossip {shown} /> },
    };
    html! {
        <section class="views" aria-label={say::views::NAME}>
            <Tabs selected={*view} />
            <div id="view" class="view" role="tabpanel" tabindex="0" aria-labelledby={tab_id(*view)}>{ body }</div>
        </section>
    }
}

fn tab_id(view: LiveView) -> String {
    format!("tab-{}", view.name())
}

fn label(view: LiveView) -> &'static str {
    match view {
        LiveView::Replicas => say::views::REPLICAS,
        LiveView::Versions => say::views::VERSIONS,
        LiveView::Merkle => say::views::MERKLE,
        LiveView::Gossip => say::views::GOSSIP,
    }
}

#[derive(PartialEq, Properties)]
struct TabsProps {
    selected: LiveView,
}

#[component]
fn Tabs(&TabsProps { selected }: &TabsProps) -> Html {
    let dispatch = use_dispatch();
    let tabs = LiveView::ALL.map(|view| html! {
        <button type="button" role="tab" class="tab" id={tab_id(view)} aria-controls="view"
            aria-selected={(view == selected).to_string()} tabindex={if view == selected { "0" } else { "-1" }}
            onclick={dispatch.callback::<MouseEvent>(Action::View(view))}>{ label(view) }</button>
    });
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let (at, count) = (selected as usize, LiveView::ALL.len());
        let next = match event.key().as_str() {
            "ArrowRight" => (at + 1) % count,
            "ArrowLeft" => (at + count - 1) % count,
            "Home" => 0,
            "End" => count - 1,
            _ => return,
        };
        event.prevent_default();
        dispatch.dispatch(Action::View(LiveView::ALL[next]));
        focus(&tab_id(LiveView::ALL[next]));
    });
    html! { <div class="tabs" role="tablist" aria-label={say::views::NAME} {onkeydown}>{ for tabs }</div> }
}
