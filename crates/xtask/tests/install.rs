//! How tools are installed.
#![cfg(unix)]

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

/// What `serve` prints if only Trunk is missing, and Cargo fails after printing its C flags.
fn failed_installation(folder: &str) -> String {
    let home = Path::new(env!("CARGO_TARGET_TMPDIR")).join(folder);
    let bin = home.join("bin");
    fs::create_dir_all(&bin).expect("a folder");
    let version = include_str!("../../../Cargo.lock").split("name = \"wasm-bindgen\"\n").nth(1);
    let version = version.and_then(|rest| rest.split('"').nth(1)).expect("a locked version");
    let cargo = "echo \"CFLAGS=$CFLAGS\" >&2; exit 101";
    for (name, body) in
        [("rustc", "echo /"), ("wasm-bindgen", &format!("echo {version}")), ("cargo", cargo)]
    {
        fs::write(bin.join(name), format!("#!/bin/sh\n{body}\n")).expect("a script");
        fs::set_permissions(bin.join(name), fs::Permissions::from_mode(0o755)).expect("a mode");
    }
    let mut xtask = Command::new(env!("CARGO_BIN_EXE_xtask"));
    xtask.arg("serve").env("PATH", &bin).env("CARGO_HOME", &home).env("CFLAGS", "-pipe");
    let output = xtask.output().expect("it starts");
    assert!(!output.status.success());
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[test]
fn a_failed_installation_says_what_to_do() {
    let error = failed_installation("advice");
    for advice in ["Cannot install trunk", "advice/bin", "cargo binstall trunk@"] {
        assert!(error.contains(advice), "{advice}: {error}");
    }
}

#[test]
fn trunk_is_compiled_without_the_code_that_gcc_16_rejects() {
    let error = failed_installation("flags");
    for flag in ["CFLAGS=-pipe -D", "NOT_SUPPORT_AVX512VNNI", "NOT_SUPPORT_VPCLMULQDQ"] {
        assert!(error.contains(flag), "{flag}: {error}");
    }
}
