//! N, R and W on a phone, whose first screen has room for either them or the request's fields.

use dynamo_core::quorum::Quorum;
use dynamo_session::shown::Shown;
use yew::prelude::*;

use super::settings::Settings;
use crate::kit::icons::Icon;
use crate::state::store::Dispatch;

/// A button that shows the three numbers, and exchanges the fields for the [`quorum_row`].
pub(crate) fn quorum_button(quorum: Quorum, shows_fields: &UseStateHandle<bool>) -> Html {
    let (n, r, w) = quorum.into();
    let is_open = !**shows_fields;
    let shows_fields = shows_fields.setter();
    html! {
        <button type="button" class="button quorum-button" aria-expanded={is_open.to_string()} onclick={move |_| shows_fields.set(is_open)}>
            { format!("N{n} R{r} W{w}") }{ Icon::Unfold.html() }
        </button>
    }
}

/// N, R, W and the quorum mode. `turn` is the run where a change applies.
pub(crate) fn quorum_row(turn: &Shown, dispatch: &Dispatch) -> Html {
    let Some(key) = turn.form_key() else { return Html::default() };
    let settings = Settings::of(turn, &key, false);
    html! {
        <div class="quorum-row" role="group" aria-label="Quorum">
            { settings.numbers(dispatch) }
            { settings.mode.html(dispatch) }
        </div>
    }
}
