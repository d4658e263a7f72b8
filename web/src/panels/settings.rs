//! Settings. A live setting is changed by a command and applies from the current moment on. A
//! setting of the whole run needs a new run.

use crate::kit::fields::{Choice, Field, on_submit, on_type};
use crate::run::shown::PanelProps;
use crate::run::store::Dispatch;
use crate::run::store::use_dispatch;
use dynamo_sim::script::FIELDS;
use dynamo_sim::{Script, Setup};
use dynamo_words as say;
use yew::prelude::*;

use crate::panels::strategy::StrategyForm;
use crate::run::forms;
use crate::run::session::Action;
use crate::run::shown::Shown;
use crate::words::{SETTINGS, SettingWords, WHOLE};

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
    let mut now: Vec<String> = settings.all().iter().map(|setting| setting.to_string()).collect();
    now.push(format!("n={}", settings.quorum.n()));
    let value = |name: &str| {
        let pair = now.iter().filter_map(|text| text.split_once('='));
        pair.filter(|(other, _)| *other == name)
            .map(|(_, value)| value.to_string())
            .collect::<String>()
    };
    let (n, members) = (settings.quorum.n(), shown.view.newest().ring.members().len());
    let row = |words: &'static SettingWords| {
        let (now, dispatch) = (value(words.name), dispatch.clone());
        html! { <SettingRow key={words.name} {words} {now} {n} {members} {dispatch} /> }
    };
    if let Some(only) = &props.only {
        return SETTINGS.iter().flat_map(|it| it.1).filter(|it| it.name == only).map(row).collect();
    }
    html! {
        <>
            <p class="hint">{ say::settings::ABOUT }</p>
            { for SETTINGS.iter().map(|(group, settings)| html! {
                <section key={*group}>
                    <h3>{ *group }</h3>
                    { for settings.iter().map(row) }
                </section>
            }) }
            <section>
                <h3>{ say::settings::RING }</h3>
                <StrategyForm shown={shown.clone()} />
            </section>
            <WholeRun shown={shown.clone()} />
        </>
    }
}

/// One setting. Typed text stays until it is applied or equals the current value.
#[derive(Clone, PartialEq, Properties)]
struct SettingRowProps {
    words: &'static SettingWords,
    now: String,
    n: u8,
    members: usize,
    dispatch: Dispatch,
}

#[component]
fn SettingRow(props: &SettingRowProps) -> Html {
    let words = props.words;
    let draft = use_state_eq(|| None::<String>);
    let error = use_state_eq(|| None::<String>);
    let text = (*draft).clone().unwrap_or_else(|| props.now.clone());
    let set = {
        let (dispatch, now) = (props.dispatch.clone(), props.now.clone());
        let (n, members) = (props.n, props.members);
        let (draft, error) = (draft.clone(), error.clone());
        move |text: String| match forms::setting(words.name, &text, n, members) {
            Ok(_) if text == now => draft.set(None),
            Ok(command) => {
                error.set(None);
                draft.set(None);
                dispatch.dispatch(Action::Do(command));
            }
            Err(wrong) => error.set(Some(wrong)),
        }
    };
    let id = format!("set-{}", words.name);
    let control = if !words.choices.is_empty() {
        choices(&id, words, &text, Callback::from(set.clone()))
    } else {
        let oninput = on_type({
            let draft = draft.clone();
            move |text| draft.set(Some(text))
        });
        html! {
            <span class="with-button">
                <input id={id.clone()} class="input" autocomplete="off" spellcheck="false" autocapitalize="none"
                    aria-describedby={format!("{id}-more")} value={text.clone()} {oninput} />
                <button type="submit" class="button" aria-label={say::settings::set(words.label)}>{ say::settings::SET }</button>
            </span>
        }
    };
    html! {
        <form class="setting" onsubmit={on_submit(move || set(text.clone()))}>
            { field(&id, words, error.as_deref(), control) }
        </form>
    }
}

fn field(id: &str, words: &SettingWords, error: Option<&str>, control: Html) -> Html {
    let hint = format!("{} {}", words.does, words.paper);
    Field { id, label: words.label, error, hint: &hint, ..Field::default() }.around(control)
}

fn choices(id: &str, words: &SettingWords, now: &str, on_choose: Callback<String>) -> Html {
    let of = words.choices.iter().map(|name| (*name, *name)).collect::<Vec<_>>();
    html! { <Choice id={id.to_string()} {of} now={now.to_string()} {on_choose} /> }
}

/// The settings of the whole run. Changing one starts a new run.
#[component]
fn WholeRun(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    // The fields that were changed, with their values.
    let chosen = use_state_eq(Vec::<(&'static str, String)>::new);
    let errors = use_state_eq(Vec::<forms::SetupError>::new);
    let setup = shown.view.settings.over(&shown.run.get().script().setup);
    let value = |name: &str| {
        let typed = chosen.iter().find(|(other, _)| *other == name).map(|it| it.1.clone());
        let field = FIELDS.iter().find(|field| field.name == name);
        typed.or_else(|| field.map(|field| (field.show)(&setup))).unwrap_or_default()
    };
    let change = |name: &'static str| {
        let chosen = chosen.clone();
        Callback::from(move |text: String| {
            let mut next = (*chosen).clone();
            next.retain(|(other, _)| *other != name);
            next.push((name, text));
            chosen.set(next);
        })
    };
    // Starts a run with the changed fields, or shows what is wrong with them.
    let begin = |base: Setup, action: fn(&Shown, Setup) -> Action| {
        let (dispatch, shown) = (dispatch.clone(), shown.clone());
        let (chosen, errors) = (chosen.clone(), errors.clone());
        move || match forms::setup(base.clone(), &chosen) {
            Ok(setup) => {
                chosen.set(Vec::new());
                errors.set(Vec::new());
                dispatch.dispatch(action(&shown, setup));
            }
            Err(wrong) => errors.set(wrong),
        }
    };
    let fresh = begin(setup.clone(), |_, setup| Action::NewRun(Box::new(setup)));
    let same_acts = begin(shown.run.get().script().setup.clone(), |shown, setup| {
        let script = Script { setup, ..shown.run.get().script().clone() };
        Action::Open(Box::new(script.into()))
    });
    html! {
        <section>
            <h3>{ say::settings::WHOLE_RUN }</h3>
            <form class="form" onsubmit={on_submit(fresh)}>
                <p class="hint">{ say::settings::WHOLE_RUN_ABOUT }</p>
                { for WHOLE.iter().map(|words| {
                    let id = format!("whole-{}", words.name);
                    let error = errors.iter().find(|wrong| wrong.0 == words.name);
                    let (now, change) = (value(words.name), change(words.name));
                    let control = if words.choices.is_empty() {
                        html! {
                            <input id={id.clone()} class="input" autocomplete="off" inputmode="numeric"
                                aria-describedby={format!("{id}-more")} value={now}
                                oninput={on_type(move |text| change.emit(text))} />
                        }
                    } else {
                        choices(&id, words, &now, change)
                    };
                    field(&id, words, error.map(|it| it.1.as_str()), control)
                }) }
                <div class="actions">
                    <button type="submit" class="button is-main">{ say::settings::FROM_THIS_SETUP }</button>
                    <button type="button" class="button"
                        onclick={Callback::from(move |_| same_acts())}>{ say::settings::SAME_ACTS }</button>
                </div>
            </form>
        </section>
    }
}
