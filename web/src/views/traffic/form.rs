//! The form behind the Traffic switch: a steady mix of reads, writes and deletes.

use crate::kit::fields::{Field, on_submit, on_type};
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::state::store::use_dispatch;
use dynamo_session::session::{Action, Select, UserInput};
use dynamo_sim::Command;
use dynamo_sim::script::{Workload, half_width};
use yew::prelude::*;

use crate::kit::hooks::find;
use crate::words::LOAD_FIELDS;

/// Name, label and hint of each field, in the order of a script.
fn all_fields() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    LOAD_FIELDS.into_iter().chain([(
        "deletes",
        "Delete fraction",
        "The fraction of writes that are deletes, from 0 to 1.",
    )])
}

#[derive(PartialEq, Properties)]
pub(crate) struct FormProps {
    /// The workload that the switch would start.
    pub next: Workload,
    pub running: Option<Workload>,
}

/// The form for a workload.
#[component]
pub(crate) fn Form(FormProps { next, running }: &FormProps) -> Html {
    let dispatch = &use_dispatch();
    let stop = dispatch.callback::<MouseEvent>(Action::in_turn(Command::Workload(Workload::off())));
    // The text of the command has fields such as `clients=3`.
    let typed = use_state_eq(|| dispatch.session().selection.traffic.clone());
    let fields = Option::clone(&typed).unwrap_or_else(|| {
        let usual = running.unwrap_or(*next).to_string() + " deletes=0";
        let fields = usual.split(' ').skip(1).filter_map(|field| field.split_once('='));
        fields.map(|(_, text)| text.to_string()).take(all_fields().count()).collect::<Vec<String>>()
    });
    let error = use_state_eq(|| None::<(usize, String)>);
    let start = {
        let (dispatch, fields, error) = (dispatch.clone(), fields.clone(), error.clone());
        move || match read(&fields) {
            Ok(command) => {
                error.set(None);
                // Traffic with an end would be added to the running traffic, and not replace it.
                let has_end = matches!(&command, Command::Workload(it) if !it.is_unlimited());
                let mut actions = Vec::new();
                if has_end && dispatch.session().is_live() {
                    let stop = Command::Workload(Workload::off());
                    actions.push(Action::Now(UserInput::Verbatim(stop)));
                }
                actions.push(Action::in_turn(command));
                dispatch.dispatch_together(actions);
                // There the percentiles appear.
                find("#view").inspect(|view| view.set_scroll_top(0));
            }
            Err(wrong) => error.set(Some(wrong)),
        }
    };
    html! {
        <form class="form traffic-form" aria-labelledby="traffic-form" onsubmit={on_submit(start)}>
            <h2 id="traffic-form" tabindex="-1">{ "Random requests" }</h2>
            { for all_fields().enumerate().map(|(index, (name, label, hint))| {
                let id = format!("load-{name}");
                let wrong = error.as_ref().filter(|(at, _)| *at == index).map(|(_, it)| it.as_str());
                let oninput = on_type({
                    let (fields, typed, dispatch) = (fields.clone(), typed.setter(), dispatch.clone());
                    move |text| {
                        let mut next = fields.clone();
                        if let Some(field) = next.get_mut(index) {
                            *field = text;
                        }
                        typed.set(Some(next.clone()));
                        dispatch.dispatch(Select::Traffic(next));
                    }
                });
                let field = Field { id: &id, label, error: wrong, hint, ..Field::default() };
                field.around(html! {
                    <input id={id.clone()} class="input" autocomplete="off" spellcheck="false" autocapitalize="none" autocorrect="off"
                        aria-describedby={format!("{id}-more")} value={fields.get(index).cloned()} {oninput} />
                })
            }) }
            <div class="actions">
                { for_command(html! {
                    <button type="submit" class="button is-main">{ if running.is_some_and(|it| it.is_unlimited()) { "Apply" } else { "Start" } }</button>
                }) }
                if running.is_some() { { tag::command_button("button", "Stop", stop) } }
            </div>
        </form>
    }
}

/// The command, or the index of the wrong field and an error message.
fn read(fields: &[String]) -> Result<Command, (usize, String)> {
    let mut line = "workload".to_string();
    let mut ends = Vec::new();
    for (index, ((name, _, hint), text)) in all_fields().zip(fields).enumerate() {
        if text.split_whitespace().count() != 1 {
            return Err((index, format!("Expected one value. {hint}")));
        }
        line.push_str(&format!(" {name}={}", half_width(text).trim()));
        ends.push(line.chars().count());
    }
    line.parse::<Command>().map_err(|wrong| {
        let index = ends.iter().position(|end| wrong.column <= *end).unwrap_or(0);
        (index, format!("Expected {}.", wrong.expected))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn typed(change: Option<(usize, &str)>) -> Result<String, (usize, String)> {
        let mut fields = ["3", "20", "0.5", "5", "1", "10s", "0"].map(String::from);
        if let Some((index, text)) = change {
            fields[index] = text.to_string();
        }
        read(&fields).map(|command| command.to_string())
    }

    #[test]
    fn what_is_typed_becomes_a_line_or_the_wrong_field_is_named() {
        assert_eq!(typed(None), Ok(Workload::default().to_string()));
        assert_eq!(
            typed(Some((2, "2"))),
            Err((2, "Expected a fraction from 0 to 1, such as 0.5.".into()))
        );
        assert_eq!(typed(Some((2, "０．５"))), typed(None));
        assert_eq!(typed(Some((1, "2 keys=3"))).map_err(|(at, _)| at), Err(1));
        assert!(typed(Some((5, "300s"))).is_ok());
        let too_long = "Expected a length of at most 3600s, or unlimited.";
        assert_eq!(typed(Some((5, "7200s"))), Err((5, too_long.into())));
        assert!(typed(Some((6, "10%"))).is_ok_and(|line| line.ends_with(" deletes=0.1")));
        assert_eq!(typed(Some((6, "2"))).map_err(|(at, _)| at), Err(6));
        assert_eq!(typed(Some((0, "65"))).map_err(|(at, _)| at), Err(0));
        assert_eq!(typed(Some((4, ""))).map_err(|(at, _)| at), Err(4));
    }
}
