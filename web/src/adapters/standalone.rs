//! Makes an SVG independent of the page's style sheets.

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

/// The same picture with all its looks as attributes of its shapes.
pub(super) fn written_out(drawn: &str) -> Option<String> {
    let document = window()?.document()?;
    let room = document.create_element("div").ok()?;
    room.set_inner_html(drawn);
    document.body()?.append_child(&room).ok()?;
    let picture = room.first_element_child()?;
    dress(&picture, &[]);
    room.remove();
    Some(picture.outer_html() + "\n")
}

/// Writes what differs from the shape around this one.
fn dress(shape: &Element, around: &[String]) -> Option<()> {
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
        dress(&child, &looks);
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
