//! What holds for every conflict, on generated documents with two to four siblings.

use std::collections::BTreeSet;

use itertools::Itertools;
use serde_json::{Value as Json, json};

use super::ancestry::Version;
use super::tests::{by, compare, random, version, warnings};
use super::*;
use crate::json::Matching;

/// The names of fields by their index. Field 0 identifies a record.
type Names = [&'static str; 9];
const NEUTRAL: Names = ["f0", "f1", "f2", "f3", "f4", "f5", "f6", "f7", "f8"];
const LOADED: Names = ["from", "id", "count", "date", "sku", "price", "updatedAt", "name", "é"];

/// What a part is. An array's kind follows from the index of its field.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Form {
    Leaf,
    Object,
    Records,
    Set,
    Tuple,
    Commas,
    Prose,
}

const ARRAYS: [Form; 3] = [Form::Records, Form::Set, Form::Tuple];

/// The tests reason about these parts and their IDs, never about rows or texts.
#[derive(Clone, Debug)]
struct Part {
    id: usize,
    form: Form,
    field: usize,
    leaf: Json,
    parts: Vec<Part>,
}

#[derive(Clone, Debug)]
enum Update {
    Set(usize, Json),
    Remove(usize),
    Add(usize, Part),
}

impl Part {
    fn all(&self) -> Vec<&Part> {
        [self].into_iter().chain(self.parts.iter().flat_map(Part::all)).collect()
    }

    fn updated(&self, update: &Update) -> Part {
        let parts =
            self.parts.iter().filter(|it| !matches!(update, Update::Remove(id) if *id == it.id));
        let mut next = Part { parts: parts.map(|it| it.updated(update)).collect(), ..self.clone() };
        match update {
            Update::Set(id, leaf) if *id == self.id => next.leaf = leaf.clone(),
            Update::Add(id, part) if *id == self.id => {
                next.parts.retain(|it| self.form != Form::Object || it.field != part.field);
                next.parts.insert(part.id % (next.parts.len() + 1), part.clone());
            }
            _ => {}
        }
        next
    }

    fn text(&self, names: &Names) -> String {
        let each = |text: &dyn Fn(&Part) -> String, joint| self.parts.iter().map(text).join(joint);
        let word = |it: &Part| it.leaf.to_string().replace('"', "");
        match self.form {
            Form::Leaf => self.leaf.to_string(),
            Form::Object => {
                format!(
                    "{{{}}}",
                    each(&|it| format!("\"{}\": {}", names[it.field], it.text(names)), ", ")
                )
            }
            Form::Records | Form::Set | Form::Tuple => {
                format!("[{}]", each(&|it| it.text(names), ","))
            }
            Form::Commas => format!("tea, jam{}", each(&|it| format!(", {}", word(it)), "")),
            Form::Prose => each(&|it| format!("Part{0} is{0} {1} end{0}.", it.id, word(it)), " "),
        }
    }
}

struct Generator {
    seed: u64,
    count: usize,
}

impl Generator {
    fn below(&mut self, end: usize) -> usize {
        self.count += 1;
        random(self.seed, "merge", &self.count, end as u64) as usize
    }

    /// Few distinct values, so that fields agree by chance, unless it has to be new.
    fn leaf(&mut self, is_new: bool) -> Json {
        match (is_new, self.below(2)) {
            (true, 0) => json!(100 + self.count),
            (true, _) => json!(format!("new{}", self.count)),
            (false, 0) => json!(self.below(3)),
            (false, _) => [json!("a/b"), json!(""), json!(true), json!(null), json!(0.5)]
                [self.below(5)]
            .clone(),
        }
    }

    fn part(&mut self, form: Form, field: usize, depth: usize) -> Part {
        let mut part =
            Part { leaf: self.leaf(false), id: self.count, form, field, parts: Vec::new() };
        for _ in 0..if form == Form::Leaf { 0 } else { 2 + self.below(2) } {
            let new = self.child(&part, depth);
            part.parts.extend(new);
        }
        part
    }

