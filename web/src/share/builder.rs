//! The part of Share that builds an embed: its options, its code and a preview.

use dynamo_session::selection::topic::Topic;
use dynamo_session::session::Author;
use dynamo_session::store::Remark;
use gloo_timers::callback::Timeout;
use strum::VariantArray;
use yew::prelude::*;

use super::choices::choices;
use super::copy::{Copied, line};
use super::remembered;
use crate::adapters::embed_code::{Embedding, Kind, Options};
use crate::kit::fields::{Choice, Field, typed};
use crate::kit::tag;
use crate::platform::{frame, location};
use crate::state::store::use_dispatch;
use dynamo_session::store::dialog_drafts::{DraftChange, EmbedTexts};

const CODE: &str = "share-embed";
/// The preview reloads once the options have not changed for this long, in milliseconds.
const PAUSE: u32 = 400;
/// The preview reloads this long after the last keystroke, in milliseconds. Each reload simulates
/// the run again, so a pause between words starts none.
const TYPING_PAUSE: u32 = 2_000;

#[derive(PartialEq, Properties)]
pub(crate) struct BuilderProps {
    /// What is embedded, or why it cannot be.
    pub embedding: Result<Embedding, String>,
    /// The address that the code leads to.
    pub site: String,
    pub copied: Copied,
    /// Whether the title and the description belong to the open run, and not only to this embed.
    #[prop_or_default]
    pub is_run: bool,
}

/// The code, its options and the preview.
#[component]
pub(crate) fn Builder(BuilderProps { embedding, site, copied, is_run }: &BuilderProps) -> Html {
    let dispatch = use_dispatch();
    let options = use_state_eq(|| {
        let Ok(embedding) = embedding else { return Options::default() };
        let stored = dispatch.workspace().embed_choices(&dispatch.session());
        let options = remembered::options(embedding, &stored.unwrap_or_default());
        let [title, description] = dispatch.dialog_drafts().embed_texts(texts_of(&options));
        Options { title, description, ..options }
    });
    let on_change = {
        let options = options.setter();
        let copied = copied.setter();
        Callback::from(move |next| {
            options.set(next);
            copied.set(None);
        })
    };
    let proposed = embedding.as_ref().map(|it| texts_of(&it.defaults)).unwrap_or_default();
    let pause = use_state_eq(|| PAUSE);
    let set_pause = pause.setter();
    let on_text = use_texts(*is_run, proposed, &on_change).reform(move |next: Options| {
        set_pause.set(TYPING_PAUSE);
        next
    });
    let set_pause = pause.setter();
    let on_choose = on_change.reform(move |next: Options| {
        set_pause.set(PAUSE);
        dispatch.send(Remark::EmbedChoices(remembered::text(&next)));
        next
    });
    // The preview stays on this page, whose module the browser has already.
    let previewed = embedding.as_ref().ok().and_then(|it| it.url(&location::base(), &options).ok());
    let preview = use_preview(previewed, *pause);
    let code = embedding.as_ref().map_err(String::clone).and_then(|it| it.code(site, &options));
    html! {
        <section class="share-embed">
            { tag::heading("Embed in your page") }
            { line(CODE, "Embed code", &code, copied) }
            if let Ok(embedding) = embedding {
                <div class="embed-options">
                    { texts(&options, &on_text) }
                    // A practice set has no stage.
                    if embedding.kind != Kind::Practice { { lists(embedding, &options, &on_choose) } }
                </div>
                { choices(embedding, &options, &on_choose) }
            }
            { preview }
        </section>
    }
}

fn texts_of(options: &Options) -> EmbedTexts {
    [options.title.clone(), options.description.clone()]
}

