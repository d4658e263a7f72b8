//! The form of a merge. It covers the ring while a client reconciles the siblings that it has read.

use std::cell::Cell;
use std::rc::Rc;

use dynamo_analysis::letters::is_own_label;
use dynamo_core::RequestId;
use dynamo_merge::json::syntax_error;
use dynamo_merge::{Comparison, Draft};
use dynamo_scene::palette::hue;
use dynamo_session::merge::Merging;
use dynamo_session::session::{Action, Merge};
use dynamo_session::shown::Shown;
use dynamo_session::words::text;
use dynamo_sim::english;
use itertools::Itertools;
use yew::prelude::*;

use super::cards::Cards;
use super::layout::Layout;
use super::listing;
use super::markup::{all, div, one_line, span};
use super::outlook::Outlook;
use super::rules::Offer;
use crate::kit::fields::{on_submit, switch};
use crate::kit::hooks::{focus_first, use_size};
use crate::kit::pager::use_pager;
use crate::kit::pane::rewind;
use crate::kit::tag::button;
use crate::parts::{Chip, Term};
use crate::state::store::use_dispatch;

/// The most characters of the ancestor and of the merged value, until they are opened.
const EXCERPT: usize = 140;
/// Where the user decides what is still open.
const OPEN: &str = ".merge .is-open input, .merge .is-open textarea, #merge-text";
/// In a lower form, the cards need the room, and a [`Brief`] starts folded; in pixels.
const HEIGHT_FOR_BRIEF: f64 = 576.0;

/// The task of an exercise, or the text of the tour.
#[derive(PartialEq)]
pub(crate) struct Brief {
    /// What stays visible when it is folded.
    pub heading: String,
    /// What is hidden when it is folded.
    pub text: Html,
}

/// The props of [`MergeTable`].
#[derive(PartialEq, Properties)]
pub(crate) struct MergeTableProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The open merge.
    pub merging: Merging,
    /// The text that the merge covers.
    pub brief: Option<Brief>,
}

