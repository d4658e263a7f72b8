//! The sentences of the crates and the page use standard technical terms, not paraphrases.

use std::fs;
use std::path::{Path, PathBuf};

use proc_macro2::{Delimiter, TokenStream, TokenTree};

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

/// These files have the texts that the code puts together from parts.
const SNAPSHOTS: [&str; 2] =
    ["crates/dynamo-session/tests/tour.txt", "web/tests/statements/first_clicks.txt"];

fn repository() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// What a source file contains outside its comments and its test code.
#[derive(Default)]
struct Source {
    sentences: Vec<String>,
    /// The modules that have files of their own.
    modules: Vec<String>,
}

impl Source {
    fn parse(code: &str) -> Source {
        let mut source = Source::default();
        source.read(code.parse().expect("Rust tokens"));
        source
    }

    fn read(&mut self, tokens: TokenStream) {
        let tokens: Vec<TokenTree> = tokens.into_iter().collect();
        let mut rest = tokens.as_slice();
        while let [token, following @ ..] = rest {
            rest = following;
            match (token, following) {
                // The tokenizer turns a doc comment into an attribute.
                _ if is_attribute(token, "doc=") => {}
                _ if is_attribute(token, "cfg(test)") => rest = after_item(following),
                (TokenTree::Group(group), _) => self.read(group.stream()),
                (TokenTree::Literal(literal), _) => {
                    let text = string_value(&literal.to_string());
                    self.sentences.extend(text.filter(|text| is_sentence(text)));
                }
                (TokenTree::Ident(word), [name, end, ..]) if word == "mod" && is_semicolon(end) => {
                    self.modules.push(name.to_string());
                }
                _ => {}
            }
        }
    }
}

fn is_attribute(token: &TokenTree, start: &str) -> bool {
    let TokenTree::Group(group) = token else { return false };
    group.delimiter() == Delimiter::Bracket
        && group.stream().to_string().replace(' ', "").starts_with(start)
}

fn is_semicolon(token: &TokenTree) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == ';')
}

/// An item ends with a semicolon or with a body in braces.
fn after_item(tokens: &[TokenTree]) -> &[TokenTree] {
    let end = tokens.iter().position(|token| match token {
        TokenTree::Group(group) => group.delimiter() == Delimiter::Brace,
        _ => is_semicolon(token),
    });
    end.map_or(&[], |end| &tokens[end + 1..])
}

/// The text between the quotes of a string literal, with spaces for line breaks and tabs.
fn string_value(literal: &str) -> Option<String> {
    let (_, rest) = literal.split_once('"')?;
    let (text, _) = rest.rsplit_once('"')?;
    Some(text.replace("\\n", " ").replace("\\t", " "))
}

/// Keywords, IDs and the names of fields and CSS classes are one word without a capital.
fn is_sentence(text: &str) -> bool {
    text.contains(char::is_whitespace) || text.starts_with(char::is_uppercase)
}

/// What to reword in a text.
fn violations(text: &str) -> Vec<String> {
    // A placeholder keeps its brace and a name its hyphens, so neither matches.
    let is_in_word = |c: char| c.is_alphanumeric() || matches!(c, '{' | '_' | '-');
    let lowercase = text.to_lowercase();
    let words: Vec<&str> =
        lowercase.split(|c| !is_in_word(c)).filter(|word| !word.is_empty()).collect();
    let spaced = format!(" {} ", words.join(" "));
    TERMS
        .iter()
        .filter(|(phrase, _)| spaced.contains(&format!(" {phrase} ")))
        .map(|(phrase, term)| format!("write “{term}” instead of “{phrase}” in: {text}"))
        .collect()
}

/// The sentences of a module and of its submodules, each with its file.
fn sentences_of_module(file: &Path, submodules: &Path) -> Vec<(PathBuf, String)> {
    let code = fs::read_to_string(file).unwrap_or_else(|error| panic!("{file:?}: {error}"));
    let source = Source::parse(&code);
    let mut sentences: Vec<_> =
        source.sentences.into_iter().map(|text| (file.to_path_buf(), text)).collect();
    for module in source.modules {
        let folder = submodules.join(module);
        sentences.extend(sentences_of_module(&folder.with_extension("rs"), &folder));
    }
    sentences
}

fn sentences_of_package(package: &Path) -> Vec<(PathBuf, String)> {
    let src = package.join("src");
    let roots = ["lib.rs", "main.rs"].map(|name| src.join(name));
    let sentences: Vec<_> = roots
        .iter()
        .filter(|root| root.exists())
        .flat_map(|root| sentences_of_module(root, &src))
        .collect();
    assert!(!sentences.is_empty(), "no sentence was read in {package:?}");
    sentences
}

#[test]
fn all_texts_use_standard_terms() {
    let root = repository();
    let mut texts = sentences_of_package(&root.join("web"));
    for package in fs::read_dir(root.join("crates")).expect("the crates") {
        texts.extend(sentences_of_package(&package.expect("a crate").path()));
    }
    for snapshot in SNAPSHOTS {
        let file = root.join(snapshot);
        let content = fs::read_to_string(&file).expect(snapshot);
        texts.extend(content.lines().map(|line| (file.clone(), line.to_string())));
    }

    let mut found = Vec::new();
    for (file, text) in &texts {
        let name = file.strip_prefix(&root).expect("a file of the repository").display();
        found.extend(violations(text).iter().map(|violation| format!("{name}: {violation}")));
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}

fn violations_in_code(code: &str) -> Vec<String> {
    Source::parse(code).sentences.iter().flat_map(|text| violations(text)).collect()
}

#[test]
fn a_paraphrase_is_found_in_any_string_literal() {
    for code in [
        "const A: &str = \"a \\\" is Under \\\n    way.\";",
        r##"fn f() { g('"', r#"the "news" spreads"#) }"##,
        r#"html! { <h2>{ "News" }</h2> }"#,
        r#"#[error("failed:\nno answer")] struct Timeout;"#,
        r#"#[cfg(test)] mod tests; const A: &str = "by chance";"#,
    ] {
        assert_eq!(violations_in_code(code).len(), 1, "{code}");
    }
}

#[test]
fn comments_tests_and_names_are_not_sentences() {
    for code in [
        "// \"the news\"\n/// the news\nfn silence() {}",
        r#"#[cfg(test)] mod tests { const A: &str = "the news"; }"#,
        r#"f("news", "gossip.news", "open when-the-keeper-dies-too", "{keeper} timestamp")"#,
    ] {
        assert!(violations_in_code(code).is_empty(), "{code}");
    }
    assert_eq!(Source::parse("mod a; #[cfg(test)] mod b; pub mod c;").modules, ["a", "c"]);
}
