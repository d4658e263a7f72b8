//! The subcommands, flags and step names of the released versions still exist.
#![allow(clippy::disallowed_methods, reason = "starts the program")]

use std::process::Command;

use dynamo_samples::samples;

fn xtask(arguments: &[&str]) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_xtask")).args(arguments).output();
    let output = output.expect("it starts");
    String::from_utf8([output.stdout, output.stderr].concat()).expect("text")
}

/// Names and flags, without the placeholders in capitals.
fn words(text: &str) -> Vec<&str> {
    text.split(|c: char| !c.is_ascii_lowercase() && c != '-').filter(|it| !it.is_empty()).collect()
}

/// Each subcommand, followed by its flags and keywords.
fn usages(help: &str) -> impl Iterator<Item = Vec<&str>> {
    help.lines().filter(|line| line.starts_with("  ") && !line.starts_with("   ")).map(words)
}

#[test]
fn subcommands_keep_their_flags() {
    let help = xtask(&["help"]);
    for sample in samples("cli/xtask-help.txt") {
        assert!(usages(&sample.text).count() >= 14);
        for released in usages(&sample.text) {
            let now = usages(&help).find(|now| now[0] == released[0]).expect(released[0]);
            assert!(released.iter().all(|word| now.contains(word)), "{released:?} became {now:?}");
        }
    }
}

#[test]
fn steps_keep_their_names() {
    // The error lists the steps without running any.
    let error = xtask(&["test", "unknown"]);
    for sample in samples("cli/xtask-steps.txt") {
        for step in sample.text.lines() {
            assert!(words(&error).contains(&step), "{step}: {error}");
        }
    }
}
