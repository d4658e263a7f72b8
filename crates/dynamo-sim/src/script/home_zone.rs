//! A `join` without `zone=` puts its node into the zone `home`. In a cluster with other zones that
//! adds a zone, which takes a replica from the others, so it is a [misreading](super::misreading).
//!
//! `join n7 zone=home` is the same command, and is correct. [`Setup::omits_home_zone`] records which
//! of the two a text had, so that each is printed as it was written.

use dynamo_core::collections::Set;
use dynamo_core::{Change, Zone};

use super::words::Words;
use super::{Command, Line, Script, Setup, read_branch_line};
use crate::english;

/// A printed command with `zone=home`, if it would be a misreading without it.
pub(super) fn spell_out(printed: String, command: &Command, setup: &Setup) -> String {
    if setup.omits_home_zone || !is_joined_by(command, setup) {
        return printed;
    }
    // Fields come before `via NODE`.
    let mut words: Vec<&str> = printed.split(' ').collect();
    let has_via = matches!(command, Command::Membership { via: Some(_), .. });
    words.insert(words.len() - if has_via { 2 } else { 0 }, "zone=home");
    words.join(" ")
}

/// Whether a command joins a node to `home`, although the setup has only other zones.
fn is_joined_by(command: &Command, setup: &Setup) -> bool {
    let Command::Membership { change: Change::Join(member), .. } = command else { return false };
    member.zone == Zone::default()
        && !setup.zones.is_empty()
        && setup.zones.values().all(|zone| *zone != member.zone)
}

/// Whether one of these lines joins a node to `home`, although the setup has only other zones.
pub(super) fn is_joined_in(lines: &[Line], setup: &Setup) -> bool {
    lines.iter().any(|line| is_joined_by(&line.command, setup))
}

/// Sets [`Setup::omits_home_zone`] from the text of a script's branches, unless the script itself
/// has the first join to `home`.
pub(crate) fn read_branches(script: &mut Script, sources: &[&str]) {
    let setup = &script.setup;
    if setup.zones.is_empty() || is_joined_in(&script.lines, setup) {
        return;
    }
    let joins_home = |source: &&&str| {
        read_branch_line(setup, 1, source).is_ok_and(|lines| is_joined_in(&lines, setup))
    };
    let first_join = sources.iter().find(joins_home);
    script.setup.omits_home_zone = first_join.is_some_and(|source| !names_zone(source));
}

/// Whether a line of text has the field `zone=`.
pub(super) fn names_zone(source: &str) -> bool {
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
