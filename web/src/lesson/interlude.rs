//! The steps without a text of the author's, as a list of their automatic captions.

use std::ops::Range;

use dynamo_lessons::{Block, plain};
use dynamo_session::course::study::Study;
use yew::prelude::*;

/// Of a longer list, only so many of the last captions are open.
const SHORT: usize = 4;

/// The captions of some steps. Each tells a result, so from `unplayed` on only the labels show.
pub(crate) fn captions(study: &Study, steps: Range<usize>, unplayed: usize) -> Html {
    let item = |index: usize| {
        let step = &study.lesson.steps[index];
        let caption = step.text.iter().find_map(|block| match block {
            Block::Paragraph(text) => Some(plain(text)),
            _ => None,
        });
        // The caption has its room from the start, so that nothing moves while the steps play.
        html! {
            <li data-label={(index >= unplayed).then(|| step.title.clone())}>
                <span>{ caption.unwrap_or_else(|| step.title.clone()) }</span>
            </li>
        }
    };
    let list = |steps: Range<usize>| html! { <ol class="plain">{ for steps.map(item) }</ol> };
    // Folding a single caption would save nothing.
    let folded = if steps.len() > SHORT + 1 { steps.len() - SHORT } else { 0 };
    let first_open = steps.start + folded;
    html! {
        <div class="lesson-captions" data-say="off">
            if folded > 0 {
                <details><summary>{ format!("The first {folded} steps") }</summary>{ list(steps.start..first_open) }</details>
            }
            { list(first_open..steps.end) }
        </div>
    }
}
