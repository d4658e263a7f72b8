//! `dynamo run` and `dynamo check`.

use std::collections::BTreeMap;
use std::fmt;

use dynamo_check::expectations::unmet;
use dynamo_check::summary::Summary;
use dynamo_explain::review::{Review, write_report};
use dynamo_lab::measure::Measure;
use dynamo_lab::rejection::Rejection;
use dynamo_lab::result::CellResult;
use dynamo_sim::sliced::at_once;
use dynamo_sim::trace::idle::idle;
use dynamo_sim::transcript::{DotNames, each_row, row};
use dynamo_sim::{Finding, Moment, Run, Status, TraceEvent};
use serde_json::{Value, json};

use crate::table::latencies;
use crate::{Outcome, RunArguments, Source, Verdict, print, unapplied};

pub fn run(arguments: &RunArguments) -> Outcome<Verdict> {
    let (run, review) = Review::play(arguments.source.read()?);
    if arguments.json {
        print_json(&run, &review)?;
    } else {
        print(&fmt::from_fn(|text| {
            let timeouts = review.timeouts.as_deref();
            at_once(async |slicer| {
                write_report(&run, &review.findings, timeouts, text, slicer).await
            })
        }))?;
    }
    // Within a long transcript, they are easy to miss.
    warn_about_rejected_lines(&run);
    Ok(judge(&arguments.source, &run, &review.findings))
}

fn print_json(run: &Run, review: &Review) -> Outcome<()> {
    // The events are printed one by one, because together they can be larger than the memory.
    let events = fmt::from_fn(|text| {
        each_row(run.trace(), run.script().horizon()).enumerate().try_for_each(|(index, row)| {
            let event = json!({
                "micros": row.moment.time.as_micros(),
                "who": row.who,
                "what": row.what,
                "note": row.note,
            });
            write!(text, "{}{event}", if index > 0 { "," } else { "" })
        })
    });
    let others = with_review(run, review, json!({ "run": run.script().to_string() }));
    print(&format_args!("{{\"events\":[{events}],{}", &others[1..]))
}

pub fn check(arguments: &RunArguments) -> Outcome<Verdict> {
    let (run, mut review) = Review::play(arguments.source.read()?);
    review.warnings.extend(rejected_lines(&run, |_| true));
    review.warnings.extend(idle(run.script(), run.trace(), run.script().horizon()));
    if arguments.json {
        let measured = CellResult::of_run(run.script()).measures;
        let measured = serde_json::to_value(measured).map_err(|error| error.to_string())?;
        print(&with_review(&run, &review, json!({ "measures": measured })))?;
    } else {
        print(&review.findings.iter().map(|finding| format!("{finding}\n")).collect::<String>())?;
        let (measured, summary) = (CellResult::of_run(run.script()), review.summary);
        print(&latencies(&measured))?;
        print(&in_flight(&measured, &summary))?;
        review.warnings.iter().try_for_each(|warning| print(&format!("{warning}\n")))?;
        review.discards.iter().try_for_each(|discard| print(&format!("{discard}\n")))?;
        print(&format!("{summary}\n"))?;
    }
    Ok(judge(&arguments.source, &run, &review.findings))
}

/// Lines that lack their node or zone are left to [`report_missing_targets`].
pub fn warn_about_rejected_lines(run: &Run) {
    for rejected in rejected_lines(run, |it| !it.lacks_target()) {
        note!("warning: {rejected}");
    }
}

/// Names the lines whose node or zone did not exist, and returns whether there are any.
pub fn report_missing_targets(source: &Source, run: &Run) -> bool {
    let lines = rejected_lines(run, Rejection::lacks_target);
    for line in &lines {
        note!("{}: {line} Correct the line, or the setup.", source.name());
    }
    !lines.is_empty()
}

/// Each line with a rejection that `is_wanted` accepts, and the reason that the transcript gives.
fn rejected_lines(run: &Run, is_wanted: fn(&Rejection) -> bool) -> Vec<String> {
    let (script, trace) = (run.script(), run.trace());
    let end = trace.count_until(Moment::end_of(script.horizon()));
    let (mut names, mut rejected) = (DotNames::default(), BTreeMap::new());
    // Looking up a record unpacks its segment, and all segments together can take gigabytes.
    let mut lookup = trace.clone();
    trace.show(0, end, |id, record| {
        // Disk results would need a lookup. They only name versions, which no rejection mentions.
        if !matches!(record.event, TraceEvent::DiskCompleted { .. }) {
            names.see(&lookup, record);
        }
        if let TraceEvent::CommandRefused { line, ref why, .. } = record.event
            && is_wanted(&Rejection { line: line as usize, why: why.clone() })
        {
            rejected.entry(line).or_insert_with(|| {
                let line = script.setup.quote_line(script.lines.get(line as usize)?);
                lookup.tidy();
                Some(format!("“{line}” was {}.", row(&lookup, &names, id)?.note))
            });
        }
    });
    rejected.into_values().flatten().collect()
}

