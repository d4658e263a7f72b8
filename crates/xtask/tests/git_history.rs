//! The subcommands that use Git, in copies of the project without its history. Git is real.
#![cfg(unix)]

use std::fs;
use std::process::Command;

use crate::install::Machine;

/// An unpacked source archive. It lies inside this project's own clone, whose history is not its own.
fn archive(name: &str) -> Machine {
    let git = format!("PATH='{}' exec git \"$@\"", env!("PATH"));
    let tools = [("trunk", "echo 0.21.14"), ("mdbook", "echo 0.5.2"), ("cargo", ""), ("gh", "")];
    let scripts = [&tools[..], &[("git", &git), ("node", "echo \"$1 with $# arguments\"")]];
    let machine = Machine::new(name, &scripts.concat());
    shell(&machine, "echo bin > .gitignore; mkdir dist; : > dist/page.wasm");
    machine
}

fn repository(name: &str) -> Machine {
    let machine = archive(name);
    shell(&machine, "git init; git add .; git -c user.name=a -c user.email=a@b commit -m Import");
    machine
}

fn shell(machine: &Machine, script: &str) {
    let mut shell = Command::new("sh");
    shell.args(["-ec", script]).current_dir(&machine.0).env_clear().env("PATH", env!("PATH"));
    let output = shell.output().expect("it starts");
    assert!(output.status.success(), "{output:?}");
}

#[test]
#[ignore = "slow"] // It also needs Git, which the default run does not.
fn without_the_history_the_site_says_what_it_skips() {
    for machine in [archive("archive"), repository("imported")] {
        let (success, output) = machine.run("site");
        assert!(success && output.contains("Skipping /0.2.0/"), "{output}");
        assert!(output.contains("Skipping /0.2.1/"), "{output}");
        assert!(output.contains("Skipping /0.2.2/"), "{output}");
        assert!(output.contains("Skipping /0.2.6/"), "{output}");
        assert!(output.contains("Skipping /0.3.0/"), "{output}");
        assert!(output.contains("site.mjs with 3 arguments"), "{output}");
    }
}

#[test]
#[ignore = "slow"] // It also needs Git, which the default run does not.
fn the_site_takes_a_version_from_its_commit_unless_it_has_a_release() {
    let machine = repository("untagged");
    // Tags stand in for the commits, and empty folders for their builds.
    shell(
        &machine,
        "for id in 44066c9 55bf979 a14a735 73df82c 83d39627 62102dd7 b9b7628e 39655e11; do git tag $id; mkdir -p target/baseline-$id/dist; done",
    );
    for released in ["0.4.0", "0.2.1", "0.2.2", "0.2.3", "0.2.4", "0.2.5", "0.2.6", "0.3.0"] {
        let node = format!("#!/bin/sh\n[ \"$2\" = --released ] && echo {released} || echo \"$@\"");
        fs::write(machine.0.join("bin/node"), node).expect("a script");
        let (success, output) = machine.run("site");
        assert!(success && output.contains("baseline-44066c9/dist/0.2.0"), "{output}");
        for (version, commit) in [
            ("0.2.1", "55bf979"),
            ("0.2.2", "a14a735"),
            ("0.2.3", "73df82c"),
            ("0.2.4", "83d39627"),
            ("0.2.5", "62102dd7"),
            ("0.2.6", "b9b7628e"),
            ("0.3.0", "39655e11"),
        ] {
            let is_rebuilt = output.contains(&format!("baseline-{commit}/dist/{version}"));
            assert_eq!(is_rebuilt, version != released, "{output}");
        }
    }
}

#[test]
#[ignore = "slow"] // It also needs Git, which the default run does not.
fn a_shallow_or_damaged_clone_is_an_error() {
    let machine = repository("shallow");
    for (damage, advice) in [
        ("git rev-parse HEAD > head; mv head .git/shallow", "git fetch --unshallow"),
        ("echo [ > .git/config", "bad config"),
    ] {
        shell(&machine, damage);
        let (success, output) = machine.run("site");
        assert!(!success && output.contains(advice), "{output}");
    }
    let (success, output) = machine.run("lint foreign");
    assert!(!success && !output.contains("machine-specific"), "{output}");
}

#[test]
#[ignore = "slow"] // It also needs Git, which the default run does not.
fn a_mistyped_commit_does_not_drop_a_version_from_the_site() {
    let machine = repository("mistyped");
    // The tag stands in for the commit of 0.2.0.
    shell(&machine, "git tag 44066c9");
    let (success, output) = machine.run("site");
    assert!(!success && output.contains("baseline.rs"), "{output}");
}

#[test]
#[ignore = "slow"] // It also needs Git, which the default run does not.
fn a_machines_path_is_found_with_and_without_a_repository() {
    let path = ["", "home", "me"].join("/");
    for machine in [archive("paths-archive"), repository("paths-imported")] {
        fs::write(machine.0.join("bin/ignored"), &path).expect("a file");
        let (success, output) = machine.run("lint foreign");
        assert!(success, "{output}");
        fs::write(machine.0.join("Cargo.lock"), &path).expect("a file");
        let (success, output) = machine.run("lint foreign");
        assert!(!success && output.contains("Cargo.lock:1:"), "{output}");
    }
}
