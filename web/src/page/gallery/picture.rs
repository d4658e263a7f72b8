//! The picture on a gallery's card: the stage at the moment that its run is about.

use dynamo_session::shown::cover;
use dynamo_session::shown::sight::Sight;
use dynamo_session::tour::famous::Famous;
use gloo_timers::callback::Timeout;

use crate::kit::hooks::use_intersection;
use crate::kit::prelude::*;
use crate::stage::still::Still;

/// How many records are simulated for one picture. Runs with a workload have far more.
const MOST_RECORDS: usize = 8_000;

/// What a picture stands for.
#[derive(Clone, PartialEq)]
pub enum Subject {
    /// A topic of the course, by one of its lessons.
    Topic(&'static str),
    Example(Famous),
}

impl Subject {
    fn sight(&self) -> Option<Sight> {
        match self {
            Subject::Topic(name) => cover::before_prediction(name),
            Subject::Example(run) => {
                Some(cover::of_example(run.script().parse().ok()?, MOST_RECORDS))
            }
        }
    }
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
    use dynamo_core::Key;
    use dynamo_sim::View;

    use super::*;
    use dynamo_session::selection::Mode;
    use dynamo_session::shown::cover::COVERS;
    use dynamo_session::tour::famous;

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
        let sights = COVERS.map(|(name, _)| cover::of_lesson(name, MOST_RECORDS).expect(name));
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
        let lessons = lessons.map(|it| (cover::of_lesson(&it.name, MOST_RECORDS), it.name));
        let examples = famous::RUNS.map(|it| (Subject::Example(it).sight(), it.name.to_string()));
        for (sight, name) in lessons.chain(examples) {
            let Sight { view, focus: key, .. } = sight.expect(&name);
            assert!(key.is_none() || !view.minted.is_empty(), "{name}");
        }
    }
}
