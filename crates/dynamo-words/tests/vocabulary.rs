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
    let mut found = Vec::new();
    for literal in code.split('"').skip(1).step_by(2) {
        // A placeholder keeps its brace, so its name never matches.
        let words = literal.split(|c: char| !c.is_alphanumeric() && !matches!(c, '{' | '_'));
        let text = format!(" {} ", words.filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" "));
        for (phrase, term) in TERMS {
            if text.contains(&format!(" {phrase} ")) {
                found.push(format!("write “{term}” instead of “{phrase}” in: {literal}"));
            }
        }
    }
    found
}

#[test]
fn all_texts_use_standard_terms() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/src/english");
    for file in std::fs::read_dir(folder).expect("the English texts") {
        let path = file.expect("a file").path();
        let found = violations(&std::fs::read_to_string(&path).expect("UTF-8"));
        assert!(found.is_empty(), "{path:?}: {found:#?}");
    }
}

#[test]
fn only_whole_words_in_visible_text_count() {
    assert_eq!(violations("A = \"a \\\" is Under \\\n    way.\";").len(), 1);
    assert!(violations("// \"news\"\nsilence(keeper) = \"{keeper} timestamp\";").is_empty());
}