    fn child(&mut self, parent: &Part, depth: usize) -> Option<Part> {
        let unique = |it: &mut Self| Part { leaf: it.leaf(true), ..it.part(Form::Leaf, 0, 0) };
        Some(match parent.form {
            Form::Leaf => return None,
            Form::Tuple => self.part(Form::Leaf, 0, 0),
            Form::Object => {
                let field = 1 + self.below(8);
                let forms =
                    [Form::Leaf, Form::Leaf, ARRAYS[field % 3], ARRAYS[field % 3], Form::Object];
                let form = forms[self.below(if depth == 0 { 1 } else { 5 })];
                let is_free = parent.parts.iter().all(|it| it.field != field);
                is_free.then(|| self.part(form, field, depth.saturating_sub(1)))?
            }
            Form::Commas | Form::Prose => unique(self),
            Form::Set if parent.id.is_multiple_of(2) => unique(self),
            Form::Records | Form::Set => {
                let inner = if parent.form == Form::Set { 0 } else { depth.saturating_sub(1) };
                let mut record = self.part(Form::Object, 0, inner);
                record.parts.push(unique(self));
                record
            }
        })
    }

    /// An update, with what it touches: parts, and for an added field its object and index.
    fn update(&mut self, root: &Part) -> Option<(Update, Vec<(usize, usize)>)> {
        let mut parent = root;
        loop {
            let is_fixed = matches!(parent.form, Form::Tuple | Form::Prose);
            let Some(part) = parent.parts.get(self.below(parent.parts.len() + 1)) else {
                let new = self.child(parent, 1).filter(|_| !is_fixed)?;
                let slot = if parent.form == Form::Object { new.field } else { 100 + new.id };
                return Some((Update::Add(parent.id, new), vec![(parent.id, slot)]));
            };
            if parent.form == Form::Object && part.field == 0 {
                return None;
            }
            let is_whole = matches!(parent.form, Form::Set | Form::Commas);
            if is_whole || !is_fixed && self.below(4) == 0 {
                let touched = part.all().into_iter().map(|it| (it.id, 0)).collect();
                return Some((Update::Remove(part.id), touched));
            }
            if part.form == Form::Leaf {
                return Some((Update::Set(part.id, self.leaf(true)), vec![(part.id, 0)]));
            }
            parent = part;
        }
    }
}

/// Version `n` is made by update `n - 1`, and written by client `n`.
struct Conflict {
    root: Part,
    updates: Vec<(Update, usize)>,
    siblings: Vec<usize>,
}

impl Conflict {
    fn new(generator: &mut Generator, is_disjoint: bool) -> Conflict {
        let forms = [
            Form::Object,
            Form::Object,
            Form::Records,
            Form::Set,
            Form::Tuple,
            Form::Commas,
            Form::Prose,
        ];
        loop {
            let form = forms[generator.below(forms.len())];
            let root = generator.part(form, 0, 2);
            let (mut updates, mut siblings, mut taken) = (Vec::new(), Vec::new(), Vec::new());
            for _ in 0..2 + generator.below(3) {
                // A sibling may begin with another one's first update.
                let start =
                    Some(generator.below(updates.len() + 1)).filter(|it| !siblings.contains(it));
                let (mut parent, count) = (start.unwrap_or(0), updates.len());
                for _ in 0..1 + generator.below(4) {
                    let Some((update, touched)) = generator.update(&root) else { continue };
                    let overlaps = |a: &(usize, usize), b: &(usize, usize)| {
                        a.0 == b.0 && (a.1 == b.1 || a.1 == 0 || b.1 == 0)
                    };
                    if !is_disjoint || !touched.iter().any(|a| taken.iter().any(|b| overlaps(a, b)))
                    {
                        taken.extend(touched);
                        updates.push((update, parent));
                        parent = updates.len();
                    }
                }
                siblings.extend((updates.len() > count).then_some(parent));
            }
            if siblings.len() > 1 {
                return Conflict { root, updates, siblings };
            }
        }
    }

