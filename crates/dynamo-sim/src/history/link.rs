//! A run as the end of an address: `run=1.<text, deflated, base64url>&t=2.0004s&key=basket`.
//!
//! A link can also have a bookmark and a fingerprint of what the run did, so that a later version can
//! say since when it plays the run differently.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use dynamo_core::Key;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;

use super::bookmark::{Bookmark, PickName};
use super::recorded::Recorded;
use crate::script::{Command, Line, MAX_TEXT_BYTES, ParseError, Script, moment, node};

/// The longest link that is written or read, in characters behind the `#`.
pub const MAX_CHARACTERS: usize = 8_000;
/// The version of the coding.
const VERSION: &str = "1";
/// The strongest compression: texts are short.
const LEVEL: u8 = 10;

/// A run to be shared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    /// The run.
    pub script: Script,
    /// What was shown.
    pub bookmark: Option<Bookmark>,
    /// What the run did when it was shared.
    pub recorded: Option<Recorded>,
}

/// A run that is too long for a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", format!("this run needs {} characters and the limit for a link is {MAX_CHARACTERS}; \
    save it as a file instead", .characters))]
pub struct TooLong {
    /// The characters that it would take.
    pub characters: usize,
}

/// Why a link cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadLink {
    /// It is longer than any link that is written.
    #[error("{}", format!("the link has {} characters and the limit is {MAX_CHARACTERS}", .0))]
    TooLong(usize),
    /// It has another version of the coding.
    #[error("{}", format!("the link has format version {}, but this playground reads version \
        {VERSION}", format_args!("{:?}", .0)))]
    Version(String),
    /// Part of it is missing or changed.
    #[error("{}", "the link is truncated or corrupted; copy it again")]
    Damaged,
    /// It unpacks to more than a run text may have.
    #[error("{}", format!("the link decompresses to more than {MAX_TEXT_BYTES} bytes"))]
    TooLarge,
    /// It holds a text that is not a run.
    #[error("{}", format!("the link contains no valid script: {}", .0))]
    Script(#[source] ParseError),
    /// A part beside the run is wrong.
    #[error("{}", format!("the link has an invalid parameter: {}", .0))]
    Part(&'static str),
}

impl Link {
    /// The text behind the `#`.
    pub fn fragment(&self) -> Result<String, TooLong> {
        // The comments above commands are captions.
        let lines = self.script.lines.clone();
        let text = Script { lines, ..self.script.without_comments() }.to_string();
        let packed = pack(&text);
        let mut fragment = format!("run={VERSION}.{packed}");
        if let Some(Bookmark { moment, key, pick, viewed_node }) = &self.bookmark {
            fragment.push_str(&format!("&t={moment}"));
            if let Some(key) = key {
                fragment.push_str(&format!("&key={}", URL_SAFE_NO_PAD.encode(key.as_str())));
            }
            if let Some(pick) = pick {
                fragment.push_str(&format!("&pick={}", pick.as_str()));
            }
            if let Some(viewed_node) = viewed_node {
                fragment.push_str(&format!("&eyes={viewed_node}"));
            }
        }
        if let Some(recorded) = &self.recorded {
            fragment.push_str(&format!("&by={recorded}"));
        }
        match fragment.len() {
            characters if characters > MAX_CHARACTERS => Err(TooLong { characters }),
            _ => Ok(fragment),
        }
    }

    /// Reads the text behind the `#`; none if it has no run.
    pub fn read(fragment: &str) -> Option<Result<Link, BadLink>> {
        let fragment = fragment.trim_start_matches('#');
        let run = fragment.split('&').find_map(|part| part.strip_prefix("run="))?;
        Some(Self::read_parts(fragment, run))
    }

    fn read_parts(fragment: &str, run: &str) -> Result<Link, BadLink> {
        if fragment.len() > MAX_CHARACTERS {
            return Err(BadLink::TooLong(fragment.chars().count()));
        }
        let (version, packed) = run.split_once('.').ok_or(BadLink::Damaged)?;
        if version != VERSION {
            return Err(BadLink::Version(version.chars().take(8).collect()));
        }
        Self::of(unpack(packed, MAX_TEXT_BYTES)?.parse().map_err(BadLink::Script)?, fragment)
    }

    /// A link to this run, with the other parts of a fragment.
    pub fn of(script: Script, fragment: &str) -> Result<Link, BadLink> {
        let mut link = Link { script, bookmark: None, recorded: None };
        for part in fragment.split('&') {
            let Some((name, text)) = part.split_once('=') else { continue };
            link.read_part(name, text).map_err(BadLink::Part)?;
        }
        Ok(link)
    }

    fn read_part(&mut self, name: &str, text: &str) -> Result<(), &'static str> {
        let bookmark = &mut self.bookmark;
        match name {
            "t" => {
                let moment = moment(text).ok_or("t (simulation time)")?;
                bookmark.get_or_insert_default().moment = moment;
            }
            // People write the key as it is.
            "key" => {
                let key = used_key(&self.script, text).or_else(|| key(text)).ok_or("key")?;
                bookmark.get_or_insert_default().key = Some(key);
            }
            "pick" => {
                bookmark.get_or_insert_default().pick = Some(PickName::new(text).ok_or("pick")?);
            }
            "eyes" => {
                bookmark.get_or_insert_default().viewed_node =
                    Some(node(text).ok_or("eyes (a node)")?);
            }
            "by" => self.recorded = Some(text.parse().map_err(|()| "by (recording information)")?),
            // The page reads the other parts.
            _ => {}
        }
        Ok(())
    }
}

