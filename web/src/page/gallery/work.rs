//! "Your work": the list of the user's documents.

use dynamo_session::session::Navigate;
use dynamo_session::storage::library::{DocumentKind, DocumentStatus, Listed};
use dynamo_session::store::WorkChange;
use dynamo_sim::english;
use yew::prelude::*;

use crate::adapters::{files, upkeep};
use crate::kit::anchored::Anchored;
use crate::kit::hooks::use_window_event;
use crate::kit::tag;
use crate::platform::{date, presentation, storage};
use crate::state::store::{Dispatch, use_dispatch};
use crate::words::{OPEN_A_FILE, SAVE_AS_A_FILE};

pub(super) const CREATE: &str = "Create a lesson";

/// A list begins with so many rows, and each click adds so many more. Hundreds at once would take
/// long to draw, and bury the list below.
const FIRST_ROWS: usize = 20;
const MORE_ROWS: usize = 50;

pub(super) fn create_lesson(dispatch: &Dispatch) {
    dispatch.dispatch(Navigate::NewLesson);
}

/// The documents with a text of the user's, and then the untitled runs.
#[component]
pub(crate) fn YourWork() -> Html {
    let (dispatch, update) = (use_dispatch(), use_force_update());
    let update = move |_: &Event| update.force_update();
    use_window_event(storage::CHANGED, update.clone());
    use_window_event("storage", update);
    // An earlier release in another tab may have added documents since this page was loaded.
    upkeep::use_import(&dispatch);
    let all = dispatch.workspace().library().list();
    let is_empty = all.is_empty();
    let (documents, runs): (Vec<_>, Vec<_>) = all.into_iter().partition(|it| it.entry.is_kept);
    let button = |class, name: &'static str, then: fn(&Dispatch)| {
        let dispatch = dispatch.clone();
        tag::button(class, name, Callback::from(move |_| then(&dispatch)))
    };
    html! {
        <div class="gallery work">
            <div class="work-head">
                { tag::hint("Stored in this browser only, which may clear it. Save a file of anything that matters.") }
                <div class="work-actions">
                    { button("button", OPEN_A_FILE, files::choose) }
                    { button("button is-main", CREATE, create_lesson) }
                </div>
            </div>
            if is_empty {
                <p class="work-empty">{ "Nothing here yet. Your runs and lessons appear here as you make them, and so does an example that you change. To continue homework, open its link again." }</p>
            }
            <Rows rows={documents} />
            <Anchored>
                if !runs.is_empty() { { untitled_runs(runs, &dispatch) } }
            </Anchored>
        </div>
    }
}

