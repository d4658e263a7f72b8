//! How much a node or client shows: values, then only the names of versions, then only its own name.

/// A level of detail, from the most to the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Detail {
    /// Like `Large`, but a tile with a long value grows wider and shows more of it.
    WideLarge,
    /// Values in large type.
    Large,
    /// Like `Small`, and grows in the same way.
    WideSmall,
    /// Values.
    Small,
    /// Values, of at most two versions: what a phone has room for.
    Compact,
    /// The role, and the names of the versions.
    Letters,
    /// The names of the versions.
    Mini,
    Name,
    /// The name without its `n`.
    Number,
    Dot,
}

impl Detail {
    /// The greatest width and height.
    pub fn size(self) -> (f64, f64) {
        match self {
            Detail::WideLarge => (208.0, 108.0),
            Detail::WideSmall => (176.0, 88.0),
            Detail::Large => (156.0, 108.0),
            Detail::Small => (112.0, 88.0),
            Detail::Compact => (114.0, 68.0),
            Detail::Letters => (82.0, 51.0),
            Detail::Mini => (54.0, 45.0),
            Detail::Name => (36.0, 20.0),
            Detail::Number => (21.0, 21.0),
            Detail::Dot => (6.0, 6.0),
        }
    }

    /// The same level without the room to grow.
    pub fn narrow(self) -> Detail {
        match self {
            Detail::WideLarge => Detail::Large,
            Detail::WideSmall => Detail::Small,
            other => other,
        }
    }

    pub fn is_wide(self) -> bool {
        self != self.narrow()
    }

    /// The radius of a circle that contains the tile with its round corners.
    pub fn reach(self) -> f64 {
        let ((width, height), corner) = (self.size(), self.corner());
        libm::hypot(width / 2.0 - corner, height / 2.0 - corner) + corner
    }

    pub fn corner(self) -> f64 {
        if self.has_body() { 11.0 } else { self.size().1 / 2.0 }
    }

    /// The height of the line with the name.
    pub fn head(self) -> f64 {
        match self.narrow() {
            Detail::Large => 30.0,
            Detail::Small => 23.0,
            Detail::Compact => 22.0,
            Detail::Letters => 25.0,
            _ => 20.0,
        }
    }

    /// The height of a chip.
    pub fn row(self) -> f64 {
        match self.narrow() {
            Detail::Large => 24.0,
            Detail::Small => 20.0,
            _ => 18.0,
        }
    }

    /// The font size of a chip.
    pub fn font(self) -> f64 {
        if self <= Detail::Large { 14.0 } else { 12.0 }
    }

    /// The size with one chip.
    pub fn usual(self) -> (f64, f64) {
        let (width, height) = self.narrow().size();
        (width, height.min(self.head() + self.row() + 10.0))
    }

    pub fn has_values(self) -> bool {
        self <= Detail::Compact
    }

    /// Whether there is anything below the name.
    pub fn has_body(self) -> bool {
        self <= Detail::Mini
    }
}
