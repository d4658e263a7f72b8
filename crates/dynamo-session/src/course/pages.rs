//! The pages on which a reader gets a lesson: one for each step that its author has written.
//!
//! The list of steps also generates a step for everything else that happens. Consecutive ones are an
//! *interlude*, which plays in one go on the page of the next written step, or after the last one.
//! Steps keep their numbers, so links, results, slides and handouts know nothing of pages.

use std::ops::Range;
use std::rc::Rc;

/// Which steps share a page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pages {
    /// For each step, whether it is part of an interlude.
    is_generated: Rc<[bool]>,
    has_review: bool,
}

impl Pages {
    /// The pages of steps, of which some are generated, and of the review questions if there are any.
    pub(super) fn new(is_generated: Vec<bool>, has_review: bool) -> Pages {
        Pages { is_generated: is_generated.into(), has_review }
    }

    /// How many there are.
    pub fn count(&self) -> usize {
        self.step_page_count() + usize::from(self.has_review)
    }

    /// The number, from 1, of the page that has a step.
    pub fn number(&self, step: usize) -> usize {
        if step < self.is_generated.len() {
            (self.count_written_before(step) + 1).min(self.step_page_count())
        } else {
            self.count()
        }
    }

    /// The interlude that a step is part of.
    pub fn interlude(&self, step: usize) -> Option<Range<usize>> {
        if !self.is_generated(step) {
            return None;
        }
        let length = self.is_generated[step..].iter().take_while(|it| **it).count();
        Some(self.lead_in(step).start..step + length)
    }

    /// The generated steps just before a step. There may be none.
    pub fn lead_in(&self, step: usize) -> Range<usize> {
        self.last_written_before(step).map_or(0, |written| written + 1)..step
    }

    /// The step that follows a step, or the whole of its interlude.
    pub fn step_after(&self, step: usize) -> usize {
        self.interlude(step).map_or(step + 1, |interlude| interlude.end)
    }

    /// Where Back leads: to the nearest earlier written step, or else to the introduction.
    pub fn previous(&self, step: usize) -> Option<usize> {
        let first = self.interlude(step).map_or(step, |interlude| interlude.start);
        (first > 0).then(|| self.last_written_before(first).unwrap_or(0))
    }

    /// Whether the introduction is shown with a step: up to the first one that is written.
    pub fn has_introduction(&self, step: usize) -> bool {
        self.last_written_before(step).is_none()
    }

    fn is_generated(&self, step: usize) -> bool {
        self.is_generated.get(step) == Some(&true)
    }

    fn last_written_before(&self, step: usize) -> Option<usize> {
        (0..step).rfind(|earlier| !self.is_generated(*earlier))
    }

    fn count_written_before(&self, step: usize) -> usize {
        (0..step).filter(|earlier| !self.is_generated(*earlier)).count()
    }

    /// The pages before the review. Steps that are all generated share that of the introduction.
    fn step_page_count(&self) -> usize {
        self.count_written_before(self.is_generated.len()).max(1)
    }
}
