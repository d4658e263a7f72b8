//! Captions: sentences about what just happened, for the list under the ring and for screen
//! readers.

use crate::kit::text::text;
use dynamo_core::{Endpoint, RequestId};
use dynamo_scene::Pick;
use dynamo_scene::replicas::rows;
use dynamo_scene::words::Names;
use dynamo_scene::words::hops::{Hop, is_current, narrate};
use dynamo_sim::trace::{Ended, TraceEvent};
use dynamo_sim::{EventId, Time, View};
use dynamo_words as say;
use itertools::Itertools;

use crate::kit::sort::InOrder;
use crate::run::index::{LogRow, Look};
use crate::run::shared::SharedRun;
use crate::run::shown::{Shown, is_put, letter};
use crate::words;

/// How many captions are searched for one that still applies, and for the hop of a request.
const LOOK_BACK: usize = 40;

/// A caption, or the log row of an event that has no caption.
#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    /// The record that it describes.
    pub id: EventId,
    /// When that happened.
    pub time: Time,
    /// Who did it; empty if the text names them.
    pub who: String,
    /// What happened.
    pub text: String,
    /// The section of the paper, or the note of the log row.
    pub note: String,
    /// What a click on it selects.
    pub pick: Option<Pick>,
    /// Its style.
    pub look: Look,
}

/// A caption under the ring.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The record that it describes.
    pub id: EventId,
    /// What happened.
    pub text: String,
}

/// The hops of a request, and the one that it has reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Steps {
    /// Whether the request is a get.
    pub of_get: bool,
    is_forwarded: bool,
    /// The hop that it has reached.
    pub current: Hop,
}

impl Steps {
    /// All hops, in order.
    pub fn all(self) -> impl Iterator<Item = Hop> {
        let all = [Hop::Request, Hop::Forward, Hop::Replicas, Hop::Replies, Hop::Response];
        all.into_iter().filter(move |hop| *hop != Hop::Forward || self.is_forwarded)
    }
}

/// The records with a caption up to the current moment, newest first. The first is the main
/// caption, so it must agree with the state that is drawn.
fn recent(run: &SharedRun, view: &View) -> Vec<EventId> {
    let (story, events, run) = (&run.index().story, run.events_at(view.moment), run.get());
    let has_happened = |id: &EventId| (id.0 as usize) < events;
    // A caption appears with its record, which can be just before its stop.
    let stops = story.partition_point(|(moment, _)| *moment <= view.moment);
    let until = stops + story[stops..].iter().take_while(|(_, id)| has_happened(id)).count();
    let ids = story[..until].iter().rev().take(LOOK_BACK).map(|(_, id)| *id).filter(has_happened);
    ids.skip_while(|id| run.trace().get(*id).is_some_and(|it| !is_current(it, view))).collect()
}

/// The last `most` captions up to the current moment, the newest last.
pub fn story(run: &SharedRun, view: &View, most: usize) -> Vec<Line> {
    let (ids, run) = (recent(run, view), run.get());
    let trace = run.trace();
    let line = |id: &EventId| Some(Line { id: *id, text: narrate(trace, view, *id)? });
    let mut lines = ids.iter().filter_map(line).take(most).collect_vec();
    if let Some(main) = lines.first_mut()
        && let Some(TraceEvent::OperationEnded { request, ended }) =
            trace.get(main.id).map(|it| &it.event)
        && let Some(text) = with_missed(view, *request, ended, &main.text)
    {
        main.text = text;
    }
    lines.reverse();
    lines
}

/// The steps of the request that the captions follow: one in flight, or one that has just ended.
pub fn steps(run: &SharedRun, view: &View, main: EventId) -> Option<Steps> {
    let mut ids = recent(run, view).into_iter().skip_while(|id| *id != main);
    let (id, (request, current)) =
        ids.find_map(|id| Some((id, Hop::of(run.get().trace().get(id)?)?)))?;
    let state = view.requests.get(&request)?;
    let is_forwarded = run.index().forwarded.contains(&request);
    let is_over = state.ended.as_ref().is_some_and(|(.., end)| *end < main.max(id));
    (!is_over).then_some(Steps { of_get: !is_put(state), is_forwarded, current })
}

/// Adds to the caption of a get the current versions that it did not return, and where they are.
fn with_missed(view: &View, get: RequestId, ended: &Ended, text: &str) -> Option<String> {
    let Ended::Found { siblings } = ended else { return None };
    let get = view.requests.get(&get)?;
    let (mut missed, mut holders) = (Vec::new(), Vec::new());
    for row in rows(view, &get.started.key) {
        for it in row.versions.iter().filter(|it| !it.is_superseded) {
            let is_earlier = view.requests.get(&it.put).is_some_and(|put| put.event < get.event);
            if is_earlier && siblings.iter().all(|sibling| sibling.request != it.put) {
                missed.push(it.number);
                holders.push(Endpoint::Node(row.node));
            }
        }
    }
    let versions = match missed.into_iter().in_order(|it| *it).dedup().collect_vec()[..] {
        [] => return None,
        [only] => say::why::version(letter(only)),
        ref many => say::number::versions(many.len()),
    };
    holders.dedup();
    Some(say::narration::and_missed(text, versions, Names::of(view).list(&holders)))
}

/// The main caption if nothing has happened since, else the last event or row of the log.
pub fn latest(shown: &Shown) -> Option<Caption> {
    let run = shown.run.get();
    let trace = run.trace();
    let told = dynamo_scene::latest(trace, &shown.view).map(|told| told.id);
    let told = told.filter(|id| trace.get(*id).is_some_and(|it| is_current(it, &shown.view)));
    let moment = |id: EventId| trace.get(id).map(|it| it.moment);
    let main = story(&shown.run, &shown.view, 1)
        .pop()
        .filter(|main| moment(main.id) >= told.and_then(moment));
    let row = main.as_ref().map(|main| main.id).or(told).and_then(|id| shown.run.row_of(id));
    let caption = tell(shown, row.or_else(|| shown.run.row_at(shown.view.moment))?);
    Some(match main {
        Some(Line { text, .. }) => {
            let note = if caption.who.is_empty() { caption.note } else { String::new() };
            Caption { who: String::new(), text, note, ..caption }
        }
        None => caption,
    })
}

/// The last event at or before the current moment that the time bar marks.
pub fn latest_marked(shown: &Shown) -> Option<Caption> {
    let mark = shown.run.index().mark_at(shown.view.moment)?;
    shown.run.row_of(mark.id).map(|row| tell(shown, row))
}

/// Takes the caption of the event if it has one, else its row of the log.
fn tell(shown: &Shown, LogRow { row, pick, look }: LogRow) -> Caption {
    let told = dynamo_scene::caption(shown.run.get().trace(), &shown.view, row.id);
    let (who, text, note) = match told {
        Some(told) if told.section.is_empty() => (String::new(), told.text, String::new()),
        Some(told) => (String::new(), told.text, say::badge::paper(told.section)),
        None => (words::who(&row.who), text(&row.what), row.note),
    };
    let (id, time) = (row.id, row.moment.time);
    Caption { id, time, who, text, note, pick, look }
}
