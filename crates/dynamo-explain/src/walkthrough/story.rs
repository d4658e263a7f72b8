//! A result that several requests and faults explain, as steps in the order of time: a wrong read,
//! a lost write, siblings, a replica, or an event that is no result.
//!
//! `plot` chooses and orders the events. `put`, `faults` and `ending` write their steps.

mod ending;
mod faults;
mod plot;
mod put;

use dynamo_analysis::account::Origin;
use dynamo_analysis::causality::Question;
use dynamo_analysis::letters::Letters;
use dynamo_analysis::replies;
use dynamo_check::audit::{Audit, Flag};
use dynamo_check::diagnosis::Diagnosis;
use dynamo_core::{Key, NodeId, RequestId, Store, Versions};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, Run, View, english};

use super::line::Chips;
use super::sources::{self, Sources};
use super::{Highlight, Part, State, WhyLine, WhyStep};
use crate::causes;
use crate::notes::{Note, notes};
use crate::phrases::Names;
use crate::phrases::told::Told;
use crate::source::Source;
use crate::steps::explanation;
use crate::steps::explanation::opening;
use crate::steps::naming::{Naming, Style};
use plot::{Event, Kind};

/// A title counts the nodes if there are more than this.
const MOST_NAMED: usize = 4;

/// An explanation in the order of time.
#[derive(Debug)]
pub struct Story {
    /// What it answers.
    pub question: Question,
    /// What is wrong with its result.
    pub flag: Option<Flag>,
    /// The cause and then the result, or the event in question.
    pub opening: String,
    /// The faults that the opening names.
    pub faults: Vec<Origin>,
    /// Its steps. The last one is the result.
    pub steps: Vec<WhyStep>,
    /// All events that led to it, in words.
    pub told: Vec<Told>,
}

impl Story {
    /// The answer to a question. An empty diagnosis gives a draft, which names no fault. `letters`
    /// has the versions of the key in question, or else of the one in focus.
    pub fn of(
        sources: &Sources<'_>,
        letters: &Letters,
        question: &Question,
        diagnosis: &Diagnosis,
    ) -> Story {
        let Sources { run, audit, steps, start, .. } = *sources;
        let flag = sources::flag(audit, question);
        let focus = letters.key();
        let moment = explanation::moment(run, steps, question);
        let view = &run.view_at(moment.unwrap_or_default().max(start));

        let naming = Naming { view, style: Style::Nouns, focus };
        let notes = notes(run.trace(), view, &diagnosis.causes, &|put| naming.of_put(put));
        let told = tell(run, diagnosis, letters);
        let found = sources::result(run, question).map(|(_, found)| found).unwrap_or_default();
        let (opening, faults) = match (&flag, told.last()) {
            (Some(flag), _) => opening::of_diagnosis(run.trace(), view, flag, diagnosis),
            _ if found.len() > 1 => (opening::of_siblings(view, audit, &found), Vec::new()),
            (None, outcome) => (outcome.map(|it| it.text.clone()).unwrap_or_default(), Vec::new()),
        };

        let key = match question {
            Question::Replica { key, .. } => Some(key),
            Question::Event(_) => focus,
        };
        let author = Author {
            sources,
            run,
            audit,
            view,
            question,
            flag: flag.as_ref(),
            found: &found,
            diagnosis,
            notes: &notes,
            told: &told,
            chips: key.map(|key| Chips::of(run.trace(), view, key)),
        };
        let steps = if moment.is_some() { author.steps() } else { Vec::new() };
        Story { question: question.clone(), flag, opening, faults, steps, told }
    }
}

/// The chain of events in words.
fn tell(run: &Run, diagnosis: &Diagnosis, letters: &Letters) -> Vec<Told> {
    let source = Source {
        trace: run.trace(),
        lives: &[],
        engine: run.script().setup.config.engine,
        letters,
        pick: None,
        because: &[],
    };
    let mut told = causes::told(&source, &diagnosis.steps, Names::of_run(run));
    for event in told.iter_mut().filter(|event| diagnosis.possible.contains(&event.id)) {
        event.text.insert_str(0, "Possible cause: ");
    }
    told
}

/// What the steps of a story are written from.
struct Author<'a> {
    sources: &'a Sources<'a>,
    run: &'a Run,
    audit: &'a Audit,
    /// The state at the result.
    view: &'a View,
    question: &'a Question,
    flag: Option<&'a Flag>,
    /// The puts whose versions the get in question has returned.
    found: &'a [RequestId],
    diagnosis: &'a Diagnosis,
    notes: &'a [Note],
    told: &'a [Told],
    /// An event need not be about a key.
    chips: Option<Chips<'a>>,
}

