//! A run as an animated SVG. It is played as the page would play it, and sampled.

use std::rc::Rc;

use dynamo_scene::film::{self, CAPTION, Film};
use dynamo_scene::layout::Size;
use dynamo_scene::svg::Picture;
use dynamo_session::session::Session;
use dynamo_session::shown::export::{self, SCENE, Scenes};
use dynamo_session::shown::ring_data::{Frame, Magnifier, RingData};
use dynamo_sim::sliced::{Slicer, at_once};

use crate::adapters::standalone::written_out;
use crate::platform::stage_room;

/// One minute.
const MOST_SCENES: usize = 600;
/// The scenes between two pictures of a view, and their height.
const VIEW_SCENES: usize = 5;
const VIEW_HEIGHT: f64 = 420.0;

/// Draws a view at a moment and in a size.
pub(crate) type Draw = dyn Fn(&RingData, (f64, f64)) -> Option<Picture>;

/// The rest of the run, or all of it if nothing more happens. With a size it is meant to stand in
/// for the page's own stage, so it has no captions and keeps its classes.
pub(crate) fn of(session: &Session, stage: Option<(f64, f64)>) -> String {
    at_once(async |slicer| with_view(session, stage, None, slicer).await)
}

/// The animation of a run. Like `of`, but with the picture of a view below the caption.
pub(super) async fn with_view(
    session: &Session,
    stage: Option<(f64, f64)>,
    draw: Option<&Draw>,
    slicer: &Slicer,
) -> String {
    let size = stage.map_or(Size::default(), |(width, height)| Size::new(width, height));
    // The static page shows the step of the tour that is playing.
    let is_tour = stage.is_some() && session.chapter().is_some();
    let frame = Frame { size, has_power: is_tour };
    let shoot =
        async |scenes: &mut Scenes| record(scenes, frame, stage.is_some(), draw, slicer).await;
    let (film, height) = match is_tour {
        true => shoot(&mut Scenes::until_pause(session.clone())).await,
        false => export::animation(session, shoot).await,
    };
    let title = session.document.title().unwrap_or_else(|| "Dynamo Playground".into());
    if stage.is_some() {
        return film.document(size, &title);
    }
    let drawn = film.document(Size::new(size.width, size.height + CAPTION + height), &title);
    // The page's security policy would reject the style while the looks are written out.
    let style = format!("<style>{}</style><g id=\"film-moving\"", film::STYLE);
    let styled = written_out(&drawn, slicer).await.unwrap_or(drawn);
    styled.replacen("<g id=\"film-moving\"", &style, 1)
}

/// Draws as many scenes as fit into a file. Also returns the height of the view below the caption.
async fn record(
    scenes: &mut Scenes,
    frame: Frame,
    is_stage: bool,
    draw: Option<&Draw>,
    slicer: &Slicer,
) -> (Film, f64) {
    let size = frame.size;
    let mut film = Film::default();
    let mut diagram = Vec::new();
    let mut height = 0.0;
    let room = stage_room::get().filter(|_| !is_stage);
    film.below = draw.map(|_| (Box::default(), size.height + CAPTION));
    for (scene, session) in scenes.take(MOST_SCENES).enumerate() {
        let mut sight = RingData::of(&session, session.playhead());
        sight.is_animated = session.player.is_playing();
        sight.magnifier = Magnifier::of(&session, room);
        sight.marked = session.marked_nodes();
        let fixed = session.player.fixed_caption().map(String::from);
        let line = fixed.or_else(|| sight.caption(session.caption()));
        let seconds = scene as f64 * SCENE;
        if let (Some(draw), Some((below, _))) = (&draw, &mut film.below) {
            if (scene % VIEW_SCENES == 0 || !session.player.is_playing())
                && let Some(it) = draw(&sight, (size.width, VIEW_HEIGHT))
            {
                (diagram, height) = (it.items, it.height.max(height));
                // Its IDs are counted, so they would make old shapes look new.
                diagram.iter_mut().for_each(|it| it.id.clear());
            }
            below.push(seconds, diagram.clone());
        }
        let focus = sight.focus.clone();
        Rc::make_mut(&mut sight.view).flights.retain(|_, it| {
            !it.message.is_background() || focus.is_some() && it.message.key() == focus.as_ref()
        });
        let mut items = if is_stage { sight.items(frame) } else { sight.exported() };
        items
            .extend(line.filter(|_| !is_stage).into_iter().flat_map(|it| film::caption(&it, size)));
        film.push(seconds, items);
        if film.is_full() {
            break;
        }
        slicer.pause("Drawing the scenes", scene, MOST_SCENES).await;
    }
    (film, height)
}
