//! Every caption of an author is shown for long enough to be read.

use dynamo_analysis::overview::Mode;
use dynamo_explain::steps::notes::Note;
use dynamo_session::host::figure;
use dynamo_session::session::{Clock, Select, Session, Transport};
use dynamo_session::tour::examples;
use dynamo_session::trace::order::Way;
use strum::VariantArray;

use crate::integration::driver::recording::Recording;
use crate::integration::driver::{Case, caption, opened};

const TICK: usize = 100;

/// The captions of a figure from its start, each with its milliseconds. The last one stays.
fn watched(session: &Session) -> Vec<(String, usize)> {
    let mut session = figure::play(session);
    let mut lines: Vec<(String, usize)> = Vec::new();
    while session.player.is_playing() && session.playhead().time < session.document.run.horizon() {
        session = session.reduce(Clock::Tick(TICK as f64));
        let text = caption(&session);
        match lines.last_mut() {
            Some((last, millis)) if *last == text => *millis += TICK,
            _ => lines.push((text, TICK)),
        }
    }
    lines.last_mut().expect("a caption").1 = usize::MAX - TICK;
    lines
}

fn assert_all_are_read(session: &Session) {
    let lines = watched(session);
    let run = session.document.run.get();
    let steps = session.document.run.index().steps.all();
    for step in
        steps.iter().filter(|step| step.start >= session.playhead() || step.start.time.0 == 0)
    {
        let text = Note::of(&run, steps, step).text;
        let words = text.split(' ').filter(|word| word.contains(char::is_alphanumeric)).count();
        let is_read = |(shown, millis): &(String, usize)| {
            *shown == text && millis + TICK >= (250 * words).max(1_000)
        };
        assert!(text.is_empty() || lines.iter().any(is_read), "{text}: {lines:#?}");
    }
}

#[test]
fn figure_3_tells_both_concurrent_writes_once_and_in_order() {
    let example = examples::RUNS.iter().find(|example| example.name == "figure-3").unwrap();
    let session = opened(example.script());
    assert_all_are_read(&session);
    let lines = watched(&session);
    let mut writes: Vec<&str> = lines.iter().map(|(text, _)| text.as_str()).collect();
    writes.retain(|text| text.ends_with("over D2."));
    assert_eq!(
        writes,
        ["Sy writes D3 [Sx:2, Sy:1] over D2.", "Meanwhile Sz writes D4 [Sx:2, Sz:1] over D2."]
    );
}

#[test]
fn first_simultaneous_and_short_captions_are_read_in_every_mode() {
    for script in [
        "# The client writes its first basket.\nput basket milk\n# Then it reads.\nget basket",
        "# One replica is down from the start.\ncrash n3\nput basket milk\nget basket",
        "# The first of two goes down.\nat 0s crash n2\n# So does the second one.\nat 0s crash n3\n\
         # Write.\nat 0s put basket milk\nat 2s get basket",
        "at 0s workload clients=2 rate=40 reads=0.5 keys=20 length=2s\n# A replica fails under load.\n\
         at 500ms crash n2\n# Another one follows at once.\nat 501ms crash n3\n\
         # Both return just before the end.\nat 1990ms restart n2\nat 1990ms restart n3\nat 4s get basket",
    ] {
        for &mode in Mode::VARIANTS {
            let _case = Case(format!("{script}\n{mode:?}"));
            let session = opened(&format!("setup textbook\n{script}\n")).reduce(Select::Mode(mode));
            assert_all_are_read(&session);
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_caption_of_an_example_is_read() {
    for example in examples::RUNS {
        let _case = Case(example.name.into());
        assert_all_are_read(&opened(example.script()));
    }
}

#[test]
fn next_does_not_show_the_caption_of_a_later_step() {
    let script =
        "setup textbook\n# First.\nat 1s c1 put a x\n# The answer.\nat 1.002s c2 put a y\n";
    let first = Recording::of(&opened(script), Transport::Advance(Way::Forward).into());
    let steps = first.rest.document.run.index().steps.clone();
    assert_eq!(steps.over(first.rest.playhead()), 1);
    assert!(first.frames.iter().all(|frame| frame.player.fixed_caption() != Some("The answer.")));
}
