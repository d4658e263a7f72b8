//! A form that starts a new run with another setup, empty or with the actions of the current one.

use dynamo_sim::script::{SETTINGS, SettingGroup, SettingSpec};
use dynamo_sim::{Script, Seed, Setup};
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::fields::{Field, on_choose, on_submit};
use crate::panels::setting_fields::{Draft, grouped, use_draft};
use crate::run::forms;
use crate::run::session::Action;
use crate::run::shown::PanelProps;
use crate::run::store::use_dispatch;

/// The settings at the top of the form. All others are in sections that are closed at first.
const MAIN: [&str; 16] = [
    "nodes",
    "n",
    "r",
    "w",
    "retries",
    "seed",
    "answer-within",
    "deadline",
    "exchange-every",
    "driven",
    "mode",
    "detector",
    "coordinator",
    "not-found",
    "engine",
    "versions",
];

/// Values of N, R and W that the paper names (6): label, then the three. `N` is the number in the
/// field for N.
const PRESETS: [(&str, [&str; 3]); 3] = [
    (say::new_run::USUAL, ["3", "2", "2"]),
    (say::new_run::READ_ENGINE, ["N", "1", "N"]),
    (say::new_run::NEVER_REFUSE, ["N", "N", "1"]),
];

fn is_placement(spec: &SettingSpec) -> bool {
    spec.group == SettingGroup::Placement || spec.name == "zone-latency"
}

fn is_more(spec: &SettingSpec) -> bool {
    spec.field.is_some() && !MAIN.contains(&spec.name) && !is_placement(spec)
}

/// The form for a new run.
#[component]
pub fn NewRun(props: &PanelProps) -> Html {
    let shown = &props.shown;
    html! { <Form current={shown.view.settings.over(&shown.run.get().script().setup)} /> }
}

/// Separate from [`NewRun`], so that the fields are not rendered again at every event.
#[derive(PartialEq, Properties)]
struct FormProps {
    /// The setup with the live settings as they are now.
    current: Setup,
}

#[component]
fn Form(FormProps { current }: &FormProps) -> Html {
    let dispatch = use_dispatch();
    let draft = use_draft("new", current.clone());
    let start = {
        let (dispatch, draft, current) = (dispatch.clone(), draft.clone(), current.clone());
        move || {
            let Some(setup) = draft.apply(current.clone()) else { return };
            draft.clear();
            dispatch.dispatch(Action::NewRun(Box::new(setup)));
        }
    };
    let replay = {
        let (dispatch, draft) = (dispatch.clone(), draft.clone());
        Callback::from(move |_| {
            let script = dispatch.session().document.run.get().script().clone();
            let Some(setup) = draft.apply(script.setup.clone()) else { return };
            draft.clear();
            dispatch.dispatch(Action::Open(Box::new(Script { setup, ..script }.into())));
        })
    };
    let restore_defaults = {
        let draft = draft.clone();
        Callback::from(move |_| {
            let defaults = Setup::default();
            let names = SETTINGS.iter().filter(|spec| is_more(spec)).map(|spec| spec.name);
            draft
                .edit(&names.map(|name| (name, forms::value(&defaults, name))).collect::<Vec<_>>());
        })
    };
    let restore_defaults = html! {
        <button type="button" class="button is-small" onclick={restore_defaults}>{ say::toolbox::RESTORE_DEFAULTS }</button>
    };
    let other_seed = Callback::from(move |_| {
        let mut script: Script = dispatch.session().document.run.get().script().clone();
        script.setup.seed = Seed(script.setup.seed.0.wrapping_add(1));
        dispatch.dispatch(Action::Open(Box::new(script.into())));
    });
    let field = |spec| draft.field(spec);
    html! {
        <form class="form" onsubmit={on_submit(start)}>
            <p class="hint">{ say::toolbox::NEW_CLUSTER_ABOUT }</p>
            <div class="grid">
                { presets(&draft) }
                { for MAIN.into_iter().filter_map(SettingSpec::find).map(field) }
            </div>
            { section(&draft, say::new_run::WHERE_KEYS_LIE, html! {}, is_placement) }
            { section(&draft, say::new_run::MORE, restore_defaults, is_more) }
            <div class="actions">
                <button type="submit" class="button is-main">{ say::new_run::START }</button>
                <button type="button" class="button" onclick={replay}>{ say::settings::SAME_ACTS }</button>
                <button type="button" class="button" onclick={other_seed}>{ say::new_run::SAME_ACTS_NEXT_SEED }</button>
            </div>
            // The wrong field may be far above the button.
            { for draft.errors(|_| true).iter().map(|error| html! { <p class="error">{ error }</p> }) }
            <p class="hint">{ say::new_run::UNDO_ABOUT }</p>
        </form>
    }
}

/// A section that opens when one of its fields is wrong.
fn section(draft: &Draft, title: &str, head: Html, has: fn(&SettingSpec) -> bool) -> Html {
    html! {
        <details open={!draft.errors(has).is_empty()}>
            <summary>{ title }</summary>
            { head }
            { for grouped(has).flat_map(|(_, specs)| specs).map(|spec| draft.field(spec)) }
        </details>
    }
}

/// The fields that a preset fills in.
fn preset(draft: &Draft, [n, r, w]: [&str; 3]) -> [(&'static str, String); 3] {
    [("n", n), ("r", r), ("w", w)]
        .map(|(name, value)| (name, if value == "N" { draft.value("n") } else { value.into() }))
}

fn presets(draft: &Draft) -> Html {
    let choose = {
        let draft = draft.clone();
        move |label: String| {
            if let Some((_, values)) = PRESETS.iter().find(|(other, _)| *other == label) {
                draft.edit(&preset(&draft, *values));
            }
        }
    };
    let field = Field {
        id: "new-preset",
        label: say::new_run::PRESET,
        hint: say::new_run::PRESET_ABOUT,
        class: "is-wide",
        ..Field::default()
    };
    field.around(html! {
        <select id="new-preset" class="input" aria-describedby="new-preset-more" onchange={on_choose(choose)}>
            <option value="">{ say::new_run::AS_BELOW }</option>
            { for PRESETS.iter().map(|(label, values)| {
                let selected = preset(draft, *values).iter().all(|(name, value)| draft.value(name) == *value);
                html! { <option value={*label} {selected}>{ *label }</option> }
            }) }
        </select>
    })
}
