//! Connects the state to assistive technology: the title, the announcer (`web/assets/speech.js`)
//! and the keeper of the focus (`web/assets/focus.js`).

use std::rc::Rc;

use dynamo_session::session::Session;
use dynamo_session::shown::Shown;
use dynamo_sim::trace::{EventId, Record};
use dynamo_sim::{Command, Moment, TraceEvent};
use gloo_utils::{document, window};
use yew::prelude::*;

use super::header::FREE_PLAY;
use crate::stage::captions::narration;

/// What is open, before the name of the page.
fn title(session: &Session) -> String {
    let tool = session.overlays.tool().filter(|it| it.is_full_width());
    let subject = match (tool, session.document.study(), session.chapter()) {
        (Some(tool), ..) => tool.name().into(),
        (_, Some(study), _) => match study.lesson.steps.get(study.step) {
            Some(step) => format!("{} · {}", step.title, study.lesson.title),
            None => study.lesson.title.clone(),
        },
        (.., Some(chapter)) => format!("Tour: {}", chapter.row().heading),
        _ => session.document.title().unwrap_or_else(|| FREE_PLAY.into()),
    };
    format!("{subject} · Dynamo Playground")
}

/// Reports each render, but during playback only the ends of steps. Returns the hidden narration.
#[hook]
pub(crate) fn use_access(session: &Rc<Session>, shown: &Shown) -> Html {
    let player = &session.player;
    // The explanation of a problem does not wait for its replay.
    let is_practice = session.document.study().is_some_and(|it| it.practice.is_some());
    let is_action = player.is_lagging() || player.is_playing() && player.stop().is_some();
    let state = (
        (!player.is_playing()).then_some((player.playhead(), Rc::as_ptr(&session.document))),
        is_action && !session.is_live() && !is_practice,
        shown.run.index().steps.over(player.playhead()),
        (session.document.opened, session.document.study().map(|it| it.step)),
        Rc::as_ptr(&session.selection),
        session.notice().map(|it| it.number),
    );
    use_effect_with(state, {
        let session = session.clone();
        move |_| {
            let title = title(&session);
            if document().title() != title {
                document().set_title(&title);
            }
            let _ = Event::new("dynamo:rendered").and_then(|it| window().dispatch_event(&it));
        }
    });
    let fault = use_message_fault(session, shown);
    let passed = use_passed_results(session);
    let narration = Html::clone(&use_memo(state, |(_, is_busy, ..)| {
        let is_replay = player.stop().is_some() || player.playhead().time >= shown.run.horizon();
        if is_practice && is_replay { Html::default() } else { narration(session, shown, *is_busy) }
    }));
    html! { <>{ narration }<div class="hidden announcer" aria-hidden="true" data-say="notice">{ for fault }{ passed }</div></> }
}

/// The results that an early click has replaced before they could be announced. They stay until
/// playback rests, because the announcer looks only after a delay.
#[hook]
fn use_passed_results(session: &Session) -> Html {
    let last = use_mut_ref(Html::default);
    let results = session.player.passing_results();
    if !results.is_empty() || !session.player.is_playing() {
        _ = last.replace(results.into_iter().map(|text| html! { <p>{ text }</p> }).collect());
    }
    last.borrow().clone()
}

/// What the last edit has done to a message. The replay that follows ends on a later caption, which
/// is often the same as before.
#[hook]
fn use_message_fault(session: &Session, shown: &Shown) -> Option<String> {
    let known = use_mut_ref(|| None);
    let opened = session.document.opened;
    Option::clone(&use_memo((opened, shown.run.get().script().lines.len()), |_| {
        let (run, steps) = (shown.run.get(), shown.run.index().steps.all());
        let fault = |id: &EventId| match run.trace().get(*id)? {
            Record { moment, event: TraceEvent::CommandApplied { command, .. }, .. } => {
                matches!(command, Command::Message(..) | Command::Link(_)).then_some(*moment)
            }
            _ => None,
        };
        let faults = || steps.iter().filter_map(|step| Some((step, fault(step.commands.last()?)?)));
        let now: Vec<Moment> = faults().map(|it| it.1).collect();
        let count = now.len();
        let (of, before) = known.replace(Some((opened, now)))?;
        let (step, _) =
            faults().find(|it| of == opened && before.len() < count && !before.contains(&it.1))?;
        Some(shown.run.caption(&run.view_at(step.end), Some(step.record))?.text)
    }))
}
