//! Reads "Why?" as the page shows it.

use dynamo_session::selection::why::{Story, Subject};
use dynamo_session::trace::shared::SharedRun;
use dynamo_session::trace::walkthrough::Walkthrough;
use dynamo_sim::explain::Question;
use dynamo_sim::{EventId, View};

/// The opening sentence for a result, then each line after the title of its step or card.
pub fn lines(run: &SharedRun, view: &View, result: EventId) -> Vec<String> {
    match Subject::of(run, Question::Event(result)) {
        Subject::Request { id, .. } => {
            let walkthrough = Walkthrough::of(run, view, id).expect("a request");
            let mut all = vec![walkthrough.answer];
            for step in walkthrough.steps {
                all.extend(step.lines.iter().map(|line| format!("{}: {line}", step.title)));
            }
            all
        }
        Subject::Story(question) | Subject::Draft(question) => {
            let story = Story::of(run, None, &question);
            let mut all = vec![story.opening];
            for card in story.reasons {
                let caption = card.caption.iter().filter(|text| !card.text.contains(text));
                all.extend(
                    card.text.iter().chain(caption).map(|it| format!("{}: {it}", card.title)),
                );
            }
            all
        }
    }
}
