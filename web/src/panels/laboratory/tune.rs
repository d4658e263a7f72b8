//! "Choose N, R and W": the form. It follows the current cluster until the user edits it, opens a
//! link or opens an example run.

mod table;

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_lab::tune::{Input, Inputs, Scenario, Tuning};
use dynamo_words::{share, tune as say};
use yew::prelude::*;

use super::phase::Phase;
use super::runner::use_runner;
use crate::kit::dialog::focus;
use crate::kit::fields::{Choice, Field, on_submit, on_type};
use crate::kit::hooks::use_window_event;
use crate::platform::{clipboard, location};
use crate::run::shown::Shown;
use table::{Results, Runs};

const PERCENTILES: [(&str, &str); 3] = [("95", "p95"), ("99", "p99"), ("99.9", "p99.9")];

/// The props of [`Tune`].
#[derive(PartialEq, Properties)]
pub struct TuneProps {
    /// The current run.
    pub shown: Shown,
    /// While another question is shown, it keeps its state and does not run.
    pub is_shown: bool,
    /// Called when a link asks for it.
    pub on_link: Callback<()>,
}

#[derive(Default)]
struct State {
    /// The fields, in the order of [`Input::ALL`].
    texts: Vec<String>,
    is_pinned: bool,
    error: Option<(Input, String)>,
    runs: Option<Runs>,
    seeds: u64,
    is_going: bool,
    /// The link that was asked for, and whether it was copied.
    link: Option<(String, Option<bool>)>,
}

impl State {
    fn read(&self) -> Result<Inputs, (Input, String)> {
        let texts = Input::ALL.iter().zip(&self.texts).map(|(it, text)| (it.0, text.as_str()));
        Inputs::read(&texts.filter(|(input, _)| self.has(*input)).collect::<Vec<_>>())
    }

    fn has(&self, input: Input) -> bool {
        input != Input::Delay || self.texts[Input::DataCentres as usize].trim() != "1"
    }

    fn inputs(&self) -> Option<&Inputs> {
        self.runs.as_ref().map(|runs| runs.tuning.inputs())
    }

    /// Whether the table is for the inputs in the form.
    fn is_current(&self) -> bool {
        self.read().is_ok_and(|inputs| Some(&inputs) == self.inputs())
    }

    fn start(&mut self, inputs: &Inputs) {
        self.texts = Input::ALL.iter().map(|it| inputs.text(it.0)).collect();
        self.link = None;
        let tuning = self.read().and_then(|it| Tuning::new(it).map_err(|it| (Input::Nodes, it)));
        (self.is_going, self.error) = (tuning.is_ok(), tuning.as_ref().err().cloned());
        self.runs = tuning.ok().map(|tuning| {
            self.seeds = tuning.seeds();
            Runs { study: Rc::new(RefCell::new(tuning.study())), tuning: Rc::new(tuning) }
        });
    }

    /// The valid inputs. Otherwise the wrong field shows its error and gets the focus.
    fn validate(&mut self) -> Option<Inputs> {
        let inputs = self.read();
        self.error = inputs.as_ref().err().cloned();
        inputs.inspect_err(|(input, _)| focus(&id(*input))).ok()
    }

    fn submit(&mut self) {
        let Some(inputs) = self.validate() else { return };
        match &self.runs {
            Some(runs) if self.is_current() => {
                if !self.is_going && runs.study.borrow().seeds() >= self.seeds {
                    self.seeds *= 2;
                }
                self.is_going = !self.is_going;
            }
            _ => self.start(&inputs),
        }
    }

    fn edit(&mut self, input: Input, text: String) {
        self.texts[input as usize] = text;
        (self.is_pinned, self.is_going, self.error, self.link) = (true, false, None, None);
    }

    /// Starts with the inputs in the address, if it has any.
    fn follow_link(&mut self) -> bool {
        let Some(Ok(inputs)) = Inputs::from_fragment(&location::hash()) else { return false };
        self.is_pinned = true;
        self.start(&inputs);
        true
    }
}

fn id(input: Input) -> String {
    format!("tune-{}", input.name())
}

/// The state, and a way to change it that renders the form again.
#[derive(Clone)]
struct Store(Rc<RefCell<State>>, UseForceUpdateHandle);

impl Store {
    fn change(&self, change: impl FnOnce(&mut State)) {
        change(&mut self.0.borrow_mut());
        self.1.force_update();
    }

