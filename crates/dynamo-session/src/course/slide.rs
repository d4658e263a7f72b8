//! What a class sees of a step or a review question, on a projector or on paper.

use dynamo_explain::claims::Fragment;
use dynamo_lessons::results::describe;
use dynamo_lessons::{Act, Answer, Block, Inline, LessonStep};
use dynamo_sim::script::{ContextChoice, OperationKind};
use dynamo_sim::{Command, Moment, Setup};

use super::prose::prose;
use super::study::Study;
use crate::trace::order;

/// A step or a review question. Until it is revealed, it contains nothing of its answer.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Slide {
    /// What it asks for, such as "Question 2". Empty if it is only watched or read.
    pub label: String,
    /// Its heading, which may be the question.
    pub heading: Vec<Inline>,
    /// The author's text.
    pub text: Vec<Block>,
    /// The options to choose from.
    pub options: Vec<Answer>,
    /// The solution of an exercise or a problem, one sentence for each part.
    pub solution: Vec<String>,
    /// The author's text about the result.
    pub after: Vec<Block>,
    /// The run's own caption of the result, if the author has written none.
    pub caption: Vec<Block>,
    /// Whether it has its answer.
    pub is_answered: bool,
}

impl Slide {
    /// A step of a lesson, or a problem of a practice set without its statement.
    pub fn of_step(study: &Study, index: usize, is_answered: bool) -> Slide {
        let (steps, setup) = (&study.lesson.steps, &study.lesson.script.setup);
        let step = &steps[index];
        let count = steps[..=index].iter().filter(|it| kind(it) == kind(step)).count();
        let mut slide = Slide {
            label: kind(step).map(|it| format!("{it} {count}")).unwrap_or_default(),
            heading: vec![Inline::Text(step.title.clone())],
            options: step.prediction.clone(),
            after: prose(&step.after),
            ..Slide::default()
        };
        // That text tells the result, so it comes with its picture.
        if !study.has_automatic_text(index) {
            slide.text = prose(&step.text);
        }
        if step.title == slide.label {
            slide.label.clear();
        }
        if let Act::Goal(goal) = &step.act
            && is_answered
        {
            slide.solution = goal.solution.iter().map(|it| sentence(&it.command, setup)).collect();
        }
        if let Some((_, problem)) = study.practice.as_ref().map(|it| &it.problems[index]) {
            slide.solution =
                problem.parts.iter().map(|it| format!("{}: {}", it.label, it.answer)).collect();
            slide.after = problem.explanation_blocks();
        }
        slide.answered(is_answered)
    }

    /// The text that the run has given to a step without one.
    pub(super) fn automatic_text(study: &Study, index: usize) -> Vec<Block> {
        prose(&study.lesson.steps[index].text)
    }

    /// The parts of the open exercise's solution up to a moment.
    pub(super) fn solution_until(study: &Study, end: Moment) -> Vec<String> {
        let Act::Goal(goal) = &study.lesson.steps[study.step].act else { return Vec::new() };
        let given = goal.solution.iter().filter_map(order::timed).filter(|(at, _)| *at <= end);
        given.map(|(_, command)| sentence(&command, &study.lesson.script.setup)).collect()
    }

    /// A review question.
    pub fn of_question(study: &Study, index: usize, is_answered: bool) -> Slide {
        let question = &study.lesson.questions[index];
        let (label, text) = (format!("Review question {}", index + 1), question.prompt.clone());
        let (label, heading, text) = match &text[..] {
            [Block::Paragraph(only)] => (label, only.clone(), Vec::new()),
            _ => (String::new(), vec![Inline::Text(label)], text),
        };
        let (options, after) = (question.options.clone(), question.answer.clone());
        Slide { label, heading, text, options, after, ..Slide::default() }.answered(is_answered)
    }

    fn answered(mut self, is_answered: bool) -> Slide {
        self.is_answered = is_answered;
        if !is_answered {
            (self.solution, self.after) = Default::default();
            for option in &mut self.options {
                (option.is_right, option.why) = Default::default();
            }
        }
        self
    }
}

/// What a step asks for, if anything.
pub(crate) fn kind(step: &LessonStep) -> Option<&'static str> {
    match step.act {
        Act::Goal(_) => Some("Exercise"),
        _ => (!step.prediction.is_empty()).then_some("Question"),
    }
}

/// A command with all that a student has to choose for it.
fn sentence(command: &Command, setup: &Setup) -> String {
    let Command::Operation(request) = command else {
        let phrase = describe(&format!("result command {command}"), setup);
        let phrase = phrase.unwrap_or_else(|| Fragment::plain(setup.print_command(command)));
        return phrase.capitalized() + ".";
    };
    let (verb, quorum, is_blind) = match &request.kind {
        OperationKind::Get { .. } => ("gets".into(), 'R', false),
        OperationKind::Put { value, context } => (
            value.as_ref().map_or("deletes".into(), |it| format!("puts “{}” in", it.as_str())),
            'W',
            *context == ContextChoice::None,
        ),
    };
    let name = |node: dynamo_core::NodeId| {
        let named = setup.layout.names.get(usize::from(node.0).wrapping_sub(1));
        named.cloned().unwrap_or_else(|| node.to_string())
    };
    let choices = [
        request.via.map(|it| format!(" through {}", name(it))),
        request.needed.map(|it| format!(" with {quorum} = {it}")),
        request.strictness.map(|it| format!(" ({it} quorum)")),
        is_blind.then(|| ", as a blind write".into()),
    ];
    let choices: String = choices.into_iter().flatten().collect();
    format!("{} {verb} {}{choices}.", request.request.client, request.key.as_str())
}
