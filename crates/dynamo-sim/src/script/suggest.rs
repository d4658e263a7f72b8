//! What the author of an unknown word may have meant, by meaning or by spelling.

use crate::english;

use super::aliases::{self, Aliases};
use super::error::{LONGEST_NAME, edit_distance};

const CANDIDATES: usize = 3;

/// Words that are too vague to be aliases, and the keywords that they may mean, the likeliest first.
const RELATED: &[(&str, &str)] = &[
    ("stop shutdown halt down fail die dead terminate", "crash pause decommission suspected"),
    ("boot reboot revive up alive", "restart resume join suspicion-cleared"),
    ("isolate split disconnect block netsplit", "partition hold link"),
    ("reconnect connect unpartition release", "heal restart resume"),
    ("addnode", "join replace rf"),
    ("drain retire evict assassinate", "decommission remove replace"),
    ("freeze suspend hang stall sleep", "pause slow hold"),
    ("bitrot damage", "corrupt tear misplace"),
    ("write store insert update", "put"),
    ("read fetch show print inspect status dump", "get"),
    ("del rm", "delete"),
    ("cluster config configure init", "setup"),
    ("after advance tick run", "wait until"),
    ("assert check verify", "expect"),
    ("backup", "snapshot restore"),
    ("drift ntp", "clock"),
    ("sync rebuild scrub", "repair replace"),
    ("erase format truncate", "wipe remove"),
    ("stress load bench traffic", "workload"),
    ("consistency cl quorum", "r w mode"),
    ("replication replicas", "rf nodes"),
    ("timeout", "replica-timeout deadline client-timeout"),
    ("dc datacenter datacenters rack racks region snitch", "zones client-zones zone-delay"),
    ("vnodes partitioner", "tokens strategy positions"),
    ("gc ttl compaction purged", "gc-grace tombstone-life tombstone-collected"),
    ("merkle aae repair", "anti-entropy read-repair"),
    ("siblings conflict lww resolution", "versions conflict"),
    ("phi", "detector probe-every phi-crossed"),
    ("hints", "hinted-handoff max-hint-window hint-scan-every"),
    ("handoff replayed", "hinted-handoff hint-delivered hint-sent"),
    ("stream streaming", "ranges-transferred ranges-offered transfer-retry"),
];

/// The keyword that a word misspells by one letter, or else up to three that resemble it, each as
/// its standard term.
pub(super) fn closest(word: &str, keywords: &[&'static str], aliases: Aliases) -> Option<String> {
    if word.is_empty() || aliases::keyword(word, keywords, aliases).is_some() {
        return None;
    }
    let word = word.replace('_', "-");
    let word = &word[..word.floor_char_boundary(LONGEST_NAME)];
    let released = keywords.iter().map(|keyword| (*keyword, *keyword));
    let mut left = Vec::new();
    for (name, keyword) in aliases.iter().copied().chain(released) {
        let term = if name == keyword { aliases::standard(name, aliases) } else { name };
        if let Some(rank) = remoteness(word, name).filter(|_| keywords.contains(&keyword)) {
            // A resemblance to a standard term counts for more.
            left.push((rank + usize::from(term != name), term, keyword));
        }
    }
    let least = left.iter().map(|it| it.0).min()?;
    match least {
        ..TYPO => left.retain(|it| it.0 < TYPO),
        _ if least <= TYPO + 1 => left.retain(|it| it.0 == least),
        // Fewer shared parts than another name has are a coincidence.
        _ => left.retain(|it| it.0 / PART == least / PART),
    }
    let mut found = Vec::new();
    while found.len() < CANDIDATES
        && let Some(&(_, term, keyword)) = left.iter().min_by_key(|it| it.0)
    {
        found.push(format!("`{term}`"));
        left.retain(|it| it.2 != keyword);
    }
    (!found.is_empty()).then(|| english::alternatives(&found))
}

/// The closest names of events, among these.
pub fn closest_events(word: &str, names: &[&'static str]) -> Option<String> {
    closest(word, names, aliases::EVENTS)
}

/// The remoteness of a name that differs by one letter. Only synonyms are closer.
const TYPO: usize = 10;
/// What a shared part, such as `hint` in `hint-lost`, takes off the remoteness. Spelling adds less.
const PART: usize = 200;

/// Ranks a name: synonyms, typos, then by the parts that it shares with the word and by spelling.
/// None if it has no resemblance.
fn remoteness(word: &str, name: &str) -> Option<usize> {
    if let Some(rank) = related(word, name) {
        return Some(rank);
    }
    let letters = edit_distance(word, name);
    if letters == 1 && word.len() > 2 {
        return Some(TYPO);
    }
    let is_shared = |part: &&str| {
        let is_like = |other| *part == other || part.len() > 3 && edit_distance(part, other) == 1;
        name.split('-').any(is_like) || related(part, name).is_some()
    };
    let shared = word.split('-').filter(is_shared).count().min(9);
    let percent = 100 * letters / word.len().max(name.len());
    (shared > 0 || percent <= 34).then_some((10 - shared) * PART + percent)
}

fn related(word: &str, name: &str) -> Option<usize> {
    let (_, names) = RELATED.iter().find(|(words, _)| words.split(' ').any(|it| it == word))?;
    names.split(' ').position(|it| it == name)
}
