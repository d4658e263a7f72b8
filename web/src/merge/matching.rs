//! The field that says and chooses how the items of a list are matched.

use dynamo_merge::json::Matching;
use dynamo_merge::{Content, List};
use dynamo_session::words::text;
use yew::prelude::*;

use super::markup::span;
use crate::kit::fields::use_select;

/// The props of [`MatchingField`].
#[derive(PartialEq, Properties)]
pub(crate) struct MatchingFieldProps {
    pub list: List,
    pub on_choose: Callback<Matching>,
}

/// The choice of a list's matching.
#[component]
pub(crate) fn MatchingField(MatchingFieldProps { list, on_choose }: &MatchingFieldProps) -> Html {
    let now = list.offered.iter().position(|it| *it == list.matching).unwrap_or(0);
    let (offered, fallback) = (list.offered.clone(), list.matching.clone());
    let chosen = on_choose.reform(move |at: String| {
        at.parse().ok().and_then(|at: usize| offered.get(at)).unwrap_or(&fallback).clone()
    });
    let (node, onchange) = use_select(now.to_string(), chosen);
    let option = |(at, matching): (usize, &Matching)| {
        let name = match (matching, list.content) {
            (Matching::Field(_), Content::Text) => "fields".into(),
            (Matching::Field(name), _) => format!("“{}”", text(name)),
            (Matching::Whole, Content::Records) => "the whole record".into(),
            (Matching::Whole, Content::Values) => "value".into(),
            (Matching::Whole, Content::Text) => "items".into(),
            (Matching::Position, Content::Records | Content::Values) => "position".into(),
            (Matching::Position, Content::Text) => "words".into(),
        };
        html! { <option value={at.to_string()} selected={at == now}>{ name }</option> }
    };
    let options: Html = list.offered.iter().enumerate().map(option).collect();
    let verb = match list.content {
        Content::Records => "Match records by",
        Content::Values => "Match items by",
        Content::Text => "Compare as",
    };
    html! {
        <label class="merge-matching">
            { span("hidden", list.label.as_str().into()) }{ " " }{ span("", verb.into()) }
            <select ref={node} {onchange}>{ options }</select>
        </label>
    }
}
