//! The open merge, with the text of the lesson or the tour if it covers their panel.

use dynamo_session::session::Session;
use dynamo_session::shown::Shown;
use yew::prelude::*;

use super::regions::Regions;
use crate::lesson::step::task;
use crate::merge::{Brief, MergeTable};
use crate::tour::marked_up;

/// The merge table, if it is open.
pub(crate) fn merge_table(session: &Session, shown: &Shown, regions: &Regions) -> Html {
    let Some(merging) = shown.merging.clone() else { return Html::default() };
    let is_text_covered = regions.panel.is_none() && !session.is_lecture();
    let brief = if is_text_covered { brief(session, shown) } else { None };
    html! { <MergeTable shown={shown.clone()} {merging} {brief} /> }
}

fn brief(session: &Session, shown: &Shown) -> Option<Brief> {
    if let Some(study) = session.document.study().filter(|_| session.document.is_lesson()) {
        let step = study.lesson.steps.get(study.step)?;
        return Some(Brief { heading: step.title.clone(), text: task(step, study.hints) });
    }
    let insight = session.chapter().and_then(|_| session.insight())?;
    Some(Brief { heading: insight.heading, text: marked_up(shown, &insight.text) })
}
