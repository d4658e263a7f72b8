//! Compares any two vector clocks that the user types.

use dynamo_analysis::replicas::{Clock, ClockEntry};
use dynamo_core::NodeId;
use dynamo_core::clock::Actor;
use dynamo_explain::phrases::clocks::clock_text;
use dynamo_lessons::typed_clock;
use itertools::Itertools;
use yew::prelude::*;

use super::comparison::comparison;
use crate::kit::fields::{Field, on_type};

/// The ID, the label and the placeholder of each field.
const FIELDS: [(&str, &str, &str); 2] =
    [("clock-p", "Clock P", "[n1:2, n2:1]"), ("clock-q", "Clock Q", "[n1:2, n3:1]")];

/// Limits the work for each keystroke.
const MOST_CHARACTERS: usize = 1_000;

type Entries = [(String, u64)];

/// The entries of a clock, whose notation may depend on the other one.
fn read(typed: &str, other: &str) -> Result<Vec<(String, u64)>, String> {
    let fits = |text: &str| text.chars().count() <= MOST_CHARACTERS;
    if !fits(typed) {
        return Err(format!("This clock is too long. Enter at most {MOST_CHARACTERS} characters."));
    }
    typed_clock::clock_beside(typed, if fits(other) { other } else { "" })
}

/// Both clocks and their merge, with one actor for each name.
fn clocks(left: &Entries, right: &Entries) -> [Clock; 3] {
    let mut names: Vec<&String> = Vec::new();
    for (name, _) in left.iter().chain(right) {
        names.extend(names.iter().all(|it| !typed_clock::is_same(it, name)).then_some(name));
    }
    let clock = |parts: &[&Entries]| {
        let entries = names.iter().zip(1..).filter_map(|(name, node)| {
            let own =
                parts.iter().copied().flatten().filter(|it| typed_clock::is_same(&it.0, name));
            let counter = own.map(|it| it.1).max().filter(|it| *it > 0)?;
            let actor = Actor::named(NodeId(node));
            Some(ClockEntry { actor, name: (*name).clone(), counter, beyond: Vec::new() })
        });
        Clock { entries: entries.collect(), timestamp: None }
    };
    [clock(&[left]), clock(&[right]), clock(&[left, right])]
}

/// How a clock was read, with its zeros, so that a misreading is visible.
fn reading(entries: &Entries) -> String {
    let mut entries = entries.iter().map(|(name, counter)| format!("{name}:{counter}"));
    format!("Read as [{}]", entries.join(", "))
}

#[derive(PartialEq, Properties)]
pub(crate) struct TypedProps {
    /// What the fields contain at first.
    pub first: [String; 2],
    /// Whether the comparison would answer an open prediction.
    pub is_withheld: bool,
}

#[component]
pub(crate) fn TypedClocks(TypedProps { first, is_withheld }: &TypedProps) -> Html {
    let texts = [use_state_eq(|| first[0].clone()), use_state_eq(|| first[1].clone())];
    let parsed =
        [0, 1].map(|at| (!texts[at].trim().is_empty()).then(|| read(&texts[at], &texts[1 - at])));
    let fields = FIELDS.into_iter().zip(&texts).zip(&parsed).map(|(((id, label, placeholder), typed), parsed)| {
        let error = parsed.as_ref().and_then(|it| it.as_ref().err()).map(String::as_str);
        let setter = typed.setter();
        let hint = &parsed.iter().flatten().map(|entries| reading(entries)).join("");
        Field { id, label, error, hint, ..Field::default() }.around(html! {
            <input {id} class="input mono" {placeholder} value={(**typed).clone()} autocomplete="off"
                autocapitalize="none" autocorrect="off" spellcheck="false" aria-describedby={format!("{id}-more")}
                aria-invalid={error.is_some().to_string()} oninput={on_type(move |text| setter.set(text))} />
        })
    });
    let result = parsed.iter().flatten().flatten().collect_tuple().map(|(left, right)| {
        let [left, right, merged] = clocks(left, right);
        html! {
            <>
                { comparison(&["P".into(), "Q".into()], &[left, right]) }
                <p>{ "Merged: " }<code class="dot">{ clock_text(&merged) }</code></p>
            </>
        }
    });
    html! {
        <section class="typed-clocks">
            <h2>{ "Compare any two clocks" }</h2>
            <div class="clock-fields">{ for fields }</div>
            <div data-say="result">{ for result.filter(|_| !is_withheld) }</div>
        </section>
    }
}
