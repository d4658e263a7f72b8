//! Chooses how the boxes are arranged, and how much their nodes and clients show.

use super::frames::{LABEL, key_line};
use super::members::{Members, TileBudget};
use crate::layout::Size;
use crate::layout::detail::Detail::{
    self, Compact, Dot, Large, Mini, Name, Narrow, Number, Small, Tiny,
};
use crate::layout::lens::DOT;

/// Between the edge of a box and what it holds.
pub(super) const PADDING: f64 = 4.0;
/// The least height of a lane.
pub(super) const LEAST_LANE: f64 = 11.0;
/// The least height of the corridor.
pub(super) const LEAST_CORRIDOR: f64 = 21.0;
/// The least distance between two boxes side by side. Their delay then takes two lines.
pub(super) const LEAST_GAP: f64 = 22.0;
/// The room for a delay on each side of a box below two others.
pub(super) const FLANK: f64 = 56.0;
/// The room above three boxes side by side, for the link between the first and the last.
pub(super) const BRACKET: f64 = 18.0;
/// The height of a name, and of a header whose clients have only the line with their names.
pub(super) const ONE_LINE: f64 = 26.0;
/// The room that a name keeps beside the clients.
pub(super) const LEAST_NAME: f64 = 60.0;
/// The width beside two stacked boxes for clients that belong to neither.
const OUTSKIRT: f64 = 96.0;
/// The height that the lanes and the corridor get beyond their least, before clients show values and
/// before tiles are large.
const COMFORT: f64 = 16.0;
const LARGE_COMFORT: f64 = 90.0;
/// If no box has more nodes than this, none is a dot.
const ALWAYS_NAMED: usize = 3;

/// The heights of a header: for large clients, for a value and its context, and for a value alone.
const TALL: f64 = 96.0;
const USUAL: f64 = 64.0;
const LOW: f64 = 49.0;

/// A detail of the nodes with a height of the header.
type Level = (Detail, f64);

/// Groups of levels, whose members differ only in comfort.
const VALUES: &[Level] = &[
    (Large, TALL),
    (Small, TALL),
    (Small, USUAL),
    (Compact, USUAL),
    (Compact, LOW),
    (Narrow, USUAL),
    (Narrow, LOW),
];
const VALUES_OF_NODES: &[Level] = &[(Compact, ONE_LINE), (Narrow, ONE_LINE)];
const LETTERS: &[Level] = &[(Mini, USUAL), (Mini, LOW), (Mini, ONE_LINE)];
const TINY_LETTERS: &[Level] = &[(Tiny, LOW), (Tiny, ONE_LINE)];
const NAME_LEVELS: &[Level] = &[(Name, LOW), (Name, ONE_LINE), (Number, ONE_LINE)];

const UNTILED_NAMES: &[Detail] = &[Name, Number];
const UNTILED_DOTS: &[Detail] = &[Dot];

/// The levels with the looks of the small nodes, from the pair that shows the most.
const CHOICES: [(&[Level], &[Detail]); 10] = [
    (VALUES, UNTILED_NAMES),
    (VALUES_OF_NODES, UNTILED_NAMES),
    (VALUES, UNTILED_DOTS),
    (VALUES_OF_NODES, UNTILED_DOTS),
    (LETTERS, UNTILED_NAMES),
    (LETTERS, UNTILED_DOTS),
    (TINY_LETTERS, UNTILED_NAMES),
    (TINY_LETTERS, UNTILED_DOTS),
    (NAME_LEVELS, UNTILED_NAMES),
    (NAME_LEVELS, UNTILED_DOTS),
];

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Arrangement {
    /// The last box is below the corridor, and the others are above it.
    Facing,
    /// All boxes are above the corridor, for a low picture.
    Row,
}

/// One way to draw the boxes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Fit {
    pub arrangement: Arrangement,
    pub budget: TileBudget,
    pub detail: Detail,
    /// The look of the nodes that have no tile.
    pub untiled_look: Detail,
    /// The height of a header that has clients.
    header: f64,
}

/// The fit that shows the most. While a panel takes a part of the stage, the boxes keep their
/// arrangement and their tiles, and show less.
pub(super) fn choose(members: &[Members], size: Size) -> Option<Fit> {
    let best = |size: Size, is_allowed: &dyn Fn(&Fit) -> bool| {
        candidates().find(|fit| is_allowed(fit) && fit.suits(members, size))
    };
    let room = size.lens.map(|lens| lens.room).filter(|room| *room != (size.width, size.height));
    let usual = room.and_then(|(width, height)| best(Size::new(width, height), &|_| true));
    let kept = usual.and_then(|usual| {
        let is_alike =
            |fit: &Fit| fit.arrangement == usual.arrangement && fit.budget == usual.budget;
        best(size, &|fit| is_alike(fit) && fit.detail.has_body())
    });
    kept.or_else(|| best(size, &|_| true))
}

/// All fits, from the best. Boxes that face each other have the straightest ways, which matters more
/// than further fallbacks or large type.
fn candidates() -> impl Iterator<Item = Fit> {
    use TileBudget::{FirstFallback, OneFallbackEach, TwoFallbacksEach};
    let with_tiles = CHOICES.into_iter().flat_map(|(levels, looks)| {
        variants(levels, looks, &[TwoFallbacksEach, OneFallbackEach, FirstFallback])
    });
    with_tiles.chain(variants(NAME_LEVELS, UNTILED_DOTS, &[TileBudget::NoTiles]))
}

