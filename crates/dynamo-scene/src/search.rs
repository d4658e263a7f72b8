//! Draws a search: one row for each level, and the two replicas of the key at the bottom.

mod spacing;

use dynamo_analysis::inspect::search::{Level, Reconciliation, Search, is_past};
use dynamo_analysis::letters::{Letters, is_own_label};
use dynamo_analysis::replicas::Notation;
use dynamo_core::wire::Hash;
use dynamo_core::{Versioning, Versions};
use dynamo_explain::excerpt;
use dynamo_explain::phrases::clocks::{distinguishing_clock, version_clock};
use dynamo_explain::phrases::search::{brief_headline, headline, verdict};
use dynamo_explain::phrases::text::isolated;
use dynamo_explain::phrases::{Names, listed};
use dynamo_sim::trace::Trace;
use dynamo_sim::{View, english};

use crate::canvas::{Canvas, TEXT, cut, label_width};
use crate::layout::area::Area;
use crate::palette::hue;
use crate::shape::{Anchor, Point, Shape, number, place};
use crate::svg::Picture;
use crate::text::{fitted, text_width};
use spacing::{CardDetail, Demand, Spacing};

const MARGIN: f64 = 10.0;
const CELL: f64 = 24.0;
/// The most siblings on a replica's card, and the most keys that are dots below a branch.
const SIBLINGS: usize = 3;
const DOTS: usize = 12;

struct Painter<'a> {
    search: &'a Search,
    view: &'a View,
    events: usize,
    canvas: Canvas,
    width: f64,
    /// The left edge of the tree. A wide picture has the headings of the rows beside it.
    left: f64,
    spacing: Spacing,
    /// The indices of the texts that a screen reader skips: those of cells that do not differ.
    unspoken: Vec<usize>,
}

/// The search after this many records. A deep tree may need more than the given height.
pub fn picture(
    search: &Search,
    trace: &Trace,
    view: &View,
    events: usize,
    size: (f64, f64),
) -> Picture {
    let (picture, _) = described(search, trace, view, events, size);
    picture
}

/// The picture, and its text for a screen reader.
pub fn described(
    search: &Search,
    trace: &Trace,
    view: &View,
    events: usize,
    size: (f64, f64),
) -> (Picture, String) {
    let (width, height) = size;
    let (left, large) = if width < 560.0 { (MARGIN, 14.0) } else { (160.0, 21.0) };
    let demand = Demand {
        levels: search.levels.len(),
        values: most_values(search),
        height,
        is_wide: left > MARGIN,
    };
    let spacing = demand.spacing();
    let mut it = Painter {
        search,
        view,
        events,
        canvas: Canvas::default(),
        width,
        left,
        spacing,
        unspoken: Vec::new(),
    };
    let (mut headline, room) = (headline(search, view, events), width - 2.0 * MARGIN);
    if text_width(&headline, large) > room {
        headline = brief_headline(search, view, events);
    }
    let headline = fitted(&headline, large * 0.86, room);
    it.canvas.text("heading", Point::new(MARGIN, large), &headline, large, Anchor::Start);
    let mut y = spacing.root_gap;

    let differs = search.differs();
    let pairs = [Some(search.roots), search.other_roots];
    let share = (width - MARGIN - left) / pairs.iter().flatten().count() as f64;
    let mut from = Point::new(left + share / 2.0, y);
    for (roots, x) in pairs.into_iter().flatten().zip([from.x, from.x + share]) {
        let [one, other] = [0, 1].map(|side| {
            let hash = roots[side].to_string();
            let hash = if roots[side] == Hash::default() { "empty" } else { &hash[..4] };
            match share < 160.0 {
                true => hash.into(),
                false => format!(
                    "{}: {hash}",
                    cut(&view.name(search.nodes[side]), share.min(320.0) / 4.0)
                ),
            }
        });
        let (class, sign) = look(Some(roots[0] != roots[1]));
        let text = format!("{one} {sign} {other}");
        let area = Area::new(Point::new(x, y), (label_width(&text) + 24.0, CELL));
        it.canvas.plate(class, area, 7.0, &text);
    }
    let (keys, is_repaired) = (search.keys(), is_past(search.repaired, events));
    let range = if is_repaired {
        "before the repair".into()
    } else if search.other_roots.is_some() {
        "one per range".into()
    } else if keys == 0 && search.shared > 0 {
        "an empty range".into()
    } else if keys < search.shared {
        format!("a range of {}", english::counted(keys, "key"))
    } else {
        String::new()
    };
    let is_only = search.other_roots.is_some_and(|[one, other]| (one != other) != differs);
    let heading = match is_repaired {
        true if is_only => "One root differed",
        false if is_only => "One root differs",
        true if differs => "The roots differed",
        false if differs => "The roots differ",
        _ => "The roots are equal",
    };
    it.heading(y, None, heading, &range);
    for level in &search.levels {
        y += spacing.level_gap;
        let Some(next) = it.level(level, from.shifted(0.0, CELL / 2.0), y) else { break };
        from = next;
    }
    if let Some((_, had)) = search.had.as_ref().filter(|it| is_past(Some(it.0), events)) {
        y = it.replicas(trace, had, y + spacing.card_gap);
    } else {
        y += 30.0;
    }
    let spoken =
        it.canvas.items.iter().enumerate().filter(|(index, _)| !it.unspoken.contains(index));
    let text = spoken.filter_map(|(_, item)| item.shape.text()).collect::<Vec<_>>().join(". ");
    (Picture { items: it.canvas.items, width, height: height.max(y + 4.0) }, text)
}

