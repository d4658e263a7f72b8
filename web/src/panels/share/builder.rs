//! The part of Share that builds an embed: its options, its code and a preview.

use dynamo_session::selection::topic::Topic;
use dynamo_words as say;
use gloo_timers::callback::Timeout;

use super::copy::{Copied, line};
use crate::adapters::embed_code::{Embedding, Kind, Options};
use crate::kit::fields::{Choice, Field, on_type};
use crate::kit::hooks::find;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::state::store::use_dispatch;

const CODE: &str = "share-embed";
/// The preview reloads once the options have not changed for this long, in milliseconds.
const PAUSE: u32 = 400;

#[derive(PartialEq, Properties)]
pub struct BuilderProps {
    /// What is embedded, or why it cannot be.
    pub embedding: Result<Embedding, String>,
    pub copied: Copied,
    /// Whether the title and the description belong to the open run, and not only to this embed.
    #[prop_or_default]
    pub is_run: bool,
}

/// The code, its options and the preview.
#[component]
pub fn Builder(BuilderProps { embedding, copied, is_run }: &BuilderProps) -> Html {
    let (dispatch, has_typed) = (use_dispatch(), use_mut_ref(|| false));
    let options =
        use_state_eq(|| embedding.as_ref().map(|it| it.defaults.clone()).unwrap_or_default());
    let url = embedding.as_ref().ok().and_then(|it| it.url(&options).ok());
    let previewed = use_state_eq(|| url.clone());
    let preview = previewed.setter();
    use_effect_with(url, move |url| {
        let url = url.clone();
        let timer = Timeout::new(PAUSE, move || preview.set(url));
        move || drop(timer)
    });
    let change = |field: fn(&mut Options) -> &mut String| {
        let (options, copied) = (options.clone(), copied.clone());
        Callback::from(move |text| {
            let mut next = Options::clone(&options);
            *field(&mut next) = text;
            options.set(next);
            copied.set(None);
        })
    };
    let choice = |id: &'static str, label, of: &[_], now: &String, field| {
        Field { id, label, ..Field::default() }.around(
            html! { <Choice {id} of={of.to_vec()} now={now.clone()} on_choose={change(field)} /> },
        )
    };
    let typed = |field: fn(&mut Options) -> &mut String| {
        let (change, options, is_run) = (change(field), options.clone(), *is_run);
        let (dispatch, has_typed) = (dispatch.clone(), has_typed.clone());
        on_type(move |text| {
            change.emit(text.clone());
            if is_run {
                let (session, mut new) = (dispatch.session(), Options::clone(&options));
                *field(&mut new) = text;
                // The page's name stands in for a missing title.
                let title = if new.title == say::page::NAME { "" } else { &new.title };
                dispatch.replace(session.with_title(
                    title,
                    &new.description,
                    has_typed.replace(true),
                ));
            }
        })
    };
    let mut fields = Vec::new();
    if let Ok(Embedding { kind, .. }) = embedding {
        let wide = |id, label| Field { id, label, class: "is-wide", ..Field::default() };
        fields.push(wide("embed-title", "Title").around(html! {
            <input id="embed-title" class="input" value={options.title.clone()} oninput={typed(|it| &mut it.title)} />
        }));
        fields.push(wide("embed-description", "Description").around(html! {
            <textarea id="embed-description" class="input" rows="3" value={options.description.clone()} oninput={typed(|it| &mut it.description)} />
        }));
        let (first, current, controls): (_, _, &[_]) = match kind {
            // A lesson has the controls that its exercises need.
            Kind::Lesson => ("First step", "This step", &[("time", "Playback"), ("none", "None")]),
            _ => (
                "Beginning",
                "This time",
                &[("time", "Playback"), ("all", "All"), ("none", "None")],
            ),
        };
        if *kind != Kind::Practice {
            let starts = [(Options::BEGINNING, first), (Options::CURRENT, current)];
            let mut modes = Topic::ALL.map(|it| (it.name(), it.label())).to_vec();
            if *kind == Kind::Lesson {
                modes.insert(0, ("", "Automatic"));
            }
            fields.extend([
                choice("embed-start", "Start at", &starts, &options.start, |it| &mut it.start),
                choice("embed-mode", "Mode", &modes, &options.mode, |it| &mut it.mode),
                choice("embed-controls", "Controls", controls, &options.controls, |it| {
                    &mut it.controls
                }),
            ]);
        }
    }
    let code = embedding.as_ref().map_err(String::clone).and_then(|it| it.code(&options));
    // The policy of the single file allows no iframe.
    let is_hosted = find("meta[name=program][data-wasm$=wasm]").is_some();
    html! {
        <section class="share-embed">
            { tag::heading(say::share::EMBED) }
            { line(CODE, say::share::LINE_OF_HTML, &code, copied) }
            <div class="embed-options">{ for fields }</div>
            if let Some(url) = (*previewed).clone().filter(|_| is_hosted) {
                <div class="embed-preview">
                    <small>{ "Preview" }</small>
                    // The key replaces the iframe, because a new `src` would add to the history.
                    <iframe key={url.clone()} src={url.clone()} title="Preview of the embed" />
                </div>
            }
        </section>
    }
}
