//! The tour: what the picture shows, the next question with its button or answers, and the chapters.

use dynamo_session::session::{Navigate, Touring};
use dynamo_session::shown::Shown;
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::insight::{Insight, Piece, pieces, unbroken};
use dynamo_session::tour::prediction::Prediction;
use dynamo_session::tour::suggestion::TourStep;
use dynamo_sim::english;
use yew::prelude::*;

use crate::kit::pane::{pane, rewind};
use crate::kit::tag;
use crate::parts::reading::MoreBelow;
use crate::parts::{Term, chip, version};
use crate::platform::presentation::use_presenting;
use crate::platform::{location, manual, progress};
use crate::risks::quorums;
use crate::state::store::use_dispatch;
use crate::state::surface::Surface;

/// The props of [`Tour`].
#[derive(PartialEq, Properties)]
pub(crate) struct TourProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The open chapter.
    pub chapter: Chapter,
    /// Whether a step is playing.
    pub is_playing: bool,
    /// What follows the text.
    #[prop_or_default]
    pub after: Html,
}

/// Notes in the course's progress how far the reader has come. `question` is that of the next step.
#[hook]
fn use_noted_progress(
    chapter: Chapter,
    is_over: bool,
    question: Option<&'static str>,
    has_only_looked: bool,
) {
    let last_chapter = use_mut_ref(|| None);
    use_effect_with((chapter, is_over, question, has_only_looked), move |_| {
        let has_taken_step = last_chapter.replace(Some(chapter)) == Some(chapter);
        if has_only_looked {
            return;
        }
        progress::change(&|progress| {
            progress.note_chapter(chapter, is_over);
            // A link opens a chapter at its start, which must not replace the place where it was left.
            if has_taken_step || progress.stop(chapter).is_none() {
                progress.note_stop(chapter, question);
            }
        });
    });
}

