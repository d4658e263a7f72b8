//! The values that a sweep varies, as far as they change what the words of a script stand for:
//! `quorum` and `all` depend on N, the mode and the zones, and `crash all` and `isolate` on the nodes.

use super::levels;
use super::setting_spec::FIELDS;
use super::setup::Setup;
use super::token::Token;

/// Names of settings with their values.
pub(crate) type Varied = [(String, String)];

const CONTEXT: [&str; 4] = ["nodes", "n", "mode", "zones"];

/// Puts the varied values into a setup, and counts its levels again. `quorums` are its fields R and
/// W as they were written.
pub(super) fn apply(varied: &Varied, setup: &mut Setup, quorums: &[Token]) {
    let context = varied.iter().filter(|(name, _)| CONTEXT.contains(&name.as_str()));
    let context = context.map(|(name, value)| (name.as_str(), value.as_str()));
    let levels = quorums.iter().filter_map(|token| Some((token.name(), levels::relative(token)?)));
    for (name, value) in context.chain(levels) {
        if let Some(field) = FIELDS.iter().find(|field| field.name == name) {
            // The sweep enters every value once more, and reports the invalid ones.
            let _ = field.enter(setup, value);
        }
    }
}
