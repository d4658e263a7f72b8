//! The form with all settings. Its changes apply to the running cluster, a replay or a new run.

mod draft;
mod row;

use std::rc::Rc;

use dynamo_analysis::timeouts::{Misfit, misfit};
use dynamo_session::commands::settings::{Values, help, is_live, matches};
use dynamo_session::session::{Action, Navigate, Replaying, UserInput};
use dynamo_session::shown::Shown;
use dynamo_session::store::Reply;
use dynamo_sim::script::{
    Line, SETTINGS, SettingGroup, SettingSpec, standard_term, unused_settings,
};
use dynamo_sim::{Command, Script};
use strum::VariantArray;
use yew::prelude::*;

use crate::kit::fields::{Choice, Field, on_submit, on_type};
use crate::kit::lock::for_command;
use crate::kit::pane::pane;
use crate::kit::tag;
use crate::kit::text::length;
use crate::state::store::{Dispatch, use_dispatch};
use draft::{Draft, use_draft};
use row::{in_words, row};

const PRESET_LABEL: &str = "N, R, W preset";
const PRESET_HINT: &str = "Configurations from section 6 of the paper.";

const APPLY: &str = "Apply";
const ABOUT: &str = "Apply changes the running cluster from now on. Replay shows your steps with \
    every changed value from the start.";
const SEARCH: &str = "Search settings";
/// The name of the list of presets, which is a field but no setting.
const PRESET: &str = "preset";

/// The settings at the top of the form. All others are in sections that are closed at first.
const COMMON: [&str; 7] = ["nodes", "n", "r", "w", "mode", "latency", "loss"];

/// Values of N, R and W that the paper names (6): label, then the three. `N` is the number in the
/// field for N.
const PRESETS: [(&str, [&str; 3]); 3] = [
    ("3, 2, 2: default", ["3", "2", "2"]),
    ("R = 1, W = N: fast reads", ["N", "1", "N"]),
    ("W = 1: highest write availability", ["N", "N", "1"]),
];

/// The settings as they are at the current moment.
pub(crate) fn settings(shown: &Shown, dispatch: &Dispatch) -> Html {
    let session = dispatch.session();
    let run = shown.run.get();
    let is_step = |line: &Line| !matches!(line.command, Command::Set(_));
    let props = FormProps {
        initial: Rc::new(Values::initial(&run.script().setup)),
        current: Rc::new(Values::current(&run.script().setup, &shown.view)),
        members: shown.view.newest().ring.members().len(),
        has_steps: session.offers().shortcuts && run.script().lines.iter().any(is_step),
    };
    html! { <Form ..props /> }
}

/// A component, so that the fields are not rendered again at every event.
#[derive(PartialEq, Properties)]
struct FormProps {
    initial: Rc<Values>,
    current: Rc<Values>,
    members: usize,
    /// Whether the run has commands that may be replayed.
    has_steps: bool,
}

/// What a button of the form does.
#[derive(Clone, Copy, PartialEq)]
enum Use {
    Apply,
    Start,
    Replay,
}

fn submit(how: Use, draft: &Draft, dispatch: &Dispatch, members: usize) -> Option<()> {
    let commands = draft.commands(members, how != Use::Apply)?;
    let mut actions = Vec::new();
    match how {
        Use::Apply => {}
        Use::Start => {
            let setup = draft.apply(draft.current.setup.clone())?;
            actions.push(Navigate::NewRun(Box::new(setup)).into());
        }
        Use::Replay => {
            draft.apply(draft.current.setup.clone())?;
            // What was typed stays, for whoever returns to try another value.
            dispatch.dispatch(Replaying::Open(draft.what_if()));
            return Some(());
        }
    }
    if !commands.is_empty() {
        actions.push(Action::InTurn(UserInput::Settings(commands)));
    }
    // The notice says why, and what was typed stays.
    if let Reply::Busy | Reply::Rejected(_) = dispatch.dispatch_together(actions) {
        return None;
    }
    draft.clear();
    Some(())
}

