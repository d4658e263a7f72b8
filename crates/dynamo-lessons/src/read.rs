//! Blocks of text as a lesson. Every error names its line and what is expected there.

use std::str::FromStr;

use dynamo_sim::script::{Line, Trigger};
use dynamo_sim::{Moment, Setup};

use crate::event::{Event, Goal, TIME, Target};
use crate::markdown::{Block, Extension, Inline, Placed, blocks, plain};
use crate::requirement::Rules;
use crate::syntax::{moment, problem, run, solution};
use crate::{Act, Answer, Lesson, LiveView, MAX_BYTES, MAX_STEPS, Problem, Question, Step};

/// The heading over the questions.
const QUESTIONS: &str = "Questions";

const NO_GOAL: &str = "requirements need a goal: move them below a block with a `goal` line";

impl FromStr for Lesson {
    type Err = Problem;

    fn from_str(text: &str) -> Result<Lesson, Problem> {
        if text.len() > MAX_BYTES {
            return Err(problem(1, format!("the lesson exceeds the limit of {MAX_BYTES} bytes")));
        }
        let text = normalize(text.trim_start_matches('\u{feff}'));
        let (metadata, text) = split_front_matter(&text);
        let skipped = "\n".repeat(metadata.lines().count());
        let mut blocks = blocks(&(skipped + text)).into_iter().peekable();
        let declared = metadata.lines().find_map(|line| line.strip_prefix("title:"));
        let title = match (blocks.next_if(|(_, it)| matches!(it, Block::Heading(1, _))), declared) {
            (Some((_, Block::Heading(_, title))), _) => plain(&title),
            (_, Some(title)) => title.trim().trim_matches(['"', '\'']).to_string(),
            _ => return Err(problem(1, "expected a title, such as `# Hinted handoff`")),
        };
        let mut about = Vec::new();
        let mut script = None;
        while let Some((line, block)) = blocks.next_if(|(_, block)| !is_step(block)) {
            match block {
                Block::Code(language, code) if language == "dynamo" && script.is_none() => {
                    script = Some(run(line, &code)?);
                }
                Block::Code(language, _) if language == LiveView::BLOCK => {
                    return Err(problem(
                        line,
                        "a view belongs to a step: move it below a `##` heading",
                    ));
                }
                Block::Code(language, _) if language == Step::REQUIREMENTS => {
                    return Err(problem(line, NO_GOAL));
                }
                block => about.push(block),
            }
        }
        let missing = "expected a script before the first step: a code block marked `dynamo`";
        let mut script = script.ok_or_else(|| problem(1, missing))?;
        let (mut steps, mut questions) = (Vec::new(), Vec::new());
        while let Some((line, heading)) = blocks.next() {
            let Block::Heading(_, title) = heading else { continue };
            let title = plain(&title);
            let mut inner = Vec::new();
            while let Some(block) = blocks.next_if(|(_, block)| !is_step(block)) {
                inner.push(block);
            }
            if title == QUESTIONS {
                questions = read_questions(inner);
            } else {
                steps.push(step(line, title, inner, &script.setup)?);
            }
        }
        if !(1..=MAX_STEPS).contains(&steps.len()) {
            return Err(problem(1, format!("expected 1 to {MAX_STEPS} steps: `## A heading`")));
        }
        for goal in steps.iter().filter_map(Step::continued_goal) {
            script = goal.solved(&script);
        }
        Ok(Lesson { title, about, script, steps, questions })
    }
}

/// Undoes what editors and keyboards put into a file unseen: CR line ends, and a no-break or other
/// Unicode space among the markers that begin a line, which Markdown would read as text.
fn normalize(text: &str) -> String {
    let end = if text.contains('\n') { '\n' } else { '\r' };
    let mut normal = String::new();
    for line in text.split(end) {
        let is_marker = |it: char| it.is_whitespace() || "#-*+>[xX]0123456789.)".contains(it);
        let (markers, rest) = line.split_at(line.find(|it| !is_marker(it)).unwrap_or(line.len()));
        // Four leading spaces would turn an indented paragraph into code.
        let has_marker = markers.contains(['#', '-', '*', '+', '>', '.', ')']);
        for letter in markers.chars() {
            normal.push(if has_marker && !letter.is_ascii() { ' ' } else { letter });
        }
        normal.push_str(rest);
        normal.push('\n');
    }
    normal.pop();
    normal
}