/// The most values that a card has before or after the repair, so that no row moves then.
fn most_values(search: &Search) -> usize {
    let Some((_, [one, other])) = &search.had else { return 1 };
    let mut merged = one.clone();
    merged.merge(other);
    let counts = [one, other, &merged].map(|versions| versions.siblings().len());
    counts.into_iter().fold(1, usize::max).min(SIBLINGS)
}

/// The heading of a row of hashes, and the words beside it. A row of keys says which keys those
/// are, because the headline may count those of other trees too.
fn level_heading(level: &Level, is_known: bool, is_whole_tree: bool) -> (String, String) {
    let differing = level.cells.iter().filter(|(_, differs)| *differs).count();
    let skipped = level.cells.iter().filter(|(_, differs)| !differs || !is_known);
    let skipped: usize = skipped.map(|(keys, _)| keys.len()).sum();
    let scope = if is_whole_tree { "in this tree" } else { "in this branch" };
    if !is_known {
        let keys = if skipped > 0 { english::counted(skipped, "key") } else { String::new() };
        ("Not compared".into(), keys)
    } else if level.is_leaf {
        let among =
            if skipped > 0 { format!("of {} {scope}", level.cells.len()) } else { scope.into() };
        (english::counted_as(differing, "key differs", "keys differ"), among)
    } else {
        let keys =
            if skipped > 0 { english::counted(skipped, "key") + " skipped" } else { String::new() };
        (english::counted_as(differing, "branch differs", "branches differ"), keys)
    }
}

/// The class and the sign of two hashes that differ, are equal, or were not compared.
fn look(differs: Option<bool>) -> (&'static str, &'static str) {
    match differs {
        Some(true) => ("unequal", "≠"),
        Some(false) => ("equal", "="),
        None => ("equal", ""),
    }
}

