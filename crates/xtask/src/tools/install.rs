//! The ways to install a program, from the fastest to the slowest, and where it is put.

use std::path::{Path, PathBuf};
use std::{env, fs, io};

use super::{locate, prebuilt};
use crate::Outcome;
use crate::shell::{self, capture, command, find, own_tools};

/// Trunk pins libdeflate-sys 1.23.1, whose AVX-512 code has attributes that GCC 16 rejects.
const WITHOUT_AVX512: &str = "-DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_AVX512VNNI \
                              -DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_VPCLMULQDQ";

/// Installs the makers' own build. If that fails, says why and returns false.
pub fn from_makers(program: &str, version: &str) -> bool {
    let folder = staging("download", program);
    let installed = prebuilt::fetch(program, version, &folder).and_then(|()| {
        // Some archives have the program at the top, and others in a folder.
        let inner = fs::read_dir(&folder).into_iter().flatten().flatten().map(|it| it.path());
        place_if_it_runs(program, inner.chain([folder.clone()]))
    });
    installed.map_err(|why| eprintln!("No prebuilt {program}: {}", why.trim())).is_ok()
}

/// Installs a program from conda-forge. False if this machine has no conda, or if that fails.
pub fn from_conda(program: &str, version: &str) -> bool {
    let names = ["micromamba", "mamba", "conda"];
    let Some(conda) = names.into_iter().find(|name| find(name).is_some()) else { return false };
    eprintln!("Trying conda-forge.");
    let folder = staging("conda", program);
    let mut create = command(conda);
    create.args(["create", "--yes", "--override-channels", "--channel=conda-forge", "--prefix"]);
    create.arg(&folder).arg(format!("{program}={version}"));
    let installed = capture(&mut create).and_then(shell::Finished::ok).and_then(|_| {
        place_if_it_runs(program, [folder.join("bin"), folder.join("Library").join("bin")])
    });
    installed.map_err(|why| eprintln!("No {program} from conda-forge: {}", why.trim())).is_ok()
}

/// Compiles a program without optimization, because it runs for seconds but compiles for minutes.
pub fn compile(package: &str, program: &str, version: &str, features: &str) -> Outcome {
    eprintln!("Compiling {package} from source, which takes a few minutes.");
    let folder = staging("cargo", program);
    let mut install = command("cargo");
    install.args(["install", "--locked", package, "--version", version, "--bin", program]);
    install.args(features.split_whitespace()).arg("--root").arg(&folder);
    for (key, value) in [("OPT_LEVEL", "0"), ("LTO", "off"), ("CODEGEN_UNITS", "4"), ("DEBUG", "0")]
    {
        install.env(format!("CARGO_PROFILE_RELEASE_{key}"), value);
    }
    // The tools share many dependencies, which one directory compiles once.
    install.env("CARGO_TARGET_DIR", shell::root().join("target").join("tools"));
    install.env_remove("RUSTFLAGS");
    let flags = env::var("CFLAGS").unwrap_or_default();
    install.env("CFLAGS", format!("{flags} {WITHOUT_AVX512}"));
    capture(&mut install)?.ok().map_err(|error| error + &advice(package, version))?;
    place(program, &folder.join("bin").join(file_name(program)))
}

/// What to do after a tool has failed to compile.
fn advice(package: &str, version: &str) -> String {
    let compiler = compiler_advice(env::consts::OS, env::consts::ARCH);
    format!(
        "Cannot install {package} {version}. {compiler}Fix the error above, or put a prebuilt \
         binary of that version into {} (for example with `cargo binstall {package}@{version}`). \
         Then repeat this command.",
        shell::cargo_home().join("bin").display()
    )
}

/// The C compiler that this platform may lack, and how to get it.
fn compiler_advice(os: &str, arch: &str) -> &'static str {
    match (os, arch) {
        // It has no prebuilt Trunk, and Trunk's TLS library, ring, does not compile with MSVC there.
        ("windows", "aarch64") => {
            "Windows on ARM needs Clang for Trunk and other tools: add \"C++ Clang Compiler for \
             Windows\" in the Visual Studio Installer, and put `clang` on PATH. "
        }
        ("windows", _) => "It may need the C compiler of the Visual Studio Build Tools. ",
        _ if locate("CC", &["cc"]).is_some() => "",
        ("macos", _) => "It needs a C compiler: run `xcode-select --install`. ",
        _ => "It needs a C compiler: install gcc or clang. ",
    }
}

/// The path of a folder for one attempt. What an earlier attempt has left there is deleted.
fn staging(source: &str, program: &str) -> PathBuf {
    let folder = own_tools().with_file_name(format!("{source}-{program}"));
    let _ = fs::remove_dir_all(&folder);
    folder
}

fn file_name(program: &str) -> String {
    format!("{program}{}", env::consts::EXE_SUFFIX)
}

/// Finds the program in these folders, and installs it if it runs. It may need a newer C library, or
/// a library beside it, so a copy is tried by itself.
fn place_if_it_runs(program: &str, folders: impl IntoIterator<Item = PathBuf>) -> Outcome {
    let file = folders.into_iter().map(|it| it.join(file_name(program))).find(|it| it.is_file());
    let file = file.ok_or("the archive does not contain it")?;
    let bin = staging("trial", program).join("bin");
    let copy = bin.join(file_name(program));
    fs::create_dir_all(&bin)
        .and_then(|()| fs::copy(&file, &copy))
        .map_err(|error| format!("Cannot write to {}: {error}.", bin.display()))?;
    capture(command(&copy.to_string_lossy()).arg("--version"))?.ok()?;
    place(program, &file)
}

/// Puts a program where `cargo install` would, so that plain `trunk serve` works, unless it would
/// replace or hide the user's own.
fn place(program: &str, file: &Path) -> Outcome {
    let name = file_name(program);
    let copy = |bin: &Path| fs::create_dir_all(bin).and_then(|()| replace(file, &bin.join(&name)));
    let shared = shell::cargo_home().join("bin");
    if find(program).is_none() && !shared.join(&name).is_symlink() && copy(&shared).is_ok() {
        return Ok(());
    }
    let own = own_tools();
    copy(&own).map_err(|error| format!("Cannot write to {}: {error}.", own.display()))?;
    eprintln!("{program} is in {}, where only `cargo xtask` looks for it.", own.display());
    Ok(())
}

/// Removes the old file first, because macOS on ARM kills a program that was overwritten in place.
fn replace(file: &Path, destination: &Path) -> io::Result<()> {
    match fs::remove_file(destination) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        _ => fs::copy(file, destination).map(drop),
    }
}

#[cfg(test)]
mod tests {
    use super::compiler_advice;

    #[test]
    fn windows_is_told_to_install_clang_only_on_arm() {
        assert!(compiler_advice("windows", "aarch64").contains("Clang"));
        assert!(!compiler_advice("windows", "x86_64").contains("Clang"));
    }
}
