//! The merge table. It covers the ring while a client reconciles the siblings that it has read.

use std::rc::Rc;

use dynamo_core::RequestId;
use dynamo_scene::json::syntax_error;
use dynamo_scene::letters::hue;
use dynamo_words as say;
use itertools::Itertools;

use super::outlook::Outlook;
use super::readings::readings;
use super::rows::{Rows, plain, span, wrapped};
use crate::kit::fields::{on_submit, on_type, switch};
use crate::kit::hooks::{focus_first, use_size};
use crate::kit::prelude::*;
use crate::kit::text::text;
use crate::parts::Chip;
use crate::run::merge::{Cell, Choice, Draft, Merging};
use crate::run::session::{Action, Merge};
use crate::run::shown::Shown;
use crate::run::store::use_dispatch;

/// The narrowest column, in pixels.
const COLUMN: f64 = 150.0;
/// The fold names this many of its rows.
const MOST_NAMED: usize = 5;

/// The props of [`MergeTable`].
#[derive(PartialEq, Properties)]
pub struct MergeTableProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The open merge.
    pub merging: Merging,
}

/// The siblings side by side, the result, and what it loses.
#[component]
pub fn MergeTable(MergeTableProps { shown, merging }: &MergeTableProps) -> Html {
    let Merging { read, key, ancestry, draft, is_exercise } = merging;
    let (dispatch, node) = (use_dispatch(), use_node_ref());
    let (is_unfolded, was_submitted) = (use_state_eq(|| false), use_state_eq(|| false));
    let compared = (draft.conflict, draft.typed().map(String::from), draft.readings.clone());
    let comparison = use_memo(compared, |_| merging.comparison());
    let puts = (0..ancestry.siblings.len()).map(|it| ancestry.sibling(it).put).collect_vec();
    let knows_past = !draft.hides_ancestor && !is_exercise;
    let common = ancestry.common.as_ref();
    let session = dispatch.session();
    // While time passes, nobody knows when the put will be sent.
    let paused_at = (!session.player.is_playing()).then_some(session.playhead());
    let outlook = use_memo((shown.run.clone(), paused_at, read.client), |_| {
        paused_at.and_then(|_| Outlook::of(&session, read.client, key, &puts))
    });
    let outlook = (*outlook).as_ref();
    let (width, _) = use_size(&node);

    let chip = |it| Chip { name: shown.names().version(it), hue: Some(hue(it)), is_hollow: false };
    let chip_of = |put: &RequestId| chip(shown.version(key, *put).unwrap_or(0));
    let name = |version: &usize| chip_of(&ancestry.versions[*version].put).name;
    let chips = puts.iter().map(chip_of).collect_vec();
    let next = || shown.view.minted.get(key).map_or(0, |it| it.len());
    let new = chip(outlook.map_or_else(next, |it| it.number)).with(Html::default());
    let send = Callback::from(move |it| dispatch.dispatch(Action::Merge(it)));
    let rows = Rows {
        comparison: &comparison,
        draft,
        chips: &chips,
        ancestor: common.filter(|_| knows_past).and_then(|it| comparison.column(it.0)),
        is_stacked: width > 0.0 && width < COLUMN * (puts.len() + 3) as f64,
        choose: send.reform(|it| Merge::Choose(Rc::new(it))),
    };
    let Body { shown: body, folded, warnings } = body(&rows, merging, *is_unfolded);
    let (merged, error) = (comparison.text(draft), comparison.value(draft).err());
    let onsubmit = {
        let (send, was_submitted, is_ready) =
            (send.clone(), was_submitted.setter(), error.is_none());
        on_submit(move || match is_ready {
            true => send.emit(Merge::Put),
            false => {
                focus_first(".merge .is-open input");
                was_submitted.set(true);
            }
        })
    };

    let authors = chips.iter().zip(&puts).map(|(chip, put)| {
        span("merge-cell", both(chip.with(Html::default()), format!(" written by {}", put.client)))
    });
    let origin = common.filter(|_| knows_past).map(|(version, heirs)| {
        let who = match heirs.len() {
            count if count < puts.len() => heirs.iter().map(name).join(", "),
            2 => "Both".into(),
            _ => "All".into(),
        };
        format!("{who} started from {}", name(version)).into()
    });
    let yours = both(new.clone(), " your merge".into());
    let head = plain("merge-row is-head", Html::default(), origin, authors.collect(), yours);
    let note = match common.map(|it| name(&it.0)) {
        _ if *is_exercise => {
            "In an exercise, the table proposes nothing and gives no warnings.".into()
        }
        Some(ancestor) if knows_past => format!(
            "Dynamo returns the siblings and a context, never {ancestor}. A real client cannot tell \
             who changed what, or a removal from an addition."
        ),
        Some(_) => "This is all that a client receives: the siblings and a context.".into(),
        None => "These siblings have no common ancestor: they began with blind writes.".into(),
    };
    let is_json = |it: usize| {
        let value = ancestry.sibling(it).value.as_ref();
        value.is_none_or(|it| it.starts_with(['{', '[']) && syntax_error(it).is_none())
    };
    let not_json = draft.typed().filter(|_| (0..puts.len()).all(is_json)).and_then(syntax_error);
    let remain = outlook.filter(|it| !it.replaces_all);
    let remain = remain.map(|_| "The new clock will not cover all siblings, so some will remain.");
    let cautions = not_json.map(say::merge::not_json).into_iter().chain(remain.map(String::from));
    let warnings = cautions.map(Html::from).chain(warnings).collect_vec();
    let fold = (!folded.is_empty()).then(|| {
        let more = if folded.len() > MOST_NAMED { ", …" } else { "" };
        let label = format!("No difference: {}{more}", folded.iter().take(MOST_NAMED).join(", "));
        let expanded = is_unfolded.to_string();
        html! { <button type="button" class="merge-fold" aria-expanded={expanded} onclick={move |_| is_unfolded.set(!*is_unfolded)}>{ label }</button> }
    });
    let content: Html = match draft.is_text {
        true => as_text(&rows, merged.ok().flatten()),
        false => {
            let value = match merged {
                Ok(Some(value)) => wrapped(&value),
                Ok(None) => say::merge::DELETES.into(),
                Err(_) => "The merged value appears once every row has a choice.".into(),
            };
            let value = html! { <span class="merge-value" data-say={error.is_none().then_some("text")} data-say-as="Merged version">{ new }{ " " }{ value }</span> };
            let clocks = outlook.map(|it| clocks(&rows, it));
            [head, body, fold.unwrap_or_default(), clocks.unwrap_or_default(), value]
                .into_iter()
                .collect()
        }
    };
    let hide = Draft { hides_ancestor: !draft.hides_ancestor, ..Draft::clone(draft) };
    let ancestor = common.filter(|_| !is_exercise).map(|_| {
        switch("Show the common ancestor", knows_past, rows.choose.reform(move |_| hide.clone()))
    });
    let close = send.clone();
    let onkeydown = move |key: KeyboardEvent| {
        if key.key() == "Escape" {
            key.prevent_default();
            close.emit(Merge::Close);
        }
    };
    let next = match error {
        Some(_) => "choose a value in each row that differs",
        None => "change a choice, or put the merged value",
    };
    let class = classes!("merge", "pane", rows.is_stacked.then_some("is-stacked"));
    html! {
        <form id="merge-form" ref={node} {class} tabindex="-1" data-next={next} aria-label={say::merge::NAME} {onsubmit} {onkeydown}>
            <div class="pane-body merge-scroll">
                <div class="merge-head">
                    <h2 tabindex="-1" data-focus="merge" data-say="text">{ format!("{} merges {} siblings of “{}”", read.client, puts.len(), text(key.as_str())) }</h2>
                    { span("merge-tools", tools(&rows)) }
                </div>
                { content }
                <p class="merge-note">{ span("", note.into()) }{ ancestor }</p>
            </div>
            <div class="pane-foot"><div class="merge-warnings" data-say="text">{ for warnings.into_iter().map(|it| span("", it)) }</div>
            <div class="merge-foot">
                if let Some(error) = error.filter(|_| *was_submitted) { <p class="error" role="alert">{ error }</p> }
                { button("button", say::merge::CANCEL.into(), send.reform(|_| Merge::Cancel)) }
                <button type="submit" id="merge-put" class="button is-main">{ say::siblings::PUT_BACK }</button>
            </div></div>
        </form>
    }
}

