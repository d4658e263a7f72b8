//! Where the release build goes, and what it does with a Rust other than the pinned one.
#![cfg(unix)]

use std::fs;

use crate::install::Machine;

#[test]
fn only_the_pinned_compiler_has_the_options_of_llvm_and_the_download_alarm() {
    let toolchain = include_str!("../../../rust-toolchain.toml");
    let pinned = toolchain.split('"').nth(1).expect("a channel");
    for version in [pinned, "1.999.0"] {
        let rustc = format!("[ \"$1\" = --version ] && echo rustc {version} || echo /");
        let scripts = [
            ("rustc", rustc.as_str()),
            ("trunk", "echo \"$CARGO_ENCODED_RUSTFLAGS\" > flags; echo 0.21.14"),
            ("mdbook", "echo 0.5.2"),
            ("cargo", ""),
            ("node", "echo 9000000"),
        ];
        let machine = Machine::new("compiler", &scripts);
        for folder in ["dist", "target/wasm32-unknown-unknown/page"] {
            fs::create_dir_all(machine.0.join(folder)).expect("a folder");
            fs::write(machine.0.join(folder).join("playground.wasm"), "").expect("a module");
        }
        let (success, output) = machine.run("test dist");
        let flags = fs::read_to_string(machine.0.join("flags")).expect("the flags");
        let is_pinned = version == pinned;
        assert_eq!(flags.contains("llvm-args"), is_pinned, "{flags}");
        assert_eq!(
            (success, output.contains("over the alarm")),
            (!is_pinned, is_pinned),
            "{output}"
        );
    }
}

#[test]
fn only_the_release_build_writes_to_dist() {
    let trunk = ("trunk", r#"echo "$@" > arguments; echo 0.21.14"#);
    let scripts = [trunk, ("mdbook", "echo 0.5.2"), ("cargo", ""), ("node", "echo 1")];
    let machine = Machine::new("folders", &scripts);
    let arguments = |subcommand| {
        machine.run(subcommand);
        fs::read_to_string(machine.0.join("arguments")).expect("Trunk has run")
    };
    let release = arguments("dist");
    assert!(release.contains(" --dist ") && release.ends_with("/folders/dist\n"), "{release}");

    // Like a plain `trunk serve`, this uses the folder of `Trunk.toml`.
    assert_eq!(arguments("serve"), "serve\n");
    assert!(include_str!("../../../Trunk.toml").contains("\ndist = \"target/"));
}
