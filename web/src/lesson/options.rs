//! The options of a prediction or a graded question.

use dynamo_lessons::Answer;
use dynamo_session::course::task::{letters, right_options, selected};
use dynamo_session::storage::homework::Note;
use dynamo_session::store::Remark;
use yew::prelude::*;

use super::text::{Text, button_text, inlines};
use crate::kit::tag;
use crate::state::store::use_dispatch;

/// The props of [`Options`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct OptionsProps {
    pub options: Vec<Answer>,
    /// The submitted options: `None` while it is open, and empty if the answer was revealed before a choice.
    pub submitted: Option<Vec<usize>>,
    /// Whether submitted options get their verdict. That of a prediction waits for the run.
    pub is_judged: bool,
    /// Whether it is a graded question, which does not reveal how many options are right.
    pub is_graded: bool,
    /// Whether the prompt says "Choose one.", and exactly one option is right.
    #[prop_or_default]
    pub is_single_choice: bool,
    /// Whether the lesson shows points. If not, nothing mentions grading.
    pub has_points: bool,
    /// The ID of the question, where a page has several.
    #[prop_or_default]
    pub prompt: Option<AttrValue>,
    /// The number of its step or question, under which the attempt keeps ticks that are not submitted.
    pub task: usize,
    pub on_submit: Callback<Vec<usize>>,
}

/// The ticked options, and the way to change them. They survive a reload or a turn of the page.
#[hook]
fn use_ticks(task: usize, count: usize) -> (Vec<usize>, Callback<Vec<usize>>) {
    let dispatch = use_dispatch();
    let ticked =
        use_state_eq(|| selected(&dispatch.workspace().homework.note(Note::Ticks, task), count));
    let setter = ticked.setter();
    let on_change = Callback::from(move |options: Vec<usize>| {
        dispatch.send(Remark::Entered(Note::Ticks, task, letters(&options)));
        setter.set(options);
    });
    (Vec::clone(&ticked), on_change)
}

/// The ticks, in order, after a press on one option.
fn toggled(ticked: &[usize], option: usize) -> Vec<usize> {
    let mut ticked = ticked.to_vec();
    match ticked.binary_search(&option) {
        Ok(place) => _ = ticked.remove(place),
        Err(place) => ticked.insert(place, option),
    }
    ticked
}

/// How to answer, and what the answer is worth. It is empty if there is nothing to say.
fn rule(props: &OptionsProps, is_multiple: bool, has_verdict: bool) -> &'static str {
    match (props.is_graded, is_multiple) {
        (_, true) if !props.has_points => "Select all that apply.",
        (_, false) if !props.has_points => "",
        (false, false) if has_verdict => "",
        (true, false) => "Worth 1 point. You can submit once.",
        (true, true) => {
            "Select all that apply. Worth 1 point if all are right. You can submit once."
        }
        (false, true) => "Select all that apply. Predictions are not graded.",
        (false, false) => "Predictions are not graded.",
    }
}

/// One click answers a prediction with one right option. Otherwise, all right options are needed.
#[component]
pub(crate) fn Options(props: &OptionsProps) -> Html {
    let OptionsProps { options, submitted, is_judged, is_graded, prompt, on_submit, .. } = props;
    let is_single_choice = props.is_single_choice;
    let dispatch = use_dispatch();
    let (ticked, on_tick) = use_ticks(props.task, options.len());
    let right = right_options(options);
    let needs_submit = *is_graded || right.len() > 1;
    let is_multiple = needs_submit && !is_single_choice;
    let is_closed = submitted.is_some();
    let has_verdict = is_closed && *is_judged;
    let chosen = submitted.as_ref().unwrap_or(&ticked);
    let option = |(index, option): (usize, &Answer)| {
        let is_chosen = chosen.contains(&index);
        let has_feedback = has_verdict && (is_chosen || option.is_right);
        let class = classes!(
            "lesson-answer",
            is_chosen.then_some("is-chosen"),
            has_feedback.then_some(if option.is_right { "is-right" } else { "is-wrong" }),
            (has_feedback && is_multiple && !is_chosen).then_some("is-missed"),
        );
        let verdict = match option.is_right {
            true if is_multiple && !is_chosen => "Missed",
            // Play goes on without a prediction, which is then neither right nor wrong.
            true if chosen.is_empty() => "The answer",
            true => "Correct",
            false => "Incorrect",
        };
        let text = match needs_submit {
            true => inlines(&dispatch, &option.text),
            false => button_text(&dispatch, &option.text),
        };
        let content = html! {
            <><span data-say={(has_feedback && !is_chosen && !chosen.is_empty()).then_some("text")} data-say-as="The answer:">{ text }</span>if has_feedback { <b data-say={(is_chosen && !needs_submit).then_some("result")}>{ verdict }</b> }</>
        };
        let toggle = {
            let next = if is_single_choice { vec![index] } else { toggled(&ticked, index) };
            on_tick.reform(move |_| next.clone())
        };
        html! {
            // Wrong options that were not chosen make room for the explanations.
            <li key={index} hidden={has_verdict && !has_feedback && !needs_submit}>
                if needs_submit {
                    <label {class}><input type={if is_single_choice { "radio" } else { "checkbox" }} name={prompt.clone()} checked={is_chosen} disabled={is_closed} onchange={toggle} />{ content }</label>
                } else {
                    <button type="button" {class} disabled={is_closed} aria-pressed={is_chosen.to_string()}
                        onclick={on_submit.reform(move |_| vec![index])}>{ content }</button>
                }
                if has_feedback { <Text blocks={option.why.clone()} say={is_chosen.then_some(if needs_submit { "text" } else { "result" })} /> }
            </li>
        }
    };
    let rule = rule(props, is_multiple, has_verdict);
    let overall_verdict = match submitted {
        _ if !has_verdict => "",
        Some(chosen) if *chosen == right => "Correct.",
        Some(chosen) if !chosen.is_empty() && is_single_choice => "Incorrect.",
        Some(chosen) if !chosen.is_empty() => {
            "Incorrect: you need all right options and no others."
        }
        _ => "",
    };
    // Not `disabled`, which would drop the keyboard focus.
    let submit = (!is_closed && !chosen.is_empty()).then(|| {
        let chosen = chosen.clone();
        let on_tick = on_tick.clone();
        on_submit.reform(move |_: MouseEvent| {
            on_tick.emit(Vec::new());
            chosen.clone()
        })
    });
    html! {
        <div class="lesson-options" role={prompt.as_ref().map(|_| "group")} aria-labelledby={prompt.clone()} data-say="off"
            data-next={(!is_closed && !is_graded).then(|| format!("choose from {} options", options.len()))}>
            if !rule.is_empty() { { tag::hint(rule) } }
            <ul class="plain lesson-answers" aria-label={if *is_graded { "Options" } else { "What do you think?" }}>
                { for options.iter().enumerate().map(option) }
            </ul>
            if needs_submit {
                <p class="actions">
                    <button type="button" class={classes!("button", submit.is_some().then_some("is-main"))} aria-disabled={submit.is_none().then_some("true")} onclick={submit}>{ "Submit" }</button>
                    <b data-say="result">{ overall_verdict }</b>
                </p>
            }
        </div>
    }
}
