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

use dynamo_lessons::{Answer, Block, ReviewQuestion, plain};
use dynamo_sim::Script;
use strum::VariantArray;

use super::text::{escaped, first_paragraph};
use super::{Choice, one_line};

/// A question that earns a point.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct GradedQuestion {
    /// The question. The lesson adds “Choose one.” where that applies.
    pub prompt: String,
    /// The options.
    pub options: Vec<Choice>,
    /// Whether students are told that exactly one option is right.
    pub is_single_choice: bool,
    /// What students can read once they have answered.
    pub explanation: String,
}

impl GradedQuestion {
    /// A question as the author first sees it.
    pub fn blank() -> Self {
        let options = vec![Choice::default(); 2];
        GradedQuestion { options, is_single_choice: true, ..GradedQuestion::default() }
    }

    /// Switches between one and several right options. Of several, the first stays right.
    pub fn set_single_choice(&mut self, is_single_choice: bool) {
        self.is_single_choice = is_single_choice;
        if is_single_choice {
            for option in self.options.iter_mut().filter(|option| option.is_right).skip(1) {
                option.is_right = false;
            }
        }
    }

    /// What the author has yet to enter or change.
    pub fn flaw(&self) -> Option<&'static str> {
        let entered = self.entered_options().count();
        let right = self.entered_options().filter(|option| option.is_right).count();
        if self.prompt.is_empty() {
            Some("Enter the question.")
        } else if entered < 2 {
            Some("Enter at least two options.")
        } else if right == 0 {
            Some("Mark an option as correct.")
        } else if !self.is_single_choice && self.prompt.ends_with(ReviewQuestion::CHOOSE_ONE) {
            Some("The question says “Choose one.” Delete that, or switch to Choose one.")
        } else if self.is_single_choice && right > 1 {
            // The form prevents this, but Script and Markdown do not.
            Some("Mark only one option as correct, or switch to Select all that apply.")
        } else {
            None
        }
    }

    fn entered_options(&self) -> impl Iterator<Item = &Choice> {
        self.options.iter().filter(|option| !option.text.is_empty())
    }

    /// The prompt that students read.
    fn full_prompt(&self) -> String {
        let prompt = &self.prompt;
        if !self.is_single_choice || prompt.ends_with(ReviewQuestion::CHOOSE_ONE) {
            return prompt.clone();
        }
        if prompt.is_empty() {
            return ReviewQuestion::CHOOSE_ONE.into();
        }
        let period = if prompt.ends_with(char::is_alphanumeric) { "." } else { "" };
        format!("{prompt}{period} {}", ReviewQuestion::CHOOSE_ONE)
    }

    /// A question of a lesson file, as far as the form can show it. Nothing is lost, because
    /// `Outline::script_of` refuses a file that it cannot generate again.
    pub(super) fn from_lesson(question: &ReviewQuestion) -> Self {
        let choice = |option: &Answer| Choice::new(option.is_right, plain(&option.text));
        let mut options: Vec<Choice> = question.options.iter().map(choice).collect();
        // Until one is right, the options are a list in the prompt. Such a question reopens too.
        for block in &question.prompt {
            let Block::List { items, .. } = block else { continue };
            options.extend(
                items
                    .iter()
                    .map(|(tick, text)| Choice::new(*tick == Some(true), first_paragraph(text))),
            );
        }
        let text = match question.prompt.first() {
            Some(Block::Paragraph(text)) => plain(text),
            _ => String::new(),
        };
        let without_rule = text.strip_suffix(ReviewQuestion::CHOOSE_ONE);
        GradedQuestion {
            prompt: without_rule.unwrap_or(&text).trim_end().to_string(),
            options,
            is_single_choice: without_rule.is_some(),
            explanation: first_paragraph(&question.answer),
        }
    }
}

/// The kinds of comments that store a question.
#[derive(Clone, Copy, VariantArray)]
enum QuestionLine {
    SingleChoice,
    MultipleChoice,
    Right,
    Wrong,
    Explanation,
}

impl QuestionLine {
    fn tag(self) -> &'static str {
        match self {
            QuestionLine::SingleChoice => "[question one]",
            QuestionLine::MultipleChoice => "[question several]",
            QuestionLine::Right => "[question right]",
            QuestionLine::Wrong => "[question wrong]",
            QuestionLine::Explanation => "[question explanation]",
        }
    }

    fn comment(self, text: &str) -> String {
        format!("# {} {}", self.tag(), one_line(text)).trim_end().to_string()
    }

    /// The kind of a comment, and its text.
    fn parse(comment: &str) -> Option<(QuestionLine, &str)> {
        let comment = comment.strip_prefix('#')?.trim_start();
        QuestionLine::VARIANTS
            .iter()
            .copied()
            .find_map(|it| Some((it, comment.strip_prefix(it.tag())?.trim())))
    }
}

fn is_question_comment(comment: &str) -> bool {
    QuestionLine::parse(comment).is_some()
}

/// The questions of a script.
pub(crate) fn read(script: &Script) -> Vec<GradedQuestion> {
    let mut questions: Vec<GradedQuestion> = Vec::new();
    for (kind, text) in script.closing.iter().filter_map(|comment| QuestionLine::parse(comment)) {
        // Options whose prompt was deleted in Script become an unfinished question.
        if matches!(kind, QuestionLine::SingleChoice | QuestionLine::MultipleChoice)
            || questions.is_empty()
        {
            questions.push(GradedQuestion::default());
        }
        let Some(question) = questions.last_mut() else { continue };
        match kind {
            QuestionLine::SingleChoice | QuestionLine::MultipleChoice => {
                question.prompt = text.into();
                question.is_single_choice = matches!(kind, QuestionLine::SingleChoice);
            }
            QuestionLine::Right => question.options.push(Choice::new(true, text)),
            QuestionLine::Wrong => question.options.push(Choice::new(false, text)),
            QuestionLine::Explanation => question.explanation = text.into(),
        }
    }
    questions
}

/// Replaces the questions of a script. Its other comments stay.
pub(super) fn write(questions: &[GradedQuestion], script: &mut Script) {
    let comments = &mut script.closing;
    comments.retain(|comment| !is_question_comment(comment));
    for question in questions {
        let kind = if question.is_single_choice {
            QuestionLine::SingleChoice
        } else {
            QuestionLine::MultipleChoice
        };
        comments.push(kind.comment(&question.prompt));
        for Choice { is_right, text } in &question.options {
            let kind = if *is_right { QuestionLine::Right } else { QuestionLine::Wrong };
            comments.push(kind.comment(text));
        }
        if !question.explanation.is_empty() {
            comments.push(QuestionLine::Explanation.comment(&question.explanation));
        }
    }
}

/// The script with its questions at the end again, if a command was typed below them. They would
/// otherwise become that command's caption, with their answers. `None` if no question is misplaced.
pub(crate) fn moved_to_end(script: &Script) -> Option<Script> {
    let mut script = script.clone();
    let mut misplaced = Vec::new();
    for line in &mut script.lines {
        misplaced.extend(line.comments.extract_if(.., |comment| is_question_comment(comment)));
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
        for Choice { is_right, text: option } in question.entered_options() {
            let tick = if *is_right { 'x' } else { ' ' };
            _ = writeln!(text, "  - [{tick}] {}", escaped(option));
        }
        if !question.explanation.is_empty() {
            _ = writeln!(text, "  > {}", escaped(&question.explanation));
        }
    }
    text
}
