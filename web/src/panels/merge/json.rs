//! Merges JSON objects field by field. Values are copied as written, so numbers keep their digits.

use std::fmt;

use itertools::Itertools;
use serde::Deserializer;
use serde::de::{MapAccess, Visitor};
use serde_json::value::RawValue;

use super::lists::Lists;

/// Objects that are nested deeper than this are chosen as a whole.
const DEEPEST: usize = 8;

/// The merge of several objects.
#[derive(Debug)]
pub struct FieldMerge {
    root: Part,
    /// The fields on which the objects disagree.
    pub conflicts: Vec<Conflict>,
}

#[derive(Debug)]
enum Part {
    Agreed(String),
    Conflict(usize),
    Object(Vec<(String, Part)>),
}

/// A field on which the objects disagree.
#[derive(Debug, PartialEq)]
pub struct Conflict {
    /// Its name, after the names of the objects around it.
    pub path: String,
    /// What it can become.
    pub options: Vec<Resolution>,
}

/// One way to resolve a conflict.
#[derive(Debug, PartialEq)]
pub enum Resolution {
    /// The value that one of the objects has.
    Value(String),
    /// The union of the arrays that they have.
    Union(String),
    /// No value, as in one of the objects.
    Omit,
}

impl Conflict {
    /// The option that applies without a choice: a field that has only one value is kept.
    pub fn preselected(&self) -> Option<usize> {
        matches!(self.options[..], [_, Resolution::Omit]).then_some(0)
    }
}

impl FieldMerge {
    /// The merge of these values, if all are JSON objects without duplicate names.
    pub fn of(values: &[&str]) -> Option<FieldMerge> {
        let mut conflicts = Vec::new();
        let root = objects(values, &[], &mut conflicts)?;
        Some(FieldMerge { root, conflicts })
    }

    /// The merged text for one chosen option per conflict, or the first unresolved conflict.
    pub fn text(&self, chosen: &[Option<usize>]) -> Result<String, &Conflict> {
        self.write(&self.root, chosen).map(Option::unwrap_or_default)
    }

    fn write(&self, part: &Part, chosen: &[Option<usize>]) -> Result<Option<String>, &Conflict> {
        Ok(match part {
            Part::Agreed(text) => Some(text.clone()),
            Part::Conflict(index) => {
                let conflict = &self.conflicts[*index];
                match &conflict.options[chosen[*index].ok_or(conflict)?] {
                    Resolution::Value(text) | Resolution::Union(text) => Some(text.clone()),
                    Resolution::Omit => None,
                }
            }
            Part::Object(fields) => {
                let mut written = Vec::new();
                for (name, part) in fields {
                    let name = serde_json::to_string(name).unwrap_or_default();
                    written.extend(self.write(part, chosen)?.map(|text| format!("{name}:{text}")));
                }
                Some(format!("{{{}}}", written.join(",")))
            }
        })
    }
}

fn objects(values: &[&str], path: &[&str], conflicts: &mut Vec<Conflict>) -> Option<Part> {
    let all: Vec<_> = values.iter().map(|text| fields(text)).collect::<Option<_>>()?;
    let mut merged: Vec<(String, Part)> = Vec::new();
    for (name, _) in all.iter().flatten() {
        if merged.iter().all(|(other, _)| other != name) {
            let found =
                all.iter().flatten().filter(|it| it.0 == *name).map(|it| it.1).collect_vec();
            let path = [path, &[name.as_str()]].concat();
            merged.push((name.clone(), field(&found, found.len() == all.len(), &path, conflicts)));
        }
    }
    Some(Part::Object(merged))
}

