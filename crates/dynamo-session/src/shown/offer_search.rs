//! Finds the replays that "Why?" offers, in slices. That changes nothing, so no action waits for it.

use std::rc::Rc;

use dynamo_analysis::account::Origin;
use dynamo_analysis::causality::Question;

use crate::commands::what_if::choices::Choice;
use crate::document::Document;
use crate::trace::preparation::Preparation;

/// The search for the offers below one explanation.
pub struct OfferSearch {
    document: Rc<Document>,
    question: Question,
    faults: Vec<Origin>,
    preparation: Preparation,
}

impl OfferSearch {
    /// `faults` are those that the opening of the explanation names.
    pub fn new(document: Rc<Document>, question: Question, faults: Vec<Origin>) -> Self {
        OfferSearch { document, question, faults, preparation: Preparation::default() }
    }

    /// Does a small part of the replays, and returns the offers after the last one.
    pub fn step(&mut self) -> Option<Vec<Choice>> {
        self.preparation.advance(|| {
            let mut offers = self.document.fault_offers(&self.question, &self.faults);
            offers.extend(self.document.suggestion(&self.question));
            offers
        })
    }

    /// Whether the next step is an attempt, which takes as long as many other steps together.
    pub fn is_attempt_next(&self) -> bool {
        !self.preparation.is_interrupted()
    }
}