/// The YAML or TOML front matter with its delimiters, and the text after it.
fn split_front_matter(text: &str) -> (&str, &str) {
    let mut lines = text.split_inclusive('\n');
    let Some(first) = lines.next().filter(|it| matches!(it.trim_end(), "---" | "+++")) else {
        return ("", text);
    };
    let mut length = first.len();
    // A code block means that the first line was a horizontal rule.
    for line in lines.take_while(|line| !line.starts_with("```")) {
        length += line.len();
        if line.trim_end() == first.trim_end() {
            return text.split_at(length);
        }
    }
    ("", text)
}

fn is_step(block: &Block) -> bool {
    matches!(block, Block::Heading(2, _))
}

fn step(line: usize, title: String, blocks: Vec<Placed>, setup: &Setup) -> Result<Step, Problem> {
    let mut step = Step {
        line,
        title,
        text: Vec::new(),
        prediction: Vec::new(),
        act: Act::Read,
        hints: Vec::new(),
        after: Vec::new(),
    };
    let is_exercise = blocks.iter().any(|(line, block)| {
        matches!(block, Block::Code(language, code)
            if language == "dynamo" && matches!(act(*line, code, setup), Ok(Act::Goal(_))))
    });
    for (line, block) in blocks {
        if let Block::Code(language, code) = &block
            && language == LiveView::BLOCK
        {
            LiveView::read(code).map_err(|(index, why)| problem(line + 1 + index, why))?;
        }
        let is_hint = is_exercise && block.extension().is_none();
        match block {
            Block::Code(language, code) if language == "dynamo" => {
                if step.act != Act::Read {
                    return Err(problem(
                        line,
                        "a step can have only one `dynamo` block: start a new step",
                    ));
                }
                step.act = act(line, &code, setup)?;
                let time = code.lines().find_map(|it| time_of(it.trim().strip_prefix("until ")?));
                step.after.extend(time.map(|it| Block::Code(Step::STOP.into(), it.into())));
            }
            Block::Code(language, code) if language == Step::REQUIREMENTS => {
                if !matches!(step.act, Act::Goal(_)) {
                    return Err(problem(line, NO_GOAL));
                }
                Rules::default().read(line, &code, setup)?;
                step.after.push(Block::Code(language, code));
            }
            Block::List { items, .. } if items.iter().any(|(ticked, _)| ticked.is_some()) => {
                step.prediction = items.into_iter().map(answer).collect();
            }
            Block::Quote(quoted) if is_hint => {
                for block in quoted {
                    if let Block::Paragraph(text) = block {
                        let lines = text.split(|inline| *inline == Inline::Break);
                        step.hints.extend(lines.map(<[Inline]>::to_vec));
                    }
                }
            }
            block if step.act == Act::Read => step.text.push(block),
            block => step.after.push(block),
        }
    }
    Ok(step)
}

/// The options of a graded question, if this block is a task list with a right one.
pub fn options(block: &Block) -> Option<Vec<Answer>> {
    let Block::List { items, .. } = block else { return None };
    let has_right = items.iter().any(|(ticked, _)| *ticked == Some(true));
    has_right.then(|| items.iter().cloned().map(answer).collect())
}

fn answer((ticked, blocks): (Option<bool>, Vec<Block>)) -> Answer {
    let mut blocks = blocks.into_iter();
    let text = match blocks.next() {
        Some(Block::Paragraph(text)) => text,
        _ => Vec::new(),
    };
    // The reason stands in a line below the answer, or in a list of its own.
    let why = blocks.flat_map(|block| match block {
        Block::List { items, .. } => items.into_iter().flat_map(|(_, blocks)| blocks).collect(),
        block => vec![block],
    });
    Answer { text, is_right: ticked == Some(true), why: why.collect() }
}

