//! A script is UTF-8, or UTF-16 with a byte order mark. Other encodings are refused with a remedy.

use std::fs;

use super::dynamo;

const SCRIPT: &str = "dynamo 1\n# Käse\nat 0s c1 put cart \"größe\"\nuntil 1s\n";
const EXPECTED: &str = "expected UTF-8 text (save the file with this encoding)";

/// Exit code, standard output and standard error for a file with these bytes.
fn run(name: &str, bytes: &[u8]) -> (i32, String, String) {
    let path = format!("{}/encoding-{name}.txt", env!("CARGO_TARGET_TMPDIR"));
    fs::write(&path, bytes).expect("a file");
    dynamo(&["run", &path], "")
}

fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

#[test]
fn a_byte_order_mark_names_the_encoding() {
    let (_, transcript, _) = run("plain", SCRIPT.as_bytes());
    let marked = format!("\u{feff}{SCRIPT}");
    for bytes in [
        marked.as_bytes().to_vec(),
        utf16(&marked, u16::to_le_bytes),
        utf16(&marked, u16::to_be_bytes),
        utf16(&marked.replace('\n', "\r\n"), u16::to_le_bytes),
    ] {
        let (code, said, error) = run("marked", &bytes);
        assert_eq!((code, &said), (0, &transcript), "{error}");
    }
}

#[test]
fn no_encoding_is_guessed() {
    let latin1: Vec<u8> = SCRIPT.chars().map(|it| u8::try_from(it).expect("Latin-1")).collect();
    let cut = utf16(&format!("\u{feff}{SCRIPT}"), u16::to_le_bytes)[..23].to_vec();
    let invalid = "a character that cannot be decoded";
    let unmarked = "a zero byte, as in UTF-16 without a byte order mark";
    for (bytes, place, found) in [
        (latin1, "line 2, column 4", invalid),
        (cut, "line 2, column 2", invalid),
        (utf16(SCRIPT, u16::to_le_bytes), "line 1, column 2", unmarked),
        (utf16(SCRIPT, u16::to_be_bytes), "line 1, column 1", unmarked),
    ] {
        let (code, _, error) = run("refused", &bytes);
        assert_eq!(code, 2);
        assert!(error.contains(&format!("{place}: {EXPECTED}, found {found}")), "{error}");
    }
}

#[test]
fn a_transcript_with_a_replacement_character_opens_again() {
    let (_, transcript, _) = dynamo(&["run", "-"], &SCRIPT.replace('ä', "\u{fffd}"));
    assert!(transcript.contains('\u{fffd}'));
    let (code, said, error) = run("saved", transcript.as_bytes());
    assert_eq!((code, said), (0, transcript), "{error}");
}