fn variants(levels: &[Level], looks: &[Detail], budgets: &[TileBudget]) -> Vec<Fit> {
    let mut fits = Vec::new();
    for arrangement in [Arrangement::Facing, Arrangement::Row] {
        for &budget in budgets {
            for &(detail, header) in levels {
                fits.extend(looks.iter().map(|&untiled_look| Fit {
                    arrangement,
                    budget,
                    detail,
                    untiled_look,
                    header,
                }));
            }
        }
    }
    fits
}

impl Fit {
    /// How many boxes are above the corridor.
    pub(super) fn upper_count(&self, members: &[Members]) -> usize {
        members.len() - usize::from(self.arrangement == Arrangement::Facing)
    }

    /// The least distance between two nodes. A client's arrow to another box passes through it.
    pub(super) fn least_gate(&self) -> f64 {
        if self.detail.has_values() { self.detail.gate().min(14.0) } else { 5.0 }
    }

    pub(super) fn row_height(&self) -> f64 {
        self.detail.with_footer().1.max(Number.size().1)
    }

    pub(super) fn header_height(&self, members: &[Members]) -> f64 {
        if has_own_clients(members) { self.header } else { ONE_LINE }
    }

    /// How many dots stand in a column.
    pub(super) fn dots_per_column(&self) -> usize {
        (self.row_height() / DOT) as usize
    }

    /// The widths of what stands in the row of a box: its nodes, and then its dots as one block.
    pub(super) fn widths(&self, group: &Members) -> Vec<f64> {
        let small: Vec<_> = group.untiled(self.budget).collect();
        let mut widths = Vec::new();
        for (node, _) in &group.nodes {
            if !small.contains(node) {
                widths.push(self.detail.size().0);
            } else if self.untiled_look != Dot {
                widths.push(self.untiled_look.size().0);
            }
        }
        if self.untiled_look == Dot && !small.is_empty() {
            widths.push(DOT * small.len().div_ceil(self.dots_per_column()) as f64);
        }
        widths
    }

    /// The width before the first node of a box. It keeps the ways of stacked boxes off their delay.
    pub(super) fn indent(&self, group: &Members, members: &[Members]) -> f64 {
        let first = self.widths(group).first().copied().unwrap_or_default();
        if self.is_stacked(members) { (LABEL.0 - first / 2.0).max(0.0) } else { 0.0 }
    }

    /// The least width of a box.
    pub(super) fn box_width(&self, group: &Members, members: &[Members]) -> f64 {
        let row: f64 = self.widths(group).iter().map(|width| width + self.least_gate()).sum();
        let row = self.indent(group, members) + row - self.least_gate();
        row.max(LEAST_NAME + Name.size().0) + 2.0 * PADDING
    }

    /// The width that two stacked boxes leave to clients, if the setup puts none into a box.
    pub(super) fn outskirt(&self, members: &[Members]) -> f64 {
        if self.is_stacked(members) && !has_own_clients(members) { OUTSKIRT } else { 0.0 }
    }

    fn is_stacked(&self, members: &[Members]) -> bool {
        self.upper_count(members) == 1
    }

    /// The height that is left once the lanes and the corridor have their least.
    pub(super) fn spare_height(&self, members: &[Members], size: Size) -> f64 {
        let one_box = PADDING + self.header_height(members) + self.row_height() + 2.0 * LEAST_LANE;
        let boxes = match self.arrangement {
            Arrangement::Facing => 2.0 * one_box,
            Arrangement::Row => one_box + self.above_row(members) + self.below_row(members),
        };
        size.height - key_line(size).bottom() - 2.0 - boxes - LEAST_CORRIDOR - 2.0
    }

    /// The height above boxes side by side.
    pub(super) fn above_row(&self, members: &[Members]) -> f64 {
        if self.upper_count(members) > 2 { BRACKET } else { 0.0 }
    }

    /// The height below the corridor of boxes side by side, for clients that belong to none.
    pub(super) fn below_row(&self, members: &[Members]) -> f64 {
        if has_own_clients(members) { 0.0 } else { self.header }
    }

    fn suits(&self, members: &[Members], size: Size) -> bool {
        let comfort = match self.detail {
            Large | Small => LARGE_COMFORT,
            _ if self.header > ONE_LINE => COMFORT,
            _ => 0.0,
        };
        let has_needless_dots = self.untiled_look == Dot
            && members.iter().all(|group| group.nodes.len() <= ALWAYS_NAMED);
        if self.spare_height(members, size) < comfort || has_needless_dots {
            return false;
        }
        // Beside tiles, a bare number would pass for a rank.
        let has_bare_numbers = self.untiled_look == Number
            && members
                .iter()
                .any(|group| !group.has_short_names && group.untiled(self.budget).count() > 0);
        let width = key_line(size).width - self.outskirt(members);
        let (upper, lower) = members.split_at(self.upper_count(members));
        let row: f64 = upper.iter().map(|group| self.box_width(group, members) + LEAST_GAP).sum();
        let flanks = if upper.len() > 1 { 2.0 * FLANK } else { 0.0 };
        !has_bare_numbers
            && row - LEAST_GAP <= width
            && lower.iter().all(|group| self.box_width(group, members) + flanks <= width)
    }
}

fn has_own_clients(members: &[Members]) -> bool {
    members.iter().any(|group| !group.clients.is_empty())
}