/// The callback for a new title or description. A run keeps them for itself, and those of any other
/// embed last until the page closes.
#[hook]
fn use_texts(
    is_run: bool,
    proposed: EmbedTexts,
    on_change: &Callback<Options>,
) -> Callback<Options> {
    let dispatch = use_dispatch();
    let has_typed = use_mut_ref(|| false);
    on_change.reform(move |next: Options| {
        if is_run {
            // The page's name stands in for a missing title.
            let title = if next.title == "Dynamo Playground" { "" } else { &next.title };
            dispatch.dispatch(Author::Title {
                title: title.into(),
                description: next.description.clone(),
                continues: has_typed.replace(true),
            });
        } else {
            let (proposed, texts) = (proposed.clone(), texts_of(&next));
            dispatch.send(DraftChange::EditEmbedTexts { proposed, texts });
        }
        next
    })
}

#[hook]
fn use_preview(url: Option<String>, pause: u32) -> Html {
    let previewed = use_state_eq(|| url.clone());
    let preview = previewed.setter();
    use_effect_with((url, pause), move |(url, pause)| {
        let url = url.clone();
        let timer = Timeout::new(*pause, move || preview.set(url));
        move || drop(timer)
    });
    // The policy of the single file allows no iframe.
    let is_hosted = location::is_hosted();
    html! {
        if is_hosted {
            if let Some(url) = &*previewed {
                <div class="embed-preview">
                    <small>{ "Preview" }</small>
                    // The key replaces the iframe, because a new `src` would add to the history.
                    <iframe key={url.clone()} src={url.clone()} name={frame::PREVIEW} title="Preview of the embed" />
                </div>
            }
        }
    }
}

/// A callback that changes the options with the text of a field.
fn editing(
    options: &Options,
    on_change: &Callback<Options>,
    edit: fn(&mut Options, String),
) -> Callback<String> {
    let options = options.clone();
    on_change.reform(move |text| {
        let mut next = options.clone();
        edit(&mut next, text);
        next
    })
}

fn texts(options: &Options, on_change: &Callback<Options>) -> Html {
    let wide = |id, label| Field { id, label, class: "is-wide", ..Field::default() };
    let oninput =
        |edit| editing(options, on_change, edit).reform(|event: InputEvent| typed(&event));
    let title = html! {
        <input id="embed-title" class="input" value={options.title.clone()} oninput={oninput(|next, text| next.title = text)} />
    };
    let description = html! {
        <textarea id="embed-description" class="input" rows="3" value={options.description.clone()} oninput={oninput(|next, text| next.description = text)} />
    };
    Html::from_iter([
        wide("embed-title", "Title").around(title),
        wide("embed-description", "Description").around(description),
    ])
}

/// The lists for the start, the mode and the controls.
fn lists(embedding: &Embedding, options: &Options, on_change: &Callback<Options>) -> Html {
    let mut starts = vec![(Options::BEGINNING, "Beginning"), (Options::CURRENT, "This time")];
    let mut modes = Topic::VARIANTS
        .iter()
        .copied()
        .map(|topic| (topic.name(), topic.label()))
        .collect::<Vec<_>>();
    let mut controls = vec![("time", "Playback")];
    if embedding.can_be_widget() {
        controls.push((Options::CHOSEN, "Chosen ones"));
    }
    // A lesson selects its modes, and has the controls that its exercises need.
    if embedding.kind == Kind::Lesson {
        starts = vec![(Options::BEGINNING, "First step"), (Options::CURRENT, "This step")];
        modes.insert(0, ("", "Automatic"));
    } else {
        controls.push(("all", "All"));
    }
    controls.push(("none", "None"));
    let list = |id: &'static str, label, of: Vec<_>, now: &str, edit| {
        let on_choose = editing(options, on_change, edit);
        let choice = html! { <Choice {id} {of} now={now.to_string()} {on_choose} /> };
        Field { id, label, ..Field::default() }.around(choice)
    };
    Html::from_iter([
        list("embed-start", "Start at", starts, options.start(), |next, start| next.start = start),
        list("embed-mode", "Mode", modes, &options.mode, |next, mode| {
            // Another mode has other controls, and another view.
            *next = Options { mode, chosen: None, shows_view: None, ..next.clone() };
        }),
        list("embed-controls", "Controls", controls, &options.controls, |next, controls| {
            next.controls = controls;
        }),
    ])
}
