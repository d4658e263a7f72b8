//! Steps with an `until TIME` line. A step that is watched plays to that time. After an exercise,
//! the lesson continues there from the solution, which is therefore part of its script.

use dynamo_sim::script::{Line, Trigger};
use dynamo_sim::{Moment, Script};

use crate::{Act, End, Goal, Lesson, LessonStep};

impl LessonStep {
    /// The time of its `until` line.
    pub fn stop(&self) -> Option<Moment> {
        match &self.act {
            Act::Until(End::Time(time)) => Some(*time),
            Act::Goal(goal) => goal.until,
            Act::Until(End::Event(_)) | Act::Read => None,
        }
    }

    /// Its goal, if later steps continue from the solution.
    pub(crate) fn continued_goal(&self) -> Option<&Goal> {
        let Act::Goal(goal) = &self.act else { return None };
        goal.until.map(|_| goal)
    }
}

impl Lesson {
    /// The script that a student sees at a step. It ends where the next solution begins.
    pub fn script_at(&self, step: usize) -> Script {
        let mut script = self.script.clone();
        let Some(goal) = self.steps.iter().skip(step).find_map(LessonStep::continued_goal) else {
            return script;
        };
        let is_past = |it: &Line| matches!(it.trigger, Trigger::At(at) if at <= goal.from);
        script.until = Some(script.horizon());
        script.lines.retain(|it| is_past(it) || matches!(it.trigger, Trigger::When(_)));
        // A solution can begin at the moment of an earlier command, and then stands behind it.
        for own in goal.solution.iter().filter(|it| is_past(it)) {
            let index = script.lines.iter().rposition(|it| it.trigger == own.trigger);
            index.into_iter().for_each(|it| drop(script.lines.remove(it)));
        }
        script
    }
}
