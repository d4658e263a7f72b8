//! Released scripts and transcripts are read and played as they were.

use dynamo_check::expectations::unmet;
use dynamo_check::findings;
use dynamo_sim::history::Saved;
use dynamo_sim::{Run, Script};
use dynamo_testkit::released::samples;

use super::script;

/// `commands.rs` and `settings.rs` spell out what the scripts of 0.1.0 mean.
#[test]
fn every_release_means_the_same_by_the_first_commands_and_settings() {
    for path in ["runs/every-command.txt", "runs/every-field.txt"] {
        for sample in samples(path) {
            assert_eq!(sample.parse::<Script>(), script(&format!("0.1.0/{path}")));
        }
    }
}

/// The printed scripts use the keywords whose meaning the other samples fix.
#[test]
fn scripts_mean_what_they_were_printed_as() {
    for ending in ["-as-written.txt", "-as-printed.txt"] {
        for printed in samples(&format!("runs/*{ending}")) {
            assert_eq!(script(&printed.path.replace(ending, ".txt")), printed.parse());
        }
    }
}

#[test]
fn scripts_keep_their_traces() {
    for hashes in samples("trace-hashes.txt") {
        for (name, hash) in hashes.rows() {
            let run = Run::new(hashes.related(&format!("runs/{name}.txt")).parse());
            assert_eq!(run.trace().hash().to_string(), hash, "{name}");
        }
    }
}

/// Links and saved files contain the scripts that the examples had then.
#[test]
fn the_scripts_of_the_examples_still_meet_their_expectations() {
    for sample in samples("examples/*.txt") {
        let run = Run::new(sample.parse());
        let found = findings(&run);
        assert!(!run.script().expect.is_empty());
        let unmet = unmet(run.script(), &found);
        assert!(unmet.is_empty(), "{}", unmet[0]);
    }
}

#[test]
fn a_transcript_opens_as_its_script() {
    for transcript in samples("transcripts/*.txt") {
        let (text, _) = transcript.text.split_once("----").expect("a separator");
        let script: Script = transcript.parse();
        assert_eq!(script.to_string(), text);
        assert_eq!(transcript.parse::<Saved>(), Saved::from(script));
    }
}
