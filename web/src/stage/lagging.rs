//! A caption for a replica that is up and stays out of date, because nothing is about to repair it.

use dynamo_core::{ClientId, Duration, Key, NodeId};
use dynamo_scene::replicas::merged;
use dynamo_scene::steps::{Kind, versions};
use dynamo_sim::{Command, View};
use yew::prelude::*;

use crate::kit::tag;
use crate::run::selection::Mode;
use crate::run::session::{Action, Session};
use crate::run::shown::Shown;
use crate::run::storage::store::Dispatch;
use crate::run::trace::cluster::{are_connected, is_running};
use crate::run::trace::hold::get_through;

/// After this long, the caption of a request or a fault no longer explains the picture.
const STALE_CAPTION: Duration = Duration::seconds(1);

/// The first such replica of a key, and why it is behind.
pub fn lagging(view: &View, key: &Key) -> Option<(NodeId, String)> {
    let is_busy = view.flights.values().any(|it| it.message.key() == Some(key))
        || !view.under_way.is_empty()
        || view.settings.config.exchange_every.is_some();
    let primaries = Some(view.primaries(key)).filter(|_| !is_busy)?;
    let latest = merged(view, key);
    primaries.iter().filter(|it| is_running(view, **it)).find_map(|node| {
        let has = |node: &NodeId, put| {
            view.nodes[node].replica(key).is_some_and(|it| it.dot_of(put).is_some())
        };
        let missed: Vec<_> =
            latest.siblings().map(|(_, it)| it.request).filter(|it| !has(node, *it)).collect();
        // Read repair and anti-entropy need another replica that has it.
        let put = *missed.first()?;
        primaries.iter().find(|it| has(it, put) && are_connected(view, *node, **it))?;
        let holders = view
            .nodes
            .iter()
            .filter(|(_, state)| state.hints().any(|it| (it.0, it.1) == (*node, key)));
        let holders: Vec<NodeId> = holders.map(|(id, _)| *id).collect();
        let cause = match holders.first() {
            _ if holders.iter().any(|it| are_connected(view, *node, *it)) => return None,
            Some(holder) if view.nodes[holder].is_up() => {
                format!("cannot reach its hint on {}", view.name(*holder))
            }
            Some(holder) => format!("its hint is on {}, which is down", view.name(*holder)),
            None => "no hint is waiting for it".into(),
        };
        let missed = versions(view, key, &mut missed.into_iter());
        Some((*node, format!("{} missed {missed}, and {cause}.", view.name(*node))))
    })
}

/// In free play, it replaces a caption that does not explain the replica: that of a restart or a
/// heal, or any that is old.
pub fn caption(session: &Session, shown: &Shown, dispatch: &Dispatch) -> Option<Html> {
    let (view, steps) = (&shown.view, &shown.run.index().steps);
    let is_guided = session.chapter().is_some() || !session.has_shortcuts();
    let is_plain = shown.mode == Mode::Key && shown.why.is_none() && shown.report.is_none();
    let over =
        steps.over(view.moment).checked_sub(1).filter(|it| steps.current(view.moment) == Some(*it));
    let step =
        &steps.all()[over.filter(|_| !is_guided && is_plain && session.player.stop().is_none())?];
    let is_old = view.moment.time > step.end.time + STALE_CAPTION;
    let key = shown.focus.as_ref().filter(|_| is_old || step.kind == Kind::Command)?;
    let (node, text) = lagging(view, key)?;
    if shown.run.caption(view, None).is_some_and(|it| it.is_narrated) {
        return None;
    }
    let link = |label: &str, command| {
        tag::button("link", label, dispatch.callback::<MouseEvent>(Action::Do(command)))
    };
    let get = link("a get", get_through(shown.client.unwrap_or(ClientId(1)), key, node));
    Some(html! {
        <p class="caption is-offer" data-say="text">
            { text }{ " Repair it with " }{ get }{ " or " }{ link("anti-entropy", Command::Repair(node)) }{ "." }
        </p>
    })
}