/// Latencies include the requests that end after the run, so that the slowest are not left out.
fn in_flight(measured: &CellResult, summary: &Summary) -> String {
    let all = measured.failed(Measure::Get).1 + measured.failed(Measure::Put).1;
    match all.saturating_sub(summary.requests as u64) {
        0 => String::new(),
        open => format!("in flight at the end: {open} of these, which the summary leaves out\n"),
    }
}

/// Adds whether the run holds, every finding and the summary.
fn with_review(run: &Run, review: &Review, mut object: Value) -> String {
    let Review { findings: found, summary, warnings, .. } = review;
    let each = found.iter().map(|finding| {
        json!({
            "check": finding.check,
            "status": finding.status.name(),
            "text": finding.to_string(),
        })
    });
    object["findings"] = each.collect();
    object["summary"] = json!({
        "requests": summary.requests,
        "failed_requests": summary.failed_requests,
        "stale_reads": summary.stale_reads,
        "lost_writes": summary.lost_writes,
        "resurrected_values": summary.resurrected_values,
        "discarded_writes": summary.discarded_writes,
        "text": summary.to_string(),
    });
    object["warnings"] = warnings.clone().into();
    let is_complete = run.truncation().is_none() && !fails_for_missing_target(run, found);
    object["holds"] = (is_complete && complaint(run, found).is_none()).into();
    if let Some(truncation) = run.truncation() {
        object["truncated"] = json!({
            "micros": truncation.at.as_micros(),
            "limit": truncation.limit.name(),
            "text": truncation.to_string(),
        });
    }
    format!("{object}\n")
}

pub fn judge(source: &Source, run: &Run, found: &[Finding]) -> Verdict {
    // With `expect`, the complaint about unapplied commands names these lines.
    if run.script().expect.is_empty() || run.truncation().is_some() {
        report_missing_targets(source, run);
    }
    let verdict = judge_checks(source, run, found);
    if fails_for_missing_target(run, found) { Verdict::MissingTarget } else { verdict }
}

/// Whether a line that names a missing node or zone decides the exit code.
fn fails_for_missing_target(run: &Run, found: &[Finding]) -> bool {
    // A violation counts whatever else was meant to happen, and a minimized script may lack nodes.
    if has_violation(found) || rejected_lines(run, Rejection::lacks_target).is_empty() {
        return false;
    }
    unapplied::permitted_rejections(run.script()).is_none() || unapplied::complaint(run).is_some()
}

fn has_violation(found: &[Finding]) -> bool {
    found.iter().any(|finding| finding.status == Status::Violated)
}

fn judge_checks(source: &Source, run: &Run, found: &[Finding]) -> Verdict {
    if let Some(truncation) = run.truncation() {
        note!("{}: {truncation}", source.name());
        if !has_violation(found) {
            return Verdict::Truncated;
        }
    }
    match complaint(run, found) {
        None if run.truncation().is_some() => Verdict::Truncated,
        None => Verdict::Holds,
        Some(complaint) => {
            note!("{}: {complaint}", source.name());
            Verdict::Violated
        }
    }
}

/// Why a run fails, if it does: because of its checks, its commands or both.
fn complaint(run: &Run, found: &[Finding]) -> Option<String> {
    let complaints = [complaint_about_checks(run, found), unapplied::complaint(run)];
    complaints.into_iter().flatten().reduce(|checks, commands| format!("{checks}\n{commands}"))
}

/// What a run expects must be so, and no check may be violated that it does not speak of.
fn complaint_about_checks(run: &Run, found: &[Finding]) -> Option<String> {
    let expected = &run.script().expect;
    let unmet: Vec<String> = unmet(run.script(), found).iter().map(ToString::to_string).collect();
    if !unmet.is_empty() {
        return Some(unmet.join("; "));
    }
    let is_expected =
        |finding: &Finding| expected.iter().any(|expectation| expectation.check == finding.check);
    let mut violated = found.iter().filter(|finding| finding.status == Status::Violated);
    violated.find(|finding| !is_expected(finding)).map(ToString::to_string)
}
