//! The group with N, R and W.

use dynamo_analysis::network::has_zones;
use dynamo_core::quorum::Quorum;
use dynamo_core::{Key, Versioning};
use dynamo_lab::risks::Answers;
use dynamo_session::commands::offers::{self, obstacle};
use dynamo_session::commands::presets::Preset;
use dynamo_session::commands::quorum::fewest_replicas;
use dynamo_session::session::{Action, Replaying, Select};
use dynamo_session::shown::Shown;
use dynamo_session::tool::Tool;
use dynamo_sim::Command;
use dynamo_sim::script::Setting;
use yew::prelude::*;

use super::group;
use crate::kit::fields::{NumberChoice, switch};
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::parts::quorum_mode::QuorumMode;
use crate::state::store::Dispatch;
use crate::words::{N_LABEL, R_LABEL, W_LABEL};

#[derive(PartialEq)]
pub(crate) struct Settings {
    quorum: Quorum,
    replicas: Replicas,
    /// The highest R or W.
    most: u8,
    pub mode: QuorumMode,
    /// Whether it is sloppy, but no fallback may store a hint.
    lacks_handoff: bool,
    /// Whether R + W ≤ N, in a cluster for which that decides whether quorums overlap.
    is_weak: bool,
    has_zones: bool,
    /// Whether last write wins is on, if it can be switched.
    is_lww: Option<bool>,
}

impl Settings {
    pub(crate) fn of(shown: &Shown, key: &Key, can_reset: bool) -> Settings {
        let view = &shown.view;
        let (settings, quorum) = (&view.settings, view.quorum());
        let [_, most] = offers::quorum_limits(view);
        let is_covered = || Answers::of(&shown.run.get().script().setup, view).is_some();
        let mode = QuorumMode::of(view);
        Settings {
            quorum,
            is_weak: quorum.r() + quorum.w() <= quorum.n() && is_covered(),
            has_zones: has_zones(view),
            replicas: Replicas::of(shown, key),
            most,
            mode,
            lacks_handoff: mode.is_sloppy() && !settings.config.hinted_handoff,
            is_lww: can_reset.then_some(settings.config.versions == Versioning::Newest),
        }
    }

    /// `offer` follows the switches.
    pub(crate) fn html(&self, dispatch: &Dispatch, offer: Html) -> Html {
        let send = {
            let dispatch = dispatch.clone();
            Callback::from(move |action: Action| dispatch.dispatch(action))
        };
        let lww = send.reform(|is_on| Replaying::LastWriteWins(is_on).into());
        let has_shortcuts = dispatch.session().offers().shortcuts;
        // Only the advice has answers for zones.
        let risks = dispatch.callback::<MouseEvent>(if self.has_zones && has_shortcuts {
            Select::AdviceOnCluster
        } else {
            Select::Tool(Some(Tool::Risks))
        });
        let risks = if self.is_weak && has_shortcuts {
            tag::button("link is-warning", "Reads can be stale", risks)
        } else {
            tag::button("link", Tool::Risks.name(), risks)
        };
        let body = html! {
            <>
                { self.numbers(dispatch) }
                <div class="switches">
                    { self.mode.html(dispatch) }
                    if let Some(is_on) = self.is_lww { { for_command(switch("Last write wins", is_on, lww)) } }
                </div>
                if self.lacks_handoff { { tag::hint("A sloppy quorum needs hinted handoff, which is off.") } }
                { offer }
            </>
        };
        group("Quorum", risks, body)
    }

    /// The lists for N, R and W.
    pub(crate) fn numbers(&self, dispatch: &Dispatch) -> Html {
        html! {
            <div class="quorum-numbers">
                { self.replicas.html(dispatch) }
                { self.r(dispatch) }
                { self.w(dispatch) }
            </div>
        }
    }

    pub(crate) fn r(&self, dispatch: &Dispatch) -> Html {
        html! { <NumberChoice label="R" about={R_LABEL} now={self.quorum.r()} most={self.most} on_choose={setter(dispatch, Setting::R)} /> }
    }

    pub(crate) fn w(&self, dispatch: &Dispatch) -> Html {
        html! { <NumberChoice label="W" about={W_LABEL} now={self.quorum.w()} most={self.most} on_choose={setter(dispatch, Setting::W)} /> }
    }
}

/// A callback that gives a setting its new value.
fn setter<T: 'static>(dispatch: &Dispatch, setting: fn(T) -> Setting) -> Callback<T> {
    let dispatch = dispatch.clone();
    Callback::from(move |value| dispatch.dispatch(Action::in_turn(Command::Set(setting(value)))))
}

/// The list for N.
#[derive(PartialEq)]
pub(crate) struct Replicas {
    n: u8,
    least: u8,
    most: u8,
    obstacle: Option<String>,
}

impl Replicas {
    pub(crate) fn of(shown: &Shown, key: &Key) -> Replicas {
        let (view, n) = (&shown.view, shown.view.quorum().n());
        let [most, _] = offers::quorum_limits(view);
        let least = fewest_replicas(view);
        // A change back to the N in effect is the one most likely to be refused.
        let in_effect = view.ring.replicas(view.founding.n()).max(least);
        let other = [in_effect, least].into_iter().find(|other| *other != n).unwrap_or(least + 1);
        Replicas {
            n,
            least,
            most,
            obstacle: obstacle(&shown.run, view, key, Preset::Replicas(other)),
        }
    }

    pub(crate) fn html(&self, dispatch: &Dispatch) -> Html {
        let dispatch = dispatch.clone();
        html! {
            <NumberChoice label="N" about={N_LABEL} now={self.n} least={self.least} most={self.most} is_costly=true
                obstacle={self.obstacle.clone()} on_choose={move |n| dispatch.dispatch(Action::in_turn(Preset::Replicas(n)))} />
        }
    }
}
