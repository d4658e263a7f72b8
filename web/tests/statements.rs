//! Whatever the page states is true of the run: the result card, the quorum bar, the labels and
//! headlines on the stage, and the relations in Versions.
//!
//! The test reads the texts as a visitor does. It judges them by [`Facts`], which knows only the
//! disks, the clients' histories and the messages.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_session::shown::Shown;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::Moment;
use dynamo_sim::history::{BranchTree, Place};
use yew::Html;

use crate::integration::driver::{Case, runs};
use facts::Facts;

mod accounts;
mod article;
mod captions;
mod card;
mod cases;
mod facts;
mod first_clicks;
mod grounds;
mod proofs;
mod quorums;
mod raw;
mod stage;
mod versions;

const SEEDS: u64 = 24;

/// The statements that were judged, by their kinds.
#[derive(Default)]
struct Verdicts {
    /// The run and the time that are being judged.
    place: String,
    seen: BTreeSet<String>,
    /// How many were false, and the first of them.
    false_ones: BTreeMap<String, (usize, String)>,
}

impl Verdicts {
    fn judge(&mut self, kind: impl Into<String>, text: &str, is_true: bool) {
        let kind = kind.into();
        self.seen.insert(kind.clone());
        if !is_true {
            let example = || (0, format!("“{text}” in {}", self.place));
            self.false_ones.entry(kind).or_insert_with(example).0 += 1;
        }
    }

    fn merge(&mut self, other: &Verdicts) {
        self.seen.extend(other.seen.iter().cloned());
        for (kind, (count, example)) in &other.false_ones {
            self.false_ones.entry(kind.clone()).or_insert_with(|| (0, example.clone())).0 += count;
        }
    }

    fn faults(&self) -> Vec<String> {
        let list = self.false_ones.iter();
        list.map(|(kind, (count, example))| format!("{kind}: {count} false, such as {example}"))
            .collect()
    }

    fn assert_none_is_false(&self) {
        assert!(self.false_ones.is_empty(), "\n{}", self.faults().join("\n"));
    }
}

/// The text of some markup, with a line for each paragraph or table.
fn read(html: &Html) -> String {
    match html {
        Html::VText(text) => text.text.to_string(),
        Html::VList(list) => list.iter().map(read).collect(),
        Html::VTag(tag) => {
            let text = tag.children().map(read).unwrap_or_default();
            if matches!(tag.tag(), "p" | "table") { text + "\n" } else { text }
        }
        _ => String::new(),
    }
}

/// The parts of a text that stand where a pattern has `*`. The pattern may begin anywhere in it.
fn parts<'a, const N: usize>(text: &'a str, pattern: &str) -> Option<[&'a str; N]> {
    let mut pieces = pattern.split('*');
    let mut rest = text.split_once(pieces.next()?)?.1;
    let mut found = Vec::new();
    for piece in pieces {
        let (part, after) = if piece.is_empty() { (rest, "") } else { rest.split_once(piece)? };
        found.push(part);
        rest = after;
    }
    Some(found.try_into().expect("a part for each star"))
}

fn shown(run: &SharedRun, tree: &Rc<BranchTree>, moment: Moment) -> Shown {
    Shown {
        tree: tree.clone(),
        place: Place::default(),
        run: run.clone(),
        view: Rc::new(run.get().view_at(moment)),
        events: run.events_at(moment),
        mode: Mode::Key,
        topic: Default::default(),
        focus: Some(facts::key()),
        pick: None,
        client: None,
        entered: Moment::default(),
        viewed_node: None,
        merging: None,
        why: None,
        comparison: None,
        report: None,
        next_turn: None,
        status: None,
        step_view: Rc::default(),
    }
}

/// Judges the end of every step in a period, every caption's first picture, and the period's end.
fn judge_run(name: &str, run: &SharedRun, period: RangeInclusive<Moment>, verdicts: &mut Verdicts) {
    let script = run.get().script().clone();
    let (text, tree) = (script.to_string(), Rc::new(BranchTree::new(script)));
    let steps = &run.index().steps;
    let mut ends: BTreeSet<Moment> = steps.all().iter().map(|step| step.end).collect();
    ends.insert(*period.end());
    let mut moments = ends.clone();
    moments.extend(steps.cues().iter().map(|cue| cue.moment));
    moments.retain(|moment| period.contains(moment));
    let _case = Case(text.clone());
    for moment in moments {
        verdicts.place = format!("{name}, at {moment} of\n{text}");
        let (shown, played) = (shown(run, &tree, moment), run.get());
        let facts = Facts::new(played.trace(), &shown.view, shown.events);
        stage::judge_one_key(&shown, &facts, verdicts);
        captions::judge_reasons(&shown, &facts, verdicts);
        if ends.contains(&moment) {
            captions::judge(&shown, &facts, verdicts);
            quorums::judge(&shown, &facts, verdicts);
            card::judge(&shown, &facts, verdicts);
            stage::judge_all_keys(&shown, &facts, verdicts);
            versions::judge(&shown, &facts, verdicts);
        }
    }
    card::judge_explanations(&shown(run, &tree, *period.end()), verdicts);
}

#[test]
fn every_statement_is_true_of_the_run() {
    let mut verdicts = Verdicts::default();
    for (name, script) in runs::all(SEEDS) {
        let run = SharedRun::play(script);
        let period = Moment::default()..=Moment::end_of(run.horizon());
        judge_run(&name, &run, period, &mut verdicts);
    }
    verdicts.assert_none_is_false();
    // A statement that is reworded is no longer recognized, and must not pass for that reason.
    let all =
        [captions::KINDS, card::KINDS, quorums::KINDS, stage::KINDS, versions::KINDS].concat();
    let unseen: Vec<_> = all.iter().filter(|kind| !verdicts.seen.contains(**kind)).collect();
    assert!(unseen.is_empty(), "never stated: {unseen:?}");
}
