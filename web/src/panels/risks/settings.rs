//! N, R, W and the kind of quorum, because the panel may cover the controls of free play.

use dynamo_core::Strictness;
use dynamo_session::commands::offers::{obstacle, quorum_limits};
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::Action;
use dynamo_session::shown::Shown;
use dynamo_sim::Command;
use dynamo_sim::script::Setting;
use yew::prelude::*;

use crate::kit::fields::{NumberChoice, switch};
use crate::state::store::Dispatch;
use crate::words::{N_LABEL, R_LABEL, W_LABEL};

pub(crate) fn controls(dispatch: &Dispatch, shown: &Shown) -> Html {
    let (dispatch, view) = (dispatch.clone(), &shown.view);
    let send = Callback::from(move |action| dispatch.dispatch(action));
    let set = send.reform(|setting| Action::in_turn(Command::Set(setting)));
    let ((n, r, w), [most_n, most]) = (view.quorum().into(), quorum_limits(view));
    let other_n = Preset::Replicas(if n == 1 { 2 } else { 1 });
    let obstacle = shown.form_key().and_then(|key| obstacle(&shown.run, view, &key, other_n));
    let is_sloppy =
        matches!(view.settings.strictness, Strictness::Sloppy | Strictness::Primaries(_));
    let mode = |is_on| Setting::Mode(if is_on { Strictness::Sloppy } else { Strictness::Strict });
    html! {
        <>
            <div class="quorum-numbers">
                <NumberChoice label="N" about={N_LABEL} now={n} most={most_n} is_costly=true {obstacle}
                    on_choose={send.reform(|n| Action::in_turn(Preset::Replicas(n)))} />
                <NumberChoice label="R" about={R_LABEL} now={r} {most} on_choose={set.reform(Setting::R)} />
                <NumberChoice label="W" about={W_LABEL} now={w} {most} on_choose={set.reform(Setting::W)} />
            </div>
            { switch("Sloppy quorum", is_sloppy, set.reform(mode)) }
        </>
    }
}
