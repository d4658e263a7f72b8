//! A practice set in a URL: `#practice=clocks:2,quorum:1`, with `&seed=7` for fixed problems.

use dynamo_core::wire;
use dynamo_lessons::practice::PracticeSet;
use percent_encoding::percent_decode_str;

use crate::course::study::Study;
use crate::course::task::Practice;
use crate::document::route::part;

/// New problems, which are replaced by the student's own once a host says who that is.
pub fn fresh(set: PracticeSet, seed: u32, salt: u32) -> Study {
    Study::of_practice(Practice::new(set, seed, Some(salt)))
}

/// The seed of the student with this ID.
pub fn seed_of(student: &str, salt: u32) -> u32 {
    (wire::hash(&(student, salt)).0 % 1_000_000_000) as u32
}

/// The URL fragment that gives each student other problems than these.
pub fn assignment(practice: &Practice) -> String {
    format!("practice={}&salt={}", practice.set, assignment_salt(practice))
}

/// The salt of an assignment's URL fragment, which students hand in as the number of the
/// assignment.
pub fn assignment_salt(practice: &Practice) -> u32 {
    seed_of("", practice.seed) % 10_000
}

/// The set that a hash asks for.
pub(super) fn decode(hash: &str, new_seed: fn() -> u32) -> Result<Study, String> {
    let value = |name: &str| part(hash, name).map(|it| percent_decode_str(it).decode_utf8_lossy());
    let number = |name: &str| {
        let expected = |_| format!("expected a {name} from 0 to {}", u32::MAX);
        value(name).map(|it| it.trim().parse::<u32>().map_err(expected)).transpose()
    };
    let set = value("practice").unwrap_or_default().parse()?;
    Ok(match number("seed")? {
        Some(seed) => Study::of_practice(Practice::new(set, seed, None)),
        None => fresh(set, new_seed(), number("salt")?.unwrap_or(0)),
    })
}
