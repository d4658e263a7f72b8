//! The page: which parts stand where.

mod card;
mod embed;
mod header;
mod help;
mod keyboard;
mod notices;
mod paper;
mod story;
mod tools;

use std::rc::Rc;

use dynamo_scene::Pick;
use dynamo_sim::Command;
use dynamo_words as say;
use yew::prelude::*;

use crate::browser::address::{self, Form};
use crate::browser::back::use_back_button;
use crate::browser::{api, files, reload, theme};
use crate::kit::hooks::use_focus_return;
use crate::lesson::step::LessonStep;
use crate::panels::next::NextStep;
use crate::panels::run_text::RunText;
use crate::panels::share::Share;
use crate::panels::write::Write;
use crate::run::playback::{use_playback, use_search};
use crate::run::session::{Action, Session};
use crate::run::shown::{Shown, use_shown};
use crate::run::store::{Dispatch, use_dispatch, use_session};
use crate::run::tool::Tool;
use crate::stage::captions::{Captions, Spoken};
use crate::stage::legend::Legend;
use crate::stage::pair::Rings;
use crate::stage::{Sight, Stage};
use crate::timeline::bar::TimeBar;
use card::Card;
use embed::Embed;
use header::Header;
use help::Help;
use notices::Notices;
use paper::Paper;
use story::Story;
use tools::Tools;

/// A dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Open {
    /// What can be shared.
    Share,
    /// The run's text.
    Text,
    /// The help.
    Help,
}