#[component]
fn Form(FormProps { initial, current, members, has_steps }: &FormProps) -> Html {
    let dispatch = use_dispatch();
    let draft = use_draft(initial.clone(), current.clone());
    let (query, focused) = (use_state_eq(String::new), use_state_eq(|| None));
    let on_focus = focused.setter().to_callback();
    use_effect_with((*draft.errors).clone(), |errors| {
        for (name, _) in errors {
            unfold(name);
        }
    });
    let run = {
        let (draft, members) = (draft.clone(), *members);
        Callback::from(move |how| _ = submit(how, &draft, &dispatch, members))
    };
    let pending = draft.pending();
    let can_replay = *has_steps && !draft.what_if().is_empty();
    let main = match pending.iter().all(|spec| is_live(spec)) {
        true => Use::Apply,
        false if can_replay => Use::Replay,
        false => Use::Start,
    };
    let button = |name: &'static str, how: Use| {
        let is_off = how == Use::Apply && main != Use::Apply;
        let onclick = (how != main && !is_off).then(|| run.reform(move |_: MouseEvent| how));
        for_command(html! {
            <button type={if how == main { "submit" } else { "button" }} form="settings" {onclick}
                class={classes!("button", (how == main && !pending.is_empty()).then_some("is-main"), (how == Use::Start && how != main).then_some("is-quiet"))} aria-disabled={is_off.then_some("true")}>{ name }</button>
        })
    };
    let onsubmit = on_submit({
        let run = run.clone();
        move || run.emit(main)
    });
    let is_searching = !query.trim().is_empty();
    // No search hides a wrong field, also while it is being corrected.
    let is_kept = |name| draft.error(name).is_some() || *focused == Some(name);
    let is_found =
        |spec: &SettingSpec| !is_searching || is_kept(spec.name) || matches(spec, &query);
    let rows = |specs: &[&'static SettingSpec]| -> Html {
        specs.iter().map(|spec| row(&draft, spec, is_found(spec), &on_focus)).collect()
    };
    let section = |group: &SettingGroup| {
        let specs = SETTINGS.iter().filter(|it| it.group == *group && !COMMON.contains(&it.name));
        let specs: Vec<_> = specs.collect();
        let changed = specs.iter().filter(|spec| draft.is_changed(spec.name)).count();
        html! {
            <details class="fold settings-group" open={is_searching} hidden={!specs.iter().any(|spec| is_found(spec))}>
                <summary>{ group.title() }<small>{ (changed > 0).then(|| format!("{changed} changed")) }</small></summary>
                { rows(&specs) }
            </details>
        }
    };
    let common: Vec<_> = COMMON.into_iter().filter_map(SettingSpec::find).collect();
    let has_presets = PRESET_LABEL.contains(&query.trim().to_ascii_lowercase());
    let is_none_found = !has_presets && !SETTINGS.iter().any(is_found);
    let body = html! {
        <form id="settings" {onsubmit}>
            <p class="nothing" role="status">{ is_none_found.then_some("No setting has this label or keyword.") }</p>
            { rows(&common) }
            <div class="settings-row" hidden={!has_presets} onfocusin={on_focus.reform(|_| Some(PRESET))}>{ presets(&draft) }</div>
            { for SettingGroup::VARIANTS.iter().map(section) }
        </form>
    };
    let errors = draft.errors.iter().filter_map(|(name, error)| {
        let text = format!("{}: {error}", SettingSpec::find(name)?.label());
        Some(html! { <p class="error">{ text }</p> })
    });
    let footer = html! {
        <>
            // The wrong field may be out of view.
            { for errors }
            { timeout_warning(&draft).unwrap_or_default() }
            { unused_warning(&draft).unwrap_or_default() }
            { help_box(&draft, *focused) }
            <div class="actions">{ button(APPLY, Use::Apply) }if can_replay { { button("Replay", Use::Replay) } }{ button("Start new run", Use::Start) }</div>
        </>
    };
    let search = query.setter();
    html! {
        <div class="settings-panel">
            <div class="settings-search" onfocusin={on_focus.reform(|_| None)}>
                <input id="settings-search" type="search" class="input" aria-label={SEARCH} placeholder={SEARCH} spellcheck="false"
                    autocapitalize="none" autocorrect="off" value={(*query).clone()} oninput={on_type(move |text| search.set(text))} />
                { restore_all(&draft).unwrap_or_default() }
            </div>
            { pane("tool-body", body, footer) }
        </div>
    }
}

/// Opens the section of a setting. Rendering `open` would close it again once its error is corrected.
fn unfold(name: &str) -> Option<()> {
    let field = gloo_utils::document().get_element_by_id(&format!("set-{name}"))?;
    field.closest("details").ok()??.set_attribute("open", "").ok()
}

/// Puts all fields back, if any has been changed.
fn restore_all(draft: &Draft) -> Option<Html> {
    let (draft, edits) = (draft.clone(), draft.restoration());
    (!edits.is_empty()).then(|| tag::button("link", "Restore all", move |_| draft.edit(&edits)))
}

/// Explains the field that last had the focus, below what remains to be applied.
fn help_box(draft: &Draft, focused: Option<&'static str>) -> Html {
    let pending = draft.pending();
    let state = match (pending.iter().find(|spec| !is_live(spec)), pending.len()) {
        (Some(fixed), _) => format!("“{}” needs a replay or a new run.", fixed.label()),
        (None, 0) => String::new(),
        (None, 1) => "1 change is not applied yet.".into(),
        (None, count) => format!("{count} changes are not applied yet."),
    };
    let text = match focused.and_then(SettingSpec::find) {
        Some(spec) => {
            let initial = draft.initial.text(spec.name);
            let began = match draft.is_changed(spec.name) {
                true => format!("Began as {}. ", in_words(spec, &initial)),
                false => String::new(),
            };
            format!("`{}` {began}{}", standard_term(spec.name), help(spec, &initial))
        }
        None if focused == Some(PRESET) => PRESET_HINT.into(),
        None => ABOUT.into(),
    };
    html! {
        <div class="pane settings-help">
            // With a new key, each text starts at its top.
            <div key={focused.unwrap_or_default()} class="pane-body" tabindex="0" role="note">
                <b>{ state }</b>
                { tag::hint(tag::with_code(&text)) }
            </div>
        </div>
    }
}

/// Warns of changes that have no effect, because another setting turns their mechanism off.
fn unused_warning(draft: &Draft) -> Option<Html> {
    let warnings_of = |setup| unused_settings(&Script::new(setup), &[]);
    let known = warnings_of(draft.current.setup.clone());
    let mut warnings = warnings_of(draft.applied(draft.current.setup.clone()).ok()?);
    warnings.retain(|warning| !known.contains(warning));
    (!warnings.is_empty()).then(|| html! { <p class="settings-warning">{ warnings.join(" ") }</p> })
}

/// Warns that the network in the form is too slow for its timeouts, and offers longer ones.
fn timeout_warning(draft: &Draft) -> Option<Html> {
    let setup = draft.applied(draft.current.setup.clone()).ok()?;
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
    let field =
        Field { id: "set-preset", label: PRESET_LABEL, hint: PRESET_HINT, ..Field::default() };
    let (mut of, mut now) = (vec![("", "custom")], "");
    for (label, values) in PRESETS {
        of.push((label, label));
        if preset(draft, values).iter().all(|(name, value)| draft.value(name) == *value) {
            now = label;
        }
    }
    field.around(html! { <Choice id="set-preset" {of} {now} on_choose={choose} /> })
}