impl Author<'_> {
    fn steps(&self) -> Vec<WhyStep> {
        let (events, at_result) = self.plot();
        let last = events.last().map(|event| self.moment(event.last()));
        let ending = self.ending(&at_result, last.unwrap_or_default());
        let mut steps = Vec::new();
        for (index, event) in events.iter().enumerate() {
            // The picture of a put must not show what comes next.
            let next = events.get(index + 1).map(|next| self.moment(next.records[0]));
            let limit = next.or(ending.picture.moment).unwrap_or_default();
            steps.extend(self.step_of(event, limit));
        }
        steps.push(ending);
        steps
    }

    fn step_of(&self, event: &Event, limit: Moment) -> Option<WhyStep> {
        match event.kind {
            Kind::Put(put) => self.put(put, event.last(), limit),
            Kind::Get(get) => self.earlier_get(get, event.last()),
            _ => self.fault(event),
        }
    }

    /// A step whose picture is that of its record.
    fn step(&self, title: String, record: EventId) -> WhyStep {
        let picture = Highlight { moment: Some(self.moment(record)), ..Highlight::default() };
        let record = Some(record);
        WhyStep { title, state: State::Done, lines: Vec::new(), record, picture, request: None }
    }

    /// The first picture that includes a record. The page starts after the first instant.
    fn moment(&self, id: EventId) -> Moment {
        let moment = self.run.trace().get(id).map(|record| record.moment);
        moment.unwrap_or_default().max(self.sources.start)
    }

    /// The sentences that the chain has for these records, as lines.
    fn sentences(&self, records: &[EventId]) -> Vec<WhyLine> {
        let told = self.told.iter().filter(|told| records.contains(&told.id));
        told.map(|told| sentence(&told.text)).collect()
    }

    /// The version of a put in a title or a caption.
    fn name(&self, put: RequestId) -> String {
        let focus = self.chips.as_ref().map(|chips| chips.key);
        Naming { view: self.view, style: Style::Tombstones, focus }.of_put(put)
    }

    fn names(&self, nodes: &[NodeId]) -> String {
        if nodes.len() > MOST_NAMED {
            return english::counted(nodes.len(), "node");
        }
        english::listed(&Vec::from_iter(nodes.iter().map(|node| self.view.name(*node))))
    }

    /// The versions of these puts with their clocks.
    fn clocks(&self, puts: &[RequestId]) -> WhyLine {
        self.chips.as_ref().map(|chips| chips.clocks(puts)).unwrap_or_default()
    }

    /// A node, which is a fallback if it has an `owner`.
    fn node(&self, id: NodeId, owner: Option<NodeId>, remark: &str) -> WhyLine {
        let role = owner.map(|owner| format!(" for {}", self.view.name(owner))).unwrap_or_default();
        let label = [&self.view.name(id), &role, remark].concat();
        WhyLine(vec![Part::Node { id, label, is_fallback: owner.is_some(), is_absent: false }])
    }

    /// The puts whose versions a node would return in a view.
    fn held(&self, view: &View, node: NodeId) -> Vec<RequestId> {
        self.chips.as_ref().map(|chips| replies::held(view, node, chips.key)).unwrap_or_default()
    }
}

/// A caption as a line, which has no full stop. Captions end themselves, since many have several
/// sentences.
fn sentence(text: &str) -> WhyLine {
    WhyLine::text(text.strip_suffix('.').unwrap_or(text))
}

fn puts_in(versions: &Versions) -> Vec<RequestId> {
    versions.siblings().map(|(_, sibling)| sibling.request).collect()
}

/// The nodes that store the version of a put. Each has the node for which it is a hint, if it is one.
fn holders(view: &View, key: &Key, put: RequestId) -> Vec<(NodeId, Option<NodeId>)> {
    let mut all = Vec::new();
    for (id, node) in view.nodes.iter() {
        let mut slots = node.disk.iter().filter(|(slot, _)| slot.key == *key);
        if let Some((slot, _)) = slots.find(|(_, versions)| versions.dot_of(put).is_some()) {
            let owner = if let Store::Hints(owner) = slot.store { Some(owner) } else { None };
            all.push((*id, owner));
        }
    }
    all
}
