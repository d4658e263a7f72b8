//! A practice problem: its statement and form, and after submission its result.

mod draft;
pub(crate) mod figure;

use std::rc::Rc;

use draft::Draft;
use dynamo_lessons::practice::{Part, PracticeProblem, ResponseKind};
use dynamo_session::course::study::Reader;
use dynamo_session::course::task::{Practice, SEPARATOR};
use dynamo_session::session::Action;
use itertools::Itertools;
use yew::prelude::*;

use super::text::Text;
use crate::kit::fields::{on_submit, on_type};
use crate::kit::hooks::focus_first;
use crate::parts::reading::MoreBelow;
use crate::state::store::use_dispatch;

/// The statement with its figure, on paper and below a result.
pub(crate) fn statement(problem: &PracticeProblem) -> Html {
    html! {
        <div class="problem-statement">
            <Text blocks={problem.statement_blocks()} />
            { figure::question(problem) }
        </div>
    }
}

/// The props of [`ProblemForm`].
#[derive(PartialEq, Properties)]
pub(crate) struct ProblemFormProps {
    /// The set.
    pub practice: Rc<Practice>,
    /// The problem's step, from 0.
    pub step: usize,
    /// The line that says what the problem is worth.
    pub points: Html,
    /// What precedes the statement.
    pub head: Html,
    /// What follows Submit.
    pub exit: Html,
    /// The buttons that precede Submit.
    pub children: Html,
}

/// The statement, and a control for each part of the answer. The ring is on the stage.
#[component]
pub(crate) fn ProblemForm(props: &ProblemFormProps) -> Html {
    let (_, problem) = &props.practice.problems[props.step];
    let dispatch = use_dispatch();
    let render = use_force_update();
    let draft =
        use_mut_ref(|| Draft::load(&dispatch.workspace().homework, &props.practice, props.step));
    let incomplete_submits = use_state_eq(|| 0_u32);
    // Errors appear from the first incomplete Submit on. Each one moves the focus to the first
    // error, which may be out of view, so a flag would not do.
    use_effect_with(*incomplete_submits, |_| {
        focus_first(".problem fieldset:has(.error) input");
    });
    let onsubmit = on_submit({
        let parts = problem.parts.clone();
        let task = props.step + 1;
        let draft = draft.clone();
        let incomplete_submits = incomplete_submits.clone();
        let dispatch = dispatch.clone();
        move || {
            let Some(answer) = complete_answer(&parts, &draft.borrow()) else {
                return incomplete_submits.set(*incomplete_submits + 1);
            };
            draft.borrow().forget(&dispatch);
            dispatch.dispatch(Action::Read(Reader::Answers(task, answer)));
        }
    });
    let responses = draft.borrow().responses().to_vec();
    let fields = problem.parts.iter().enumerate().map(|(index, part)| {
        let draft = draft.clone();
        let render = render.clone();
        let dispatch = dispatch.clone();
        let set = Callback::from(move |response| {
            draft.borrow_mut().set(&dispatch, index, response);
            render.force_update();
        });
        field(part, index, &responses[index], *incomplete_submits > 0, set)
    });
    let is_untouched = responses.iter().all(String::is_empty);
    html! {
        <form class="pane" {onsubmit}>
            <div class="pane-body lesson-body">
                { props.head.clone() }
                { props.points.clone() }
                <div class="problem">
                    <div class="problem-statement"><Text blocks={problem.statement_blocks()} /></div>
                    <div class="form" data-say="off" data-next={is_untouched.then_some("answer each part, and submit")}>{ for fields }</div>
                </div>
            </div>
            <div class="pane-foot">
                <MoreBelow last_selector=".problem" />
                <div class="actions lesson-actions">
                    { props.children.clone() }
                    <button type="submit" class="button is-main">{ "Submit" }</button>
                    { props.exit.clone() }
                </div>
            </div>
        </form>
    }
}

