//! Library errors work with `?` and `Box<dyn Error>`, and say what is wrong.

use std::error::Error;

use dynamo_core::quorum::Quorum;
use dynamo_core::storage::Broken;
use dynamo_core::{ContextToken, Key, Ring, Slot, Store, Strategy};
use dynamo_scene::stage::NoCut;
use dynamo_sim::ParseError;
use dynamo_sim::history::link::Link;
use dynamo_sim::history::{BranchError, link};

fn message(error: impl Error + 'static) -> String {
    Box::<dyn Error>::from(error).to_string()
}

#[test]
fn errors_have_messages() {
    let key = Key::new("cart").unwrap();
    let messages = [
        (message(ContextToken::from_bytes(vec![1; 20]).open(&key).unwrap_err()), "corrupted"),
        (message(Quorum::new(3, 4, 2).unwrap_err()), "r is 4, expected a number from 1 to 3"),
        (message(Ring::new(&[], Strategy::EqualShares { partitions: 8 }).unwrap_err()), "no node"),
        (message(Key::new("k".repeat(300)).unwrap_err()), "300 bytes, at most 256"),
        (message(Broken(Slot { store: Store::Main, key })), "cart"),
        (message(Link::read("run=7.x").unwrap().unwrap_err()), "\"7\""),
        (message(link::TooLong { characters: 9_001 }), "9001"),
        (message(BranchError::TooMany), "64"),
        (message(NoCut::Everybody), "leave at least one"),
    ];
    for (message, expected) in messages {
        assert!(message.contains(expected), "{message}");
    }
}

#[test]
fn a_link_to_an_invalid_script_has_the_parse_error_as_its_source() {
    let fragment = format!("run=1.{}", link::pack("dynamo 1\nat 0s crsh n3\n"));
    let error = Link::read(&fragment).unwrap().unwrap_err();
    assert_eq!(error.source().and_then(|it| it.downcast_ref::<ParseError>()).unwrap().line, 2);
}
