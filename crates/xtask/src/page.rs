//! The page: `trunk serve` while it is being worked on, and the release page in `dist/`, a folder
//! that any web server can put under any path.

use std::path::PathBuf;
use std::{env, fs, thread};

use crate::shell::{self, capture, cargo_home, command, command_with, root};
use crate::tools::{self, Tool};
use crate::{Outcome, browser, progress};

/// The alarm for the download before the page responds, with gzip, in bytes. It is there to catch an
/// accident, such as a large dependency. If needed work trips it, raise it in a commit of its own.
const DOWNLOAD_ALARM: u64 = 3_000_000;

/// Options of LLVM that take 4% off the download. One `memory.copy` compresses better than several
/// loads and stores, and so does code that computes a value where it is used.
const LLVM_OPTIONS: [&str; 9] = [
    "-max-store-memcpy=1",
    "-max-store-memmove=1",
    "-max-store-memset=1",
    "-disable-lsr",
    "-disable-machine-licm",
    "-disable-machine-cse",
    "-disable-licm-promotion",
    "-enable-scalar-pre=false",
    "-enable-load-pre=false",
];

/// The verb `serve`.
pub fn serve(args: &[String]) -> Outcome {
    tools::ensure(&[Tool::PageTarget])?;
    thread::scope(|scope| {
        if !args.iter().any(|arg| arg.starts_with("--release") || arg == "--help") {
            scope.spawn(|| progress::watch("page", compile_ahead));
        }
        // Printed at once, because the scope waits for the page.
        tools::ensure(&[Tool::WasmBindgen, Tool::Trunk]).map_err(|error| {
            eprintln!("{error}");
            String::new()
        })
    })?;
    let mut trunk = command("trunk");
    // All that Trunk would look for elsewhere has just been put in place.
    trunk.env("TRUNK_SKIP_VERSION_CHECK", "true").arg("serve").args(args);
    shell::run(&mut trunk)
}

/// Compiles what Trunk would, but with progress and while the tools are installed. If this fails,
/// Trunk says why.
fn compile_ahead() {
    eprintln!("Compiling the page, which takes a few minutes the first time.");
    let mut build = command("cargo");
    build.args(["build", "--profile=serve", "--target=wasm32-unknown-unknown"]);
    let _ = capture(build.args(["--manifest-path=web/Cargo.toml", "--bin=playground"]));
}

/// The verb `dist`.
pub fn dist() -> Outcome {
    let module = build()?;
    println!("{}", root().join("dist").display());
    println!("Wasm module: {module} bytes uncompressed");
    if let Some(package) = largest_package() {
        println!("Largest SCORM package: {package} bytes");
    }
    println!(
        "Download before the page responds: {} bytes with gzip (alarm: {DOWNLOAD_ALARM})",
        weigh()?
    );
    Ok(())
}

/// Builds the release page, without a path of this machine in it, and everything beside it.
/// Returns the size of the uncompressed Wasm module.
pub fn build() -> Outcome<u64> {
    tools::ensure(&[
        Tool::PageTarget,
        Tool::WasmBindgen,
        Tool::Trunk,
        Tool::MdBook,
        Tool::NodePackages,
    ])?;
    capture(command("cargo").args(["fetch", "--locked"]))?.ok()?;
    // Trunk takes the first wasm-opt on PATH, and Debian's is too old for today's output.
    let mut trunk = command_with("trunk", &[root().join("node_modules/.bin")]);
    trunk.args(["build", "--release", "--locked", "--offline", "--dist"]).arg(root().join("dist"));
    trunk.env("TRUNK_SKIP_VERSION_CHECK", "true").env("RUST_BACKTRACE", "0");
    trunk.env_remove("RUSTFLAGS").env("CARGO_ENCODED_RUSTFLAGS", flags()?);
    let finished = progress::watch("dist", || {
        capture(&mut trunk)?.ok()?;
        capture(&mut browser::publish("finish.mjs"))?.ok()
    })?;
    print!("{}", finished.stdout);
    module_size()
}

fn largest_package() -> Option<u64> {
    let files = fs::read_dir(root().join("dist").join("scorm")).ok()?.flatten();
    files.filter_map(|file| Some(file.metadata().ok()?.len())).max()
}

