//! The text of a lesson. Pointing at the name of a node, client or key highlights it on the ring, and a
//! press opens it, as on the ring. A press on a term explains it.

use dynamo_analysis::pick::Pick;
use dynamo_core::{ClientId, Key, NodeId, RequestId};
use dynamo_explain::phrases::Names;
use dynamo_lessons::{Block, Inline, LessonStep, ViewBlock};
use dynamo_scene::palette::hue;
use dynamo_session::session::{Select, Session};
use dynamo_session::shown::written;
use dynamo_sim::Moment;
use itertools::Itertools;
use yew::prelude::*;

use crate::kit::fields::is_within;
use crate::kit::tag;
use crate::parts::{Chip, Term};
use crate::state::store::{Dispatch, use_dispatch};

/// The props of [`Text`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TextProps {
    /// The blocks.
    pub blocks: Vec<Block>,
    /// How the announcer treats them, if not like the text around them.
    #[prop_or_default]
    pub say: Option<&'static str>,
}

/// Blocks of text.
#[component]
pub(crate) fn Text(props: &TextProps) -> Html {
    let dispatch = use_dispatch();
    // In an element of its own: Yew misplaces the elements around an empty list.
    html! { <div class="text-blocks" data-say={props.say}>{ for props.blocks.iter().map(|it| block(&dispatch, it)) }</div> }
}

fn block(dispatch: &Dispatch, block: &Block) -> Html {
    let inner =
        |blocks: &[Block]| -> Html { blocks.iter().map(|it| self::block(dispatch, it)).collect() };
    match block {
        Block::Heading(_, text) => tag::heading(inlines(dispatch, text)),
        Block::Paragraph(text) => html! { <p>{ inlines(dispatch, text) }</p> },
        Block::Quote(blocks) => html! { <blockquote>{ inner(blocks) }</blockquote> },
        // A misplaced block, such as one inside a list, is still not meant for students.
        Block::Code(language, _)
            if language == ViewBlock::LANGUAGE || language == LessonStep::REQUIREMENTS =>
        {
            html! {}
        }
        Block::Code(_, text) => html! { <pre><code>{ text }</code></pre> },
        Block::List { start, items } => {
            let items = items.iter().map(|(_, blocks)| html! { <li>{ inner(blocks) }</li> });
            match start {
                None => html! { <ul>{ for items }</ul> },
                Some(1) => html! { <ol>{ for items }</ol> },
                Some(start) => html! { <ol start={start.to_string()}>{ for items }</ol> },
            }
        }
        Block::Details { summary, body } => {
            let summary = if summary.is_empty() { "Answer" } else { summary.as_str() };
            html! { <details><summary>{ summary }</summary>{ inner(body) }</details> }
        }
        Block::Table(rows) => table(dispatch, rows),
    }
}

fn table(dispatch: &Dispatch, rows: &[Vec<Vec<Inline>>]) -> Html {
    let cell = |row: usize, text: &[Inline]| {
        let text = html! { <p>{ inlines(dispatch, text) }</p> };
        html! { if row == 0 { <th>{ text }</th> } else { <td>{ text }</td> } }
    };
    let rows = rows.iter().enumerate().map(|(row, cells)| {
        html! { <tr>{ for cells.iter().map(|text| cell(row, text)) }</tr> }
    });
    html! { <table class="table"><tbody>{ for rows }</tbody></table> }
}

/// A line of text.
pub(crate) fn inlines(dispatch: &Dispatch, text: &[Inline]) -> Html {
    text.iter().map(|it| inline(dispatch, it)).collect()
}

/// A line of text on a button. A press belongs to the button, so no term offers its definition.
pub(crate) fn button_text(dispatch: &Dispatch, text: &[Inline]) -> Html {
    let part = |part: &Inline| match part {
        Inline::Strong(inner) => html! { <strong>{ button_text(dispatch, inner) }</strong> },
        Inline::Emphasis(inner) => html! { <em>{ button_text(dispatch, inner) }</em> },
        _ => inline(dispatch, part),
    };
    text.iter().map(part).collect()
}

fn inline(dispatch: &Dispatch, inline: &Inline) -> Html {
    match inline {
        Inline::Image { url, description } => {
            html! { <img src={url.clone()} alt={description.clone()} /> }
        }
        Inline::Text(text) => html! { text },
        Inline::Break => html! { " " },
        Inline::Emphasis(inner) => html! { <em>{ inlines(dispatch, inner) }</em> },
        Inline::Strong(inner) => {
            let name = dynamo_lessons::plain(inner);
            let dispatch = dispatch.clone();
            let render = Callback::from(move |text: Vec<Inline>| inlines(&dispatch, &text));
            html! { <Term {name} {render} /> }
        }
        Inline::Link { to, text } => html! {
            <a href={to.clone()} target="_blank" rel="noopener noreferrer">{ inlines(dispatch, text) }</a>
        },
        Inline::Code(name) => code(dispatch, name),
    }
}

/// What a name in a text refers to on the ring.
fn meant(name: &str, node_names: &[String]) -> Option<Pick> {
    if let Some(index) = node_names.iter().position(|it| it == name) {
        return Some(Pick::Node(NodeId(index as u16 + 1)));
    }
    let number = |prefix: char| name.strip_prefix(prefix).and_then(|it| it.parse::<u16>().ok());
    if let Some(node) = number('n') {
        return Some(Pick::Node(NodeId(node)));
    }
    if let Some(client) = number('c') {
        return Some(Pick::Client(ClientId(client)));
    }
    let is_key = name.chars().all(char::is_alphanumeric) && name.len() > 1;
    Key::new(name).ok().filter(|_| is_key).map(Pick::Key)
}

/// The version that has this value, if exactly one put in the lesson writes it to the focused key.
fn version_of(session: &Session, value: &str) -> Option<Chip> {
    let (study, key) = (session.document.study()?, session.selection.focus.as_ref()?);
    let run = &session.document.run;
    let is_name = matches!(
        meant(value, &study.lesson.script.setup.layout.names),
        Some(Pick::Node(_) | Pick::Client(_))
    );
    if is_name || run.index().keys.iter().any(|it| it.as_str() == value) {
        return None;
    }
    let view = run.get().view_at(Moment::end_of(run.horizon()));
    let has_value = |put: &RequestId| written(&view, *put).as_deref() == Some(value);
    let index = view.minted.get(key)?.iter().positions(has_value).exactly_one().ok()?;
    Some(Chip { name: Names::of(&view).unlabelled(index), hue: Some(hue(index)), is_hollow: false })
}

fn code(dispatch: &Dispatch, name: &str) -> Html {
    let light = |pick: Option<Pick>| dispatch.callback::<PointerEvent>(Select::Light(pick));
    let session = dispatch.session();
    if let Some(chip) = version_of(&session, name) {
        return chip.with_value(Some(name), &[]);
    }
    match meant(name, &session.document.tree.trunk().setup.layout.names) {
        None => html! { <code>{ name }</code> },
        Some(pick) => {
            let (dispatch, picked) = (dispatch.clone(), pick.clone());
            // In the option of a question, a press only answers.
            let onclick = move |event: MouseEvent| {
                if !is_within(&event, ".lesson-answer") {
                    dispatch.dispatch(Select::Pick(Some(picked.clone())));
                }
            };
            html! { <code class="is-on-ring" onpointerenter={light(Some(pick))} onpointerleave={light(None)} {onclick}>{ name }</code> }
        }
    }
}
