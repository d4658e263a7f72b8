//! The tile of a node or client: a name, a role and what it holds, in as much detail as fits.

mod paint;

use super::content::{Content, Group, Note};
use super::zone::ZONE;
use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::shape::Point;
use crate::stage::parts::chip::{self, Chip, Space, Texts};
use crate::stage::parts::footer::Footer;
use crate::text::{SMALLEST, fitted_name, text_width};

/// The height of a line of text.
const LINE: f64 = 16.0;
/// The width of the icon before a client's name, and of the power button after a node's role.
const ICON: f64 = 17.0;
const POWER: f64 = 19.0;

/// How the versions are arranged, from the most room to the least.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Rows {
    /// A long value has up to four lines, three or two.
    Four,
    Three,
    Two,
    EachVersion,
    EachGroup,
    One,
}

/// The space at the left and right of a tile's content.
fn pad(detail: Detail) -> f64 {
    match detail {
        Detail::Large => 8.0,
        Detail::Compact | Detail::Letters | Detail::Mini => 4.0,
        Detail::Narrow | Detail::Tiny => 3.0,
        _ => 6.0,
    }
}

/// A content that has been fitted to its room.
pub(in crate::stage) struct Tile {
    pub content: Content,
    pub detail: Detail,
    pub area: Area,
    /// The room that it is sure to have, and the room that it was last given.
    pub seat: Area,
    room: Area,
    /// Whether it shows values if they fit.
    allows_values: bool,
    /// Its width with a body. Only a long value makes a tile wider than usual.
    width: f64,
    rows: Rows,
    /// The indices of the notes that are shown.
    notes: Vec<usize>,
    has_footer: bool,
}

impl Tile {
    pub(crate) fn new(content: Content, detail: Detail, room: Area) -> Self {
        let (rows, notes) = (Rows::One, Vec::new());
        let mut tile = Tile {
            content,
            detail,
            area: room,
            seat: room,
            room,
            allows_values: detail.has_values(),
            width: 0.0,
            rows,
            notes,
            has_footer: false,
        };
        tile.fit(room);
        tile
    }

    /// Shows as much as fits in some room, and takes no more of it than that needs.
    pub(crate) fn fit(&mut self, room: Area) {
        let detail = self.detail;
        self.room = room;
        self.width = self.widest().min(room.width).max(detail.size().0);
        self.area = if detail == Detail::Dot {
            room
        } else {
            Area::new(room.at, (self.width, room.height))
        };
        if !detail.has_body() || self.content.is_card {
            self.notes = (0..self.content.notes.len().min(detail.has_body().into())).collect();
            return;
        }
        let (whole, essential) = (room.height - detail.frame(), LINE * self.essential() as f64);
        let rows = |height: f64| {
            let all = [Rows::Four, Rows::Three, Rows::Two, Rows::EachVersion, Rows::EachGroup];
            let fits = |rows: &Rows| {
                (self.allows_values || detail.has_values() && *rows == Rows::EachGroup)
                    && self.height(*rows) + essential <= height
            };
            all.into_iter().find(fits).unwrap_or(Rows::One)
        };
        let above = whole - detail.footer();
        let has_footer = match self.content.footer {
            None => false,
            Some(Footer::Quorum(_)) => self.height(Rows::One) <= above,
            // Values and warnings matter more than a context.
            Some(Footer::Context(..)) => {
                detail <= Detail::Letters
                    && self.height(Rows::One) + essential <= above
                    && (rows(above) <= Rows::EachVersion || rows(whole) > Rows::EachVersion)
            }
        };
        let body = if has_footer { above } else { whole };
        (self.rows, self.has_footer) = (rows(body), has_footer);
        if self.rows > Rows::EachVersion {
            (self.width, self.area.width) = (detail.size().0, detail.size().0);
        }
        let (held, notes) = (self.height(self.rows), &self.content.notes);
        let lines = if detail >= Detail::Mini { 0 } else { ((body - held) / LINE) as usize };
        // An optional note must not take the line of an essential one.
        let is_shown = |it: &usize| notes[*it].is_essential || self.essential() < lines;
        self.notes = (0..notes.len()).filter(is_shown).take(lines).collect();
        self.area.height = room.height - body + held + LINE * self.notes.len() as f64;
        if self.is_bare() {
            let power = if self.power_inside() { POWER } else { 0.0 };
            let after = self.roles().last().map_or(self.after_name(), |it| it.2);
            self.area.width = (after + power + self.pad() - 4.0).min(self.width);
            self.area.height += 2.0;
        }
        if self.content.is_client() {
            // A short tile still covers the start of its lane.
            let above = (detail.usual().1.min(room.height) - self.area.height).max(0.0) / 2.0;
            self.area.at.y = room.top() + above + self.area.height / 2.0;
            // It leaves its edge of the picture no more than its width requires.
            let play = (room.width - self.width).max(0.0) / 2.0;
            self.area.at.x += (self.seat.at.x - room.at.x).max(-play).min(play);
        }
    }

