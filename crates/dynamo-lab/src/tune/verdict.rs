//! Which rows meet the target, which of those no other row beats, and which one to choose.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_core::Strictness;
use dynamo_words::tune as say;

use super::Row;
use super::figures::{Figure, LOST, STALE, enough};
use super::inputs::{Input, Inputs, Scenario};
use crate::picture::{percent, thousands};

/// How a row compares, from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    /// The first choice among the unbeaten rows.
    Recommended,
    /// It meets the target, and no other row beats it.
    Unbeaten,
    /// It meets the target, but the row of this cell beats it.
    Beaten(usize),
    /// Too many requests are slower than the target.
    TooSlow,
    /// Too many requests fail.
    Unavailable,
    /// There are too few samples so far.
    Open,
}

impl Verdict {
    /// Whether the row meets the target and no other row beats it.
    pub fn is_marked(self) -> bool {
        matches!(self, Verdict::Recommended | Verdict::Unbeaten)
    }

    /// Its position in a table with the best rows first.
    pub fn rank(self) -> u64 {
        match self {
            Verdict::Recommended => 0,
            Verdict::Unbeaten => 1,
            Verdict::Beaten(_) => 2,
            Verdict::TooSlow => 3,
            Verdict::Unavailable => 4,
            Verdict::Open => 5,
        }
    }

    /// Its label in the table.
    pub fn label(self) -> &'static str {
        match self {
            Verdict::Recommended => say::RECOMMENDED,
            Verdict::Unbeaten => say::UNBEATEN,
            Verdict::Beaten(_) => say::BEATEN,
            Verdict::TooSlow => say::TOO_SLOW,
            Verdict::Unavailable => say::UNAVAILABLE,
            Verdict::Open => "",
        }
    }
}

/// Sets the verdicts, and returns the reason for them.
pub(super) fn decide(rows: &mut [Row], inputs: &Inputs) -> String {
    let percentile = inputs.text(Input::Percentile);
    let needed = thousands(enough(inputs));
    // All rows get the same requests, but a study may have stopped in the middle of a seed.
    let requests = rows.last().map_or([0, 0], |row| row.figures.requests);
    if requests[0] + requests[1] < enough(inputs) {
        return say::undecided(percentile, needed, thousands(requests[0] + requests[1]));
    }
    let allowed = (1_000 - inputs.percentile) as f64 / 1_000.0;
    let meeting: Vec<usize> =
        (0..rows.len()).filter(|it| rows[*it].figures.missed <= allowed).collect();
    for index in 0..rows.len() {
        let beats_it = |other: &&usize| beats(&rows[**other], &rows[index]);
        let is_unbeaten =
            |it: &&usize| !meeting.iter().any(|other| beats(&rows[*other], &rows[**it]));
        rows[index].verdict = if meeting.contains(&index) {
            let winner = meeting.iter().filter(beats_it).find(is_unbeaten);
            winner.map_or(Verdict::Unbeaten, |winner| Verdict::Beaten(*winner))
        } else if rows[index].figures.failed > allowed {
            Verdict::Unavailable
        } else {
            Verdict::TooSlow
        };
    }
    let target = say::target(&percentile, inputs.text(Input::Target));
    let mut sentences = Vec::new();
    if let Some(best) = recommended(rows) {
        rows[best].verdict = Verdict::Recommended;
        let [read, write, _, stale, lost] = &rows[best].figures.columns;
        sentences.push(say::why(rows[best].configuration, target, &lost.text, &stale.text));
        let target = inputs.target.as_micros() as f64 / 1_000.0;
        if read.high > Some(target) || write.high > Some(target) {
            sentences.push(say::BORDERLINE.to_string());
        }
        let is_fresh = |row: &Row| {
            let is_strict = row.configuration.mode == Strictness::Strict;
            let none_stale = row.figures.columns[STALE].value == Some(0.0);
            is_strict && none_stale && row.figures.missed > allowed
        };
        if let Some(row) = closest(rows, &is_fresh).filter(|_| stale.value > Some(0.0)) {
            sentences
                .push(say::without_stale_reads(row.configuration, percent(row.figures.missed)));
        }
        let marked = rows.iter().filter(|row| row.verdict.is_marked()).count();
        sentences.push(say::counts(meeting.len(), rows.len(), marked));
        if inputs.scenario == Scenario::None && inputs.nodes > 2 {
            sentences.push(say::TRY_A_FAILURE.to_string());
        }
    } else if let Some(row) = closest(rows, &|_| true) {
        sentences.push(say::none_meets(target, row.configuration, percent(row.figures.missed)));
    }
    for (count, kind) in requests.into_iter().zip([say::OF_READS, say::OF_WRITES]) {
        if (1..enough(inputs)).contains(&count) {
            sentences.push(say::unconfirmed(thousands(count), kind, &percentile, &needed));
        }
    }
    sentences.join(" ")
}

/// The eligible row that comes closest to the target.
fn closest<'a>(rows: &'a [Row], is_eligible: &dyn Fn(&Row) -> bool) -> Option<&'a Row> {
    let eligible = rows.iter().filter(|row| is_eligible(row));
    eligible.min_by(|a, b| a.figures.missed.total_cmp(&b.figures.missed))
}

/// What a row is compared by. Lower is better. A column without an estimate is a tie, because rows
/// that meet the target lack the same ones.
fn costs(row: &Row) -> impl Iterator<Item = Option<f64>> {
    let configuration = row.configuration;
    let fixed = [configuration.n, u8::from(!configuration.overlaps())];
    let measured = row.figures.columns.iter().map(|figure| figure.value);
    measured.chain(fixed.map(|it| Some(f64::from(it))))
}

/// Estimates can be compared directly: all rows get the same requests and message delays.
fn beats(one: &Row, other: &Row) -> bool {
    let pairs = || costs(one).zip(costs(other)).filter_map(|(a, b)| a.zip(b));
    pairs().all(|(a, b)| a <= b) && pairs().any(|(a, b)| a < b)
}

/// The marked row with the fewest lost writes, then stale reads. Where confidence intervals overlap,
/// guarantees decide, then storage, then latency.
fn recommended(rows: &[Row]) -> Option<usize> {
    let mut left: Vec<&Row> = rows.iter().filter(|row| row.verdict.is_marked()).collect();
    for column in [LOST, STALE] {
        let highs = left.iter().filter_map(|row| row.figures.columns[column].high);
        let bound = highs.fold(f64::MAX, f64::min);
        left.retain(|row| row.figures.columns[column].low <= Some(bound));
    }
    let micros = |figure: &Figure| (figure.value.unwrap_or(0.0) * 1_000.0) as u64;
    let best = left.into_iter().min_by_key(|Row { configuration: it, figures, .. }| {
        let slower = micros(&figures.columns[0]).max(micros(&figures.columns[1]));
        (!it.overlaps(), !it.tolerates_a_failure(), it.n, slower)
    });
    best.map(|row| row.cell)
}
