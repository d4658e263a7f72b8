//! A form that starts a new run with its own setup.

use crate::kit::fields::{Field, on_choose, on_submit, on_type};
use crate::run::shown::PanelProps;
use crate::run::store::use_dispatch;
use dynamo_sim::{Script, Seed, Setup};
use dynamo_words as say;
use yew::prelude::*;

use crate::run::forms;
use crate::run::session::Action;
use crate::words;

/// The fields with a text: name in the script, label, hint.
const FIELDS: [(&str, &str, &str); 7] = [
    ("nodes", say::new_run::NODES, say::new_run::NODES_ABOUT),
    ("n", "N", say::new_run::N_ABOUT),
    ("r", "R", say::new_run::R_ABOUT),
    ("w", "W", say::new_run::W_ABOUT),
    ("retries", say::settings::RETRIES, say::new_run::RETRIES_ABOUT),
    ("seed", say::new_run::SEED, say::new_run::SEED_ABOUT),
    ("exchange-every", say::settings::EXCHANGE_EVERY, say::new_run::EXCHANGE_ABOUT),
];

/// The fields with a list of choices: name in the script, label, hint, choices.
const CHOICES: [(&str, &str, &str, [&str; 3]); 5] = [
    (
        "detector",
        say::settings::WHO_SEEMS_DOWN,
        say::new_run::DETECTOR_ABOUT,
        ["timeouts", "phi", "erratic"],
    ),
    (
        "coordinator",
        say::settings::COORDINATOR,
        say::new_run::COORDINATOR_ABOUT,
        ["any", "first", "fastest"],
    ),
    (
        "not-found",
        say::settings::NOT_FOUND,
        say::new_run::NOT_FOUND_ABOUT,
        ["counts", "waits", "majority"],
    ),
    ("engine", say::new_run::STORAGE, say::new_run::STORAGE_ABOUT, ["memory", "buffered", "log"]),
    ("versions", say::new_run::VERSIONS, say::new_run::VERSIONS_ABOUT, ["dotted", "clocks", "lww"]),
];

/// Values of N, R and W that the paper names (6): label, then the three. `N` is the number in the
/// field for N.
const PRESETS: [(&str, [&str; 3]); 3] = [
    (say::new_run::USUAL, ["3", "2", "2"]),
    (say::new_run::READ_ENGINE, ["N", "1", "N"]),
    (say::new_run::NEVER_REFUSE, ["N", "N", "1"]),
];

/// The fields for the placement of keys, in a part of the form that is closed at first.
const PLACEMENT: [(&str, &str, &str); 6] = [
    ("strategy", say::settings::STRATEGY, say::new_run::STRATEGY_ABOUT),
    ("tokens", say::settings::TOKENS, say::new_run::TOKENS_ABOUT),
    ("partitions", say::settings::PARTITIONS, say::new_run::PARTITIONS_ABOUT),
    ("weights", say::new_run::WEIGHTS, say::new_run::WEIGHTS_ABOUT),
    ("zones", say::new_run::ZONES, say::new_run::ZONES_ABOUT),
    ("zone-latency", say::settings::ZONE_LATENCY, say::new_run::ZONE_LATENCY_ABOUT),
];

