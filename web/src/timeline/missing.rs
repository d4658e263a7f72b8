//! Flags the captions and questions whose step no longer happens.

use dynamo_session::course::loose_notes::LooseNote;
use dynamo_session::session::Author;
use dynamo_session::trace::shared::SharedRun;
use yew::prelude::*;

use crate::kit::tag;
use crate::state::store::Dispatch;

/// A warning for each caption or question whose step no longer happens, with a button that deletes
/// it.
pub(crate) fn notes(run: &SharedRun, dispatch: &Dispatch) -> Html {
    let warning = |note: LooseNote| {
        let text = format!(
            " After an edit, the step of “{}” no longer happens, so students do not see it. \
             Undo or reverse that edit to bring it back.",
            note.text()
        );
        let delete = dispatch.callback(Author::DeleteNote(Box::new(note)));
        html! {
            <div class="work-warning">
                <p><b>{ "Step missing." }</b>{ text }</p>
                { tag::button("link", "Delete its text", delete) }
            </div>
        }
    };
    LooseNote::all(run).into_iter().map(warning).collect()
}