fn module_size() -> Outcome<u64> {
    let files = fs::read_dir(root().join("dist")).into_iter().flatten().flatten();
    let modules = files.filter(|file| file.path().extension().is_some_and(|it| it == "wasm"));
    let sizes = modules.filter_map(|file| file.metadata().ok()).map(|it| it.len());
    sizes.reduce(|sum, size| sum + size).ok_or("Trunk wrote no Wasm module to dist/.".into())
}

/// Where [`build_for_tests`] puts the page, so that a served one stays as it is.
pub fn dev_folder() -> PathBuf {
    root().join("target").join("dev-page")
}

/// Builds the page as `serve` does.
pub fn build_for_tests() -> Outcome {
    tools::ensure(&[Tool::PageTarget, Tool::WasmBindgen, Tool::Trunk])?;
    capture(command("cargo").args(["fetch", "--locked"]))?.ok()?;
    let mut trunk = command("trunk");
    trunk.args(["build", "--locked", "--offline", "--dist"]).arg(dev_folder());
    capture(trunk.env("TRUNK_SKIP_VERSION_CHECK", "true"))?.ok()?;
    match stops_at_duplicate_keys("serve")? {
        true => Ok(()),
        false => Err("Enable Yew's debug assertions, or no test finds duplicate keys.".into()),
    }
}

/// Whether the module that Cargo built into a profile's folder has Yew's assertion for keyed lists.
fn stops_at_duplicate_keys(profile: &str) -> Outcome<bool> {
    let target = root().join(env::var_os("CARGO_TARGET_DIR").unwrap_or("target".into()));
    let path = target.join("wasm32-unknown-unknown").join(profile).join("playground.wasm");
    let module = fs::read(&path).map_err(|it| format!("Cannot read {}: {it}.", path.display()))?;
    Ok(String::from_utf8_lossy(&module).contains("duplicate key detected"))
}

/// The page in `dist/` survives a duplicate key, and its download does not trip the alarm.
pub fn check_release() -> Outcome {
    if stops_at_duplicate_keys("page")? {
        return Err("Disable Yew's debug assertions: they would stop the released page.".into());
    }
    if !has_pinned_compiler()? {
        eprintln!("Skipping the download alarm, which needs the Rust of rust-toolchain.toml.");
        return Ok(());
    }
    let download = weigh()?;
    match download <= DOWNLOAD_ALARM {
        true => Ok(()),
        false => Err(format!(
            "The download is {download} bytes, over the alarm at {DOWNLOAD_ALARM}. \
                 Look for an accident, such as a large dependency. \
                 If the size is needed, raise DOWNLOAD_ALARM in crates/xtask/src/page.rs."
        )),
    }
}

/// Node brings gzip along; compiling it would slow every verb down.
fn weigh() -> Outcome<u64> {
    let said = capture(&mut browser::publish("size.mjs"))?.ok()?.stdout;
    said.trim().parse().map_err(|_| format!("size.mjs did not print a number: {said}"))
}

/// The compiler flags of the release page. Panic messages name source files, so paths are remapped
/// to leave out the builder's home directory.
fn flags() -> Outcome<String> {
    let sysroot = capture(command("rustc").args(["--print", "sysroot"]))?.ok()?.stdout;
    let standard = format!("{}/lib/rustlib/src/rust", sysroot.trim());
    let mut flags = vec![
        format!("--remap-path-prefix={}=.", root().display()),
        format!("--remap-path-prefix={standard}=std"),
    ];
    // One directory for each registry in use; its name differs from machine to machine.
    let crates = cargo_home().join("registry").join("src");
    for registry in fs::read_dir(&crates).into_iter().flatten().flatten() {
        flags.push(format!("--remap-path-prefix={}=crates", registry.path().display()));
    }
    if has_pinned_compiler()? {
        flags.extend(LLVM_OPTIONS.map(|option| format!("-Cllvm-args={option}")));
    }
    Ok(flags.join("\u{1f}"))
}

/// LLVM renames its options and rejects unknown ones, so only this compiler is given them.
fn has_pinned_compiler() -> Outcome<bool> {
    let version = capture(command("rustc").arg("--version"))?.ok()?.stdout;
    let number = version.split_whitespace().nth(1).unwrap_or_default();
    let toolchain = include_str!("../../../rust-toolchain.toml");
    Ok(toolchain.contains(&format!("channel = \"{number}\"")))
}
