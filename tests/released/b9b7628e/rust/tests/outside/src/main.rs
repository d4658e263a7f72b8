//! Somebody else's program: a client that counts visits, in a cluster that loses a node meanwhile.
//!
//! Run it from a folder outside the repository, where Cargo does not read the repository's settings:
//! `cargo run --manifest-path PATH/tests/outside/Cargo.toml`.

use std::error::Error;

use dynamo_core::Key;
use dynamo_scene::{STYLE, stage, svg};
use dynamo_sim::trace::Ended;
use dynamo_sim::{ClientId, Moment, Run, Status};

mod put_and_get;

/// Runs the manual's program, and checks that each of its Rust blocks is part of tested code.
fn follow_the_manual() -> Result<(), Box<dyn Error>> {
    let unindent = |code: &str| code.trim().lines().map(str::trim).collect::<Vec<_>>().join("\n");
    let manual = include_str!("../../../docs/rust.md");
    let mut blocks = manual.split("```").filter_map(|it| it.strip_prefix("rust")).map(unindent);
    let program = include_str!("put_and_get.rs").replace("pub fn", "fn");
    assert_eq!(blocks.next(), Some(unindent(&program)));
    let example = unindent(include_str!("../../../examples/redb/src/network.rs"));
    for block in blocks {
        assert!(example.contains(&block), "not in examples/redb:\n{block}");
    }
    put_and_get::main()
}

fn main() -> Result<(), Box<dyn Error>> {
    follow_the_manual()?;
    let mut run = Run::begin("dynamo 1\nsetup nodes=5 seed=7\n".parse()?);
    for visit in 1..=10 {
        if visit == 5 {
            run.act("crash n1".parse()?)?;
        }
        let seen = visits(&mut run)?;
        run.put(ClientId(1), "visits", &(seen + 1).to_string())?;
    }
    let seen = visits(&mut run)?;
    assert_eq!(seen, 10);

    for finding in dynamo_check::findings(&run) {
        assert_ne!(finding.status, Status::Violated, "{finding}");
    }
    assert!(dynamo_lab::judge(run.script()).violation().is_none());
    let view = run.view_at(Moment::end_of(run.known_until()));
    let picture = svg::document(&stage(&view, Some(&Key::new("visits")?), None), "Visits", STYLE);
    assert!(picture.contains(".stage {"), "the picture has no style");
    let records = format!("{} records", run.trace().len());
    println!("{seen} visits, {records}, a picture of {} bytes", picture.len());
    Ok(())
}

/// What the client reads: the highest number that anybody has written.
fn visits(run: &mut Run) -> Result<u32, Box<dyn Error>> {
    match run.act("c1 get visits".parse()?)? {
        Some(Ended::Found { siblings }) => {
            let numbers = siblings.iter().filter_map(|it| it.text()?.parse().ok());
            Ok(numbers.max().unwrap_or(0))
        }
        other => Err(format!("no answer: {other:?}").into()),
    }
}
