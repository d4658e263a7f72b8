//! The group with N, R and W. In All keys, the settings of the ring take its place.

use dynamo_core::{Key, Quorum, Strategy, Strictness, Versioning};
use dynamo_scene::Pick;
use dynamo_session::commands::offers::{self, obstacle};
use dynamo_session::commands::presets::Preset;
use dynamo_session::selection::Mode;
use dynamo_session::selection::tool::Tool;
use dynamo_session::session::{Action, Select};
use dynamo_session::shown::Shown;
use dynamo_session::trace::cluster::is_changing;
use dynamo_sim::Command;
use dynamo_sim::script::Setting;
use dynamo_words as say;

use super::offer::Offer;
use super::{ClusterProps, group, versioning};
use crate::kit::fields::{NumberChoice, switch};
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::panels::ring::{RingProps, RingSettings};
use crate::state::store::Dispatch;

#[derive(PartialEq)]
pub struct Settings {
    quorum: Quorum,
    /// The highest N, and the highest R or W.
    limits: [u8; 2],
    /// What prevents another N.
    fixed_n: Option<String>,
    is_sloppy: bool,
    /// Whether last write wins is on, if it can be switched.
    is_lww: Option<bool>,
    has_quorum: bool,
    ring: Option<RingProps>,
    has_add_keys: bool,
}

impl Settings {
    pub fn of(props: &ClusterProps, key: &Key, is_playing: bool) -> Settings {
        let (shown, view) = (&props.shown, &props.shown.view);
        let (settings, quorum) = (&view.settings, view.quorum());
        // A change back to the N in effect is the one most likely to be refused.
        let other_n =
            [view.ring.replicas(view.founding.n()), 1].into_iter().find(|n| *n != quorum.n());
        // Under traffic, the quorum decides what clients experience in any mode.
        let has_quorum =
            shown.mode == Mode::Key || shown.run.index().loads.at(view.moment).is_some();
        Settings {
            quorum,
            limits: offers::quorum_limits(view),
            fixed_n: obstacle(&shown.run, view, key, Preset::Replicas(other_n.unwrap_or(2))),
            is_sloppy: matches!(settings.strictness, Strictness::Sloppy | Strictness::Primaries(_)),
            is_lww: props.can_reset.then_some(settings.config.versions == Versioning::Newest),
            has_quorum,
            ring: if has_quorum { None } else { ring(shown, key, is_playing) },
            has_add_keys: props.has_members(),
        }
    }

    pub fn html(&self, dispatch: &Dispatch) -> Html {
        let send = {
            let dispatch = dispatch.clone();
            Callback::from(move |action| dispatch.dispatch(action))
        };
        let ((n, r, w), [most_n, most]) = (self.quorum.into(), self.limits);
        let replicas = html! {
            <NumberChoice label="N" about={say::controls::N} now={n} most={most_n} is_costly=true
                obstacle={self.fixed_n.clone()} on_choose={send.reform(|n| Action::in_turn(Preset::Replicas(n)))} />
        };
        if let Some(ring) = self.ring.clone() {
            let body = html! {
                <div class="ring-settings">
                    <RingSettings ..ring />{ replicas }
                    if self.has_add_keys { { Offer::add_keys().html(dispatch) } }
                </div>
            };
            return group("Ring", Html::default(), body);
        }
        if !self.has_quorum {
            return Html::default();
        }
        let set = send.reform(|setting| Action::in_turn(Command::Set(setting)));
        let mode =
            |is_on| Setting::Mode(if is_on { Strictness::Sloppy } else { Strictness::Strict });
        let risks = dispatch.callback::<MouseEvent>(Select::Tool(Some(Tool::Risks)));
        let body = html! {
            <>
                <div class="quorum-numbers">
                    { replicas }
                    <NumberChoice label="R" about={say::controls::R} now={r} {most} on_choose={set.reform(Setting::R)} />
                    <NumberChoice label="W" about={say::controls::W} now={w} {most} on_choose={set.reform(Setting::W)} />
                </div>
                <div class="switches">
                    { switch(say::controls::SLOPPY, self.is_sloppy, set.reform(mode)) }
                    if let Some(is_on) = self.is_lww { { versioning::last_write_wins(dispatch, is_on) } }
                </div>
            </>
        };
        group(say::controls::QUORUM, tag::button("link", Tool::Risks.name(), risks), body)
    }
}

/// What the lists of All keys apply to.
fn ring(shown: &Shown, key: &Key, is_playing: bool) -> Option<RingProps> {
    let (view, members) = (&shown.view, shown.view.ring.members());
    let selected = members.iter().find(|it| shown.pick == Some(Pick::Node(it.node)));
    let member = selected.or(members.last()).filter(|_| shown.mode == Mode::Keys)?;
    let strategy = offers::requested_strategy(view);
    let in_use = [strategy, view.ring.strategy()];
    let tokens = (1..=3).find(|&tokens| !in_use.contains(&Strategy::RandomRanges { tokens }))?;
    let others = [Preset::Tokens(tokens), Preset::Weight(member.node, 0)];
    Some(RingProps {
        strategy,
        is_even: view.ring.layout().even,
        node: (member.node, view.name(member.node), member.weight),
        is_busy: is_playing || is_changing(view),
        obstacles: others.map(|preset| obstacle(&shown.run, view, key, preset)),
    })
}
