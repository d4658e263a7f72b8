//! A term of the glossary, in a lesson or in the tour.

use dynamo_lessons::{Block, Inline, plain};
use dynamo_words as say;

use crate::kit::prelude::*;
use crate::words;

/// The props of [`Term`].
#[derive(Clone, PartialEq, Properties)]
pub struct TermProps {
    /// The term as the text spells it.
    pub name: String,
    /// Renders its definition, which is plain text otherwise.
    #[prop_or_default]
    pub render: Option<Callback<Vec<Inline>, Html>>,
}

/// A press explains the term, and a link opens a short run that shows it.
#[component]
pub fn Term(TermProps { name, render }: &TermProps) -> Html {
    // The next text may have another term in the same place, which must not appear open.
    let opened = use_state_eq(|| None::<String>);
    let is_open = opened.as_ref() == Some(name);
    let term = use_memo(name.clone(), |name| dynamo_lessons::term(name));
    let Some(term) = &*term else {
        return html! { <strong>{ name }</strong> };
    };
    let onclick = {
        let name = name.clone();
        Callback::from(move |_: MouseEvent| opened.set((!is_open).then(|| name.clone())))
    };
    let paragraph = |block: &Block| match (block, render) {
        (Block::Paragraph(text), Some(render)) => render.emit(text.clone()),
        (Block::Paragraph(text), None) => plain(text).into(),
        _ => Html::default(),
    };
    html! {
        <span class="term">
            <button type="button" class="term-name" aria-expanded={is_open.to_string()} {onclick}>{ name }</button>
            if is_open {
                <span class="term-text" role="note">
                    { for term.text.iter().map(paragraph) }
                    { " " }
                    <a href={format!("./#term={}", words::slug(&term.name))} target="_blank" rel="noopener">{ say::lesson::SEE }</a>
                </span>
            }
        </span>
    }
}
