//! Texts, and texts that contain elements.

use dynamo_core::Duration;
use dynamo_session::words::text;
use yew::prelude::*;

/// The placeholder of an element in a text. No language uses this character.
const HOLE: char = '\u{E000}';
const HOLES: [char; 3] = [HOLE, '\u{E001}', '\u{E002}'];

/// A text that contains elements. `text` gets a placeholder for each of them.
pub(crate) fn woven<const MANY: usize>(
    things: [Html; MANY],
    text: impl FnOnce([char; MANY]) -> String,
) -> Html {
    let holes = const {
        match HOLES.first_chunk() {
            Some(holes) => *holes,
            None => panic!("so many holes no text has"),
        }
    };
    weave(&text(holes), things.into())
}

/// Replaces the placeholders in a text with their elements.
fn weave(text: &str, mut things: Vec<Html>) -> Html {
    let hole = |c: char| HOLES.iter().position(|hole| *hole == c);
    let mut holes = text.chars().filter_map(hole);
    let mut woven = Vec::new();
    for piece in text.split(HOLES) {
        woven.push(html! { piece });
        let thing = holes.next().and_then(|hole| things.get_mut(hole));
        woven.extend(thing.map(std::mem::take));
    }
    woven.into_iter().collect()
}

/// A value, or the word for a deleted one.
pub(crate) fn value(of: Option<&str>) -> String {
    of.map_or_else(|| "(deleted)".to_string(), text)
}

/// A term and its description, for a `<dl>`.
pub(crate) fn fact(term: &str, what: Html) -> Html {
    html! { <><dt>{ term.to_string() }</dt><dd>{ what }</dd></> }
}

/// Items with commas in between.
pub(crate) fn list(items: Vec<Html>) -> Html {
    items
        .into_iter()
        .enumerate()
        .map(|(index, item)| html! { <>{ if index > 0 { ", " } else { "" } }{ item }</> })
        .collect()
}

/// A length of time as people say it: `8 ms`, `0.13 s`, `2 s`.
pub(crate) fn length(of: Duration) -> String {
    match of.as_micros() {
        micros @ 0..100_000 => format!("{} ms", (micros + 500) / 1_000),
        micros => {
            let hundredths = (micros + 5_000) / 10_000;
            let text = format!("{}.{:02}", hundredths / 100, hundredths % 100);
            format!("{} s", text.trim_end_matches('0').trim_end_matches('.'))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::length;
    use dynamo_core::Duration;

    #[test]
    fn lengths_are_said_as_people_say_them() {
        let said = [0, 800, 8_000, 17_200, 130_000, 1_999_999, 51_306_675]
            .map(|micros| length(Duration::micros(micros)));
        assert_eq!(said, ["0 ms", "1 ms", "8 ms", "17 ms", "0.13 s", "2 s", "51.31 s"]);
    }
}
