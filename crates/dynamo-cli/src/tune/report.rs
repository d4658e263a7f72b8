//! The advice as text.

use std::iter::once;

use dynamo_lab::tune::{Advice, Aspect, Figure, Figures, Table, TuneInput, Tuning};
use strum::VariantArray;

/// The conclusion, each configuration with its weaknesses, and the conditions.
pub fn choice(advice: &Advice) -> String {
    let mut text = format!("{}. {}\n", advice.headline, advice.reason);
    for pick in advice.columns() {
        let mut name = pick.configuration.to_string();
        if name != pick.name {
            name = format!("{} ({name})", pick.name);
        }
        text += &format!("\n{}: {name}\n  {}\n  {}\n", pick.role.title(), pick.terms, pick.latency);
        for (weakness, breaks_a_requirement) in &pick.weaknesses {
            text += &format!("  {} {weakness}\n", if *breaks_a_requirement { '✕' } else { '-' });
        }
    }
    let conditions = advice.conditions.iter().map(|it| format!("Condition: {it}\n"));
    if !advice.conditions.is_empty() {
        text.extend(once("\n".into()).chain(conditions));
    }
    text
}

/// The full report: the choice, the tables, the model, and all configurations if they are asked for.
pub fn text(tuning: &Tuning, advice: &Advice, has_all: bool) -> String {
    let inputs = tuning.inputs();
    let mut text = format!("{}\n{}\n\n", choice(advice), tuning.premises());
    for aspect in Aspect::VARIANTS {
        text += &table(&tuning.table(advice, *aspect));
    }
    if has_all {
        text += &format!("{}Ranges are 95% confidence intervals.\n\n", all(tuning));
    }
    text += &format!("Simulated: {}\n", tuning.description());
    for difference in &advice.differences {
        text += &format!("Model: {difference}\n");
    }
    if inputs.text(TuneInput::MeasuredAt).is_empty() {
        text += "If --p50 and --p99 are latencies of whole reads, add --measured-at N/R/W.\n";
    }
    if tuning.runs() < tuning.runs_needed() {
        text += &format!("For enough samples, add --runs {}.\n", tuning.runs_needed());
    }
    if !has_all {
        text += "For all configurations, add --all.\n";
    }
    text + &format!("On the page: #{}\n", inputs.fragment())
}

/// Each row of a table has a second line for its notes, unless it has none.
fn table(table: &Table) -> String {
    let mut lines = Vec::new();
    let mut add_row = |entries: Vec<(&str, &str)>| {
        let (texts, notes): (Vec<String>, Vec<String>) =
            entries.into_iter().map(|(text, note)| (text.into(), format!("  {note}"))).unzip();
        lines.push(texts);
        if notes.iter().any(|note| !note.trim().is_empty()) {
            lines.push(notes);
        }
    };
    let headings = table.columns.iter().map(|column| (&*column.name, &*column.note));
    add_row(once((&*table.title, "")).chain(headings).collect());
    for row in &table.rows {
        let cells = row.cells.iter().map(|cell| match cell {
            Some(cell) => (&*cell.statement.text, &*cell.statement.note),
            None => ("", ""),
        });
        add_row(once((&*row.heading.name, &*row.heading.note)).chain(cells).collect());
    }
    format!("{}{}\n\n", aligned(&lines), table.legend)
}

fn all(tuning: &Tuning) -> String {
    let percentile = tuning.inputs().text(TuneInput::Percentile);
    let (read, write) = (format!("read p{percentile}"), format!("write p{percentile}"));
    let header =
        ["n", "r", "w", "mode", &read, &write, "failed", "stale", "lost per run", "verdict"];
    let mut lines = vec![header.map(String::from).to_vec()];
    let cells = |figures: &Figures| -> [String; 5] {
        figures.shown().map(|Figure { value, text, uncertainty, .. }| match value {
            _ if uncertainty.is_empty() => text.clone(),
            Some(0.0) => format!("{text} {uncertainty}"),
            _ => format!("{text} ({uncertainty})"),
        })
    };
    for row in tuning.rows() {
        let it = row.configuration;
        let name = [it.n.to_string(), it.r.to_string(), it.w.to_string(), it.mode.to_string()];
        lines.push(name.into_iter().chain(cells(&row.trial.figures)).chain([row.remark]).collect());
        for (name, figures) in &row.trial.sides {
            let start = ["", "", "", &format!("  {}", name.to_lowercase())].map(String::from);
            lines.push(start.into_iter().chain(cells(figures)).collect());
        }
    }
    aligned(&lines)
}

fn aligned(lines: &[Vec<String>]) -> String {
    let width = |column: usize| {
        lines.iter().filter_map(|line| line.get(column)).map(|it| it.chars().count()).max()
    };
    let widths: Vec<usize> = (0..).map_while(width).collect();
    let line = |line: &Vec<String>| {
        let cells = line.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}  "));
        cells.collect::<String>().trim_end().to_owned() + "\n"
    };
    lines.iter().map(line).collect()
}