fn field(values: &[&str], is_in_all: bool, path: &[&str], conflicts: &mut Vec<Conflict>) -> Part {
    if is_in_all && values.iter().all_equal() {
        return Part::Agreed(values[0].to_string());
    }
    if is_in_all
        && path.len() < DEEPEST
        && let Some(nested) = objects(values, path, conflicts)
    {
        return nested;
    }
    let distinct = values.iter().enumerate().filter(|(at, it)| !values[..*at].contains(it));
    let mut options = distinct.map(|(_, it)| Resolution::Value(it.to_string())).collect_vec();
    let union =
        Lists::Json.union(values).filter(|it| options.len() > 1 && !values.contains(&&**it));
    options.extend(union.map(Resolution::Union));
    options.extend((!is_in_all).then_some(Resolution::Omit));
    conflicts.push(Conflict { path: path.join("."), options });
    Part::Conflict(conflicts.len() - 1)
}

/// The fields of an object, in their order. A map would reorder them and hide duplicates.
fn fields(text: &str) -> Option<Vec<(String, &str)>> {
    struct InOrder;
    impl<'a> Visitor<'a> for InOrder {
        type Value = Option<Vec<(String, &'a str)>>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("an object")
        }

        fn visit_map<M: MapAccess<'a>>(self, mut map: M) -> Result<Self::Value, M::Error> {
            let mut fields: Vec<(String, &str)> = Vec::new();
            while let Some((name, value)) = map.next_entry::<String, &RawValue>()? {
                if fields.iter().any(|(other, _)| *other == name) {
                    return Ok(None);
                }
                fields.push((name, value.get()));
            }
            Ok(Some(fields))
        }
    }
    let mut parser = serde_json::Deserializer::from_str(text);
    parser.deserialize_map(InOrder).ok()?.filter(|_| parser.end().is_ok())
}

/// Why a text is not JSON.
pub fn syntax_error(text: &str) -> Option<String> {
    serde_json::from_str::<&RawValue>(text).err().map(|error| error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn conflicting_fields_must_be_chosen_and_only_arrays_have_a_union() {
        let merge = FieldMerge::of(&[r#"{"a":1,"b":[1,2]}"#, r#"{"a":2,"b":[1,3]}"#]).unwrap();
        let options = merge.conflicts.iter().map(|it| (it.options.len(), it.preselected()));
        assert_eq!(options.collect_vec(), [(2, None), (3, None)]);
        assert_eq!(merge.text(&[Some(0), None]).unwrap_err().path, "b");
        assert_eq!(merge.text(&[Some(1), Some(2)]).unwrap(), r#"{"a":2,"b":[1,2,3]}"#);
    }

    #[test]
    fn nested_objects_keep_order_digits_and_escapes() {
        let one = r#"{"z":12345678901234567890123, "q\"":{"x":1.50,"s":"a,\u00e9"}}"#;
        let other = r#" {"q\"":{"x":1.50,"y":null},"z":12345678901234567890123}"#;
        let merge = FieldMerge::of(&[one, other]).unwrap();
        let defaults = merge.conflicts.iter().map(Conflict::preselected).collect_vec();
        let all = r#"{"z":12345678901234567890123,"q\"":{"x":1.50,"s":"a,\u00e9","y":null}}"#;
        assert_eq!(merge.text(&defaults).unwrap(), all);
        assert!(merge.text(&[Some(1), Some(1)]).unwrap().ends_with(r#"{"x":1.50}}"#));
    }

    #[test]
    fn anything_but_a_plain_object_is_not_merged_by_field() {
        for other in ["[1]", "milk", "", r#"{"a":1} x"#, r#"{"a":1,"a":2}"#, r#"{"a":"#] {
            assert!(FieldMerge::of(&[r#"{"a":1}"#, other]).is_none(), "{other}");
        }
    }

    #[test]
    fn deep_nesting_is_chosen_as_a_whole() {
        let deep = |leaf| format!("{}{leaf}{}", r#"{"":"#.repeat(800), "}".repeat(800));
        let merge = FieldMerge::of(&[&deep(1), &deep(2)]).unwrap();
        assert_eq!(merge.text(&[Some(1)]).unwrap(), deep(2));
    }
}
