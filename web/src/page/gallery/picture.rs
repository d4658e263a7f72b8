//! The picture on a topic's card.

use dynamo_session::shown::cover;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::kit::hooks::use_intersection;
use crate::stage::still::Still;

#[derive(PartialEq, Properties)]
pub(crate) struct PictureProps {
    /// The name of the lesson that it is taken from.
    pub lesson: &'static str,
}

/// The run is simulated once its card is in view, in a task of its own, so Lessons opens at once.
#[component]
pub(crate) fn Picture(PictureProps { lesson }: &PictureProps) -> Html {
    let (node, still) = (use_node_ref(), use_state(|| None));
    let is_seen = use_intersection(Some(node.clone()));
    use_effect_with(is_seen && still.is_none(), {
        let still = still.setter();
        let lesson = *lesson;
        move |is_due| {
            let simulate = move || still.set(cover::before_prediction(lesson));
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
    use dynamo_analysis::overview::Mode;
    use dynamo_session::shown::cover::{self, COVERS};
    use dynamo_session::shown::ring_data::RingData;

    const MOST_RECORDS: usize = 8_000;

    #[test]
    fn the_first_lessons_and_those_about_the_whole_cluster_each_have_their_own_picture() {
        let sights = COVERS.map(|(name, _)| cover::of_lesson(name, MOST_RECORDS).expect(name));
        // The state of a tile is in its classes, so these say what one sees at a glance.
        let look = |it: &RingData| {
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
        for (sight, name) in lessons {
            let RingData { view, focus: key, .. } = sight.expect(&name);
            assert!(key.is_none() || !view.minted.is_empty(), "{name}");
        }
    }
}
