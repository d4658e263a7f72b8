//! Gives the release page a stack of 512 KiB instead of 1 MiB. Most of its static data then lies
//! below 1 MiB, where an address in the code takes three bytes instead of four.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let is = |name, value| env::var(name).is_ok_and(|it| it == value);
    // Unoptimized code has larger frames, so the development build keeps the default.
    if is("CARGO_CFG_TARGET_ARCH", "wasm32") && is("OPT_LEVEL", "z") {
        println!("cargo::rustc-link-arg-bins=-zstack-size={}", 512 << 10);
    }
}
