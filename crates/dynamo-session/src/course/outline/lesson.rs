//! An outline as a lesson file, and back.

use std::fmt::Write;

use dynamo_analysis::overview::Tab;
use dynamo_core::Duration;
use dynamo_explain::steps::notes::Note;
use dynamo_lessons::results::describe;
use dynamo_lessons::{Act, Lesson, LessonStep, plain};
use dynamo_sim::script::{Line, Trigger};
use dynamo_sim::{Script, Setup};

use super::graded::{self, GradedQuestion};
use super::text::{escaped, first_paragraph};
use super::{Choice, Outline, StepQuestion, StepRole, about, description, one_line};
use crate::selection::arrangement::Arrangement;
use crate::selection::step_view::StepView;
use crate::trace::shared::SharedRun;

const UNTITLED: &str = "Untitled lesson";

impl Outline {
    /// The steps that the lesson has, each with the first step of the run that it includes.
    pub fn sections(&self) -> Vec<(usize, usize)> {
        let mut sections = Vec::new();
        for (last, item) in self.items.iter().enumerate() {
            let is_exercise = item.question.role == StepRole::Exercise;
            let first = if is_exercise { self.beginning(last) } else { last };
            // The earlier steps of a solution lose the sections that they had of their own.
            sections.truncate(sections.len() - (last - first));
            sections.push((first, last));
        }
        sections
    }

    /// The step of the lesson that includes a step of the run.
    pub fn section_of(&self, step: usize) -> usize {
        self.sections().partition_point(|(_, last)| *last < step)
    }

    /// The lesson as Markdown.
    pub fn markdown(&self, shared: &SharedRun) -> String {
        let (run, steps) = (shared.get(), shared.index().steps.all());
        let (mut script, sections) = (run.script().clone(), self.sections());
        for &(first, last) in &sections {
            // Steps inside a solution have no text in the lesson, and so keep their captions.
            for (index, step) in steps[first..last].iter().enumerate() {
                let note = Note::of(&run, steps, step);
                if index == 0 || !note.question.is_empty() {
                    Note { question: Vec::new(), ..note }.write(&mut script, &run, steps, step);
                }
            }
            Note::default().write(&mut script, &run, steps, &steps[last]);
        }
        if let Some(end) = self.items.last().map(|it| it.stop.time + Duration::millis(1)) {
            script.until = Some(end.max(script.horizon()));
        }
        let (mut body, mut arrangement, mut counts) =
            (String::new(), Arrangement::default(), [0; 3]);
        for (first, last) in sections {
            let (item, question) = (&self.items[last], &self.items[last].question);
            let (count, stop) = (&mut counts[question.role as usize], item.stop);
            *count += 1;
            let (heading, text, after) = match question.role {
                StepRole::Watch => (format!("Watch: {}", steps[last].label), &item.caption, ""),
                StepRole::Predict => {
                    (format!("Prediction {count}"), &question.prompt, &*item.caption)
                }
                StepRole::Exercise => {
                    (format!("Exercise {count}"), &question.prompt, &*item.caption)
                }
            };
            paragraph(&mut body, "## ", &heading);
            paragraph(&mut body, "", text);
            if std::mem::replace(&mut arrangement, item.arrangement) != item.arrangement {
                block(&mut body, "dynamo-view", &view_block(arrangement));
            }
            let mut act = String::new();
            if question.role == StepRole::Exercise {
                let from = self.stop_before(first);
                let is_solution = |line: &Line| self.is_solution(first, last, line);
                _ = writeln!(act, "goal result\nfrom {from}");
                for line in script.lines.iter().filter(|it| is_solution(it)) {
                    line.comments.iter().for_each(|it| _ = writeln!(act, "{it}"));
                    if let Trigger::At(at) = line.trigger {
                        let command = script.setup.print_command(&line.command);
                        _ = writeln!(act, "solution at {at} {command}");
                    }
                }
                script.lines.retain(|it| !is_solution(it));
            } else if question.role == StepRole::Predict {
                body.push('\n');
                for Choice { is_right, text } in
                    question.options.iter().filter(|it| !it.text.is_empty())
                {
                    _ = writeln!(
                        body,
                        "- [{}] {}",
                        if *is_right { 'x' } else { ' ' },
                        escaped(text)
                    );
                }
            }
            block(&mut body, "dynamo", &format!("{act}until {stop}"));
            if question.role == StepRole::Exercise {
                block(&mut body, LessonStep::REQUIREMENTS, &question.goal);
                paragraph(&mut body, "> ", &question.hint);
            }
            paragraph(&mut body, "", after);
        }
        let title = script.title().filter(|it| !it.is_empty()).unwrap_or(UNTITLED).to_string();
        let mut text = format!("# {}\n", escaped(&title));
        paragraph(&mut text, "", &description(&script));
        script.about.clear();
        graded::write(&[], &mut script);
        block(&mut text, "dynamo", &script.to_string());
        text + &body + &graded::markdown(&self.graded)
    }

