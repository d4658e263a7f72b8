//! Decides which versions are named by labels such as `D3` or `v2`, as in the paper's Figure 3. A
//! letter beside such a value would be a second name for the same version.

use std::rc::Rc;

use dynamo_analysis::letters::{letter, parse_label};
use dynamo_core::{Key, RequestId};
use dynamo_explain::steps::notes::Note;
use dynamo_sim::history::{BranchTree, Place};
use dynamo_sim::script::OperationKind;
use dynamo_sim::view::Labels;
use dynamo_sim::{Command, Script};
use itertools::Itertools;

use super::Document;
use super::activity::Activity;
use crate::course::outline::graded;
use crate::tour::examples;

/// The keys whose values were all labels when a script was first opened. No later command changes
/// that, and the workspace stores it, so a version keeps its name.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Labelling(Vec<Series>);

/// The labels of one key.
#[derive(Debug, PartialEq)]
struct Series {
    key: Key,
    /// The letter of its highest label, and the number after it.
    highest: (char, u32),
}

/// A put or a delete of a script.
#[derive(PartialEq)]
struct Put<'a> {
    request: RequestId,
    key: &'a Key,
    value: Option<&'a str>,
}

fn puts(script: &Script) -> impl Iterator<Item = Put<'_>> {
    script.lines.iter().filter_map(|line| {
        let Command::Operation(operation) = &line.command else { return None };
        let OperationKind::Put { value, .. } = &operation.kind else { return None };
        let value = value.as_ref().map(|value| value.as_str());
        Some(Put { request: operation.request, key: &operation.key, value })
    })
}

/// The letter and the number of a value that is a label, unless it reads as a node or a client.
fn label(script: &Script, value: &str) -> Option<(char, u32)> {
    let is_node = script.setup.layout.names.iter().any(|name| name == value);
    if is_node || value.starts_with(['n', 'c']) { None } else { parse_label(value) }
}

impl Labelling {
    /// The labelling of a run that is being opened.
    pub(crate) fn of(tree: &BranchTree, place: Place, activity: &Activity) -> Self {
        if matches!(
            activity,
            Activity::Lesson(_) | Activity::Sandbox(_) | Activity::Chapter(_, None)
        ) {
            return Labelling::default();
        }
        let script = tree.script(place);
        let by_key: Vec<Put<'_>> = puts(&script).sorted_by_key(|put| put.key).collect();
        let keys = by_key.chunk_by(|one, next| one.key == next.key);
        let all: Vec<Series> = keys.filter_map(|puts| Series::of(&script, puts)).collect();
        if all.is_empty() || may_refer_to_letters(tree, by_key.len()) {
            return Labelling::default();
        }
        Labelling(all)
    }

    /// The stored form: a JSON array of each key with its highest label.
    pub(crate) fn text(&self) -> String {
        let mut pairs = Vec::new();
        for Series { key, highest: (prefix, number) } in &self.0 {
            pairs.push((key.as_str(), format!("{prefix}{number}")));
        }
        serde_json::to_string(&pairs).unwrap_or_default()
    }

    /// Reads that form.
    pub(crate) fn parse(text: &str) -> Option<Labelling> {
        let pairs: Vec<(String, String)> = serde_json::from_str(text).ok()?;
        let mut all = Vec::new();
        for (key, label) in pairs {
            all.push(Series { key: Key::new(key.as_str()).ok()?, highest: parse_label(&label)? });
        }
        Some(Labelling(all))
    }

    /// The labels of a script that has grown from the opened one.
    fn labels(&self, script: &Script) -> Labels {
        let all = self.0.iter().flat_map(|series| series.name(script).0);
        all.sorted_by_cached_key(|(put, _)| *put).collect()
    }
}

