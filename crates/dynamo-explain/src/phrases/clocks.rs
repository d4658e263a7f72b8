//! Clocks as text: `[n1:2, n3:1]`, a timestamp, or a dot with its context (4.4).

use dynamo_analysis::replicas::duplicates::dots_of;
use dynamo_analysis::replicas::{Clock, ClockEntry, Notation};
use dynamo_core::clock::Dot;
use dynamo_core::{RequestId, Versions};

use super::text::instant;

/// What the page prints beside the version with this dot: its clock, or its dot and its context.
pub fn version_clock(notation: &Notation<'_>, versions: &Versions, dot: &Dot) -> String {
    match notation.dotted(versions, dot) {
        Some(dotted) => {
            format!("dot\u{a0}{}, context\u{a0}{}", dotted.name, shortened(&dotted.context, dot))
        }
        None => shortened(&notation.clock(versions, dot), dot),
    }
}

/// A whole clock, such as `[n1:2, n3:1]`, or its timestamp.
pub fn clock_text(clock: &Clock) -> String {
    if let Some(time) = clock.timestamp {
        return format!("t={}", instant(time));
    }
    format!("[{}]", clock.entries.iter().map(entry_text).collect::<Vec<_>>().join(", "))
}

/// What tells apart the versions of a put that these sets store under several dots: the clock of the
/// one with this dot. Any other version needs only its letter.
pub fn distinguishing_clock(
    notation: &Notation<'_>,
    sets: &[&Versions],
    put: RequestId,
    dot: &Dot,
) -> Option<String> {
    if dots_of(sets, put).len() < 2 {
        return None;
    }
    let set = sets.iter().find(|set| dots_of(&[set], put).contains(dot))?;
    Some(shortened(&notation.clock(set, dot), dot))
}

fn entry_text(entry: &ClockEntry) -> String {
    format!("{}:{}", entry.name, included_writes(entry))
}

/// The writes that an entry includes: `2`, or `{1–3,5}` if there is a gap.
pub fn included_writes(entry: &ClockEntry) -> String {
    if entry.beyond.is_empty() {
        return entry.counter.to_string();
    }
    let start = (entry.counter > 0).then_some((1, entry.counter));
    let runs = entry.beyond.chunk_by(|a, b| a + 1 == *b).map(|run| (run[0], run[run.len() - 1]));
    let range = |(from, to): (u64, u64)| {
        if from == to { to.to_string() } else { format!("{from}–{to}") }
    };
    format!("{{{}}}", start.into_iter().chain(runs).map(range).collect::<Vec<_>>().join(","))
}

/// At most eight entries of a clock. The entry of the node that coordinated the version stays,
/// because it tells the clock from its parent's.
fn shortened(clock: &Clock, dot: &Dot) -> String {
    const MOST: usize = 8;
    if clock.entries.len() <= MOST {
        return clock_text(clock);
    }
    let own = clock.entries.iter().rposition(|it| it.actor.node() == dot.actor.node());
    let (mut parts, own) = (Vec::new(), own.unwrap_or(0).max(MOST - 1));
    for (index, entry) in clock.entries.iter().enumerate() {
        if index < MOST - 1 || index == own {
            parts.push(entry_text(entry));
        } else if index == MOST - 1 || index == own + 1 {
            parts.push("…".into());
        }
    }
    format!("[{}]", parts.join(", "))
}
