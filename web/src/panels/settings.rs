//! The form with all settings. Its changes apply to the running cluster, or start a new run.

use dynamo_session::commands::forms;
use dynamo_session::session::{Action, Navigate};
use dynamo_session::trace::timeouts::{Misfit, misfit};
use dynamo_sim::script::{SETTINGS, SettingGroup, SettingSpec};
use dynamo_sim::{Script, Seed, Setup};
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::fields::{Field, on_choose, on_submit};
use crate::kit::pane::pane;
use crate::kit::tag;
use crate::kit::text::length;
use crate::panels::setting_fields::{Draft, grouped, is_live, use_draft};
use crate::panels::strategy::StrategyForm;
use crate::state::shown::PanelProps;
use crate::state::store::{Dispatch, use_dispatch};

const APPLY: &str = "Apply";

/// The settings at the top of the form. All others are in sections that are closed at first.
const COMMON: [&str; 7] = ["nodes", "n", "r", "w", "mode", "latency", "loss"];

/// Values of N, R and W that the paper names (6): label, then the three. `N` is the number in the
/// field for N.
const PRESETS: [(&str, [&str; 3]); 3] = [
    (say::new_run::USUAL, ["3", "2", "2"]),
    (say::new_run::READ_ENGINE, ["N", "1", "N"]),
    (say::new_run::NEVER_REFUSE, ["N", "N", "1"]),
];

fn is_rare(spec: &SettingSpec) -> bool {
    !COMMON.contains(&spec.name)
}

/// The settings as they are at the current moment.
#[component]
pub fn Settings(PanelProps { shown }: &PanelProps) -> Html {
    let footer = use_memo((), |()| gloo_utils::document().create_element("div").ok());
    let Some(footer) = Option::clone(&footer) else { return Html::default() };
    let settings = &shown.view.settings;
    let live = SETTINGS.iter().filter(|spec| spec.field.is_none());
    let props = FormProps {
        current: settings.over(&shown.run.get().script().setup),
        live: live.filter_map(|it| Some((it.name, it.current(settings)?.describe().1))).collect(),
        members: shown.view.newest().ring.members().len(),
        footer: footer.clone(),
    };
    let body = html! {
        <>
            <Form ..props />
            <details class="settings-group">
                <summary>{ say::new_run::WHERE_KEYS_LIE }</summary>
                <StrategyForm shown={shown.clone()} />
            </details>
        </>
    };
    pane("tool-body", body, Html::VRef(footer.into()))
}

