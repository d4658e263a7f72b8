//! Writes the rows of a sweep as a table, as CSV or as a result file.

use std::path::Path;

use dynamo_lab::experiment::labelled;
use dynamo_lab::result;
use dynamo_lab::result::CellResult;
use dynamo_sim::script::{OperationKind, Setting};
use dynamo_sim::{Command, Script};

use super::row::{Rejected, Row};
use crate::output::send;
use crate::table::{csv, table};
use crate::{Outcome, Verdict, print};

/// Where results go. Without any file, they are printed as a table.
pub struct Outputs<'a> {
    json: Option<&'a Path>,
    csv: Option<&'a Path>,
}

impl<'a> Outputs<'a> {
    pub fn new(json: Option<&'a Path>, csv: Option<&'a Path>) -> Outcome<Self> {
        match json {
            Some(path) if json == csv => Err(format!(
                "--output and --csv both name {}. Give each its own file.",
                path.display()
            )),
            _ => Ok(Outputs { json, csv }),
        }
    }

    /// `origins` fill the column `script`, unless there are none.
    pub fn write(&self, rows: &[Row], origins: &[String]) -> Outcome<Verdict> {
        if let Some(path) = self.json {
            let line = |row| serde_json::to_string(row).map(|line| line + "\n");
            let lines: Result<String, _> = rows.iter().map(line).collect();
            send(path, &lines.map_err(|error| error.to_string())?)?;
        }
        let mut results: Vec<CellResult> = rows.iter().map(|row| row.result.clone()).collect();
        for (result, origin) in results.iter_mut().zip(origins) {
            result.cell.push(("script".into(), origin.clone()));
        }
        label_quorums(&mut results);
        match self.csv {
            Some(path) => send(path, &csv(&results))?,
            None if self.json.is_none() => print(&table(&results))?,
            None => {}
        }
        rows.iter().for_each(warn_about_rejections);
        let Some(warning) = result::truncation_warning(&results) else { return Ok(Verdict::Holds) };
        note!("{warning} `dynamo check` with that seed names the limit.");
        Ok(Verdict::Truncated)
    }
}

fn warn_about_rejections(Row { result, notes }: &Row) {
    let Some(Rejected { runs, seed, text }) = &notes.rejected else { return };
    let all = result.runs();
    let warning = format!("{runs} of {all} runs had a rejected line. With seed {seed}, {text}");
    note!("warning: {}", labelled(&result.cell, &warning));
}

/// Adds a column for R and for W, if it differs between the rows and no column has its numbers.
fn label_quorums(results: &mut [CellResult]) {
    let scripts: Vec<Option<Script>> = results.iter().map(|it| it.script(0).ok()).collect();
    for name in ["r", "w"] {
        let sizes = |script: &Option<Script>| script.as_ref().map(|it| quorum_sizes(it, name));
        let sizes: Vec<String> = scripts.iter().map(|it| sizes(it).unwrap_or_default()).collect();
        if sizes.iter().all(|size| *size == sizes[0]) {
            continue;
        }
        // With `--vary r=one,quorum`, the column `r` has the words.
        let has_words = results.iter().zip(&sizes).any(|(result, size)| {
            result.cell.iter().any(|(varied, value)| varied == name && value != size)
        });
        let heading = if has_words { format!("{name}_count") } else { name.to_string() };
        for (result, size) in results.iter_mut().zip(sizes) {
            if result.cell.iter().all(|(varied, _)| *varied != heading) {
                result.cell.push((heading.clone(), size));
            }
        }
    }
}

/// R or W of the setup, then the other values that lines give it: `2`, or `2|5`.
fn quorum_sizes(script: &Script, name: &str) -> String {
    let is_read = name == "r";
    let quorum = script.setup.quorum;
    let mut sizes = vec![if is_read { quorum.r() } else { quorum.w() }];
    for line in &script.lines {
        let size = match &line.command {
            Command::Set(Setting::R(size)) if is_read => Some(*size),
            Command::Set(Setting::W(size)) if !is_read => Some(*size),
            Command::Operation(request) => {
                let is_get = matches!(request.kind, OperationKind::Get { .. });
                request.needed.filter(|_| is_get == is_read)
            }
            _ => None,
        };
        sizes.extend(size.filter(|size| !sizes.contains(size)));
    }
    sizes.iter().map(u8::to_string).collect::<Vec<_>>().join("|")
}
