//! `dynamo explain`: a run as the page tells it, in one line for each step.

use dynamo_explain::narrative;
use dynamo_explain::narrative::{NarrativeRow, summary};
use dynamo_explain::phrases::shares::automatic_scale;
use dynamo_explain::review::Review;
use dynamo_sim::trace::idle::idle;
use dynamo_sim::trace::loads::has_workload;

use crate::play::judge;
use crate::{Outcome, Source, Verdict, print};

pub fn explain(source: &Source) -> Outcome<Verdict> {
    let script = source.read()?;
    let (mut run, review) = Review::play(script.clone());
    let mut lines: Vec<String> = script.title().map(String::from).into_iter().collect();
    lines.push(summary::cluster(&script));
    lines.extend(automatic_scale(&script.setup));
    lines.push(String::new());
    let narrative = narrative::tell(&mut run);
    lines.extend(table(&narrative.rows));
    lines.push(String::new());
    if has_workload(&script) {
        lines.push(review.summary.to_string());
        lines.extend(narrative.background);
    }
    lines.extend(summary::losses(review.summary.lost_writes, &review.findings));
    lines.push(summary::checks(&review.findings));
    // A title or a key must not break its line, or send commands to the terminal.
    print(
        &lines.iter().map(|line| line.replace(char::is_control, " ") + "\n").collect::<String>(),
    )?;
    for warning in review.warnings.iter().chain(&idle(&script, run.trace(), script.horizon())) {
        note!("warning: {warning}");
    }
    Ok(judge(source, &run, &review.findings))
}

/// The rows in aligned columns, each below its author's caption.
fn table(rows: &[NarrativeRow]) -> Vec<String> {
    let time = |row: &NarrativeRow| format!("{:.3}s", row.moment.time.as_micros() as f64 / 1e6);
    let Some(last) = rows.last() else { return vec!["Nothing happens.".into()] };
    let time_width = time(last).len();
    let name_width = rows.iter().map(|row| row.name.chars().count()).max().unwrap_or_default();
    let mut lines = Vec::new();
    for row in rows {
        let (NarrativeRow { name, note, .. }, text) = (row, row.sentences.join(" "));
        if !note.is_empty() {
            lines.push(format!("  # {note}"));
        }
        let mark = if row.is_flagged { '!' } else { ' ' };
        lines.push(format!("{mark} {:>time_width$}  {name:name_width$}  {text}", time(row)));
    }
    lines
}
