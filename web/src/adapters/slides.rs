//! The stage as a 16:9 slide: as an SVG, as a PNG, and on the clipboard.

use dynamo_scene::slide::{HEIGHT, WIDTH};
use dynamo_scene::svg::Picture;
use dynamo_session::session::{Action, Session};
use dynamo_session::shown::ring_data::{Magnifier, RingData};
use dynamo_session::shown::slide;
use dynamo_sim::sliced::{Slicer, Task};
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, future_to_promise};
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};

use crate::adapters::standalone::written_out;
use crate::platform::{clipboard, stage_room};
use crate::state::store::Dispatch;

/// Pixels of a PNG for a unit of the slide, which makes it 1920 by 1080.
const FINENESS: f64 = 1.5;

const COPIED: &str = "Copied as an image, for a slide.";
const NOT_COPIED: &str = "The browser did not allow copying an image. Share has it as a file.";

/// The slide as an SVG file in the page's colours. `diagram` is the picture of the open view.
pub(crate) async fn svg(session: &Session, diagram: Option<&Picture>, slicer: &Slicer) -> String {
    let mut ring = RingData::of(session, session.playhead());
    ring.magnifier = Magnifier::of(session, stage_room::get());
    let drawn = slide::of(session, ring, diagram).svg();
    written_out(&drawn, slicer).await.unwrap_or(drawn)
}

/// Lets the browser draw the SVG of a slide as a PNG.
pub(crate) async fn png(svg: &str) -> Result<Blob, JsValue> {
    png_of_size(svg, [WIDTH, HEIGHT]).await
}

/// Lets the browser draw an SVG of this width and height as a PNG.
pub(crate) async fn png_of_size(svg: &str, size: [f64; 2]) -> Result<Blob, JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(&format!(
        "data:image/svg+xml;charset=utf-8,{}",
        js_sys::encode_uri_component(svg)
    ));
    JsFuture::from(image.decode()).await?;
    let canvas: HtmlCanvasElement =
        gloo_utils::document().create_element("canvas")?.unchecked_into();
    let [width, height] = size.map(|length| length * FINENESS);
    canvas.set_width(width as u32);
    canvas.set_height(height as u32);
    let context: CanvasRenderingContext2d =
        canvas.get_context("2d")?.ok_or(JsValue::NULL)?.unchecked_into();
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    let encoded = Promise::new(&mut |resolve, reject| {
        if let Err(error) = canvas.to_blob(&resolve) {
            _ = reject.call1(&JsValue::NULL, &error);
        }
    });
    JsFuture::from(encoded).await?.dyn_into()
}

/// Copies the slide during a click, and says whether that has worked.
pub(crate) fn copy(session: &Session, diagram: Option<&Picture>, dispatch: &Dispatch) {
    let drawn = Task::new(async |slicer| svg(session, diagram, slicer).await).finish();
    let image = future_to_promise(async move { png(&drawn).await.map(JsValue::from) });
    let dispatch = dispatch.clone();
    clipboard::copy_png(&image, move |is_copied| {
        dispatch.dispatch(if is_copied {
            Action::Say(COPIED.into())
        } else {
            Action::Fail(NOT_COPIED.into())
        });
    });
}
