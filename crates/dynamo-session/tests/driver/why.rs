//! Reads "Why?" as the page shows it.

use dynamo_analysis::causality::Question;
use dynamo_explain::walkthrough::WhyStep;
use dynamo_session::overlays::why::{self, WhySubject};
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::View;
use dynamo_sim::trace::EventId;

/// The opening sentence for a result, then each line after the title of its step. A story also has
/// the captions of its requests.
pub fn lines(run: &SharedRun, view: &View, result: EventId) -> Vec<String> {
    let (opening, steps) = match WhySubject::of(run, Question::Event(result)) {
        WhySubject::Request { id, .. } => {
            let walkthrough = why::walkthrough(run, view, id).expect("a request");
            (walkthrough.answer, walkthrough.steps)
        }
        WhySubject::Story(question) | WhySubject::Draft(question) => {
            let story = run.story(None, &question);
            (story.opening, story.steps)
        }
    };
    let mut all = vec![opening];
    for WhyStep { title, lines, picture, request, .. } in steps {
        all.extend(lines.iter().map(|line| format!("{title}: {line}")));
        all.extend(request.and(picture.caption).map(|caption| format!("{title}: {caption}")));
    }
    all
}
