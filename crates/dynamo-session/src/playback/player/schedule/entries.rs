//! Where captions appear, and what they describe.

use dynamo_analysis::overview::Mode;
use dynamo_core::Duration;
use dynamo_explain::steps::{End, Plot, StepKind, Steps};
use dynamo_sim::Moment;
use dynamo_sim::trace::EventId;

use super::Showing;
use super::highlights::Highlight;

/// A cue is skipped if this many follow it within `CROWDED`.
const READABLE: usize = 10;
const CROWDED: Duration = Duration::millis(50);

/// Where a caption appears.
pub(crate) struct Entry<'a> {
    pub moment: Moment,
    /// The record that is playing. An author's caption for it replaces any other.
    pub record: Option<EventId>,
    pub subject: Subject<'a>,
}

/// What a caption describes.
#[derive(Clone, Copy)]
pub(crate) enum Subject<'a> {
    /// The record, as the mode words it.
    Cue,
    /// The state in which a step of a script has left All keys or Gossip.
    Result,
    Highlight(&'a Highlight),
    /// A step, in its author's words.
    Authored(&'a str),
}

impl Entry<'_> {
    fn cue(moment: Moment, record: Option<EventId>) -> Self {
        Entry { moment, record, subject: Subject::Cue }
    }
}

/// All entries in order. The first is at the start.
pub(crate) fn of<'a>(showing: &Showing<'a>, highlights: &'a [Highlight]) -> Vec<Entry<'a>> {
    let mut entries = automatic(showing, highlights);
    // The last comes first, so that those of one moment end up in their order, before its cues.
    for caption in showing.authored.iter().rev() {
        let moment = caption.moment.max(showing.start);
        let subject = Subject::Authored(&caption.text);
        let index = entries.partition_point(|entry| entry.moment < moment);
        entries.insert(index, Entry { moment, record: Some(caption.record), subject });
    }
    entries
}

/// The entries that the run itself gives.
fn automatic<'a>(showing: &Showing<'_>, highlights: &'a [Highlight]) -> Vec<Entry<'a>> {
    let (run, mut entries) = (&showing.runs[0], cues(showing));
    if showing.watched.shows_every_step() {
        return entries;
    }
    let is_free = |entry: &Entry<'_>| !highlights.iter().any(|it| it.contains(entry.moment.time));
    let mut cursor = run.get().cursor();
    entries.retain(|entry| {
        cursor.seek(&run.get(), entry.moment);
        entry.moment == showing.start
            || is_free(entry) && is_drawn(showing, entry.record)
            || run.caption(cursor.view(), entry.record).is_some_and(|caption| caption.is_narrated)
    });
    let highlighted = highlights.iter().map(|highlight| Entry {
        moment: highlight.start,
        record: run.playing_caption(highlight.start),
        subject: Subject::Highlight(highlight),
    });
    for entry in results(showing).into_iter().filter(is_free).chain(highlighted) {
        entries.insert(entries.partition_point(|other| other.moment <= entry.moment), entry);
    }
    entries
}

/// Whether the ring beside the Merkle view draws a cue. The searches are left to that view.
fn is_drawn(showing: &Showing<'_>, record: Option<EventId>) -> bool {
    let steps = &showing.runs[0].index().steps;
    let ending = record.and_then(|record| steps.ending(record));
    showing.watched.mode == Mode::Key
        && !ending.is_some_and(|ending| matches!(ending.end, End::Repaired { .. }))
        && record.and_then(|record| steps.step_of(record)).is_none_or(|step| match step.kind {
            StepKind::Comparison => false,
            StepKind::Repair => !showing.is_action && Some(step.record) == record,
            _ => true,
        })
}

fn results<'a>(showing: &Showing<'_>) -> Vec<Entry<'a>> {
    let (steps, mode) = (&showing.runs[0].index().steps, showing.watched.mode);
    if mode == Mode::Key || showing.is_action {
        return Vec::new();
    }
    let ended = steps.all()[steps.over(showing.start)..steps.over(showing.end)].iter();
    let visible = ended.filter(|step| match step.kind {
        StepKind::Command | StepKind::Comparison => false,
        StepKind::Gossip => mode == Mode::Gossip,
        _ => true,
    });
    visible
        .map(|step| Entry { moment: step.end, record: Some(step.record), subject: Subject::Result })
        .collect()
}

/// The caption at the start, and then the passages and the cues outside them.
fn cues<'a>(showing: &Showing<'_>) -> Vec<Entry<'a>> {
    let run = &showing.runs[0];
    let steps = &run.index().steps;
    let is_shown = |moment: Moment| showing.start < moment && moment <= showing.end;
    let mut entries = vec![Entry::cue(showing.start, run.playing_caption(showing.start))];
    for (index, cue) in steps.cues().iter().enumerate().filter(|(_, cue)| is_shown(cue.moment)) {
        let later = steps.cues().get(index + READABLE);
        let is_crowded = later.is_some_and(|later| later.moment.time <= cue.moment.time + CROWDED);
        let moment = match steps.passage(cue.moment) {
            None => cue.moment,
            // What happens during a hint's flight is told when that has arrived.
            Some(passage)
                if matches!(passage.plot, Plot::Fallback { .. })
                    && passage.start.time < cue.moment.time =>
            {
                Moment::at(passage.end.time + Duration::micros(1))
            }
            Some(_) => continue,
        };
        let is_first = index == 0;
        if (is_first || !is_crowded) && is_shown(moment) {
            entries.push(Entry::cue(moment, Some(cue.record)));
        }
    }
    for passage in steps.passages().iter().filter(|passage| is_shown(passage.start)) {
        let index = entries.partition_point(|entry| entry.moment <= passage.start);
        entries.insert(index, Entry::cue(passage.start, Some(passage.record)));
    }
    entries
}

/// Whether a record is the last that a step has to tell.
pub(crate) fn ends_step(steps: &Steps, record: EventId) -> bool {
    steps
        .step_of(record)
        .is_some_and(|step| step.record == record || step.kind == StepKind::Command)
}
