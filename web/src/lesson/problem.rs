//! A practice problem: its statement and form, and after submission its result.

pub mod figure;

use std::rc::Rc;

use dynamo_lessons::practice::{Input, Part, Problem};
use dynamo_session::course::study::Reader;
use dynamo_session::course::task::{Practice, SEPARATOR};
use dynamo_session::session::Action;
use dynamo_words as say;
use itertools::Itertools;

use super::text::Text;
use crate::kit::fields::{on_submit, on_type};
use crate::kit::hooks::focus_first;
use crate::kit::prelude::*;
use crate::state::store::use_dispatch;

/// The statement with its figure. It is the same on the screen and on paper.
pub fn statement(problem: &Problem) -> Html {
    html! {
        <div class="problem-statement">
            <Text blocks={problem.statement_blocks()} />
            { for problem.figure.as_ref().map(figure::question) }
        </div>
    }
}

/// The props of [`ProblemForm`].
#[derive(PartialEq, Properties)]
pub struct ProblemFormProps {
    /// The set.
    pub practice: Rc<Practice>,
    /// The problem's step, from 0.
    pub step: usize,
    /// What the problem is worth.
    pub rule: Html,
    /// What precedes the statement.
    pub head: Html,
    /// What follows Submit.
    pub exit: Html,
    /// Further buttons.
    pub children: Html,
}

/// The statement, and a control for each part of the answer.
#[component]
pub fn ProblemForm(props: &ProblemFormProps) -> Html {
    let (problem, task) = (&props.practice.problems[props.step].1, props.step + 1);
    let (dispatch, render) = (use_dispatch(), use_force_update());
    let responses = use_mut_ref(|| vec![String::new(); problem.parts.len()]);
    let tries = use_state_eq(|| 0_u32);
    // Submit is always in view, but the part that is missing may not be.
    use_effect_with(*tries, |_| {
        focus_first(".problem fieldset:has(.error) input");
    });
    let onsubmit = on_submit({
        let (parts, responses, tries) = (problem.parts.clone(), responses.clone(), tries.clone());
        move || {
            let read =
                parts.iter().zip(responses.borrow().clone()).map(|(part, it)| part.read(&it));
            match read.collect::<Result<Vec<_>, _>>() {
                Ok(read) => {
                    dispatch.dispatch(Action::Read(Reader::Answers(task, read.join(SEPARATOR))))
                }
                Err(_) => tries.set(*tries + 1),
            }
        }
    });
    let fields = problem.parts.iter().enumerate().map(|(index, part)| {
        let (response, responses, render) =
            (responses.borrow()[index].clone(), responses.clone(), render.clone());
        let set = Callback::from(move |text| {
            responses.borrow_mut()[index] = text;
            render.force_update();
        });
        html! {
            <fieldset class="choices">
                <legend>{ &part.label }</legend>
                { control(part, index, &response, set) }
                if let Some(error) = part.read(&response).err().filter(|_| *tries > 0) {
                    <p class="error" role="alert">{ error }</p>
                }
            </fieldset>
        }
    });
    let body = html! {
        <div class="problem">
            { statement(problem) }
            <div class="form" data-say="off" data-next={responses.borrow().iter().all(String::is_empty).then_some("answer each part, and submit")}>{ for fields }</div>
        </div>
    };
    html! {
        <form class="pane" {onsubmit}>
            <div class="pane-body lesson-body">{ props.head.clone() }{ body }</div>
            <div class="pane-foot">
                <div class="actions lesson-actions">
                    { props.rule.clone() }{ props.children.clone() }
                    <button type="submit" class="button is-main">{ "Submit" }</button>
                    { props.exit.clone() }
                </div>
            </div>
        </form>
    }
}

fn control(part: &Part, index: usize, response: &str, set: Callback<String>) -> Html {
    if part.input == Input::Clock {
        return html! {
            <>
                <input class="input mono" aria-label={part.label.clone()} autocomplete="off" autocapitalize="off" spellcheck="false"
                    value={response.to_string()} oninput={on_type(move |text| set.emit(text))} />
                <p class="hint">{ "Write it like the clocks above, or list the counters of " }{ part.options.join(", ") }{ " in this order." }</p>
            </>
        };
    }
    let selected: Vec<&str> = response.split_terminator(',').collect();
    let option = |option: &String| {
        let rank = selected.iter().position(|it| it == option);
        let next = match (part.input, rank) {
            (Input::One, _) => option.clone(),
            (_, Some(_)) => selected.iter().filter(|it| *it != option).join(","),
            (_, None) => selected.iter().chain([&option.as_str()]).join(","),
        };
        html! {
            <label class={classes!("choice", rank.map(|_| "is-chosen"))}>
                <input type={if part.input == Input::One { "radio" } else { "checkbox" }} name={format!("part-{index}")}
                    checked={rank.is_some()} onchange={set.reform(move |_| next.clone())} />
                { option }
            </label>
        }
    };
    html! {
        <>
            { for part.options.iter().map(option) }
            if part.input == Input::Sequence {
                <p class="hint" data-say={(!selected.is_empty()).then_some("text")}>
                    if selected.is_empty() { { "Select them one after the other." } } else { { "Your order: " }{ selected.join(", ") } }
                </p>
            }
        </>
    }
}

/// The verdict, the right answer beside the student's, and the explanation.
pub fn result(problem: &Problem, response: &str, is_right: bool, points: Html) -> Html {
    let rows = problem.parts.iter().zip(response.split(SEPARATOR)).map(|(part, given)| html! {
        <>
            <dt>{ &part.label }</dt>
            <dd>
                <b>{ &part.answer }</b>
                if given == part.answer { { " ✓" } } else { <span class="error">{ format!(" (you answered: {given})") }</span> }
            </dd>
        </>
    });
    html! {
        <>
            <p class={classes!("lesson-reached", "lesson-verdict", (!is_right).then_some("is-wrong"))} role="heading" aria-level="3" tabindex="-1" data-focus="verdict">
                { if is_right { say::lesson::RIGHT } else { say::lesson::WRONG } }
            </p>
            { points }
            <dl class="problem-answers">{ for rows }</dl>
            <Text blocks={problem.explanation_blocks()} />
            <details class="problem-again"><summary>{ "The problem" }</summary>{ statement(problem) }</details>
        </>
    }
}
