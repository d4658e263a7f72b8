//! Values that are lists: their union, and what a merge of them loses or brings back.

use dynamo_core::collections::Set;
use serde_json::value::RawValue;

/// An item of a comma-separated list has at most this many words. More are probably prose.
const MOST_WORDS: usize = 4;

/// A notation for lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lists {
    /// JSON arrays.
    Json,
    /// Short names with commas between them: `milk, brown eggs`.
    Commas,
}

/// What a merge loses and what it brings back.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Effects {
    /// Items that a sibling has and the merge drops.
    pub loses: Vec<String>,
    /// Items that a sibling had removed and the merge brings back.
    pub revives: Vec<String>,
}

/// A sibling, and the values that its writer had seen and replaced.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Branch {
    /// The value.
    pub value: String,
    /// The values that it replaced.
    pub replaced: Vec<String>,
}

impl Lists {
    /// The notation in which all these values are lists, if there is one.
    pub fn of(values: &[&str]) -> Option<Lists> {
        let fits = |lists: Lists| values.iter().all(|value| lists.items(value).is_some());
        match values {
            [] => None,
            _ if fits(Lists::Json) => Some(Lists::Json),
            _ => fits(Lists::Commas).then_some(Lists::Commas),
        }
    }

    /// Whether all these lists have an item in common, as those that grew from one list do.
    pub fn overlap(self, values: &[&str]) -> bool {
        let lists: Vec<_> = values.iter().filter_map(|value| self.items(value)).collect();
        let is_common = |item: &&str| lists.iter().all(|list| list.contains(item));
        lists.iter().any(|list| list.len() > 1 && list.iter().any(is_common))
    }

    fn items(self, value: &str) -> Option<Vec<&str>> {
        if self == Lists::Json {
            let items: Vec<&RawValue> = serde_json::from_str(value).ok()?;
            return Some(items.into_iter().map(RawValue::get).collect());
        }
        let items: Vec<&str> =
            value.split(',').map(str::trim).filter(|it| !it.is_empty()).collect();
        let is_syntax = |c: char| c.is_control() || "{}[]()<>\"=:;.!?".contains(c);
        let has_number =
            value.as_bytes().windows(3).any(|it| matches!(it, [b'0'..=b'9', b',', b'0'..=b'9']));
        let are_short = items.iter().all(|item| item.split_whitespace().count() <= MOST_WORDS);
        (are_short && !has_number && !value.contains(is_syntax)).then_some(items)
    }

    /// All items in the order in which they appear, each as often as in the list that has it most.
    pub fn union(self, values: &[&str]) -> Option<String> {
        let mut union = Vec::new();
        for value in values {
            let mut unmatched = union.clone();
            for item in self.items(value)? {
                match unmatched.iter().position(|other| *other == item) {
                    Some(at) => _ = unmatched.swap_remove(at),
                    None => union.push(item),
                }
            }
        }
        Some(if self == Lists::Json { format!("[{}]", union.join(",")) } else { union.join(", ") })
    }

    /// What a merge of these siblings loses and brings back; nothing if the merge is not a list.
    pub fn effects(self, merge: &str, branches: &[Branch]) -> Effects {
        let Some(merged) = self.items(merge) else { return Effects::default() };
        let (mut written, mut removed) = (Set::new(), Set::new());
        for Branch { value, replaced } in branches {
            let kept = self.items(value).unwrap_or_default();
            let old = replaced.iter().filter_map(|old| self.items(old)).flatten();
            removed.extend(old.filter(|it| !kept.contains(it)));
            written.extend(kept);
        }
        // Leaving out an item that one side removed on purpose loses nothing.
        written.retain(|it| !merged.contains(it) && !removed.contains(it));
        removed.retain(|it| merged.contains(it));
        let [loses, revives] =
            [written, removed].map(|it| it.into_iter().map(String::from).collect());
        Effects { loses, revives }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn values(texts: &[&str]) -> Vec<String> {
        texts.iter().map(|text| text.to_string()).collect()
    }

    fn branch(value: &str, replaced: &[&str]) -> Branch {
        Branch { value: value.to_string(), replaced: values(replaced) }
    }

    #[test]
    fn a_union_keeps_every_item_once_in_the_order_met() {
        assert_eq!(union(&["milk, eggs", "bread,milk", " "]).unwrap(), "milk, eggs, bread");
    }

    #[test]
    fn single_items_can_be_united_but_do_not_overlap() {
        assert_eq!(union(&["tea", "coffee"]).unwrap(), "tea, coffee");
        assert!(!Lists::Commas.overlap(&["tea", "coffee"]));
        assert!(!Lists::Commas.overlap(&["Smith, Anna", "Jones, Ben"]));
        assert!(Lists::Commas.overlap(&["milk", "milk, eggs"]));
    }

    fn union(values: &[&str]) -> Option<String> {
        Lists::of(values)?.union(values)
    }

    #[test]
    fn a_union_of_arrays_keeps_items_whole_and_keeps_repetitions() {
        let arrays = [r#"[1, 1, "a,b"]"#, r#"[{"x":[1,2]}, 1]"#];
        assert_eq!(union(&arrays).unwrap(), r#"[1,1,"a,b",{"x":[1,2]}]"#);
    }

    #[test]
    fn only_lists_have_a_union() {
        for values in [
            [r#"{"a":1,"b":[1,2]}"#, r#"{"a":2,"b":[1,3]}"#],
            ["1,000", "2,000"],
            ["[1,2]", "milk, eggs"],
            ["Hello, world!", "Hello, you."],
            ["a=1,b=2", "a=2,b=2"],
            ["f(a, b)", "f(a, c)"],
        ] {
            assert_eq!(union(&values), None, "{values:?}");
        }
    }

    #[test]
    fn last_write_wins_loses_what_the_other_side_added() {
        let branches = [branch("milk, eggs", &["milk"]), branch("milk, bread", &["milk"])];
        let effects = Lists::Commas.effects("milk, bread", &branches);
        assert_eq!(effects, Effects { loses: values(&["eggs"]), revives: vec![] });
    }

    #[test]
    fn a_union_brings_the_deleted_item_back() {
        let branches =
            [branch("milk", &["milk, eggs"]), branch("milk, eggs, bread", &["milk, eggs"])];
        let effects = Lists::Commas.effects("milk, eggs, bread", &branches);
        assert_eq!(effects, Effects { loses: vec![], revives: values(&["eggs"]) });
    }

    #[test]
    fn who_never_saw_an_item_has_not_removed_it() {
        let branches = [branch("milk, eggs", &["milk"]), branch("bread", &[])];
        let lost = Lists::Commas.effects("bread", &branches);
        assert_eq!(lost, Effects { loses: values(&["eggs", "milk"]), revives: vec![] });
        assert_eq!(Lists::Commas.effects("milk, eggs, bread", &branches), Effects::default());
    }
}
