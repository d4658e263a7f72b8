//! The comparison of two runs: the second run at the current moment, and how the two differ.

use std::rc::Rc;

use dynamo_analysis::compare::{Aspect, differences};
use dynamo_analysis::letters::Letters;
use dynamo_check::audit::AuditedTallies;
use dynamo_core::{Key, RequestId};
use dynamo_sim::history::{Cursor, Place};
use dynamo_sim::trace::tally::{Counter, differs_since};
use dynamo_sim::{Moment, View};
use strum::VariantArray;

use crate::document::Comparison;
use crate::session::Session;
use crate::trace::shared::SharedRun;

/// The second run at the current moment.
#[derive(Debug)]
pub struct SecondRun {
    /// Its place in the tree.
    pub place: Place,
    /// Whether it is drawn before the shown run.
    pub is_first: bool,
    /// Its view at the current moment.
    pub view: Rc<View>,
    /// How the two views differ.
    pub differences: Rc<[Aspect]>,
    /// The counters of both runs.
    pub counts: Vec<Count>,
    order: Rc<[RequestId]>,
    /// The letters of the versions. A put has the same letter in both runs.
    pub letters: Rc<Letters>,
    of: Inputs,
}

/// A counter in both runs.
#[derive(Clone, Debug)]
pub struct Count {
    /// What is counted.
    pub what: Counter,
    /// Its value in the shown run and in the second run.
    pub counts: [u64; 2],
    /// The moment since which the values differ.
    pub since: Option<Moment>,
}

/// The inputs of everything but the view. What was computed from them is reused while they are
/// equal.
#[derive(Clone, Debug, PartialEq)]
struct Inputs {
    runs: [SharedRun; 2],
    events: [usize; 2],
    focus: Option<Key>,
}

impl SecondRun {
    /// The second run, and how many of its records the view includes.
    pub fn run(&self) -> (&SharedRun, usize) {
        (&self.of.runs[1], self.of.events[1])
    }
}

impl PartialEq for SecondRun {
    fn eq(&self, other: &Self) -> bool {
        self.place == other.place && self.is_first == other.is_first && self.of == other.of
    }
}

/// What is reused from one render to the next.
#[derive(Default)]
pub struct Cache {
    cursor: Option<(SharedRun, Cursor)>,
    tallies: Vec<(SharedRun, AuditedTallies)>,
    last: Option<Rc<SecondRun>>,
}

/// The second run, if two branches are compared. A run under another setting has no ring: it is a
/// column of the figures, or a replay.
pub fn beside(
    cache: &mut Cache,
    session: &Session,
    shown: &View,
    events: usize,
) -> Option<Rc<SecondRun>> {
    let Some(Comparison { place, run, is_first, .. }) =
        session.run_beside().filter(|it| it.variant.is_none())
    else {
        *cache = Cache::default();
        return None;
    };
    let mut cursor = match cache.cursor.take() {
        Some((of, cursor)) if of.is_same_run(&run) => cursor,
        _ => run.get().cursor(),
    };
    cursor.seek(&run.get(), session.playhead());
    let mut view = cursor.view().clone();
    cache.cursor = Some((run.clone(), cursor));
    let of = Inputs {
        events: [events, run.events_at(session.playhead())],
        runs: [session.pictured_run().clone(), run],
        focus: session.selection.focus.clone(),
    };
    let last = cache.last.take();
    let same_puts = |last: &&Rc<SecondRun>| last.of.runs == of.runs && last.of.focus == of.focus;
    let (order, letters) = match last.as_ref().filter(same_puts) {
        Some(last) => (last.order.clone(), last.letters.clone()),
        None => in_one_order(&of),
    };
    if let Some(key) = &of.focus {
        // A put has the same letter on both rings.
        view.minted.insert(key.clone(), order.to_vec().into());
    }
    let (differences, counts) = match last.filter(|last| last.of == of) {
        Some(last) => (last.differences.clone(), last.counts.clone()),
        None => (differences(shown, &view).into(), counts(&mut cache.tallies, &of)),
    };
    let view = Rc::new(view);
    let beside =
        Rc::new(SecondRun { place, is_first, view, differences, counts, order, letters, of });
    cache.last = Some(beside.clone());
    Some(beside)
}

/// The puts of the key in focus: those of the shown run, then those that only the second run has.
fn in_one_order(of: &Inputs) -> (Rc<[RequestId]>, Rc<Letters>) {
    let [shown, other] = of.runs.each_ref().map(SharedRun::index);
    let key = of.focus.as_ref();
    let letters = shown.letters(key);
    let more = other.puts(key).iter().filter(|put| letters.index(**put).is_none());
    let order: Rc<[RequestId]> = shown.puts(key).iter().chain(more).copied().collect();
    let letters = Letters::among(key, &order);
    (order, Rc::new(letters))
}

fn counts(kept: &mut Vec<(SharedRun, AuditedTallies)>, of: &Inputs) -> Vec<Count> {
    kept.retain(|(run, _)| of.runs.iter().any(|other| other.is_same_run(run)));
    for run in &of.runs {
        let index = kept.iter().position(|(other, _)| other.is_same_run(run));
        let index = index.unwrap_or_else(|| {
            kept.push((run.clone(), AuditedTallies::new(&run.get())));
            kept.len() - 1
        });
        kept[index].1.follow(&run.get());
    }
    let side = |side: usize| kept.iter().find(|(run, _)| run.is_same_run(&of.runs[side]));
    let (Some((one, a)), Some((other, b))) = (side(0), side(1)) else { return Vec::new() };
    let (one, other) = (one.get(), other.get());
    let sides =
        [(a.tallies(), one.trace(), of.events[0]), (b.tallies(), other.trace(), of.events[1])];
    let count = |what| Count {
        what,
        counts: sides.map(|(tallies, _, events)| tallies.at(what, events)),
        since: differs_since(what, sides),
    };
    Counter::VARIANTS.iter().copied().map(count).collect::<Vec<_>>()
}
