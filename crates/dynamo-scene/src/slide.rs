//! A 16:9 image: pictures between a title and a caption.

use std::fmt::Write;

use crate::shape::{Anchor, Item, Point, Shape, number};
use crate::svg::{Picture, element, escaped};
use crate::text::{fitted, text_width};

/// The width of a slide.
pub const WIDTH: f64 = 1280.0;
/// The height of a slide.
pub const HEIGHT: f64 = 720.0;
const MARGIN: f64 = 40.0;
/// Where the pictures begin and end.
const BODY: (f64, f64) = (100.0, 644.0);
const CAPTION_SIZE: f64 = 21.0;
const CAPTION_LINES: usize = 2;
const HEADING: f64 = 28.0;

/// A picture on a slide.
pub struct Panel {
    /// Its shapes.
    pub picture: Picture,
    /// How far they reach to the left of zero. The picture's width includes that.
    pub margin: f64,
    /// The class that the style sheets expect around them.
    pub class: &'static str,
}

/// Pictures above each other, all at one scale.
pub struct Column {
    /// What stands above them. It may be empty.
    pub heading: String,
    /// From top to bottom.
    pub panels: Vec<Panel>,
}

/// What a slide shows.
pub struct Slide {
    /// Its first line.
    pub title: String,
    /// Its second line, such as the counted period.
    pub subtitle: String,
    /// From left to right.
    pub columns: Vec<Column>,
    /// Its last lines.
    pub caption: String,
}

impl Column {
    fn size(&self) -> (f64, f64) {
        let pictures = || self.panels.iter().map(|panel| &panel.picture);
        (
            pictures().map(|picture| picture.width).fold(1.0, f64::max),
            pictures().map(|picture| picture.height).sum(),
        )
    }
}

fn text(class: &str, (x, y): (f64, f64), text: String, size: f64, anchor: Anchor) -> String {
    let id = format!("{class}.{}.{}", number(x), number(y));
    element(&Item::new(id, class, Shape::Text { at: Point::new(x, y), text, size, anchor })) + "\n"
}

impl Slide {
    /// The slide as an SVG document. Its looks come from the page's style sheets.
    pub fn svg(&self) -> String {
        let title = escaped(&self.title);
        let room = WIDTH - 2.0 * MARGIN;
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"slide-image\" role=\"img\" width=\"{WIDTH}\" \
             height=\"{HEIGHT}\" viewBox=\"0 0 {WIDTH} {HEIGHT}\" aria-label=\"{title}\">\n<title>{title}</title>\n\
             <rect class=\"slide-paper\" width=\"{WIDTH}\" height=\"{HEIGHT}\"/>\n"
        );
        svg += &text(
            "slide-heading",
            (MARGIN, 42.0),
            fitted(&self.title, 28.0, room),
            30.0,
            Anchor::Start,
        );
        svg += &text(
            "slide-note",
            (MARGIN, 76.0),
            fitted(&self.subtitle, 16.0, room),
            18.0,
            Anchor::Start,
        );
        self.push_columns(&mut svg);
        for (index, line) in wrapped(&self.caption, room).into_iter().enumerate() {
            let y = BODY.1 + CAPTION_SIZE * (1.2 + 1.25 * index as f64);
            svg += &text("slide-heading", (WIDTH / 2.0, y), line, CAPTION_SIZE, Anchor::Middle);
        }
        svg + "</svg>\n"
    }

    /// Each column gets the width with which it would fill the height, or less in proportion.
    fn push_columns(&self, svg: &mut String) {
        let has_headings = self.columns.iter().any(|column| !column.heading.is_empty());
        let top = BODY.0 + if has_headings { HEADING } else { 0.0 };
        let wanted = |column: &Column| {
            let (width, height) = column.size();
            width * ((BODY.1 - top) / height.max(1.0)).min(1.6)
        };
        let gaps = MARGIN * (self.columns.len() + 1) as f64;
        let total: f64 = self.columns.iter().map(wanted).sum();
        let shrink = ((WIDTH - gaps) / total).min(1.0);
        let mut left = MARGIN + (WIDTH - gaps - total * shrink) / 2.0;
        for column in &self.columns {
            let width = wanted(column) * shrink;
            let scale = width / column.size().0;
            if !column.heading.is_empty() {
                let heading = fitted(&column.heading, 18.0, width);
                *svg += &text(
                    "slide-heading",
                    (left + width / 2.0, top - HEADING / 2.0),
                    heading,
                    20.0,
                    Anchor::Middle,
                );
            }
            let mut y = top;
            for Panel { picture, margin, class } in &column.panels {
                let [x, top, width, height] =
                    [left, y, picture.width * scale, picture.height * scale].map(number);
                let view_box = [-margin, 0.0, picture.width, picture.height].map(number).join(" ");
                _ = writeln!(
                    svg,
                    "<svg class=\"{class}\" x=\"{x}\" y=\"{top}\" width=\"{width}\" height=\"{height}\" viewBox=\"{view_box}\" overflow=\"visible\">"
                );
                svg.extend(picture.items.iter().map(|item| element(item) + "\n"));
                svg.push_str("</svg>\n");
                y += picture.height * scale;
            }
            left += width + MARGIN;
        }
    }
}

/// The lines of a caption. The last one is cut if it is too long.
fn wrapped(caption: &str, width: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in caption.split(' ') {
        let is_last = lines.len() == CAPTION_LINES;
        match lines.last_mut() {
            Some(line)
                if is_last || text_width(&format!("{line} {word}"), CAPTION_SIZE) <= width =>
            {
                line.extend([" ", word])
            }
            _ => lines.push(word.into()),
        }
    }
    lines.iter().map(|line| fitted(line, CAPTION_SIZE, width)).collect()
}
