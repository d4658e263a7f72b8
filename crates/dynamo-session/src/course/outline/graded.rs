//! The graded questions that follow the last step.
//!
//! They are stored in the comments at the end of the script, where no edit of a step can erase
//! them, and become the section `## Questions` of the lesson file.
//!
//! ```text
//! # [question one] What is the smallest R that overlaps W = 2?
//! # [question wrong] 1
//! # [question right] 2
//! # [question explanation] R + W must exceed N.
//! ```

use std::fmt::Write;

use dynamo_lessons::{Block, Question, plain};
use dynamo_sim::Script;

use super::lesson::{escaped, words};
use super::one_line;

/// A question that earns a point.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct GradedQuestion {
    /// The question. The lesson adds “Choose one.” where that applies.
    pub prompt: String,
    /// The options, and whether each is correct.
    pub options: Vec<(bool, String)>,
    /// Whether students are told that exactly one option is correct.
    pub is_single_choice: bool,
    /// What students can read once they have answered.
    pub explanation: String,
}

impl GradedQuestion {
    /// A question as the author first sees it.
    pub fn blank() -> Self {
        let options = vec![(false, String::new()); 2];
        GradedQuestion { options, is_single_choice: true, ..GradedQuestion::default() }
    }

    /// Switches between one and several correct options. Of several, the first stays correct.
    pub fn set_single_choice(&mut self, is_single_choice: bool) {
        self.is_single_choice = is_single_choice;
        if is_single_choice {
            let correct = self.options.iter_mut().filter(|(is_right, _)| *is_right);
            correct.skip(1).for_each(|(is_right, _)| *is_right = false);
        }
    }

    /// What the author has yet to enter or correct.
    pub fn omission(&self) -> Option<&'static str> {
        let entered = self.entered_options().count();
        let correct = self.entered_options().filter(|(is_right, _)| *is_right).count();
        if self.prompt.is_empty() {
            Some("Enter the question.")
        } else if entered < 2 {
            Some("Enter at least two options.")
        } else if correct == 0 {
            Some("Mark an option as correct.")
        } else if correct > 1 && self.full_prompt().ends_with(Question::CHOOSE_ONE) {
            Some("The question says “Choose one.”, but several options are correct.")
        } else {
            None
        }
    }

    fn entered_options(&self) -> impl Iterator<Item = &(bool, String)> {
        self.options.iter().filter(|(_, text)| !text.is_empty())
    }

    /// The prompt that students read.
    fn full_prompt(&self) -> String {
        let prompt = &self.prompt;
        if !self.is_single_choice || prompt.ends_with(Question::CHOOSE_ONE) {
            return prompt.clone();
        }
        let period = if prompt.ends_with(char::is_alphanumeric) { "." } else { "" };
        format!("{prompt}{period} {}", Question::CHOOSE_ONE).trim_start().to_string()
    }

    /// A question of a lesson file, as far as the form can show it.
    pub(super) fn from_lesson(question: &Question) -> Self {
        // `Question::options` has none until one is correct, but an unfinished question reopens too.
        let mut options = Vec::new();
        for block in &question.text {
            let Block::List { items, .. } = block else { continue };
            options.extend(items.iter().map(|(tick, text)| (*tick == Some(true), words(text))));
        }
        let text = match question.text.first() {
            Some(Block::Paragraph(text)) => plain(text),
            _ => String::new(),
        };
        let without_rule = text.strip_suffix(Question::CHOOSE_ONE);
        GradedQuestion {
            prompt: without_rule.unwrap_or(&text).trim_end().to_string(),
            options,
            is_single_choice: without_rule.is_some(),
            explanation: words(&question.answer),
        }
    }
}

#[derive(Clone, Copy)]
enum Part {
    SingleChoice,
    MultipleChoice,
    Right,
    Wrong,
    Explanation,
}

impl Part {
    const ALL: [Part; 5] =
        [Part::SingleChoice, Part::MultipleChoice, Part::Right, Part::Wrong, Part::Explanation];

    fn tag(self) -> &'static str {
        match self {
            Part::SingleChoice => "[question one]",
            Part::MultipleChoice => "[question several]",
            Part::Right => "[question right]",
            Part::Wrong => "[question wrong]",
            Part::Explanation => "[question explanation]",
        }
    }

    fn comment(self, text: &str) -> String {
        format!("# {} {}", self.tag(), one_line(text)).trim_end().to_string()
    }

    /// The part that a comment holds, and its text.
    fn parse(comment: &str) -> Option<(Part, &str)> {
        let comment = comment.strip_prefix('#')?.trim_start();
        Part::ALL.into_iter().find_map(|it| Some((it, comment.strip_prefix(it.tag())?.trim())))
    }
}

fn is_part(comment: &str) -> bool {
    Part::parse(comment).is_some()
}

/// The questions of a script.
pub fn read(script: &Script) -> Vec<GradedQuestion> {
    let mut questions: Vec<GradedQuestion> = Vec::new();
    for (part, text) in script.closing.iter().filter_map(|comment| Part::parse(comment)) {
        // Options whose prompt was deleted in Script become an unfinished question.
        if matches!(part, Part::SingleChoice | Part::MultipleChoice) || questions.is_empty() {
            questions.push(GradedQuestion::default());
        }
        let Some(question) = questions.last_mut() else { continue };
        match part {
            Part::SingleChoice | Part::MultipleChoice => {
                question.prompt = text.into();
                question.is_single_choice = matches!(part, Part::SingleChoice);
            }
            Part::Right => question.options.push((true, text.into())),
            Part::Wrong => question.options.push((false, text.into())),
            Part::Explanation => question.explanation = text.into(),
        }
    }
    questions
}

/// Replaces the questions of a script. Its other comments stay.
pub(super) fn write(questions: &[GradedQuestion], script: &mut Script) {
    let comments = &mut script.closing;
    comments.retain(|comment| !is_part(comment));
    for question in questions {
        let kind =
            if question.is_single_choice { Part::SingleChoice } else { Part::MultipleChoice };
        comments.push(kind.comment(&question.prompt));
        for (is_right, text) in &question.options {
            let part = if *is_right { Part::Right } else { Part::Wrong };
            comments.push(part.comment(text));
        }
        if !question.explanation.is_empty() {
            comments.push(Part::Explanation.comment(&question.explanation));
        }
    }
}

/// The script with its questions at the end again, if a command was typed below them. They would
/// otherwise become that command's caption, with their answers.
pub fn moved_to_end(script: &Script) -> Option<Script> {
    let mut script = script.clone();
    let mut misplaced = Vec::new();
    for line in &mut script.lines {
        misplaced.extend(line.comments.extract_if(.., |comment| is_part(comment)));
    }
    if misplaced.is_empty() {
        return None;
    }
    script.closing.splice(0..0, misplaced);
    Some(script)
}

/// The last section of the lesson file, which is empty without questions. Like the rest of the
/// file, it is a stored format.
pub(super) fn markdown(questions: &[GradedQuestion]) -> String {
    let mut text = String::new();
    if !questions.is_empty() {
        text.push_str("\n## Questions\n");
    }
    for question in questions {
        _ = writeln!(text, "\n- {}", escaped(&question.full_prompt()));
        for (is_right, option) in question.entered_options() {
            let tick = if *is_right { 'x' } else { ' ' };
            _ = writeln!(text, "  - [{tick}] {}", escaped(option));
        }
        if !question.explanation.is_empty() {
            _ = writeln!(text, "  > {}", escaped(&question.explanation));
        }
    }
    text
}