    /// Fits it again after it has less to show. Its neighbours may have taken the rest of its room.
    fn shrink(&mut self) {
        let mut room = Area::new(self.area.at, (self.width, self.area.height));
        if self.content.is_client() {
            room.at.y = self.room.top() + room.height / 2.0;
        }
        self.fit(room);
    }

    /// Shows only the letters of its versions.
    pub(crate) fn hide_values(&mut self) {
        if self.shows_values() {
            self.allows_values = false;
            self.shrink();
        }
    }

    /// Shows the chosen texts of its versions, or their letters if it is too small for those.
    pub(crate) fn show(&mut self, texts: &Texts) {
        if self.shows_values() {
            let chips = self.content.groups.iter_mut().flat_map(|group| &mut group.chips);
            chips.for_each(|chip| chip.choose(texts));
            self.shrink();
        }
    }

    pub(crate) fn shows_values(&self) -> bool {
        self.rows <= Rows::EachVersion && !self.content.groups.is_empty()
    }

    /// The chips whose values it shows, each with its room.
    pub(crate) fn spaces(&self) -> impl Iterator<Item = (&Chip, Space)> {
        let groups = self.content.groups.iter().filter(|_| self.shows_values());
        groups.flat_map(|group| &group.chips).filter_map(|chip| {
            let most = self.space(self.rows);
            Some((chip, Space { lines: chip.line_count(most)?, ..most }))
        })
    }

    /// Whether it has nothing below its name.
    fn is_bare(&self) -> bool {
        self.content.groups.is_empty()
            && self.content.slot.is_none()
            && self.notes.is_empty()
            && !self.has_footer
    }

    fn essential(&self) -> usize {
        self.content.notes.iter().filter(|it| it.is_essential).count().min(2)
    }

    /// The width at which each value has one line.
    fn widest(&self) -> f64 {
        let chips = self.content.groups.iter().flat_map(|it| &it.chips);
        chips.map(|it| it.width(self.detail.font())).fold(0.0, f64::max) + 2.0 * self.pad()
    }

    pub(crate) fn has_long_value(&self) -> bool {
        self.detail.has_values() && self.widest() > self.detail.size().0 + 4.0
    }

    /// Whether more room would let it show more.
    pub(crate) fn is_cramped(&self) -> bool {
        self.detail.has_values()
            && (self.has_long_value()
                || self.rows > Rows::EachVersion
                || self.notes.len() < self.essential()
                || self.zone_in_head().is_some()
                || self.content.footer.is_some() && !self.has_footer)
    }

    /// The area of its footer, if that is shown.
    pub(crate) fn footer(&self) -> Option<Area> {
        let size = (self.area.width, self.detail.footer());
        self.has_footer
            .then(|| Area::from_corner(self.area.left(), self.area.bottom() - size.1, size))
    }

    /// The height of everything between the name and the notes.
    fn height(&self, rows: Rows) -> f64 {
        let (Content { groups, slot, .. }, gap) = (&self.content, self.detail.spacing());
        let row = self.detail.row() + gap;
        let group = |it: &Group| {
            let chips = it.chips.iter().map(|chip| self.chip_height(rows, chip) + gap);
            (if rows <= Rows::EachVersion { chips.sum() } else { row })
                + if it.holder.is_some() { LINE } else { 0.0 }
        };
        match rows {
            _ if groups.is_empty() => slot.map_or(0.0, |_| row),
            Rows::One => row,
            _ => groups.iter().map(group).sum(),
        }
    }

    fn space(&self, rows: Rows) -> Space {
        let lines = match rows {
            Rows::Four => 4,
            Rows::Three => 3,
            Rows::Two => 2,
            _ => 1,
        };
        Space { width: self.width - 2.0 * self.pad(), lines }
    }

