//! A presented lesson's text: a heading, numbered options, and then the answer.

use dynamo_analysis::overview::Mode;
use dynamo_lessons::Answer;
use dynamo_session::course::lecture::Deck;
use dynamo_session::course::slide::Slide;
use dynamo_session::session::Session;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::problem::statement;
use super::text::{Text, inlines};
use crate::kit::hooks::use_size;
use crate::kit::tag;
use crate::parts::withheld::show_answers;
use crate::state::store::{Dispatch, use_dispatch};

const GRADED: &str = "This task is graded. Exit to do it.";

/// The slide of a lesson that is being presented.
pub(crate) fn presented(session: &Session, dispatch: &Dispatch) -> Option<Html> {
    let (slide, study) = (session.slide()?, session.document.study()?);
    let title = study.lesson.title.clone();
    let is_wide = session.deck().is_some_and(|deck| deck.is_text_only());
    let is_solved = slide.is_answered && session.is_solvable_slide();
    // In the other modes, and after a click on the ring, the stage says something else.
    let has_caption = !slide.caption.is_empty()
        && session.mode() == Mode::Key
        && session.document.lesson().is_some();
    let note = session.deck().map(|deck| withheld(session, &deck, dispatch)).unwrap_or_default();
    Some(html! {
        <Projected {slide} {title} position={position(session)} {is_wide} {has_caption} {note} place={(study.step, study.question)}>
            { study.problem().map(statement) }
            if is_solved { <p class="solution">{ "Goal reached." }</p> }
        </Projected>
    })
}

/// Why a slide has no answer, and the way to all answers with its cost. The first slide has that
/// too, so that a teacher learns of it before the class waits at a task.
fn withheld(session: &Session, deck: &Deck<'_>, dispatch: &Dispatch) -> Html {
    let Some(offer) = show_answers(session, dispatch, |_| {}) else {
        return html! { if deck.is_withheld() { { tag::hint(GRADED) } } };
    };
    let lead = match deck.study.step {
        _ if deck.is_withheld() => GRADED,
        0 => "The answers of graded tasks are hidden.",
        _ => return Html::default(),
    };
    html! { <div class="slide-withheld"><p><b>{ lead }</b></p>{ offer }</div> }
}

/// The number of the slide, and its branch.
pub(crate) fn position(session: &Session) -> String {
    let branch = session.presentation().branch().map(|name| format!("Branch “{name}”"));
    Vec::from_iter(branch.into_iter().chain(session.slide_number())).join(" · ")
}

/// The parts of a solution, in order.
pub(crate) fn solution(slide: &Slide) -> Html {
    html! {
        if !slide.solution.is_empty() {
            <div class="solution"><b>{ "Solution" }</b><ol>{ for slide.solution.iter().map(|it| html! { <li>{ it }</li> }) }</ol></div>
        }
    }
}

#[derive(PartialEq, Properties)]
struct ProjectedProps {
    slide: Slide,
    title: String,
    position: String,
    /// Without a ring there is room to explain the wrong options, too.
    is_wide: bool,
    /// Whether it says what the caption of the stage would repeat.
    has_caption: bool,
    /// What the presenter is told below the text.
    note: Html,
    place: (usize, usize),
    children: Html,
}

#[component]
fn Projected(props: &ProjectedProps) -> Html {
    let ProjectedProps { slide, title, position, is_wide, has_caption, note, place, children } =
        props;
    let (dispatch, node) = (use_dispatch(), use_node_ref());
    let size = use_size(&node);
    use_effect_with((slide.clone(), *place, size), {
        let node = node.clone();
        move |_| node.cast::<HtmlElement>().iter().for_each(shrink_to_fit)
    });
    let option = |(number, option): (usize, &Answer)| {
        html! {
            <li class={option.is_right.then_some("is-right")}>
                <b>{ number }{ " " }</b>
                <span>{ inlines(&dispatch, &option.text) }</span>
                if option.is_right { <b role="img" aria-label="Correct" data-say="result" data-say-as={format!("Option {number} is correct")}>{ "✓" }</b> }
                if option.is_right || *is_wide { <Text blocks={option.why.clone()} /> }
            </li>
        }
    };
    html! {
        <article class={classes!("slide", slide.is_answered.then_some("is-answered"), has_caption.then_some("has-caption"))} ref={node} data-say="text" data-say-id={format!("{place:?}")}>
            <p class="slide-label">{ title }if !slide.label.is_empty() { { " · " }<span>{ &slide.label }</span> }{ " " }<b>{ position }</b></p>
            <h1>{ inlines(&dispatch, &slide.heading) }</h1>
            <Text blocks={slide.text.clone()} />
            { children.clone() }
            if !slide.options.is_empty() { <ol class="slide-options">{ for (1..).zip(&slide.options).map(option) }</ol> }
            { solution(slide) }
            <Text blocks={slide.after.clone()} />
            <Text blocks={slide.caption.clone()} say="off" />
            { note.clone() }
        </article>
    }
}

/// A clicker cannot scroll, so a long text gets smaller, down to the limit in `present.css`.
fn shrink_to_fit(slide: &HtmlElement) {
    for percent in (40..=100).rev().step_by(5) {
        let _ = slide.style().set_property("--percent", &percent.to_string());
        if slide.scroll_height() <= slide.client_height() {
            break;
        }
    }
}
