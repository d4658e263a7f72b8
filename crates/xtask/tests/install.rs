//! How tools are installed.
#![cfg(unix)]

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A repository and a Cargo home on a machine that has only the given scripts as programs.
pub struct Machine(pub PathBuf);

impl Machine {
    /// Rust and wasm-bindgen are installed, and Trunk is not.
    pub fn new(name: &str, scripts: &[(&str, &str)]) -> Self {
        let home = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        let _ = fs::remove_dir_all(&home);
        for folder in ["bin", "crates/xtask", "web/publish", "node_modules"] {
            fs::create_dir_all(home.join(folder)).expect("a folder");
        }
        let lock = "name = \"wasm-bindgen\"\nversion = \"0.2.0\"\n";
        for file in ["Cargo.lock", "package-lock.json", "node_modules/installed-lock.json"] {
            fs::write(home.join(file), lock).expect("a lock file");
        }
        for (name, body) in
            [("rustc", "echo /"), ("wasm-bindgen", "echo 0.2.0")].iter().chain(scripts)
        {
            let path = home.join("bin").join(name);
            fs::write(&path, format!("#!/bin/sh\n{body}\n")).expect("a script");
            fs::set_permissions(path, fs::Permissions::from_mode(0o755)).expect("a mode");
        }
        Machine(home)
    }

    /// Whether a subcommand succeeds, and what it prints.
    pub fn run(&self, subcommand: &str) -> (bool, String) {
        let mut xtask = Command::new(env!("CARGO_BIN_EXE_xtask"));
        xtask.args(subcommand.split(' '));
        xtask.env_clear().env("PATH", self.0.join("bin")).env("CFLAGS", "-pipe");
        xtask.env("CARGO_HOME", &self.0).env("CARGO_MANIFEST_DIR", self.0.join("crates/xtask"));
        let output = xtask.env("NO_COLOR", "1").output().expect("it starts");
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        (output.status.success(), text)
    }
}

/// Installs a Trunk into the folder that is its last argument.
const WORKING_CARGO: &str = r#"[ "$1" = install ] || exit 0
for root; do :; done
PATH=/bin:/usr/bin:$PATH
mkdir -p "$root/bin"
printf '#!/bin/sh\necho trunk 0.21.14 "$1"\n' > "$root/bin/trunk"
chmod +x "$root/bin/trunk""#;

/// What `serve` prints if Cargo fails after printing its C flags.
fn failed_installation(name: &str) -> String {
    let cargo = "echo \"CFLAGS=$CFLAGS\" >&2; exit 101";
    let (success, output) = Machine::new(name, &[("cargo", cargo)]).run("serve");
    assert!(!success);
    output
}

#[test]
fn a_failed_download_is_explained_and_the_compiled_tool_goes_to_cargos_folder() {
    let curl = ("curl", "echo 'Could not resolve host' >&2; exit 6");
    let machine = Machine::new("fallback", &[("cargo", WORKING_CARGO), curl]);
    let (success, output) = machine.run("serve");
    assert!(success && output.contains("No prebuilt trunk: Could not resolve host"), "{output}");
    assert!(machine.0.join("bin/trunk").is_file());
}

#[test]
fn the_users_own_version_of_a_tool_is_kept() {
    let machine = Machine::new("own", &[("cargo", WORKING_CARGO), ("trunk", "echo trunk 0.21.13")]);
    let (success, output) = machine.run("serve");
    assert!(success && output.contains("trunk 0.21.14 serve"), "{output}");
    assert!(fs::read_to_string(machine.0.join("bin/trunk")).expect("it").contains("0.21.13"));
}

#[test]
fn an_outdated_tool_is_replaced_by_a_new_file() {
    let machine = Machine::new("outdated", &[("cargo", WORKING_CARGO), ("old", "echo 0.21.13")]);
    let old = machine.0.join("bin/old");
    let tools = machine.0.join("target/tools/bin");
    fs::create_dir_all(&tools).expect("a folder");
    // The second name shows whether the old file is written to.
    fs::hard_link(&old, tools.join("trunk")).expect("a link");
    let (success, output) = machine.run("serve");
    assert!(success && output.contains("trunk 0.21.14 serve"), "{output}");
    assert!(fs::read_to_string(old).expect("it").contains("0.21.13"), "overwritten in place");
}

#[test]
fn the_readmes_command_for_another_port_passes_it_to_trunk() {
    let mut spans = include_str!("../../../README.md").split('`');
    let command = spans.find(|span| span.contains("--port")).expect("a command with a port");
    let subcommand = command.strip_prefix("cargo xtask ").expect("a subcommand");
    let trunk = ("trunk", r#"echo trunk 0.21.14 "$@""#);
    let (success, output) = Machine::new("port", &[trunk, ("cargo", "")]).run(subcommand);
    assert!(success && output.contains("trunk 0.21.14 serve --port 8081\n"), "{output}");
}

#[test]
fn without_rustup_only_the_lint_needs_its_target() {
    let rustc = ("rustc", r#"[ "$4" = wasm32-unknown-unknown ] && echo / || echo /missing"#);
    let trunk = ("trunk", r#"echo trunk 0.21.14 "$1""#);
    let machine = Machine::new("one-target", &[rustc, trunk, ("cargo", "")]);
    let (success, output) = machine.run("serve");
    assert!(success && output.contains("trunk 0.21.14 serve"), "{output}");
    let (success, output) = machine.run("lint no-std");
    assert!(!success && output.contains("x86_64-unknown-none is missing"), "{output}");
}

#[test]
fn without_a_browser_the_tests_stop_before_anything_is_compiled() {
    let node = ("node", "[ \"$2\" != install ] || { echo 'Error: offline'; exit 1; }");
    let machine = Machine::new("browser", &[node, ("npm", ""), ("cargo", ": > compiled")]);
    let (success, output) = machine.run("test");
    assert!(!success && !machine.0.join("compiled").exists(), "{output}");
    for advice in ["Error: offline", " install ", "set CHROME", "cargo xtask test native"] {
        assert!(output.contains(advice), "{advice}: {output}");
    }
}

#[test]
fn a_failed_installation_says_what_to_do() {
    let error = failed_installation("advice");
    for advice in ["Cannot install trunk", "a C compiler", "advice/bin", "cargo binstall trunk@"] {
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

#[test]
fn trunk_gets_a_value_of_no_color_that_it_accepts() {
    let trunk = r#"[ "$NO_COLOR" = true ] || exit 2; echo trunk 0.21.14 "$1""#;
    let (is_ok, text) = Machine::new("no-color", &[("trunk", trunk), ("cargo", "")]).run("serve");
    assert!(is_ok && text.contains("trunk 0.21.14 serve"), "{text}");
}
