//! The only source of randomness that no seed determines.

/// A new seed for practice problems.
pub(crate) fn seed() -> u32 {
    (js_sys::Math::random() * 1e9) as u32
}
