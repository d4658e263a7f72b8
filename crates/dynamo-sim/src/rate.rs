//! Probabilities and other decimals without floats, so that every machine reads the same run.

use std::fmt;

use serde::{Deserialize, Serialize};

/// A probability in parts per million.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Rate(u32);

impl Rate {
    /// The probability in parts per million.
    pub fn in_millionths(self) -> u32 {
        self.0
    }

    /// Never.
    pub const NEVER: Rate = Rate(0);

    /// Whether an event with this probability happens, for 64 random bits.
    pub fn hits(self, bits: u64) -> bool {
        (u128::from(bits) * 1_000_000) >> 64 < u128::from(self.0)
    }

    fn millionths(text: &str) -> Option<u32> {
        match text.strip_suffix('%') {
            Some(percent) => fixed(percent.trim_end(), 4),
            None => fixed(text, 6),
        }
    }

    /// Reads a share, from 0 to 1 or in percent.
    pub fn share(text: &str) -> Result<Rate, String> {
        let millionths = Rate::millionths(text).filter(|millionths| *millionths <= 1_000_000);
        millionths.map(Rate).ok_or_else(|| "a fraction from 0 to 1, such as 0.5".to_string())
    }

    /// Reads a rate of faults, from 0 to 0.9 or in percent.
    pub fn parse(text: &str) -> Result<Rate, String> {
        let millionths = Rate::millionths(text).filter(|millionths| *millionths <= 900_000);
        millionths.map(Rate).ok_or_else(|| "a rate from 0 to 0.9, such as 0.05".to_string())
    }
}

impl fmt::Display for Rate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&show_fixed(self.0, 6))
    }
}

/// A number with up to `places` digits behind the point, in units of the last place.
pub(crate) fn fixed(text: &str, places: usize) -> Option<u32> {
    let (whole, rest) = text.split_once('.').unwrap_or((text, ""));
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if (whole.is_empty() && rest.is_empty())
        || rest.len() > places
        || !digits(whole)
        || !digits(rest)
    {
        return None;
    }
    format!("{whole}{rest:0<places$}").parse().ok()
}

/// Prints what [`fixed`] reads.
pub(crate) fn show_fixed(number: u32, places: usize) -> String {
    let digits = format!("{number:0width$}", width = places + 1);
    let (whole, rest) = digits.split_at(digits.len() - places);
    let rest = rest.trim_end_matches('0');
    if rest.is_empty() { whole.to_string() } else { format!("{whole}.{rest}") }
}
