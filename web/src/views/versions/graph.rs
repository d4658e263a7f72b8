//! The parts of a row of the causal graph: its lines, and where its clock misrepresents history.

use dynamo_core::{Operation, RequestId};
use dynamo_scene::history::{Birth, History, Version};
use dynamo_scene::letters::{hue, letter};
use dynamo_scene::rail::{Rail, Row};
use dynamo_sim::trace::Access;
use dynamo_sim::{Trace, TraceEvent, View};
use dynamo_words as say;
use itertools::Itertools;
use yew::prelude::*;

/// The width of a lane of versions, and of a track of conflicts.
const LANE: usize = 30;
const TRACK: usize = 9;
/// The maximum width of all lanes, so that the text has enough room on a phone.
const LANES: usize = 150;

/// The lines of a row, and the letter of its version.
pub fn lines(rail: &Rail, row: &Row, it: &Version, onclick: Option<Callback<MouseEvent>>) -> Html {
    let step = LANE.min(LANES / rail.lanes.max(1)).max(TRACK);
    let lane = |lane: usize| lane * step + LANE / 2;
    let lanes = lane(rail.lanes.saturating_sub(1)) + LANE / 2;
    let track = |track: usize| lanes + track * TRACK + TRACK / 2;
    let width = lanes + rail.tracks * TRACK;
    let line = |from: usize,
                to: usize,
                top: &'static str,
                bottom: &'static str,
                class: Option<&'static str>| {
        html! { <line {class} x1={from.to_string()} x2={to.to_string()} y1={top} y2={bottom} /> }
    };
    let at = lane(row.lane);
    let broken = Some("is-conflict");
    let is_link = onclick.is_some();
    html! {
        // The keyboard uses the button with the time instead.
        <svg class="rail" width={width.to_string()} {onclick} aria-hidden="true">
            if is_link { <title>{ say::graph::GO }</title> }
            { for row.conflict.above.iter().map(|it| line(track(*it), track(*it), "0", "50%", broken)) }
            { for row.conflict.below.iter().map(|it| line(track(*it), track(*it), "50%", "100%", broken)) }
            { for row.conflict.across.iter().map(|it| line(at, track(*it), "50%", "50%", broken)) }
            { for row.above.iter().map(|it| line(lane(*it), lane(*it), "0", "50%", None)) }
            { for row.below.iter().map(|it| line(lane(*it), lane(*it), "50%", "100%", None)) }
            { for row.across.iter().map(|it| line(at, lane(*it), "50%", "50%", None)) }
            <svg class={classes!("rail-mark", hue(it.number))} x={at.to_string()} y="50%">
                <rect x="-12" y="-12" width="24" height="24" rx={if it.is_tombstone { "12" } else { "5" }} />
                <text y="5" text-anchor="middle">{ letter(it.number) }</text>
            </svg>
        </svg>
    }
}

/// The entries that truncation dropped from the clock of a new version, as `n1:2`.
fn dropped(trace: &Trace, view: &View, birth: &Birth) -> Option<String> {
    let TraceEvent::DiskCompleted { asked, .. } = &trace.get(birth.event)?.event else {
        return None;
    };
    let Operation::Update { context, .. } = trace.operation(*asked)? else { return None };
    let entries = birth.versions.truncated(context, &birth.dot);
    let mut names =
        entries.iter().map(|it| format!("{}:{}", view.name(it.actor.node()), it.counter));
    (!entries.is_empty()).then(|| names.join(", "))
}

/// Whether the client of a put had read or written another version.
fn had_seen(view: &View, put: RequestId, other: RequestId) -> bool {
    let access = view.requests.get(&put).map(|it| &it.started.access);
    matches!(access, Some(Access::Put { replaces, .. }) if replaces.contains(&other))
}

/// Where the order of the versions differs from what their clients had seen.
pub fn notes(trace: &Trace, view: &View, history: &History, it: &Version) -> Html {
    let others = |places: &[usize], is_seen: bool| {
        let all = places.iter().filter_map(|at| history.versions.get(*at));
        let found = all.filter(|other| had_seen(view, it.put, other.put) == is_seen);
        Some(found.map(|other| letter(other.number)).join(", ")).filter(|it| !it.is_empty())
    };
    let dropped = it.births.first().and_then(|birth| dropped(trace, view, birth));
    // Without a context, every overwrite is blind by design.
    let has_context = it.births.iter().any(|birth| !birth.versions.context().is_empty());
    let notes = [
        dropped.map(|entries| format!("Truncation dropped {entries}.")),
        others(&it.in_conflict, true)
            .map(|it| format!("False conflict: its client had read {it}.")),
        others(&it.newer_than, false)
            .filter(|_| has_context)
            .map(|it| format!("Lost update: replaces {it}, which its client had not read.")),
    ];
    notes
        .into_iter()
        .flatten()
        .map(|note| html! { <p class="graph-line is-anomaly">{ note }</p> })
        .collect()
}
