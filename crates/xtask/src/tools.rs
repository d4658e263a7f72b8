//! The tools that subcommands need, and their versions. [`ensure`] installs the missing ones.

use std::env;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use crate::shell::{self, capture, command, find};
use crate::{Outcome, browser, progress};

mod install;
mod prebuilt;

pub use install::from_conda;

/// Something that a verb needs.
#[derive(Clone, Copy, PartialEq)]
pub enum Tool {
    /// The standard library for the page.
    PageTarget,
    /// A target without `std`, for the lint `no-std`.
    NoStdTarget,
    /// Builds and serves the page.
    Trunk,
    /// Writes the JavaScript around the wasm file.
    WasmBindgen,
    /// Builds the manual.
    MdBook,
    /// Judges licences and sources.
    CargoDeny,
    /// Collects the licence notices of the libraries.
    CargoAbout,
    /// Builds and runs the fuzzer.
    CargoFuzz,
    /// Changes the program and sees whether a test notices.
    CargoMutants,
    /// wasm-opt, Playwright, axe: what `package.json` names.
    NodePackages,
    /// Chromium.
    Browser,
}

/// The version that is installed, and the oldest that `Trunk.toml` accepts.
const TRUNK: &str = "0.21.14";
/// Exactly this one, because our template uses its scripts.
const MDBOOK: &str = "0.5.2";
const CARGO_DENY: &str = "0.20.2";
/// The oldest that reads `deny.toml`, as far as tested.
const CARGO_DENY_OLDEST: &str = "0.19.0";
const CARGO_ABOUT: &str = "0.9.3";
const CARGO_FUZZ: &str = "0.13.2";
const CARGO_MUTANTS: &str = "27.1.0";
const PAGE_TARGET: &str = "wasm32-unknown-unknown";
const NO_STD_TARGET: &str = "x86_64-unknown-none";

/// The given tools that are not installed in a usable version.
fn missing(tools: &[Tool]) -> Outcome<Vec<Tool>> {
    let mut missing = Vec::new();
    for tool in tools {
        if !tool.is_present()? {
            missing.push(*tool);
        }
    }
    Ok(missing)
}

/// Installs those of the tools that are missing, in order.
pub fn ensure(tools: &[Tool]) -> Outcome {
    // Steps that run side by side may need the same tool.
    static INSTALLING: Mutex<()> = Mutex::new(());
    let _alone = INSTALLING.lock();
    let missing = missing(tools)?;
    let count = missing.len();
    for (index, tool) in missing.into_iter().enumerate() {
        let name = tool.name()?;
        eprintln!("[{}/{count}] Installing {name}", index + 1);
        progress::watch("tools", || tool.install())?;
        if !tool.is_present()? {
            return Err(format!("{name} was installed, but does not run."));
        }
    }
    Ok(())
}

impl Tool {
    fn is_present(self) -> Outcome<bool> {
        Ok(match self {
            Tool::PageTarget => has_target(PAGE_TARGET)?,
            Tool::NoStdTarget => has_target(NO_STD_TARGET)?,
            Tool::Trunk => version("trunk").is_some_and(|found| is_usable_trunk(&found)),
            Tool::WasmBindgen => version("wasm-bindgen") == Some(wasm_bindgen()?),
            Tool::MdBook => version("mdbook").is_some_and(|found| found == MDBOOK),
            Tool::CargoDeny => {
                version("cargo-deny").is_some_and(|v| at_least(&v, CARGO_DENY_OLDEST))
            }
            Tool::CargoAbout => version("cargo-about").is_some_and(|v| at_least(&v, CARGO_ABOUT)),
            Tool::CargoFuzz => version("cargo-fuzz").is_some_and(|v| at_least(&v, CARGO_FUZZ)),
            Tool::CargoMutants => {
                // It takes itself for a part of Cargo.
                version_of("cargo-mutants", &["mutants", "--version"])
                    .is_some_and(|v| at_least(&v, CARGO_MUTANTS))
            }
            Tool::NodePackages => browser::packages_are_current(),
            Tool::Browser => browser::is_installed()?,
        })
    }

    fn name(self) -> Outcome<String> {
        Ok(match self {
            Tool::PageTarget => format!("Rust target {PAGE_TARGET}"),
            Tool::NoStdTarget => format!("Rust target {NO_STD_TARGET}"),
            Tool::Trunk => format!("trunk {TRUNK}"),
            Tool::WasmBindgen => format!("wasm-bindgen-cli {}", wasm_bindgen()?),
            Tool::MdBook => format!("mdbook {MDBOOK}"),
            Tool::CargoDeny => format!("cargo-deny {CARGO_DENY}"),
            Tool::CargoAbout => format!("cargo-about {CARGO_ABOUT}"),
            Tool::CargoFuzz => format!("cargo-fuzz {CARGO_FUZZ}"),
            Tool::CargoMutants => format!("cargo-mutants {CARGO_MUTANTS}"),
            Tool::NodePackages => "npm packages".to_owned(),
            Tool::Browser => "Chromium".to_owned(),
        })
    }

