//! The text that a student gives to a teacher, if no learning platform records the score.

use dynamo_core::{RequestId, wire};
use dynamo_lessons::practice::PracticeProblem;
use dynamo_lessons::{Block, ReviewQuestion, plain};
use dynamo_sim::{Command, english};
use itertools::Itertools;

use super::moves::Moves;
use super::results::Results;
use super::study::Study;
use super::task::{GradedKind, GradedTask, Practice, SEPARATOR, letters, selected};

const SELF_REPORTED: &str =
    "This result is self-reported: the student's browser wrote it, and it can be edited.";

/// The code by which a teacher recognizes a lesson. It catches a mix-up, and no forgery.
pub fn code(study: &Study) -> String {
    study.practice.as_deref().map_or_else(|| short_hash(&study.id), practice_code)
}

/// The code of a practice set. Students may each have their own seed, so that is no part of it.
pub fn practice_code(practice: &Practice) -> String {
    short_hash(&practice.set.to_string())
}

fn short_hash(text: &str) -> String {
    let digits = format!("{:06X}", wire::hash(text).0 % 0x100_0000);
    format!("{}-{}", &digits[..3], &digits[3..])
}

/// A student's work on a lesson or a practice set.
pub(crate) struct HandIn<'a> {
    /// The student's name.
    pub name: &'a str,
    /// The name with which this work was first handed in, if it has been.
    pub handed_in_as: Option<&'a str>,
    /// Which attempt on the student's device it is, if the device keeps it.
    pub attempt: Option<usize>,
    /// The salt of the link that has assigned a practice set, if it has one.
    pub assignment: Option<u32>,
    /// Whether the student has opened it by themselves, apart from their attempts at an assignment.
    pub is_own_practice: bool,
    /// The lesson.
    pub study: &'a Study,
    /// What they have achieved in it.
    pub results: &'a Results,
    /// The moves in the exercise with a task number, if they were recorded.
    pub moves: &'a dyn Fn(usize) -> Option<Moves>,
    /// The address of the page, if others can open it.
    pub page: Option<&'a str>,
}

