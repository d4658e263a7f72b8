//! "Create a conflict": the user writes what two clients put concurrently.

use dynamo_core::Value;
use dynamo_session::commands::conflict::conflicting_values;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Input};
use dynamo_words as say;

use crate::kit::dialog::Dialog;
use crate::kit::fields::{Field, on_submit, on_type};
use crate::kit::prelude::*;
use crate::state::store::use_dispatch;

/// The button and its dialog.
#[component]
pub fn CreateConflict() -> Html {
    let dispatch = use_dispatch();
    let sides = use_state_eq(|| None::<[String; 2]>);
    let open = {
        let (dispatch, sides) = (dispatch.clone(), sides.setter());
        move |_: MouseEvent| {
            let mut session = Clone::clone(&*dispatch.session());
            let Some((view, key)) = session.conflict_start() else { return };
            // If no conflict can arise, nobody should have to type first.
            match Preset::Conflict.stages(&view, &key) {
                Ok(_) => sides.set(Some(conflicting_values(&view, &key))),
                Err(why) => dispatch.dispatch(Action::Fail(why)),
            }
        }
    };
    let dialog = sides.as_ref().map(|texts| {
        let values = [0, 1].map(|it| Value::new(texts[it].as_str()).map_err(say::siblings::too_long));
        let field = |at: usize, id: &'static str, label| {
            let (sides, both) = (sides.setter(), texts.clone());
            let oninput = on_type(move |text| {
                let mut both = both.clone();
                both[at] = text;
                sides.set(Some(both));
            });
            let error = values[at].as_ref().err().map(String::as_str);
            Field { id, label, error, ..Field::default() }.around(html! {
                <textarea {id} class="input mono" rows="5" spellcheck="false" aria-describedby={format!("{id}-more")} value={texts[at].clone()} {oninput} />
            })
        };
        let fields = [field(0, "side-1", "One client puts"), field(1, "side-2", "The other puts")];
        let sides = sides.setter();
        let on_close = Callback::from(move |()| sides.set(None));
        let close = on_close.clone();
        let onsubmit = on_submit(move || {
            if let [Ok(one), Ok(other)] = values.clone() {
                close.emit(());
                dispatch.dispatch(Action::InTurn(Input::Conflict([one, other])));
            }
        });
        html! {
            <Dialog id="conflict" title={say::controls::CONFLICT} {on_close}>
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
    });
    html! { <><button type="button" class="button" aria-label={say::controls::CONFLICT} title={say::controls::CONFLICT} onclick={open}>{ "Conflict" }</button>{ dialog.unwrap_or_default() }</> }
}
