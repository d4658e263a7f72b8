//! How the rows of a search share the height of its picture. A low picture leaves out details, so
//! that the replicas at the bottom stay whole.

/// A lower picture, as in an embed, moves its rows together before it leaves anything out.
const LOW: f64 = 280.0;

/// How much the card of a replica says.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Cards {
    /// Its name, whether it is stale, its values, and what it had before.
    Full,
    WithoutHistory,
    /// Its values beside its name. Only the arrow shows which replica is stale.
    OneLine,
}

impl Cards {
    /// The height of a card with so many values.
    pub fn height(self, values: usize) -> f64 {
        let rest = match self {
            Cards::Full => 48.0,
            Cards::WithoutHistory => 22.0,
            Cards::OneLine => 3.0,
        };
        rest + 23.0 * values as f64
    }

    /// From the middle of the row to the first value.
    pub fn first_value(self) -> f64 {
        match self {
            Cards::Full => 23.0,
            Cards::WithoutHistory => 20.0,
            Cards::OneLine => 1.0,
        }
    }

    /// From the middle of the row to the lower edge of the picture, with one value.
    fn reach(self) -> f64 {
        self.height(1) - 8.0
    }
}

/// Distances are between the middles of rows.
#[derive(Clone, Copy)]
pub(super) struct Spacing {
    /// From the upper edge to the roots.
    pub root: f64,
    /// From one level to the next.
    pub level: f64,
    /// From the last level to the replicas.
    pub replicas: f64,
    /// Whether the keys of a skipped branch are dots below it.
    pub has_dots: bool,
    pub cards: Cards,
}

impl Spacing {
    /// For so many levels below the roots. In a picture that `is_wide`, the headings are beside the
    /// rows, which can then be closer together.
    pub fn of(levels: usize, height: f64, is_wide: bool) -> Spacing {
        let levels = levels as f64;
        let fits = |spacing: &Spacing| {
            spacing.root + levels * spacing.level + spacing.replicas + spacing.cards.reach()
                <= height
        };
        let full = Spacing::full(levels, height, is_wide);
        let tight = |cards| Spacing::tight(levels, height, is_wide, cards);
        let from_the_best = [full, tight(Cards::Full), tight(Cards::WithoutHistory)];
        from_the_best.into_iter().find(fits).unwrap_or(tight(Cards::OneLine))
    }

    fn full(levels: f64, height: f64, is_wide: bool) -> Spacing {
        let (root, least) = match is_wide {
            true if height < LOW => (50.0, 42.0),
            true => (66.0, 68.0),
            false => (58.0, 68.0),
        };
        let level = libm::floor((height - root - 76.0) / (levels + 1.0)).clamp(least, 128.0);
        let replicas = (level * 0.8).max(40.0);
        Spacing { root, level, replicas, has_dots: true, cards: Cards::Full }
    }

    fn tight(levels: f64, height: f64, is_wide: bool, cards: Cards) -> Spacing {
        let root = if is_wide { 46.0 } else { 53.0 };
        let least = if is_wide { 34.0 } else { 49.0 };
        let least_with_dots = if is_wide { 42.0 } else { 66.0 };
        let replicas = if is_wide { 34.0 } else { 43.0 };
        // The heading beside the cards has two lines.
        let below = if is_wide { cards.reach().max(28.0) } else { cards.reach() };
        let room = height - root - replicas - below;
        let level = libm::floor(room / levels.max(1.0)).clamp(least, 68.0);
        Spacing { root, level, replicas, has_dots: level >= least_with_dots, cards }
    }
}
