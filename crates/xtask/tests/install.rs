//! A tool that cannot be installed ends with advice.
#![cfg(unix)]

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

#[test]
fn a_failed_installation_says_what_to_do() {
    let home = Path::new(env!("CARGO_TARGET_TMPDIR")).join("failed-installation");
    let bin = home.join("bin");
    fs::create_dir_all(&bin).expect("a folder");
    let version = include_str!("../../../Cargo.lock").split("name = \"wasm-bindgen\"\n").nth(1);
    let version = version.and_then(|rest| rest.split('"').nth(1)).expect("a locked version");
    // Everything but Trunk seems installed, and Cargo fails.
    for (name, body) in
        [("rustc", "echo /"), ("wasm-bindgen", &format!("echo {version}")), ("cargo", "exit 101")]
    {
        fs::write(bin.join(name), format!("#!/bin/sh\n{body}\n")).expect("a script");
        fs::set_permissions(bin.join(name), fs::Permissions::from_mode(0o755)).expect("a mode");
    }
    let mut xtask = Command::new(env!("CARGO_BIN_EXE_xtask"));
    let output = xtask.arg("serve").env("PATH", &bin).env("CARGO_HOME", &home).output();
    let output = output.expect("it starts");
    let error = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success());
    for advice in ["Cannot install trunk", &bin.display().to_string(), "CC=gcc-15"] {
        assert!(error.contains(advice), "{advice}: {error}");
    }
}
