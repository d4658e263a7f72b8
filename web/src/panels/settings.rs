//! The settings that a command changes from the current moment on. All others need a new run; see
//! `new_run.rs`.

use dynamo_sim::script::SettingSpec;
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::fields::on_submit;
use crate::panels::setting_fields::{control, grouped, labelled};
use crate::panels::strategy::StrategyForm;
use crate::run::forms;
use crate::run::session::Action;
use crate::run::shown::Shown;
use crate::run::store::{Dispatch, use_dispatch};

/// Whether a command changes it: `set`, or `replicas` for N.
fn is_live(spec: &SettingSpec) -> bool {
    spec.is_live() || spec.name == "n"
}

/// The props of [`Settings`].
#[derive(PartialEq, Properties)]
pub struct SettingsProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The name of the only setting to show.
    #[prop_or_default]
    pub only: Option<String>,
}

/// The live settings.
#[component]
pub fn Settings(props: &SettingsProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    let settings = &shown.view.settings;
    let (n, members) = (settings.quorum.n(), shown.view.newest().ring.members().len());
    let row = |spec: &'static SettingSpec| {
        // Only N has no `Setting`.
        let now = spec.current(settings).map_or_else(|| n.to_string(), |it| it.describe().1);
        html! { <SettingRow key={spec.name} name={spec.name} {now} {n} {members} dispatch={dispatch.clone()} /> }
    };
    if let Some(only) = &props.only {
        return SettingSpec::find(only).filter(|spec| is_live(spec)).map(row).unwrap_or_default();
    }
    html! {
        <>
            <p class="hint">{ say::settings::ABOUT }</p>
            { for grouped(is_live).map(|(group, specs)| html! {
                <section key={group}>
                    <h3>{ group }</h3>
                    { for specs.into_iter().map(row) }
                </section>
            }) }
            <section>
                <h3>{ say::settings::RING }</h3>
                <StrategyForm shown={shown.clone()} />
            </section>
        </>
    }
}

/// One setting. Typed text stays until it is applied or equals the current value.
#[derive(Clone, PartialEq, Properties)]
struct SettingRowProps {
    name: &'static str,
    now: String,
    n: u8,
    members: usize,
    dispatch: Dispatch,
}

#[component]
fn SettingRow(props: &SettingRowProps) -> Html {
    let draft = use_state_eq(|| None::<String>);
    let error = use_state_eq(|| None::<String>);
    let Some(spec) = SettingSpec::find(props.name) else { return html! {} };
    let text = (*draft).clone().unwrap_or_else(|| props.now.clone());
    let set = {
        let (dispatch, now) = (props.dispatch.clone(), props.now.clone());
        let (n, members) = (props.n, props.members);
        let (draft, error) = (draft.clone(), error.clone());
        move |text: String| match forms::setting(spec.name, &text, n, members) {
            Ok(_) if text == now => draft.set(None),
            Ok(command) => {
                error.set(None);
                draft.set(None);
                dispatch.dispatch(Action::Do(command));
            }
            Err(wrong) => error.set(Some(wrong)),
        }
    };
    let id = format!("set-{}", spec.name);
    let control = if spec.choices().is_empty() {
        html! {
            <span class="with-button">
                { control(&id, spec, &text, Callback::from(move |text| draft.set(Some(text)))) }
                <button type="submit" class="button" aria-label={say::settings::set(spec.label())}>{ say::settings::SET }</button>
            </span>
        }
    } else {
        control(&id, spec, &text, Callback::from(set.clone()))
    };
    html! {
        <form class="setting" onsubmit={on_submit(move || set(text.clone()))}>
            { labelled(&id, spec, error.as_deref(), control) }
        </form>
    }
}
