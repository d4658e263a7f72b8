//! `dynamo explain`: a run as the page tells it, in one line for each step.

mod effects;
mod ends;
mod flags;
mod reading;
mod sentences;
mod story;

use std::collections::BTreeSet;

use dynamo_analysis::overview::shares::automatic_scale;
use dynamo_core::{Endpoint, Key, Strictness, Versioning};
use dynamo_explain::phrases::Names;
use dynamo_explain::review::Review;
use dynamo_sim::trace::idle::idle;
use dynamo_sim::trace::loads::has_workload;
use dynamo_sim::{Command, Finding, Script, Status, english};

use crate::play::judge;
use crate::{Outcome, Source, Verdict, print};
use story::Row;

/// The replicas of more keys than this would crowd the first line.
const MOST_KEYS: usize = 2;

pub fn explain(source: &Source) -> Outcome<Verdict> {
    let script = source.read()?;
    let (mut run, review) = Review::play(script.clone());
    let keys = keys(&script);
    let mut lines: Vec<String> = script.title().map(String::from).into_iter().collect();
    lines.push(cluster(&script, &keys));
    lines.extend(automatic_scale(&script.setup));
    lines.push(String::new());
    let story = story::tell(&mut run, &keys);
    lines.extend(table(&story.rows));
    lines.push(String::new());
    if has_workload(&script) {
        lines.push(review.summary.to_string());
        lines.extend(sentences::totals(&story.background));
    }
    lines.extend(losses(&review));
    lines.push(checks(&review.findings));
    // A title or a key must not break its line, or send commands to the terminal.
    print(
        &lines.iter().map(|line| line.replace(char::is_control, " ") + "\n").collect::<String>(),
    )?;
    for warning in review.warnings.iter().chain(&idle(&script, run.trace(), script.horizon())) {
        note!("warning: {warning}");
    }
    Ok(judge(source, &run, &review.findings))
}

/// The keys of the script's own requests.
fn keys(script: &Script) -> Vec<&Key> {
    let (mut keys, mut seen) = (Vec::new(), BTreeSet::new());
    for line in &script.lines {
        if let Command::Operation(request) = &line.command
            && seen.insert(&request.key)
        {
            keys.push(&request.key);
        }
    }
    keys
}

/// What a reader of the page sees on the ring before the first step.
fn cluster(Script { setup, lines, .. }: &Script, keys: &[&Key]) -> String {
    let (n, r, w) = setup.quorum.into();
    let mode = match setup.strictness {
        Strictness::Sloppy if !setup.config.hinted_handoff => "no hinted handoff".into(),
        mode @ (Strictness::Sloppy | Strictness::Strict) => format!("{mode} quorum"),
        mode => format!("mode={mode}"),
    };
    let versions = match setup.config.versions {
        Versioning::Dotted => "",
        Versioning::Clocks => ", plain vector clocks",
        Versioning::Newest => ", last write wins",
    };
    let can_move = lines.iter().any(|line| matches!(line.command, Command::Membership { .. }));
    let belongs = if can_move { "first belongs" } else { "belongs" };
    let mut text =
        format!("{}, N={n} R={r} W={w}, {mode}{versions}.", english::counted(setup.nodes, "node"));
    if keys.len() <= MOST_KEYS {
        let ring = setup.ring();
        for key in keys {
            let replicas: Vec<Endpoint> =
                ring.preference(key, n).primaries().iter().map(|node| (*node).into()).collect();
            text += &format!(" Key {key} {belongs} on {}.", Names::of_setup(setup).list(&replicas));
        }
    }
    text
}

/// The rows in aligned columns, each below its author's caption.
fn table(rows: &[Row]) -> Vec<String> {
    let time = |row: &Row| format!("{:.3}s", row.moment.time.as_micros() as f64 / 1e6);
    let Some(last) = rows.last() else { return vec!["Nothing happens.".into()] };
    let time_width = time(last).len();
    let name_width = rows.iter().map(|row| row.name.chars().count()).max().unwrap_or_default();
    let mut lines = Vec::new();
    for row in rows {
        let (Row { name, note, .. }, text) = (row, row.sentences.join(" "));
        if !note.is_empty() {
            lines.push(format!("  # {note}"));
        }
        let mark = if row.is_flagged { '!' } else { ' ' };
        lines.push(format!("{mark} {:>time_width$}  {name:name_width$}  {text}", time(row)));
    }
    lines
}

/// What clients have lost, if the protocol is not to blame for it.
fn losses(review: &Review) -> Option<String> {
    let is_allowed = review.findings.iter().all(|finding| finding.status != Status::Violated);
    let lost = match review.summary.lost_writes {
        0 => return None,
        count => english::counted(count, "acknowledged write"),
    };
    is_allowed.then(|| format!("Clients lost {lost}. Dynamo allows that in a run like this one."))
}

/// Names the checks that are not ok, the worst first.
fn checks(findings: &[Finding]) -> String {
    /// After a truncation, all checks are pending.
    const MOST_NAMED: usize = 6;
    if findings.iter().all(|finding| finding.status == Status::Holds) {
        return format!("All {} checks pass.", findings.len());
    }
    let mut groups = Vec::new();
    for status in ["violated", "excused", "counted", "not-yet-due", "ok"] {
        let found = findings.iter().filter(|finding| finding.status.name() == status);
        let names: Vec<&str> = found.map(|finding| finding.check).collect();
        let group = format!("{} {}", names.len(), status.replace('-', " "));
        match names.len() {
            0 if status == "violated" => groups.push("none violated".into()),
            0 => {}
            1..=MOST_NAMED => groups.push(format!("{group} ({})", names.join(", "))),
            _ => groups.push(group),
        }
    }
    format!("Checks: {}. See `dynamo check`.", groups.join(", "))
}
