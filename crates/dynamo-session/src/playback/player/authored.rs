//! The captions that an author has written. Automatic ones give way when steps overlap or follow
//! each other closely. These never do: each is shown, in order, until it can have been read.

use dynamo_explain::steps::notes::Note;
use dynamo_sim::Moment;
use dynamo_sim::trace::EventId;

use crate::trace::shared::SharedRun;

/// An author's caption, and when it is due.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Authored {
    pub moment: Moment,
    /// The first record that it describes.
    pub record: EventId,
    pub text: String,
}

impl Authored {
    /// The captions that are due after one time, or from the beginning, and up to another; in
    /// order. A step that outlasts the stop keeps its caption for later, because that could answer
    /// a question.
    pub(crate) fn due(
        run: &SharedRun,
        after: Option<Moment>,
        until: Moment,
        stop: Option<Moment>,
    ) -> Vec<Self> {
        let played = run.get();
        let steps = &run.index().steps;
        let mut due: Vec<Authored> = Vec::new();
        if played.script().lines.iter().all(|line| line.comments.is_empty()) {
            return due;
        }
        let first = after.map_or(0, |after| steps.over(after));
        let last = stop.map_or(usize::MAX, |stop| steps.over(stop));
        for step in steps.all().iter().take(last).skip(first) {
            if step.start > until || after.is_some_and(|after| step.start.time < after.time) {
                continue;
            }
            // The cue follows in the same instant, once the picture has the step's first message.
            let mut cues = steps.cues().iter().filter(|cue| cue.moment.time == step.start.time);
            let cue = cues.find(|cue| cue.step == step.id);
            let (moment, record) =
                cue.map_or((step.start, step.id), |cue| (cue.moment, cue.record));
            let text = Note::of(&played, steps.all(), step).text;
            if !text.is_empty() && after < Some(moment) && moment <= until {
                due.push(Authored { moment, record, text });
            }
        }
        due.sort_by_cached_key(|it| it.moment);
        due
    }
}
