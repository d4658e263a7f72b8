//! The merge table. It covers the ring while a client reconciles the siblings that it has read.

use std::rc::Rc;

use dynamo_core::RequestId;
use dynamo_scene::json::syntax_error;
use dynamo_scene::letters::hue;
use dynamo_session::merge::{Cell, Draft, Merging, Start};
use dynamo_session::session::{Action, Merge};
use dynamo_session::shown::Shown;
use dynamo_words as say;
use itertools::Itertools;

use super::body::{Body, body};
use super::outlook::Outlook;
use super::rows::{Rows, plain, span, wrapped};
use super::rules::rules;
use crate::kit::fields::{on_submit, on_type, switch};
use crate::kit::hooks::{focus_first, use_size};
use crate::kit::prelude::*;
use crate::kit::tag::button;
use crate::kit::text::text;
use crate::parts::{Abridged, Chip, Term};
use crate::state::store::use_dispatch;

/// The narrowest column, in pixels. Stacked rows are twice as high, so a low window accepts less.
const COLUMN: f64 = 150.0;
const LOW_COLUMN: f64 = 120.0;
const LOW_WINDOW: f64 = 416.0;
/// A sibling with more characters is folded.
const LONGEST_UNFOLDED: usize = 140;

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
    let typed = draft.typed().map(String::from);
    let compared = (draft.conflict, typed, draft.matchings.clone(), draft.hides_ancestor);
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
    let (width, height) = use_size(&node);
    let column = if height < LOW_WINDOW { LOW_COLUMN } else { COLUMN };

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
        is_stacked: width > 0.0 && width < column * (puts.len() + 3) as f64,
        choose: send.reform(|it| Merge::Choose(Rc::new(it))),
    };
    let Body { shown: body, fold, warnings, status } = body(&rows, *is_unfolded, *is_exercise);
    let (merged, error) = (comparison.text(draft).ok(), comparison.value(draft).err());
    let onsubmit = {
        let (send, was_submitted, is_ready) =
            (send.clone(), was_submitted.setter(), error.is_none());
        on_submit(move || match is_ready {
            true => send.emit(Merge::Put),
            false => {
                focus_first(".merge .is-open input, #merge-text");
                was_submitted.set(true);
            }
        })
    };

    let authors = chips.iter().zip(&puts).map(|(chip, put)| {
        span("merge-cell", both(chip.with(Html::default()), format!(" by {}", put.client)))
    });
    let origin = common.filter(|_| knows_past).map(|(version, heirs)| {
        let of = (heirs.len() < puts.len())
            .then(|| format!(" of {}", heirs.iter().map(name).join(", ")));
        format!("Ancestor {}{}", name(version), of.unwrap_or_default()).into()
    });
    let yours = both(new.clone(), " your merge".into());
    let head = plain("merge-row is-head", Html::default(), origin, authors.collect(), yours);
    let ancestor = common.map(|it| name(&it.0));
    let rules = rules(&rows, ancestor.as_deref().unwrap_or_default());
    let note = match ancestor {
        _ if *is_exercise => {
            "In an exercise, you see only what a client receives, and get no warnings.".into()
        }
        Some(ancestor) if knows_past => format!(
            "Dynamo returns the siblings and a context, never {ancestor}. A real client cannot tell \
             a removal from an addition."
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
    let strays = comparison.strays(draft).into_iter();
    let strays =
        strays.map(|it| format!("You typed “{it}” in a row that this table does not have."));
    let cautions = not_json.map(say::merge::not_json).into_iter().chain(remain.map(String::from));
    let warnings = cautions.chain(strays).map(Html::from).chain(warnings).collect_vec();
    let fold = fold.map(|label| {
        let expanded = is_unfolded.to_string();
        html! { <button type="button" class="merge-fold" aria-expanded={expanded} onclick={move |_| is_unfolded.set(!*is_unfolded)}>{ label }</button> }
    });
    let content: Html = match draft.is_text {
        true => as_text(&rows, merged),
        false => {
            let value = match merged {
                Some(Some(value)) => wrapped(&value),
                Some(None) => say::merge::DELETES.into(),
                None => "The merged value appears once you have decided every row.".into(),
            };
            let value = html! { <span class="merge-value" data-say={error.is_none().then_some("text")} data-say-as="Merged version">{ new }{ " " }{ value }</span> };
            // A row that is not about a part has the whole values already.
            let is_whole = matches!(comparison.rows(), [only] if only.is_whole());
            let siblings = if is_whole { Html::default() } else { siblings(&rows) };
            let clocks = outlook.map(|it| clocks(&rows, it));
            [head, body, fold.unwrap_or_default(), value, siblings, clocks.unwrap_or_default()]
                .into_iter()
                .collect()
        }
    };
    let hide = Draft { hides_ancestor: !draft.hides_ancestor, ..Draft::clone(draft) };
    let ancestor = common.filter(|_| !is_exercise).map(|_| {
        switch("Show the common ancestor", knows_past, rows.choose.reform(move |_| hide.clone()))
    });
    let other = Draft { is_text: !draft.is_text, ..Draft::clone(draft) };
    let edit = if draft.is_text { "Show the table" } else { "Edit as text" };
    let close = send.clone();
    let onkeydown = move |key: KeyboardEvent| {
        if key.key() == "Escape" {
            key.prevent_default();
            close.emit(Merge::Close);
        }
    };
    let next = match error {
        Some(_) => "apply a rule, or choose a value in each open row",
        None => "change a choice, or put the merged value",
    };
    let put_class = if error.is_none() { "button is-main" } else { "button" };
    let class = classes!("merge", "pane", rows.is_stacked.then_some("is-stacked"));
    html! {
        <form id="merge-form" ref={node} {class} tabindex="-1" data-next={next} aria-label={say::merge::NAME} {onsubmit} {onkeydown}>
            <div class="pane-body merge-scroll">
                <div class="merge-head">
                    <h2 tabindex="-1" data-focus="merge" data-say="text">{ format!("{} merges {} siblings of “{}”", read.client, puts.len(), text(key.as_str())) }</h2>
                    <p class="merge-lead">{ "Only the application knows what a value means. Start from a rule, or choose cells." }</p>
                    { rules }
                </div>
                { content }
                <p class="merge-note">{ span("", note.into()) }{ ancestor }</p>
            </div>
            <div class="pane-foot">
                <div class="merge-warnings" data-say="text">{ for warnings.into_iter().map(|it| span("", it)) }</div>
                if let Some(error) = error.filter(|_| *was_submitted) {
                    <p class="merge-status error" role="alert">{ error }</p>
                } else {
                    <p class="merge-status" data-say="text">{ status }</p>
                }
                <div class="merge-foot">
                    { button("button", edit, rows.choose.reform(move |_| other.clone())) }
                    { button("button", say::merge::CANCEL, send.reform(|_| Merge::Cancel)) }
                    <button type="submit" id="merge-put" class={put_class}>{ say::siblings::PUT_BACK }</button>
                </div>
            </div>
        </form>
    }
}

fn both(first: Html, text: String) -> Html {
    [first, text.into()].into_iter().collect()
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
    let row =
        plain("merge-row is-clocks", "clock".into(), was, cells.collect(), Html::from_iter(result));
    let legend = outlook.is_dotted.then(|| html! {
        <p class="hint">{ "A " }<Term name="dot" />{ " names one write, and its context those that it replaces: [n1:2] means the first two of node n1." }</p>
    });
    [row, legend.unwrap_or_default()].into_iter().collect()
}

/// Each sibling as it was typed. A long one is folded.
fn siblings(rows: &Rows<'_>) -> Html {
    let value = |column| rows.comparison.ancestry.sibling(column).value.as_deref();
    let all = (0..rows.chips.len()).filter_map(value).collect_vec();
    let sibling = |(column, chip): (usize, &Chip)| {
        let whole = value(column).unwrap_or(say::common::DELETED);
        let short = Abridged::of(whole, &all, LONGEST_UNFOLDED);
        let text = match short.is_cut {
            true => {
                html! { <details><summary>{ wrapped(&(short.same + &short.rest)) }</summary>{ wrapped(whole) }</details> }
            }
            false => wrapped(whole),
        };
        html! { <div class="merge-sibling">{ chip.with(Html::default()) }{ text }</div> }
    };
    rows.chips.iter().enumerate().map(sibling).collect()
}

/// The result as one text, above the siblings in full. It is empty while a row is open.
fn as_text(rows: &Rows<'_>, merged: Option<Cell>) -> Html {
    let (draft, choose) = (rows.draft.clone(), rows.choose.clone());
    let oninput = on_type(move |text| choose.emit(draft.starting(Start::Typed(text))));
    let placeholder = match &merged {
        Some(Some(_)) => None,
        Some(None) => Some(say::merge::DELETES),
        None => Some("Type the merged value, or start from a sibling with Keep."),
    };
    html! {
        <>
            <textarea id="merge-text" class="input mono" rows="6" spellcheck="false" aria-label={say::siblings::THE_MERGED_VALUE} {placeholder} value={merged.flatten().unwrap_or_default()} {oninput} />
            { siblings(rows) }
        </>
    }
}
