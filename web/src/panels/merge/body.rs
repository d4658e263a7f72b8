//! Which rows the merge table shows, and what it says about their results.

use dynamo_session::merge::{Choice, Kind, Replacement, Rule, Verdict};
use itertools::Itertools;
use yew::prelude::*;

use super::matching::ListHead;
use super::rows::Rows;
use crate::kit::tag;

/// A sentence names this many rows.
const MOST_NAMED: usize = 5;

pub struct Body {
    pub shown: Html,
    /// Names the rows on which everybody agrees.
    pub fold: Option<String>,
    pub warnings: Vec<Html>,
    /// Names the open rows, and the values that no sibling has.
    pub status: String,
}

pub fn body(rows: &Rows<'_>, is_unfolded: bool, is_exercise: bool) -> Body {
    let Rows { comparison, draft, choose, .. } = rows;
    let (mut shown, mut warnings) = (Vec::new(), Vec::new());
    let (mut folded, mut open, mut own) = (Vec::new(), Vec::new(), Vec::new());
    // Whether the rule alone explains the open rows.
    let mut is_explained = true;
    let mut lists = comparison.lists().iter().enumerate().peekable();
    for (at, (row, result)) in comparison.rows().iter().zip(comparison.results(draft)).enumerate() {
        let agreed = comparison.options(row).first().map(|it| &row.cells[*it]);
        let is_equal = !comparison.differs(row)
            && result.as_ref() == agreed.or(Some(&None))
            && rows.ancestor.is_none_or(|it| Some(&row.cells[it]) == result.as_ref());
        // Only a hidden version has this row.
        if is_equal && result == Some(None) {
            continue;
        }
        let judged = result.as_ref().filter(|_| !is_exercise);
        let verdict = judged.map(|it| comparison.verdict(row, it)).unwrap_or_default();
        folded.extend(is_equal.then(|| row.label().into()));
        is_explained &=
            result.is_some() || draft.choice(row).is_none() && row.kind != Kind::Presence;
        open.extend(result.is_none().then(|| row.subject()));
        if !is_equal || is_unfolded || draft.choice(row).is_some() {
            while let Some((index, list)) = lists.next_if(|it| it.1.rows.start <= at) {
                let (draft, label) = ((*draft).clone(), list.label.clone());
                let on_choose = choose.reform(move |it| draft.matching(&label, it));
                let head = html! { <ListHead key={index} list={list.clone()} {on_choose} /> };
                shown.extend(list.rows.contains(&at).then_some(head));
            }
            shown.push(rows.row(row, result.as_ref(), &verdict));
        }
        let Verdict { losses, own: value, miscount, .. } = verdict;
        own.extend(value);
        warnings.extend(miscount.map(|sentence| warning(sentence, rows.add_up(row))));
        for loss in losses {
            let next = draft.with(row.id, Choice::Sibling(loss.column));
            let remedy = tag::button("link", loss.remedy, choose.reform(move |_| next.clone()));
            warnings.push(warning(loss.sentence, remedy));
        }
    }
    for Replacement { sentence, remedy, draft } in comparison.replacements(draft) {
        let remedy = tag::button("link", remedy, choose.reform(move |_| draft.clone()));
        warnings.push(warning(sentence, remedy));
    }
    let why = match comparison.rule(draft).filter(|_| is_explained) {
        Some(Rule::ThreeWay) if rows.chips.len() == 2 => "both sides changed ",
        Some(Rule::ThreeWay) => "several sides changed ",
        Some(Rule::Union) => "the siblings differ in ",
        Some(Rule::Keep(_)) | None => "",
    };
    let mut status = match open.len() {
        0 => String::new(),
        1 => format!("One row is open: {why}{}. ", named(&open)),
        count => format!("{count} rows are open: {why}{}. ", named(&open)),
    };
    status += &match own.len() {
        0 => String::new(),
        1 => format!("{} is your own value: no sibling has it.", named(&own)),
        _ => format!("{} are your own values: no sibling has them.", named(&own)),
    };
    let fold = (!folded.is_empty()).then(|| format!("No difference: {}", named(&folded)));
    Body { shown: shown.into_iter().collect(), fold, warnings, status }
}

fn warning(sentence: String, remedy: Html) -> Html {
    [(sentence + " ").into(), remedy].into_iter().collect()
}

fn named(names: &[String]) -> String {
    let more = names.len().checked_sub(MOST_NAMED + 1).map(|it| format!(" and {} more", it + 1));
    names.iter().take(MOST_NAMED).join(", ") + &more.unwrap_or_default()
}
