//! The numbers in which the positions of a textbook ring are written.

use super::Position;

/// A ring whose positions are the whole numbers from `first` to `last`, clockwise from the top.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scale {
    /// The lowest number.
    pub first: i64,
    /// The highest number.
    pub last: i64,
}

impl Scale {
    /// The smallest usual scale for these numbers. Its end is a power of two or ten; it is
    /// symmetric if a number is negative, and otherwise starts at 0 and has at least 100 positions.
    pub(super) fn containing(numbers: impl Iterator<Item = i64>) -> Scale {
        let (mut is_signed, mut most) = (false, 0);
        for number in numbers {
            is_signed |= number < 0;
            most = most.max(if number < 0 { !number } else { number });
        }
        let needed = (most.unsigned_abs() + 1).max(if is_signed { 1 } else { 100 });
        let mut decimal = 1;
        while decimal < needed {
            decimal *= 10;
        }
        let last = (needed.next_power_of_two().min(decimal) - 1) as i64;
        Scale { first: if is_signed { !last } else { 0 }, last }
    }

    /// Whether the number is on the scale.
    pub fn contains(self, number: i64) -> bool {
        (self.first..=self.last).contains(&number)
    }

    /// The number of a position, rounded up as by [`Position::on_scale`].
    pub fn number(self, position: Position) -> i64 {
        let offset = ((position.0 >> 64) * self.size()).div_ceil(1 << 64) % self.size();
        self.first.wrapping_add(offset as i64)
    }

    pub(super) fn position(self, number: i64) -> Position {
        let offset = u128::from(number.wrapping_sub(self.first) as u64);
        Position(((offset << 64) / self.size()) << 64)
    }

    pub(super) fn size(self) -> u128 {
        u128::from(self.last.abs_diff(self.first)) + 1
    }
}
