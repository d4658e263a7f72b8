//! "What if?": the offer of a replay.

use dynamo_session::commands::what_if::Offer;
use dynamo_session::session::Replaying;
use yew::prelude::*;

use crate::kit::tag;
use crate::state::store::Dispatch;

/// Says that a change of the quorum applies from now on, and offers to replay with it.
pub(crate) fn offer(offer: &Offer, dispatch: &Dispatch) -> Html {
    html! { <div class="replay-offer"><p>{ &offer.statement }</p>{ button(offer, dispatch) }</div> }
}

/// The button of an offer to replay, without its statement.
pub(crate) fn button(offer: &Offer, dispatch: &Dispatch) -> Html {
    let onclick = dispatch.callback::<MouseEvent>(Replaying::Open(offer.what_if.clone()));
    tag::command_button("button is-small is-main replay-offer-button", &offer.question, onclick)
}
