//! The tour: what comes next, the button that does it, and the chapters.

use yew::prelude::*;

use crate::platform::{location, progress};
use crate::run::chapter::Chapter;
use crate::run::session::Action;
use crate::run::shown::Shown;
use crate::run::store::use_dispatch;
use crate::run::suggestion::Step;

/// The props of [`Tour`].
#[derive(PartialEq, Properties)]
pub struct TourProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The open chapter.
    pub chapter: Chapter,
}

/// The text beside the ring.
#[component]
pub fn Tour(TourProps { shown, chapter }: &TourProps) -> Html {
    let dispatch = use_dispatch();
    let session = dispatch.session();
    // While an action plays, the suggestion is about its result and does not change.
    let until = session.player.stop().map_or(shown.view.moment, |it| it.end);
    let inputs = (shown.run.clone(), shown.run.events_at(until), shown.focus.clone(), *chapter);
    let suggestion = use_memo(inputs, |_| session.suggestion());
    let lessons = use_memo(*chapter, |it| lessons(*it));
    let Some(it) = &*suggestion else { return Html::default() };
    let is_merging = shown.merging.as_ref().is_some_and(|open| it.step == Step::Merge(open.read));
    let mut label = if is_merging { "accept this merge".into() } else { it.label.clone() };
    label.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
    let onclick = dispatch.callback::<MouseEvent>(Action::Next);
    let leave =
        dispatch.callback::<()>(Action::LeaveTour).reform(|_: MouseEvent| progress::leave());
    let entry = |it: Chapter| {
        let (name, subjects) = it.heading();
        html! {
            <button type="button" aria-current={(it == *chapter).then_some("step")} onclick={dispatch.callback::<MouseEvent>(Action::Chapter(it))}>
                <i>{ it as usize + 1 }</i>{ " " }<b>{ name }</b>{ " " }<small>{ subjects }</small>
            </button>
        }
    };
    let mut lines = it.purpose.lines();
    let text = lines.next();
    let terms = lines.filter_map(|it| it.split_once(": "));
    let heading = match chapter {
        Chapter::Handoff => "A database that you are meant to break",
        _ => chapter.heading().0,
    };
    html! {
        <article class="tour">
            <div class="tour-text" data-say="text">
                <h2 tabindex="-1" data-focus="tour">{ heading }</h2>
                <p>{ text }</p>
            </div>
            <button type="button" class="button is-main next" data-next="" {onclick}>{ label }</button>
            <div class="tour-notes" data-say="text">
                { for terms.map(|(term, meaning)| html! { <p><b>{ term }{ ": " }</b>{ meaning }</p> }) }
                if it.step.ends_chapter() { { Html::clone(&lessons) } }
            </div>
            <nav class="tour-chapters" aria-label="Chapters">
                <h3>{ "The tour · 6 minutes" }</h3>
                { for Chapter::ALL.map(entry) }
            </nav>
            <button type="button" class="link tour-leave" onclick={leave}>{ "Show all controls" }</button>
        </article>
    }
}

/// Links to the lessons of a chapter. An embed opens them in a new tab.
fn lessons(chapter: Chapter) -> Html {
    let target = location::is_embedded().then_some("_blank");
    let base = target.map(|_| location::base()).unwrap_or_default();
    let link = |it: dynamo_lessons::Entry| html! { <a href={format!("{base}#lesson={}", it.name)} {target}>{ it.title }</a> };
    html! { <p class="tour-lessons" data-say="off"><b>{ "Lessons:" }</b>{ for chapter.lessons().into_iter().map(link) }</p> }
}