    fn callback<T: 'static>(&self, change: fn(&mut State)) -> Callback<T> {
        let store = self.clone();
        Callback::from(move |_| store.change(change))
    }

    fn copy_link(&self) {
        let Some(inputs) = self.0.borrow_mut().validate() else { return self.1.force_update() };
        let (link, store) = (format!("{}#{}", location::base(), inputs.fragment()), self.clone());
        self.change(|it| it.link = Some((link.clone(), None)));
        clipboard::copy(&link, move |is_copied| {
            store.change(|it| it.link.iter_mut().for_each(|link| link.1 = Some(is_copied)));
        });
    }
}

/// The form and its table.
#[component]
pub fn Tune(props: &TuneProps) -> Html {
    let state = use_mut_ref(|| {
        let mut state = State::default();
        state.follow_link();
        state
    });
    let store = Store(state.clone(), use_force_update());
    use_window_event("hashchange", {
        let (store, on_link) = (store.clone(), props.on_link.clone());
        move |_| {
            if store.0.borrow_mut().follow_link() {
                store.1.force_update();
                on_link.emit(());
            }
        }
    });
    let followed = use_mut_ref(|| None::<Inputs>);
    if state.borrow().is_pinned {
        followed.replace(None);
    } else if props.is_shown {
        let inputs = Inputs::of(props.shown.run.get().script(), &props.shown.view);
        if followed.replace(Some(inputs.clone())).as_ref() != Some(&inputs) {
            state.borrow_mut().start(&inputs);
        }
    }
    let state = state.borrow();
    let work = state.runs.as_ref().map(|runs| (runs.study.clone(), state.seeds));
    let stop = store.callback(|it| it.is_going = false);
    use_runner(work.filter(|_| state.is_going && props.is_shown), stop);
    if !props.is_shown {
        return html! {};
    }
    let phase = match &state.runs {
        Some(runs) if state.is_going => Phase::Going(&runs.study, state.seeds),
        Some(runs) if state.is_current() => Phase::Stopped(&runs.study, state.seeds),
        _ => Phase::Ready,
    };
    let (submit, copy) = (store.callback(State::submit), store.clone());
    let fields = Input::ALL.iter().filter(|it| state.has(it.0));
    html! {
        <form class="form tune" onsubmit={on_submit(move || submit.emit(()))}>
            <div class="tune-fields">{ for fields.map(|it| field(it.0, it.2, &state, &store)) }</div>
            if let Some((_, error)) = &state.error { <p id="tune-error" class="error" role="alert">{ error }</p> }
            <p class="hint">{ say::LATENCY_HINT }</p>
            <div class="actions">
                { phase.button(say::START) }
                <button type="button" class="button" onclick={move |_| copy.copy_link()}>{ say::COPY_LINK }</button>
                if state.is_pinned {
                    <button type="button" class="button" onclick={store.callback(|it| it.is_pinned = false)}>{ say::USE_CLUSTER }</button>
                }
                { phase.progress(say::CHANGED) }
            </div>
            if let Some((link, is_copied)) = &state.link {
                <div class="entry">
                    <input class="input mono" readonly=true aria-label={say::LINK} value={link.clone()} />
                    <p class="hint" role="status">{ is_copied.map(|it| if it { share::COPIED } else { share::NOT_COPIED }) }</p>
                </div>
            }
            if let Some(runs) = &state.runs {
                <Results runs={runs.clone()} count={runs.study.borrow().runs()} is_going={state.is_going}
                    on_open={store.callback(|it| it.is_pinned = true)} />
            }
        </form>
    }
}

fn field(input: Input, label: &'static str, state: &State, store: &Store) -> Html {
    let (id, now, store) = (id(input), state.texts[input as usize].clone(), store.clone());
    let edit = move |text| store.change(|it| it.edit(input, text));
    let is_wrong = state.error.as_ref().is_some_and(|(wrong, _)| *wrong == input);
    let of: Vec<_> = match input {
        Input::Failure => Scenario::ALL.iter().map(|it| (it.1, it.2)).collect(),
        Input::Percentile => PERCENTILES.into(),
        _ => Vec::new(),
    };
    // The error is below all fields, which are too narrow for it.
    let class = if is_wrong { "is-wrong" } else { "" };
    Field { id: &id, label, class, ..Field::default() }.around(match of.is_empty() {
        false => html! { <Choice id={id.clone()} {of} {now} on_choose={edit} /> },
        true => html! {
            <input id={id.clone()} class="input" inputmode="decimal" autocomplete="off" value={now}
                aria-invalid={is_wrong.then_some("true")} aria-describedby={is_wrong.then_some("tune-error")}
                oninput={on_type(edit)} />
        },
    })
}
