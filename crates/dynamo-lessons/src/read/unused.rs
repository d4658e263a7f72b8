//! Warnings about the parts of a lesson file that have no effect. Each names its remedy.

use dynamo_sim::script::nearest;

use crate::markdown::{Block, plain};
use crate::syntax::problem;
use crate::{Act, LessonStep, Problem, ViewBlock};

pub(crate) const SECTION: &str = "these questions are ignored, because another `## Questions` follows. \
    Move them to the end of that section";
pub(crate) const PREDICTION: &str = "these options are ignored, because a step has only one list of them. \
    Give each question its own `##` heading, or put graded ones under `## Questions`";
pub(crate) const VIEW: &str = "this view is ignored, because the step has another one. \
    Delete it, or move it to a step of its own";
const STRAY_OPTIONS: &str = "options here are shown as a plain list. \
    Put them directly below a step's text, or below a question under `## Questions`";
const SECOND_OPTIONS: &str = "a question in this list has two lists of options, and the second is \
    ignored. Give it a question of its own";
const NO_RIGHT_OPTION: &str = "a question here is not graded. Mark its correct option with `[x]`";
const NO_BOX: &str = "an item of this list has no box, and counts as a wrong option. \
    Begin it with `[ ]` or `[x]`, or indent it to explain an option";
const AFTER_UNTIL: &str = "a step ends at one `until`, so the rest of this block is not used as \
    written. Move it to a step of its own, or begin an exercise with its `goal` line";

/// The languages of the blocks that the engine reads.
const LANGUAGES: [&str; 3] = ["dynamo", ViewBlock::LANGUAGE, LessonStep::REQUIREMENTS];

type Items = [(Option<bool>, Vec<Block>)];

/// The warnings about a file, in the order of their lines.
#[derive(Default)]
pub(crate) struct Warnings(Vec<Problem>);

impl Warnings {
    pub(crate) fn into_problems(self) -> Vec<Problem> {
        self.0
    }

    fn add(&mut self, line: usize, text: &str) {
        let warning = problem(line, text);
        if !self.0.contains(&warning) {
            self.0.insert(self.0.partition_point(|earlier| earlier.line <= line), warning);
        }
    }

    /// Notes the line of something that counts only once, and reports the one that it replaces.
    pub(crate) fn replace(&mut self, last: &mut Option<usize>, line: usize, text: &str) {
        if let Some(replaced) = last.replace(line) {
            self.add(replaced, text);
        }
    }

    /// Notes each line of a block that begins with a keyword which counts only once, and reports
    /// the lines that are replaced.
    pub(crate) fn check_repeated(
        &mut self,
        last: &mut Option<usize>,
        fence: usize,
        code: &str,
        keyword: &str,
    ) {
        for line in lines_with(fence, code, keyword) {
            self.replace(
                last,
                line,
                &format!("`{keyword}` is repeated below, and only one counts. Delete one"),
            );
        }
    }

    pub(crate) fn check_comments(&mut self, text: &str) {
        let closed = text.rfind("-->").unwrap_or(0);
        if let Some(open) = text[closed..].find("\n<!--") {
            let line = text[..=closed + open].lines().count() + 1;
            self.add(line, "this comment hides the rest of the file. End it with `-->`");
        }
    }

    /// Checks a block that is only displayed, for anything that was meant to do more.
    pub(crate) fn check_text(&mut self, line: usize, block: &Block) {
        match block {
            Block::Code(language, code) => {
                if let Some(remedy) = remedy(language, code) {
                    self.add(line, &remedy);
                }
            }
            Block::Paragraph(text) if plain(text).starts_with("##") => {
                self.add(line, "this line starts no step. Put a space after `##`");
            }
            _ if task_list(block).is_some() => self.add(line, STRAY_OPTIONS),
            _ => block.children().into_iter().for_each(|child| self.check_text(line, child)),
        }
    }

    pub(crate) fn check_options(&mut self, line: usize, items: &Items) {
        for (ticked, blocks) in items {
            if ticked.is_none() {
                self.add(line, NO_BOX);
            }
            blocks.iter().for_each(|block| self.check_text(line, block));
        }
    }

