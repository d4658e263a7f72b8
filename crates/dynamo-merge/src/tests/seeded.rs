//! Generated lists, tables and amounts. Each test edits a model, and compares the merged text with
//! the model after all edits.

use super::*;

const CASES: u64 = 300;

struct Dice {
    seed: u64,
    count: usize,
}

impl Dice {
    fn below(&mut self, end: usize) -> usize {
        self.count += 1;
        random(self.seed, "places", &self.count, end as u64) as usize
    }

    fn pick<'a>(&mut self, options: &[&'a str]) -> &'a str {
        options[self.below(options.len())]
    }

    /// A word that no earlier call has returned.
    fn name(&mut self) -> String {
        format!("{}{}x", self.pick(&["tea", "jam", "Zoë", "oil"]), self.count)
    }

    fn amount(&mut self) -> String {
        let number = self.pick(&["2", "0.5", "0,5", "12,75", "1,000", "1,000.5", "1.000,5"]);
        match self.below(4) {
            0 => format!("{} {number} l", self.name()),
            1 => format!("{number} kg {}", self.name()),
            2 => format!("{} €{number}", self.name()),
            _ => self.name(),
        }
    }

    /// Few distinct values, so that the fields of a line repeat.
    fn field(&mut self) -> String {
        self.pick(&["", "1", "36", "180", "0.5", "yes", "no", "New York"]).into()
    }
}

fn all_dice() -> impl Iterator<Item = Dice> {
    dynamo_seeds::seeds(CASES).map(|seed| Dice { seed, count: 0 })
}

/// A part of the ancestor, and what one sibling made of it.
struct Slot<T> {
    old: T,
    new: T,
    editor: usize,
}

impl<T> Slot<T> {
    /// The part in the version that has the edits of these siblings.
    fn after(&self, editors: &[usize]) -> &T {
        if editors.contains(&self.editor) { &self.new } else { &self.old }
    }
}

/// Asserts that Three-way gives the text with the edits of all siblings, and warns of nothing.
fn assert_merges(siblings: usize, text: &dyn Fn(&[usize]) -> String) {
    assert_merges_by(&by(ThreeWay), siblings, text);
}

fn assert_merges_by(draft: &Draft, siblings: usize, text: &dyn Fn(&[usize]) -> String) {
    let editors = (1..=siblings).collect_vec();
    let mut versions = vec![version(0, Some(&text(&[])), &[])];
    versions.extend(editors.iter().map(|it| version(*it, Some(&text(&[*it])), &[0])));
    let table = compare(&versions, &editors, draft);
    assert_eq!(table.text(draft).ok(), Some(Some(text(&editors))), "{versions:#?}");
    assert_eq!(warnings(&table, draft), [""; 0], "{versions:#?}");
}

/// Items that are kept, replaced, or removed or added beside one that is kept.
fn edited_list(
    dice: &mut Dice,
    siblings: usize,
    item: fn(&mut Dice) -> String,
) -> Vec<Slot<Vec<String>>> {
    let mut slots = Vec::new();
    for _ in 0..2 + dice.below(6) {
        let old = item(dice);
        let editor = 1 + dice.below(siblings);
        let (old, new) = match dice.below(6) {
            0 => (vec![old.clone()], vec![old]),
            // The neighbours keep this edit from looking like part of a replacement.
            kind @ (1 | 2) => {
                let next = item(dice);
                let long = vec![old.clone(), item(dice), next.clone()];
                if kind == 1 { (long, vec![old, next]) } else { (vec![old, next], long) }
            }
            _ => (vec![old], vec![item(dice)]),
        };
        slots.push(Slot { old, new, editor });
    }
    slots
}

#[test]
fn lists_keep_each_item_in_its_place() {
    for mut dice in all_dice() {
        let siblings = 2 + dice.below(2);
        let slots = edited_list(&mut dice, siblings, Dice::name);
        let separator = dice.pick(&[", ", "、"]);
        assert_merges(siblings, &|editors| {
            slots.iter().flat_map(|slot| slot.after(editors)).join(separator)
        });
    }
}

#[test]
fn amounts_stay_whole() {
    for mut dice in all_dice() {
        let slots = edited_list(&mut dice, 2, Dice::amount);
        assert_merges(2, &|editors| slots.iter().flat_map(|slot| slot.after(editors)).join(", "));
    }
}

#[test]
fn tables_keep_each_field_in_its_line_and_column() {
    for mut dice in all_dice() {
        let siblings = 2 + dice.below(2);
        let width = 1 + dice.below(4);
        let height = 1 + dice.below(6);
        let mut lines = Vec::new();
        for at in 0..height {
            let mut editor = || 1 + dice.below(siblings);
            let editors = (0..=width).map(|_| editor()).collect_vec();
            // Two lines that are added side by side could come in either order.
            let kind = if at % 2 == 0 { 2 } else { dice.below(4) };
            let exists = Slot { old: kind != 0, new: kind != 1, editor: editors[width] };
            let fields = editors[..width].iter().map(|&editor| {
                let old = dice.field();
                let new = if kind < 2 { old.clone() } else { dice.field() };
                Slot { old, new, editor }
            });
            let fields = fields.collect_vec();
            lines.push((exists, dice.name(), fields));
        }
        // In a single line, a text that recurs in another column by chance looks like a moved item.
        let draft = match height {
            1 => by(ThreeWay).matching("", plain::FIELDS),
            _ => by(ThreeWay),
        };
        assert_merges_by(&draft, siblings, &|editors| {
            let kept = lines.iter().filter(|(exists, ..)| *exists.after(editors));
            let mut written = kept.map(|(_, name, fields)| {
                format!("{name},{}", fields.iter().map(|field| field.after(editors)).join(","))
            });
            written.join("\n")
        });
    }
}
