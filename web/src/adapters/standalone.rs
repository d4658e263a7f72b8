//! Makes an SVG independent of the page's style sheets.

use dynamo_sim::sliced::Slicer;
use web_sys::{Element, window};

/// What the page's style sheets say of a shape. Other programs do not read them.
const LOOKS: [&str; 13] = [
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-opacity",
    "stroke-width",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "opacity",
    "font-family",
    "font-weight",
    "font-variant-numeric",
    "text-decoration-line",
];

/// The elements that get their looks between two pauses.
const ELEMENTS: usize = 300;

/// Rewrites a drawn picture so that all its styles are attributes of its shapes.
pub(super) async fn written_out(drawn: &str, slicer: &Slicer) -> Option<String> {
    let document = window()?.document()?;
    let element = document.create_element("div").ok()?;
    element.set_inner_html(drawn);
    let picture = element.first_element_child()?;
    let total = drawn.matches('<').count() - drawn.matches("</").count();
    let mut room = Room { element, slicer, seen: 0, total };
    room.attach()?;
    dress(&picture, &[], &mut room).await;
    room.element.remove();
    Some(picture.outer_html() + "\n")
}

/// The element that holds the picture while the page's style sheets apply to it.
struct Room<'a> {
    element: Element,
    slicer: &'a Slicer,
    seen: usize,
    total: usize,
}

impl Room<'_> {
    fn attach(&self) -> Option<()> {
        window()?.document()?.body()?.append_child(&self.element).ok().map(drop)
    }

    /// Counts an element. During a pause the picture leaves the page, so it is never painted, its
    /// animations do not advance, and a stopped export leaves nothing behind.
    async fn count(&mut self) -> Option<()> {
        self.seen += 1;
        if !self.seen.is_multiple_of(ELEMENTS) {
            return Some(());
        }
        self.element.remove();
        self.slicer.pause("Applying the styles", self.seen, self.total).await;
        self.attach()
    }
}

/// Writes what differs from the shape around this one.
async fn dress(shape: &Element, around: &[String], room: &mut Room<'_>) -> Option<()> {
    room.count().await?;
    if matches!(shape.tag_name().as_str(), "title" | "style" | "animate" | "animateTransform") {
        return Some(());
    }
    let style = window()?.get_computed_style(shape).ok()??;
    let looks = LOOKS.map(|name| match style.get_property_value(name).unwrap_or_default() {
        clear if clear == "rgba(0, 0, 0, 0)" => "none".to_string(),
        look => look,
    });
    let has_rim = style.get_property_value("paint-order").ok()? == "stroke";
    for (at, name) in LOOKS.iter().enumerate() {
        if around.get(at) != Some(&looks[at]) {
            // Each of these is the name of an attribute, too.
            let _ = shape.set_attribute(name, &looks[at]);
        }
    }
    let children = shape.children();
    let children: Vec<Element> =
        (0..children.length()).filter_map(|at| children.item(at)).collect();
    for child in children {
        Box::pin(dress(&child, &looks, room)).await;
    }
    let _ = shape.remove_attribute("class");
    // The rim of a text lies under it. Some programs would draw it over the letters.
    if shape.tag_name() == "text" && has_rim {
        let rim = shape.clone_node_with_deep(true).ok()?;
        shape.parent_node()?.insert_before(&rim, Some(shape)).ok()?;
        shape.set_attribute("stroke", "none").ok()?;
    }
    Some(())
}