    /// Checks a block under `## Questions`: a list of questions, or a part of one.
    pub(crate) fn check_review(&mut self, line: usize, block: &Block) {
        let questions = block.items().filter(|_| task_list(block).is_none());
        for question in questions.unwrap_or_else(|| vec![std::slice::from_ref(block)]) {
            let mut options_line = None;
            for part in question {
                let Some(items) = task_list(part) else {
                    self.check_text(line, part);
                    continue;
                };
                self.replace(&mut options_line, line, SECOND_OPTIONS);
                self.check_options(line, items);
                if items.iter().all(|(ticked, _)| *ticked != Some(true)) {
                    self.add(line, NO_RIGHT_OPTION);
                }
            }
        }
    }

    pub(crate) fn check_heading(&mut self, step: &LessonStep) {
        let is_review = matches!(&*step.title.to_lowercase(), "questions" | "review questions");
        if is_review && step.act == Act::Read && !step.prediction.is_empty() {
            self.add(
                step.line,
                "this heading starts an ungraded step. For a quiz, write `## Questions`",
            );
        }
    }

    pub(crate) fn check_action(&mut self, fence: usize, code: &str, action: &Act) {
        if let Act::Goal(_) = action {
            for keyword in ["from", "until"] {
                self.check_repeated(&mut None, fence, code, keyword);
            }
            for line in lines_with(fence, code, "solution when") {
                self.add(line, "a solution cannot wait for an event. Write `solution at TIME`");
            }
            return;
        }
        let lines = (fence + 1..).zip(code.lines().map(str::trim));
        let mut filled = lines.filter(|(_, text)| !text.is_empty() && !text.starts_with('#'));
        if let Some((line, _)) = filled.nth(1) {
            self.add(line, AFTER_UNTIL);
        }
    }

    pub(crate) fn check_view(&mut self, fence: usize, code: &str, earlier: &[LessonStep]) {
        for keyword in ["mode", "chart", "clocks", "layout", "solution"] {
            self.check_repeated(&mut None, fence, code, keyword);
        }
        if lines_with(fence, code, "traffic").is_empty() {
            for line in lines_with(fence, code, "compare mode") {
                self.add(line, "quorums are compared only under traffic. Add a `traffic` line");
            }
        }
        let exercises = (1..).zip(earlier).filter(|(_, step)| matches!(step.act, Act::Goal(_)));
        let valid: Vec<usize> = exercises
            .flat_map(|(number, _)| lines_with(fence, code, &format!("solution {number}")))
            .collect();
        for line in lines_with(fence, code, "solution") {
            if !valid.contains(&line) {
                self.add(line, "no solution is shown. Give the step number of an earlier exercise");
            }
        }
    }
}

/// The numbers of a block's lines that begin with these words.
fn lines_with(fence: usize, code: &str, start: &str) -> Vec<usize> {
    let begins = |text: &str| {
        let mut words = text.split([' ', '\t', '=']).filter(|word| !word.is_empty());
        start
            .split(' ')
            .all(|wanted| words.next().is_some_and(|word| word.eq_ignore_ascii_case(wanted)))
    };
    (fence + 1..).zip(code.lines()).filter(|(_, text)| begins(text)).map(|(line, _)| line).collect()
}

fn task_list(block: &Block) -> Option<&Items> {
    let Block::List { items, .. } = block else { return None };
    items.iter().any(|(ticked, _)| ticked.is_some()).then_some(items)
}

/// What to do about a block of code that the engine does not read, if it seems meant for it.
fn remedy(language: &str, code: &str) -> Option<String> {
    if LANGUAGES.contains(&language) {
        return Some(format!(
            "a `{language}` block has no effect here. Move it below the `##` heading of its step, \
             outside any list or quotation"
        ));
    }
    let keyword = code.split_whitespace().next().unwrap_or_default();
    let is_unmarked = language.is_empty()
        && (["goal", "until", "result", "request", "action", "missing", "mode"].contains(&keyword)
            || ViewBlock::read(code).is_ok_and(|view| view.tab.is_some()));
    let is_meant =
        is_unmarked || language.contains("dynamo") || ["require", "view"].contains(&language);
    let any = || is_meant.then(|| "`dynamo`, `dynamo-view` or `dynamo-require`".into());
    let meant = nearest(language, LANGUAGES).or_else(any)?;
    Some(format!("this block has no effect, and students see it as code. Mark it {meant}"))
}
