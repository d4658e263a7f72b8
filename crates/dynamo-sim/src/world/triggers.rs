//! The `when` lines that have not matched yet.
//!
//! They are sorted by event and fields, so a fact is compared only with the lines that agree with it
//! so far. Thousands of lines that never match therefore cost almost nothing.

use std::cmp::Ordering;

use dynamo_core::{Endpoint, Fact, Shared};

use crate::script::{Command, Pattern, fields};

/// A line's index in the script, and its content. Checkpoints share the content.
pub(super) type Conditional = (u32, Shared<(Pattern, Command)>);

// Invariant: the fields of each pattern are sorted and distinct.
#[derive(Clone, Debug, Default)]
pub(super) struct Triggers(Vec<Conditional>);

impl Triggers {
    pub(super) fn add(&mut self, index: u32, mut pattern: Pattern, command: Command) {
        pattern.fields.sort_unstable();
        pattern.fields.dedup();
        let key = (&pattern.fact, &pattern.fields);
        let place = self.0.partition_point(|(_, line)| (&line.0.fact, &line.0.fields) <= key);
        self.0.insert(place, (index, Shared::new((pattern, command))));
    }

    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    pub(super) fn indexes_mut(&mut self) -> impl Iterator<Item = &mut u32> {
        self.0.iter_mut().map(|(index, _)| index)
    }

    /// Removes the lines that match a fact, and returns them in the order of the script.
    pub(super) fn take(&mut self, by: Endpoint, fact: &Fact) -> Vec<Conditional> {
        let (mut taken, mut known) = (Vec::<Conditional>::new(), None);
        while !self.0.is_empty() {
            let (start, lines) = narrow(&self.0, &|pattern| pattern.fact.as_str().cmp(fact.name()));
            if lines.is_empty() {
                break;
            }
            let fields = known.get_or_insert_with(|| fields(by, fact));
            let Some(offset) = find(lines, 0, fields) else { break };
            taken.push(self.0.remove(start + offset));
        }
        taken.sort_unstable_by_key(|(index, _)| *index);
        taken
    }
}

/// The position of a line that matches, among lines whose first `depth` fields are equal and match.
fn find(lines: &[Conditional], depth: usize, fields: &[(&str, String)]) -> Option<usize> {
    if lines.first()?.1.0.fields.len() == depth {
        return Some(0);
    }
    fields.iter().find_map(|(name, value)| {
        let (start, lines) = narrow(lines, &|pattern| {
            let field = &pattern.fields[depth];
            (field.0.as_str(), &field.1).cmp(&(name, value))
        });
        Some(start + find(lines, depth + 1, fields)?)
    })
}

/// The lines that compare as equal, and where they start.
fn narrow<'a>(
    lines: &'a [Conditional],
    compare: &dyn Fn(&Pattern) -> Ordering,
) -> (usize, &'a [Conditional]) {
    let [start, end] = [Ordering::Equal, Ordering::Greater]
        .map(|bound| lines.partition_point(|(_, line)| compare(&line.0) < bound));
    (start, &lines[start..end])
}

#[cfg(test)]
mod tests {

    use dynamo_core::{Duration, Key, NodeId};
    use proptest::prelude::*;
    use proptest::sample::select;

    use super::*;

    fn pattern() -> impl Strategy<Value = Pattern> {
        let field = select(
            &[("by", "n1"), ("by", "n2"), ("for", "n1"), ("for", "n2"), ("key", "a"), ("to", "n1")]
                [..],
        );
        let field = field.prop_map(|(name, value)| (name.to_string(), value.to_string()));
        let fact = select(&["hint-kept", "hint-grew", "emptied", "no-room"][..]);
        (fact, prop::collection::vec(field, 0..5)).prop_map(|(fact, fields)| Pattern {
            fact: fact.to_string(),
            fields,
            after: Duration::ZERO,
        })
    }

    proptest! {
        #[test]
        fn the_index_finds_the_same_lines_as_comparing_each(
            patterns in prop::collection::vec(pattern(), 0..40),
            events in prop::collection::vec((1..3u16, 1..3u16, "[ab]", 0..3), 0..12),
        ) {
            let mut waiting: Vec<(u32, Pattern)> = (0..).zip(patterns).collect();
            let mut triggers = Triggers::default();
            for (index, pattern) in &waiting {
                triggers.add(*index, pattern.clone(), Command::Heal);
            }
            for (by, owner, key, kind) in events {
                let (by, owner, key) = (NodeId(by).into(), NodeId(owner), Key::new(key).unwrap());
                let fact = match kind {
                    0 => Fact::HintKept { owner, key },
                    1 => Fact::HintUpdated { owner, key },
                    _ => Fact::Decommissioned,
                };
                let expected = waiting.extract_if(.., |(_, pattern)| pattern.matches(by, &fact));
                let expected: Vec<u32> = expected.map(|(index, _)| index).collect();
                let taken: Vec<u32> = triggers.take(by, &fact).iter().map(|line| line.0).collect();
                prop_assert_eq!(taken, expected);
            }
        }
    }
}
