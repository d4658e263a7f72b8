//! An author's plain text as Markdown, and back.

use dynamo_lessons::{Block, plain};

/// The first paragraph of some blocks.
pub(super) fn first_paragraph(blocks: &[Block]) -> String {
    let first = blocks.iter().find_map(|block| match block {
        Block::Paragraph(text) => Some(plain(text)),
        _ => None,
    });
    first.unwrap_or_default()
}

/// Markdown that shows exactly this text.
pub(super) fn escaped(text: &str) -> String {
    let mut all = String::new();
    let mut previous = ' ';
    let marker = text.find(|it: char| !it.is_ascii_digit());
    for (index, letter) in text.char_indices() {
        let is_markup = "\\`*_[]<>#&|~\"'".contains(letter)
            || "-.".contains(letter) && previous == letter
            || "-+=.)".contains(letter) && Some(index) == marker;
        all.extend(is_markup.then_some('\\').into_iter().chain([letter]));
        previous = letter;
    }
    all
}
