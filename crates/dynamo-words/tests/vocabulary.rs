//! The page uses the standard technical terms, not paraphrases of them.

/// Phrases to avoid, each with the term to use instead.
const TERMS: [(&str, &str); 27] = [
    ("run text", "script"),
    ("famous run", "example"),
    ("by chance", "at random"),
    ("keeper", "fallback node"),
    ("stands in", "is the fallback"),
    ("hands on", "forwards"),
    ("handed on", "forwarded"),
    ("comes home", "is handed off"),
    ("goes home", "is handed off"),
    ("is home", "was delivered"),
    ("under way", "in flight"),
    ("on its way", "in flight"),
    ("silence", "timeout"),
    ("seems down", "is suspected"),
    ("seems up", "is no longer suspected"),
    ("news", "membership update"),
    ("mended", "repaired"),
    ("erases", "garbage-collects"),
    ("stamp", "timestamp"),
    ("promise", "guarantee"),
    ("judged", "checked"),
    ("an act", "an action"),
    ("this moment", "the current time"),
    ("no answer", "no response"),
    ("network is cut", "network partition"),
    ("written knowing", "descends from"),
    ("the program", "the Wasm module"),
];

/// The nonstandard phrases in the string literals of a source file.
fn violations(source: &str) -> Vec<String> {
    let code: Vec<&str> = source.lines().filter(|line| !line.trim().starts_with("//")).collect();
    let code = code.join(" ").replace("\\\"", "").to_lowercase();
    code.split('"').skip(1).step_by(2).flat_map(violations_in).collect()
}

/// The nonstandard phrases in a text in lower case.
fn violations_in(literal: &str) -> Vec<String> {
    // A placeholder keeps its brace, so its name never matches.
    let words = literal.split(|c: char| !c.is_alphanumeric() && !matches!(c, '{' | '_'));
    let text = format!(" {} ", words.filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" "));
    let found = TERMS.iter().filter(|(phrase, _)| text.contains(&format!(" {phrase} ")));
    found
        .map(|(phrase, term)| format!("write “{term}” instead of “{phrase}” in: {literal}"))
        .collect()
}

#[test]
fn all_texts_use_standard_terms() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/src/english");
    for file in std::fs::read_dir(folder).expect("the English texts") {
        let path = file.expect("a file").path();
        let found = violations(&std::fs::read_to_string(&path).expect("UTF-8"));
        assert!(found.is_empty(), "{path:?}: {found:#?}");
    }
    // The snapshots have the texts that other crates put together.
    for snapshot in
        ["crates/dynamo-session/tests/tour.txt", "web/tests/statements/first_clicks.txt"]
    {
        let path = format!("{}/../../{snapshot}", env!("CARGO_MANIFEST_DIR"));
        let text = std::fs::read_to_string(path).expect(snapshot).to_lowercase();
        let found: Vec<String> = text.lines().flat_map(violations_in).collect();
        assert!(found.is_empty(), "{snapshot}: {found:#?}");
    }
}

#[test]
fn only_whole_words_in_visible_text_count() {
    assert_eq!(violations("A = \"a \\\" is Under \\\n    way.\";").len(), 1);
    assert!(violations("// \"news\"\nsilence(keeper) = \"{keeper} timestamp\";").is_empty());
}
