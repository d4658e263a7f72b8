//! "Your work": the list of the user's documents.

use dynamo_session::storage::library::{Kind, Listed, RECENT, Status};
use dynamo_words as say;

use crate::adapters::{files, library};
use crate::kit::hooks::use_window_event;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::platform::date;
use crate::platform::presentation;
use crate::state::store::{Dispatch, use_dispatch};

pub(super) const CREATE: &str = "Create a lesson";

pub(super) fn create_lesson(dispatch: &Dispatch) {
    dispatch.replace(dispatch.session().with_new_lesson());
}

/// The props of [`YourWork`].
#[derive(PartialEq, Properties)]
pub struct YourWorkProps {
    /// Opens the editor, which shows the draft.
    pub on_draft: Callback<()>,
}

/// The documents with a text of the user's, and then the recent ones without.
#[component]
pub fn YourWork(YourWorkProps { on_draft }: &YourWorkProps) -> Html {
    let (dispatch, update) = (use_dispatch(), use_force_update());
    let update = move |_: &Event| update.force_update();
    use_window_event(library::CHANGED, update.clone());
    use_window_event("storage", update);
    let all = dispatch.workspace().library().list();
    let rows = |is_kept: bool| {
        let rows = all.iter().filter(|it| it.entry.is_kept == is_kept);
        let rows: Vec<_> = rows.map(|it| row(it, &dispatch, on_draft)).collect();
        (!rows.is_empty()).then(|| html! { <ul class="plain work-list">{ for rows }</ul> })
    };
    let button = |class, name: &'static str, then: fn(&Dispatch)| {
        let dispatch = dispatch.clone();
        tag::button(class, name, Callback::from(move |_| then(&dispatch)))
    };
    html! {
        <div class="gallery work">
            <div class="work-head">
                { tag::hint("Stored in this browser only, which may clear it. Save a file of anything that matters.") }
                <div class="work-actions">
                    { button("button", say::tool::OPEN, files::choose) }
                    { button("button is-main", CREATE, create_lesson) }
                </div>
            </div>
            if all.is_empty() {
                <p class="work-empty">{ "Nothing here yet. Your runs and lessons appear here as you make them, and so does an example that you change." }</p>
            }
            { rows(true) }
            if let Some(rows) = rows(false) {
                <div class="work-recent">
                    { tag::heading("Recent runs") }
                    { tag::hint(format!("The last {RECENT} stay. To keep one, open it and give it your own title under Share, Edit steps.")) }
                </div>
                { rows }
            }
        </div>
    }
}

fn open(dispatch: &Dispatch, Listed { id, .. }: &Listed) {
    dispatch.change(&|workspace, session| workspace.open(session, id).with_questions_shown());
}

fn present(dispatch: &Dispatch, Listed { id, .. }: &Listed) {
    dispatch.change(&|workspace, session| workspace.present(session, id));
    // If it cannot be read, the list stays open.
    if dispatch.session().selection.tool.is_none() {
        presentation::set(true);
    }
}

fn save(dispatch: &Dispatch, Listed { entry, .. }: &Listed) {
    dispatch.dispatch(files::save_entry(entry));
}

fn delete_or_restore(dispatch: &Dispatch, Listed { id, status, .. }: &Listed) {
    dispatch.change(&|workspace, session| {
        if *status != Status::Deleted {
            return workspace.delete(session, id);
        }
        workspace.restore(id);
        session.clone()
    });
}

fn row(listed: &Listed, dispatch: &Dispatch, on_draft: &Callback<()>) -> Html {
    let Listed { id, entry, status } = listed;
    let (label, shared) =
        (format!("work-{id}"), std::rc::Rc::new((dispatch.clone(), listed.clone())));
    let button = |name: &'static str, then: fn(&Dispatch, &Listed), after: Option<Callback<()>>| {
        let shared = shared.clone();
        let onclick = move |_| {
            then(&shared.0, &shared.1);
            after.iter().for_each(|it| it.emit(()));
        };
        html! { <button type="button" class="button" aria-describedby={label.clone()} {onclick}>{ name }</button> }
    };
    let is_deleted = *status == Status::Deleted;
    html! {
        <li key={id.as_str()} class={classes!("work-row", is_deleted.then_some("is-deleted"))}>
            <div class="work-text">
                <b id={label.clone()}>{ entry.name() }</b>
                { tag::hint(if is_deleted { "Deleted".into() } else { entry.details.clone() + &date::after_dot(entry.changed, !entry.is_kept) }) }
                if let Some(name) = entry.shown_branch().filter(|_| entry.is_kept && !is_deleted) {
                    { tag::hint(format!("Shows the branch “{name}”, not the original.")) }
                }
                if *status == Status::Unstored {
                    <p class="error">{ "Not stored: this browser's storage is full or blocked. Save it as a file." }</p>
                }
            </div>
            <div class="work-actions">
                if !is_deleted {
                    { match entry.kind {
                        Kind::Draft => button("Open", |dispatch, it| dispatch.workspace().open_draft(&it.id), Some(on_draft.clone())),
                        _ => button("Open", open, None),
                    } }
                    if entry.is_kept && entry.kind != Kind::Draft { { button("Present", present, None) } }
                    { button(say::tool::SAVE, save, None) }
                }
                // One button for both, so that the focus stays on it.
                { button(if is_deleted { "Undo" } else { "Delete" }, delete_or_restore, None) }
            </div>
        </li>
    }
}
