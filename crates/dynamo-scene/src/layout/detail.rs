//! How much a node or client shows: values, then only the names of versions, then only its own name.

/// A level of detail, from the most to the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Detail {
    /// Values in large type.
    Large,
    /// Values.
    Small,
    /// Values, of at most two versions: what a phone has room for.
    Compact,
    /// Short values, for a phone on which two nodes are close together.
    Narrow,
    /// The role, and the names of the versions.
    Letters,
    /// The names of the versions.
    Mini,
    /// The names of the versions, in a tile small enough for twelve nodes on a phone.
    Tiny,
    Name,
    /// The name in a circle, from `n10` on without its `n`.
    Number,
    Dot,
}

impl Detail {
    /// The width and height that every tile can have.
    pub(crate) fn size(self) -> (f64, f64) {
        match self {
            Detail::Large => (156.0, 116.0),
            Detail::Small => (128.0, 96.0),
            Detail::Compact => (106.0, 64.0),
            Detail::Narrow => (82.0, 64.0),
            Detail::Letters => (82.0, 51.0),
            Detail::Mini => (54.0, 45.0),
            Detail::Tiny => (40.0, 36.0),
            Detail::Name => (36.0, 20.0),
            Detail::Number => (21.0, 21.0),
            Detail::Dot => (6.0, 6.0),
        }
    }

    /// The width and height of a tile with a footer, which always has room for one row above that.
    pub(crate) fn with_footer(self) -> (f64, f64) {
        let (width, height) = self.size();
        let least = self.frame() + self.row() + self.spacing() + self.footer();
        (width, if self.has_body() { height.max(least) } else { height })
    }

    /// The radius of a circle that contains the tile with its round corners.
    pub(crate) fn reach(self) -> f64 {
        let ((width, height), corner) = (self.size(), self.corner());
        libm::hypot(width / 2.0 - corner, height / 2.0 - corner) + corner
    }

    /// The least distance between two tiles of One key. A client's arrow passes through it.
    pub(crate) fn gate(self) -> f64 {
        match self {
            Detail::Large => 26.0,
            Detail::Small => 18.0,
            Detail::Compact | Detail::Letters => 8.0,
            Detail::Narrow | Detail::Mini => 6.0,
            _ => 2.0,
        }
    }

    pub(crate) fn corner(self) -> f64 {
        match self {
            Detail::Tiny => 9.0,
            _ if self.has_body() => 11.0,
            _ => self.size().1 / 2.0,
        }
    }

    /// The height of the line with the name.
    pub(crate) fn head(self) -> f64 {
        self.heights()[0]
    }

    /// The height of a chip.
    pub(crate) fn row(self) -> f64 {
        self.heights()[1]
    }

    /// The space below a chip.
    pub(crate) fn spacing(self) -> f64 {
        self.heights()[2]
    }

    /// The height of the last row, which shows a quorum or a context.
    pub(crate) fn footer(self) -> f64 {
        self.heights()[3]
    }

    /// The height of a tile without its rows and its footer.
    pub(crate) fn frame(self) -> f64 {
        self.head() + self.heights()[4]
    }

    fn heights(self) -> [f64; 5] {
        match self {
            Detail::Large => [30.0, 24.0, 3.0, 26.0, 5.0],
            Detail::Small => [23.0, 20.0, 3.0, 22.0, 4.0],
            Detail::Compact | Detail::Narrow | Detail::Letters => [21.0, 18.0, 2.0, 19.0, 3.0],
            Detail::Mini => [19.0, 18.0, 2.0, 16.0, 3.0],
            _ => [16.0, 16.0, 2.0, 14.0, 2.0],
        }
    }

    /// The font size of a chip.
    pub(crate) fn font(self) -> f64 {
        if self == Detail::Large { 14.0 } else { 12.0 }
    }

    /// The size with one chip.
    pub(crate) fn usual(self) -> (f64, f64) {
        let (width, height) = self.size();
        if self.has_values() { (width, self.head() + self.row() + 10.0) } else { (width, height) }
    }

    pub(crate) fn has_values(self) -> bool {
        self <= Detail::Narrow
    }

    /// Whether there is anything below the name.
    pub(crate) fn has_body(self) -> bool {
        self <= Detail::Tiny
    }
}
