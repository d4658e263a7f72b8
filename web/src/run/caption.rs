//! Captions: sentences about what just happened, under the ring and for screen readers.

use dynamo_check::audit::Anomaly;
use dynamo_scene::Pick;
use dynamo_scene::overview::Mode;
use dynamo_scene::words::hops::{is_current, narrate, versions};
use dynamo_scene::words::overview;
use dynamo_sim::trace::{Ended, TraceEvent};
use dynamo_sim::{EventId, Moment, Time, View};
use dynamo_words as say;

use crate::kit::text;
use crate::run::index::{LogRow, Look};
use crate::run::shared::SharedRun;
use crate::words;

/// How many captions are searched for one that still applies.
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

/// The caption under the ring.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The record that it describes.
    pub id: EventId,
    /// What happened.
    pub text: String,
}

impl Line {
    /// The number of its words.
    pub fn words(&self) -> usize {
        self.text.split_whitespace().filter(|it| it.contains(char::is_alphanumeric)).count()
    }
}

/// The records with a caption up to a moment, newest first.
pub(super) fn recent(run: &SharedRun, now: Moment) -> impl Iterator<Item = EventId> {
    let (story, events) = (&run.index().story, run.events_at(now));
    let has_happened = move |id: &EventId| (id.0 as usize) < events;
    // A caption appears with its record, which can be just before its stop.
    let stops = story.partition_point(|(moment, _)| *moment <= now);
    let until = stops + story[stops..].iter().take_while(|(_, id)| has_happened(id)).count();
    story[..until].iter().rev().take(LOOK_BACK).map(|(_, id)| *id).filter(has_happened)
}

/// The caption of the `held` record, or else the newest one. It agrees with the drawn state.
pub fn line(run: &SharedRun, view: &View, held: Option<EventId>) -> Option<Line> {
    held.into_iter().chain(recent(run, view.moment)).find_map(|id| {
        let missed = missed(run, view, id);
        let run = run.get();
        run.trace().get(id).filter(|it| it.moment <= view.moment && is_current(it, view))?;
        Some(Line { id, text: missed.or_else(|| narrate(run.trace(), view, id))? })
    })
}

/// The caption under the stage. All keys and Gossip describe their state if they can.
pub fn text(
    run: &SharedRun,
    view: &View,
    mode: Mode,
    pick: Option<&Pick>,
    held: Option<EventId>,
) -> Option<String> {
    let mut text = None;
    run.with_overview(mode, view, pick, &mut |it| {
        text = it.and_then(|it| overview::caption(view, it))
    });
    text.or_else(|| Some(line(run, view, held)?.text))
}

/// The caption of a response that the audit flags for missing a write.
fn missed(run: &SharedRun, view: &View, id: EventId) -> Option<String> {
    let (audit, run) = (run.audit(), run.get());
    let TraceEvent::OperationEnded { request, ended: Ended::Found { siblings } } =
        &run.trace().get(id)?.event
    else {
        return None;
    };
    let flag = audit.flag(*request, id.0 as usize + 1)?;
    let (client, found) = (request.client, siblings.iter().map(|it| it.request));
    let found = versions(view, &flag.key, found);
    let missed = versions(view, &flag.key, [flag.write].into_iter());
    Some(match flag.anomaly {
        Anomaly::Resurrected(_) => format!("{client} gets {found}, which had been deleted."),
        _ if flag.is_stale => format!("Stale read: {client} gets {found} and misses {missed}."),
        _ => format!("{client} gets {found} and misses {missed}."),
    })
}

/// The caption under the ring if nothing has happened since, else the last event or row of the log.
pub fn latest(shared: &SharedRun, view: &View) -> Option<Caption> {
    let main = line(shared, view, None);
    let run = shared.get();
    let trace = run.trace();
    let told = dynamo_scene::latest(trace, view).map(|told| told.id);
    let told = told.filter(|id| trace.get(*id).is_some_and(|it| is_current(it, view)));
    let moment = |id: EventId| trace.get(id).map(|it| it.moment);
    let main = main.filter(|main| moment(main.id) >= told.and_then(moment));
    let row = main.as_ref().map(|main| main.id).or(told).and_then(|id| shared.row_of(id));
    let caption = tell(shared, view, row.or_else(|| shared.row_at(view.moment))?);
    Some(match main {
        Some(Line { text, .. }) => {
            let note = if caption.who.is_empty() { caption.note } else { String::new() };
            Caption { who: String::new(), text, note, ..caption }
        }
        None => caption,
    })
}

/// The last event at or before the current moment that the time bar marks.
pub fn latest_marked(run: &SharedRun, view: &View) -> Option<Caption> {
    let mark = run.index().mark_at(view.moment)?;
    run.row_of(mark.id).map(|row| tell(run, view, row))
}

/// Takes the caption of the event if it has one, else its row of the log.
fn tell(run: &SharedRun, view: &View, LogRow { row, pick, look }: LogRow) -> Caption {
    let told = dynamo_scene::caption(run.get().trace(), view, row.id);
    let (who, text, note) = match told {
        Some(told) if told.section.is_empty() => (String::new(), told.text, String::new()),
        Some(told) => (String::new(), told.text, say::badge::paper(told.section)),
        None => (words::who(&row.who), text::text(&row.what), row.note),
    };
    let (id, time) = (row.id, row.moment.time);
    Caption { id, time, who, text, note, pick, look }
}