    /// The run that a lesson file describes, unless its outline would lose something of the file.
    pub(crate) fn script_of(text: &str) -> Option<Script> {
        let lesson: Lesson = text.parse().ok()?;
        let stops = lesson.steps.iter().map(LessonStep::stop).collect::<Option<Vec<_>>>()?;
        let title = if lesson.title == UNTITLED { "" } else { &lesson.title };
        let about = about(title, &first_paragraph(&lesson.about));
        let run = SharedRun::play(Script { about, ..lesson.script.clone() });
        let old = Outline::of(&run, Arrangement::default());
        let (mut new, mut first) = (old.clone(), 0);
        for (index, (step, stop)) in lesson.steps.iter().zip(&stops).enumerate() {
            // Of several steps that end together, the last ones are left for the lesson's next steps.
            let later = stops[index + 1..].iter().filter(|it| *it == stop).count();
            let ends = |it: &usize| new.items[*it].stop == *stop;
            let last = (first..new.items.len()).rev().filter(ends).nth(later)?;
            let role = match step.act {
                Act::Goal(_) => StepRole::Exercise,
                _ if step.prediction.is_empty() => StepRole::Watch,
                _ => StepRole::Predict,
            };
            let goal = match &step.act {
                Act::Goal(goal) => checklist_lines(&goal.requirements, &lesson.script.setup),
                _ => String::new(),
            };
            let (item, view) = (&mut new.items[last], StepView::of(&lesson, index));
            item.caption =
                first_paragraph(if role == StepRole::Watch { &step.text } else { &step.after });
            item.arrangement = Arrangement { view: view.tab, ..Arrangement::of(view.mode) };
            item.question = StepQuestion {
                role,
                prompt: if role == StepRole::Watch {
                    String::new()
                } else {
                    first_paragraph(&step.text)
                },
                options: step
                    .prediction
                    .iter()
                    .map(|it| Choice::new(it.is_right, plain(&it.text)))
                    .collect(),
                goal,
                hint: step.hints.first().map(|it| plain(it)).unwrap_or_default(),
                begins: false,
            };
            new.begin(last, first);
            first = last + 1;
        }
        new.graded = lesson.questions.iter().map(GradedQuestion::from_lesson).collect();
        // An automatic step inherits a look, so one that was just noted may have to be overridden.
        let script = new.annotated(&old, &run);
        run.annotate(&script);
        let script = new.annotated(&Outline::of(&run, Arrangement::default()), &run);
        run.annotate(&script);
        let again = Outline::of(&run, Arrangement::default()).markdown(&run);
        letters(&again).eq(letters(text)).then_some(script)
    }
}

/// The checklist has no place for feedback or other requirements beside results.
fn checklist_lines(requirements: &str, setup: &Setup) -> String {
    let fits = |line: &&str| describe(line, setup).is_some() || line.trim() == requirements.trim();
    requirements.lines().filter(fits).map(one_line).collect::<Vec<_>>().join("\n")
}

/// The characters of a file that matter: not layout, escapes or the style of quotation marks.
fn letters(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter_map(|it| match it {
        '\\' | '\u{feff}' => None,
        '‘' | '’' => Some('\''),
        '“' | '”' => Some('"'),
        _ => (!it.is_whitespace()).then(|| it.to_ascii_lowercase()),
    })
}

fn paragraph(into: &mut String, marker: &str, text: &str) {
    if !text.is_empty() {
        _ = writeln!(into, "\n{marker}{}", escaped(text));
    }
}

fn block(into: &mut String, language: &str, code: &str) {
    _ = writeln!(into, "\n```{language}\n{}\n```", code.trim_end());
}

fn view_block(arrangement: Arrangement) -> String {
    let mode = format!("mode {}", arrangement.mode.name());
    match arrangement.view {
        None => mode,
        Some(Tab::Load) => mode + "\nchart hashing",
        Some(Tab::Traffic) => mode + "\nchart latency",
        Some(Tab::Gossip) => format!("gossip\n{mode}\nlayout side"),
        Some(view) => format!("{}\n{mode}", view.name()),
    }
}
