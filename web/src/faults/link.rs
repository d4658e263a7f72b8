//! A form for one link in one direction: latency, loss and copies, or cut and heal.

use crate::kit::fields::{Field, on_choose, on_submit, on_type};
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::state::store::use_dispatch;
use dynamo_core::Endpoint;
use dynamo_session::session::Action;
use dynamo_session::shown::Shown;
use dynamo_sim::script::{Cut, LinkCommand, half_width};
use dynamo_sim::{Command, ParseError};
use yew::prelude::*;

use crate::words::hand as words;

/// The fields as typed. An empty field means the value that all links have.
#[derive(Clone, Default, PartialEq)]
struct Form {
    from: Option<Endpoint>,
    to: Option<Endpoint>,
    values: [String; 3],
}

/// The name of the wrong field, and an error message.
type Wrong = (&'static str, String);

/// The props of [`LinkForm`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct LinkFormProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The nodes and clients that a link can join.
    pub ends: Vec<Endpoint>,
}

/// The form for one link.
#[component]
pub(crate) fn LinkForm(props: &LinkFormProps) -> Html {
    let LinkFormProps { shown, ends } = props;
    let dispatch = &use_dispatch();
    let form = use_state_eq(Form::default);
    let error = use_state_eq(|| None::<Wrong>);
    let from = form.from.or(ends.first().copied());
    let to = form.to.or(ends.get(1).copied());
    let (Some(from), Some(to)) = (from, to) else { return html! {} };
    let act = {
        let (dispatch, error, form) = (dispatch.clone(), error.clone(), form.clone());
        move |command: Result<Command, Wrong>| match command {
            Ok(_) if dispatch.refuse_if_busy() => {}
            Ok(command) => {
                error.set(None);
                form.set(Form { values: Default::default(), ..(*form).clone() });
                dispatch.dispatch(Action::in_turn(command));
            }
            Err(wrong) => error.set(Some(wrong)),
        }
    };
    let change = {
        let (act, form) = (act.clone(), form.clone());
        move || act(command(from, to, &form.values))
    };
    let button = |name: &'static str, command: Command| {
        let act = act.clone();
        let onclick = Callback::from(move |_: MouseEvent| act(Ok(command.clone())));
        tag::command_button("button", name, onclick)
    };
    let one_way = || Cut::OneWay(Vec::from([from]), Vec::from([to]));
    html! {
        <section>
            { tag::heading("Single link (one direction)") }
            <form class="form" onsubmit={on_submit(change)}>
                <div class="grid">
                    { end(shown, "link-from", "From", ends, from, &form, |form, end| form.from = Some(end)) }
                    { end(shown, "link-to", "To", ends, to, &form, |form, end| form.to = Some(end)) }
                </div>
                { for words::LINK_FIELDS.iter().enumerate().map(|(index, (name, label, hint))| {
                    let id = format!("link-{name}");
                    let oninput = on_type({
                        let form = form.clone();
                        move |text| {
                            let mut next = (*form).clone();
                            next.values[index] = text;
                            form.set(next);
                        }
                    });
                    let wrong = error.as_ref().filter(|wrong| wrong.0 == *name);
                    let error = wrong.map(|wrong| wrong.1.as_str());
                    Field { id: &id, label, hint, error, ..Field::default() }.around(html! {
                        <input id={id.clone()} class="input" autocomplete="off" spellcheck="false" autocapitalize="none" autocorrect="off"
                            aria-describedby={format!("{id}-more")} value={form.values[index].clone()} {oninput} />
                    })
                }) }
                <p class="hint" data-say="text">{ state(shown, from, to) }</p>
                <div class="actions">
                    { for_command(html! { <button type="submit" class="button is-main">{ "Change this link" }</button> }) }
                    if from != to {
                        { button("Block link", Command::Cut(one_way())) }
                        { button("Heal link", Command::HealLinks(one_way())) }
                        { button("Reset link", Command::Link(LinkCommand::usual(from, to))) }
                    }
                </div>
            </form>
        </section>
    }
}

/// The choice of one end of the link.
fn end(
    shown: &Shown,
    id: &'static str,
    label: &'static str,
    ends: &[Endpoint],
    chosen: Endpoint,
    form: &UseStateHandle<Form>,
    set: fn(&mut Form, Endpoint),
) -> Html {
    let choose = {
        let (form, ends) = (form.clone(), ends.to_vec());
        on_choose(move |name| {
            let mut next = (*form).clone();
            ends.iter().filter(|end| end.to_string() == name).for_each(|end| set(&mut next, *end));
            form.set(next);
        })
    };
    Field { id, label, ..Field::default() }.around(html! {
        <select {id} class="input" aria-describedby={format!("{id}-more")} onchange={choose}>
            { for ends.iter().map(|end| html! {
                <option key={end.to_string()} value={end.to_string()} selected={*end == chosen}>{ shown.names().endpoint(*end) }</option>
            }) }
        </select>
    })
}

/// The command, or an error message.
fn command(from: Endpoint, to: Endpoint, values: &[String; 3]) -> Result<Command, Wrong> {
    let mut text = format!("link {from} to {to}");
    if from == to {
        return Err((words::LINK_FIELDS[0].0, "Choose two different endpoints.".to_string()));
    }
    let mut read = Ok(Command::Link(LinkCommand::usual(from, to)));
    for ((name, ..), value) in words::LINK_FIELDS.iter().zip(values) {
        let value = half_width(value.trim());
        if !value.is_empty() {
            text += &format!(" {name}={value}");
            let expected = |wrong: ParseError| format!("Expected {}.", wrong.expected);
            read = text.parse().map_err(|wrong| (*name, expected(wrong)));
        }
        if read.is_err() {
            break;
        }
    }
    read
}

/// The current state of the link in words.
fn state(shown: &Shown, from: Endpoint, to: Endpoint) -> String {
    let links = &shown.view.links;
    let is_cut = links.cuts.holds_back(from, to);
    words::link(from, to, is_cut, links.rule(from, to))
}