/// A component, so that the fields are not rendered again at every event.
#[derive(PartialEq, Properties)]
struct FormProps {
    /// The setup with the live settings as they are now.
    current: Setup,
    /// The values of the settings that are no part of a setup.
    live: Vec<(&'static str, String)>,
    members: usize,
    /// Where the main buttons go. Another form follows this one in the body of the pane.
    footer: web_sys::Element,
}

/// What a button of the form does.
#[derive(Clone, Copy, PartialEq)]
enum Use {
    Apply,
    Start,
    Replay,
    NextSeed,
}

fn submit(how: Use, draft: &Draft, dispatch: &Dispatch, members: usize) -> Option<()> {
    let script = dispatch.session().document.run.get().script().clone();
    let commands = draft.commands(members, |spec| how == Use::Apply || spec.field.is_none())?;
    match how {
        Use::Apply => {}
        Use::Start => {
            dispatch.dispatch(Navigate::NewRun(Box::new(draft.apply(draft.base.clone())?)))
        }
        Use::Replay | Use::NextSeed => {
            let mut setup = draft.apply(script.setup.clone())?;
            setup.seed = Seed(setup.seed.0.wrapping_add((how == Use::NextSeed).into()));
            dispatch.dispatch(Navigate::Edit(Box::new(Script { setup, ..script }.into())));
        }
    }
    for command in commands {
        dispatch.dispatch(Action::in_turn(command));
        // The notice says why, and what was typed stays.
        dispatch.session().notice.as_ref().is_none_or(|it| !it.is_error).then_some(())?;
    }
    draft.clear();
    Some(())
}

#[component]
fn Form(FormProps { current, live, members, footer }: &FormProps) -> Html {
    let dispatch = use_dispatch();
    let draft = use_draft("set", current.clone()).with_live(live.clone());
    let run = {
        let (draft, members) = (draft.clone(), *members);
        Callback::from(move |how| _ = submit(how, &draft, &dispatch, members))
    };
    let fixed = draft.changed().find(|spec| !is_live(spec));
    let main = if fixed.is_some() { Use::Start } else { Use::Apply };
    let button = |name: &'static str, how: Use| {
        let is_off = how == Use::Apply && fixed.is_some();
        let onclick = (how != main && !is_off).then(|| run.reform(move |_: MouseEvent| how));
        html! {
            <button type={if how == main { "submit" } else { "button" }} form="settings" {onclick}
                class={classes!("button", (how == main).then_some("is-main"))} aria-disabled={is_off.then_some("true")}>{ name }</button>
        }
    };
    let onsubmit = on_submit({
        let run = run.clone();
        move || run.emit(main)
    });
    let field = |spec| draft.field(spec);
    let restore_defaults = {
        let draft = draft.clone();
        Callback::from(move |_| {
            let defaults = Setup::default();
            let is_reset = |it: &&SettingSpec| {
                it.field.is_some() && is_rare(it) && it.group != SettingGroup::Placement
            };
            let names = SETTINGS.iter().filter(is_reset).map(|spec| spec.name);
            draft
                .edit(&names.map(|name| (name, forms::value(&defaults, name))).collect::<Vec<_>>());
        })
    };
    let section = |(title, specs): (&'static str, Vec<&'static SettingSpec>)| {
        html! {
            <details class="settings-group" open={specs.iter().any(|it| draft.is_wrong(it))}>
                <summary>{ title }</summary>
                { for specs.into_iter().map(field) }
            </details>
        }
    };
    let buttons = html! {
        <div class="actions settings-submit">
            // The wrong field may be out of view.
            { for draft.errors(|_| true).iter().map(|error| html! { <p class="error">{ error }</p> }) }
            { timeout_warning(&draft).unwrap_or_default() }
            if let Some(spec) = fixed {
                { tag::hint(format!("“{}” needs a new run. {}", spec.label(), say::new_run::UNDO_ABOUT)) }
            }
            { button(APPLY, Use::Apply) }
            { button(say::new_run::START, Use::Start) }
        </div>
    };
    html! {
        <form id="settings" class="form settings" {onsubmit}>
            { tag::hint(say::settings::ABOUT) }
            <div class="settings-common">
                { for COMMON.into_iter().filter_map(SettingSpec::find).map(field) }
                { presets(&draft) }
            </div>
            <div>
                { tag::heading(say::new_run::MORE) }
                { for grouped(is_rare).map(section) }
            </div>
            <div class="actions">
                { tag::button("button", say::toolbox::RESTORE_DEFAULTS, restore_defaults) }
                { button(say::settings::SAME_ACTS, Use::Replay) }
                { button(say::new_run::SAME_ACTS_NEXT_SEED, Use::NextSeed) }
            </div>
            { create_portal(buttons, footer.clone()) }
        </form>
    }
}

/// Warns that the network in the form is too slow for its timeouts, and offers longer ones.
fn timeout_warning(draft: &Draft) -> Option<Html> {
    let setup = draft.applied(draft.base.clone()).ok()?;
    let Misfit { round_trip, fields } = misfit(&setup)?;
    let text = format!(
        "A round trip to a replica can take {}, but times out after {}. Healthy nodes will be suspected.",
        length(round_trip),
        length(setup.config.answer_within),
    );
    let draft = draft.clone();
    let onclick = Callback::from(move |_: MouseEvent| draft.edit(&fields));
    Some(html! {
        <div class="settings-warning">
            <p data-say="text">{ text }</p>
            { tag::button("button is-small", "Raise timeouts", onclick) }
        </div>
    })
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
        id: "set-preset",
        label: say::new_run::PRESET,
        hint: say::new_run::PRESET_ABOUT,
        class: "is-wide",
        ..Field::default()
    };
    field.around(html! {
        <select id="set-preset" class="input" aria-describedby="set-preset-more" onchange={on_choose(choose)}>
            <option value="">{ say::new_run::AS_BELOW }</option>
            { for PRESETS.iter().map(|(label, values)| {
                let selected = preset(draft, *values).iter().all(|(name, value)| draft.value(name) == *value);
                html! { <option value={*label} {selected}>{ *label }</option> }
            }) }
        </select>
    })
}
