//! Scripts and links written by commit 43bc9ec.

use dynamo_check::{findings, unmet};
use dynamo_lab::tune::{Input, Inputs};
use dynamo_sim::{Run, Script};

fn sample(name: &str) -> String {
    super::sample_of("43bc9ec", name)
}

#[test]
fn tune_links_keep_their_requirements_and_measurements() {
    let links = sample("tune-links.txt");
    assert_eq!(links.lines().count(), 4);
    for link in links.lines() {
        let inputs = Inputs::from_fragment(link).expect("a tune link").expect(link);
        for (name, text) in link.split('&').filter_map(|part| part.split_once('=')) {
            let (input, ..) = Input::ALL.iter().find(|it| it.1 == name).expect(name);
            assert_eq!(inputs.text(*input), text, "{link}");
        }
    }
}

/// The other examples have the scripts of c7d3a3f.
#[test]
fn the_scripts_of_the_new_examples_still_meet_their_expectations() {
    for name in ["merkle-repair", "sloppy-against-strict"] {
        let script: Script = sample(&format!("examples/{name}.txt")).parse().expect(name);
        let run = Run::new(script);
        let found = findings(&run);
        assert!(!run.script().expect.is_empty(), "{name}");
        let unmet = unmet(run.script(), &found);
        assert!(unmet.is_empty(), "{name}: {}", unmet[0]);
    }
}
