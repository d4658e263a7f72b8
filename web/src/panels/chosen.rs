//! The controls of free play that an embed's author has chosen, apart from the request form.

use dynamo_core::Key;
use dynamo_session::commands::presets::Preset;
use dynamo_session::shown::Shown;
use dynamo_words as say;

use super::cluster::breaking::{self, Traffic};
use super::cluster::offer::Offer;
use super::cluster::settings::{Replicas, Settings};
use super::modes::ring::{Weight, token_choice};
use super::modes::{Place, members, merkle};
use crate::kit::prelude::*;
use crate::platform::controls::{Control, ControlSet};
use crate::state::store::{Dispatch, use_dispatch};

/// The props of [`ChosenControls`].
#[derive(PartialEq, Properties)]
pub struct ChosenProps {
    /// The run where a button applies.
    pub shown: Shown,
    /// Which controls are shown.
    pub controls: ControlSet,
}

/// The chosen controls, each in a group that wraps as a whole.
#[component]
pub fn ChosenControls(ChosenProps { shown, controls }: &ChosenProps) -> Html {
    let dispatch = &use_dispatch();
    let Some(key) = &shown.form_key() else {
        return Html::default();
    };
    let group = |control: Control| {
        let body = parts(control, shown, key, dispatch)?;
        Some(html! { <div class="chosen" data-control={control.name()}>{ body }</div> })
    };
    controls.iter().filter_map(group).collect()
}

/// The buttons or fields of a control, unless the request form has them.
fn parts(control: Control, shown: &Shown, key: &Key, dispatch: &Dispatch) -> Option<Html> {
    let settings = || Settings::of(shown, key, false);
    let preset = |name, preset| Offer::preset(name, shown, key, preset).html(dispatch);
    Some(match control {
        Control::Put | Control::Get | Control::Delete | Control::Key | Control::Client => {
            return None;
        }
        Control::Crash => html! {
            <>{ breaking::crash(shown, key).html(dispatch) }{ breaking::restart(shown).html(dispatch) }</>
        },
        Control::Partition => breaking::partition(shown, key).html(dispatch),
        Control::Conflict => preset(say::controls::CONFLICT, Preset::Conflict),
        Control::N => Replicas::of(shown, key).html(dispatch),
        Control::R => settings().r(dispatch),
        Control::W => settings().w(dispatch),
        Control::Sloppy => settings().sloppy(dispatch),
        Control::AddKeys => members::add_keys().html(dispatch),
        Control::AddNode => preset(say::controls::ADD_NODE, Preset::AddNode),
        Control::Tokens => token_choice(shown, key, dispatch),
        Control::Weight => html! { <Weight shown={shown.clone()} focus={key.clone()} /> },
        Control::Merkle => merkle::steps(shown, key, dispatch, Place::Bar),
        Control::Traffic => Traffic::of(shown).switch(dispatch),
    })
}