    fn versions(&self, names: &Names) -> Vec<Version> {
        let mut parts = vec![self.root.clone()];
        let mut all = vec![version(0, Some(&self.root.text(names)), &[])];
        for (update, parent) in &self.updates {
            parts.push(parts[*parent].updated(update));
            all.push(version(all.len(), Some(&parts[all.len()].text(names)), &[*parent]));
        }
        all
    }

    /// The table in which every list has the matching that generated it.
    fn table(&self, names: &Names, mut draft: Draft) -> (Comparison, Draft) {
        loop {
            let table = compare(&self.versions(names), &self.siblings, &draft);
            let wrong = table.lists().iter().find_map(|list| {
                let name = list.label.rsplit(['.', ' ', ']']).next().unwrap_or_default();
                let field = names.iter().position(|it| *it == name);
                let matching = match field.map_or(self.root.form, |it| ARRAYS[it % 3]) {
                    Form::Records => Matching::Field(names[0].into()),
                    Form::Tuple | Form::Prose => Matching::Position,
                    _ => Matching::Whole,
                };
                // No field is offered for a list that is empty in every sibling.
                let matching = Some(matching).filter(|it| list.offered.contains(it));
                let matching = matching.unwrap_or(Matching::Whole);
                (list.matching != matching).then_some((&list.label, matching))
            });
            match wrong {
                Some((list, matching)) => draft = draft.matching(list, matching),
                None => return (table, draft),
            }
        }
    }

    /// A value without the names of its fields and the order of its lists.
    fn meaning(&self, text: &str, names: &Names) -> String {
        fn of(json: &Json, form: Form, names: &Names) -> String {
            match json {
                Json::Object(fields) => {
                    let field = |(name, value): (&String, &Json)| {
                        let at = names.iter().position(|it| it == name).expect("a known name");
                        format!("{at}:{}", of(value, ARRAYS[at % 3], names))
                    };
                    format!("{{{}}}", fields.iter().map(field).sorted().join(","))
                }
                Json::Array(items) => {
                    let items = items.iter().map(|it| of(it, form, names));
                    let rank = |it: &String| (form != Form::Tuple).then(|| it.clone());
                    format!("[{}]", items.sorted_by_key(rank).join(","))
                }
                leaf => leaf.to_string(),
            }
        }
        match self.root.form {
            Form::Prose => text.into(),
            Form::Commas => text.split(", ").sorted().join(", "),
            form => of(&serde_json::from_str(text).expect(text), form, names),
        }
    }

    /// Asserts that a draft gives the ancestor with exactly the updates that are kept.
    fn assert_keeps(&self, table: &Comparison, draft: &Draft, is_kept: &dyn Fn(usize) -> bool) {
        let kept = self.updates.iter().zip(1..).filter(|it| is_kept(it.1));
        let expected = kept.fold(self.root.clone(), |all, it| all.updated(&it.0.0)).text(&NEUTRAL);
        let case = format!("{:#?}", self.versions(&NEUTRAL));
        let text = table.text(draft).expect(&case).expect("a value");
        assert_eq!(self.meaning(&text, &NEUTRAL), self.meaning(&expected, &NEUTRAL), "{case}");
        let said = warnings(table, draft);
        let is_named = |client: &usize| {
            let name = format!("c{client}");
            said.iter().any(|it| it.split([' ', '’']).contains(name.as_str()))
        };
        let lost = (1..=self.updates.len()).filter(|it| !is_kept(*it)).collect_vec();
        assert!(lost.iter().all(is_named) && said.len() == lost.len(), "{lost:?} {said:?} {case}");
    }
}

