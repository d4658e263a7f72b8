//! A run as text: the script, a rule line, then a row for each event that is news.

mod arrivals;
mod dot_names;
mod events;
mod facts;
mod filter;
mod messages;
mod reasons;
mod unfinished;

use std::fmt::{self, Write};

use crate::script::{Quoted, Script};
use crate::sliced::{Slicer, at_once};
use crate::time::{Moment, Time, millis};
use crate::trace::idle::idle_in_slices;
use crate::trace::timeouts::Warnings;
use crate::trace::{EventId, Record, Trace};
use arrivals::Arrival;
pub use dot_names::DotNames;
use events::RowWriter;
pub use facts::{RowWords, fact_words, retry_words, stores_hint};
pub use filter::RowFilter;
pub use reasons::{refused, unknown_outcome};

/// The line between a script and its transcript.
pub const RULE: &str = "----";

/// One row of a transcript.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TranscriptRow {
    /// Its record.
    pub id: EventId,
    /// When it happened.
    pub moment: Moment,
    /// Who does it, and to whom: `n1 -> n2`, `n1  !`.
    pub who: String,
    /// What.
    pub what: String,
    /// The result, or the section of the paper.
    pub note: String,
}

impl fmt::Display for TranscriptRow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let TranscriptRow { moment, who, what, note, .. } = self;
        let time = millis(moment.time);
        let line = format!("{time:>10}  {who:<9} {what:<52} {note}");
        f.write_str(line.trim_end())
    }
}

/// The whole transcript of a run up to a time.
pub fn transcript(script: &Script, trace: &Trace, until: Time) -> String {
    let mut text = String::new();
    let _ = at_once(async |slicer| {
        write_transcript(script, trace, until, None, &mut text, slicer).await
    });
    text
}

/// Writes it row by row. With many large siblings, the text is far larger than the trace.
#[doc(hidden)]
pub async fn write_transcript(
    script: &Script,
    trace: &Trace,
    until: Time,
    confirmed_timeouts: Option<&str>,
    text: &mut dyn Write,
    slicer: &Slicer,
) -> fmt::Result {
    writeln!(text, "{script}{RULE}")?;
    let mut rows = Rows::of(trace, slicer).await;
    let mut write = |trace: &Trace, id, record: &Record| match rows.see(trace, id, record) {
        Some(row) => writeln!(text, "{row}"),
        None => Ok(()),
    };
    trace.scan_in_slices(until, slicer, "Writing the transcript", &mut write).await?;
    let warnings = Warnings::in_slices(script, trace, until, slicer).await;
    let idle = idle_in_slices(script, trace, until, slicer).await;
    let idle = idle.into_iter().map(|line| line.sentence);
    for sentence in idle.chain(warnings.sentences(confirmed_timeouts)) {
        writeln!(text, "{sentence}")?;
    }
    Ok(())
}

/// The rows of a transcript up to a time.
pub fn rows(trace: &Trace, until: Time) -> Vec<TranscriptRow> {
    each_row(trace, until).collect()
}

/// The rows of a transcript up to a time, as an iterator.
#[doc(hidden)]
pub fn each_row(trace: &Trace, until: Time) -> impl Iterator<Item = TranscriptRow> {
    let mut rows = at_once(async |slicer| Rows::of(trace, slicer).await);
    trace.scan(until, move |trace, id, record| rows.see(trace, id, record))
}

/// Makes the rows of a trace from one record after the other.
pub(crate) struct Rows {
    filter: RowFilter,
    names: DotNames,
    arrivals: Vec<Arrival>,
}

impl Rows {
    /// Before the first record.
    pub(crate) async fn of(trace: &Trace, slicer: &Slicer) -> Self {
        let arrivals = Arrival::all(trace, slicer).await;
        Rows { filter: RowFilter::default(), names: DotNames::default(), arrivals }
    }

    /// The row of the next record, if it has one.
    pub(crate) fn see(
        &mut self,
        trace: &Trace,
        id: EventId,
        record: &Record,
    ) -> Option<TranscriptRow> {
        self.names.see(trace, record);
        if !self.filter.has(trace, record) {
            return None;
        }
        // Released transcripts escape combining marks, which the log of the page shows as typed.
        let quote = |value: &str| format!("{value:?}");
        written(&RowWriter { trace, names: &self.names, arrivals: &self.arrivals, quote }, id)
    }
}

/// The row of one record. The names must cover the trace up to the record; later dots change no name.
pub fn row(trace: &Trace, names: &DotNames, id: EventId) -> Option<TranscriptRow> {
    let quote = |value: &str| format!("{}", Quoted(value));
    written(&RowWriter { trace, names, arrivals: &[], quote }, id)
}

fn written(writer: &RowWriter<'_>, id: EventId) -> Option<TranscriptRow> {
    let record = writer.trace.get(id)?;
    let (who, what, note) = writer.cells(id, record)?;
    Some(TranscriptRow { id, moment: record.moment, who, what, note })
}