/// Review questions: list items whose answers are in `<details>` or quoted. Other text stays with the
/// next question, or else with the last.
fn read_questions(blocks: Vec<Placed>) -> Vec<Question> {
    let (mut questions, mut text) = (Vec::new(), Vec::new());
    for (_, block) in blocks {
        let items = match (block.extension(), block.items()) {
            // Options below a paragraph, instead of nested in a list item.
            _ if options(&block).is_some() => {
                text.push(block);
                questions.push(Question { text: std::mem::take(&mut text), answer: Vec::new() });
                continue;
            }
            (_, Some(items)) => items,
            (Some(Extension::Details(_, body)), _)
                if text.is_empty()
                    && let Some(Question { answer, .. }) = questions.last_mut() =>
            {
                answer.extend_from_slice(body);
                continue;
            }
            _ => {
                text.push(block);
                continue;
            }
        };
        for item in items {
            let mut answer = Vec::new();
            for block in item {
                match (block.extension(), block) {
                    (Some(Extension::Details(_, body)), _) => answer.extend_from_slice(body),
                    (None, Block::Quote(body)) => answer.extend_from_slice(body),
                    _ => text.push(block.clone()),
                }
            }
            questions.push(Question { text: std::mem::take(&mut text), answer });
        }
    }
    match questions.last_mut() {
        Some(last) => last.text.extend(text),
        None if text.is_empty() => {}
        None => questions.push(Question { text, answer: Vec::new() }),
    }
    questions
}

/// The rest of an `until` line, if it is a time and not an event.
fn time_of(text: &str) -> Option<&str> {
    Some(text.trim()).filter(|it| it.starts_with(|letter: char| letter.is_ascii_digit()))
}

/// The lines of a block: an event or a time, or a goal with its beginning and its solution.
pub fn act(first: usize, code: &str, setup: &Setup) -> Result<Act, Problem> {
    let (mut goal, mut comments) = (None::<Goal>, Vec::new());
    for (index, text) in code.lines().enumerate() {
        let line = first + 1 + index;
        let (word, rest) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
        let rest = rest.trim();
        match (word, &mut goal) {
            ("", _) => {}
            (_, Some(_)) if word.starts_with('#') => comments.push(text.trim().into()),
            ("until", None) if time_of(rest).is_some() => {
                return moment(line, rest).map(|_| Act::Until(TIME));
            }
            ("until", Some(goal)) if time_of(rest).is_some() => {
                let end = moment(line, rest)?;
                let is_late = |it: &Line| matches!(it.trigger, Trigger::At(at) if at > end);
                if end < goal.from || goal.solution.iter().any(is_late) {
                    return Err(problem(line, "expected a time after `from` and the solution"));
                }
            }
            ("until", None) => {
                return Event::parse_in(rest, setup)
                    .map(Act::Until)
                    .map_err(|why| problem(line, why));
            }
            ("goal", None) => {
                let target = Target::parse_in(rest, setup).map_err(|why| problem(line, why))?;
                goal = Some(Goal { target, from: Moment::default(), solution: Vec::new() });
            }
            ("from", Some(goal)) => goal.from = moment(line, rest)?,
            ("solution", Some(goal)) => {
                let comments = std::mem::take(&mut comments);
                goal.solution.push(Line { comments, ..solution(line, rest, setup)? });
            }
            _ => {
                let expected = "expected `until EVENT`, `until TIME`, or `goal EVENT` with \
                                `from TIME` and `solution at TIME COMMAND` below it";
                return Err(problem(line, expected));
            }
        }
    }
    goal.map(Act::Goal).ok_or_else(|| problem(first, "expected `until EVENT` or `goal EVENT`"))
}