/// The untitled runs, below a heading with the button that deletes all of them.
fn untitled_runs(mut runs: Vec<Listed>, dispatch: &Dispatch) -> Html {
    let count = |status| runs.iter().filter(|run| run.status == status).count();
    let stored = count(DocumentStatus::Stored);
    let unstored = count(DocumentStatus::Unstored);
    let cleared = count(DocumentStatus::Cleared);
    runs.retain(|run| run.status != DocumentStatus::Cleared);
    let button = |name: &'static str, change: fn() -> WorkChange| {
        let dispatch = dispatch.clone();
        let onclick = move |_| _ = dispatch.send(change());
        html! { <button type="button" class="button" aria-describedby="work-untitled" {onclick}>{ name }</button> }
    };
    html! {
        <section class="work-untitled">
            <div class="work-head">
                <div class="work-text">
                    <h3 id="work-untitled">{ "Untitled runs" }</h3>
                    { tag::hint("To name one, open it and choose Share, Edit steps.") }
                </div>
                if stored > 0 {
                    { button(if unstored > 0 { "Delete the stored ones" } else { "Delete all" }, || WorkChange::ClearUntitled) }
                }
            </div>
            if cleared > 0 {
                <div class="work-row is-deleted">
                    <div class="work-text" role="status">
                        <b>{ english::counted(cleared, "untitled run") }</b>
                        { tag::hint("Deleted") }
                    </div>
                    <div class="work-actions">{ button("Undo", || WorkChange::RestoreUntitled) }</div>
                </div>
            }
            <Rows rows={runs} />
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct RowsProps {
    rows: Vec<Listed>,
}

/// The first rows of a list, and a button for more.
#[component]
fn Rows(RowsProps { rows }: &RowsProps) -> Html {
    let limit = use_state_eq(|| FIRST_ROWS);
    let hidden = rows.len().saturating_sub(*limit);
    let show_more = {
        let limit = limit.clone();
        move |_| limit.set(*limit + MORE_ROWS)
    };
    let row = |listed: &Listed| html! { <Row key={listed.id.as_str()} listed={listed.clone()} /> };
    html! {
        <>
            if !rows.is_empty() {
                <ul class="plain work-list">{ for rows.iter().take(*limit).map(row) }</ul>
            }
            if hidden > 0 {
                <button type="button" class="button work-more" onclick={show_more}>
                    { format!("Show older ({hidden} more)") }
                </button>
            }
        </>
    }
}

fn open_draft(dispatch: &Dispatch, Listed { id, .. }: &Listed) {
    dispatch.send(WorkChange::OpenDraft(id.clone()));
}

fn open(dispatch: &Dispatch, Listed { id, .. }: &Listed) {
    dispatch.send(WorkChange::Open(id.clone()));
}

fn present(dispatch: &Dispatch, Listed { id, .. }: &Listed) {
    dispatch.send(WorkChange::Present(id.clone()));
    // If it cannot be read, the list stays open.
    if dispatch.session().overlays.tool().is_none() {
        presentation::set(true);
    }
}

fn save(dispatch: &Dispatch, Listed { entry, .. }: &Listed) {
    dispatch.dispatch(files::save_entry(entry));
}

fn delete_or_restore(dispatch: &Dispatch, Listed { id, status, .. }: &Listed) {
    dispatch.send(match status {
        DocumentStatus::Deleted => WorkChange::Restore(id.clone()),
        _ => WorkChange::Delete(id.clone()),
    });
}

#[derive(PartialEq, Properties)]
struct RowProps {
    listed: Listed,
}

/// One document. As a component, it is drawn again only when it changes.
#[component]
fn Row(RowProps { listed }: &RowProps) -> Html {
    let dispatch = use_dispatch();
    let Listed { id, entry, status } = listed;
    let (label, shared) = (format!("work-{id}"), std::rc::Rc::new((dispatch, listed.clone())));
    let button = |name: &'static str, then: fn(&Dispatch, &Listed)| {
        let shared = shared.clone();
        let onclick = move |_| then(&shared.0, &shared.1);
        html! { <button type="button" class="button" aria-describedby={label.clone()} {onclick}>{ name }</button> }
    };
    let is_deleted = *status == DocumentStatus::Deleted;
    html! {
        <li class={classes!("work-row", is_deleted.then_some("is-deleted"))}>
            <div class="work-text">
                <b id={label.clone()}>{ entry.name() }</b>
                { tag::hint(if is_deleted { "Deleted".into() } else { entry.details.clone() + &date::after_dot(entry.changed, !entry.is_kept) }) }
                if let Some(name) = entry.shown_branch().filter(|_| entry.is_kept && !is_deleted) {
                    { tag::hint(format!("Shows the branch “{name}”, not the original.")) }
                }
                if *status == DocumentStatus::Unstored {
                    <p class="error">{ "Not stored: this browser's storage is full or blocked. Save it as a file, or delete others." }</p>
                }
            </div>
            <div class="work-actions">
                if !is_deleted {
                    { button("Open", if entry.kind == DocumentKind::Draft { open_draft } else { open }) }
                    if entry.is_kept && entry.kind != DocumentKind::Draft { { button("Present", present) } }
                    { button(SAVE_AS_A_FILE, save) }
                }
                // One button for both, so that the focus stays on it.
                { button(if is_deleted { "Undo" } else { "Delete" }, delete_or_restore) }
            </div>
        </li>
    }
}
