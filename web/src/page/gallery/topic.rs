//! The card of a topic: its sections of the article, chapters, lessons, practice and examples.

use dynamo_lessons::Entry;
use dynamo_lessons::practice::Kind;
use dynamo_session::course::drill;
use dynamo_session::course::progress::{Next, Progress};
use dynamo_session::course::standing::Standing;
use dynamo_session::course::task::Task;
use dynamo_session::course::topics::Topic;
use dynamo_session::session::Navigate;
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::famous::Famous;
use dynamo_words as say;
use itertools::Itertools;

use super::picture::Picture;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::lesson::onward;
use crate::platform::{manual, progress};
use crate::state::store::Dispatch;
use crate::words;

/// What the cards are drawn from.
pub struct Cards<'a> {
    pub dispatch: &'a Dispatch,
    pub progress: &'a Progress,
    pub are_examples_unfolded: bool,
}

impl Cards<'_> {
    pub fn card(&self, topic: &Topic) -> Html {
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
            Some(progress_badge(say::lesson::DONE.into(), true))
        } else {
            let stop = self.progress.stop(chapter);
            stop.map(|question| progress_badge(format!("continue at “{question}”"), false))
        };
        let next = Next::Chapter(chapter);
        let label = label("Tour", &onward::title(&next), status);
        button(label, None, onward::open(self.dispatch, next))
    }

    fn lesson(&self, number: usize, entry: &Entry) -> Html {
        let next = Next::Lesson(entry.clone(), self.progress.step(&entry.name).unwrap_or(0));
        let label = label(&format!("{number}."), &entry.title, status(self.progress, &entry.name));
        button(label, Some(words::capital(&entry.aim)), onward::open(self.dispatch, next))
    }

    fn practice(&self, lessons: &[Entry]) -> Option<Html> {
        let names = lessons.iter().map(|entry| entry.name.as_str()).collect_vec();
        let set = drill::of(&names)?;
        let kinds = Kind::ALL.iter().filter(|kind| set.count(**kind) > 0);
        let title = words::capital(&kinds.map(|kind| kind.title().to_lowercase()).join(", "));
        let about = format!("{} problems", set.entries().count());
        let onclick = onward::practise(self.dispatch, set);
        Some(button(label("Practice", &title, None), Some(about), onclick))
    }

    fn examples(&self, examples: &[Famous]) -> Html {
        let row = |example: &Famous| {
            let onclick = self.dispatch.callback::<MouseEvent>(Navigate::PlayExample(*example));
            button(label("", example.title(), None), Some(example.about()), onclick)
        };
        let count = format!("{} runs to watch and change", examples.len());
        html! {
            <details class="topic-examples" open={self.are_examples_unfolded}>
                <summary class="topic-link">{ label("Examples", &count, None) }</summary>
                { list(examples.iter().map(row).collect()) }
            </details>
        }
    }
}

fn section(id: &str, title: &str) -> Html {
    manual::article_link("topic-link", &format!("#{id}"), label("Read", title, None))
}

fn list(rows: Vec<Html>) -> Html {
    html! { <ul class="plain">{ for rows.into_iter().map(|row| html! { <li>{ row }</li> }) }</ul> }
}

fn label(kind: &str, title: &str, status: Option<Html>) -> Html {
    html! { <><small>{ kind }</small>{ " " }<span><b>{ title }</b>{ " " }{ status }</span></> }
}

fn button(label: Html, tooltip: Option<String>, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="topic-link" title={tooltip} {onclick}>{ label }</button> }
}

fn progress_badge(text: String, is_done: bool) -> Html {
    html! { <span class={if is_done { "lesson-progress is-done" } else { "lesson-progress" }}>{ text }</span> }
}

/// The step and the score of a lesson that was opened.
fn status(progress: &Progress, name: &str) -> Option<Html> {
    let step = progress.step(name);
    if step.is_none() && !progress.is_done(name) {
        return None;
    }
    let lesson = dynamo_lessons::named(name)?.ok()?;
    let results = progress::results(name).unwrap_or_default();
    let standing = Standing::of_stored(&Task::of_lesson(&lesson), &results);
    let is_complete = standing.open == 0;
    let mut parts = Vec::new();
    if let Some(step) = step
        && !is_complete
    {
        parts.push(say::lesson::at_step(step + 1));
    }
    if let Some(score) = standing.text() {
        parts.push(format!("score {score}"));
    }
    let text = if parts.is_empty() { "read, no score yet".into() } else { parts.join(" · ") };
    Some(progress_badge(text, is_complete))
}
