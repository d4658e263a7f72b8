//! Blocks of text as a lesson. Every error names its line and what is expected there. A block that
//! has no effect gets a warning instead, because files with such blocks have already been shared.

mod action;
mod unused;

use std::str::FromStr;

use dynamo_sim::Setup;

use crate::check::obstacles;
use crate::markdown::{Block, Inline, Placed, blocks, plain};
use crate::requirement::Rules;
use crate::syntax::{problem, run};
use crate::{
    Act, Answer, Lesson, LessonStep, MAX_BYTES, MAX_STEPS, Problem, ReviewQuestion, ViewBlock,
};
pub(crate) use action::act;
use unused::Warnings;

/// The heading over the questions.
const QUESTIONS: &str = "Questions";

const NO_GOAL: &str = "requirements need a goal: move them below a block with a `goal` line";

impl FromStr for Lesson {
    type Err = Problem;

    fn from_str(text: &str) -> Result<Lesson, Problem> {
        Reader::default().read(text)
    }
}

/// The lines of a lesson file that have no effect, each with its remedy. A file that cannot be
/// read has an error instead.
pub fn warnings(text: &str) -> Vec<Problem> {
    let mut reader = Reader::default();
    reader.read(text).map(|_| reader.warnings.into_problems()).unwrap_or_default()
}

#[derive(Default)]
struct Reader {
    warnings: Warnings,
    /// Whether an `until` ends its block even above a `goal`, as it did up to version 0.2.1.
    stops_at_until: bool,
    /// Whether a `goal` below an `until` has been read.
    has_late_goal: bool,
}

impl Reader {
    fn read(&mut self, text: &str) -> Result<Lesson, Problem> {
        let lesson = self.lesson(text)?;
        // The solution joins the script, which must not break a file that opens without it.
        if self.has_late_goal && !obstacles(&lesson).is_empty() {
            *self = Reader { stops_at_until: true, ..Reader::default() };
            return self.lesson(text);
        }
        Ok(lesson)
    }

