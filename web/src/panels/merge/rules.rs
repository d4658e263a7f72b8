//! The buttons that apply a rule to the whole value.

use dynamo_session::merge::{Draft, Rule, Start};
use yew::prelude::*;

use super::cards::Cards;
use super::markup::{all, span};

impl Cards<'_> {
    /// The rules that are not in the head of a card.
    pub fn rules(&self) -> Html {
        let mut rules = self.comparison.rules();
        if self.layout.has_keep_in_heads() {
            rules.retain(|rule| !matches!(rule, Rule::Keep(_)));
        }
        let lead = match (self.draft.is_text, rules.is_empty()) {
            (true, true) => "",
            (true, false) => "Type the value, or use a rule:",
            (false, true) => "Choose a side in each row.",
            (false, false) => "Choose a side in each row, or use a rule:",
        };
        let buttons: Html = rules.into_iter().map(|rule| self.rule(rule)).collect();
        html! { <div class="merge-rules" role="group" aria-label="Rules">{ span("merge-lead", lead.into()) }{ buttons }</div> }
    }

    pub fn rule(&self, rule: Rule) -> Html {
        let (name, about) = match rule {
            Rule::Keep(column) => (format!("Keep {}", self.chips[column].name), ""),
            Rule::Union => ("Union".into(), " keeps every item"),
            Rule::ThreeWay => ("Three-way".into(), " keeps each side’s changes"),
        };
        let is_applied = self.comparison.rule(self.draft) == Some(rule);
        let onclick = self.switch_to(self.draft.starting(Start::Rule(rule)));
        html! {
            <button type="button" class="merge-rule" aria-pressed={is_applied.to_string()} {onclick}>
                { all(vec![name.into(), span("merge-about", about.into())]) }
            </button>
        }
    }

    /// A click that replaces the draft.
    pub fn switch_to(&self, draft: Draft) -> Callback<MouseEvent> {
        self.choose.reform(move |_| draft.clone())
    }
}
