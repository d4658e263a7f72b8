//! A process is killed (SIGKILL on Unix) while it writes, and the next one opens its file.

use std::collections::BTreeSet;
use std::io::{BufRead, BufReader, Read};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, thread};

use dynamo_core::{ContextToken, Key};
use dynamo_redb::Server;
use fastrand::Rng;
use redb::Database;

use crate::{TempFile, for_seeds, test_name};

/// Set in the child process, which runs the same test as the writer.
const WRITER_FILE: &str = "DYNAMO_WRITER_FILE";

#[test]
fn no_acknowledged_write_is_lost_and_no_dot_is_issued_twice() {
    if let Some(file) = env::var_os(WRITER_FILE) {
        write_forever(file.as_ref());
    }
    for_seeds(2, |mut rng| {
        let file = TempFile::new("kill");
        let log: String = (0..8).map(|_| run_and_kill(&mut rng, &file.0)).collect();
        let mut server = Server::start(Database::open(&file.0).unwrap()).unwrap();
        let mut dots = BTreeSet::new();
        for line in log.lines() {
            let ["stored", key, value, dot] = line.splitn(4, ' ').collect::<Vec<_>>()[..] else {
                panic!("the writer failed:\n{log}");
            };
            assert!(dots.insert(dot), "issued twice: {line}");
            let (values, _) = server.get(&Key::new(key).unwrap()).unwrap();
            assert!(values.iter().any(|it| it == value), "lost: {line}");
        }
    });
}

/// Puts without a context: no value replaces another, and each reply holds exactly the new dot.
fn write_forever(file: &Path) -> ! {
    let mut rng = Rng::with_seed(env::var("DYNAMO_SEED").unwrap().parse().unwrap());
    let mut server = Server::start(Database::create(file).unwrap()).unwrap();
    loop {
        let key = Key::new(rng.lowercase().to_string()).unwrap();
        let value = rng.u64(..).to_string();
        let dot = server.put(&key, &value, ContextToken::none()).unwrap().open(&key).unwrap();
        // A single write, so that the kill cannot cut the line.
        let line = format!("stored {key} {value} {dot:?}\n");
        eprint!("{line}");
    }
}

/// Returns what the writer printed. The seed fixes its writes, but not the exact instant of the kill.
fn run_and_kill(rng: &mut Rng, file: &Path) -> String {
    let mut writer = Command::new(env::current_exe().unwrap())
        .args(["--exact", &test_name(), "--nocapture"])
        .env(WRITER_FILE, file)
        .env("DYNAMO_SEED", rng.u64(..).to_string())
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut output = BufReader::new(writer.stderr.take().unwrap());
    let mut log = String::new();
    for _ in 0..rng.u8(1..20) {
        output.read_line(&mut log).unwrap();
    }
    // Spreads the kills over the phases of a commit.
    thread::sleep(Duration::from_micros(rng.u64(..3000)));
    writer.kill().unwrap();
    writer.wait().unwrap();
    output.read_to_string(&mut log).unwrap();
    assert!(!log.is_empty(), "the writer did not run");
    log
}
