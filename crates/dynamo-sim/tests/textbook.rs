//! `setup textbook` and the settings that override it. `tests/released` fixes what it means.

use dynamo_core::{NodeId, Strategy};
use dynamo_sim::script::{SETTINGS, unused_settings};
use dynamo_sim::{Script, Setup};

/// The textbook setup with these fields. Asserts that neither the position of `textbook` nor
/// printing changes the script.
fn with(fields: &str) -> Script {
    let script: Script = format!("setup textbook {fields}").parse().expect(fields);
    assert_eq!(format!("Setup {fields} TextBook").parse().as_ref(), Ok(&script));
    let printed = script.to_string();
    assert!(!printed.contains("textbook"));
    assert_eq!(printed.parse().as_ref(), Ok(&script));
    script
}

#[test]
fn a_setting_overrides_only_itself() {
    // These depend on the strategy and on zones.
    for spec in SETTINGS
        .iter()
        .filter(|spec| !["partitions", "client-zones", "zone-delays"].contains(&spec.name))
    {
        let Some(field) = &spec.field else { continue };
        let mut expected = Setup::textbook();
        field.enter(&mut expected, spec.example).unwrap();
        assert_eq!(with(&format!("{}=\"{}\"", spec.name, spec.example)).setup, expected);
    }
}

#[test]
fn an_override_of_the_ring_takes_effect_without_a_warning() {
    for (fields, strategy, is_even) in [
        ("nodes=2", Strategy::RandomRanges { tokens: 1 }, true),
        ("tokens=8", Strategy::RandomRanges { tokens: 8 }, true),
        ("positions=hashed", Strategy::RandomRanges { tokens: 1 }, false),
        ("nodes=2 positions=\"A: 1 50, B: 9\"", Strategy::RandomRanges { tokens: 2 }, false),
        ("strategy=2", Strategy::RandomOwners { tokens: 1, partitions: 64 }, true),
        ("tokens=4 partitions=16", Strategy::RandomOwners { tokens: 4, partitions: 16 }, true),
        ("strategy=3", Strategy::EqualShares { partitions: 64 }, false),
        ("strategy=3 positions=hashed", Strategy::EqualShares { partitions: 64 }, false),
        ("partitions=16", Strategy::EqualShares { partitions: 16 }, false),
    ] {
        let script = with(fields);
        assert_eq!((script.setup.placement(), script.setup.layout.even), (strategy, is_even));
        assert!(unused_settings(&script, &[]).is_empty(), "{fields}");
    }
}

#[test]
fn a_weight_adds_ranges() {
    let ring = with("weights=\"n1: 3\"").setup.ring();
    let owners = ring.partitions().map(|(range, _)| ring.preference_of(range, 1).primaries()[0]);
    assert_eq!(owners.filter(|owner| *owner == NodeId(1)).count(), 3);
}
