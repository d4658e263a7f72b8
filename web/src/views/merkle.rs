//! The Merkle view: an anti-entropy exchange as a search for the keys that differ (4.7).

use std::rc::Rc;

use dynamo_core::{Config, Key, Knob, NodeId};
use dynamo_scene::exchange::Exchange;
use dynamo_scene::search::Search;
use dynamo_scene::steps::Repair;
use dynamo_scene::svg::Picture;
use dynamo_scene::words::instant;
use dynamo_session::session::{Action, Navigate};
use dynamo_session::shown::Shown;
use dynamo_session::shown::sight::Sight;
use dynamo_session::tour::famous::MERKLE_REPAIR;
use dynamo_sim::script::Setting;
use dynamo_sim::{Command, EventId, View};
use dynamo_words as say;

use super::figure::{button, figure, sight, use_figure};
use super::summary::nothing;
use crate::kit::prelude::*;
use crate::state::shown::PanelProps;
use crate::state::store::use_dispatch;
use crate::words::inspect::against_copy;

/// Two replicas of a key, and whether they differ in it.
fn replicas(view: &View, key: &Key) -> Option<([NodeId; 2], bool)> {
    let all = view.primaries(key);
    let [first, second] = *all.first_chunk()?;
    let stored = |node: &NodeId| Some(view.nodes.get(node)?.replica(key)?.fingerprint());
    let other = all.iter().find(|it| stored(it) != stored(&first));
    Some(([first, *other.unwrap_or(&second)], other.is_some()))
}

/// The search that led to a repair, or else the trees of the focused key as they are.
fn search(sight: &Sight, repair: Option<&Repair>, key: Option<&Key>) -> Option<Search> {
    let (run, view) = (sight.run.get(), &sight.view);
    let Some(it) = repair else {
        let key = sight.focus.as_ref()?;
        return Some(Search::of(&run, view, replicas(view, key)?.0, None, key));
    };
    // The peer may have begun an exchange of its own in the meantime.
    let begun = sight.run.index().exchanges.chunks(1).rev().skip_while(|begun| begun[0] > it.id);
    let mut all =
        begun.filter_map(|begun| Exchange::last(run.trace(), begun, run.trace().len(), it.nodes));
    Some(Search::of(&run, view, it.nodes, all.find(|found| found.by == it.nodes[0]), key?))
}

/// The latest search, for an animated export or a poster.
pub fn draw(sight: &Sight, size: (f64, f64)) -> Option<Picture> {
    let repair =
        sight.run.index().steps.repairs().iter().rfind(|it| (it.id.0 as usize) < sight.events);
    let search = search(sight, repair, sight.focus.as_ref())?;
    Some(search.picture(sight.run.get().trace(), &sight.view, sight.events, size))
}

/// The trees of the focused key. A new `key` resets what was chosen in them.
pub fn merkle(shown: &Shown, key: String) -> Html {
    match shown.focus.as_ref().and_then(|key| replicas(&shown.view, key)) {
        Some(_) => html! { <Trees {key} shown={shown.clone()} /> },
        None => nothing(say::views::ONE_REPLICA),
    }
}

#[component]
fn Trees(PanelProps { shown }: &PanelProps) -> Html {
    let (node, dispatch, view, events) =
        (use_node_ref(), use_dispatch(), &shown.view, shown.events);
    let (size, _) = use_figure(&node);
    // The exchange that the user has turned to holds until the time changes.
    let turned = use_state_eq(|| None::<(usize, usize)>);
    let followed = use_state_eq(|| None::<Key>);
    let (run, index) = (shown.run.get(), shown.run.index());
    let is_past = |id: &EventId| (id.0 as usize) < events;
    let repairs = index.steps.repairs();
    let repairs = &repairs[..repairs.partition_point(|it| is_past(&it.id))];
    let pair = shown.focus.as_ref().and_then(|key| replicas(view, key));
    let differs = pair.is_some_and(|it| it.1);
    // The last search stays until a later command has made the replicas differ again.
    let is_outdated = differs
        && !shown.step_view.before_repair
        && index.acts.iter().rfind(|it| is_past(it)) > repairs.last().map(|it| &it.id);
    let last = repairs.len().saturating_sub(usize::from(!is_outdated));
    let at = turned.filter(|it| it.0 == events).map_or(last, |it| it.1);
    let (repair, key) = (repairs.get(at), (*followed).clone().or(shown.focus.clone()));
    let state = repair.map_or(Err(events), |it| Ok(it.id));
    let search = use_memo((shown.run.clone(), state, key), |(.., key)| {
        search(&sight(shown), repair, key.as_ref())
    });
    let Some(search) = &*search else { return html! {} };
    let picture = search.picture(run.trace(), view, events, size);
    let texts = picture.items.iter().filter(|it| it.class != "plate equal");
    let label = texts.filter_map(|it| it.shape.text()).collect::<Vec<_>>().join(". ");

    let mut buttons = Vec::new();
    for (label, to) in [("Earlier", at.wrapping_sub(1)), ("Later", at + 1)] {
        let turned = turned.setter();
        let turn = (to <= last).then(|| Callback::from(move |_| turned.set(Some((events, to)))));
        buttons.extend((last > 0).then(|| button(label, turn)));
    }
    let stale = &search.stale[..search.stale.partition_point(|it| is_past(&it.0))];
    if let Some(at) = stale.iter().position(|it| it.1 == search.key).filter(|_| stale.len() > 1) {
        let next = stale[(at + 1) % stale.len()].1.clone();
        buttons.push(button(
            "Next stale key",
            Some(Callback::from(move |_| followed.set(Some(next.clone())))),
        ));
    }
    let is_periodic = view.settings.config.exchange_every.is_some();
    let note = match &search.exchange {
        Some(it) if search.is_over(events) => {
            format!(
                "{} bytes sent at {}: {}.",
                it.bytes(),
                instant(it.at),
                against_copy(it.bytes(), search.bytes)
            )
        }
        None if !is_periodic => say::views::ANTI_ENTROPY_OFF.into(),
        None if differs => say::narration::PLAY_TO_REPAIR.into(),
        _ => String::new(),
    };
    let offer = |label, action| button(label, Some(dispatch.callback(action)));
    let on = Setting::Knob(Knob::ExchangeEvery(Config::default().exchange_every));
    html! {
        <>
            <div ref={node} class="figure trees" tabindex="0" role="group" aria-label="Merkle trees">{ figure(picture, label, Rc::new(draw), false) }</div>
            <div class="figure-bar">
                { for buttons }
                <span class="hint">{ note }</span>
                if dispatch.session().is_own() {
                    <div class="actions">
                        if !is_periodic { { offer("Turn on anti-entropy", Action::in_turn(Command::Set(on))) } }
                        { offer("See it with many keys", Action::Navigate(Navigate::PlayExample(MERKLE_REPAIR))) }
                    </div>
                }
            </div>
        </>
    }
}
