//! The groups of free play that follow the request: the quorum, and what to break.

pub(crate) mod bar;
pub(super) mod breaking;
mod data_centres;
pub(crate) mod modes;
pub(crate) mod new_cluster;
pub(super) mod offer;
pub(crate) mod replay;
pub(super) mod settings;
pub(crate) mod shortcut;

use breaking::Breaking;
use dynamo_session::commands::what_if;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::Session;
use dynamo_session::shown::Shown;
use settings::Settings;
use yew::prelude::*;

use crate::cluster::bar::Bar;
use crate::state::store::use_dispatch;

/// Which controls are shown. A phone has the most common faults directly below the ring.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Part {
    /// All controls.
    All,
    /// Crash, and Partition or Heal. Free play adds Restart and Conflict.
    Faults,
    /// The others.
    Rest,
}

/// What the [`controls`] are drawn from.
pub(crate) struct ClusterProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// Whether this is free play, which has "New cluster" and a few more controls. A lesson or an
    /// embed keeps its author's setup.
    pub can_reset: bool,
    /// Which controls are shown.
    pub part: Part,
    /// The mode of free play.
    pub topic: Topic,
    /// In an embed, it decides which part a button belongs to.
    pub(crate) bar: Option<Bar>,
}

/// The controls. They are rendered again only when what they show changes.
pub(crate) fn controls(props: &ClusterProps, session: &Session) -> Html {
    // A wide page has the offer in place of the result, which elsewhere is out of view.
    let offer =
        (props.part == Part::Rest).then(|| session.replay_offer(&props.shown.in_turn().view));
    let groups = Groups::of(props).map(|groups| Groups { offer: offer.flatten(), ..groups });
    groups.map(|groups| html! { <Controls ..groups /> }).unwrap_or_default()
}

/// All that the controls show. A request changes none of it.
#[derive(PartialEq, Properties)]
pub(crate) struct Groups {
    settings: Option<Settings>,
    offer: Option<what_if::Offer>,
    breaking: Breaking,
    part: Part,
}

impl Groups {
    pub(crate) fn of(props: &ClusterProps) -> Option<Groups> {
        let key = props.shown.form_key()?;
        let turn = &ClusterProps { shown: props.shown.in_turn(), ..*props };
        let settings = turn.has_quorum().then(|| Settings::of(&turn.shown, &key, turn.can_reset));
        Some(Groups { settings, offer: None, breaking: Breaking::of(turn, &key), part: props.part })
    }
}

impl ClusterProps {
    /// Whether the controls are groups with headings, and not a single row.
    fn is_grouped(&self) -> bool {
        self.part != Part::Faults
    }

    /// Under traffic, the quorum decides what clients experience, also outside One key.
    fn has_quorum(&self) -> bool {
        let has_traffic = self.shown.run.index().loads.at(self.shown.view.moment).is_some();
        self.is_grouped()
            && match self.topic {
                Topic::OneKey | Topic::Traffic => true,
                Topic::AllKeys | Topic::Gossip => has_traffic,
                Topic::Merkle => false,
            }
    }
}

#[component]
fn Controls(Groups { settings, offer, breaking, part }: &Groups) -> Html {
    let dispatch = use_dispatch();
    let offer = offer.as_ref().map(|offer| replay::offer(offer, &dispatch)).unwrap_or_default();
    match part {
        Part::All | Part::Rest => html! {
            <section class="cluster" aria-label="Main controls">
                if let Some(settings) = settings { { settings.html(&dispatch, offer) } }
                { breaking.html(&dispatch) }
            </section>
        },
        Part::Faults => {
            html! { <div class="quick-faults" role="group" aria-label="Faults">{ breaking.buttons(&dispatch) }</div> }
        }
    }
}

/// A group with its heading, and a link beside that.
pub(super) fn group(name: &str, link: Html, body: Html) -> Html {
    html! { <div class="group"><div class="group-head"><h2>{ name }</h2>{ link }</div>{ body }</div> }
}
