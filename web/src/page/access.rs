//! Connects the state to assistive technology: the title, the announcer (`web/assets/speech.js`)
//! and the keeper of the focus (`web/assets/focus.js`).

use std::rc::Rc;

use dynamo_words as say;
use gloo_utils::{document, window};
use yew::prelude::*;

use super::header::FREE_PLAY;
use crate::run::session::Session;
use crate::run::shown::Shown;
use crate::stage::captions::narration;

/// What is open, before the name of the page.
fn title(session: &Session) -> String {
    let tool = session.selection.tool.filter(|it| it.is_full_width());
    let subject = match (tool, session.document.study(), session.chapter()) {
        (Some(tool), ..) => tool.name().into(),
        (_, Some(study), _) => match study.lesson.steps.get(study.step) {
            Some(step) => format!("{} · {}", step.title, study.lesson.title),
            None => study.lesson.title.clone(),
        },
        (.., Some(chapter)) => format!("Tour: {}", chapter.heading().0),
        _ => session.document.title().unwrap_or_else(|| FREE_PLAY.into()),
    };
    format!("{subject} · {}", say::page::NAME)
}

/// Reports each render, but during playback only the ends of steps. Returns the hidden narration.
#[hook]
pub fn use_access(session: &Rc<Session>, shown: &Shown) -> Html {
    let player = &session.player;
    // The explanation of a problem does not wait for its replay.
    let is_practice = session.document.study().is_some_and(|it| it.practice.is_some());
    let state = (
        (!player.is_playing()).then_some((player.playhead(), Rc::as_ptr(&session.document))),
        player.is_playing() && player.stop().is_some() && !session.is_live() && !is_practice,
        shown.run.index().steps.over(player.playhead()),
        (session.document.opened, session.document.study().map(|it| it.step)),
        Rc::as_ptr(&session.selection),
        session.notice.as_ref().map(|it| it.number),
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
    Html::clone(&use_memo(state, |(_, is_busy, ..)| {
        let is_replay = player.stop().is_some() || player.playhead().time >= shown.run.horizon();
        if is_practice && is_replay { Html::default() } else { narration(session, shown, *is_busy) }
    }))
}
