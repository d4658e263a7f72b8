//! A custom lesson in a URL: `md=1.<Markdown, deflated, base64url>`.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use dynamo_sim::link::{BadLink, MAX_CHARACTERS};
use dynamo_words as say;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;

/// The value of `md`, or a message that the lesson is too long.
pub(super) fn encode(text: &str) -> Result<String, String> {
    let packed = format!("1.{}", URL_SAFE_NO_PAD.encode(compress_to_vec(text.as_bytes(), 10)));
    match packed.len() {
        ..=MAX_CHARACTERS => Ok(packed),
        length => Err(say::author::too_long(length, MAX_CHARACTERS)),
    }
}

pub(super) fn decode(value: &str) -> Result<String, BadLink> {
    if value.len() > MAX_CHARACTERS {
        return Err(BadLink::TooLong(value.len()));
    }
    let text = || {
        let deflated = URL_SAFE_NO_PAD.decode(value.strip_prefix("1.")?).ok()?;
        let bytes = decompress_to_vec_with_limit(&deflated, dynamo_lessons::MAX_BYTES).ok()?;
        String::from_utf8(bytes).ok()
    };
    text().ok_or(BadLink::Damaged)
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
