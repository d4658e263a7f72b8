//! The last notice. Notices about failures stay until they are dismissed, others disappear.

use dynamo_session::course::results::Results;
use dynamo_session::notices::{Notice, Unstored};
use dynamo_session::session::Navigate;
use dynamo_session::session::{Action, Select, Session};
use dynamo_session::storage::homework::Keeping;
use dynamo_session::tool::Tool;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::adapters::files;
use crate::kit::tag;
use crate::platform::storage;
use crate::state::store::use_dispatch;
use crate::state::surface::Surface;
use crate::words::SAVE_AS_A_FILE;

/// How long a notice stays if it reports no failure, in milliseconds.
const FADES_AFTER: u32 = 5_000;

/// A text with more bytes may not fit on a small screen.
const LONG: usize = 160;

/// The props of [`Notices`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct NoticesProps {
    /// The last notice.
    pub notice: Option<Notice>,
    /// The open tool, to which a notice need not lead.
    #[prop_or_default]
    pub tool: Option<Tool>,
}

/// The last notice, over the page.
#[component]
pub(crate) fn Notices(props: &NoticesProps) -> Html {
    let dispatch = use_dispatch();
    let passing =
        props.notice.as_ref().filter(|notice| !notice.is_error && notice.percent.is_none());
    use_effect_with(passing.map(|notice| notice.number), {
        let dispatch = dispatch.clone();
        move |number| {
            let fades = number.map(|number| {
                Timeout::new(FADES_AFTER, move || dispatch.dispatch(Action::DismissNotice(number)))
            });
            move || drop(fades)
        }
    });
    let Some(Notice { number, is_error, is_brief, text, percent, unstored }) = props.notice.clone()
    else {
        return html! {};
    };
    let save = (unstored == Some(Unstored::Run)).then(|| {
        let dispatch = dispatch.clone();
        let onclick = Callback::from(move |_| dispatch.dispatch(files::save(&dispatch.session())));
        tag::button("button is-small is-main", SAVE_AS_A_FILE, onclick)
    });
    let is_unstored = matches!(unstored, Some(Unstored::Run | Unstored::Progress));
    let make_room = (is_unstored && props.tool != Some(Tool::Work)).then(|| {
        let onclick = dispatch.callback(Select::Tool(Some(Tool::Work)));
        tag::button("button is-small", Tool::Work.name(), onclick)
    });
    let session = dispatch.session();
    let can_restart = is_error
        && session.is_at_limit()
        && session.offers().controls
        && Surface::of(&session).commands;
    let restart = can_restart.then(|| {
        let dispatch = dispatch.clone();
        let onclick = Callback::from(move |_| {
            let session = dispatch.session();
            let run = session.document.run.get();
            let setup = run.view_at(session.playhead()).settings.over(&run.script().setup);
            drop(run);
            dispatch.dispatch(Navigate::NewRun(Box::new(setup)));
        });
        tag::button("button is-small is-main", "Start again with this cluster", onclick)
    });
    let class = classes!(
        if is_brief { "aside" } else { "notice" },
        is_error.then_some("is-error"),
        is_unstored.then_some("is-unstored"),
        (text.len() > LONG).then_some("is-long"),
    );
    html! {
        <aside key={number} {class} aria-label="Notice">
            <p role={is_error.then_some("alert")} data-say={(!is_error).then_some("notice")} data-say-id={number.to_string()}>{ text }</p>
            if let Some(percent) = percent { <progress max="100" value={percent.to_string()} aria-label="Simulated" /> }
            { save }
            { make_room }
            { restart }
            if !is_brief {
                <button type="button" class="button is-small"
                    onclick={dispatch.callback::<MouseEvent>(Action::DismissNotice(number))}>{ if percent.is_some() { "Stop" } else { "Dismiss" } }</button>
            }
        </aside>
    }
}

/// Says once for each lesson that its progress cannot be stored. It follows the hooks that store it.
#[hook]
pub(crate) fn use_unstored_progress(session: &Session) {
    let (dispatch, warned) = (use_dispatch(), use_mut_ref(|| None));
    let study =
        session.document.study().filter(|_| !session.document.is_trial() && !session.is_lecture());
    use_effect_with(study.map(|study| (study.id.clone(), session.results(study))), move |now| {
        let is_homework_refused = dispatch.workspace().homework.keeping() != Keeping::Device;
        let is_refused = storage::take_refusal() || is_homework_refused;
        let Some((id, results)) = now.as_ref().filter(|_| is_refused) else { return };
        let has_begun = **results != Results { step: 1, ..Results::default() };
        if has_begun && warned.replace(Some(id.clone())).as_ref() != Some(id) {
            dispatch.dispatch(Action::Warn(Unstored::Progress));
        }
    });
}