/// The siblings side by side, the result, and what it loses.
#[component]
pub(crate) fn MergeTable(MergeTableProps { shown, merging, brief }: &MergeTableProps) -> Html {
    let Merging { read, key, ancestry, draft, .. } = merging;
    let (dispatch, node) = (use_dispatch(), use_node_ref());
    let (unfolded, was_submitted) = (use_state_eq(Vec::new), use_state_eq(|| false));
    let visited_warnings = use_mut_ref(|| 0);
    let typed = draft.typed().map(String::from);
    let reading = (draft.matchings.clone(), draft.hides_ancestor, draft.keeps_released_rows);
    let compared = (draft.conflict, typed, reading.clone());
    let comparison = use_memo(compared, |_| merging.comparison());
    let rule = comparison.rule(draft);
    let offered = (draft.conflict, rule, reading);
    let offer = use_memo(offered, |_| Offer::of(merging, &comparison));
    let puts = (0..ancestry.siblings.len()).map(|it| ancestry.sibling(it).put).collect_vec();
    let session = dispatch.session();
    // While time passes, nobody knows when the put will be sent.
    let paused_at = (!session.player.is_playing()).then_some(session.playhead());
    let outlook = use_memo(
        (shown.run.clone(), paused_at, read.client, session.form().options().clone()),
        |_| paused_at.and_then(|_| Outlook::of(&session, read.client, key, &puts)),
    );
    let outlook = (*outlook).as_ref();
    use_focus_on_text(draft.is_text);
    let (width, height) = use_size(&node);
    // A small embed scrolls as a whole, and the button that opened the merge was at its end.
    use_effect_with((node.clone(), width > 0.0), |(node, _)| rewind(node));
    // The layout depends only on the siblings, so that no choice or typed letter changes it.
    let plain_lines = use_memo(draft.conflict, |_| {
        let blank = Draft::default();
        Comparison::of(ancestry, &blank, true).lines(&blank)
    });
    let layout = use_memo((draft.conflict, width as usize), |(_, width)| {
        Layout::of(&plain_lines, puts.len(), *width)
    });

    let lines = use_memo((draft.clone(), *layout), |(draft, layout)| match layout {
        Layout::Stacked => comparison.lines_of_result(draft),
        Layout::SecondRun { .. } | Layout::Below => comparison.lines(draft),
    });
    let entries = match draft.is_text {
        true => listing::of_text(&lines),
        false => listing::of_table(&lines, &unfolded),
    };
    let first_open = entries.iter().position(|entry| entry.line.is_open);
    // A choice does not turn the page, or the next click would land in another row.
    let pager = use_pager((draft.conflict, draft.is_text), first_open.unwrap_or(0));
    let page = pager.page(entries.len(), listing::page_size(puts.len()));
    let warned_entries = listing::warnings(&entries);
    let focus_open = {
        let page = page.clone();
        Callback::from(move |()| page.focus(first_open, OPEN))
    };

    let chip = |name, number| Chip { name, hue: Some(hue(number)), is_hollow: false };
    let chip_of = |put: &RequestId| {
        let number = shown.version(key, *put).unwrap_or(0);
        chip(shown.names().version(*put, number), number)
    };
    let chips = puts.iter().map(chip_of).collect_vec();
    let next = || shown.view.minted.get(key).map_or(0, |it| it.len());
    let number = outlook.map_or_else(next, |it| it.number);
    let label = dispatch.session().document.next_label(key);
    let merged = chip(label.unwrap_or_else(|| shown.names().unlabelled(number)), number);
    let send = Callback::from(move |it| dispatch.dispatch(Action::Merge(it)));
    let on_fold = {
        let unfolded = unfolded.clone();
        Callback::from(move |line: usize| {
            let mut next = Vec::clone(&unfolded);
            next.retain(|other| *other != line);
            if next.len() == unfolded.len() {
                next.push(line);
            }
            unfolded.set(next);
        })
    };
    let cards = Cards {
        comparison: &comparison,
        draft,
        chips: &chips,
        merged: &merged,
        outlook,
        layout: *layout,
        choose: send.reform(|it| Merge::Choose(Rc::new(it))),
        unfolded: &unfolded,
        on_fold,
        next_warning: Cell::new(warned_entries.partition_point(|entry| *entry < page.rows.start)),
    };
    let cautions = cautions(&cards);
    let body = cards.html(&entries[page.rows.clone()], &cautions, warned_entries.len());
    let error = comparison.value(draft).err();
    let onsubmit = {
        let (send, was_submitted, is_ready) =
            (send.clone(), was_submitted.setter(), error.is_none());
        let focus_open = focus_open.clone();
        on_submit(move || match is_ready {
            true => send.emit(Merge::Put),
            false => {
                focus_open.emit(());
                was_submitted.set(true);
            }
        })
    };

    let count = warned_entries.len() + cautions.len();
    let warnings = (count > 0).then(|| {
        let label = english::counted(count, "warning");
        let page = page.clone();
        button("merge-jump is-warning", label, move |_| {
            let visited = visited_warnings.replace_with(|visited| *visited + 1);
            let number = visited % count;
            page.focus(warned_entries.get(number).copied(), &format!("#warning-{number}"));
        })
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
    let status = match error.filter(|_| *was_submitted) {
        Some(error) => {
            html! { <p class="merge-status error" role="alert">{ to_open_row(error, &focus_open) }</p> }
        }
        None => status(&cards, &focus_open),
    };
    let title =
        format!("{} merges {} siblings of “{}”", read.client, puts.len(), text(key.as_str()));
    html! {
        <form id="merge-form" ref={node} class={classes!("merge", "pane", layout.class())} tabindex="-1" data-next={next} aria-label="Merge siblings" {onsubmit} {onkeydown}>
            <div class="pane-body">
                if let Some(brief) = brief {
                    <details class="fold merge-brief" open={height >= HEIGHT_FOR_BRIEF}><summary>{ &brief.heading }</summary>{ brief.text.clone() }</details>
                }
                <div class="merge-title">
                    <h2 tabindex="-1" data-focus="merge" data-say="text">{ title }</h2>
                    { div("merge-ancestor", None, ancestor(merging, &cards.choose, &chip_of)) }
                </div>
                { offer.request() }
                { page.head(if draft.is_text { "Rows with warnings" } else { "Rows" }) }
                { body }
                { page.foot() }
                if outlook.is_some_and(|it| it.is_dotted) {
                    <p class="hint">{ "A " }<Term name="dot" />{ " names one write, and its context those that it replaces: [n1:2] means the first two of node n1." }</p>
                }
            </div>
            <div class="pane-foot">
                { cards.rules(&offer) }
                { div("merge-summary", None, vec![status, warnings.unwrap_or_default()]) }
                <div class="merge-actions">
                    { button("button", edit, cards.switch_to(other)) }
                    { button("button", "Cancel", send.reform(|_| Merge::Cancel)) }
                    <button type="submit" id="merge-put" class={put_class}>{ "Put merged value" }</button>
                </div>
            </div>
        </form>
    }
}

/// After "Edit as text", typed letters go into the field, and are not taken for shortcuts.
#[hook]
fn use_focus_on_text(is_text: bool) {
    let was_text = use_mut_ref(|| is_text);
    use_effect_with(is_text, move |&is_text| {
        if !was_text.replace(is_text) && is_text {
            focus_first("#merge-text");
        }
    });
}

/// The common ancestor with its switch, or why none is shown.
fn ancestor(
    merging: &Merging,
    choose: &Callback<Draft>,
    chip_of: &dyn Fn(&RequestId) -> Chip,
) -> Vec<Html> {
    let Merging { ancestry, draft, is_exercise, .. } = merging;
    if *is_exercise {
        return vec![
            "In an exercise, you see only what a client receives, and get no warnings.".into(),
        ];
    }
    let Some((version, heirs)) = &ancestry.common else {
        return vec![
            "These siblings have no common ancestor: they began with blind writes.".into(),
        ];
    };
    let toggled = draft.toggling_ancestor();
    let toggle = choose.reform(move |_| toggled.clone());
    let switch = switch("Show the common ancestor", !draft.hides_ancestor, toggle);
    let (value, about) = if draft.hides_ancestor {
        (Html::default(), "A real client receives only the siblings and a context.")
    } else {
        let chip = |version: &usize| chip_of(&ancestry.versions[*version].put);
        let Chip { mut name, hue, .. } = chip(version);
        let text = ancestry.versions[*version].value.as_deref();
        let is_named_by_value = is_own_label(&name, text.unwrap_or_default());
        if heirs.len() < ancestry.siblings.len() {
            name += &format!(" (of {})", heirs.iter().map(|heir| chip(heir).name).join(", "));
        }
        let value = if is_named_by_value { Html::default() } else { one_line(text, &[], EXCERPT) };
        (
            div("merge-base", hue, vec![span("value", name.into()), value]),
            "A real client lacks it, and cannot tell a removal from an addition.",
        )
    };
    vec![switch, value, span("merge-about", about.into())]
}

/// The warnings that belong to no line.
fn cautions(Cards { comparison, draft, chips, outlook, .. }: &Cards<'_>) -> Vec<String> {
    let is_json = |column: usize| {
        let value = comparison.ancestry.sibling(column).value.as_ref();
        value.is_none_or(|it| it.starts_with(['{', '[']) && syntax_error(it).is_none())
    };
    let mut cautions = Vec::new();
    let typed = draft.typed().filter(|_| (0..chips.len()).all(is_json));
    if let Some(error) = typed.and_then(syntax_error) {
        cautions.push(format!("The siblings are JSON, but this text is not: {error}."));
    }
    if outlook.is_some_and(|it| !it.replaces_all) {
        cautions.push("The new clock will not cover all siblings, so some will remain.".into());
    }
    for stray in comparison.strays(draft) {
        cautions.push(format!("You typed “{stray}” in a row that this table does not have."));
    }
    cautions
}

/// The rows that are open, or else the exact text that will be stored.
fn status(Cards { comparison, draft, merged, .. }: &Cards<'_>, focus_open: &Callback<()>) -> Html {
    let (class, name, content) = match comparison.text(draft) {
        Ok(value) => {
            let value = one_line(value.as_deref(), &[], EXCERPT);
            let parts = vec![merged.with(Html::default()), " ".into(), value];
            ("merge-value", Some("Merged version"), all(parts))
        }
        Err(_) => {
            let open = comparison.open_rows(draft).map(|text| to_open_row(text, focus_open));
            ("merge-status", None, open.unwrap_or_default())
        }
    };
    // A screen reader would repeat the whole text after each typed letter.
    let say = (draft.typed().is_none() || !draft.is_text).then_some("text");
    html! { <div {class} data-say={say} data-say-as={name}>{ content }</div> }
}

fn to_open_row(text: String, focus_open: &Callback<()>) -> Html {
    button("merge-jump", span("", text.into()), focus_open.reform(|_: MouseEvent| ()))
}
