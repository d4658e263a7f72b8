//! The card of a topic: its sections of the article, chapters, lessons, practice and examples.

use dynamo_lessons::SyllabusEntry;
use dynamo_lessons::practice::ProblemKind;
use dynamo_session::course::drill;
use dynamo_session::course::progress::{Next, Progress};
use dynamo_session::course::standing::Standing;
use dynamo_session::course::task::GradedTask;
use dynamo_session::course::topics::Topic;
use dynamo_session::document::route::Route;
use dynamo_session::session::Navigate;
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::examples::Example;
use dynamo_sim::english;
use itertools::Itertools;
use strum::VariantArray;
use yew::prelude::*;

use super::picture::Picture;
use crate::kit::tag;
use crate::lesson::onward::{self, Link};
use crate::platform::manual;
use crate::state::store::Dispatch;

/// The class of each row of a card.
const ROW: &str = "topic-link";

/// What the cards are drawn from.
pub(crate) struct Cards<'a> {
    pub dispatch: &'a Dispatch,
    pub progress: &'a Progress,
    pub are_examples_unfolded: bool,
}

impl Cards<'_> {
    pub(crate) fn card(&self, topic: &Topic) -> Html {
        let mut rows = Vec::new();
        if manual::has_article() {
            rows.extend(topic.sections.iter().map(|(id, title)| section(id, title)));
        }
        for chapter in Chapter::all() {
            if topic.lessons.iter().any(|entry| entry.name == chapter.first_lesson()) {
                rows.push(self.chapter(chapter));
            }
        }
        for (index, entry) in topic.lessons.iter().enumerate() {
            rows.push(self.lesson(topic.first_number + index, entry));
        }
        rows.extend(self.practice(&topic.lessons));
        if !topic.examples.is_empty() {
            rows.push(self.examples(&topic.examples));
        }
        html! {
            <section key={topic.title.clone()} class="topic">
                { tag::heading(&topic.title) }
                { list(rows) }
                <Picture lesson={topic.cover} />
            </section>
        }
    }

    fn chapter(&self, chapter: Chapter) -> Html {
        let status = if self.progress.has_finished(chapter) {
            Some(progress_badge("done".into(), true))
        } else {
            let stop = self.progress.stop(chapter);
            stop.map(|question| progress_badge(format!("continue at “{question}”"), false))
        };
        let next = Next::Chapter(chapter);
        let label = label("Tour", &onward::title(&next), status);
        Link::new(&Route::Chapter(chapter), onward::open(self.dispatch, next))
            .draw(ROW, None, label)
    }

    fn lesson(&self, number: usize, entry: &SyllabusEntry) -> Html {
        let step = self.progress.step(&entry.name).unwrap_or(0);
        let on_open = onward::open(self.dispatch, Next::Lesson(entry.clone(), step));
        let link = Link::new(&Route::Lesson(entry.name.clone(), step), on_open);
        let label = label(&format!("{number}."), &entry.title, status(self, &entry.name));
        link.draw(ROW, Some(english::capitalized(&entry.aim)), label)
    }

    fn practice(&self, lessons: &[SyllabusEntry]) -> Option<Html> {
        let names = lessons.iter().map(|entry| entry.name.as_str()).collect_vec();
        let set = drill::of(&names)?;
        let kinds = ProblemKind::VARIANTS.iter().filter(|kind| set.count(**kind) > 0);
        let title = english::capitalized(&kinds.map(|kind| kind.title().to_lowercase()).join(", "));
        let about = format!("{} problems", set.entries().count());
        let link = onward::link_to_practice(self.dispatch, set);
        Some(link.draw(ROW, Some(about), label("Practice", &title, None)))
    }

    fn examples(&self, examples: &[Example]) -> Html {
        let row = |example: &Example| {
            let on_open = self.dispatch.callback(Navigate::PlayExample(*example));
            let link = Link::new(&Route::Example(*example, None), on_open);
            link.draw(ROW, Some(example.about()), label("", example.title(), None))
        };
        let count = format!("{} runs to watch and change", examples.len());
        html! {
            <details class="topic-examples" open={self.are_examples_unfolded}>
                <summary class={ROW}>{ label("Examples", &count, None) }</summary>
                { list(examples.iter().map(row).collect()) }
            </details>
        }
    }
}

fn section(id: &str, title: &str) -> Html {
    manual::article_link(ROW, &format!("#{id}"), label("Read", title, None))
}

fn list(rows: Vec<Html>) -> Html {
    html! { <ul class="plain">{ for rows.into_iter().map(|row| html! { <li>{ row }</li> }) }</ul> }
}

fn label(kind: &str, title: &str, status: Option<Html>) -> Html {
    html! { <><small>{ kind }</small>{ " " }<span><b>{ title }</b>{ " " }{ status }</span></> }
}

fn progress_badge(text: String, is_done: bool) -> Html {
    html! { <span class={if is_done { "lesson-progress is-done" } else { "lesson-progress" }}>{ text }</span> }
}

/// The step and the score of a lesson that was opened.
fn status(Cards { dispatch, progress, .. }: &Cards, name: &str) -> Option<Html> {
    let step = progress.step(name);
    if step.is_none() && !progress.is_done(name) {
        return None;
    }
    let lesson = dynamo_lessons::named(name)?.ok()?;
    let results = dispatch.workspace().homework.own_results(name).unwrap_or_default();
    let standing = Standing::of_stored(&GradedTask::of_lesson(&lesson), &results);
    let is_complete = standing.open == 0;
    let mut parts = Vec::new();
    if let Some(step) = step
        && !is_complete
    {
        parts.push(format!("step {}", step + 1));
    }
    if let Some(score) = standing.text() {
        parts.push(format!("score {score}"));
    }
    let text = if parts.is_empty() { "read, no score yet".into() } else { parts.join(" · ") };
    Some(progress_badge(text, is_complete))
}