/// The whole page, or the part of it that stands in a page of somebody else.
#[component]
pub fn App() -> Html {
    let (session, dispatch) = use_session(address::session);
    let shown = use_shown(&session);
    let form = *use_memo((), |()| Form::of_the_address());
    let open = use_state_eq(|| None::<Open>);
    let is_seen = embed::use_seen();
    use_playback(session.playing && is_seen, &dispatch);
    use_search(session.search.is_some(), &dispatch);
    keyboard::use_keys(&dispatch, open.setter(), form);
    address::use_links(&dispatch);
    address::use_lesson_address(&session);
    reload::use_reload(&session, &dispatch);
    api::use_scripts(&dispatch);
    let body = match form {
        Form::Page => html! { <Page session={session.clone()} shown={shown.clone()} {open} /> },
        Form::Paper => html! { <Paper study={session.study.clone()} /> },
        Form::Embed => html! { <Embed session={session.clone()} shown={shown.clone()} /> },
    };
    html! {
        <ContextProvider<Dispatch> context={dispatch}>
            { body }
            <Notices notice={session.notice.clone()} />
            <Spoken {shown} playing={session.playing} />
        </ContextProvider<Dispatch>>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PageProps {
    session: Rc<Session>,
    shown: Shown,
    open: UseStateHandle<Option<Open>>,
}

/// Header, what a client can do, the ring, time, and whatever was opened.
#[component]
fn Page(props: &PageProps) -> Html {
    let PageProps { session, shown, open } = props;
    let theme = theme::use_theme();
    // What was typed and not applied stays while the dialog is closed.
    let draft = reload::use_draft();
    let is_held_over = files::use_dropped_files();
    // One callback for good: what gets another one is drawn again with every frame.
    let on_open = use_callback(open.setter(), |what: Open, open| open.set(Some(what)));
    let has_card = shown.why.is_some() || shown.pick.is_some();
    let open_parts = [shown.why.is_some(), shown.pick.is_some(), session.tool.is_some()];
    let dispatch = use_dispatch();
    use_back_button(open_parts.into_iter().filter(|it| *it).count(), &dispatch);
    use_focus_return(has_card);
    use_focus_return(session.tool.is_some());
    let is_over = session.playhead.time >= session.run.horizon();
    let study = session.study.as_ref();
    let (is_free, is_step_over) = match study {
        Some(study) => (study.is_free, study.is_over(session)),
        None => (true, false),
    };
    let classes = classes!(
        "rooms",
        session.tool.is_some().then_some("has-tool"),
        (session.tool == Some(Tool::Diagram)).then_some("has-diagram"),
        has_card.then_some("has-card"),
        shown.comparison.is_some().then_some("is-pair"),
    );
    html! {
        <div class="page">
            <Header can_undo={session.can_undo()} tool={session.tool} on_open={on_open.clone()} />
            <main class={classes}>
                <div class="desk">
                    if let Some(study) = session.study.clone() {
                        <LessonStep {study} is_over={is_step_over} is_playing={session.playing}>
                            <Write shown={shown.clone()} />
                        </LessonStep>
                    }
                    if is_free {
                        if let Some(title) = session.title().filter(|_| session.study.is_none()) {
                            <Story shown={shown.clone()} {title} {is_over} />
                        }
                        <Write shown={shown.clone()}>
                            if session.title().is_none() { <NextStep shown={shown.clone()} /> }
                        </Write>
                    }
                </div>
                <section class="stage-room" aria-label={say::room::STAGE}>
                    <Legend shown={shown.clone()} />
                    <Ring session={session.clone()} shown={shown.clone()} />
                    <Captions shown={shown.clone()} playing={session.playing} />
                </section>
                if has_card { <Card shown={shown.clone()} tool={session.tool} /> }
                <Tools tool={session.tool} shown={shown.clone()} now={tools::now(session)} {theme} {on_open} />
            </main>
            <TimeBar session={session.clone()} />
            if is_held_over { <p class="drop-here">{ say::file::DROP_HERE }</p> }
            { dialog(session, open, draft) }
        </div>
    }
}

fn dialog(
    session: &Rc<Session>,
    open: &UseStateHandle<Option<Open>>,
    draft: UseStateHandle<Option<String>>,
) -> Html {
    let on_close = {
        let open = open.setter();
        Callback::from(move |()| open.set(None))
    };
    match **open {
        None => html! {},
        Some(Open::Share) => html! { <Share session={session.clone()} {on_close} /> },
        Some(Open::Text) => {
            let lesson = session.lesson().and_then(|study| study.text.as_deref());
            let run = || session.run.get().script().to_string();
            let script = lesson.map_or_else(run, String::from);
            html! { <RunText {script} {draft} {on_close} /> }
        }
        Some(Open::Help) => html! { <Help {on_close} /> },
    }
}

/// What the ring is drawn from.
#[derive(Clone, PartialEq, Properties)]
pub struct RingProps {
    /// The state of the page.
    pub session: Rc<Session>,
    /// The run at its place.
    pub shown: Shown,
    /// Whether a line across the ring cuts it at once.
    #[prop_or(true)]
    pub is_drawn_on: bool,
}

/// The ring, or two of them; a press on it selects and acts.
#[component]
pub fn Ring(props: &RingProps) -> Html {
    let RingProps { session, shown, is_drawn_on } = props;
    let dispatch = crate::run::store::use_dispatch();
    let on_pick = {
        let dispatch = dispatch.clone();
        Callback::from(move |pick: Pick| dispatch.dispatch(Action::Pick(Some(pick))))
    };
    let on_command = {
        let dispatch = dispatch.clone();
        Callback::from(move |command: Command| dispatch.dispatch(Action::Do(command)))
    };
    let on_cutting = Callback::from(move |cutting| dispatch.dispatch(Action::Cutting(cutting)));
    let cutting = session.cutting;
    if let Some(beside) = shown.comparison.clone() {
        return html! { <Rings shown={shown.clone()} {beside} {cutting} {on_cutting} {on_pick} {on_command} /> };
    }
    let sight = Sight {
        view: shown.view.clone(),
        focus: shown.focus.clone(),
        pick: lit(session, shown),
        eyes: shown.eyes,
    };
    let is_event = session.lit.is_none() && shown.pick.is_none();
    let why = shown.why.clone().map(|why| (why, shown.run.clone()));
    html! { <Stage {sight} {why} {is_event} {cutting} {is_drawn_on} {on_cutting} {on_pick} {on_command} /> }
}

/// What is marked on the ring: what a text speaks of, what its step has led to, or what is picked.
fn lit(session: &Session, shown: &Shown) -> Option<Pick> {
    let event = session.study.as_ref().and_then(|study| study.event(session));
    let event = || event.and_then(|event| session.run.row_of(event)?.pick);
    session.lit.clone().or_else(|| shown.pick.clone()).or_else(event)
}
