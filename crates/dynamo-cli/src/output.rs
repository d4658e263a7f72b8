//! Where results go: standard output and files.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use crate::Outcome;

/// Fails if an output cannot be written, or would overwrite an input or another output. Commands
/// call this before their work, so that no result is lost.
pub fn check(outputs: &[&Option<PathBuf>], inputs: &[&Path]) -> Outcome<()> {
    let outputs = outputs.iter().filter_map(|path| path.as_deref());
    let files: Vec<&Path> = outputs.filter(|path| *path != Path::new("-")).collect();
    let mut created = Vec::new();
    let checked = files.iter().enumerate().try_for_each(|(index, path)| {
        let name = path.display();
        try_opening(path, &mut created)
            .map_err(|error| format!("Cannot write {name}: {error}."))?;
        if inputs.iter().any(|input| is_same_file(input, path)) {
            return Err(format!("Cannot write {name}: it is also an input. Choose another file."));
        }
        match files[..index].iter().any(|other| is_same_file(other, path)) {
            true => Err(format!("Two outputs name {name}. Give each its own file.")),
            false => Ok(()),
        }
    });
    for path in created {
        // An empty file would look like a finished shard.
        let _ = fs::remove_file(path);
    }
    checked
}

/// Creates a file unless it exists, and changes none that does.
fn try_opening(path: &Path, created: &mut Vec<PathBuf>) -> io::Result<()> {
    if path.is_dir() {
        return Err(io::Error::other("it is a folder, so add a file name"));
    }
    // Closing a named pipe would end its reader.
    if path.exists() && !path.is_file() {
        return Ok(());
    }
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    let is_new = !path.exists();
    fs::OpenOptions::new().append(true).create(true).open(path)?;
    if is_new {
        created.push(fs::canonicalize(path)?);
    }
    Ok(())
}

fn is_same_file(first: &Path, second: &Path) -> bool {
    #[cfg(unix)]
    let identity = |path: &Path| {
        use std::os::unix::fs::MetadataExt;
        fs::metadata(path).ok().map(|file| (file.dev(), file.ino()))
    };
    #[cfg(not(unix))]
    let identity = |path: &Path| fs::canonicalize(path).ok();
    first.is_file() && identity(first) == identity(second)
}

/// Prints a text that may be long. A reader that has seen enough, like `head`, is no error.
pub fn print(text: &(impl std::fmt::Display + ?Sized)) -> Outcome<()> {
    let mut output = io::BufWriter::new(io::stdout().lock());
    match write!(output, "{text}").and_then(|()| output.flush()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            Err(format!("Cannot write the output: {error}."))
        }
        _ => Ok(()),
    }
}

/// Writes a file and the folder it is in.
pub fn write(path: &Path, text: &str) -> Outcome<()> {
    let folder = path.parent().map_or(Ok(()), fs::create_dir_all);
    folder
        .and_then(|()| fs::write(path, text))
        .map_err(|error| format!("Cannot write {}: {error}.", path.display()))
}

/// Writes a file, or standard output for `-`.
pub fn send(path: &Path, text: &str) -> Outcome<()> {
    if path.as_os_str() == "-" {
        return print(text);
    }
    write(path, text)?;
    note!("written to {}", path.display());
    Ok(())
}