/// Compresses a text for a URL: deflate, then base64url.
pub fn pack(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(compress_to_vec(text.as_bytes(), LEVEL))
}

/// Reverses [`pack`].
///
/// # Errors
///
/// The input is damaged, or its text is longer than `max_bytes`.
pub fn unpack(packed: &str, max_bytes: usize) -> Result<String, BadLink> {
    let deflated = URL_SAFE_NO_PAD.decode(packed).map_err(|_| BadLink::Damaged)?;
    let bytes =
        decompress_to_vec_with_limit(&deflated, max_bytes).map_err(|error| match error.status {
            miniz_oxide::inflate::TINFLStatus::HasMoreOutput => BadLink::TooLarge,
            _ => BadLink::Damaged,
        })?;
    String::from_utf8(bytes).map_err(|_| BadLink::Damaged)
}

/// The key of this name that a request of the run uses.
fn used_key(script: &Script, text: &str) -> Option<Key> {
    let key = Key::new(text).ok()?;
    let uses = |line: &Line| matches!(&line.command, Command::Operation(it) if it.key == key);
    script.lines.iter().any(uses).then_some(key)
}

fn key(text: &str) -> Option<Key> {
    let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
    Key::new(String::from_utf8(bytes).ok()?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::Run;
    use crate::time::Moment;
    use proptest::prelude::*;

    const TEXT: &str = "dynamo 1\n# Title\nsetup nodes=5 n=3 r=2 w=2 seed=7\nat 0s crash n3\n\
                        at 100ms c1.1 put \"ключ &=#\" \"<b>milk</b>\" via n1\nuntil 2s\n";

    fn link() -> Link {
        let script: Script = TEXT.parse().unwrap();
        let run = Run::new(script.clone());
        Link {
            script,
            bookmark: Some(Bookmark {
                moment: Moment { time: crate::Time(100_001), after: 3 },
                key: Some(Key::new("ключ &=#").unwrap()),
                pick: PickName::new("n3"),
                viewed_node: Some(dynamo_core::NodeId(2)),
            }),
            recorded: Some(Recorded::of(&run)),
        }
    }

    #[test]
    fn a_link_is_read_back_and_its_run_does_what_it_did() {
        let fragment = link().fragment().unwrap();
        assert!(fragment.chars().all(|c| c.is_ascii_alphanumeric() || "=.&-_+".contains(c)));
        let read = Link::read(&fragment).unwrap().unwrap();
        assert_eq!(read, link());
        let run = Run::new(read.script);
        assert_eq!(read.recorded.unwrap().difference(&run), None);
    }

    #[test]
    fn a_key_may_stand_in_a_link_as_people_write_it() {
        let script: Script = "dynamo 1\nsetup nodes=5\nat 1s c1 put cart milk\n".parse().unwrap();
        for text in ["key=cart", "key=Y2FydA"] {
            let link = Link::of(script.clone(), text).unwrap();
            assert_eq!(link.bookmark.unwrap().key, Key::new("cart").ok(), "{text}");
        }
        assert_eq!(Link::of(script, "key=ca"), Err(BadLink::Part("key")));
    }

    #[test]
    fn a_link_that_is_cut_or_of_another_version_is_refused_with_a_reason() {
        let fragment = link().fragment().unwrap();
        let half = &fragment[..fragment.find('&').unwrap() / 2];
        assert_eq!(Link::read(half), Some(Err(BadLink::Damaged)));
        let other = fragment.replacen("run=1.", "run=2.", 1);
        assert_eq!(Link::read(&other), Some(Err(BadLink::Version("2".into()))));
        assert_eq!(Link::read("t=2s"), None);
        let long = format!("run=1.{}", "A".repeat(MAX_CHARACTERS));
        assert!(matches!(Link::read(&long), Some(Err(BadLink::TooLong(_)))));
    }

    #[test]
    fn a_bomb_is_not_unpacked() {
        let bomb = compress_to_vec(&vec![b'#'; MAX_TEXT_BYTES + 1], LEVEL);
        let fragment = format!("run=1.{}", URL_SAFE_NO_PAD.encode(bomb));
        assert_eq!(Link::read(&fragment), Some(Err(BadLink::TooLarge)));
    }

    #[test]
    fn a_run_that_is_too_long_for_a_link_says_how_long_it_is() {
        let mut long = link();
        for step in 0..3_000u64 {
            let chance = crate::randomness::Seed(step).draw("t", &step).bits();
            let node = dynamo_core::NodeId((chance % 60_000) as u16 + 1);
            let at = Moment::at(crate::Time(chance % 1_000_000));
            long.script.insert(at, crate::Command::Crash(node));
        }
        assert!(long.fragment().unwrap_err().characters > MAX_CHARACTERS);
    }

    proptest! {
        #[test]
        fn hostile_links_never_panic(text in "\\PC{0,80}", bytes in proptest::collection::vec(any::<u8>(), 0..80)) {
            let _ = Link::read(&text);
            let _ = Link::read(&format!("run={text}"));
            let _ = Link::read(&format!("run=1.{}", URL_SAFE_NO_PAD.encode(&bytes)));
            let good = link().fragment().unwrap_or_default();
            let _ = Link::read(&format!("{good}&by={text}&key={text}&t={text}&pick={text}&eyes={text}"));
        }

        #[test]
        fn a_link_with_a_character_changed_never_panics(at in any::<prop::sample::Index>(), c in "[A-Za-z0-9_=.&-]") {
            let mut fragment = link().fragment().unwrap_or_default();
            let at = at.index(fragment.len());
            fragment.replace_range(at..=at, &c);
            let _ = Link::read(&fragment);
        }
    }
}