/// The form for a new run.
#[component]
pub fn NewRun(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    let fields = use_state_eq(|| {
        let setup = shown.run.get().script().setup.clone();
        let read = |(name, ..): &(&'static str, &str, &str)| {
            let field = dynamo_sim::script::FIELDS.iter().find(|field| field.name == *name);
            (*name, field.map(|field| (field.show)(&setup)).unwrap_or_default())
        };
        let mut fields: Vec<(&'static str, String)> =
            FIELDS.iter().chain(&PLACEMENT).map(read).collect();
        fields.push(("engine", setup.config.engine.to_string()));
        fields.push(("versions", setup.config.versions.to_string()));
        fields.push(("mode", setup.strictness.to_string()));
        fields.push(("coordinator", setup.config.coordinator.to_string()));
        fields.push(("detector", setup.config.detector.to_string()));
        fields.push(("driven", setup.driven.to_string()));
        fields.push(("not-found", setup.not_found.to_string()));
        fields
    });
    let errors = use_state_eq(Vec::<forms::SetupError>::new);
    let start = {
        let (dispatch, fields, errors) = (dispatch.clone(), fields.clone(), errors.clone());
        let base =
            Setup { layout: shown.run.get().script().setup.layout.clone(), ..Setup::default() };
        move || match forms::setup(base.clone(), &fields) {
            Ok(setup) => {
                errors.set(Vec::new());
                dispatch.dispatch(Action::NewRun(Box::new(setup)));
            }
            Err(wrong) => errors.set(wrong),
        }
    };
    let change = |name: &'static str| {
        let fields = fields.clone();
        move |text: String| {
            let mut next = (*fields).clone();
            if let Some(field) = next.iter_mut().find(|(other, _)| *other == name) {
                field.1 = text;
            }
            fields.set(next);
        }
    };
    let preset = {
        let fields = fields.clone();
        move |label: String| {
            let Some((_, three)) = PRESETS.iter().find(|(other, _)| *other == label) else {
                return;
            };
            let mut next = (*fields).clone();
            let n = next.iter().find(|(name, _)| *name == "n").map(|it| it.1.clone());
            for (name, number) in ["n", "r", "w"].iter().zip(three) {
                let number = n.clone().filter(|_| *number == "N").unwrap_or(number.to_string());
                if let Some(field) = next.iter_mut().find(|(other, _)| other == name) {
                    field.1 = number;
                }
            }
            fields.set(next);
        }
    };
    let other_seed = {
        let (dispatch, shown) = (dispatch.clone(), shown.clone());
        Callback::from(move |_| {
            let mut script: Script = shown.run.get().script().clone();
            script.setup.seed = Seed(script.setup.seed.0.wrapping_add(1));
            dispatch.dispatch(Action::Open(Box::new(script.into())));
        })
    };
    let value = |name: &str| {
        fields.iter().find(|(other, _)| *other == name).map(|it| it.1.clone()).unwrap_or_default()
    };
    let mode = Field {
        id: "new-mode",
        label: say::settings::MODE,
        hint: say::new_run::QUORUM_ABOUT,
        ..Field::default()
    };
    let driven = Field {
        id: "new-driven",
        label: say::settings::DRIVEN,
        hint: say::new_run::DRIVEN_BY_ABOUT,
        ..Field::default()
    };
    let usual = Field {
        id: "new-preset",
        label: say::new_run::PRESET,
        hint: say::new_run::PRESET_ABOUT,
        class: "is-wide",
        ..Field::default()
    };
    let input = |(name, label, hint): &(&'static str, &'static str, &'static str)| {
        let id = format!("new-{name}");
        let error = errors.iter().find(|(wrong, _)| wrong == name).map(|it| it.1.as_str());
        Field { id: &id, label, error, hint, ..Field::default() }.around(html! {
            <input id={id.clone()} class="input" autocomplete="off" spellcheck="false" autocapitalize="none"
                inputmode={if value(name).parse::<u64>().is_ok() { "numeric" } else { "text" }}
                aria-describedby={format!("new-{name}-more")} value={value(name)}
                oninput={on_type(change(name))} />
        })
    };
    let is_wrong = PLACEMENT.iter().any(|field| errors.iter().any(|wrong| wrong.0 == field.0));
    html! {
        <>
            <form class="form" onsubmit={on_submit(start)}>
                <div class="grid">
                { usual.around(html! {
                    <select id="new-preset" class="input" aria-describedby="new-preset-more" onchange={on_choose(preset)}>
                        <option value="">{ say::new_run::AS_BELOW }</option>
                        { for PRESETS.iter().map(|(label, three)| {
                            let set = |(name, number): (&&str, &&str)| {
                                value(name) == if *number == "N" { value("n") } else { number.to_string() }
                            };
                            let selected = ["n", "r", "w"].iter().zip(three).all(set);
                            html! { <option value={*label} {selected}>{ *label }</option> }
                        }) }
                    </select>
                }) }
                { for FIELDS.iter().map(input) }
                { mode.around(html! {
                    <select id="new-mode" class="input" aria-describedby="new-mode-more" onchange={on_choose(change("mode"))}>
                        { for words::MODES.map(|name| html! {
                            <option value={name} selected={value("mode") == name}>{ name }</option>
                        }) }
                    </select>
                }) }
                { driven.around(html! {
                    <select id="new-driven" class="input" aria-describedby="new-driven-more" onchange={on_choose(change("driven"))}>
                        { for ["server", "client"].map(|name| html! {
                            <option value={name} selected={value("driven") == name}>{ name }</option>
                        }) }
                    </select>
                }) }
                { for CHOICES.iter().map(|(name, label, hint, choices)| {
                    let id = format!("new-{name}");
                    Field { id: &id, label, hint, ..Field::default() }.around(html! {
                        <select id={id.clone()} class="input" aria-describedby={format!("new-{name}-more")}
                            onchange={on_choose(change(name))}>
                            { for choices.iter().map(|choice| html! {
                                <option value={*choice} selected={value(name) == *choice}>{ *choice }</option>
                            }) }
                        </select>
                    })
                }) }
                </div>
                <details open={is_wrong}>
                    <summary>{ say::new_run::WHERE_KEYS_LIE }</summary>
                    { for PLACEMENT.iter().map(input) }
                </details>
                <div class="actions">
                    <button type="submit" class="button is-main">{ say::new_run::START }</button>
                    <button type="button" class="button" onclick={other_seed}>{ say::new_run::SAME_ACTS_NEXT_SEED }</button>
                </div>
                <p class="hint">{ say::new_run::UNDO_ABOUT }</p>
            </form>
        </>
    }
}
