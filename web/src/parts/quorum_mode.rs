//! The control for the quorum mode: a switch for a sloppy quorum, or a list in a cluster with zones.

use dynamo_analysis::network::has_zones;
use dynamo_core::Strictness;
use dynamo_session::commands::presets::Preset;
use dynamo_session::commands::quorum::counted_replicas;
use dynamo_session::session::Action;
use dynamo_sim::script::Setting;
use dynamo_sim::{Command, View};
use yew::prelude::*;

use crate::kit::fields::{switch, use_select};
use crate::kit::lock::for_command;
use crate::state::store::{Dispatch, use_dispatch};

const MODES: [(Strictness, &str); 3] =
    [(Strictness::Local, "Local"), (Strictness::Strict, "Strict"), (Strictness::Sloppy, "Sloppy")];

/// All that the control shows.
#[derive(Clone, Copy, PartialEq, Properties)]
pub(crate) struct QuorumMode {
    /// One of [`MODES`]. A quorum that requires some primaries counts as sloppy.
    now: Strictness,
    is_list: bool,
    offers_local: bool,
}

impl QuorumMode {
    pub(crate) fn of(view: &View) -> QuorumMode {
        let now = match view.settings.strictness {
            Strictness::Primaries(_) => Strictness::Sloppy,
            mode => mode,
        };
        let is_local = now == Strictness::Local;
        let has_zones = has_zones(view);
        let fits_local =
            has_zones && counted_replicas(view, Strictness::Local, view.quorum().n()) > 0;
        QuorumMode { now, is_list: has_zones || is_local, offers_local: fits_local || is_local }
    }

    pub(crate) fn is_sloppy(self) -> bool {
        self.now == Strictness::Sloppy
    }

    pub(crate) fn html(self, dispatch: &Dispatch) -> Html {
        if self.is_list {
            return html! { <ModeList ..self /> };
        }
        let dispatch = dispatch.clone();
        let on_change = Callback::from(move |is_on| {
            let mode = if is_on { Strictness::Sloppy } else { Strictness::Strict };
            dispatch.dispatch(Action::in_turn(Command::Set(Setting::Mode(mode))));
        });
        for_command(switch("Sloppy quorum", self.is_sloppy(), on_change))
    }
}

#[component]
fn ModeList(QuorumMode { now, offers_local, .. }: &QuorumMode) -> Html {
    let dispatch = use_dispatch();
    let choose = Callback::from(move |value: String| {
        if let Some((mode, _)) = MODES.into_iter().find(|(mode, _)| mode.to_string() == value) {
            dispatch.dispatch(Action::in_turn(Preset::Mode(mode)));
        }
    });
    let (node, onchange) = use_select(now.to_string(), choose);
    let offered = MODES.into_iter().filter(|(mode, _)| *mode != Strictness::Local || *offers_local);
    html! {
        <div class="quorum-mode">
            <label class="labelled">
                <span>{ "Mode" }</span>
                { for_command(html! {
                    <select ref={node} class="input" aria-label="Quorum mode" {onchange}>
                        { for offered.map(|(mode, name)| html! {
                            <option key={name} value={mode.to_string()} selected={mode == *now}>{ name }</option>
                        }) }
                    </select>
                }) }
            </label>
        </div>
    }
}
