//! Labels a JSON document that is too long to be shown by the fields that its put changed:
//! `{plan: pro, …}`, or `…cart: +mug` in less room. The ellipsis marks it as an excerpt.
//!
//! For each earlier version, a label states something that is false of that version, so two labels
//! are equal only if their values are. A merge names something from each of its siblings.

use dynamo_core::{RequestId, Value};
use dynamo_merge::json;
use dynamo_sim::View;
use dynamo_sim::trace::Access;

use super::changes::{self, Change, Kind};
use super::{in_use, shortest, within_characters};
use crate::phrases::Names;

/// A label is compared with this many versions before it, as many as the Versions view shows.
const MOST_EARLIER: usize = 11;
const MOST_PARENTS: usize = 6;
/// No chip has room for more fields.
const MOST: usize = 16;
/// No chip has room for a document of more bytes.
const LONGEST: usize = 200;

/// The fields that tell a document from the other versions of its key.
#[derive(Clone, Debug, PartialEq)]
pub struct Fields {
    /// The most telling first.
    fields: Vec<Field>,
    /// How many of the fields a label needs.
    needed: usize,
    /// The paths at which any of the versions differ.
    paths: Vec<String>,
    /// For a merge: the names of the siblings from which it took something.
    sources: Vec<String>,
    document: Option<Value>,
}

#[derive(Clone, Debug, PartialEq)]
struct Field {
    path: String,
    text: String,
    is_item: bool,
    before: Vec<String>,
}

impl Field {
    /// Only an edit adds and removes. Other differences say what the document has.
    fn new(Change { path, kind, text, before, .. }: Change, is_edit: bool) -> Field {
        let word = match (kind, is_edit) {
            (Kind::Set, _) => "",
            (Kind::Unset, true) => "removed",
            (Kind::Unset, false) => "absent",
            (Kind::Added, true) => "+",
            (Kind::Added, false) => "has ",
            (Kind::Removed, true) => "−",
            (Kind::Removed, false) => "no ",
        };
        let is_item = matches!(kind, Kind::Added | Kind::Removed);
        Field { path, text: [word, &text].concat(), is_item, before }
    }

    /// Whether its text means anything without its name, as `pro` does and `2` does not.
    fn speaks(&self) -> bool {
        !matches!(&*self.text, "removed" | "absent") && json::syntax_error(&self.text).is_some()
    }
}

impl Fields {
    /// The fields of a put, if it wrote a JSON object. A put that replaced nothing is compared with
    /// the version before it, and the first shows the fields that the next ones change.
    pub fn of(view: &View, put: RequestId) -> Option<Fields> {
        let document = |put: &RequestId| match &view.requests.get(put)?.started.access {
            Access::Put { value: Some(value), replaces, .. } => {
                value.as_str().trim_start().starts_with('{').then_some((value, replaces))
            }
            _ => None,
        };
        let (own, replaces) = document(&put)?;
        let key = &view.requests.get(&put)?.started.key;
        let all = view.minted.get(key).map_or(&[][..], |it| it);
        let at = all.iter().rposition(|it| *it == put).unwrap_or(all.len());
        let is_document = |it: &&RequestId| document(it).is_some();
        let parents = all[..at].iter().filter(|it| replaces.contains(it)).filter(is_document);
        let mut puts: Vec<RequestId> = parents.take(MOST_PARENTS).copied().collect();
        let name = |put: &RequestId| {
            Some(Names::of(view).version(*put, all.iter().position(|it| it == put)?))
        };
        let names: Vec<String> = puts.iter().filter_map(name).collect();
        let used = in_use(view, key);
        let older = used.iter().filter(|it| all[..at].contains(it));
        for other in all[..at].iter().rev().take(MOST_EARLIER).chain(older) {
            puts.extend((is_document(&other) && !puts.contains(other)).then_some(other));
        }
        let others: Vec<_> = puts.iter().filter_map(|it| Some(document(it)?.0.as_str())).collect();
        let mut fields = Fields::between(own.as_str(), &others, &names)?;
        if at == 0 {
            let next = all.iter().skip(1).take(2).filter_map(|it| Some(document(it)?.0.as_str()));
            fields.keep_changing(own.as_str(), &next.collect::<Vec<_>>());
        }
        Some(Fields { document: Some(own.clone()), ..fields })
    }

