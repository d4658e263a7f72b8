//! Runs the terminal sessions in the docs as written.
//!
//! A `dynamo` block is saved under the last file name mentioned before it. In a `console` block,
//! each line after a command must match a line of its output, in order; `...` matches any text.
#![allow(clippy::disallowed_methods, reason = "starts the program")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

fn dynamo(directory: &Path, arguments: &str) -> Output {
    let mut dynamo = Command::new(env!("CARGO_BIN_EXE_dynamo"));
    dynamo.args(arguments.split_whitespace()).current_dir(directory).output().expect("it starts")
}

fn matches(line: &str, pattern: &str) -> bool {
    match pattern.split_once("...") {
        None => line == pattern,
        Some((start, rest)) => line.strip_prefix(start).is_some_and(|line| {
            (0..=line.len()).filter_map(|at| line.get(at..)).any(|line| matches(line, rest))
        }),
    }
}

fn run_session(directory: &Path, session: &str) {
    let session = format!("\n{session}");
    let mut commands = session.split("\n$ ").skip(1).peekable();
    while let Some(text) = commands.next() {
        let (command, expected) = text.split_once('\n').unwrap_or((text, ""));
        let output = dynamo(directory, command.strip_prefix("dynamo ").expect(command));
        let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        let status = commands.next_if(|next| next.starts_with("echo $?"));
        let code = status.map_or(0, |it| it.lines().nth(1).unwrap().parse().unwrap());
        assert_eq!(output.status.code(), Some(code), "{command}\n{printed}");
        let mut lines = printed.lines();
        for pattern in expected.lines() {
            assert!(
                lines.any(|it| matches(it, pattern)),
                "{command}: no `{pattern}` in\n{printed}"
            );
        }
    }
}

/// Follows a page in an empty directory, and returns that directory.
fn follow(name: &str, page: &str) -> PathBuf {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&directory);
    fs::create_dir_all(&directory).unwrap();
    let mut sessions = 0;
    for parts in page.split("```").collect::<Vec<_>>().as_chunks::<2>().0 {
        match parts[1].split_once('\n').unwrap() {
            ("dynamo", script) => {
                let file = parts[0].rsplit('`').find(|it| it.ends_with(".txt")).expect(parts[0]);
                fs::write(directory.join(file), script).unwrap();
            }
            ("console", session) => {
                run_session(&directory, session);
                sessions += 1;
            }
            _ => {}
        }
    }
    assert!(sessions > 0);
    directory
}

#[test]
fn the_tutorial_works_as_written() {
    let directory = follow("tutorial", include_str!("../../../docs/tutorial.md"));
    let directory = directory.as_path();
    let script = fs::read_to_string(directory.join("stale.txt")).unwrap();
    fs::write(directory.join("strict.txt"), script.replace("setup", "setup mode=strict")).unwrap();
    let story = String::from_utf8(dynamo(directory, "explain strict.txt").stdout).unwrap();
    assert!(story.contains("c2’s put times out"), "{story}");
}

#[test]
fn the_opening_examples_work_as_written() {
    follow("checks", include_str!("../../../docs/checks.md"));
    follow("choosing", include_str!("../../../docs/choosing.md"));
    follow("formats", include_str!("../../../docs/formats.md"));
    follow("laboratory", include_str!("../../../docs/laboratory.md"));
}

#[test]
fn the_cli_reference_works_as_written_and_lists_every_option() {
    let page = include_str!("../../../docs/cli.md");
    let directory = follow("cli", page);
    for subcommand in ["run", "check", "timeline", "shrink", "sweep", "merge", "tune"] {
        let help = dynamo(&directory, &format!("{subcommand} --help")).stdout;
        let help = String::from_utf8(help).unwrap();
        let options = help.lines().filter_map(|line| line.split_whitespace().next());
        for option in options.filter(|word| word.starts_with("--")) {
            assert!(page.contains(&format!("`{option}")), "{subcommand} {option} is undocumented");
        }
    }
}