impl Painter<'_> {
    fn middle(&self) -> f64 {
        (self.left + self.width - MARGIN) / 2.0
    }

    /// Names a row. On a narrow picture the texts are above it, and avoid the `path` that leads there.
    fn heading(&mut self, y: f64, path: Option<f64>, text: &str, more: &str) {
        let (mut at, mut aside) = (Point::new(MARGIN, y), Point::new(MARGIN, y + 18.0));
        let (mut anchor, mut room) = (Anchor::Start, self.left + 5.0);
        if self.left == MARGIN {
            let (y, width) =
                (y - if path.is_some() { 29.0 } else { 23.0 }, text_width(text, 12.6) + 6.0);
            (at.y, aside, anchor) = (y, Point::new(self.width - MARGIN, y), Anchor::End);
            match path {
                Some(x) if x < MARGIN + width && x - MARGIN > label_width(more) => {
                    (at.x, aside.x) = (x + 8.0, x - 8.0)
                }
                Some(x) if x < MARGIN + width => at.x = x + 8.0,
                Some(x) if x > aside.x - label_width(more) => aside.x = x - 8.0,
                _ => {}
            }
            room = if aside.x < at.x { aside.x } else { aside.x - at.x - width + 20.0 };
        }
        self.canvas.text("heading", at, text, 13.0, Anchor::Start);
        self.canvas.text("aside", aside, &cut(more, room), TEXT, anchor);
    }

    /// Draws a row, and returns where the path continues.
    fn level(&mut self, level: &Level, from: Point, y: f64) -> Option<Point> {
        let (key, cells) = (&self.search.key, &level.cells);
        let is_known = is_past(level.sent, self.events);
        let room = self.width - MARGIN - self.left;
        let followed = cells.iter().position(|it| it.1 && it.0.contains(key)).filter(|_| is_known);
        // The followed key has its whole name, and other keys have theirs if there is room.
        let named = (label_width(key.as_str()) + 26.0).min(room / 2.0);
        let named = if level.is_leaf && followed.is_some() { named } else { 0.0 };
        let most = if level.is_leaf { ((room - named) / 18.0) as usize } else { cells.len() };
        let shown = cells.len().min(most.max(1));
        let first = followed.map_or(0, |it| (it + 1).saturating_sub(shown));
        let others = shown as f64 - f64::from(u8::from(named > 0.0));
        let slot = ((room - named) / others.max(1.0)).min(96.0);
        let all = slot * others + named;
        let mut x = (from.x - all / 2.0).min(self.left + room - all).max(self.left);
        let (mut next, mut dots) = (None, String::new());
        for (index, (keys, differs)) in cells.iter().enumerate().skip(first).take(shown) {
            let is_followed = followed == Some(index);
            let width = if is_followed && level.is_leaf { named } else { slot };
            let at = Point::new(x + width / 2.0, y);
            let (class, sign) = look(is_known.then_some(*differs));
            let edge = if is_followed { "branch followed" } else { "branch" };
            if self.left > MARGIN {
                self.canvas.line(edge, from, at.shifted(0.0, -CELL / 2.0));
            } else {
                // Right angles leave room for the headings between the rows.
                let d =
                    format!("M{}V{}H{}v7", place(from), number(y - CELL / 2.0 - 7.0), number(at.x));
                self.canvas.add(edge, Shape::Path { d });
            }
            let mut text = sign.to_string();
            if level.is_leaf && (is_followed || width >= 48.0) {
                text = format!("{} {sign}", isolated(&cut(keys[0].as_str(), width - 8.0)));
            }
            self.canvas.plate(class, Area::new(at, (width - 3.0, CELL)), 6.0, &text);
            if !(is_known && *differs) {
                self.unspoken.push(self.canvas.items.len() - 1);
            }
            if is_followed {
                next = Some(at);
            } else if self.spacing.has_dots
                && !level.is_leaf
                && cells.iter().all(|it| it.0.len() <= DOTS)
            {
                for dot in 0..keys.len() {
                    let (column, row) = ((dot % 4) as f64 - 1.5, (dot / 4) as f64);
                    let at = at.shifted(column * (width / 5.0).min(6.0), 17.0 + row * 5.0);
                    dots += &format!("M{}h0", place(at));
                }
            }
            x += width;
        }
        self.canvas.add("skipped-keys", Shape::Dots { d: dots, size: 3.2 });
        let (text, more) = level_heading(level, is_known, self.search.levels.len() == 1);
        self.heading(y, Some(from.x), &text, &more);
        next
    }

    /// Draws both replicas of the key and what their clocks decide. Returns the lower edge.
    fn replicas(&mut self, trace: &Trace, had: &[Versions; 2], y: f64) -> f64 {
        let (view, key) = (self.view, &self.search.key);
        let (letters, names) = (Letters::of(view, Some(key)), Names::of(view));
        let (notation, values) = (Notation::of(trace, view, key), excerpt::values(view, key));
        let list = |it: &[usize]| listed(&names.versions(&letters, it));
        let reconciliation = Reconciliation::of(had, &letters);
        let merged = &reconciliation.merged;
        let both = [&had[0], &had[1]];
        let verdict = verdict(&reconciliation, had, &letters, names);
        let heading = match view.settings.config.versions {
            _ if had.iter().any(Versions::is_empty) => "One node lacks it",
            Versioning::Dotted | Versioning::Clocks => "Its clocks decide",
            _ => "Timestamps decide",
        };
        let is_refused = is_past(self.search.disk_full.map(|(id, _)| id), self.events)
            && self.search.repaired.is_none();
        self.heading(y, None, heading, if is_refused { "the disk is full" } else { &verdict });

        let room = (self.width - MARGIN - self.left).min(520.0);
        let (width, middle) = (room * 0.43, self.middle());
        let is_repaired = is_past(self.search.repaired, self.events);
        let shown = [0, 1].map(|side| if is_repaired { merged } else { &had[side] });
        let rows = shown[0].siblings().len().max(shown[1].siblings().len()).clamp(1, SIBLINGS);
        let detail = self.spacing.detail;
        let is_one_line = detail == CardDetail::OneLine;
        let height = detail.height(rows);
        let first_value = y + detail.first_value();
        for (side, sign) in [(0, -1.0), (1, 1.0)] {
            let centre = Point::new(middle + sign * (room - width) / 2.0, y - 12.0 + height / 2.0);
            let card = Area::new(centre, (width, height));
            self.canvas.add("replica-card", card.shape(9.0));
            let (at, is_stale) =
                (Point::new(card.left() + 8.0, y + 1.0), !had[side].includes(merged));
            let name_room = if is_one_line { width / 2.0 } else { width - 60.0 };
            let name = cut(&view.name(self.search.nodes[side]), name_room);
            let indent = if is_one_line { text_width(&name, 14.0) + 6.0 } else { 0.0 };
            self.canvas.text("heading", at, &name, 14.0, Anchor::Start);
            if is_stale {
                let (class, text) =
                    if is_repaired { ("current", "repaired") } else { ("stale", "stale") };
                if !is_one_line {
                    self.canvas.text(class, at.shifted(width - 16.0, 0.0), text, TEXT, Anchor::End);
                }
                let reach = sign * (room / 2.0 - width - 2.0);
                let ends = [-reach, reach].map(|x| Point::new(middle + x, centre.y + sign * 6.0));
                let hue = letters.versions(&had[1 - side]).last().map_or("plain", |it| hue(*it));
                self.canvas.line(&format!("rung {hue}"), ends[0], ends[1]);
                self.canvas.tip(hue, ends[0], ends[1]);
            }
            let all = shown[side].siblings().len();
            for (row, (dot, sibling)) in shown[side].siblings().take(SIBLINGS).enumerate() {
                let area = Area::new(
                    Point::new(centre.x + indent / 2.0, first_value + 23.0 * row as f64),
                    (width - indent - 12.0, 20.0),
                );
                let number = letters.index(sibling.request).unwrap_or_default();
                let fits = |text: &str| label_width(text) < width - indent - 32.0;
                let value = excerpt::of(sibling.text().unwrap_or("deleted"), &values, &fits);
                if row + 1 == SIBLINGS && all > SIBLINGS {
                    self.canvas.plate("equal", area, 5.0, &format!("{} more", all - row));
                } else {
                    let mut text = names.version(sibling.request, number);
                    let clock = distinguishing_clock(&notation, &both, sibling.request, dot);
                    // Versions with one letter have one value, so the clock takes its place.
                    if let Some(clock) = clock {
                        text = cut(&format!("{text} {clock}"), width - indent - 12.0);
                    } else if !is_own_label(&text, &value) {
                        text += &format!(": {}", isolated(&value));
                    }
                    self.canvas.plate(&format!("data {}", hue(number)), area, 5.0, &text);
                }
            }
            if detail != CardDetail::Full {
                continue;
            }
            let mut before = list(&letters.versions(&had[side]));
            if let (1, Some((dot, _))) = (had[side].siblings().len(), had[side].siblings().next()) {
                before = format!("{before} {}", version_clock(&notation, &had[side], dot));
            }
            let text = cut(&format!("{} {before}", if is_repaired { "had" } else { "has" }), width);
            self.canvas.text(
                "aside",
                Point::new(at.x, card.bottom() - 12.0),
                &text,
                TEXT,
                Anchor::Start,
            );
        }
        y - 12.0 + height
    }
}
