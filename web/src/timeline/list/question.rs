//! The form of the open step: whether students watch it, predict it or do it, and its texts.

use std::rc::Rc;

use dynamo_session::course::outline::{Item, Outline, StepRole};
use dynamo_session::trace::shared::SharedRun;
use yew::prelude::*;

use super::controls::Controls;
use super::fields::Fields;
use super::goal::Goal;
use super::loopholes::OfStep;
use super::options::OptionFields;
use crate::kit::fields::{Field, use_select};

const ROLES: [(StepRole, &str); 3] = [
    (StepRole::Watch, "Students watch"),
    (StepRole::Predict, "Predict"),
    (StepRole::Exercise, "Do it themselves"),
];

#[derive(PartialEq, Properties)]
pub(crate) struct QuestionFormProps {
    pub fields: Fields,
    pub outline: Rc<Outline>,
    pub run: SharedRun,
    pub index: usize,
    /// Why its exercise does not work.
    pub defect: Option<&'static str>,
    /// The caption that it has without the author's.
    pub automatic: String,
}

type Change = Rc<dyn Fn(&mut Outline, &SharedRun, String)>;

#[component]
pub(crate) fn QuestionForm(props: &QuestionFormProps) -> Html {
    let QuestionFormProps { fields, outline, run, defect, automatic, .. } = props;
    let (index, item) = (props.index, &outline.items[props.index]);
    let question = &item.question;
    let on = |fields: &Fields, change: Change| {
        let (fields, run) = (fields.clone(), run.clone());
        Callback::from(move |text: String| {
            fields.edit_outline(&|outline| change(outline, &run, text.clone()));
        })
    };
    let field = |name: &str, label, control| {
        Field { id: &format!("step-{index}-{name}"), label, ..Field::default() }.around(control)
    };
    let text = |name, label, value: &str, placeholder, part: fn(&mut Item) -> &mut String| {
        // A caption has to fit below the ring.
        let fields = if name == "caption" { fields.clone() } else { fields.long() };
        let id = format!("step-{index}-{name}");
        let input =
            fields.outline_input(&id, value, placeholder, move |it| part(&mut it.items[index]));
        field(name, label, input)
    };
    let first = outline.beginning(index).to_string();
    let begins = use_select(
        first.clone(),
        on(
            fields,
            Rc::new(move |it, run, first| it.take_over(index, first.parse().unwrap_or(index), run)),
        ),
    );
    let select = |name,
                  label,
                  (node, onchange): (NodeRef, Callback<Event>),
                  now: &str,
                  of: Vec<(String, String)>| {
        field(
            name,
            label,
            html! {
                <select ref={node} id={format!("step-{index}-{name}")} class="input" {onchange}>
                    { for of.into_iter().map(|(value, name)| html! { <option selected={value == now} value={value.clone()}>{ name }</option> }) }
                </select>
            },
        )
    };

    let verdict = match (defect.or(outline.omission(index)), question.role) {
        (Some(why), _) => Some(("is-flawed", why.to_string())),
        (None, StepRole::Exercise) => None,
        (None, _) => outline
            .exercise_of(index)
            .map(|it| ("", format!("Students do this themselves, as part of step {}.", it + 1))),
    };
    let status = html! {
        <div key="status" role="status">
            if let Some((class, text)) = verdict { <p class={classes!("step-verdict", class)}>{ text }</p> }
        </div>
    };
    let mut parts = Vec::new();
    match question.role {
        StepRole::Watch => {}
        StepRole::Predict => {
            parts.push(text(
                "prompt",
                "Question",
                &question.prompt,
                "What will happen next?",
                |it| &mut it.question.prompt,
            ));
            let options = OptionFields {
                fields,
                id: &format!("step-{index}"),
                options: &question.options,
                is_single_choice: false,
                locate: Rc::new(move |outline| &mut outline.items[index].question.options),
            };
            parts.push(options.html());
        }
        StepRole::Exercise => {
            parts.push(text(
                "prompt",
                "Task",
                &question.prompt,
                "What should students make happen?",
                |it| &mut it.question.prompt,
            ));
            parts.push(html! { <OfStep key="loopholes" outline={outline.clone()} run={run.clone()} {index} /> });
            let on_change =
                on(fields, Rc::new(move |it, _, goal| it.items[index].question.goal = goal));
            parts.push(html! { <Goal key="goal" outline={outline.clone()} run={run.clone()} {index} {on_change} /> });
            parts.push(status.clone());
            let steps = outline.beginnings(index).into_iter().map(|it| {
                let name = run.index().steps.all()[it].name(&run.get());
                (it.to_string(), format!("Step {}: {name}", it + 1))
            });
            let steps: Vec<_> = steps.collect();
            if steps.len() > 1 {
                parts.push(select("first", "Students take over at", begins, &first, steps));
            }
            parts.push(html! { <Controls key="controls" outline={outline.clone()} run={run.clone()} {index} /> });
            parts.push(text("hint", "Tip", &question.hint, "Optional", |it| &mut it.question.hint));
        }
    }
    let label =
        if question.role == StepRole::Watch { "Caption" } else { "Caption after the answer" };
    parts.push(text("caption", label, &item.caption, automatic, |it| &mut it.caption));
    parts.extend((question.role != StepRole::Exercise).then_some(status));

    let roles = ROLES.map(|(role, name)| {
        let assign = on(fields, Rc::new(move |it, run, _| it.assign(index, role, run)));
        html! {
            <label><input type="radio" name="step-role" checked={role == question.role} onchange={assign.reform(|_| String::new())} />{ name }</label>
        }
    });
    html! {
        <div class="step-form">
            <div class="segments" role="radiogroup" aria-label="What students do">{ for roles }</div>
            if question.role == StepRole::Predict {
                <p class="step-verdict">{ "Predictions earn no points. For a point, add a graded question after the last step." }</p>
            }
            <>{ for parts }</>
        </div>
    }
}
