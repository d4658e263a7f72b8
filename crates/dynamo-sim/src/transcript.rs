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
use crate::time::{Moment, Time, millis};
use crate::trace::idle::idle;
use crate::trace::timeouts::Warnings;
use crate::trace::{EventId, Trace};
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
pub struct Row {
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

impl fmt::Display for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Row { moment, who, what, note, .. } = self;
        let time = millis(moment.time);
        let line = format!("{time:>10}  {who:<9} {what:<52} {note}");
        f.write_str(line.trim_end())
    }
}

/// The whole transcript of a run up to a time.
pub fn transcript(script: &Script, trace: &Trace, until: Time) -> String {
    let mut text = String::new();
    let _ = write_transcript(script, trace, until, None, &mut text);
    text
}

/// Writes it row by row. With many large siblings, the text is far larger than the trace.
#[doc(hidden)]
pub fn write_transcript(
    script: &Script,
    trace: &Trace,
    until: Time,
    confirmed_timeouts: Option<&str>,
    text: &mut dyn Write,
) -> fmt::Result {
    writeln!(text, "{script}{RULE}")?;
    each_row(trace, until).try_for_each(|row| writeln!(text, "{row}"))?;
    let warnings = Warnings::of(script, trace, until).sentences(confirmed_timeouts);
    for sentence in idle(script, trace, until).into_iter().chain(warnings) {
        writeln!(text, "{sentence}")?;
    }
    Ok(())
}

/// The rows of a transcript up to a time.
pub fn rows(trace: &Trace, until: Time) -> Vec<Row> {
    each_row(trace, until).collect()
}

/// The same, one at a time.
#[doc(hidden)]
pub fn each_row(trace: &Trace, until: Time) -> impl Iterator<Item = Row> {
    let (mut filter, mut names) = (RowFilter::default(), DotNames::default());
    let arrivals = Arrival::all(trace);
    // Released transcripts escape combining marks, which the log of the page shows as typed.
    let quote = |value: &str| format!("{value:?}");
    trace.scan(until, move |trace, id, record| {
        names.see(trace, record);
        filter
            .has(trace, record)
            .then(|| written(&RowWriter { trace, names: &names, arrivals: &arrivals, quote }, id))?
    })
}

/// The row of one record. The names must cover the trace up to the record; later dots change no name.
pub fn row(trace: &Trace, names: &DotNames, id: EventId) -> Option<Row> {
    let quote = |value: &str| format!("{}", Quoted(value));
    written(&RowWriter { trace, names, arrivals: &[], quote }, id)
}

fn written(writer: &RowWriter<'_>, id: EventId) -> Option<Row> {
    let record = writer.trace.get(id)?;
    let (who, what, note) = writer.cells(id, record)?;
    Some(Row { id, moment: record.moment, who, what, note })
}
