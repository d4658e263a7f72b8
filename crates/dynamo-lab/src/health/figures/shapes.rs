//! The figures as shapes, for a slide.

use dynamo_check::audit::health::ClientOutcome;
use dynamo_scene::chart::axes::add;
use dynamo_scene::shape::{Anchor, Item, Point, Shape};
use dynamo_scene::stage::fitted;
use dynamo_scene::svg::Picture;
use dynamo_sim::english;

use super::{FigureCell, FigureRow, Figures, RowRank};

const LABELS: f64 = 140.0;
const COLUMN: f64 = 110.0;
const SMALL: f64 = 11.0;
const LINE: f64 = 14.0;

struct Table {
    items: Vec<Item>,
    width: f64,
    /// Where the next row begins.
    bottom: f64,
}

impl Figures {
    /// The table as a picture.
    pub fn picture(&self) -> Picture {
        let width = LABELS + 2.0 * COLUMN - if self.columns.is_empty() { 60.0 } else { 0.0 };
        let mut table = Table { items: Vec::new(), width, bottom: 0.0 };
        table.heading(&self.columns);
        self.rows.iter().for_each(|row| table.row(row));
        table.bottom += LINE / 2.0;
        for note in &self.notes {
            table.bottom += LINE;
            table.write(
                "figure-detail",
                (0.0, table.bottom),
                &fitted(note, SMALL * 0.75, width),
                SMALL,
            );
        }
        Picture { items: table.items, width, height: table.bottom + LINE }
    }
}

impl Table {
    /// Labels begin at the left edge, and all other texts end at their place.
    fn write(&mut self, class: &str, (x, y): (f64, f64), text: &str, size: f64) {
        let anchor = if x < LABELS { Anchor::Start } else { Anchor::End };
        add(
            &mut self.items,
            class,
            Shape::Text { at: Point::new(x, y), text: text.into(), size, anchor },
        );
    }

    /// The right edge of one of so many columns.
    fn edge(&self, column: usize, count: usize) -> f64 {
        self.width - COLUMN * (count - 1 - column) as f64
    }

    /// A name has a line for its first setting, and one for the others.
    fn heading(&mut self, names: &[String]) {
        for (column, (name, class)) in names.iter().zip(["first", "second"]).enumerate() {
            let name = english::capitalized(name);
            let (first, others) = name.split_once(", ").unwrap_or((&name, ""));
            let class = format!("health-title {class}");
            let x = self.edge(column, names.len());
            self.write(&class, (x, LINE / 2.0), &fitted(first, SMALL, COLUMN), 12.0);
            self.write(&class, (x, 1.5 * LINE), &fitted(others, SMALL, COLUMN), 12.0);
            self.bottom = 2.0 * LINE + 4.0;
        }
    }

    fn row(&mut self, row: &FigureRow) {
        let top = self.bottom;
        if row.rank == RowRank::Part {
            self.bottom += 17.0;
            self.write(
                "figure-detail",
                (10.0, top + 7.0),
                &fitted(&row.label, SMALL, LABELS - 10.0),
                12.0,
            );
        } else {
            self.bottom += 41.0;
            let rule = Shape::Line { from: Point::new(0.0, top), to: Point::new(self.width, top) };
            add(&mut self.items, "chart-grid", rule);
            self.write("figure-value", (0.0, top + 14.0), &row.label, 14.0);
            self.write("figure-detail", (0.0, top + 31.0), row.detail, SMALL);
        }
        for (column, cell) in row.cells.iter().enumerate() {
            self.cell(cell, row.rank, (self.edge(column, row.cells.len()), top));
        }
    }

    fn cell(&mut self, cell: &FigureCell, rank: RowRank, (x, top): (f64, f64)) {
        let class = match cell.harm {
            Some(ClientOutcome::Failed) => "figure-value failed",
            Some(_) => "figure-value stale",
            None => "figure-value",
        };
        if rank == RowRank::Part {
            return self.write(class, (x, top + 7.0), &cell.text(), SMALL);
        }
        let size = if rank == RowRank::Headline { 20.0 } else { 14.0 };
        self.write(class, (x, top + 14.0), &cell.value, size);
        self.write("figure-detail", (x, top + 31.0), &cell.detail, SMALL);
    }
}
