//! The English text of the transcripts, and the released texts of the page.
//!
//! Other crates choose which message to show; this one holds the wording. It does not hold all
//! text: newer parts of the page, the labels of settings, the checks and the CLI have their own, so
//! replacing `english.rs` would not translate the product.
//!
//! ```
//! assert_eq!(dynamo_words::number::keys(2), "2 keys");
//! ```
#![no_std]

extern crate alloc;

/// Makes one chapter of a language.
///
/// `NAME = "text";` is said as it stands. `name(hole, ...) = "text with a {hole}";` is filled in, in
/// any order. `name(count) = { 1 => "one", _ => "{count} of them" };` goes by a number: a language
/// may have as many forms as it needs. `mod name + other;` includes the chapter of that name in
/// another file. `["statement", "remedy"]` in place of a text makes a `Detail`.
macro_rules! texts {
    ($(#[$about:meta])* mod $chapter:ident $(+ $more:ident)?; $($text:tt)*) => {
        $(#[$about])*
        pub mod $chapter {
            $(
                pub use crate::english::$more::$chapter::*;
            )?
            texts! { @each $($text)* }
        }
    };
    (@each $($name:ident $(($($hole:ident),+))? = $text:tt;)*) => {
        $(texts! { @one $name $(($($hole),+))? = $text })*
    };
    (@one $name:ident = $text:literal) => {
        #[doc = concat!("```text\n", $text, "\n```")]
        pub const $name: &str = $text;
    };
    (@one $name:ident = [$statement:literal, $remedy:literal]) => {
        #[doc = $statement]
        pub const $name: crate::Detail = crate::Detail {
            statement: alloc::borrow::Cow::Borrowed($statement),
            remedy: Some(alloc::borrow::Cow::Borrowed($remedy)),
        };
    };
    (@one $name:ident($($hole:ident),+) = [$statement:literal, $remedy:literal]) => {
        #[doc = $statement]
        #[must_use]
        pub fn $name($($hole: impl core::fmt::Display),+) -> crate::Detail {
            crate::Detail::new(format_args!($statement), format_args!($remedy))
        }
    };
    (@one $name:ident($count:ident) = { $($number:pat $(if $which:expr)? => $text:literal),+ $(,)? }) => {
        #[doc = concat!("```text\n", $($text, "\n",)+ "```")]
        #[inline(always)]
        #[must_use]
        pub fn $name(count: impl TryInto<u64>) -> alloc::string::String {
            fn said($count: u64) -> alloc::string::String {
                match $count {
                    $($number $(if $which)? => alloc::format!($text),)+
                }
            }
            said(count.try_into().unwrap_or(u64::MAX))
        }
    };
    (@one $name:ident($($hole:ident),+) = $text:literal) => {
        #[doc = concat!("```text\n", $text, "\n```")]
        #[inline(always)]
        #[must_use]
        pub fn $name($($hole: impl core::fmt::Display),+) -> alloc::string::String {
            alloc::format!($text)
        }
    };
}

mod detail;
mod english;

#[doc(hidden)]
pub use detail::Detail;
pub use english::*;

/// A list for a sentence: `a`, `a and b`, `a, b and c`.
#[doc(hidden)]
#[must_use]
pub fn listed(parts: &[alloc::string::String]) -> alloc::string::String {
    match parts {
        [others @ .., last] if !others.is_empty() => common::and(others.join(", "), last),
        _ => parts.concat(),
    }
}

/// A clause that begins with a word or a version, as the beginning of a sentence.
#[doc(hidden)]
#[must_use]
pub fn capitalized(mut clause: alloc::string::String) -> alloc::string::String {
    if let Some(first) = clause.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    clause
}
