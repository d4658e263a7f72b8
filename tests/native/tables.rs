//! The reference pages agree with the code: the tests, checks and files that they cite exist, their
//! example faults work, and no keyword or check is undocumented.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use dynamo_sim::trace::Ended;
use dynamo_sim::{Run, Time, TraceEvent};

/// The tests of each invariant, pitfall, check and fault.
const INDEX: &str = "tests/README.md";

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn read(page: impl AsRef<Path>) -> String {
    let path = root().join(page);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// All files below a directory that have this extension.
fn files(directory: &Path, extension: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for path in fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() && !path.ends_with("target") {
            found.extend(files(&path, extension));
        } else if path.extension().is_some_and(|it| it == extension) {
            found.push(path);
        }
    }
    found
}

/// The names of all Rust functions, including tests.
fn functions() -> BTreeSet<String> {
    let sources = ["crates", "tests/native"].map(|it| files(&root().join(it), "rs"));
    let texts: Vec<String> = sources.iter().flatten().map(read).collect();
    let name = |rest: &str| rest.split(['(', '<']).next().unwrap_or_default().trim().to_owned();
    texts.iter().flat_map(|text| text.split("fn ").skip(1).map(name)).collect()
}

/// The cells of the table rows whose first cell is an ID with this prefix, such as `P12`.
fn rows<'a>(text: &'a str, prefix: &str) -> Vec<Vec<&'a str>> {
    let is_id = |cell: &str| {
        cell.strip_prefix(prefix)
            .is_some_and(|rest| prefix == "*" || rest.chars().take(2).any(|it| it.is_ascii_digit()))
    };
    let lines = text.lines().filter(|line| line.starts_with('|'));
    let rows = lines.map(|line| line.trim_matches('|').split('|').map(str::trim).collect());
    let rows: Vec<_> = rows.filter(|row: &Vec<&str>| is_id(row[0])).collect();
    assert!(!rows.is_empty(), "no row starts with {prefix}");
    rows
}

/// The spans of text that `mark` encloses.
fn spans(text: &str, mark: char) -> Vec<&str> {
    text.split(mark).skip(1).step_by(2).collect()
}

#[test]
fn invariants_pitfalls_checks_and_faults_cite_tests_that_exist() {
    let functions = functions();
    let exists = |name: &str| {
        root().join(name).is_file()
            || root().join(format!("tests/transcripts/{name}.txt")).is_file()
            || functions.iter().any(|function| function.starts_with(name))
    };
    let index = read(INDEX);
    for row in ["INV-", "P", "*", "F"].into_iter().flat_map(|prefix| rows(&index, prefix)) {
        let (id, cited) = (row[0], row[row.len() - 1]);
        let (tests, checks) = (spans(cited, '`'), spans(cited, '*'));
        assert!(!tests.is_empty() || !checks.is_empty(), "{id} cites no test or check");
        for name in tests {
            assert!(exists(name), "{id}: there is no {name}");
        }
        for check in checks {
            assert!(dynamo_check::NAMES.contains(&check), "{id}: there is no check {check}");
        }
    }
}

#[test]
fn every_pitfall_has_a_test_with_its_number() {
    let (functions, text) = (functions(), read(INDEX));
    for id in rows(&text, "P").iter().flat_map(|row| row[0].split(", ")) {
        let id = id.to_lowercase();
        let has_id = |name: &String| name.starts_with('p') && name.split('_').any(|it| it == id);
        assert!(functions.iter().any(has_id), "no test name contains {id}");
    }
}

/// Message arrivals and client results in a run of a small workload plus these script lines.
fn observed(setup: &str, lines: &[&str]) -> Vec<(Time, Option<Ended>)> {
    let workload = "at 0s workload clients=3 rate=50 reads=0.5 keys=5 length=3s";
    let script = format!("dynamo 1\n{setup}\n{workload}\n{}\nuntil 3s\n", lines.join("\n"));
    let run = Run::new(script.parse().unwrap_or_else(|error| panic!("{error}\n{script}")));
    let events = run.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::MessageArrived { .. } => Some((record.moment.time, None)),
        TraceEvent::OperationEnded { ended, .. } => Some((record.moment.time, Some(ended.clone()))),
        TraceEvent::CommandRefused { why, .. } => panic!("{why}\n{script}"),
        _ => None,
    });
    events.collect()
}

