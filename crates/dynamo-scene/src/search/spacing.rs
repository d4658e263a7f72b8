//! How the rows of a search share the height of its picture. A short picture moves its rows
//! together and then leaves out details, so that the replicas at the bottom stay whole. If even
//! that is not enough, the picture grows.

/// Below this height, a wide picture starts from closer rows.
const SHORT_WHEN_WIDE: f64 = 280.0;
/// A card begins this far above the middle of its row.
const CARD_RISE: f64 = 12.0;
/// The space below the cards.
const BOTTOM_MARGIN: f64 = 4.0;
/// What a roomy picture sets aside for the cards, before the rows share the rest of its height.
const ROOM_FOR_CARDS: f64 = 76.0;

/// How much the card of a replica says.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum CardDetail {
    /// Its name, whether it is stale, its values, and what it had before.
    Full,
    WithoutHistory,
    /// Its values beside its name. Only the arrow shows which replica is stale.
    OneLine,
}

impl CardDetail {
    /// The height of a card with so many values.
    pub(crate) fn height(self, values: usize) -> f64 {
        let without_values = match self {
            CardDetail::Full => 48.0,
            CardDetail::WithoutHistory => 22.0,
            CardDetail::OneLine => 3.0,
        };
        without_values + 23.0 * values as f64
    }

    /// From the middle of the row to the first value.
    pub(crate) fn first_value(self) -> f64 {
        match self {
            CardDetail::Full => 23.0,
            CardDetail::WithoutHistory => 20.0,
            CardDetail::OneLine => 1.0,
        }
    }

    /// What the cards need from the middle of their row to the lower edge of the picture.
    fn room_below(self, values: usize) -> f64 {
        self.height(values) - CARD_RISE + BOTTOM_MARGIN
    }
}

/// What has to fit, and into what.
#[derive(Clone, Copy)]
pub(super) struct Demand {
    /// The number of levels below the roots.
    pub levels: usize,
    /// The most values on a card.
    pub values: usize,
    pub height: f64,
    /// Whether the headings are beside the rows, which can then be closer together.
    pub is_wide: bool,
}

/// Gaps are measured between the middles of rows.
#[derive(Clone, Copy)]
pub(super) struct Spacing {
    /// From the upper edge to the roots.
    pub root_gap: f64,
    /// From one level to the next.
    pub level_gap: f64,
    /// From the last level to the cards of the replicas.
    pub card_gap: f64,
    /// Whether the keys of a skipped branch are dots below it.
    pub has_dots: bool,
    pub detail: CardDetail,
}

impl Demand {
    /// The most generous spacing that fits, or else the tightest.
    pub(crate) fn spacing(self) -> Spacing {
        let from_the_best =
            [self.roomy(), self.tight(CardDetail::Full), self.tight(CardDetail::WithoutHistory)];
        let fitting = from_the_best.into_iter().find(|spacing| self.fits(spacing));
        fitting.unwrap_or(self.tight(CardDetail::OneLine))
    }

    fn fits(self, spacing: &Spacing) -> bool {
        let tree = spacing.root_gap + self.levels as f64 * spacing.level_gap;
        tree + spacing.card_gap + spacing.detail.room_below(self.values) <= self.height
    }

    fn roomy(self) -> Spacing {
        let (root_gap, least_gap) = match self.is_wide {
            true if self.height < SHORT_WHEN_WIDE => (50.0, 42.0),
            true => (66.0, 68.0),
            false => (58.0, 68.0),
        };
        let shared = self.height - root_gap - ROOM_FOR_CARDS;
        // There is a gap above each level, and one above the cards.
        let gaps = self.levels as f64 + 1.0;
        let level_gap = (shared / gaps).floor().clamp(least_gap, 128.0);
        let card_gap = (level_gap * 0.8).max(40.0);
        Spacing { root_gap, level_gap, card_gap, has_dots: true, detail: CardDetail::Full }
    }

    fn tight(self, detail: CardDetail) -> Spacing {
        let root_gap = if self.is_wide { 46.0 } else { 53.0 };
        let least_gap = if self.is_wide { 34.0 } else { 49.0 };
        let least_gap_with_dots = if self.is_wide { 42.0 } else { 66.0 };
        let card_gap = if self.is_wide { 34.0 } else { 43.0 };
        // A heading beside the cards has two lines, and may end below them.
        let heading_room = if self.is_wide { 28.0 } else { 0.0 };
        let room_below = detail.room_below(self.values).max(heading_room);
        let shared = self.height - root_gap - card_gap - room_below;
        let level_gap = (shared / self.levels.max(1) as f64).floor().clamp(least_gap, 68.0);
        let has_dots = level_gap >= least_gap_with_dots;
        Spacing { root_gap, level_gap, card_gap, has_dots, detail }
    }
}