    fn lesson(&mut self, text: &str) -> Result<Lesson, Problem> {
        if text.len() > MAX_BYTES {
            return Err(problem(1, format!("the lesson exceeds the limit of {MAX_BYTES} bytes")));
        }
        let text = normalize(text.trim_start_matches('\u{feff}'));
        self.warnings.check_comments(&text);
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
                Block::Code(language, _) if language == ViewBlock::LANGUAGE => {
                    return Err(problem(
                        line,
                        "a view belongs to a step: move it below a `##` heading",
                    ));
                }
                Block::Code(language, _) if language == LessonStep::REQUIREMENTS => {
                    return Err(problem(line, NO_GOAL));
                }
                block => {
                    self.warnings.check_text(line, &block);
                    about.push(block);
                }
            }
        }
        let missing = "expected a script before the first step: a code block marked `dynamo`";
        let mut script = script.ok_or_else(|| problem(1, missing))?;
        let (mut steps, mut questions) = (Vec::new(), Vec::new());
        let mut questions_line = None;
        while let Some((line, heading)) = blocks.next() {
            let Block::Heading(_, title) = heading else { continue };
            let title = plain(&title);
            let mut inner = Vec::new();
            while let Some(block) = blocks.next_if(|(_, block)| !is_step(block)) {
                inner.push(block);
            }
            if title == QUESTIONS {
                // Joining the sections would renumber the questions, and so their results.
                self.warnings.replace(&mut questions_line, line, unused::SECTION);
                inner.iter().for_each(|(line, block)| self.warnings.check_review(*line, block));
                questions = read_questions(inner);
            } else {
                steps.push(self.step(line, title, inner, &script.setup, &steps)?);
            }
        }
        if !(1..=MAX_STEPS).contains(&steps.len()) {
            return Err(problem(1, format!("expected 1 to {MAX_STEPS} steps: `## A heading`")));
        }
        for goal in steps.iter().filter_map(LessonStep::continued_goal) {
            script = goal.solved(&script);
        }
        Ok(Lesson { title, about, script, steps, questions })
    }

    fn step(
        &mut self,
        line: usize,
        title: String,
        blocks: Vec<Placed>,
        setup: &Setup,
        earlier: &[LessonStep],
    ) -> Result<LessonStep, Problem> {
        let mut step = LessonStep {
            line,
            title,
            text: Vec::new(),
            prediction: Vec::new(),
            act: Act::Read,
            hints: Vec::new(),
            after: Vec::new(),
            view: None,
        };
        // Tips can precede the goal, so the action is read first.
        let first = blocks.iter().find_map(|(line, block)| match block {
            Block::Code(language, code) if language == "dynamo" => {
                Some(self.action(*line, code, setup))
            }
            _ => None,
        });
        let action = first.unwrap_or(Ok(Act::Read))?;
        let (mut view_line, mut options_line, mut missing_line) = (None, None, None);
        for (line, block) in blocks {
            let is_hint = matches!(action, Act::Goal(_));
            let text = if step.act == Act::Read { &mut step.text } else { &mut step.after };
            match block {
                Block::Code(language, _) if language == "dynamo" => {
                    if step.act != Act::Read {
                        return Err(problem(
                            line,
                            "a step can have only one `dynamo` block: start a new step",
                        ));
                    }
                    step.act = action.clone();
                }
                Block::Code(language, code) if language == ViewBlock::LANGUAGE => {
                    let view = ViewBlock::read(&code)
                        .map_err(|(index, why)| problem(line + 1 + index, why))?;
                    self.warnings.replace(&mut view_line, line, unused::VIEW);
                    self.warnings.check_view(line, &code, earlier);
                    step.view = Some(view);
                }
                Block::Code(language, code) if language == LessonStep::REQUIREMENTS => {
                    let Act::Goal(goal) = &mut step.act else { return Err(problem(line, NO_GOAL)) };
                    Rules::default().read(line, &code, setup)?;
                    self.warnings.check_repeated(&mut missing_line, line, &code, "missing");
                    goal.requirements.extend(code.lines().flat_map(|line| [line, "\n"]));
                }
                Block::List { items, .. } if items.iter().any(|(ticked, _)| ticked.is_some()) => {
                    self.warnings.replace(&mut options_line, line, unused::PREDICTION);
                    self.warnings.check_options(line, &items);
                    step.prediction = items.into_iter().map(answer).collect();
                }
                block => {
                    self.warnings.check_text(line, &block);
                    match block {
                        Block::Quote(_) if is_hint => add_tips(&block, &mut step.hints),
                        _ => text.push(block),
                    }
                }
            }
        }
        self.warnings.check_heading(&step);
        Ok(step)
    }

    fn action(&mut self, fence: usize, code: &str, setup: &Setup) -> Result<Act, Problem> {
        let mut action = act(fence, code, setup)?;
        if matches!(action, Act::Until(_))
            && !self.stops_at_until
            && let Some(goal) = action::late_goal(code, setup)
        {
            (action, self.has_late_goal) = (goal, true);
        }
        action::end_at_first_time(&mut action, code);
        self.warnings.check_action(fence, code, &action);
        Ok(action)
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

/// Adds a tip for each line of a quotation, and for each item of a list in it.
fn add_tips(block: &Block, tips: &mut Vec<Vec<Inline>>) {
    match block {
        Block::Paragraph(text) | Block::Heading(_, text) => {
            tips.extend(text.split(|inline| *inline == Inline::Break).map(<[Inline]>::to_vec));
        }
        Block::Code(_, code) => tips.push(vec![Inline::Code(code.trim().into())]),
        Block::Table(rows) => tips.extend(rows.iter().flatten().cloned()),
        Block::Quote(_) | Block::Details { .. } => {
            block.children().into_iter().for_each(|child| add_tips(child, tips))
        }
        Block::List { .. } => {
            for child in block.children() {
                match child {
                    Block::Paragraph(text) => tips.push(text.clone()),
                    _ => add_tips(child, tips),
                }
            }
        }
    }
}

/// The options of a graded question, if this block is a task list with a right one.
fn options(block: &Block) -> Option<Vec<Answer>> {
    let Block::List { items, .. } = block else { return None };
    let has_right = items.iter().any(|(ticked, _)| *ticked == Some(true));
    has_right.then(|| items.iter().cloned().map(answer).collect())
}

fn answer((ticked, blocks): (Option<bool>, Vec<Block>)) -> Answer {
    let mut blocks = blocks.into_iter().peekable();
    let text = match blocks.next_if(|block| matches!(block, Block::Paragraph(_))) {
        Some(Block::Paragraph(text)) => text,
        _ => Vec::new(),
    };
    // The reason stands in a line below the answer, or in a list of its own.
    let why = blocks.flat_map(|block| match block {
        Block::List { start: None | Some(1), items } => {
            items.into_iter().flat_map(|(_, blocks)| blocks).collect()
        }
        block => vec![block],
    });
    Answer { text, is_right: ticked == Some(true), why: why.collect() }
}

/// Separates the options of a question from its prompt. Of several lists, the first counts.
fn question(mut text: Vec<Block>, answer: Vec<Block>) -> ReviewQuestion {
    let first_options = text.iter().find_map(options).unwrap_or_default();
    text.retain(|block| options(block).is_none());
    ReviewQuestion { prompt: text, options: first_options, answer }
}

/// Review questions: list items whose answers are in `<details>` or quoted. Other text stays with the
/// next question, or else with the last.
fn read_questions(blocks: Vec<Placed>) -> Vec<ReviewQuestion> {
    let (mut questions, mut text) = (Vec::new(), Vec::new());
    for (_, block) in blocks {
        let items = match (&block, block.items()) {
            // Options below a paragraph, instead of nested in a list item.
            _ if options(&block).is_some() => {
                text.push(block);
                questions.push(question(std::mem::take(&mut text), Vec::new()));
                continue;
            }
            (_, Some(items)) => items,
            (Block::Details { body, .. }, _)
                if text.is_empty()
                    && let Some(ReviewQuestion { answer, .. }) = questions.last_mut() =>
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
                match block {
                    Block::Details { body, .. } | Block::Quote(body) => {
                        answer.extend_from_slice(body)
                    }
                    _ => text.push(block.clone()),
                }
            }
            questions.push(question(std::mem::take(&mut text), answer));
        }
    }
    match questions.last_mut() {
        Some(last) => last.prompt.extend(text),
        None if text.is_empty() => {}
        None => questions.push(question(text, Vec::new())),
    }
    questions
}
