//! The fields of a workload as the texts that a script has for them.

use dynamo_sim::Command;
use dynamo_sim::script::{Workload, half_width};

/// The text of a field.
pub(super) fn text(workload: Workload, name: &str) -> String {
    // A workload without deletes does not print them. The first match wins.
    let line = workload.to_string() + " deletes=0";
    let mut fields = line.split(' ').filter_map(|field| field.split_once('='));
    fields.find(|(other, _)| *other == name).map(|(_, text)| text.into()).unwrap_or_default()
}

/// A workload with another text in one field, or else what that field expects.
pub(super) fn with_text(workload: Workload, name: &str, text: &str) -> Result<Workload, String> {
    let line = workload.to_string();
    let is_other = |word: &&str| word.split_once('=').is_none_or(|(other, _)| other != name);
    let others: Vec<&str> = line.split(' ').filter(is_other).collect();
    // Quotes keep a text with spaces in its own field.
    let text = half_width(text).replace(['"', '\\'], "");
    match format!("{} {name}=\"{}\"", others.join(" "), text.trim()).parse() {
        Ok(Command::Workload(changed)) => Ok(changed),
        Ok(_) => Err("Expected one value.".into()),
        Err(wrong) => Err(format!("Expected {}.", wrong.expected)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_changes_only_its_own_field_or_is_told_what_to_be() {
        let usual = Workload::default();
        let changed =
            |name, typed| with_text(usual, name, typed).map(|workload| text(workload, name));
        assert_eq!(with_text(usual, "rate", " ３０ "), Ok(Workload { rate: 30, ..usual }));
        assert_eq!(changed("deletes", "10%"), Ok("0.1".into()));
        assert_eq!(changed("length", "unlimited"), Ok("unlimited".into()));
        let too_long = "Expected a length of at most 3600s, or unlimited.";
        assert_eq!(changed("length", "7200s"), Err(too_long.into()));
        for (name, typed) in
            [("rate", "2 keys=3"), ("rate", "2\" keys=\"3"), ("clients", "65"), ("skew", "")]
        {
            assert!(changed(name, typed).is_err(), "{name}: {typed}");
        }
    }
}
