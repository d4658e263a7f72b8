//! Undoes what chats, mail programs and editors do to a link on the way to its reader.

use dynamo_sim::Script;
use dynamo_sim::history::link::Link;

use crate::document::route::{Route, part};
use crate::overlays::Layers;
use crate::session::{Action, Session};
use crate::words::ignored_parts;

/// What a sentence, Markdown or a quotation leaves at the end of a link. A browser encodes some.
const PUNCTUATION: [&str; 22] = [
    ".",
    ",",
    ";",
    ":",
    "!",
    "?",
    ")",
    "]",
    "}",
    ">",
    "'",
    "\"",
    "*",
    "%20",
    "%22",
    "%27",
    "%29",
    "%3E",
    "%5D",
    "%60",
    "%E2%80%9D",
    "%E3%80%82",
];

/// The options whose value is an author's text, which may end in anything.
const TEXTS: [&str; 2] = ["heading", "description"];

/// An address as its sender had it, as far as that can be told.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Repaired {
    /// The part from the `#` on.
    pub hash: String,
    /// The names of the parts that were beyond repair, and are left out.
    pub ignored: Vec<String>,
}

impl Repaired {
    /// Repairs a hash. One without damage stays as it is.
    pub fn of(hash: &str) -> Repaired {
        let Some(fragment) = hash.strip_prefix('#') else {
            return Repaired { hash: hash.into(), ignored: Vec::new() };
        };
        // Punctuation goes first, because the other parts are checked against a run that may be last.
        let unescaped = unescaped(fragment);
        let fragment = without_punctuation(&unescaped);
        let (damaged, intact): (Vec<&str>, Vec<&str>) =
            fragment.split('&').partition(|part| is_damaged(part, fragment));
        Repaired {
            hash: format!("#{}", intact.join("&")),
            ignored: damaged.into_iter().map(|part| split(part).0.into()).collect(),
        }
    }

    /// The session with a notice that names the ignored parts, unless it reports a worse problem.
    pub fn report(&self, session: Session) -> Session {
        if self.ignored.is_empty() {
            return session;
        }
        let text = ignored_parts(&self.ignored);
        match &session.notice() {
            Some(notice) if notice.is_error => session,
            Some(notice) if notice.percent.is_none() => {
                session.reduce(Action::Fail(format!("{} {text}", notice.text)))
            }
            _ => session.reduce(Action::Fail(text)),
        }
    }
}

/// Restores the separators that were escaped for HTML, or for the query of another address.
fn unescaped(fragment: &str) -> String {
    let mut text = fragment.to_string();
    // An author's text has encoded separators too, but then the real ones are there.
    if !text.contains('=') {
        if !text.contains('&') {
            text = text.replace("%26", "&");
        }
        for (encoded, plain) in [("%3D", "="), ("%3d", "="), ("%2B", "+"), ("%2b", "+")] {
            text = text.replace(encoded, plain);
        }
    }
    // Each program on the way may have escaped it again.
    for entity in ["&amp;", "&amp%3B", "&#38;"] {
        while text.contains(entity) {
            text = text.replace(entity, "&");
        }
    }
    text
}

/// A fragment without the punctuation that makes its last part invalid.
fn without_punctuation(mut fragment: &str) -> &str {
    while let Some(shorter) = PUNCTUATION.iter().find_map(|mark| fragment.strip_suffix(mark)) {
        let last = fragment.rsplit_once('&').map_or(fragment, |(_, last)| last);
        let (name, _) = split(last);
        // Only texts and valid keys may end in punctuation.
        let is_valid_key = name == "key" && !is_damaged(last, fragment);
        if TEXTS.contains(&name) || is_valid_key {
            break;
        }
        fragment = shorter;
    }
    fragment
}

/// Whether a part has a value that cannot be read, although the rest of the link opens without it.
fn is_damaged(option: &str, fragment: &str) -> bool {
    let (name, value) = split(option);
    let has_run = || part(fragment, "run").or(part(fragment, "open")).is_some();
    match name {
        "step" => value.parse::<usize>().is_err(),
        "t" if value.eq_ignore_ascii_case("end") => false,
        "t" | "key" | "pick" | "eyes" | "by" => has_run() && !is_part_of_link(option, fragment),
        // `read` fails only for a bad value of a layer's option, and accepts every unknown name.
        _ => has_run() && Layers::default().read(name, value).is_none(),
    }
}

fn is_part_of_link(option: &str, fragment: &str) -> bool {
    // Only a key that is written as it is needs the script, which takes time to unpack.
    Link::of(Session::blank(), option).is_ok()
        || script(fragment).is_some_and(|script| Link::of(script, option).is_ok())
}

fn script(fragment: &str) -> Option<Script> {
    let names_run = |part: &&str| matches!(split(part).0, "run" | "open");
    match Route::parse(fragment.split('&').find(names_run)?)?.ok()? {
        Route::Run(link) | Route::Example(_, Some(link)) => Some(link.script),
        _ => None,
    }
}

/// The name and the value of a part.
fn split(part: &str) -> (&str, &str) {
    part.split_once('=').unwrap_or((part, ""))
}
