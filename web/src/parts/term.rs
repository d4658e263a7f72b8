//! A term of the glossary, in a lesson or in the tour.

use dynamo_lessons::{Block, Inline, plain, syllabus};
use dynamo_sim::english;
use web_sys::Element;
use yew::prelude::*;

use crate::kit::pane::hidden_below;
use crate::words;
use crate::words::SEE_AN_EXAMPLE;

/// The props of [`Term`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TermProps {
    /// The term as the text spells it.
    pub name: String,
    /// Renders its definition, which is plain text otherwise.
    #[prop_or_default]
    pub render: Option<Callback<Vec<Inline>, Html>>,
}

/// A press explains the term, and a link opens a short run that shows it.
#[component]
pub(crate) fn Term(TermProps { name, render }: &TermProps) -> Html {
    // The next text may have another term in the same place, which must not appear open.
    let opened = use_state_eq(|| None::<String>);
    let is_open = opened.as_ref() == Some(name);
    let button = use_node_ref();
    let definition = use_node_ref();
    use_in_view(&button, &definition, is_open);
    let is_known = *use_memo(name.clone(), |name| syllabus::is_term(name));
    // Only an open term is parsed, because the parsers would delay the first screen.
    let open_term = use_memo(is_open.then(|| name.clone()), |name| syllabus::term(name.as_ref()?));
    if !is_known {
        return html! { <strong>{ name }</strong> };
    }
    let onclick = {
        let name = name.clone();
        Callback::from(move |_: MouseEvent| opened.set((!is_open).then(|| name.clone())))
    };
    let paragraph = |block: &Block| match (block, render) {
        (Block::Paragraph(text), Some(render)) => render.emit(text.clone()),
        (Block::Paragraph(text), None) => plain(text).into(),
        _ => Html::default(),
    };
    // The definition follows the whole paragraph, so that it splits no sentence.
    let note = Option::as_ref(&open_term).zip(paragraph_around(&button)).map(|(term, host)| {
        let note = html! {
            <span ref={definition} class="term-text" role="note">
                <b>{ english::capitalized(&term.name) }{ ": " }</b>
                { for term.text.iter().map(paragraph) }
                { " " }
                <a href={format!("./#term={}", words::slug(&term.name))} target="_blank" rel="noopener">{ SEE_AN_EXAMPLE }</a>
            </span>
        };
        yew::create_portal(note, host)
    });
    html! {
        <span class="term">
            <button ref={button} type="button" class="term-name" aria-expanded={is_open.to_string()} {onclick}>{ name }</button>
            { note.unwrap_or_default() }
        </span>
    }
}

fn paragraph_around(term: &NodeRef) -> Option<Element> {
    term.cast::<Element>()?.closest("p, li, div").ok()?
}

/// In a low pane, scrolls a definition into view when it opens.
#[hook]
fn use_in_view(term: &NodeRef, definition: &NodeRef, is_open: bool) {
    let term = term.clone();
    let definition = definition.clone();
    use_effect_with(is_open, move |_| _ = reveal(&term, &definition));
}

fn reveal(term: &NodeRef, definition: &NodeRef) -> Option<()> {
    /// The room below the definition for the button "More", in pixels.
    const BELOW: f64 = 30.0;
    let definition = definition.cast::<Element>()?;
    let body = definition.closest(".pane-body").ok()??;
    let room_above = |element: &Element| {
        element.get_bounding_client_rect().top() - body.get_bounding_client_rect().top()
    };
    let to_show_end = hidden_below(&definition);
    let until_term_leaves = room_above(&term.cast()?);
    let until_start_leaves = room_above(&definition);
    // The room below is left only if the term stays in view too, because the term closes it.
    let wanted = (to_show_end + BELOW).min(until_term_leaves).max(to_show_end);
    let distance = wanted.min(until_start_leaves);
    body.set_scroll_top(body.scroll_top() + distance.max(0.0).ceil() as i32);
    Some(())
}
