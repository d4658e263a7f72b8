//! A run as an animated SVG. It is played as the page would play it, and sampled.

use std::rc::Rc;

use dynamo_scene::film::{self, CAPTION, Film};
use dynamo_scene::layout::Size;

use crate::adapters::standalone::written_out;
use crate::run::playback::Speed;
use crate::run::session::{Action, Session};
use crate::run::sight::{Frame, Sight};

/// The milliseconds of one frame of playback, and the frames between two scenes.
const FRAME: f64 = 20.0;
const FRAMES: usize = 5;
/// One minute.
const MOST_SCENES: usize = 600;

/// The rest of the run, or all of it if nothing more happens. With a size it is meant to stand in
/// for the page's own stage, so it has no captions and keeps its classes.
pub fn of(session: &Session, stage: Option<(f64, f64)>) -> String {
    let size = stage.map_or(Size::default(), |(width, height)| Size::new(width, height));
    // The static page shows the step of the tour that is playing.
    let is_tour = stage.is_some() && session.chapter().is_some();
    let mut session = if is_tour { session.clone() } else { started(session) };
    let (mut film, frame) = (Film::default(), Frame { size, has_power: is_tour });
    for scene in 0..MOST_SCENES {
        let mut sight = Sight::of(&session, session.playback.playhead);
        let line = sight.caption(session.caption());
        let focus = sight.focus.clone();
        Rc::make_mut(&mut sight.view).flights.retain(|_, it| {
            !it.message.is_background() || focus.is_some() && it.message.key() == focus.as_ref()
        });
        let mut items = sight.items(frame);
        items.extend(
            line.filter(|_| stage.is_none()).into_iter().flat_map(|it| film::caption(&it, size)),
        );
        film.push((scene * FRAMES) as f64 * FRAME / 1_000.0, items);
        if !session.playback.playing || film.is_full() {
            break;
        }
        session = (0..FRAMES).fold(session, |session, _| session.reduce(Action::Tick(FRAME)));
    }
    let title = session.document.title().unwrap_or_else(|| dynamo_words::page::NAME.into());
    if stage.is_some() {
        return film.document(size, &title);
    }
    let drawn = film.document(Size::new(size.width, size.height + CAPTION), &title);
    // The page's security policy would reject the style while the looks are written out.
    let style = format!("<style>{}</style><g id=\"film-moving\"", film::STYLE);
    written_out(&drawn).unwrap_or(drawn).replacen("<g id=\"film-moving\"", &style, 1)
}

fn started(session: &Session) -> Session {
    let last = session.document.run.index().steps.all().last().map(|it| it.end);
    let goes_on = session.document.study().is_none() && last > Some(session.playback.playhead);
    let start = if goes_on { Action::Seek(session.playback.playhead) } else { Action::Rewind };
    let actions =
        [Action::Pick(None), Action::Speed(Speed::Automatic), start, Action::Pause, Action::Toggle];
    actions.into_iter().fold(session.clone(), |session, action| session.reduce(action))
}
