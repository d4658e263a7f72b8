//! Shared test support: the committed transcripts, bugs to inject into nodes, and the parsers and
//! decoders of untrusted input.

pub mod decoders;
pub mod planted;

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

use dynamo_sim::{Run, Script, swarm};

/// One committed transcript.
pub struct Transcript {
    /// Its file name without the ending: a claim.
    pub name: String,
    /// Where it is.
    pub path: PathBuf,
    /// The file as committed.
    pub text: String,
}

impl Transcript {
    /// Its script. For an example, that is the page's file of the same name, so the transcript is
    /// out of date as soon as the two differ.
    pub fn script(&self) -> Script {
        let examples = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../crates/dynamo-session/src/tour/examples");
        let example = fs::read_to_string(examples.join(format!("{}.txt", self.name)));
        match example.as_ref().unwrap_or(&self.text).parse() {
            Ok(script) => script,
            Err(error) => panic!("{}: {error}", self.path.display()),
        }
    }

    /// The file as it would be written now.
    pub fn rewritten(&self) -> String {
        dynamo_explain::review::report(&Run::new(self.script()))
    }
}

/// All committed transcripts, by name.
pub fn transcripts() -> Vec<Transcript> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("transcripts");
    let mut paths: Vec<PathBuf> = fs::read_dir(&folder)
        .unwrap_or_else(|error| panic!("{}: {error}", folder.display()))
        .map(|entry| entry.expect("a readable folder").path())
        .filter(|path| path.extension().is_some_and(|ending| ending == "txt"))
        .collect();
    paths.sort();
    paths
        .into_iter()
        .map(|path| Transcript {
            name: path.file_stem().expect("a name").to_string_lossy().into_owned(),
            text: fs::read_to_string(&path).expect("a readable transcript"),
            path,
        })
        .collect()
}

/// For every transcript its name, the hash of the wire bytes of its trace and their number.
pub fn hashes() -> String {
    let mut lines = String::new();
    for transcript in transcripts() {
        let run = Run::new(transcript.script());
        let (hash, bytes) = (run.trace().hash(), run.trace().bytes().len());
        lines.push_str(&format!("{} {hash} {bytes}\n", transcript.name));
    }
    lines
}

/// How many random worlds are committed.
const WORLDS: u64 = 50;

/// The first random worlds: for each a line with its seed and the hash of its trace, then its script.
/// The journeys play these scripts in Chromium.
pub fn worlds() -> String {
    (0..WORLDS).fold(String::new(), |worlds, seed| {
        let script = swarm::script(seed);
        let hash = Run::new(script.clone()).trace().hash();
        format!("{worlds}seed {seed} {hash}\n{script}")
    })
}

/// A busy run of seven nodes with crashes and losses: some 34 records for each of its acts, one
/// act every 11 ms. 900 acts go beyond several checkpoints, 3,000 make 100,000 records.
pub fn long_run(acts: u32) -> Script {
    let mut text = String::from("dynamo 1\nsetup nodes=7 n=3 r=2 w=2 seed=3 loss=0.02\n");
    text.push_str("when hint-kept key=k3 c9 put noted \"x\"\n");
    for act in 0..acts {
        let (time, key, client) = (act * 11, act % 5, 1 + act % 4);
        let _ = match act % 45 {
            17 => writeln!(text, "at {time}ms crash n{}", 1 + act % 7),
            40 => writeln!(text, "at {time}ms restart n{}", 1 + (act - 23) % 7),
            _ if act % 2 == 0 => writeln!(text, "at {time}ms c{client} put k{key} \"{act}\""),
            _ => writeln!(text, "at {time}ms c{client} get k{key}"),
        };
    }
    let _ = writeln!(text, "until {}ms", acts * 11 + 2_100);
    match text.parse() {
        Ok(script) => script,
        Err(error) => panic!("a long run: {error}"),
    }
}
