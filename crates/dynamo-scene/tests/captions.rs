//! Captions, explanations and the message diagram: display names, quorums and membership changes.

use dynamo_analysis::causality::{Question, explain};
use dynamo_analysis::letters::Letters;
use dynamo_explain::causes;
use dynamo_explain::phrases::Names;
use dynamo_explain::source::Source;
use dynamo_explain::steps::label::record_label;
use dynamo_scene::sequence_diagram::{Context, Events, Scope};
use dynamo_scene::shape::Shape;
use dynamo_sim::{Moment, Run, Script, TraceEvent};

/// Every caption, the explanation of every result, and the text of a message diagram.
fn texts(script: Script) -> Vec<String> {
    let run = Run::new(script);
    let (trace, view) = (run.trace(), run.view_at(Moment::end_of(run.known_until())));
    let (letters, engine) = (Letters::of(&view, view.minted.keys().next()), view.engine);
    let source = Source { trace, lives: &[], engine, letters: &letters, pick: None, because: &[] };
    let names = Names::of_setup(&run.script().setup);
    let mut texts = Vec::new();
    for (id, record) in trace.iter().take(3_000) {
        texts.extend(record_label(trace, &view, id));
        texts.push(source.words(id, names));
        if matches!(record.event, TraceEvent::OperationEnded { .. }) {
            let chain = explain(trace, &Question::Event(id));
            texts.extend(causes::told(&source, &chain, names).into_iter().map(|it| it.text));
        }
    }
    let (key, events) = (view.minted.keys().next(), trace.len().min(3_000));
    let context =
        Context { source: &source, names, view: Some(&view), key, events, flag: &|_| None };
    let diagram = Events::read(&source, Scope::Everything, None, 0..events);
    for item in diagram.page(&context, 0, (500.0, 2_000.0)).picture.items {
        texts.extend(item.title);
        if let Shape::Text { text, .. } = item.shape {
            texts.push(text);
        }
    }
    texts
}

fn assert_says(script: &str, expected: &[&str]) {
    let texts = texts(format!("dynamo 1\n{script}").parse().expect("a valid script"));
    for sentence in expected {
        assert!(texts.iter().any(|it| it == sentence), "{sentence} is not in {texts:#?}");
    }
}

#[test]
fn no_node_id_appears_when_all_nodes_have_display_names() {
    let is_id = |word: &str| word.strip_prefix('n').is_some_and(|it| it.parse::<u16>().is_ok());
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/transcripts");
    for file in std::fs::read_dir(folder).expect("the transcripts") {
        let path = file.expect("a file").path();
        let mut script: Script = std::fs::read_to_string(&path).unwrap().parse().unwrap();
        script.setup.layout.names = (1..=64).map(|it| format!("S{it}")).collect();
        for text in texts(script) {
            assert!(!text.split(|c: char| !c.is_alphanumeric()).any(is_id), "{path:?}: {text}");
        }
    }
}

#[test]
fn keys_and_values_that_look_like_node_ids_are_not_renamed() {
    assert_says(
        "setup nodes=3 names=\"Sx Sy Sz\"\nat 0s rot Sy n1\nat 0s c1 put n1 \"via n2\" via Sx\n\
         at 1s clog Sx from Sy Sz\nuntil 2s\n",
        &[
            "“corrupt Sy n1” was rejected. This command requires engine=log.",
            "Sx stores version A of n1 on disk: “via n2”.",
            "Sz stores version A of n1 on disk.",
            "c1 writes A “via n2” to n1.",
            "put n1 = \"via n2\" with A, c1 to Sx",
            "The links connecting Sx with Sy and Sz queue messages until they are healed.",
        ],
    );
}

#[test]
fn a_join_beyond_the_limit_states_the_limit() {
    assert_says(
        "at 0s join n65\nat 0s crash n64\nuntil 1s\n",
        &[
            "“join n65” was rejected. A cluster can have at most 64 nodes, with IDs up to n64.",
            "“crash n64” was rejected. There is no n64 in this cluster.",
        ],
    );
}

#[test]
fn a_successful_write_states_its_own_quorum() {
    assert_says(
        "setup nodes=3\nat 0s c1 put cart milk w=3\nat 0s c2 put list tea w=1\n\
         at 1s c1 delete cart\nuntil 2s\n",
        &[
            "c1: Put succeeded: 3 replicas acknowledged it (W = 3).",
            "c2: Put succeeded: 1 replica acknowledged it (W = 1).",
            "c1: Delete succeeded: 2 replicas acknowledged the tombstone (W = 2).",
        ],
    );
}

#[test]
fn a_change_of_n_is_reported_node_by_node() {
    assert_says(
        "setup nodes=4\nat 0s replicas 4 via n2\nuntil 20s\n",
        &[
            "An administrator requests the change to N = 4 through n2.",
            "n1 now uses N = 4.",
            "n4 now uses N = 4.",
        ],
    );
}

#[test]
fn a_range_transfer_is_not_called_a_hinted_handoff() {
    let script = "dynamo 1\nsetup nodes=4\nat 0s c1 put cart milk\nat 1s replicas 4\nuntil 20s\n";
    let texts = texts(script.parse().expect("a valid script"));
    assert!(texts.iter().any(|it| it.starts_with("Rebalancing:")));
    assert!(!texts.iter().any(|it| it.to_lowercase().contains("hint")));
}