/// The description and the example of each fault in the manual.
fn documented_faults(manual: &str) -> Vec<(&str, &str)> {
    let (_, table) = manual.split_once("| Fault | Example |\n|---|---|\n").unwrap();
    let rows = table.lines().take_while(|line| line.starts_with('|'));
    rows.map(|row| row.trim_matches(['|', ' ']).split_once(" | ").unwrap()).collect()
}

#[test]
fn the_example_of_every_fault_is_accepted_and_changes_the_run() {
    let text = read("docs/checks.md");
    for (fault, example) in documented_faults(&text) {
        let (setup, lines): (Vec<_>, Vec<_>) =
            spans(example, '`').into_iter().partition(|line| line.starts_with("setup"));
        let setup = setup.concat();
        assert!(observed(&setup, &lines) != observed(&setup, &[]), "{fault} has no effect");
    }
}

#[test]
fn every_check_and_fault_is_documented_and_in_the_index() {
    let (manual, index) = (read("docs/checks.md"), read(INDEX));
    for text in [&manual, &index] {
        let checks: BTreeSet<&str> =
            rows(text, "*").iter().map(|row| row[0].trim_matches('*')).collect();
        assert_eq!(checks, BTreeSet::from(dynamo_check::NAMES));
    }
    let documented: Vec<&str> =
        documented_faults(&manual).iter().map(|(description, _)| *description).collect();
    let indexed: Vec<&str> = rows(&index, "F").iter().map(|row| row[1]).collect();
    assert_eq!(documented, indexed);
}

#[test]
fn every_script_keyword_is_documented() {
    let text = read("docs/formats.md");
    let commands = dynamo_sim::script::COMMANDS.iter().map(|command| command.name);
    let fields = dynamo_sim::script::FIELDS.iter().map(|field| field.name);
    let kinds = dynamo_core::message::MessageKind::ALL.map(|kind| kind.name());
    for word in commands.chain(fields).chain(kinds).chain(dynamo_core::Fact::NAMES) {
        let is_explained = [' ', '`'].iter().any(|end| text.contains(&format!("`{word}{end}")));
        assert!(is_explained, "{word} is missing");
    }
}

/// The anchors that GitHub generates for the headings of a page.
fn anchors(text: &str) -> Vec<String> {
    let anchor = |line: &str| {
        let title = line.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        title.replace(|it: char| !it.is_alphanumeric() && it != '-' && it != '_', "")
    };
    text.lines().filter(|line| line.starts_with('#')).map(anchor).collect()
}

fn manual() -> Vec<PathBuf> {
    let top = ["README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "CHANGELOG.md"];
    [files(&root().join("docs"), "md"), top.map(|page| root().join(page)).into()].concat()
}

#[test]
fn every_page_is_in_the_table_of_contents() {
    let summary = read("docs/SUMMARY.md");
    for page in files(&root().join("docs"), "md") {
        let name = page.file_name().unwrap().to_string_lossy();
        assert!(name == "SUMMARY.md" || summary.contains(&format!("({name})")), "{name}");
    }
}

#[test]
fn links_anchors_and_source_paths_in_the_docs_resolve() {
    let others = ["SECURITY.md", INDEX, "examples/cluster/README.md", "examples/redb/README.md"];
    for page in manual().into_iter().chain(others.map(|page| root().join(page))) {
        let (text, name) = (read(&page), page.display());
        let links = text.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        for link in links.filter(|link| !link.contains("://")) {
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = if file.is_empty() { page.clone() } else { page.with_file_name(file) };
            assert!(target.exists(), "{name}: there is no {file}");
            let is_found = anchor.is_empty() || anchors(&read(target)).contains(&anchor.into());
            assert!(is_found, "{name}: there is no heading for {link}");
        }
        let is_rooted = |it: &&str| ["crates/", "web/", "tests/"].iter().any(|d| it.starts_with(d));
        for file in spans(&text, '`').into_iter().filter(is_rooted).filter(|it| it.ends_with(".rs"))
        {
            assert!(root().join(file).is_file(), "{name}: there is no {file}");
        }
    }
}
