//! The programs of a released manual still compile and run. If one fails, restore the name or the
//! behaviour that it needs: the programs are never edited.

use std::process::Command;

#[path = "../../released/b9b7628e/rust/doc_examples.rs"]
mod doc_examples;
#[path = "../../released/b9b7628e/rust/crates/dynamo-core/examples/hinted_handoff.rs"]
mod hinted_handoff;
#[path = "../../released/b9b7628e/rust/names.rs"]
mod names;
#[path = "../../released/39655e11/rust/names.rs"]
mod public_api;

/// What a program prints. It must succeed.
fn run(program: &mut Command) -> String {
    let output = program.output().expect("it starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("text")
}

/// It also runs the first Rust block of `docs/rust.md`, and finds the second in the redb example.
#[test]
fn the_outside_program_counts_its_visits() {
    let output = run(&mut Command::new(env!("CARGO_BIN_EXE_released-outside")));
    assert!(output.starts_with("10 visits"), "{output}");
}

#[test]
fn the_cart_keeps_its_items_between_runs() {
    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("cart.redb");
    let add = |item| run(Command::new(env!("CARGO_BIN_EXE_released-cart")).arg(&file).arg(item));
    assert_eq!(add("milk"), "milk\n");
    assert_eq!(add("eggs"), "eggs\nmilk\n");
}

#[test]
fn the_cluster_merges_its_siblings() {
    let output = run(&mut Command::new(env!("CARGO_BIN_EXE_released-cluster")));
    assert!(output.ends_with("cart: [\"bread, eggs, milk, tea\"]\n"), "{output}");
}