/// The text beside the ring.
#[component]
pub(crate) fn Tour(TourProps { shown, chapter, is_playing, after }: &TourProps) -> Html {
    let dispatch = use_dispatch();
    let session = dispatch.session();
    // While an action plays, the suggestion is about its result and does not change.
    let until = session.player.stop().map_or(shown.view.moment, |it| it.end);
    let inputs = (shown.run.clone(), shown.run.events_at(until), shown.focus.clone(), *chapter);
    let suggestion = use_memo(inputs, |_| session.suggestion());
    let can_leave = Surface::of(&session).navigation;
    let is_presenting = use_presenting();
    let (node, insight) = (use_node_ref(), session.insight());
    let stop = (*chapter, insight.as_ref().map(|it| it.heading.clone()));
    use_effect_with((node.clone(), stop), |(node, _)| rewind(node));
    let is_over = Option::as_ref(&suggestion).is_some_and(|next| next.step.ends_chapter());
    // Their titles need the Markdown parser, which the first screen can do without.
    let lessons = use_memo(is_over.then_some(*chapter), |finished| {
        finished.map(|chapter| lessons(chapter, can_leave)).unwrap_or_default()
    });

    let question = Option::as_ref(&suggestion).filter(|_| !is_over).map(|next| next.question);
    use_noted_progress(*chapter, is_over, question, session.has_only_looked());
    let place = (*chapter, is_over, question, session.has_only_looked());
    let stored = use_memo((place, session.overlays.tool()), |_| progress::read());
    let (Some(it), Some(insight)) = (&*suggestion, insight) else {
        return Html::default();
    };
    let is_opening = insight == Insight::opening();
    let is_merging =
        shown.merging.as_ref().is_some_and(|open| it.step == TourStep::Merge(open.read));
    let is_watching = *is_playing && session.is_watching();
    let (label, question) = match is_merging {
        // The next step and its question would give the result away.
        _ if is_watching => ("skip to the result", ""),
        true => ("accept this merge", "Which vector clock does the merge get?"),
        false => (&*it.label, it.question),
    };
    let answers = it.prediction.filter(|_| !is_watching && !is_presenting).map(Prediction::answers);
    // The first answer is the element that the button was, so it keeps the focus.
    let button = |(index, label): (usize, &&str)| {
        let (answer, is_first) = (answers.map(|_| index), index == 0);
        let spoken = is_first.then(|| answers.unwrap_or_default().join(", or "));
        let onclick =
            dispatch.callback::<MouseEvent>(answer.map_or(Touring::Next, Touring::Predict));
        let label = english::capitalized(&unbroken(label));
        html! {
            <button key={index} type="button" class={classes!("button", "is-main", is_first.then_some("next"))} data-next={spoken} data-answer={answer.map(|it| it.to_string())} {onclick}>{ label }</button>
        }
    };
    let leave = dispatch.callback::<()>(Touring::Leave).reform(|_: MouseEvent| progress::leave());
    let entry = |it: Chapter| {
        let is_done = stored.has_finished(it) && it != *chapter;
        html! {
            <button type="button" aria-current={(it == *chapter).then_some("step")} data-link={format!("#chapter={}", it.name())} onclick={dispatch.callback::<MouseEvent>(Touring::Chapter(it))}>
                if is_done { <i class="is-done" role="img" aria-label="Finished">{ "✓" }</i> } else { <i>{ it.number() }</i> }
                { " " }<b>{ it.row().heading }</b>{ " " }<small>{ it.row().subjects }</small>
            </button>
        }
    };
    // These are rendered twice, because only the style sheet knows whether they have room outside
    // the text.
    let links = (can_leave && is_opening).then(|| {
        let onclick = dispatch.callback::<()>(Navigate::FreePlay).reform(|_: MouseEvent| progress::leave());
        html! {
            <div class="tour-links">
                { manual::article("link tour-leave") }
                <button type="button" class="link tour-leave" aria-label="Open free play" {onclick}>{ "Free play" }</button>
            </div>
        }
    });
    let has_exit = can_leave && !is_opening;
    let exit = has_exit.then(|| tag::button("link tour-leave", "Show all controls", leave));
    let body = html! {
        <>
            <div class="tour-stop">
                <div class="tour-text" data-say="text">
                    <h2 tabindex="-1" data-focus="tour">{ unbroken(&insight.heading) }</h2>
                    <p>
                        if let Some(verdict) = &insight.verdict {
                            <b class={classes!("tour-verdict", verdict.is_right.then_some("is-right"))}>{ format!("{} ", verdict.text) }</b>
                        }
                        { marked_up(shown, &insight.text) }
                    </p>
                    if insight.has_quorums { { quorums::drawing(shown, false) } }
                </div>
                { links.clone().unwrap_or_default() }
                if is_over && !is_watching { { Html::clone(&lessons) } }
                if can_leave { <p class="tour-place">{ format!("Chapter {} of {}: {}", chapter.number(), Chapter::all().count(), chapter.row().heading) }</p> }
            </div>
            if can_leave { <nav class="tour-chapters" aria-label="Chapters">{ for Chapter::all().map(entry) }</nav> }
            { exit.clone().unwrap_or_default() }
            { after.clone() }
        </>
    };
    let footer = html! {
        <div class="tour-next">
            <p class="tour-question" data-say="text">{ unbroken(question) }</p>
            <div class={classes!("tour-answers", is_watching.then_some("is-skipping"))} role={answers.map(|_| "group")} aria-label={answers.map(|_| question)}>
                { for answers.unwrap_or(&[label]).iter().enumerate().map(button) }
            </div>
        </div>
    };
    html! {
        <article ref={node} class={classes!("tour", is_opening.then_some("is-opening"), insight.has_quorums.then_some("has-drawing"), answers.map(|_| "is-asking"))}>
            { pane("tour-body", body, html! { <><MoreBelow last_selector=".tour-text" />{ footer }</> }) }{ exit.or(links).unwrap_or_default() }
        </article>
    }
}

/// A text with chips for its versions, and links for its terms.
pub(crate) fn marked_up(shown: &Shown, text: &str) -> Html {
    let text = unbroken(text);
    let drawn = |name: &str, has_value: bool| {
        let key = shown.focus.as_ref()?;
        let mut puts = shown.view.minted.get(key)?.iter().enumerate();
        let (_, put) = puts.find(|(number, put)| shown.names().version(**put, *number) == name)?;
        Some(if has_value { chip(shown, key, *put) } else { version(shown, key, *put) })
    };
    let piece = |piece| match piece {
        Piece::Words(words) => words.into(),
        Piece::Term(name) => html! { <Term name={name.to_string()} /> },
        Piece::Version(name, has_value, attached) => html! {
            <span class="unbroken">{ drawn(name, has_value).unwrap_or_else(|| name.into()) }{ attached }</span>
        },
    };
    pieces(&text).into_iter().map(piece).collect()
}

/// Links to the lessons of a chapter. An embed opens them in a new tab.
fn lessons(chapter: Chapter, can_leave: bool) -> Html {
    let target = (!can_leave).then_some("_blank");
    let base = target.map(|_| location::base()).unwrap_or_default();
    let link = |it: dynamo_lessons::SyllabusEntry| html! { <a href={format!("{base}#lesson={}", it.name)} {target}>{ it.title }</a> };
    html! { <p class="tour-lessons"><b>{ "Lessons:" }</b>{ for chapter.lessons().into_iter().map(link) }</p> }
}
