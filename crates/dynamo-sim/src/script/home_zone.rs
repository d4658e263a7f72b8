//! A `join` without `zone=` puts its node into the zone `home`. In a cluster with other zones that
//! adds a zone, which takes a replica from the others, so it is a misreading.
//!
//! `join n7 zone=home` is the same command, and is correct. [`Setup::omits_home_zone`] records whether
//! a text left the zone out. All such joins are then printed without it, as stored files have them.

use dynamo_core::collections::Set;
use dynamo_core::{Change, Zone};

use super::words::Words;
use super::{Command, ParseError, Script, Setup, read_branch_line};
use crate::english;

/// A printed command with `zone=home`, if it would be a misreading without it.
pub(super) fn spell_out(printed: String, command: &Command, setup: &Setup) -> String {
    if setup.omits_home_zone || !adds_home_zone(command, setup) {
        return printed;
    }
    // Fields come before `via NODE`.
    let mut words: Vec<&str> = printed.split(' ').collect();
    let has_via = matches!(command, Command::Membership { via: Some(_), .. });
    words.insert(words.len() - if has_via { 2 } else { 0 }, "zone=home");
    words.join(" ")
}

/// Whether a command joins a node to `home`, although the setup has only other zones.
fn adds_home_zone(command: &Command, setup: &Setup) -> bool {
    let Command::Membership { change: Change::Join(member), .. } = command else { return false };
    member.zone == Zone::default()
        && !setup.zones.is_empty()
        && setup.zones.values().all(|zone| *zone != member.zone)
}

/// Whether a line of text, which was read as this command, adds `home` without naming that zone.
pub(super) fn is_omitted(source: &str, command: &Command, setup: &Setup) -> bool {
    adds_home_zone(command, setup) && !names_zone(source)
}

/// Sets [`Setup::omits_home_zone`] if a line of the script's branches leaves the zone out.
pub(crate) fn read_branches(script: &mut Script, sources: &[&str]) {
    let setup = &script.setup;
    let omits_zone = |source: &&str| {
        let lines = read_branch_line(setup, 1, source).unwrap_or_default();
        lines.iter().any(|line| is_omitted(source, &line.command, setup))
    };
    script.setup.omits_home_zone |= !setup.zones.is_empty() && sources.iter().any(omits_zone);
}

/// Rejects a single typed line that leaves the zone out.
pub(super) fn check(source: &str, commands: &[Command], setup: &Setup) -> Result<(), ParseError> {
    if !commands.iter().any(|command| is_omitted(source, command, setup)) {
        return Ok(());
    }
    Err(ParseError {
        line: 1,
        column: 1,
        found: source.trim().into(),
        expected: remedy(setup),
        meant: None,
        example: None,
    })
}

/// Whether a line of text has the field `zone=`.
fn names_zone(source: &str) -> bool {
    let Ok(mut words) = Words::read(1, source) else { return false };
    std::iter::from_fn(|| words.next()).any(|word| word.is_field() && word.name() == "zone")
}

/// What to write instead of a `join` without `zone=`.
pub(super) fn remedy(setup: &Setup) -> String {
    let zones: Set<&Zone> = setup.zones.values().collect();
    let fields: Vec<String> = zones.iter().map(|zone| format!("`zone={zone}`")).collect();
    format!(
        "{} after the node (without `zone=`, it joins a new zone, `home`)",
        english::alternatives(&fields)
    )
}
