//! Tests the recipes in `examples/cluster` with a real Dask cluster on loopback.

use std::env;
use std::fs;
use std::path::PathBuf;

use super::native_tests;
use crate::Outcome;
use crate::browser::apt_install;
use crate::shell::{self, capture, command, command_with, root};
use crate::test::Effort;

const REQUIREMENTS: [&str; 2] =
    ["examples/cluster/requirements.txt", "tests/dask/requirements.txt"];
const NEEDS_PYTHON: &str = "The step `dask` needs Python 3.10 or newer with its venv module: \
                            install it, and put `python3` on PATH.";

/// Fails with the output of the tests.
pub fn check() -> Outcome {
    if cfg!(windows) {
        return Err("The step `dask` needs a POSIX shell: run it in WSL.".into());
    }
    let packages = install()?;
    // The tests include the CLI, and a build of its own would compile the engine again.
    capture(native_tests(Effort::Usual).arg("--no-run"))?.ok()?;
    let target = root().join(env::var_os("CARGO_TARGET_DIR").unwrap_or("target".into()));
    let mut python = command_with("python", &[packages, target.join("suite")]);
    capture(python.arg("tests/dask/test_cluster.py"))?.ok().map(drop)
}

/// Creates the virtual environment unless it is current, and returns its `bin` directory.
fn install() -> Outcome<PathBuf> {
    let venv = root().join("target").join("dask");
    let (bin, stamp) = (venv.join("bin"), venv.join("requirements.txt"));
    let wanted = REQUIREMENTS.iter().map(|file| shell::read(&root().join(file)));
    let wanted = wanted.collect::<Outcome<String>>()?;
    if bin.join("python").exists() && fs::read_to_string(&stamp).is_ok_and(|it| it == wanted) {
        return Ok(bin);
    }
    let create = || capture(command("python3").args(["-m", "venv", "--clear"]).arg(&venv))?.ok();
    if create().is_err() {
        apt_install(&["python3", "python3-venv"], NEEDS_PYTHON)?;
        create().map_err(|error| format!("{error}\n{NEEDS_PYTHON}"))?;
    }
    let mut pip = command_with("python", std::slice::from_ref(&bin));
    pip.args(["-m", "pip", "install", "--quiet"]);
    capture(pip.args(REQUIREMENTS.iter().flat_map(|file| ["--requirement", file])))?.ok()?;
    shell::write(&stamp, &wanted)?;
    Ok(bin)
}
