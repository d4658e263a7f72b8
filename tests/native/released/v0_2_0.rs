//! Scripts, links, saved files and lessons written by 0.2.0.

use dynamo_core::{CoordinatorChoice, Duration};
use dynamo_lessons::{Act, Lesson, Step};
use dynamo_sim::latency::Model;
use dynamo_sim::link::Link;
use dynamo_sim::script::Trigger;
use dynamo_sim::{Saved, Script, Seed, Setup};

use super::{at, ms};

fn sample(name: &str) -> String {
    super::sample_of("0.2.0", name)
}

fn script(name: &str) -> Script {
    sample(name).parse().unwrap_or_else(|error| panic!("{name}: {error}"))
}

fn saved() -> Saved {
    sample("saved/nested-branches.txt").parse().expect("a saved file")
}

#[test]
fn scripts_keep_their_meaning() {
    // The parent module spells out what these two mean.
    for name in ["runs/every-command.txt", "runs/every-field.txt"] {
        assert_eq!(script(name), super::script(name), "{name}");
    }
    let mut setup = Setup {
        seed: Seed(7),
        zone_delay: ms(3),
        disk_write: Model::Uniform(ms(1), ms(2)).into(),
        disk_read: Model::Exponential(Duration::micros(300)).into(),
        buffer_write: Model::Uniform(Duration::micros(40), Duration::micros(60)).into(),
        ..Setup::default()
    };
    setup.config.coordinator = CoordinatorChoice::Asked;
    setup.config.deadline = ms(80);
    setup.config.read_repair = false;
    let script = script("runs/new-syntax.txt");
    assert_eq!(script.setup, setup);
    assert!(matches!(&script.lines[2].trigger, Trigger::When(when) if when.after == ms(250)));
}

#[test]
fn links_keep_their_script_and_bookmark() {
    let links = sample("links.txt");
    let read = |name: &str| {
        let line = links.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
        Link::read(line.expect(name)).expect("a link").expect("a valid link")
    };
    for (name, millis) in [("every-command", 1_000), ("every-field", 1_100), ("new-syntax", 1_200)]
    {
        let link = read(name);
        assert_eq!(link.script, script(&format!("runs/{name}.txt")).without_comments(), "{name}");
        assert_eq!(link.bookmark.expect("a bookmark").moment, at(millis), "{name}");
    }
    let (link, saved) = (read("a-branch"), saved());
    let about = vec!["# Two carts, changed".into()];
    assert_eq!(link.script, Script { about, ..saved.script().without_comments() });
    assert_eq!((link.bookmark, link.recorded), (saved.bookmark, saved.recorded));
}

#[test]
fn a_saved_file_keeps_its_branches_bookmark_and_version() {
    let mut saved = saved();
    assert_eq!(saved.recorded.take().expect("a recording").version, "0.2.0");
    assert_eq!(super::sample("saved/nested-branches.txt").parse(), Ok(saved));
}

#[test]
fn a_transcript_opens_as_its_script() {
    for name in ["transcripts/a-write-and-a-read.txt", "transcripts/a-violation.txt"] {
        let transcript = sample(name);
        let (text, _) = transcript.split_once("----").expect("a separator");
        assert_eq!(script(name).to_string(), text);
    }
}

/// The kind of each step, as in `lesson-steps.txt`.
fn outline(lesson: &Lesson) -> String {
    let kind = |step: &Step| match step.act {
        Act::Goal(_) => "goal",
        _ if !step.prediction.is_empty() => "prediction",
        _ => "text",
    };
    lesson.steps.iter().map(kind).collect::<Vec<_>>().join(" ")
}

/// Links, stored progress and grades refer to a step by its number.
#[test]
fn lessons_keep_their_names_and_step_numbers() {
    for line in sample("lesson-steps.txt").lines() {
        let (name, steps) = line.split_once(' ').expect("a name and steps");
        let now = outline(&dynamo_lessons::named(name).expect(name).expect(name));
        assert!(now.starts_with(steps), "{name} had the steps `{steps}` and now has `{now}`");
    }
}

#[test]
fn lesson_files_open_and_play_to_their_end() {
    for name in ["a-node-joins", "n-r-and-w", "the-hint-that-comes-home"] {
        let text = sample(&format!("lessons/{name}.md"));
        assert!(dynamo_lessons::is_lesson(&text), "{name}");
        let lesson: Lesson = text.parse().expect(name);
        let line = format!("{name} {}", outline(&lesson));
        assert!(sample("lesson-steps.txt").lines().any(|released| released == line), "{line}");
        assert_eq!(lesson.questions.len(), text.matches("<details>").count(), "{name}");
        assert_eq!(dynamo_lessons::obstacles(&lesson), [], "{name}");
    }
}