impl Series {
    /// The series of a key with these puts, if their values are distinct labels.
    fn of(script: &Script, puts: &[Put<'_>]) -> Option<Series> {
        let mut labels = Vec::new();
        for value in puts.iter().filter_map(|put| put.value) {
            let label = label(script, value)?;
            if labels.contains(&label) {
                return None;
            }
            labels.push(label);
        }
        // One value is no series: "Add keys" writes `v1` to every key.
        if labels.len() < 2 {
            return None;
        }
        let highest = *labels.iter().max_by_key(|(_, number)| *number)?;
        Some(Series { key: puts[0].key.clone(), highest })
    }

    /// The label of each put of the key, and that of the next one. A tombstone, a repeated label or
    /// any other value continues the series, because a letter would seem to be another kind of name.
    fn name(&self, script: &Script) -> (Vec<(RequestId, String)>, String) {
        let (prefix, mut last) = self.highest;
        let mut named: Vec<(RequestId, String)> = Vec::new();
        for put in puts(script).filter(|put| *put.key == self.key) {
            let value = put.value.unwrap_or_default();
            let name = match label(script, value) {
                Some((_, number)) if named.iter().all(|(_, name)| name != value) => {
                    last = last.max(number);
                    value.to_string()
                }
                _ => {
                    last += 1;
                    format!("{prefix}{last}")
                }
            };
            named.push((put.request, name));
        }
        (named, format!("{prefix}{}", last + 1))
    }
}

/// Whether a user has written a caption or a question, or a description with the letter of one of so
/// many versions. An example keeps its labels under a teacher's own title.
fn may_refer_to_letters(tree: &BranchTree, versions: usize) -> bool {
    let is_own = |text: &&String| {
        examples::RUNS.iter().flat_map(|example| example.script().lines()).all(|line| line != *text)
    };
    let has_text = |comment: &&String| {
        Note::parse(comment)
            .is_some_and(|(_, note)| !note.text.is_empty() || !note.question.is_empty())
    };
    let trunk = tree.trunk();
    let lines = tree.branches().iter().flat_map(|branch| &branch.lines).chain(&trunk.lines);
    let mut captions = lines.flat_map(|line| &line.comments).filter(has_text);
    let description = trunk.about.iter().chain(&trunk.closing).filter(is_own);
    let mut words = description.flat_map(|text| text.split(|c: char| !c.is_alphanumeric()));
    // The first letter is also an article.
    let letters: Vec<String> = (1..versions.min(26)).map(letter).collect();
    captions.any(|caption| is_own(&caption))
        || !graded::read(trunk).is_empty()
        || words.any(|word| letters.iter().any(|it| it == word))
}

impl Document {
    /// Gives its runs their labels. Whatever has simulated one of them anew calls this.
    pub(super) fn label_versions(&self) {
        for run in [Some(&self.run), self.comparison.as_ref().map(|other| &other.run)]
            .into_iter()
            .flatten()
        {
            let labels = self.labelling.labels(run.get().script());
            run.set_labels(&labels);
        }
    }

    /// How its versions are named.
    pub(crate) fn labelling(&self) -> Rc<Labelling> {
        self.labelling.clone()
    }

    /// Whether its script alone would give the versions other names than they have.
    pub(crate) fn has_own_labelling(&self) -> bool {
        !self.is_lesson()
            && *self.labelling != Labelling::of(&self.tree, self.place, &Activity::Opened)
    }

    /// Gives the versions the names that they had before. A lesson keeps its letters.
    pub(crate) fn name_versions_like(&mut self, labelling: &Rc<Labelling>) {
        if !self.is_lesson() {
            self.0.labelling = labelling.clone();
            self.label_versions();
        }
    }

    /// Whether two documents write the same values.
    pub(crate) fn has_same_puts(&self, other: &Document) -> bool {
        let own = self.run.get();
        let other = other.run.get();
        puts(own.script()).eq(puts(other.script()))
    }

    /// The label of a key's next version, unless its value brings one.
    pub fn next_label(&self, key: &Key) -> Option<String> {
        let series = self.labelling.0.iter().find(|series| series.key == *key)?;
        Some(series.name(self.run.get().script()).1)
    }
}