    /// `others` begin with the versions that it replaced, which have these names.
    fn between(own: &str, others: &[&str], parents: &[String]) -> Option<Fields> {
        json::fields(own)?;
        let mut all = changes::between(own, others);
        let paths = all.iter().map(|it| it.path.clone()).collect();
        let edited: u32 = (1 << parents.len()) - 1;
        let (mut chosen, mut sources) = (Vec::<Change>::new(), Vec::new());
        let mut take = |chosen: &mut Vec<Change>, rate: &dyn Fn(u32) -> Option<(bool, u32)>| {
            let rated = all.iter().enumerate().filter_map(|(at, it)| Some((rate(it.rivals)?, at)));
            let best = rated.rev().max_by_key(|it| it.0);
            best.map(|(_, at)| chosen.push(all.remove(at))).is_some()
        };
        // What agrees with one sibling and differs from another was taken from the first.
        for (index, name) in parents.iter().enumerate() {
            let is_taken = |rivals: u32| rivals & edited != 0 && rivals & (1 << index) == 0;
            let rate = |rivals: u32| is_taken(rivals).then_some((true, rivals.count_ones()));
            sources.extend(take(&mut chosen, &rate).then(|| name.clone()));
        }
        // Then whatever tells it from the most remaining versions, its own edits first.
        loop {
            let told = chosen.iter().fold(0, |told, it| told | it.rivals);
            let rate = |rivals: u32| {
                let count = (rivals & !told).count_ones();
                (count > 0).then_some((rivals & edited.max(1) != 0, count))
            };
            if !take(&mut chosen, &rate) {
                break;
            }
        }
        let needed = chosen.len().max(1);
        chosen.extend(all.into_iter().filter(|it| it.rivals & edited.max(1) != 0));
        let is_whole = chosen.is_empty();
        if is_whole {
            chosen = changes::between(own, &[""]);
        }
        let field = |change: Change| {
            let is_edit = change.rivals & edited != 0 && !is_whole;
            Field::new(change, is_edit)
        };
        let fields: Vec<Field> = chosen.into_iter().take(needed.max(MOST)).map(field).collect();
        (!fields.is_empty()).then_some(Fields { fields, needed, paths, sources, document: None })
    }

    /// Keeps only the fields that later versions change, if there are any.
    fn keep_changing(&mut self, own: &str, later: &[&str]) {
        let changes = changes::between(own, later);
        let is_changing = |field: &Field| {
            let mut ends = changes.iter().filter_map(|it| it.path.strip_prefix(&field.path));
            ends.any(|end| end.is_empty() || end.starts_with(['.', '[']))
        };
        if self.fields.iter().any(is_changing) {
            self.fields.retain(is_changing);
        }
    }

    /// The first fields, each with the name and text that `word` gives it. Items of one array stay
    /// together.
    fn listed(&self, count: usize, word: &dyn Fn(&Field) -> (String, String)) -> String {
        let (shown, mut parts) = (&self.fields[..count], Vec::new());
        for (at, field) in shown.iter().enumerate() {
            let is_beside = |it: &&Field| field.is_item && it.is_item && it.path == field.path;
            if !shown[..at].iter().any(|it| is_beside(&it)) {
                let (name, mut text) = word(field);
                for item in shown[at + 1..].iter().filter(is_beside) {
                    let comma = if item.text.starts_with(['+', '−']) { "" } else { "," };
                    text = format!("{text}{comma} {}", word(item).1);
                }
                parts.push(if name.is_empty() { text } else { format!("{name}: {text}") });
            }
        }
        let is_cut = count < self.fields.len() && parts.last().is_some_and(|it| !it.ends_with('…'));
        parts.join(", ") + if is_cut { "…" } else { "" }
    }

