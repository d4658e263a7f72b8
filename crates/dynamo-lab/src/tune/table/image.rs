//! One table as an SVG image, with its premises and its link. Its styles are attributes, because the
//! image is drawn without the page's style sheets.

use dynamo_scene::shape::{Anchor, Item, Point, Shape, number};
use dynamo_scene::stage::wrapped_lines;
use dynamo_scene::svg::{element, escaped};

use super::{Aspect, Heading, Table, TableRow, Tone};
use crate::tune::{Advice, Tuning};

const MARGIN: f64 = 28.0;
const ROW_HEADING: f64 = 280.0;
/// The least width of a column. A table with few columns has wider ones.
const COLUMN: f64 = 260.0;
const LEAST_WIDTH: f64 = 960.0;
const GAP: f64 = 6.0;
const PADDING: f64 = 10.0;
const LINE_HEIGHT: f64 = 1.35;

/// A font, with the name of its colour in `tokens.css`.
#[derive(Clone, Copy)]
struct Font {
    size: f64,
    weight: u16,
    colour: &'static str,
}

const TITLE: Font = Font { size: 22.0, weight: 700, colour: "--ink" };
const STRONG: Font = Font { size: 14.0, weight: 700, colour: "--ink" };
const PLAIN: Font = Font { size: 14.0, weight: 400, colour: "--ink-soft" };
const SMALL: Font = Font { size: 12.0, weight: 400, colour: "--ink-soft" };

/// Gives the value of a colour of `tokens.css`, such as `--ink`.
type Theme<'a> = &'a dyn Fn(&str) -> String;

/// An image that grows downward.
struct Canvas<'a> {
    theme: Theme<'a>,
    /// The width between the margins.
    width: f64,
    column_width: f64,
    /// Where the next row or paragraph begins.
    bottom: f64,
    backgrounds: String,
    texts: String,
}

impl Tuning {
    /// The SVG text of a table, with its width and its height.
    pub fn image(
        &self,
        advice: &Advice,
        aspect: Aspect,
        link: &str,
        theme: Theme,
    ) -> (String, [f64; 2]) {
        let table = self.table(advice, aspect);
        let columns = table.columns.len() as f64;
        let width = LEAST_WIDTH.max(ROW_HEADING + columns * COLUMN);
        let mut canvas = Canvas {
            theme,
            width,
            column_width: (width - ROW_HEADING) / columns,
            bottom: MARGIN,
            backgrounds: String::new(),
            texts: String::new(),
        };
        canvas.paragraph(&advice.headline, TITLE);
        canvas.paragraph(&self.premises(), PLAIN);
        canvas.column_headings(&table);
        table.rows.iter().for_each(|row| canvas.row(row));
        canvas.bottom += GAP;
        canvas.paragraph(&table.legend, SMALL);
        canvas.paragraph(&format!("Simulated: {}", self.model()), SMALL);
        canvas.paragraph(link, SMALL);
        canvas.finish()
    }
}

impl Canvas<'_> {
    /// Writes wrapped text below a point, and returns where it ends.
    fn write(&mut self, text: &str, font: Font, top_left: Point, width: f64) -> f64 {
        let mut bottom = top_left.y;
        for line in wrapped_lines(text, font.size, width) {
            let at = Point::new(top_left.x, bottom + font.size * LINE_HEIGHT / 2.0);
            let shape =
                Shape::Text { at, text: line.into(), size: font.size, anchor: Anchor::Start };
            self.texts += &format!(
                "<g fill=\"{}\" font-weight=\"{}\">{}</g>\n",
                escaped(&(self.theme)(font.colour)),
                font.weight,
                element(&Item::new(String::new(), "", shape))
            );
            bottom += font.size * LINE_HEIGHT;
        }
        bottom
    }

    fn paragraph(&mut self, text: &str, font: Font) {
        self.bottom = self.write(text, font, Point::new(MARGIN, self.bottom), self.width) + GAP;
    }

    fn column_left(&self, column: usize) -> f64 {
        MARGIN + ROW_HEADING + column as f64 * self.column_width
    }

    /// Writes a text with a note below it into the current row, and returns where they end.
    fn write_entry(&mut self, column: Option<usize>, lines: [(&str, Font); 2]) -> f64 {
        let (left, width) = match column {
            Some(column) => {
                (self.column_left(column) + PADDING, self.column_width - GAP - 2.0 * PADDING)
            }
            None => (MARGIN, ROW_HEADING - PADDING),
        };
        let mut bottom = self.bottom + PADDING;
        for (text, font) in lines {
            bottom = self.write(text, font, Point::new(left, bottom), width);
        }
        bottom + PADDING
    }

    fn write_heading(&mut self, column: Option<usize>, heading: &Heading) -> f64 {
        self.write_entry(column, [(&heading.name, STRONG), (&heading.note, SMALL)])
    }

    fn column_headings(&mut self, table: &Table) {
        let mut bottom = self.write_entry(None, [(&table.title, PLAIN), ("", SMALL)]);
        for (column, heading) in table.columns.iter().enumerate() {
            bottom = bottom.max(self.write_heading(Some(column), heading));
        }
        self.bottom = bottom;
    }

    fn row(&mut self, row: &TableRow) {
        let statements = || {
            let cells = row.cells.iter().enumerate();
            cells.filter_map(|(column, cell)| Some((column, &cell.as_ref()?.statement)))
        };
        let mut bottom = self.write_heading(None, &row.heading);
        for (column, statement) in statements() {
            let [_, colour, note_colour] = colours(statement.tone);
            let text = (statement.text.as_str(), Font { colour, ..STRONG });
            let note = (statement.note.as_str(), Font { colour: note_colour, ..SMALL });
            bottom = bottom.max(self.write_entry(Some(column), [text, note]));
        }
        // The tallest cell gives the height of all backgrounds.
        for (column, statement) in statements() {
            let [background, ..] = colours(statement.tone);
            self.backgrounds += &format!(
                "<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"8\" fill=\"{}\"/>\n",
                number(self.column_left(column)),
                number(self.bottom),
                number(self.column_width - GAP),
                number(bottom - self.bottom),
                escaped(&(self.theme)(background))
            );
        }
        self.bottom = bottom + GAP;
    }

    fn finish(self) -> (String, [f64; 2]) {
        let size = [self.width + 2.0 * MARGIN, (self.bottom + MARGIN - GAP).ceil()];
        let [width, height] = size.map(number);
        let svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
             font-family=\"system-ui, sans-serif\">\n\
             <rect width=\"100%\" height=\"100%\" fill=\"{}\"/>\n{}{}</svg>\n",
            escaped(&(self.theme)("--paper-raised")),
            self.backgrounds,
            self.texts
        );
        (svg, size)
    }
}

/// The colours of a cell's background, text and note, as in `web/styles/advice.css`.
fn colours(tone: Tone) -> [&'static str; 3] {
    match tone {
        Tone::Holds => ["--good-wash", "--good", "--ink"],
        Tone::Neutral => ["--paper-sunk", "--ink", "--ink"],
        Tone::Slow | Tone::Stale => ["--warn-wash", "--warn", "--ink"],
        Tone::Failed => ["--bad-wash", "--bad", "--ink"],
        Tone::Lost => ["--bad", "--paper-raised", "--paper-raised"],
    }
}
