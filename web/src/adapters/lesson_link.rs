//! A custom lesson in a URL: `md=1.<Markdown, deflated, base64url>`.

use dynamo_sim::link::{BadLink, MAX_CHARACTERS, pack, unpack};
use dynamo_words as say;

/// The value of `md`, or a message that the lesson is too long.
pub(super) fn encode(text: &str) -> Result<String, String> {
    let packed = format!("1.{}", pack(text));
    match packed.len() {
        ..=MAX_CHARACTERS => Ok(packed),
        length => Err(say::author::too_long(length, MAX_CHARACTERS)),
    }
}

pub(super) fn decode(value: &str) -> Result<String, BadLink> {
    if value.len() > MAX_CHARACTERS {
        return Err(BadLink::TooLong(value.len()));
    }
    let packed = value.strip_prefix("1.").ok_or(BadLink::Damaged)?;
    // `TooLarge` would describe a script, and the page never links to an oversized lesson.
    unpack(packed, dynamo_lessons::MAX_BYTES).or(Err(BadLink::Damaged))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lesson_fits_in_a_link_and_a_truncated_link_is_rejected() {
        for entry in dynamo_lessons::syllabus().iter().flat_map(|it| &it.lessons) {
            let text = dynamo_lessons::source(&entry.name).unwrap();
            let link = encode(text).unwrap();
            assert_eq!(decode(&link).unwrap(), text);
            assert_eq!(decode(&link[..link.len() - 8]), Err(BadLink::Damaged));
        }
        assert!(decode(&encode(&"a".repeat(1_000_000)).unwrap()).is_err());
    }
}
