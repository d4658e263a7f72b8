//! The buttons that apply a rule to the whole value.

use dynamo_merge::{Comparison, Draft, Rule};
use dynamo_session::merge::Merging;
use yew::prelude::*;

use super::cards::Cards;
use super::markup::{all, span};

/// The ways to a result. No choice or typed letter changes them, so no button moves.
pub(crate) struct Offer {
    rules: Vec<Rule>,
    /// Replaces the usual instruction, and is shown in any window.
    request: Option<&'static str>,
}

impl Offer {
    pub(crate) fn of(merging: &Merging, comparison: &Comparison) -> Offer {
        let rules = comparison.offered_rules(&merging.draft);
        let can_combine = rules.iter().any(|rule| !matches!(rule, Rule::Keep(_)));
        let blank = Draft::default();
        let other = comparison.changed_by(&blank);
        let untouched = other.as_ref().unwrap_or(comparison);
        let request = if merging.is_exercise {
            (untouched.rows().len() == 1).then_some("Choose what to keep.")
        } else if untouched.text(&blank).is_ok() {
            Some("The values are equal. A put still has to replace the siblings.")
        } else if !can_combine {
            Some("No rule settles this, so only you can decide. Choose a side, or type.")
        } else {
            (untouched.rows().len() == 1).then_some("Choose what to keep, or use a rule.")
        };
        Offer { rules, request }
    }

    /// What the user is asked to do, directly above the cards.
    pub(crate) fn request(&self) -> Html {
        html! { if let Some(text) = self.request { <p class="merge-request" data-say="text">{ text }</p> } }
    }
}

impl Cards<'_> {
    /// The rules that are not in the head of a card.
    pub(crate) fn rules(&self, offer: &Offer) -> Html {
        let mut rules = offer.rules.clone();
        if self.layout.has_keep_in_heads() {
            rules.retain(|rule| !matches!(rule, Rule::Keep(_)));
        }
        let lead = match (self.draft.is_text, rules.is_empty()) {
            _ if offer.request.is_some() => "",
            (true, true) => "",
            (true, false) => "Type the value, or use a rule:",
            (false, true) => "Choose a side in each row.",
            (false, false) => "Choose a side in each row, or use a rule:",
        };
        let buttons: Html = rules.into_iter().map(|rule| self.rule(rule)).collect();
        html! { <div class="merge-rules" role="group" aria-label="Rules">if !lead.is_empty() { { span("merge-lead", lead.into()) } }{ buttons }</div> }
    }

    pub(crate) fn rule(&self, rule: Rule) -> Html {
        let (name, about) = match rule {
            Rule::Keep(column) => (format!("Keep {}", self.chips[column].name), ""),
            Rule::Union => ("Union".into(), " keeps every item"),
            Rule::ThreeWay => ("Three-way".into(), " keeps each side’s changes"),
        };
        let is_applied = self.comparison.rule(self.draft) == Some(rule);
        let comparison = self.comparison.clone();
        let draft = self.draft.clone();
        let onclick = self.choose.reform(move |_: MouseEvent| comparison.applying(&draft, rule));
        html! {
            <button type="button" class="merge-rule" aria-pressed={is_applied.to_string()} {onclick}>
                { all(vec![name.into(), span("merge-about", about.into())]) }
            </button>
        }
    }

    /// A click that replaces the draft.
    pub(crate) fn switch_to(&self, draft: Draft) -> Callback<MouseEvent> {
        self.choose.reform(move |_| draft.clone())
    }
}
