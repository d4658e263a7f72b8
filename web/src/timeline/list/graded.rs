//! The graded questions below the last step: a row for each, and the form of the open one.

use std::rc::Rc;

use dynamo_session::course::outline::graded::GradedQuestion;
use yew::prelude::*;

use super::fields::Fields;
use super::options::OptionFields;
use crate::kit::fields::Field;
use crate::kit::icons::Icon;

/// With so many answers, a student's results still fit into the state of a SCORM package.
const MOST_QUESTIONS: usize = 20;

/// The props of [`GradedQuestions`].
#[derive(PartialEq, Properties)]
pub(crate) struct GradedQuestionsProps {
    pub fields: Fields,
    pub questions: Vec<GradedQuestion>,
    /// The question whose form is shown.
    pub open: Option<usize>,
    pub on_open: Callback<Option<usize>>,
}

/// The questions, and the button that adds one.
#[component]
pub(crate) fn GradedQuestions(props: &GradedQuestionsProps) -> Html {
    let count = props.questions.len();
    let on_open = props.on_open.clone();
    let add = props.fields.focusing(".graded .is-open textarea").edit_callback(move |outline| {
        outline.graded.push(GradedQuestion::blank());
        on_open.emit(Some(count));
    });
    html! {
        <div class="graded">
            if count > 0 {
                <ol class="plain" aria-label="Graded questions">{ for (0..count).map(|index| props.row(index)) }</ol>
            }
            if count < MOST_QUESTIONS {
                <button type="button" class="link steps-add" onclick={add}>{ "Add a graded question" }</button>
            }
        </div>
    }
}

impl GradedQuestionsProps {
    fn row(&self, index: usize) -> Html {
        let question = &self.questions[index];
        let is_open = self.open == Some(index);
        let is_unfinished = question.flaw().is_some();
        let open = self.on_open.reform(move |_| Some(index));
        html! {
            <li key={index} class={classes!("step", is_open.then_some("is-open"))}>
                <button type="button" class="step-row" aria-expanded={is_open.to_string()} onclick={open}>
                    <span class="step-label">{ format!("Question {}", index + 1) }</span>
                    if !is_open {
                        { " " }<span class="step-text">{ &question.prompt }</span>{ " " }
                        <span class={classes!("step-badge", is_unfinished.then_some("is-flawed"))}>{ if is_unfinished { "Unfinished" } else { "Graded" } }</span>
                    }
                </button>
                if is_open {
                    { self.arrange_buttons(index) }
                    { self.form(index) }
                }
            </li>
        }
    }

    /// The buttons that move and delete a question.
    fn arrange_buttons(&self, index: usize) -> Html {
        let arrow = |name: &'static str, icon: Icon, target: Option<usize>, focus: &'static str| {
            let on_open = self.on_open.clone();
            let onclick = target.map(|target| {
                self.fields.focusing(focus).edit_callback(move |outline| {
                    outline.graded.swap(index, target);
                    on_open.emit(Some(target));
                })
            });
            html! {
                <button type="button" class="button is-icon" aria-label={name} title={name} disabled={target.is_none()} {onclick}>{ icon.html() }</button>
            }
        };
        let next = Some(index + 1).filter(|next| *next < self.questions.len());
        let on_open = self.on_open.clone();
        let delete = self.fields.focusing(".graded > .steps-add").edit_callback(move |outline| {
            outline.graded.remove(index);
            on_open.emit(None);
        });
        html! {
            <div class="step-arrange">
                { arrow("Move up", Icon::Up, index.checked_sub(1), super::AFTER_MOVE_UP) }
                { arrow("Move down", Icon::Down, next, super::AFTER_MOVE_DOWN) }
                <button type="button" class="button" onclick={delete}>{ "Delete" }</button>
            </div>
        }
    }

    fn form(&self, index: usize) -> Html {
        let question = &self.questions[index];
        let options = OptionFields {
            fields: &self.fields,
            id: &format!("graded-{index}"),
            options: &question.options,
            is_single_choice: question.is_single_choice,
            locate: Rc::new(move |outline| &mut outline.graded[index].options),
        };
        let parts = [
            self.text_field(index, "prompt", "Question", "What should students know now?", |it| {
                &mut it.prompt
            }),
            options.html(),
            self.text_field(
                index,
                "explanation",
                "Explanation after the answer",
                "Optional",
                |it| &mut it.explanation,
            ),
        ];
        html! {
            <div class="step-form">
                { self.choice_switch(index) }
                <>{ for parts }</>
                <div role="status">
                    if let Some(flaw) = question.flaw() { <p class="step-verdict is-flawed">{ flaw }</p> }
                </div>
            </div>
        }
    }

    /// The switch between one and several correct options, in the words that students will read.
    fn choice_switch(&self, index: usize) -> Html {
        let kind = |name: &'static str, is_single_choice: bool| {
            let checked = self.questions[index].is_single_choice == is_single_choice;
            let onchange = self.fields.edit_callback(move |outline| {
                outline.graded[index].set_single_choice(is_single_choice);
            });
            html! { <label><input type="radio" name="graded-kind" {checked} {onchange} />{ name }</label> }
        };
        html! {
            <div class="segments" role="radiogroup" aria-label="How many options are correct">
                { kind("Choose one", true) }
                { kind("Select all that apply", false) }
            </div>
        }
    }

    fn text_field(
        &self,
        index: usize,
        name: &str,
        label: &'static str,
        placeholder: &str,
        part: fn(&mut GradedQuestion) -> &mut String,
    ) -> Html {
        let id = format!("graded-{index}-{name}");
        // `part` needs `&mut` even to read, so it gets a copy here.
        let mut question = self.questions[index].clone();
        let input = self.fields.long().outline_input(
            &id,
            part(&mut question),
            placeholder,
            move |outline| part(&mut outline.graded[index]),
        );
        Field { id: &id, label, ..Field::default() }.around(input)
    }
}
