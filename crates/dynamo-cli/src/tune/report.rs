//! The advice as text.

use std::iter::once;

use dynamo_lab::tune::{Advice, CellOutcome, Figure, Figures, TuneInput, Tuning};

/// The conclusion, each configuration with its weaknesses, and the conditions.
pub fn choice(advice: &Advice) -> String {
    let mut text = format!("{}. {}\n", advice.headline, advice.reason);
    for pick in advice.columns() {
        let (title, configuration) = (pick.role.title(), pick.configuration);
        text += &format!("\n{title}: {configuration}\n  {}\n  {}\n", pick.terms, pick.latency);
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

/// The full report: the choice, the grid, the model, and all configurations if they are asked for.
pub fn text(tuning: &Tuning, advice: &Advice, has_all: bool) -> String {
    let inputs = tuning.inputs();
    let mut text = format!("{}\n{}\n", choice(advice), grid(advice));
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
    if tuning.runs < tuning.runs_needed() {
        text += &format!("For enough samples, add --runs {}.\n", tuning.runs_needed());
    }
    if !has_all {
        text += "For all configurations, add --all.\n";
    }
    text + &format!("On the page: #{}\n", inputs.fragment())
}

fn grid(advice: &Advice) -> String {
    let names = advice.columns().map(|it| it.configuration.to_string());
    let mut lines = vec![once(String::new()).chain(names).collect()];
    for (index, failure) in advice.failures.iter().enumerate() {
        let mut harms = vec![failure.to_string()];
        let mut latencies = vec![String::new()];
        for pick in advice.columns() {
            let outcome = pick.outcomes[index].as_ref();
            harms.push(outcome.map(harms_text).unwrap_or_default());
            latencies.push(outcome.map(|it| it.latency.clone()).unwrap_or_default());
        }
        lines.push(harms);
        if latencies.iter().any(|it| !it.is_empty()) {
            lines.push(latencies);
        }
    }
    let note = advice.grid_note.map(|note| format!("{note}\n"));
    aligned(&lines) + &note.unwrap_or_default()
}

fn harms_text(outcome: &CellOutcome) -> String {
    match &*outcome.detail {
        "" => outcome.text.clone(),
        detail => format!("{}, {detail}", outcome.text),
    }
}

fn all(tuning: &Tuning) -> String {
    let percentile = tuning.inputs().text(TuneInput::Percentile);
    let (read, write) = (format!("read p{percentile}"), format!("write p{percentile}"));
    let header = ["n", "r", "w", "mode", &read, &write, "failed", "stale", "lost", "verdict"];
    let mut lines = vec![header.map(String::from).to_vec()];
    let cells = |figures: &Figures| {
        figures.columns.clone().map(|Figure { value, text, uncertainty, .. }| match value {
            _ if uncertainty.is_empty() => text,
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
