//! How much the scene is enlarged to fill its element.

use dynamo_scene::layout::Size;

use crate::kit::hooks::find;
use crate::platform::presentation;

/// A larger stage is magnified, so that it can be read from a distance.
const LARGEST: (f64, f64) = (900.0, 700.0);
const LARGEST_PRESENTED: (f64, f64) = (640.0, 480.0);
/// Larger text leaves the scene at least this size.
const SMALLEST: (f64, f64) = (300.0, 260.0);
/// The font size for which the scene is designed, in pixels.
const FONT: f64 = 16.0;
/// In a wider presentation the text grows with the screen, even if the ring has only a part of it.
const SCREEN: f64 = 800.0;

/// The size of the scene for an element of some size, which is zero until it is measured.
pub(crate) fn scene_size((width, height): (f64, f64)) -> Size {
    if width < 1.0 || height < 1.0 {
        return Size::default();
    }
    let root = gloo_utils::document_element();
    let style = gloo_utils::window().get_computed_style(&root).ok().flatten();
    let font = style.and_then(|it| it.get_property_value("font-size").ok());
    let text = font.map_or(1.0, |it| js_sys::parse_float(&it) / FONT);
    let (largest, text) = match presentation::is_on() {
        true if find(".views.is-staged, .views.is-chosen").is_some() => {
            (LARGEST_PRESENTED, text.max(f64::from(root.client_width()) / SCREEN))
        }
        true => (LARGEST_PRESENTED, text),
        false => (LARGEST, text),
    };
    let fitting = |scene: (f64, f64)| (width / scene.0).min(height / scene.1);
    let zoom = fitting(largest).max(text.min(fitting(SMALLEST))).max(1.0);
    Size::new(width / zoom, height / zoom)
}
