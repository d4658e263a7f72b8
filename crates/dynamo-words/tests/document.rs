//! `index.html` speaks before the program is there, in the words of the table.

use dynamo_words as say;

const PAGE: &str = include_str!("../../../index.html");

#[test]
fn the_document_says_what_the_table_of_words_says() {
    for text in [
        format!("<html lang=\"{}\">", say::document::LANGUAGE),
        format!("<title>{}</title>", say::page::NAME),
        format!("name=\"description\" content=\"{}\"", say::document::DESCRIPTION),
        format!("name=\"broken\" content=\"{}\"", say::document::BROKEN),
        format!("role=\"status\">{}</p>", say::document::LOADING),
        format!("data-pressed-text=\"{}\"", say::toolbox::STARTS_WHEN_LOADED),
        format!("<noscript>{}</noscript>", say::document::NO_SCRIPT),
    ] {
        assert!(PAGE.contains(&text), "index.html must hold {text}");
    }
}