fn both(first: Html, text: String) -> Html {
    [first, text.into()].into_iter().collect()
}

fn button(class: &'static str, label: Html, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {class} {onclick}>{ label }</button> }
}

/// The buttons that apply to the whole value.
fn tools(rows: &Rows<'_>) -> Html {
    let tool =
        |label, next: Draft| button("button", label, rows.choose.reform(move |_| next.clone()));
    let keep = rows.chips.iter().enumerate().map(|(column, chip)| {
        let label = ["Keep ".into(), chip.with(Html::default())].into_iter().collect();
        tool(label, rows.draft.with(None, Choice::Sibling(column)))
    });
    let union = rows.comparison.union().map(|it| rows.draft.with(None, Choice::Typed(it.into())));
    let label = if rows.draft.is_text { "Show the table" } else { "Edit as text" };
    let edit = tool(label.into(), Draft { is_text: !rows.draft.is_text, ..rows.draft.clone() });
    keep.chain([union.map(|it| tool("Union".into(), it)).unwrap_or_default(), edit]).collect()
}

struct Body<'a> {
    shown: Html,
    /// The labels of the rows on which everybody agrees.
    folded: Vec<&'a str>,
    warnings: Vec<Html>,
}

fn body<'a>(rows: &Rows<'a>, merging: &Merging, is_unfolded: bool) -> Body<'a> {
    let (comparison, has_ancestor) = (rows.comparison, rows.ancestor.is_some());
    let (mut shown, mut folded, mut warnings) = (Vec::new(), Vec::new(), Vec::new());
    for (at, result) in comparison.results(rows.draft).iter().enumerate() {
        let row = &comparison.rows()[at];
        for (index, array) in comparison.arrays().iter().enumerate().filter(|it| it.1.row == at) {
            shown.push(readings(index, array, merging, &rows.choose));
        }
        let judged = result.as_ref().filter(|_| !merging.is_exercise);
        let effects =
            judged.map(|it| comparison.effects(row, it, has_ancestor)).unwrap_or_default();
        let agreed = comparison.options(row).first().map(|it| &row.cells[*it]);
        let is_equal = !comparison.differs(row)
            && result.as_ref() == agreed.or(Some(&None))
            && rows.ancestor.is_none_or(|it| Some(&row.cells[it]) == result.as_ref());
        // Only a hidden version has this row.
        if is_equal && *result == Some(None) {
            continue;
        }
        folded.extend(is_equal.then(|| row.label()));
        if !is_equal || is_unfolded || rows.draft.choice(at).is_some() {
            shown.push(rows.row(at, result.as_ref(), &effects));
        }
        for effect in effects {
            let next = rows.draft.with(Some(at), effect.remedy.1);
            let onclick = rows.choose.reform(move |_| next.clone());
            let remedy = button("link", effect.remedy.0.into(), onclick);
            warnings.push([(effect.sentence + " ").into(), remedy].into_iter().collect());
        }
    }
    Body { shown: shown.into_iter().collect(), folded, warnings }
}

