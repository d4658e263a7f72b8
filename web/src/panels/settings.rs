//! Settings. A live setting is changed by a command and applies from the current moment on. A
//! setting of the whole run needs a new run.

use dynamo_sim::script::{SettingGroup, SettingSpec};
use dynamo_sim::{Script, Setup};
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::fields::on_submit;
use crate::panels::setting_fields::{control, grouped, labelled, use_draft};
use crate::panels::strategy::StrategyForm;
use crate::run::forms;
use crate::run::session::Action;
use crate::run::shown::Shown;
use crate::run::store::{Dispatch, use_dispatch};

/// Whether a command changes it: `set`, or `replicas` for N.
fn is_live(spec: &SettingSpec) -> bool {
    spec.is_live() || spec.name == "n"
}

/// Whether the same actions can be replayed with another value. The size and the layout of the
/// cluster are left to the form for a new run.
fn is_fixed(spec: &SettingSpec) -> bool {
    !is_live(spec) && !matches!(spec.group, SettingGroup::Cluster | SettingGroup::Placement)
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

/// All settings.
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
            <WholeRun current={settings.over(&shown.run.get().script().setup)} />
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

#[derive(PartialEq, Properties)]
struct WholeRunProps {
    /// The setup with the live settings as they are now.
    current: Setup,
}

/// The settings of the whole run. Changing one starts a new run.
#[component]
fn WholeRun(WholeRunProps { current }: &WholeRunProps) -> Html {
    let dispatch = use_dispatch();
    let draft = use_draft("whole", current.clone());
    let fresh = {
        let (dispatch, draft, current) = (dispatch.clone(), draft.clone(), current.clone());
        move || {
            let Some(setup) = draft.apply(current.clone()) else { return };
            draft.clear();
            dispatch.dispatch(Action::NewRun(Box::new(setup)));
        }
    };
    let same_acts = {
        let draft = draft.clone();
        move || {
            let script = dispatch.session().document.run.get().script().clone();
            let Some(setup) = draft.apply(script.setup.clone()) else { return };
            draft.clear();
            dispatch.dispatch(Action::Open(Box::new(Script { setup, ..script }.into())));
        }
    };
    html! {
        <section>
            <h3>{ say::settings::WHOLE_RUN }</h3>
            <form class="form" onsubmit={on_submit(fresh)}>
                <p class="hint">{ say::settings::WHOLE_RUN_ABOUT }</p>
                { for grouped(is_fixed).flat_map(|(_, specs)| specs).map(|spec| draft.field(spec)) }
                <div class="actions">
                    <button type="submit" class="button is-main">{ say::settings::FROM_THIS_SETUP }</button>
                    <button type="button" class="button"
                        onclick={Callback::from(move |_| same_acts())}>{ say::settings::SAME_ACTS }</button>
                </div>
                // The wrong setting may be far above the button, or not in this form.
                { for draft.errors(|_| true).iter().map(|error| html! { <p class="error">{ error }</p> }) }
            </form>
        </section>
    }
}
