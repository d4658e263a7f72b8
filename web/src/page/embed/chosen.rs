//! The controls of free play that an embed's author has chosen, apart from the request form.

use dynamo_core::Key;
use dynamo_session::commands::presets::Preset;
use dynamo_session::shown::Shown;
use yew::prelude::*;

use crate::cluster::breaking;
use crate::cluster::breaking::Traffic;
use crate::cluster::modes::ring::{Weight, token_choice};
use crate::cluster::modes::{Place, members, merkle};
use crate::cluster::offer::Offer;
use crate::cluster::settings::{Replicas, Settings};
use crate::merge;
use crate::platform::controls::{Control, ControlSet};
use crate::state::store::{Dispatch, use_dispatch};
use crate::words::{CREATE_A_CONFLICT, N_LABEL, R_LABEL, W_LABEL};

/// The props of [`ChosenControls`].
#[derive(PartialEq, Properties)]
pub(crate) struct ChosenProps {
    /// The run where a button applies.
    pub shown: Shown,
    /// Which controls are shown.
    pub controls: ControlSet,
}

/// The chosen controls, each in a group that wraps as a whole.
#[component]
pub(crate) fn ChosenControls(ChosenProps { shown, controls }: &ChosenProps) -> Html {
    let dispatch = &use_dispatch();
    let Some(key) = &shown.form_key() else {
        return Html::default();
    };
    let is_merge_next = controls.can_read() && merge::is_offered(shown);
    let leading = if is_merge_next { None } else { controls.leading() };
    let group = |control: Control| {
        if !controls.has(control) {
            return fixed_setting(control, shown).filter(|_| controls.has_quorum());
        }
        let is_main = leading == Some(control);
        let body = parts(control, is_main, shown, key, dispatch)?;
        let class = classes!("chosen", (is_main && !control.is_button()).then_some("is-leading"));
        Some(html! { <div {class} data-control={control.name()}>{ body }</div> })
    };
    Control::ALL.into_iter().filter_map(group).collect()
}

/// N, R or W as text, in the place that its control would have.
fn fixed_setting(control: Control, shown: &Shown) -> Option<Html> {
    let quorum = shown.view.quorum();
    let (value, about) = match control {
        Control::N => (quorum.n(), N_LABEL),
        Control::R => (quorum.r(), R_LABEL),
        Control::W => (quorum.w(), W_LABEL),
        _ => return None,
    };
    let text = format!("{} = {value}", control.label());
    Some(html! { <span class="fixed-setting" title={about} translate="no">{ text }</span> })
}

/// The buttons or fields of a control, unless the request form has them.
fn parts(
    control: Control,
    is_main: bool,
    shown: &Shown,
    key: &Key,
    dispatch: &Dispatch,
) -> Option<Html> {
    let settings = || Settings::of(shown, key, false);
    let button = |offer: Offer| offer.main_if(is_main).html(dispatch);
    let preset = |name, preset| button(Offer::preset(name, shown, key, preset));
    Some(match control {
        Control::Put | Control::Get | Control::Delete | Control::Key | Control::Client => {
            return None;
        }
        Control::Crash => html! {
            <>{ button(breaking::crash(shown, key)) }{ breaking::restart(shown).html(dispatch) }</>
        },
        Control::Partition => button(breaking::partition(shown, key)),
        Control::Conflict => preset(CREATE_A_CONFLICT, Preset::Conflict),
        Control::N => Replicas::of(shown, key).html(dispatch),
        Control::R => settings().r(dispatch),
        Control::W => settings().w(dispatch),
        Control::Sloppy => settings().mode.html(dispatch),
        Control::AddKeys => button(members::add_keys()),
        Control::AddNode => preset("Add node", Preset::AddNode),
        Control::Tokens => token_choice(shown, key, dispatch),
        Control::Weight => html! { <Weight shown={shown.clone()} focus={key.clone()} /> },
        Control::Merkle => merkle::steps(shown, key, dispatch, Place::Bar),
        Control::Traffic => Traffic::of(shown).switch(dispatch),
    })
}