fn clocks(rows: &Rows<'_>, outlook: &Outlook) -> Html {
    let cells = outlook.siblings.iter().zip(rows.chips).map(|(clock, chip)| {
        span("merge-cell", both(span("merge-names", chip.with(Html::default())), clock.clone()))
    });
    let covers = match (outlook.replaces_all, outlook.siblings.len()) {
        (false, _) => "",
        (true, 2) => "covers both",
        (true, _) => "covers all",
    };
    let result =
        [span("merge-text", outlook.clock.clone().into()), span("merge-tag", covers.into())];
    let was = rows.ancestor.map(|_| Html::default());
    plain("merge-row is-clocks", "clock".into(), was, cells.collect(), result.into_iter().collect())
}

/// The result as one text, above the siblings in full.
fn as_text(rows: &Rows<'_>, merged: Cell) -> Html {
    let (draft, choose) = (rows.draft.clone(), rows.choose.clone());
    let oninput = on_type(move |text| choose.emit(draft.with(None, Choice::Typed(text))));
    let siblings = rows.chips.iter().enumerate().map(|(column, chip)| {
        let value = rows.comparison.ancestry.sibling(column).value.as_deref();
        let value = wrapped(value.unwrap_or(say::common::DELETED));
        span("merge-value", [chip.with(Html::default()), value].into_iter().collect())
    });
    let placeholder = merged.is_none().then_some(say::merge::DELETES);
    html! {
        <>
            <textarea id="merge-text" class="input mono" rows="6" spellcheck="false" aria-label={say::siblings::THE_MERGED_VALUE} {placeholder} value={merged.unwrap_or_default()} {oninput} />
            { for siblings }
        </>
    }
}
