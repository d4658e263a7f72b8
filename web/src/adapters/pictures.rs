//! What is made of a run for elsewhere: a picture of the stage at the playhead, the transcript, a log
//! for ShiViz.

use std::fmt::Write;
use std::rc::Rc;

use dynamo_analysis::overview::Tab;
use dynamo_analysis::pick::Pick;
use dynamo_explain::review::check_and_write_report;
use dynamo_scene::layout::WIDTH;
use dynamo_scene::svg;
use dynamo_scene::svg::Picture;
use dynamo_session::session::{Action, Session};
use dynamo_session::shown::health::{Report, counts};
use dynamo_session::shown::ring_data::{Magnifier, RingData};
use dynamo_session::shown::{cover, export};
use dynamo_sim::shiviz;
use dynamo_sim::sliced::Slicer;
use wasm_bindgen_futures::spawn_local;

use crate::adapters::animation::Draw;
use crate::adapters::blob_writer::BlobWriter;
use crate::adapters::standalone::written_out;
use crate::adapters::{animation, files, slides};
use crate::platform::frame::text_option;
use crate::platform::location::is_embedded;
use crate::platform::stage_room;
use crate::state::store::Dispatch;
use crate::words::NOT_SAVED;

const NOT_DRAWN: &str = "The browser could not render the PNG: export the SVG instead.";

/// What can be taken along beside the run itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Export {
    /// The slide as an SVG file.
    Svg,
    /// The slide as a PNG file.
    Png,
    /// What an embed shows until it plays, as an SVG file.
    Poster,
    /// The run from the current moment as an animated SVG file.
    Animation,
    /// The run's text and all that happens in it, as in `tests/transcripts`.
    Transcript,
    /// Every event with a vector clock.
    ShiViz,
}

/// All of them, each with the name of its button.
pub(crate) const EXPORTS: [(Export, &str); 6] = [
    (Export::Svg, "Image (SVG)"),
    (Export::Png, "Image (PNG)"),
    (Export::Poster, "Poster (SVG)"),
    (Export::Animation, "Animation (SVG)"),
    (Export::Transcript, "Transcript"),
    (Export::ShiViz, "Log for ShiViz"),
];

/// The picture of the open view.
#[derive(Clone)]
pub(crate) struct Figure {
    /// As it is on the page.
    pub picture: Picture,
    /// Draws it at other moments.
    pub draw: Rc<Draw>,
}

/// Makes it and hands it to the browser as a file.
pub(crate) async fn take_along(
    session: &Session,
    what: Export,
    view: Option<&Figure>,
    diagrams: Diagrams,
    dispatch: &Dispatch,
    slicer: &Slicer,
) {
    let diagram = view.map(|it| &it.picture);
    let mut text = BlobWriter::default();
    let (ending, written) = match what {
        Export::Png => {
            let svg = slides::svg(session, diagram, slicer).await;
            return save_png(svg, session.clone(), dispatch.clone());
        }
        Export::Svg => ("svg", text.write_str(&slides::svg(session, diagram, slicer).await)),
        Export::Poster => ("poster.svg", text.write_str(&poster(session, diagrams, slicer).await)),
        Export::Animation => {
            let film = animation::with_view(session, None, view.map(|it| &*it.draw), slicer).await;
            ("animated.svg", text.write_str(&film))
        }
        Export::Transcript => {
            let run = export::run(session, slicer).await;
            ("transcript.txt", check_and_write_report(&run, &mut text, slicer).await)
        }
        Export::ShiViz => {
            let run = export::run(session, slicer).await;
            let until = run.script().horizon().min(run.known_until());
            ("log", shiviz::write_log(run.trace(), until, &mut text, slicer).await)
        }
    };
    dispatch.dispatch(match written.and_then(|()| text.finish()) {
        Ok(content) => files::export(session, ending, &content),
        Err(_) => Action::Fail(NOT_SAVED.to_string()),
    });
}

/// The stage at this moment as a file of its own, with the message diagram below if that is open.
/// It has the colours that the page wears.
pub(crate) async fn picture(
    session: &Session,
    diagram: Option<&Picture>,
    slicer: &Slicer,
) -> String {
    let mut sight = RingData::of(session, session.playhead());
    sight.magnifier = Magnifier::of(session, stage_room::get());
    sight.pick = sight.pick.take().or_else(|| sight.overlapped().map(Pick::Request));
    file(&sight, diagram, slicer).await
}

async fn file(sight: &RingData, diagram: Option<&Picture>, slicer: &Slicer) -> String {
    let items = sight.exported();
    let title = sight.run.get().script().title().unwrap_or_default().to_string();
    let drawn = svg::document_above(&items, diagram, &title, "");
    written_out(&drawn, slicer).await.unwrap_or(drawn)
}

/// Draws a view in a size, if it is a diagram.
pub(crate) type Diagrams = fn(Tab, &RingData, (f64, f64)) -> Option<Picture>;

/// The picture that stands for the open run or built-in lesson where its embed has not started.
pub(crate) async fn poster(session: &Session, diagrams: Diagrams, slicer: &Slicer) -> String {
    let lesson = session.document.study().and_then(|study| study.name.as_deref());
    if let Some(sight) = lesson.and_then(|name| cover::of_lesson(name, cover::PRINTED_RECORDS)) {
        return file(&sight, None, slicer).await;
    }
    let has_time = is_embedded() && text_option("t").is_some();
    let session =
        if has_time { session.clone() } else { cover::of_session_in_slices(session, slicer).await };
    let sight = RingData::of(&session, session.playhead());
    let diagram = session.selection.view.and_then(|view| diagrams(view, &sight, (WIDTH, 360.0)));
    if session.overlays.why().is_none()
        && let Some(both_runs) = pair(&session)
        && let Some(styled) = written_out(&both_runs, slicer).await
    {
        return styled;
    }
    file(&sight, diagram.as_ref(), slicer).await
}

/// A run beside its variant as one picture, each under its name and its counts.
fn pair(session: &Session) -> Option<String> {
    const HEAD: f64 = 60.0;
    let (document, now) = (&session.document, session.playhead());
    let runs = [&document.run, &document.comparison.as_ref()?.run];
    let is_staged = document.activity.staging().is_some();
    let report = if is_staged { None } else { Report::of(session, None) };
    let mut sides = String::new();
    for ((run, name), x) in runs.into_iter().zip(document.variant_names()?).zip([0.0, WIDTH]) {
        let [_, stale, failed] = counts(report.as_deref(), run, now.time);
        let ring = svg::document(&RingData::at(run, now, &session.selection).exported(), &name, "");
        // The value of a setting can come from a link.
        let name = svg::escaped(&name);
        sides += &format!(
            "<g transform=\"translate({x} {HEAD})\">{ring}<text class=\"heading\" x=\"{}\" y=\"-16\" font-size=\"32\" \
             text-anchor=\"middle\">{name}: {failed} failed, {stale} stale</text></g>",
            WIDTH / 2.0,
        );
    }
    let (width, height) = (2.0 * WIDTH, HEAD + svg::height_above(None));
    Some(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage standalone\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\"><rect class=\"paper\" width=\"100%\" height=\"100%\"/>{sides}</svg>"
    ))
}

/// Saves the PNG of a slide once the browser has drawn it.
fn save_png(svg: String, session: Session, dispatch: Dispatch) {
    spawn_local(async move {
        dispatch.dispatch(match slides::png(&svg).await {
            Ok(content) => files::export(&session, "png", &content),
            Err(_) => Action::Fail(NOT_DRAWN.to_string()),
        });
    });
}
