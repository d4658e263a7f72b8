//! The buttons that apply a rule to the whole value.

use dynamo_session::merge::{Rule, Start};
use yew::prelude::*;

use super::rows::{Rows, span};

/// One button for each rule. `ancestor` is the name of the common one.
pub fn rules(rows: &Rows<'_>, ancestor: &str) -> Html {
    let (ancestry, applied) = (&rows.comparison.ancestry, rows.comparison.rule(rows.draft));
    let author = |column: usize| ancestry.sibling(column).put.client;
    let button = |rule: Rule| {
        let (name, about): (Html, String) = match rule {
            Rule::Keep(column) => (
                ["Keep ".into(), rows.chips[column].with(Html::default())].into_iter().collect(),
                match rows.chips.len() {
                    _ if ancestry.sibling(column).value.is_none() => "Deletes the key".into(),
                    2 if author(0) != author(1) => {
                        format!("Drops what {} wrote", author(1 - column))
                    }
                    2 => format!("Drops {}", rows.chips[1 - column].name),
                    _ => "Drops the others".into(),
                },
            ),
            Rule::Union => ("Union".into(), "Like the paper’s cart".into()),
            Rule::ThreeWay => {
                ("Three-way".into(), format!("Needs {ancestor}, which no real client gets"))
            }
        };
        let next = rows.draft.starting(Start::Rule(rule));
        let onclick = rows.choose.reform(move |_| next.clone());
        let class = classes!("merge-rule", matches!(rule, Rule::Keep(_)).then_some("is-keep"));
        html! {
            <button type="button" {class} aria-pressed={(applied == Some(rule)).to_string()} {onclick}>
                { span("", name) }{ " " }{ span("merge-about", about.into()) }
            </button>
        }
    };
    let buttons: Html = rows.comparison.rules().into_iter().map(button).collect();
    html! { <div class="merge-rules" role="group" aria-label="Rules">{ buttons }</div> }
}
