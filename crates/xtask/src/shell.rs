//! Running other programs: where, with which PATH, and what they said.

use std::ffi::OsString;
use std::io::{BufRead, BufReader, Read};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::LazyLock;
use std::{env, fs, thread};

use crate::Outcome;
use crate::progress::Progress;

/// The root of the repository.
pub fn root() -> &'static Path {
    // `cargo run` sets the variable, which stays right if the repository is moved after a build.
    static MANIFEST: LazyLock<PathBuf> = LazyLock::new(|| {
        let set = env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
        set.filter(|it| it.ends_with("crates/xtask")).unwrap_or(env!("CARGO_MANIFEST_DIR").into())
    });
    MANIFEST.ancestors().nth(2).unwrap_or(&MANIFEST)
}

/// Where the browser tests and the packages from npm are.
pub fn browser_tests() -> PathBuf {
    root().join("tests").join("browser")
}

/// Cargo's home: `CARGO_HOME`, or `.cargo` in the home directory.
pub fn cargo_home() -> PathBuf {
    let home = env::home_dir().unwrap_or_default();
    env::var_os("CARGO_HOME").map_or_else(|| home.join(".cargo"), PathBuf::from)
}

/// Where a tool goes if the user has another version of it.
pub fn own_tools() -> PathBuf {
    root().join("target").join("tools").join("bin")
}

/// A command that runs in the root and finds the installed tools.
pub fn command(program: &str) -> Command {
    command_with(program, &[])
}

/// Like [`command`], with some directories put first on PATH.
pub fn command_with(program: &str, first: &[PathBuf]) -> Command {
    let path = search_path(first);
    // npm is a batch file on Windows, and only its full name starts it.
    let found = which::which_in(program, Some(&path), root());
    let mut command = Command::new(found.unwrap_or_else(|_| PathBuf::from(program)));
    command.current_dir(root()).env("PATH", path);
    // Trunk accepts only `true` and `false` here, although the convention allows any value.
    match env::var_os("NO_COLOR") {
        Some(value) if !value.is_empty() => command.env("NO_COLOR", "true"),
        _ => command.env_remove("NO_COLOR"),
    };
    command
}

/// The program of that name that [`command`] would run.
pub fn find(program: &str) -> Option<PathBuf> {
    which::which_in(program, Some(search_path(&[])), root()).ok()
}

fn search_path(first: &[PathBuf]) -> OsString {
    let inherited = env::var_os("PATH").unwrap_or_default();
    let mut dirs = first.to_vec();
    dirs.extend([own_tools(), cargo_home().join("bin")]);
    dirs.extend(env::split_paths(&inherited));
    env::join_paths(dirs).unwrap_or(inherited)
}

/// Runs a command on this terminal; anything but success is an error.
pub fn run(command: &mut Command) -> Outcome {
    let status = command.status().map_err(|error| not_started(command, &error))?;
    match status.success() {
        true => Ok(()),
        false => Err(format!("{} failed ({status}).", name(command))),
    }
}

/// What a finished command left.
pub struct Finished {
    /// Whether it ended with success.
    pub success: bool,
    /// Its standard output.
    pub stdout: String,
    /// Its standard output, then its standard error.
    pub all: String,
}

impl Finished {
    /// The whole output as the error unless the command succeeded.
    pub fn ok(self) -> Outcome<Self> {
        if self.success { Ok(self) } else { Err(self.all) }
    }
}

/// Runs a command to its end, keeping what it prints and following its progress.
pub fn capture(command: &mut Command) -> Outcome<Finished> {
    // Cargo names the crates that it is compiling only in its progress bar.
    command.env("CARGO_TERM_PROGRESS_WHEN", "always").env("CARGO_TERM_PROGRESS_WIDTH", "160");
    command.env("CARGO_TERM_COLOR", "never");
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().map_err(|error| not_started(command, &error))?;
    let (progress, stdout, stderr) =
        (Progress::current(), child.stdout.take(), child.stderr.take());
    let (stdout, stderr) = thread::scope(|scope| {
        let stderr = scope.spawn(|| {
            let mut kept = String::new();
            each_line(stderr, |line| kept += if progress.read(line) { line } else { "" });
            kept
        });
        let mut kept = String::new();
        each_line(stdout, |line| {
            progress.read(line);
            kept += line;
        });
        (kept, stderr.join().unwrap_or_default())
    });
    let status = child.wait().map_err(|error| not_started(command, &error))?;
    Ok(Finished { success: status.success(), all: format!("{stdout}{stderr}"), stdout })
}

/// Passes on each line with its end as soon as it arrives. A progress bar ends in a carriage return.
fn each_line(stream: Option<impl Read>, mut take: impl FnMut(&str)) {
    let Some(mut stream) = stream.map(BufReader::new) else { return };
    let mut line = Vec::new();
    while let Ok(bytes @ [_, ..]) = stream.fill_buf() {
        let end = bytes.iter().position(|byte| matches!(byte, b'\n' | b'\r'));
        let length = end.map_or(bytes.len(), |at| at + 1);
        line.extend(&bytes[..length]);
        stream.consume(length);
        if end.is_some() {
            take(&String::from_utf8_lossy(&line));
            line.clear();
        }
    }
    take(&String::from_utf8_lossy(&line));
}

/// Reads a text file of the repository.
pub fn read(path: &Path) -> Outcome<String> {
    fs::read_to_string(path).map_err(|error| format!("Cannot read {}: {error}.", path.display()))
}

/// Writes a text file, creating its directory when need be.
pub fn write(path: &Path, text: &str) -> Outcome {
    let made = path.parent().map_or(Ok(()), fs::create_dir_all);
    made.and_then(|()| fs::write(path, text))
        .map_err(|error| format!("Cannot write {}: {error}.", path.display()))
}

fn name(command: &Command) -> String {
    let program = Path::new(command.get_program()).file_stem().unwrap_or_default();
    let first = command.get_args().next().unwrap_or_default();
    format!("`{} {}`", program.to_string_lossy(), first.to_string_lossy())
}

fn not_started(command: &Command, error: &std::io::Error) -> String {
    format!("Cannot start {}: {error}.", name(command))
}
