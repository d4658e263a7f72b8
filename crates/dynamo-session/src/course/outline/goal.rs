//! The goal of an exercise: a checklist of the conditions that its author's clicks meet.

use dynamo_explain::claims::Fragment;
use dynamo_lessons::results::{Clicks, Condition, describe};
use dynamo_lessons::trials::Trials;
use dynamo_sim::script::{Line, Trigger};

use super::{Choice, Outline, StepRole};
use crate::trace::shared::SharedRun;

/// The conditions that a goal can have.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Checklist {
    /// In the order in which they come true.
    pub entries: Vec<GoalCondition>,
}

/// A condition.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalCondition {
    /// What has to happen.
    pub phrase: Fragment,
    /// How narrow it can be: labels with their `dynamo-require` lines.
    pub variants: Vec<(String, Vec<String>)>,
    /// The variant that the goal has, if it is ticked.
    pub chosen: Option<usize>,
    /// Its place if the most interesting condition comes first.
    pub rank: usize,
    /// Whether it requires the action at which students take over.
    is_first: bool,
}

impl Checklist {
    /// The goal after an entry has been ticked, narrowed or cleared.
    pub fn goal_with(&self, entry: usize, variant: Option<usize>) -> String {
        let lines = self.entries.iter().enumerate().filter_map(|(index, it)| {
            let chosen = if index == entry { variant } else { it.chosen };
            Some(it.variants.get(chosen?)?.1.join("\n"))
        });
        lines.collect::<Vec<_>>().join("\n")
    }

    /// The mildest entry that would require the action at which students take over, if the goal
    /// does not. Students have more faults than a trial can try, so only a request is tried out.
    pub fn unrequired(&self, trials: &Trials) -> Option<usize> {
        let entries = self.entries.iter().enumerate().filter(|it| it.1.is_first);
        let is_required =
            entries.clone().any(|it| it.1.chosen.is_some()) || trials.needs_first_request();
        entries.max_by_key(|it| it.1.rank).map(|it| it.0).filter(|_| !is_required)
    }
}

impl Outline {
    /// The checklist of an exercise. It includes whatever else its goal has.
    pub fn checklist(&self, exercise: usize, run: &SharedRun) -> Checklist {
        let mut lines: Vec<&str> = self.items[exercise].question.goal.lines().collect();
        let mut entries = Vec::new();
        for condition in self.with_clicks(exercise, run, |it| it.conditions()) {
            let Condition { phrase, variants, rank, is_first, .. } = condition;
            let chosen =
                variants.iter().position(|it| it.1.iter().all(|line| lines.contains(&&**line)));
            lines.retain(|line| chosen.is_none_or(|at| variants[at].1.iter().all(|it| it != line)));
            entries.push(GoalCondition { phrase, variants, chosen, rank, is_first });
        }
        entries.extend(lines.into_iter().map(|line| GoalCondition {
            phrase:
                describe(line, &run.get().script().setup).unwrap_or_else(|| Fragment::plain(line)),
            variants: vec![(String::new(), vec![line.into()])],
            chosen: Some(0),
            rank: 0,
            is_first: false,
        }));
        Checklist { entries }
    }

    /// Changes what students do with a step. What the author has entered for another role is kept.
    pub fn assign(&mut self, step: usize, role: StepRole, run: &SharedRun) {
        self.forget_default_goal(step, run);
        if role == StepRole::Exercise && self.items[step].question.goal.is_empty() {
            self.items[step].question.goal = self.default_goal(step, run);
        }
        let question = &mut self.items[step].question;
        question.role = role;
        if question.options.is_empty() {
            question.options = vec![Choice::default(); 2];
        }
    }

    /// Lets students take over at a step. The goal follows, unless the author has changed it.
    pub fn take_over(&mut self, exercise: usize, first: usize, run: &SharedRun) {
        self.forget_default_goal(exercise, run);
        self.begin(exercise, first);
        self.assign(exercise, StepRole::Exercise, run);
    }

    fn default_goal(&self, exercise: usize, run: &SharedRun) -> String {
        self.with_clicks(exercise, run, |it| it.goal()).join("\n")
    }

    fn forget_default_goal(&mut self, step: usize, run: &SharedRun) {
        let goal = &self.items[step].question.goal;
        if !goal.is_empty() && *goal == self.default_goal(step, run) {
            self.items[step].question.goal.clear();
        }
    }

    /// Whether a line is one of the commands of some steps.
    pub(super) fn is_solution(&self, first: usize, last: usize, line: &Line) -> bool {
        let (Trigger::At(at), Some(start)) = (&line.trigger, self.start(first, last)) else {
            return false;
        };
        (start <= *at || self.stop_before(first) < *at) && *at <= self.items[last].stop
    }

    fn with_clicks<T>(&self, exercise: usize, run: &SharedRun, read: fn(&Clicks) -> T) -> T {
        let (run, first, stop) = (run.get(), self.beginning(exercise), self.items[exercise].stop);
        let mut solution = run.script().lines.clone();
        solution.retain(|it| self.is_solution(first, exercise, it));
        let later = &self.items[exercise + 1..];
        let next = later.iter().filter_map(|it| it.start).min();
        let automatic = later.iter().take_while(|it| next.is_none_or(|next| it.stop < next));
        read(&Clicks {
            run: &run,
            solution: &solution,
            from: self.start(first, exercise).unwrap_or(stop),
            step: (self.stop_before(exercise), stop),
            aftermath: automatic.last().map_or(stop, |it| it.stop),
        })
    }
}