impl HandIn<'_> {
    /// The whole text: a paragraph for the student and the score, and one for each task.
    pub(crate) fn text(&self) -> String {
        let mut paragraphs = vec![self.head()];
        paragraphs.extend(self.study.tasks.iter().map(|task| self.task(task)));
        paragraphs.push(vec![SELF_REPORTED.into()]);
        paragraphs.iter().map(|lines| lines.join("\n") + "\n").join("\n")
    }

    fn head(&self) -> Vec<String> {
        let mut lines = vec![
            format!("Name: {}", self.name.trim()),
            format!("Title: {}", self.study.lesson.title),
            format!("Code: {}", code(self.study)),
            format!("Score: {}", self.score()),
        ];
        // Two assignments with the same kinds of problems have the same code.
        if let Some(salt) = self.assignment {
            lines.push(format!("Assignment: {salt}"));
        }
        if let Some(number) = self.attempt {
            let remark = if self.is_own_practice { " (own practice)" } else { "" };
            lines.push(format!("Attempt: {number} on this device{remark}"));
        }
        // A student can correct their name, but cannot pass off another's work without a trace.
        if let Some(first) = self.handed_in_as.filter(|first| *first != self.name.trim()) {
            lines.push(format!("First handed in as: {first}"));
        }
        if let Some(practice) = &self.study.practice {
            // The answers mean nothing without the problems that this student has drawn.
            let link = self.link(&practice.fragment());
            let seed = format!("{}, seed {}", practice.set, practice.seed);
            lines.push(format!("Problems: {}", link.unwrap_or(seed)));
        }
        lines
    }

    /// As on a learning platform, a task without a result counts as 0.
    fn score(&self) -> String {
        let tasks = &self.study.tasks;
        let earned: f64 = tasks.iter().map(|task| self.points(task)).sum();
        let score = self.results.score(self.study);
        let percent = (score * 100.0).round();
        let points = format!("{earned} of {}", english::counted(tasks.len(), "point"));
        // A score never falls, even if a later version of the lesson has other tasks.
        if score * tasks.len() as f64 > earned + 0.001 {
            return format!("{percent}%, kept from an earlier visit (now {points})");
        }
        format!("{percent}% ({points})")
    }

    fn points(&self, task: &GradedTask) -> f64 {
        let is_right = self.results.right.contains(&task.number);
        if is_right { self.results.worth(task.number) } else { 0.0 }
    }

    fn task(&self, task: &GradedTask) -> Vec<String> {
        let mut lines = vec![self.heading(task)];
        if !self.results.is_graded(task.number) {
            lines.push("Not answered".into());
        } else if task.kind == GradedKind::Exercise {
            lines.extend(self.exercise(task));
        } else {
            lines.extend(self.answer(task));
        }
        lines.push(format!("Points: {} of 1", self.points(task)));
        lines
    }

    fn heading(&self, task: &GradedTask) -> String {
        match task.kind {
            GradedKind::Problem => format!("Problem {}", task.title),
            // The task's own title may be "Exercise 1", where the step has "Your turn: Crash n3."
            GradedKind::Exercise => {
                let title = &self.study.lesson.steps[task.step_index()].title;
                let title = title.strip_prefix("Your turn: ").unwrap_or(title);
                if title.starts_with("Exercise") {
                    title.into()
                } else {
                    format!("Exercise: {title}")
                }
            }
            GradedKind::Question => format!("{}: {}", task.title, prompt(self.question(task))),
        }
    }

    fn question(&self, task: &GradedTask) -> &ReviewQuestion {
        &self.study.lesson.questions[task.question_index()]
    }

    fn answer(&self, task: &GradedTask) -> Vec<String> {
        let Some(response) = self.results.responses.get(&task.number) else {
            return vec!["Answer not recorded".into()];
        };
        match &self.study.practice {
            _ if response.is_empty() => vec!["Answer shown".into()],
            Some(practice) => {
                let (_, problem) = &practice.problems[task.step_index()];
                answered_parts(problem, response)
            }
            None => chosen_options(self.question(task), response),
        }
    }

    fn exercise(&self, task: &GradedTask) -> Vec<String> {
        let is_solved = self.results.right.contains(&task.number);
        let outcome = if is_solved { "Solved" } else { "Solution shown" };
        let outcome = match self.results.hints.get(&task.number).copied().unwrap_or(0) {
            0 => outcome.into(),
            tips => format!("{outcome} after {}", english::counted(tips, "tip")),
        };
        let Some(moves) = (self.moves)(task.number) else {
            return vec![format!("{outcome}, moves not recorded")];
        };
        if moves.commands.is_empty() {
            return vec![outcome];
        }
        let mut lines = vec![if is_solved {
            format!("{outcome}, with these moves:")
        } else {
            format!("{outcome}. The student had tried:")
        }];
        for (number, command) in (1..).zip(&moves.commands) {
            lines.push(format!("  {number}. {command}"));
        }
        if let Some(request) = moves.commands.iter().find_map(|command| request_of(command)) {
            let RequestId { client, operation } = request;
            lines.push(format!("  ({request} is request {operation} of client {client}.)"));
        }
        if let Some(link) = moves.fragment.and_then(|fragment| self.link(&fragment)) {
            lines.push(format!("Watch from where the student took over: {link}"));
        }
        lines
    }

    fn link(&self, fragment: &str) -> Option<String> {
        self.page.map(|page| format!("{page}#{fragment}"))
    }
}

/// The request that a command sends. A teacher who only clicks has never seen its notation.
fn request_of(command: &str) -> Option<RequestId> {
    command.parse::<Command>().ok()?.request()
}

/// The paragraphs of a question, as one line.
fn prompt(question: &ReviewQuestion) -> String {
    let paragraph = |block: &Block| match block {
        Block::Paragraph(text) => Some(plain(text)),
        _ => None,
    };
    question.prompt.iter().filter_map(paragraph).join(" ")
}

fn chosen_options(question: &ReviewQuestion, response: &str) -> Vec<String> {
    let options = &question.options;
    let line = |index| format!("Answer: ({}) {}", letters(&[index]), plain(&options[index].text));
    selected(response, options.len()).into_iter().map(line).collect()
}

fn answered_parts(problem: &PracticeProblem, response: &str) -> Vec<String> {
    let answers = problem.parts.iter().zip(response.split(SEPARATOR));
    answers
        .map(|(part, answer)| format!("{}: {answer}", part.label.trim_end_matches(':')))
        .collect()
}