/// The answer in the form that is graded, unless a part is missing or cannot be read.
fn complete_answer(parts: &[Part], draft: &Draft) -> Option<String> {
    let read = parts.iter().zip(draft.responses()).map(|(part, response)| part.read(response).ok());
    Some(read.collect::<Option<Vec<_>>>()?.join(SEPARATOR))
}

/// One part of the answer. It says what is wrong with it only if it `shows_error`.
fn field(
    part: &Part,
    index: usize,
    response: &str,
    shows_error: bool,
    set: Callback<String>,
) -> Html {
    /// A choice among words of up to this many letters shares one row with its label.
    const SHORT: usize = 8;
    let is_row =
        part.input == ResponseKind::One && part.options.iter().all(|word| word.len() <= SHORT);
    let error = if shows_error { part.read(response).err() } else { None };
    html! {
        <fieldset class={classes!("choices", is_row.then_some("is-one-row"))}>
            <legend>{ &part.label }</legend>
            { control(part, index, response, set) }
            if let Some(error) = error { <p class="error" role="alert">{ error }</p> }
        </fieldset>
    }
}

fn control(part: &Part, index: usize, response: &str, set: Callback<String>) -> Html {
    if part.input == ResponseKind::Clock {
        return html! {
            <>
                <input class="input mono" aria-label={part.label.clone()} autocomplete="off" autocapitalize="none" autocorrect="off" spellcheck="false"
                    value={response.to_string()} oninput={on_type(move |text| set.emit(text))} />
                <p class="hint">{ "Write it like the clocks above, or list the counters of " }{ part.options.join(", ") }{ " in this order." }</p>
            </>
        };
    }
    let selected: Vec<&str> = response.split_terminator(',').collect();
    let option = |option: &String| {
        let position = selected.iter().position(|it| it == option);
        let response_after_click = match (part.input, position) {
            (ResponseKind::One, _) => option.clone(),
            (_, Some(_)) => selected.iter().filter(|it| *it != option).join(","),
            (_, None) => selected.iter().chain([&option.as_str()]).join(","),
        };
        html! {
            <label class={classes!("choice", position.map(|_| "is-chosen"))}>
                <input type={if part.input == ResponseKind::One { "radio" } else { "checkbox" }} name={format!("part-{index}")}
                    checked={position.is_some()} onchange={set.reform(move |_| response_after_click.clone())} />
                { option }
            </label>
        }
    };
    html! {
        <>
            { for part.options.iter().map(option) }
            if part.input == ResponseKind::Sequence {
                <p class="hint" data-say={(!selected.is_empty()).then_some("text")}>
                    if selected.is_empty() { { "Select them one after the other." } } else { { "Your order: " }{ selected.join(", ") } }
                </p>
            }
        </>
    }
}

/// The verdict, the right answer beside the student's, and the explanation.
pub(crate) fn result(
    problem: &PracticeProblem,
    response: &str,
    is_right: bool,
    points: Html,
) -> Html {
    // Stored results may lack the response.
    let given: Vec<&str> = response.split_terminator(SEPARATOR).collect();
    let rows = problem.parts.iter().enumerate().map(|(index, part)| {
        let remark = match given.get(index) {
            None => Html::default(),
            Some(given) if *given == part.answer => " ✓".into(),
            Some(given) => {
                html! { <span class="error">{ format!(" (you answered: {given})") }</span> }
            }
        };
        html! { <><dt>{ &part.label }</dt><dd><b>{ &part.answer }</b>{ remark }</dd></> }
    });
    html! {
        <>
            <p class={classes!("lesson-reached", "lesson-verdict", (!is_right).then_some("is-wrong"))} role="heading" aria-level="3" tabindex="-1" data-focus="verdict">
                { if is_right { "Correct" } else if given.is_empty() { "Answer shown" } else { "Incorrect" } }
            </p>
            { points }
            <dl class="problem-answers">{ for rows }</dl>
            <Text blocks={problem.explanation_blocks()} />
            <details class="problem-again"><summary>{ "The problem" }</summary>{ statement(problem) }</details>
        </>
    }
}
