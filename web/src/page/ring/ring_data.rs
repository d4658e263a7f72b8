//! Decides what the ring shows of a session on a surface. It needs no browser.

use dynamo_analysis::condition::settling::is_changing;
use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::Session;
use dynamo_session::shown::Shown;
use dynamo_session::shown::ring_data::RingData;

use crate::state::surface::Surface;

/// The ring with its marks, and with the offers that both the activity and the surface allow.
pub(crate) fn sight(
    session: &Session,
    shown: &Shown,
    surface: Surface,
    is_animated: bool,
) -> RingData {
    let offers = session.offers();
    let has_remedies = surface.tools && offers.remedies;
    // Merkle has this offer as its first step.
    let is_one_key = session.selection.topic() == Topic::OneKey;
    let mut sight = RingData {
        offers_one_token: has_remedies && is_one_key && !is_changing(&shown.view),
        is_brief: has_remedies && shown.open_chart().is_some() && !surface.is_embed,
        is_asking: session.reading().awaits_prediction(),
        is_animated,
        is_fast: is_animated && session.is_fast(),
        has_shortcuts: offers.shortcuts && surface.commands,
        can_release: surface.commands,
        pick: lit(session, shown),
        marked: session.marked_nodes(),
        hidden: if surface.commands || surface.action_bar {
            shown.hidden_nodes()
        } else {
            Vec::new()
        },
        quorums: shown.quorums(),
        focus: shown.focus.clone(),
        ..RingData::new(&shown.run, shown.view.clone(), shown.events, &session.selection)
    };
    // At rest, the picture is that of the step's own request, even if a later one has begun.
    if sight.pick.is_none() && !session.player.is_playing() && shown.why.is_none() {
        sight.pick = sight.overlapped().map(Pick::Request);
    }
    sight.with_explanation(session)
}

/// What is marked on the ring: what a text speaks of, what its step has led to, or what is picked.
fn lit(session: &Session, shown: &Shown) -> Option<Pick> {
    // In the other modes a selected node changes the subject of the picture.
    if shown.mode != Mode::Key {
        let lit = session.selection.lit.clone().filter(|_| shown.mode == Mode::Keys);
        return lit.or_else(|| shown.pick.clone());
    }
    // The events of a lesson are those of the user's run, and mean nothing in its variant.
    let lesson =
        if session.pictured_variant().is_none() { session.document.lesson() } else { None };
    let event = lesson.and_then(|study| study.event(session.playhead()));
    let event = || event.and_then(|event| session.document.run.row_of(event)?.pick);
    let picked = session.selection.lit.clone().or_else(|| shown.pick.clone());
    picked.or_else(event)
}
