//! The picture on a gallery's card: the stage at the moment that its run is about.

use dynamo_core::Key;
use dynamo_core::collections::Set;
use dynamo_sim::script::Trigger;
use dynamo_sim::{Moment, Run, Script, Time, View};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::kit::hooks::use_intersection;
use crate::run::cluster::is_changing;
use crate::run::famous::Famous;
use crate::run::selection::{Mode, Selection};
use crate::run::session::{Study, default_mode, first_key};
use crate::run::shared::SharedRun;
use crate::run::sight::Sight;
use crate::run::step_view::StepView;
use crate::stage::still::Still;

/// How many records are simulated for one picture. Runs with a workload have far more.
const MOST_RECORDS: usize = 8_000;

/// The lessons whose subject is not their most eventful state, each with the step that shows it.
const COVERS: [(&str, usize); 10] = [
    ("a-write-while-a-node-is-dead", 3),
    ("the-hint-that-comes-home", 3),
    ("when-the-keeper-dies-too", 2),
    ("the-ring-and-its-walk", 3),
    ("strong-and-weak-machines", 2),
    ("gossip", 4),
    ("who-seems-down-and-to-whom", 1),
    ("a-node-joins", 5),
    ("a-node-leaves", 2),
    ("three-ways-to-cut-a-ring", 3),
];

/// What a card opens.
#[derive(Clone, PartialEq)]
pub enum Subject {
    Lesson(String),
    Example(Famous),
}

impl Subject {
    fn sight(&self) -> Option<Sight> {
        let (name, lesson) = match self {
            Subject::Lesson(name) => (name, dynamo_lessons::named(name)?.ok()?),
            Subject::Example(run) => return Some(telling_sight(run.script().parse().ok()?)),
        };
        let Some(step) = COVERS.iter().find(|it| it.0 == name).map(|it| it.1 - 1) else {
            return Some(telling_sight(lesson.script));
        };
        let selection = Selection::of(StepView::of(&lesson, step).mode, first_key(&lesson.script));
        let mut run = Run::begin(lesson.script.clone());
        let end = Study::new(None, lesson).ends(step);
        run.approach(end.time + dynamo_core::Duration::micros(1), usize::MAX);
        Some(Sight::at(&SharedRun::new(run), end, &selection))
    }
}

/// How much there is to see: faults, hints, and versions of the key that differ.
fn interest(view: &View, key: Option<&Key>) -> usize {
    let nodes = || view.nodes.values();
    let hints = nodes().flat_map(|it| it.hints()).filter(|it| Some(it.1) == key).map(|it| it.2);
    let stored = nodes().filter_map(|node| node.replica(key?)).chain(hints);
    let versions =
        stored.flat_map(|it| it.siblings()).map(|(_, it)| it.request).collect::<Set<_>>().len();
    let features = [
        !view.links.cuts.is_empty(),
        nodes().any(|it| !it.is_up()),
        nodes().any(|it| it.hints().next().is_some()),
        is_changing(view),
    ];
    2 * versions.min(3) + features.into_iter().filter(|it| *it).count()
}

/// The most interesting of the states before each command and at the end.
pub fn telling_sight(script: Script) -> Sight {
    let (key, end, mode) = (first_key(&script), script.horizon(), default_mode(&script, false));
    let commands = script.lines.iter().filter_map(|line| match line.trigger {
        Trigger::At(moment) => moment.time.as_micros().checked_sub(1).map(Time),
        Trigger::When(_) => None,
    });
    let times: Set<_> = commands.chain([end]).collect();
    let mut run = Run::begin(script);
    let mut cursor = run.cursor();
    let mut best = (0, Moment::default());
    for time in times {
        if !run.approach(time, MOST_RECORDS.saturating_sub(run.trace().len())) {
            break;
        }
        cursor.seek(&run, Moment::end_of(time));
        let interest = interest(cursor.view(), key.as_ref());
        // In All keys, a membership change is at its best when its keys have moved.
        let has_moved = mode == Mode::Keys && cursor.view().age > 0;
        if has_moved || interest >= best.0 {
            best = (interest, Moment::end_of(time));
        }
        if has_moved {
            break;
        }
    }
    Sight::at(&SharedRun::new(run), best.1, &Selection::of(mode, key))
}

#[derive(PartialEq, Properties)]
pub struct PictureProps {
    pub subject: Subject,
}

/// The run is simulated once its card is in view, in a task of its own, so a gallery opens at once.
#[component]
pub fn Picture(PictureProps { subject }: &PictureProps) -> Html {
    let (node, still) = (use_node_ref(), use_state(|| None));
    let is_seen = use_intersection(Some(node.clone()));
    use_effect_with(is_seen && still.is_none(), {
        let (still, subject) = (still.setter(), subject.clone());
        move |is_due| {
            let simulate = move || still.set(subject.sight());
            let task = is_due.then(|| Timeout::new(0, simulate));
            move || drop(task)
        }
    });
    html! {
        <span ref={node} class="gallery-picture" aria-hidden="true">
            if let Some(sight) = (*still).clone() { <Still {sight} /> }
        </span>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::famous;

    fn view_of(subject: Subject) -> (std::rc::Rc<View>, Option<Key>) {
        let sight = subject.sight().expect("a script");
        (sight.view, sight.focus)
    }

    #[test]
    fn a_picture_shows_the_failure_that_its_example_is_about() {
        let example = |name| view_of(Subject::Example(famous::named(name).expect(name))).0;
        let survives = example("the-write-that-survives");
        assert!(survives.nodes.values().any(|it| !it.is_up()));
        assert!(survives.nodes.values().any(|it| it.hints().next().is_some()));
        assert!(!example("two-halves-of-a-cluster").links.cuts.is_empty());
    }

    #[test]
    fn the_first_lessons_and_those_about_the_whole_cluster_each_have_their_own_picture() {
        let sights = COVERS.map(|it| Subject::Lesson(it.0.into()).sight().expect(it.0));
        // The state of a tile is in its classes, so these say what one sees at a glance.
        let look = |it: &Sight| {
            it.items(Default::default())
                .into_iter()
                .map(|it| it.class)
                .collect::<std::collections::BTreeSet<_>>()
        };
        for (index, sight) in sights.iter().enumerate().skip(1) {
            let differences = look(sight).symmetric_difference(&look(&sights[index - 1])).count();
            assert!(differences >= 4, "{}", COVERS[index].0);
        }
        assert_eq!(sights.iter().filter(|it| it.mode != Mode::Key).count(), 7);
    }

    #[test]
    fn no_picture_shows_a_cluster_before_its_first_write() {
        let lessons = dynamo_lessons::syllabus().into_iter().flat_map(|it| it.lessons);
        let lessons = lessons.map(|it| (it.name.clone(), Subject::Lesson(it.name)));
        let examples = famous::RUNS.map(|it| (it.name.to_string(), Subject::Example(it)));
        for (name, subject) in lessons.chain(examples) {
            let (view, key) = view_of(subject);
            assert!(key.is_none() || !view.minted.is_empty(), "{name}");
        }
    }
}
