//! What a lesson is held to: the engine bears out everything that it says.

use dynamo_core::{ClientId, NodeId};
use dynamo_sim::{Moment, Run, Script, Time};

use crate::markdown::{Block, Inline, plain};
use crate::requirement::Audience;
use crate::{Act, End, Lesson, LessonStep, Problem, ReviewQuestion};

/// A step has at most so many words.
const MOST_WORDS: usize = 60;

/// What would make a lesson say something false: an event that its run does not have, a prediction
/// without a right answer.
pub fn obstacles(lesson: &Lesson) -> Vec<Problem> {
    let run = Run::new(lesson.script.clone());
    let mut problems = Vec::new();
    let (mut count, mut last) = (0, Moment::default());
    for step in &lesson.steps {
        let mut tell = |text: &str| problems.push(Problem { line: step.line, text: text.into() });
        if !step.prediction.is_empty() {
            let right = step.prediction.iter().filter(|answer| answer.is_right).count();
            if right == 0 || right == step.prediction.len() {
                tell("a prediction needs a correct option, marked `[x]`, and an incorrect one");
            }
        }
        if let Some(stop) = step.stop() {
            if stop < last {
                tell(&format!("expected a time from {last} on, where an earlier step ends"));
            } else if stop.time > lesson.script.horizon() {
                tell("this step's time is after the end of the script: raise its `until`");
            }
            (count, last) = (run.trace().count_until(stop), stop);
            continue;
        }
        let Act::Until(End::Event(event)) = &step.act else { continue };
        match event.first(run.trace(), count) {
            Some(id) => count = id.0 as usize + 1,
            None if event.first(run.trace(), 0).is_some() => {
                tell("this step's event occurs only before the event of an earlier step");
            }
            None => tell("this step's event never occurs in this run"),
        }
    }
    problems
}

/// What is wrong with a lesson of the syllabus; nothing if it can be played to its end.
pub fn problems(lesson: &Lesson) -> Vec<Problem> {
    let run = Run::new(lesson.script.clone());
    let mut problems = obstacles(lesson);
    for (index, step) in lesson.steps.iter().enumerate() {
        let mut tell = |text: String| problems.push(Problem { line: step.line, text });
        let words = step.text.iter().chain(&step.after).map(words).sum::<usize>();
        if words > MOST_WORDS {
            tell(format!("the step has {words} words; the limit is {MOST_WORDS}"));
        }
        for name in names(step) {
            if !is_known(&lesson.script, &run, &name) {
                tell(format!("`{name}` does not exist in this run"));
            }
        }
        if lesson.is_solved_by_waiting(index) {
            tell("the goal is reached without any action".into());
        }
        if let Some(text) = why_unsolved(step, &lesson.script_at(index)) {
            tell(text);
        }
    }
    let is_unanswered = |it: &ReviewQuestion| it.answer.is_empty() && it.options.is_empty();
    if lesson.questions.len() < 2 || lesson.questions.iter().any(is_unanswered) {
        let line = lesson.steps.last().map_or(1, |step| step.line);
        let text = "expected at least two questions with answers under `## Questions`".into();
        problems.push(Problem { line, text });
    }
    problems
}

impl Lesson {
    /// Whether a step has a goal that is reached without any action.
    fn is_solved_by_waiting(&self, index: usize) -> bool {
        let exercise = self.steps.get(index).filter(|it| matches!(it.act, Act::Goal(_)));
        exercise.is_some_and(|step| {
            let run = Run::new(self.script_at(index));
            step.goal_reached(&run, run_end(&run)).is_some()
        })
    }
}

/// The end of a run, behind all that happens there.
fn run_end(run: &Run) -> Moment {
    Moment::end_of(run.script().horizon())
}

/// The first goal of a lesson's Markdown that its own solution does not reach. Unlike an obstacle,
/// this prevents only publishing, because such lessons have already been shared.
pub fn unsolved(text: &str) -> Option<Problem> {
    let lesson: Lesson = text.parse().ok()?;
    lesson.steps.iter().enumerate().find_map(|(index, step)| {
        let why = why_unsolved(step, &lesson.script_at(index))?;
        let goal = text.lines().skip(step.line).position(|it| it.trim().starts_with("goal "));
        Some(Problem { line: step.line + goal.map_or(0, |index| index + 1), text: why })
    })
}

fn why_unsolved(step: &LessonStep, script: &Script) -> Option<String> {
    let Act::Goal(goal) = &step.act else { return None };
    if step.is_solvable_at(script, Time::ZERO) {
        return None;
    }
    if goal.solution.is_empty() {
        return Some("expected a solution, such as `solution at 2s wipe n4`".into());
    }
    let run = Run::new(goal.solved(script));
    let feedback = step.feedback_for(Audience::Author, &run, run_end(&run), None);
    let why: String =
        feedback.iter().flat_map(inlines).map(|it| plain(std::slice::from_ref(it))).collect();
    Some(format!("the solution does not reach the goal by the end of the script. {why}"))
}

fn inlines(block: &Block) -> Vec<&Inline> {
    match block {
        Block::Heading(_, text) | Block::Paragraph(text) => text.iter().collect(),
        Block::Table(rows) => rows.iter().flatten().flatten().collect(),
        _ => block.children().into_iter().flat_map(inlines).collect(),
    }
}

fn words(block: &Block) -> usize {
    let text: String =
        inlines(block).into_iter().map(|it| plain(std::slice::from_ref(it))).collect();
    text.split_whitespace().count()
}

/// Everything that stands as code in a step.
fn names(step: &LessonStep) -> Vec<String> {
    fn collect(inline: &Inline, into: &mut Vec<String>) {
        match inline {
            Inline::Code(name) => into.push(name.clone()),
            Inline::Strong(inner) | Inline::Emphasis(inner) | Inline::Link { text: inner, .. } => {
                inner.iter().for_each(|inline| collect(inline, into));
            }
            Inline::Text(_) | Inline::Image { .. } | Inline::Break => {}
        }
    }
    let mut names = Vec::new();
    let blocks = step.text.iter().chain(&step.after).flat_map(inlines);
    let answers = step.prediction.iter().flat_map(|answer| &answer.text);
    let hints = step.hints.iter().flatten();
    blocks.chain(answers).chain(hints).for_each(|inline| collect(inline, &mut names));
    names
}

/// A node, a client, a version, or a text that stands in the run.
fn is_known(script: &Script, run: &Run, name: &str) -> bool {
    let number = |prefix: char| name.strip_prefix(prefix).and_then(|it| it.parse::<u16>().ok());
    if let Some(node) = number('n') {
        return run.view_at(Moment::end_of(script.horizon())).nodes.contains_key(&NodeId(node));
    }
    if let Some(client) = number('c') {
        let mut requests = script.lines.iter().filter_map(|line| line.command.request());
        return requests.any(|request| request.client == ClientId(client));
    }
    let is_version = name.len() == 1 && name.chars().all(|letter| letter.is_ascii_uppercase());
    is_version || script.to_string().contains(name)
}

/// Every term that a lesson sets in bold: the glossary explains it.
pub fn terms(lesson: &Lesson) -> Vec<(usize, String)> {
    let steps = lesson.steps.iter().flat_map(|step| {
        let blocks = step.text.iter().chain(&step.after);
        blocks.flat_map(inlines).map(move |inline| (step.line, inline))
    });
    let about = lesson.about.iter().flat_map(inlines).map(|inline| (1, inline));
    let strong = about.chain(steps).filter_map(|(line, inline)| match inline {
        Inline::Strong(text) => Some((line, plain(text))),
        _ => None,
    });
    strong.collect()
}
