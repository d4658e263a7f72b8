//! The hash by which a stored result finds its task in another version of a lesson.
//!
//! It covers what is graded, and leaves out the number, the heading, tips, feedback and the
//! solution. Hashes are stored, so they are made from texts whose form no release may change.

use dynamo_core::wire;
use dynamo_lessons::practice::ProblemKind;
use dynamo_lessons::{Block, Event, Goal, Lesson, ReviewQuestion, Target, plain};

use super::GradedTask;
use crate::course::prose::prose;

/// Eight digits, so that the hashes of the largest set fit into a SCORM record.
fn digest(parts: &[String]) -> u32 {
    (wire::hash(parts).0 % 100_000_000) as u32
}

/// The hash of an exercise: its text, its goal with the requirements, and its script.
pub(crate) fn of_exercise(lesson: &Lesson, index: usize, goal: &Goal) -> u32 {
    let step = &lesson.steps[index];
    let mut parts = vec![words(&prose(&step.text)), target(goal), goal.from.to_string()];
    parts.extend(requirements(goal));

    // Comments are captions, and the script's end moves with every later step.
    let script = lesson.script_at(index);
    parts.push(script.setup.to_string());
    parts.extend(script.lines.iter().map(ToString::to_string));
    digest(&parts)
}

/// The hash of a review question. A response names options by letter, so their order counts.
pub(crate) fn of_question(question: &ReviewQuestion) -> u32 {
    let mut parts = vec![words(&question.prompt)];
    for option in &question.options {
        parts.push(format!("{} {}", option.is_right, single_spaced(&plain(&option.text))));
    }
    digest(&parts)
}

/// The hash of a practice problem. Each student has another seed, which their results store.
pub(crate) fn of_problem(kind: ProblemKind, index: u8) -> u32 {
    digest(&[kind.name().into(), index.to_string()])
}

/// Gives each repetition of a task a hash of its own, so that one result counts only once.
pub(crate) fn tell_apart(tasks: &mut [GradedTask]) {
    for index in 0..tasks.len() {
        while tasks[..index].iter().any(|earlier| earlier.hash == tasks[index].hash) {
            tasks[index].hash += 1;
        }
    }
}

fn target(goal: &Goal) -> String {
    match &goal.target {
        Target::Event(Event::Fact(pattern)) => pattern.to_string(),
        Target::Event(Event::Other(condition)) => match condition.node {
            Some(node) => format!("{} node={node}", condition.name),
            None => condition.name.into(),
        },
        Target::Result => "result".into(),
        Target::Check(check, status) => format!("{check}={status}"),
    }
}

/// The requirements of a goal, without the lines that only give feedback.
fn requirements(goal: &Goal) -> Vec<String> {
    let mut lines: Vec<String> = goal.requirements.lines().map(single_spaced).collect();
    lines.retain(|line| {
        let keyword = line.split(' ').next().unwrap_or_default().to_ascii_lowercase();
        !["", "else", "missing"].contains(&keyword.as_str())
    });
    lines
}

/// What blocks say, without their formatting and line breaks.
fn words(blocks: &[Block]) -> String {
    let mut texts = Vec::new();
    for block in blocks {
        match block {
            Block::Heading(_, text) | Block::Paragraph(text) => texts.push(plain(text)),
            Block::List { start, items } => {
                // Stored hashes include a first number other than 1.
                texts.extend(start.filter(|it| *it != 1).map(|it| it.to_string()));
                texts.extend(items.iter().map(|(_, item)| words(item)));
            }
            Block::Details { summary, body } => texts.extend([summary.clone(), words(body)]),
            Block::Table(rows) => texts.extend(rows.iter().flatten().map(|cell| plain(cell))),
            Block::Quote(inner) => texts.push(words(inner)),
            Block::Code(_, code) => texts.push(code.clone()),
        }
    }
    single_spaced(&texts.join(" "))
}

fn single_spaced(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
