//! `dynamo shrink`.

use std::path::PathBuf;

use dynamo_lab::failure::failure;
use dynamo_lab::judge;
use serde_json::json;

use crate::{Outcome, Source, Verdict, output, print, write};

/// How many smaller runs are tried at most.
pub const MOST_TRIES: u32 = 5_000;

#[derive(clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    source: Source,
    /// Also write the minimized script to this file
    #[arg(long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Print one JSON object instead of text
    #[arg(long)]
    json: bool,
}

/// A small run is what was asked for, so finding one is a success.
pub fn shrink(arguments: &Arguments) -> Outcome<Verdict> {
    let name = arguments.source.name();
    let script = arguments.source.read()?;
    output::check(&[&arguments.output], &[arguments.source.path()])?;
    let Some(failure) = failure(script.clone(), &name, MOST_TRIES) else {
        if let Some(truncation) = judge(&script).truncation {
            note!("{name}: {truncation} No check was violated before that.");
            return Ok(Verdict::Truncated);
        }
        return Err(format!("{name} violates no check, so there is nothing to minimize."));
    };
    let small = failure.small.to_string();
    if let Some(path) = &arguments.output {
        write(path, &small)?;
        note!("written to {}", path.display());
    }
    match arguments.json {
        true => print(&format!("{}\n", json!({ "check": failure.check, "run": small })))?,
        false => print(&small)?,
    }
    Ok(Verdict::Holds)
}