    /// The shortest end of a field's path that no other path has.
    fn name<'a>(&self, field: &'a Field) -> &'a str {
        let mut ends = field.path.rmatch_indices('.').map(|(at, _)| &field.path[at + 1..]);
        let is_own =
            |end: &&str| self.paths.iter().all(|it| *it == field.path || !it.ends_with(end));
        ends.find(is_own).unwrap_or(&field.path)
    }

    /// The name and text of a field in at most so many characters each.
    fn abbreviated(&self, field: &Field, [name, text]: [usize; 2]) -> (String, String) {
        let paths: Vec<&str> = self.paths.iter().map(String::as_str).collect();
        let names: Vec<&str> =
            paths.iter().map(|it| &it[it.rfind('.').map_or(0, |at| at + 1)..]).collect();
        let own = self.name(field);
        let name = match name {
            0 => String::new(),
            _ => shortest(
                own,
                if own.contains('.') { &paths } else { &names },
                &within_characters(name),
            ),
        };
        let before: Vec<&str> = field.before.iter().map(String::as_str).collect();
        (name, shortest(&field.text, &before, &within_characters(text)))
    }

    /// The whole document if it fits, or else a marked excerpt with as many fields as fit.
    pub fn fitted(&self, fits: &dyn Fn(&str) -> bool) -> String {
        let document = self.document.as_ref().map(Value::as_str).filter(|it| it.len() <= LONGEST);
        let lines = document
            .map(|it| it.split(char::is_control).map(str::trim).filter(|it| !it.is_empty()));
        let whole = lines.map(|it| it.collect::<Vec<_>>().join(" "));
        let first = |count| self.listed(count, &|it| (it.path.clone(), it.text.clone()));
        let counts = (self.needed..=self.fields.len()).rev();
        let braced = counts.map(|count| format!("{{{}, …}}", first(count).trim_end_matches('…')));
        let marked = |text: &str| format!("…{}", text.trim_start_matches('…'));
        let mut texts = whole.into_iter().chain(braced);
        texts.find(|it| fits(it)).unwrap_or_else(|| marked(&self.needed(&|it| fits(&marked(it)))))
    }

    /// The shortest excerpt in which nothing is abbreviated.
    pub fn brief(&self) -> String {
        format!("…{}", self.listed(self.needed, &|it| (it.path.clone(), it.text.clone())))
    }

    /// The needed fields. They lose their paths, then their names where the values speak for
    /// themselves, then characters. A merge finally names only its siblings: `C + D`.
    fn needed(&self, fits: &dyn Fn(&str) -> bool) -> String {
        const ALL: usize = 200;
        let is_merge = self.sources.len() > 1;
        // The most characters of a name before a word, of a name before a number, and of a text.
        let mut limits = Vec::from([[ALL; 3]]);
        let shorter = |least| (least..=24).rev().filter(|it| *it < 10 || it % 3 == 0);
        if self.needed == 1 {
            limits.extend(shorter(6).map(|text| [ALL, ALL, text]));
        }
        limits.push([0, ALL, ALL]);
        limits.extend(shorter(if is_merge { 5 } else { 4 }).map(|most| [0, most, most.max(6)]));
        let limited = |count, [word, number, text]: [usize; 3]| {
            let name = |field: &Field| if field.speaks() { word } else { number };
            self.listed(count, &|field| self.abbreviated(field, [name(field), text]))
        };
        let texts = limits.into_iter().map(|it| limited(self.needed, it));
        let merge = is_merge.then(|| self.sources.join(" + "));
        let bare = [6, 4].into_iter().map(|text| limited(self.needed, [0, 0, text]));
        texts.chain(merge).chain(bare).find(|it| fits(it)).unwrap_or_else(|| {
            let before: Vec<&str> = self.fields[0].before.iter().map(String::as_str).collect();
            shortest(&self.fields[0].text, &before, fits)
        })
    }
}

#[cfg(test)]
mod tests;
