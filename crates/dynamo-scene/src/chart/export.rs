//! A chart as a standalone SVG file. Its styles are attributes, because not every program that
//! reads SVG supports CSS.

use super::{Chart, HEIGHT, TYPE, color, series_items};
use crate::shape::{Anchor, Item, Point, Shape, number};
use crate::svg::{element, escaped};

/// The width of the shapes of a document.
pub const WIDTH: f64 = 720.0;
const MARGIN: f64 = 16.0;
const ROW: f64 = 20.0;
/// Characters that fit into a row.
const COLUMNS: usize = 96;
/// As in `web/styles/panels.css`.
const DASHES: [&str; 4] = ["none", "9 4", "2 3", "10 3 2 3"];

impl Chart {
    /// The chart with a title, a legend and notes. `theme` gives the value of a colour of
    /// `styles/tokens.css`, such as `--ink`.
    pub fn svg(&self, title: &str, notes: &[&str], theme: &dyn Fn(&str) -> String) -> String {
        let mut items = self.items(WIDTH);
        let mut bottom = HEIGHT;
        for (index, line) in self.lines.iter().enumerate().filter(|(_, it)| !it.name.is_empty()) {
            items.extend(series_items(index, Point::new(4.0, bottom + ROW)));
            write(&mut items, &line.name, "chart-text", 46.0, &mut bottom);
        }
        for note in notes {
            write(&mut items, note, "chart-text", 4.0, &mut bottom);
        }
        document(title, &items, bottom, &|item| style(item, theme), theme)
    }
}

/// Shapes of this height below a title. `look` gives the presentation attributes of each.
pub fn document(
    title: &str,
    items: &[Item],
    bottom: f64,
    look: &dyn Fn(&Item) -> String,
    theme: &dyn Fn(&str) -> String,
) -> String {
    let (mut heading, mut top) = (Vec::new(), 0.0);
    write(&mut heading, title, "chart-title", MARGIN + 4.0, &mut top);
    let draw = |items: &[Item], look: &dyn Fn(&Item) -> String| -> String {
        let styled = |item| format!("<g {}>{}</g>\n", look(item), element(item));
        items.iter().map(styled).collect()
    };
    let (width, height) = (number(WIDTH + 2.0 * MARGIN), number(top + bottom + 2.0 * MARGIN));
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"0 0 {width} {height}\" font-family=\"sans-serif\">\n<title>{}</title>\n\
             <rect width=\"{width}\" height=\"{height}\" fill=\"{}\"/>\n\
             {}<g transform=\"translate({} {})\">\n{}</g>\n</svg>\n",
        escaped(title),
        escaped(&theme("--paper-raised")),
        draw(&heading, &|item| style(item, theme)),
        number(MARGIN),
        number(top + MARGIN),
        draw(items, look),
    )
}

/// Adds wrapped text below `y`, and moves `y` to its last row.
fn write(items: &mut Vec<Item>, text: &str, class: &'static str, x: f64, y: &mut f64) {
    let mut rows: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match rows.last_mut() {
            Some(row) if row.len() + word.len() < COLUMNS => row.extend([" ", word]),
            _ => rows.push(word.into()),
        }
    }
    for text in rows {
        *y += ROW;
        let shape = Shape::Text { at: Point::new(x, *y), text, size: TYPE, anchor: Anchor::Start };
        items.push(Item::new(format!("{class}.{}", items.len()), class, shape));
    }
}

/// The presentation attributes for the classes of an item.
fn style(item: &Item, theme: &dyn Fn(&str) -> String) -> String {
    let paint = |name: &str| escaped(&theme(name));
    // The items of a series have IDs such as `line.2` and `point.2.5`.
    let series = item.id.split('.').nth(1).and_then(|it| it.parse().ok()).unwrap_or(0);
    let hue = paint(&format!("--h{}", color(series)));
    match item.class.split(' ').next().unwrap_or_default() {
        "chart-band" => format!("fill=\"{hue}\" opacity=\"0.15\""),
        "chart-line" => format!(
            "fill=\"none\" stroke=\"{hue}\" stroke-width=\"2\" stroke-dasharray=\"{}\"",
            DASHES[series % DASHES.len()]
        ),
        "chart-point" => format!("fill=\"{hue}\" stroke=\"{}\"", paint("--paper-raised")),
        "chart-published" => format!("stroke=\"{}\" stroke-width=\"2.5\"", paint("--ink")),
        "chart-grid" => format!("stroke=\"{}\"", paint("--line")),
        "chart-title" => format!("fill=\"{}\" font-weight=\"bold\"", paint("--ink")),
        _ => format!("fill=\"{}\"", paint("--ink-soft")),
    }
}
