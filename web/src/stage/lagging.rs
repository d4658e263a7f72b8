//! A caption for a replica that is up and stays out of date, because nothing is about to repair it.

use dynamo_core::{ClientId, Duration};
use dynamo_scene::steps::Kind;
use dynamo_session::selection::Mode;
use dynamo_session::session::{Action, Session};
use dynamo_session::shown::Shown;
use dynamo_session::trace::hold::get_through;
use dynamo_session::trace::lagging::lagging;
use dynamo_sim::Command;
use yew::prelude::*;

use crate::kit::tag;
use crate::state::store::Dispatch;

/// After this long, the caption of a request or a fault no longer explains the picture.
const STALE_CAPTION: Duration = Duration::seconds(1);

/// In free play, it replaces a caption that does not explain the replica: that of a restart or a
/// heal, or any that is old.
pub fn caption(session: &Session, shown: &Shown, dispatch: &Dispatch) -> Option<Html> {
    let (view, steps) = (&shown.view, &shown.run.index().steps);
    let is_guided = session.chapter().is_some() || !session.has_shortcuts();
    let is_plain = shown.mode == Mode::Key && shown.why.is_none() && shown.report.is_none();
    let over =
        steps.over(view.moment).checked_sub(1).filter(|it| steps.current(view.moment) == Some(*it));
    let is_resting = session.player.stop().is_none() && !session.player.is_lagging();
    let step = &steps.all()[over.filter(|_| !is_guided && is_plain && is_resting)?];
    let is_old = view.moment.time > step.end.time + STALE_CAPTION;
    let key = shown.focus.as_ref().filter(|_| is_old || step.kind == Kind::Command)?;
    let (node, text) = lagging(&shown.run, view, key)?;
    if shown.run.caption(view, None).is_some_and(|it| it.is_narrated) {
        return None;
    }
    let link = |label: &str, command| {
        tag::button("link", label, dispatch.callback::<MouseEvent>(Action::in_turn(command)))
    };
    let get = link("a get", get_through(shown.client.unwrap_or(ClientId(1)), key, node));
    Some(html! {
        <p class="caption is-offer" data-say="text">
            { text }{ " Repair it with " }{ get }{ " or " }{ link("anti-entropy", Command::Repair(node)) }{ "." }
        </p>
    })
}