    fn install(self) -> Outcome {
        use install::{compile, from_makers};
        let cargo = |name, version, features| compile(name, name, version, features);
        match self {
            Tool::PageTarget => add_target(PAGE_TARGET),
            Tool::NoStdTarget => add_target(NO_STD_TARGET),
            Tool::Trunk if from_makers("trunk", TRUNK) || from_conda("trunk", TRUNK) => Ok(()),
            // Its default features also ask for newer versions, which we never let it do.
            Tool::Trunk => cargo("trunk", TRUNK, "--no-default-features --features=rustls"),
            Tool::WasmBindgen if from_makers("wasm-bindgen", &wasm_bindgen()?) => Ok(()),
            Tool::WasmBindgen => {
                // Only its test runner needs TLS.
                let features = "--no-default-features";
                compile("wasm-bindgen-cli", "wasm-bindgen", &wasm_bindgen()?, features)
            }
            Tool::MdBook if from_conda("mdbook", MDBOOK) => Ok(()),
            Tool::MdBook => cargo("mdbook", MDBOOK, "--no-default-features --features=search"),
            Tool::CargoDeny if from_conda("cargo-deny", CARGO_DENY_OLDEST) => Ok(()),
            Tool::CargoDeny => cargo("cargo-deny", CARGO_DENY, ""),
            Tool::CargoAbout => cargo("cargo-about", CARGO_ABOUT, "--features=cli"),
            Tool::CargoFuzz => cargo("cargo-fuzz", CARGO_FUZZ, ""),
            Tool::CargoMutants => cargo("cargo-mutants", CARGO_MUTANTS, ""),
            Tool::NodePackages => browser::install_packages(),
            Tool::Browser => browser::install(),
        }
    }
}

/// The version of wasm-bindgen that the page is built with: its CLI must be the same.
fn wasm_bindgen() -> Outcome<String> {
    let lock = shell::read(&shell::root().join("Cargo.lock"))?;
    locked_version(&lock, "wasm-bindgen").ok_or("Cargo.lock does not list wasm-bindgen.".to_owned())
}

fn locked_version(lock: &str, package: &str) -> Option<String> {
    let name = format!("name = \"{package}\"");
    let mut lines = lock.lines().skip_while(|line| *line != name);
    let version = lines.nth(1)?.strip_prefix("version = \"")?;
    Some(version.trim_end_matches('"').to_owned())
}

/// The first word of a program's `--version` that starts with a digit, or with `v` and a digit.
fn version(program: &str) -> Option<String> {
    version_of(program, &["--version"])
}

fn version_of(program: &str, question: &[&str]) -> Option<String> {
    find(program)?;
    let said = capture(command(program).args(question)).ok()?.ok().ok()?;
    let mut words = said.stdout.split_whitespace().map(|word| word.trim_start_matches('v'));
    words.find(|word| word.starts_with(|c: char| c.is_ascii_digit())).map(str::to_owned)
}

/// Whether `Trunk.toml` accepts this version. Its range, like one of Cargo's, excludes pre-releases.
fn is_usable_trunk(version: &str) -> bool {
    at_least(version, TRUNK) && !version.contains('-')
}

fn at_least(found: &str, wanted: &str) -> bool {
    let numbers = |text: &str| -> Vec<u64> {
        let digits = |part: &str| part.chars().take_while(char::is_ascii_digit).collect::<String>();
        text.split('.').map(|part| digits(part).parse().unwrap_or(0)).collect()
    };
    numbers(found) >= numbers(wanted)
}

fn has_target(target: &str) -> Outcome<bool> {
    let mut rustc = command("rustc");
    rustc.args(["--print", "target-libdir", "--target", target]);
    let folder = capture(&mut rustc)?.ok()?.stdout;
    Ok(Path::new(folder.trim()).is_dir())
}

fn add_target(target: &str) -> Outcome {
    if find("rustup").is_none() {
        return Err(format!(
            "The Rust standard library for {target} is missing and there is no rustup to add it: \
             install it the way Rust was installed, or use rustup."
        ));
    }
    shell::run(command("rustup").args(["target", "add", target]))
}

/// The first of these programs that exists: the one an environment variable names, then by name.
pub fn locate(variable: &str, names: &[&str]) -> Option<PathBuf> {
    let named = env::var_os(variable).map(PathBuf::from).filter(|path| path.is_file());
    named.or_else(|| names.iter().find_map(|name| find(name)))
}

#[cfg(test)]
mod tests {
    use super::{TRUNK, at_least, is_usable_trunk, locked_version};

    #[test]
    fn trunk_and_the_readme_ask_for_the_same_version() {
        let requirement = format!("trunk-version = \">={TRUNK}\"");
        assert!(include_str!("../../../Trunk.toml").contains(&requirement));
        let readme = include_str!("../../../README.md");
        assert!(readme.contains(&format!("{TRUNK} or newer")));
    }

    #[test]
    fn a_pre_release_of_trunk_is_not_used() {
        assert!(is_usable_trunk("0.22.1"));
        assert!(!is_usable_trunk("0.22.0-beta.1"));
        assert!(!is_usable_trunk("0.21.13"));
    }

    #[test]
    fn versions_compare_by_number_not_by_letter() {
        assert!(at_least("0.21.14", "0.21.14"));
        assert!(at_least("0.22.1", "0.21.14"));
        assert!(at_least("1.0.0-rc.1", "0.21.14"));
        assert!(!at_least("0.21.9", "0.21.14"));
    }

    #[test]
    fn the_lock_file_tells_the_version_of_exactly_the_named_package() {
        let lock = "name = \"wasm-bindgen-x\"\nversion = \"9.9.9\"\n\n\
                    name = \"wasm-bindgen\"\nversion = \"0.2.129\"\n";
        assert_eq!(locked_version(lock, "wasm-bindgen").as_deref(), Some("0.2.129"));
        assert_eq!(locked_version(lock, "yew"), None);
    }
}
