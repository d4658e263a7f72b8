//! Every committed transcript is what its script does today.
//! `UPDATE_EXPECT=1 cargo test` rewrites them; the difference is for the author to read.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_check::expectations::unmet;
use dynamo_check::findings;
use dynamo_core::Fact;
use dynamo_sim::{Run, TraceEvent};
use dynamo_tests::transcripts;
use expect_test::expect_file;

#[test]
fn every_transcript_is_what_its_script_does_today() {
    for transcript in transcripts() {
        expect_file![&transcript.path].assert_eq(&transcript.rewritten());
    }
}

#[test]
fn every_example_without_a_workload_has_a_transcript() {
    let transcripts = transcripts();
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../crates/dynamo-session/src/tour/examples");
    for file in std::fs::read_dir(folder).expect("the examples") {
        let script = std::fs::read_to_string(file.expect("a file").path()).expect("a script");
        let has_transcript = transcripts.iter().any(|it| it.text.starts_with(&script));
        assert!(has_transcript || script.contains(" workload "), "no transcript of:\n{script}");
    }
}

#[test]
fn every_expectation_of_every_transcript_is_met() {
    for transcript in transcripts() {
        let script = transcript.script();
        assert!(!script.expect.is_empty(), "{} expects nothing", transcript.name);
        let run = Run::new(script);
        let found = findings(&run);
        let unmet = unmet(run.script(), &found);
        assert!(unmet.is_empty(), "{}: {}", transcript.name, unmet[0]);
    }
}

#[test]
fn every_kind_of_fact_occurs_in_some_transcript_with_the_fields_that_a_script_may_name() {
    let mut seen: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for transcript in transcripts() {
        for (_, record) in Run::new(transcript.script()).trace().iter() {
            if let TraceEvent::Noted { fact, .. } | TraceEvent::ClientNoted { fact, .. } =
                &record.event
            {
                let fields = fact.fields().into_iter().map(|(name, _)| name);
                seen.entry(fact.name()).or_default().extend(fields);
            }
        }
    }
    for fact in Fact::NAMES {
        let named = Fact::field_names(fact).iter().copied().collect();
        assert_eq!(seen.remove(fact), Some(named), "{fact}");
    }
}
