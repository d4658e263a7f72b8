//! Which shortcut a key stands for, on any keyboard layout, and whether single characters count.

use std::cell::Cell;

use web_sys::KeyboardEvent;

use super::{location, storage};
use crate::kit::fields::is_within;

const STORED: &str = "shortcuts";

thread_local! {
    static ARE_ON: Cell<bool> = Cell::new(storage::read(STORED).as_deref() != Some("off"));
}

/// Whether a character alone is a shortcut. Speech input types them by accident (WCAG 2.1.4).
pub(crate) fn are_on() -> bool {
    ARE_ON.get()
}

/// Turns those shortcuts on or off on this device.
pub(crate) fn set(on: bool) {
    ARE_ON.set(on);
    storage::keep(STORED, if on { "on" } else { "off" });
}

/// The name of a key, or its Latin character in lower case. Empty if it must not act as a shortcut.
pub(crate) fn key(event: &KeyboardEvent) -> String {
    let key = latin(event.key(), &event.code());
    let is_modified = event.ctrl_key() && !event.alt_key() || event.meta_key();
    // An embed has no switch, so its characters act only on the simulation's own controls.
    let is_allowed = || match location::is_embedded() {
        true => is_within(event, ".stage-room, .card-room, .timebar"),
        false => are_on(),
    };
    if key.len() > 1 || key == " " || is_modified || is_allowed() { key } else { String::new() }
}

/// A layout of another script has its shortcuts where the US layout has them.
fn latin(key: String, code: &str) -> String {
    const LAST_LATIN: char = '\u{24F}';
    match code {
        _ if key.len() == 1 => key.to_ascii_lowercase(),
        _ if key.chars().all(|it| it <= LAST_LATIN) => key,
        "BracketLeft" => "[".into(),
        "BracketRight" => "]".into(),
        _ => code.strip_prefix("Key").map_or(key, str::to_ascii_lowercase),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_other_scripts_go_by_the_position_of_a_key() {
        for (key, code, expected) in [
            ("я", "KeyZ", "z"),
            ("Ζ", "KeyZ", "z"),
            ("х", "BracketLeft", "["),
            ("Z", "KeyY", "z"),
            ("ü", "BracketLeft", "ü"),
            ("Dead", "KeyP", "Dead"),
            ("PageDown", "Numpad3", "PageDown"),
        ] {
            assert_eq!(super::latin(key.into(), code), expected);
        }
    }
}
