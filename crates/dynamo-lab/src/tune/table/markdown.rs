//! All three tables as Markdown. The names of data centres contain nothing that needs an escape.

use strum::VariantArray;

use super::{Aspect, Heading, Table, TableCell};
use crate::tune::{Advice, Tuning};

impl Tuning {
    /// The advice with its premises, its tables, its conditions and the `link` that reproduces them.
    pub fn markdown(&self, advice: &Advice, link: &str) -> String {
        let mut blocks = vec![
            format!("**{}.** {} {}", advice.headline, advice.reason, self.required_guarantees()),
            self.premises(),
        ];
        for aspect in Aspect::VARIANTS {
            let table = self.table(advice, *aspect);
            blocks.extend([table.markdown(), table.legend]);
        }
        let list =
            |title: &str, sentences: &[&str]| format!("{title}\n\n- {}", sentences.join("\n- "));
        blocks.push(list("Conditions:", &advice.conditions));
        blocks.push(list("Where the model differs:", &advice.differences));
        blocks.push(format!("Simulated: {} Source: <{link}>", self.description()));
        blocks.join("\n\n") + "\n"
    }
}

impl Table {
    fn markdown(&self) -> String {
        let heading = |heading: &Heading| with_note(&heading.name, &heading.note);
        let cell = |cell: &Option<TableCell>| match cell {
            Some(TableCell { statement, .. }) => with_note(&statement.text, &statement.note),
            None => "not simulated".into(),
        };
        let line =
            |first: String, others: Vec<String>| format!("| {first} | {} |", others.join(" | "));

        let mut lines = vec![
            line(self.title.clone(), self.columns.iter().map(heading).collect()),
            line("---".into(), vec!["---".into(); self.columns.len()]),
        ];
        for row in &self.rows {
            lines.push(line(heading(&row.heading), row.cells.iter().map(cell).collect()));
        }
        lines.join("\n")
    }
}

fn with_note(text: &str, note: &str) -> String {
    if note.is_empty() { text.into() } else { format!("{text} ({note})") }
}