fn generators() -> impl Iterator<Item = Generator> {
    dynamo_seeds::seeds(100).map(|seed| Generator { seed, count: 0 })
}

fn starts() -> [Draft; 3] {
    [Draft::default(), by(Rule::Union), by(Rule::ThreeWay)]
}

#[test]
#[ignore = "slow"]
fn three_way_keeps_all_disjoint_updates_and_cells_report_exactly_the_missing_ones() {
    for mut generator in generators() {
        let conflict = Conflict::new(&mut generator, true);
        let (table, mut draft) = conflict.table(&NEUTRAL, by(Rule::ThreeWay));
        conflict.assert_keeps(&table, &draft, &|_| true);

        let mut dropped = BTreeSet::new();
        draft.start = None;
        for row in table.rows().iter().filter(|it| table.differs(it)) {
            let (change, options) = (&table.changes(row)[0], table.options(row));
            let column = options[generator.below(options.len())];
            draft = draft.with(row.id, Choice::Sibling(column));
            let is_dropped = row.cells[column] != row.cells[change.column];
            dropped.extend(is_dropped.then_some(usize::from(change.author.0)));
        }
        conflict.assert_keeps(&table, &draft, &|it| !dropped.contains(&it));
    }
}

#[test]
fn nothing_is_preselected_and_the_order_of_the_siblings_does_not_matter() {
    for mut generator in generators() {
        let conflict = Conflict::new(&mut generator, false);
        let (mut all, mut siblings) = (conflict.versions(&LOADED), conflict.siblings.clone());
        let meaning = |it: &usize| all[*it].value.as_ref().map(|it| conflict.meaning(it, &LOADED));
        let differ = !siblings.iter().map(meaning).all_equal();
        let odd = [None, Some("{\"id\": 1"), Some("{}"), Some("jam, tea"), Some("")];
        if let Some(value) = odd.get(generator.below(15)).filter(|_| siblings.len() < 4) {
            siblings.push(all.len());
            all.push(version(99, *value, &[0][..generator.below(2)]));
        }
        let table = compare(&all, &siblings, &Draft::default());
        assert!(!differ || table.text(&Draft::default()).is_err(), "{all:#?}");
        for (column, sibling) in siblings.iter().enumerate() {
            assert_eq!(table.text(&by(Rule::Keep(column))).ok(), Some(all[*sibling].value.clone()));
        }
        let outcomes = |table: &Comparison| {
            let totals = table.rows().iter().map(|it| (it.label().to_string(), table.total(it)));
            let outcome = |draft| {
                let said = BTreeSet::from_iter(warnings(table, &draft));
                (table.results(&draft), table.text(&draft).ok(), said)
            };
            (totals.collect_vec(), starts().map(outcome))
        };
        let other = 1 + generator.below(siblings.len() - 1);
        siblings.swap(0, other);
        let swapped = compare(&all, &siblings, &Draft::default());
        assert_eq!(outcomes(&table), outcomes(&swapped), "{all:#?}");
    }
}

#[test]
#[ignore = "slow"]
fn the_names_of_fields_change_nothing_for_a_given_matching() {
    for mut generator in generators() {
        let conflict = Conflict::new(&mut generator, false);
        let outcomes = [NEUTRAL, LOADED].map(|names| {
            let (table, draft) = conflict.table(&names, Draft::default());
            let outcome = |start: Draft| {
                let draft = Draft { start: start.start, ..draft.clone() };
                let text =
                    table.text(&draft).ok().flatten().map(|it| conflict.meaning(&it, &names));
                let open = table.results(&draft).iter().filter(|it| it.is_none()).count();
                (text, open, warnings(&table, &draft).len())
            };
            let totals = table.rows().iter().filter_map(|it| table.total(it)).sorted();
            (totals.collect_vec(), starts().map(outcome))
        });
        assert_eq!(outcomes[0], outcomes[1], "{:#?}", conflict.versions(&LOADED));
    }
}