    /// Infinite if its text needs more lines.
    fn chip_height(&self, rows: Rows, chip: &Chip) -> f64 {
        match chip.line_count(self.space(rows)) {
            Some(1) => self.detail.row(),
            Some(lines) => chip::height(lines),
            None => f64::INFINITY,
        }
    }

    fn pad(&self) -> f64 {
        pad(self.detail)
    }

    fn power_inside(&self) -> bool {
        self.content.has_power && self.detail.has_values()
    }

    /// The centre of the power button, and whether the tile has room for it.
    pub(crate) fn power(&self) -> (Point, bool) {
        let (right, top) = (self.area.right(), self.area.top());
        match self.power_inside() {
            true => (Point::new(right - self.pad() - 7.0, self.head_y()), true),
            // The name fills such a tile, so the button keeps clear of it.
            false if self.is_bare() => (Point::new(right + 4.0, top - 3.0), false),
            false => (Point::new(right - 2.0, top), false),
        }
    }

    fn head_y(&self) -> f64 {
        if self.is_bare() {
            self.area.at.y
        } else {
            self.area.top() + self.detail.head() / 2.0 + 1.0
        }
    }

    /// The name, its font size and its distance from the left edge.
    fn name(&self) -> (String, f64, f64) {
        let font = match self.detail {
            Detail::Tiny => SMALLEST,
            Detail::Mini | Detail::Letters | Detail::Narrow | Detail::Compact => SMALLEST + 1.0,
            _ => self.detail.font() + 2.0,
        };
        let has_icon = self.content.is_client() && self.detail.has_values();
        let x = self.pad() + 2.0 + if has_icon { ICON } else { 0.0 };
        let room = self.width - x - 4.0 - if self.power_inside() { POWER } else { 0.0 };
        (fitted_name(&self.content.name, font, room), font, x)
    }

    fn after_name(&self) -> f64 {
        let (name, font, x) = self.name();
        x + text_width(&name, font) + 5.0
    }

    /// The zone, if it has no line of its own.
    fn zone_in_head(&self) -> Option<&Note> {
        self.content.zone.as_ref().filter(|_| !self.shows_note(ZONE))
    }

    /// The roles that fit after the name, each with its text and where the next one would start.
    fn roles(&self) -> Vec<(&Note, &String, f64)> {
        let power = if self.power_inside() { POWER } else { 0.0 };
        let (mut x, end) = (self.after_name(), self.width - 3.0 - power);
        let mut shown = Vec::new();
        let roles: Vec<&Note> =
            self.zone_in_head().into_iter().chain(&self.content.roles).collect();
        for (index, &role) in roles.iter().enumerate().filter(|_| self.detail < Detail::Tiny) {
            let shortest = |it: &Note| text_width(it.texts.last().map_or("", |it| it), it.font());
            // The zone leaves no room for a role: those that matter are also written beside a tile.
            let later = roles[index + 1..].iter().filter(|it| it.is_essential && role.name != ZONE);
            let later: f64 = later.map(|it| shortest(it) + 5.0).sum();
            // That it coordinates matters more than its share of the ring.
            let later =
                if matches!(self.content.footer, Some(Footer::Quorum(_))) { 0.0 } else { later };
            if let Some(text) = role.within(end - x - later).or_else(|| role.within(end - x)) {
                x += text_width(text, role.font()) + 5.0;
                shown.push((role, text, x));
            }
        }
        shown
    }

    /// Whether it draws a hint without the line that calls it one.
    pub(crate) fn has_unnamed_hint(&self) -> bool {
        self.rows == Rows::One && self.content.groups.iter().any(|group| group.holder.is_some())
    }

    /// Whether it has a line for something that is wrong or remarkable.
    pub(crate) fn shows_notes(&self) -> bool {
        self.notes.iter().any(|index| self.content.notes[*index].name != ZONE)
    }

    pub(crate) fn shows_note(&self, name: &str) -> bool {
        self.notes.iter().any(|index| self.content.notes[*index].name == name)
    }

    pub(crate) fn shows_subtitle(&self) -> bool {
        self.roles().iter().any(|(role, ..)| role.name == "subtitle")
    }

    pub(crate) fn shows_role(&self) -> bool {
        self.roles().iter().any(|it| it.0.name == "role")
    }
}
