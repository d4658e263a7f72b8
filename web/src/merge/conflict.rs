//! "Create a conflict": the user writes what two clients put concurrently.

use dynamo_core::Value;
use dynamo_merge::value_too_long;
use dynamo_session::commands::conflict::conflicting_values;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, UserInput};
use yew::prelude::*;

use crate::kit::dialog::Dialog;
use crate::kit::fields::{Field, on_submit, on_type};
use crate::kit::lock::for_command;
use crate::state::store::{Dispatch, use_dispatch};
use crate::words::CREATE_A_CONFLICT;
use dynamo_session::overlays::{DialogKind, Proposal};
use dynamo_session::store::dialog_drafts::DraftChange;

/// The props of [`CreateConflict`].
#[derive(PartialEq, Properties)]
pub(crate) struct CreateConflictProps {
    /// Whether it is the suggested next click.
    pub is_main: bool,
}

/// The button that opens the dialog.
#[component]
pub(crate) fn CreateConflict(props: &CreateConflictProps) -> Html {
    let dispatch = use_dispatch();
    let onclick = move |_: MouseEvent| propose(&dispatch);
    for_command(html! {
        <button type="button" class={classes!("button", props.is_main.then_some("is-main"))} aria-label={CREATE_A_CONFLICT} title={CREATE_A_CONFLICT} {onclick}>{ "Conflict" }</button>
    })
}

fn propose(dispatch: &Dispatch) {
    if dispatch.refuse_if_busy() {
        return;
    }
    let Some((view, key)) = dispatch.session().conflict_start() else { return };
    // If no conflict can arise, nobody should have to type first.
    if let Err(why) = Preset::Conflict.stages(&view, &key) {
        return dispatch.dispatch(Action::Fail(why));
    }
    let values = conflicting_values(&view, &key);
    dispatch.open_dialog(DialogKind::Conflict(Proposal { key, values }));
}

/// The props of [`ConflictDialog`].
#[derive(PartialEq, Properties)]
pub(crate) struct ConflictDialogProps {
    /// What it begins with, unless the user has edited that before.
    pub proposal: Proposal,
    /// Closes it.
    pub on_close: Callback<()>,
}

/// The dialog with the two values.
#[component]
pub(crate) fn ConflictDialog(
    ConflictDialogProps { proposal, on_close }: &ConflictDialogProps,
) -> Html {
    let dispatch = use_dispatch();
    let render = use_force_update();
    let texts = dispatch.dialog_drafts().conflict_values(proposal);
    let values = texts.each_ref().map(|text| Value::new(text.as_str()).map_err(value_too_long));
    let field = |side: usize, id: &'static str, label| {
        let dispatch = dispatch.clone();
        let proposal = proposal.clone();
        let render = render.clone();
        let oninput = on_type(move |text| {
            let mut both = dispatch.dialog_drafts().conflict_values(&proposal);
            both[side] = text;
            dispatch.send(DraftChange::EditConflict(proposal.clone(), both));
            render.force_update();
        });
        let error = values[side].as_ref().err().map(String::as_str);
        Field { id, label, error, ..Field::default() }.around(html! {
            <textarea {id} class="input mono" rows="5" spellcheck="false" autocapitalize="none" autocorrect="off" aria-describedby={format!("{id}-more")} value={texts[side].clone()} {oninput} />
        })
    };
    let fields = [field(0, "side-1", "One client puts"), field(1, "side-2", "The other puts")];
    let onsubmit = on_submit(move || {
        if let [Ok(one), Ok(other)] = values.clone() {
            dispatch.send(DraftChange::ConflictText(String::new()));
            dispatch.close_dialog();
            dispatch.dispatch(Action::InTurn(UserInput::Conflict([one, other])));
        }
    });
    html! {
        <Dialog id="conflict" title={CREATE_A_CONFLICT} {on_close}>
            <form class="form" {onsubmit}>
                <p>{ "Two clients write the key at the same time, and neither sees the other’s value. Edit what each of them puts." }</p>
                <div class="conflict-sides">{ for fields }</div>
                if texts[0] == texts[1] {
                    <p class="hint" role="status">{ "Both put the same value. Change one, or the siblings will look alike." }</p>
                }
                <button type="submit" class="button is-main">{ "Put both" }</button>
            </form>
        </Dialog>
    }
}
