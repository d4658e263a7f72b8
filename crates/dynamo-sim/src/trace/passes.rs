//! Passes over a whole trace, in slices.

use std::fmt;

use super::segment::SEGMENT;
use super::{EventId, Record, Trace};
use crate::sliced::Slicer;
use crate::time::{Moment, Time};

/// The records that are printed between two pauses. One with many siblings can take a millisecond.
const PRINTED: usize = 32;

impl Trace {
    /// Like [`Trace::show`], for the records up to a time. It pauses after each segment.
    #[doc(hidden)]
    pub async fn show_in_slices(
        &self,
        until: Time,
        slicer: &Slicer,
        phase: &'static str,
        take: &mut dyn FnMut(EventId, &Record),
    ) {
        let count = self.count_until(Moment::end_of(until));
        for from in (0..count).step_by(SEGMENT) {
            let to = count.min(from + SEGMENT);
            self.show(from, to, &mut *take);
            slicer.pause(phase, to, count).await;
        }
    }

    /// Like [`Trace::scan`], for a function that may print. It ends at the first error.
    pub(crate) async fn scan_in_slices(
        &self,
        until: Time,
        slicer: &Slicer,
        phase: &'static str,
        take: &mut dyn FnMut(&Trace, EventId, &Record) -> fmt::Result,
    ) -> fmt::Result {
        let count = self.count_until(Moment::end_of(until));
        let results = self.scan(until, |trace, id, record| Some(take(trace, id, record)));
        for (index, result) in results.enumerate() {
            result?;
            if index % PRINTED == 0 {
                slicer.pause(phase, index, count).await;
            }
        }
        Ok(())
    }
}
