//! The gallery of ready-made runs. Each is a transcript from `tests/transcripts`.

use std::borrow::Cow;

use dynamo_sim::Script;
use dynamo_words as say;

/// A run of the gallery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Famous {
    /// Its name in links. It never changes, whatever the language or the title.
    pub name: &'static str,
    /// The script. Its first comment is the title, the other comments say what happens.
    script: &'static str,
}

/// Makes a run of the gallery from a name and a transcript. The recorded events are cut off at
/// compile time: the page plays the script anyway, and they would only make the download larger.
macro_rules! famous {
    ($name:literal, $transcript:literal) => {{
        const TRANSCRIPT: &[u8] =
            include_bytes!(concat!("../../../tests/transcripts/", $transcript, ".txt"));
        const SCRIPT: [u8; script_length(TRANSCRIPT)] = head(TRANSCRIPT);
        match std::str::from_utf8(&SCRIPT) {
            Ok(script) => Famous { name: $name, script },
            Err(_) => panic!("a transcript is text"),
        }
    }};
}

/// Every run of the gallery. Links contain these names, so none may be removed or changed.
pub const RUNS: [Famous; 19] = [
    famous!("the-write-that-survives", "a-write-survives-a-dead-primary"),
    famous!("two-carts-merged-by-hand", "two-writers-leave-siblings-that-a-client-merges-by-hand"),
    famous!(
        "the-read-that-missed",
        "a-sloppy-read-misses-a-write-on-fallbacks-and-finds-it-after-handoff"
    ),
    famous!("the-item-that-came-back", "a-union-of-two-carts-brings-a-removed-item-back"),
    famous!(
        "the-hint-that-died-with-its-keeper",
        "a-hint-that-dies-with-its-keepers-disk-is-mended-by-an-exchange"
    ),
    famous!("two-halves-of-a-cluster", "writes-on-both-sides-of-a-partition-become-siblings"),
    famous!("the-node-that-forgot", "a-coordinator-that-lost-its-disk-never-reuses-a-dot"),
    famous!("figure-2", "figure-2-a-key-between-a-and-b-is-stored-on-b-c-and-d"),
    famous!("figure-3", "figure-3-version-evolution-of-an-object"),
    famous!("a-newcomer-moves-in", "figure-2-a-node-joins-and-three-nodes-give-it-their-ranges"),
    famous!(
        "strict-refuses-sloppy-accepts",
        "strict-mode-refuses-the-write-that-sloppy-mode-accepts"
    ),
    famous!(
        "the-answer-that-never-came",
        "a-coordinator-that-dies-before-telling-anyone-leaves-the-write-unknown"
    ),
    famous!(
        "the-hint-that-came-home-twice",
        "a-keeper-that-crashes-before-forgetting-its-hint-loses-and-doubles-nothing"
    ),
    famous!(
        "a-network-that-cannot-be-trusted",
        "a-network-that-loses-and-doubles-messages-keeps-every-acknowledged-write"
    ),
    famous!("hint-window", "an-outage-longer-than-the-hint-window-leaves-a-replica-stale"),
    famous!("manual-repair", "a-manual-repair-updates-a-stale-replica"),
    famous!("gc-grace", "deleted-data-returns-after-an-outage-longer-than-gc-grace"),
    famous!("replace-a-node", "a-replacement-takes-over-the-tokens-of-a-dead-node"),
    famous!("two-data-centres", "a-local-quorum-does-not-wait-for-the-other-data-centre"),
];

/// The run with this name.
pub fn named(name: &str) -> Option<Famous> {
    RUNS.into_iter().find(|run| run.name == name)
}

/// The run after the one with this title.
pub fn after(title: &str) -> Option<Famous> {
    let place = RUNS.iter().position(|run| run.title() == title)?;
    RUNS.get(place + 1).copied()
}

impl Famous {
    fn comments(self) -> impl Iterator<Item = &'static str> {
        let behind_version = self.script.lines().skip(1);
        behind_version.map_while(|line| line.strip_prefix('#')).map(str::trim)
    }

    fn own_title(self) -> &'static str {
        self.comments().next().unwrap_or_default()
    }

    /// The script, with title and story in the language of the page.
    pub fn script(self) -> Cow<'static, str> {
        match say::famous(self.own_title()) {
            Some((title, story)) => retold(self.script, title, story).into(),
            None => self.script.into(),
        }
    }

    /// The title.
    pub fn title(self) -> &'static str {
        let own = self.own_title();
        say::famous(own).map_or(own, |(title, _)| title)
    }

    /// What happens in it.
    pub fn about(self) -> String {
        match say::famous(self.own_title()) {
            Some((_, about)) => about.to_string(),
            None => self.comments().skip(1).collect::<Vec<_>>().join(" "),
        }
    }
}

/// The script with another title and story.
fn retold(script: &str, title: &str, story: &str) -> String {
    let about = vec![format!("# {title}"), format!("# {story}")];
    let retold = |script: Script| Script { about, ..script }.to_string();
    script.parse().map_or_else(|_| script.to_string(), retold)
}

/// The length of the script in a transcript: it ends before the line that begins with `----`.
const fn script_length(transcript: &[u8]) -> usize {
    let mut at = 1;
    while at + 4 <= transcript.len() {
        let (_, here) = transcript.split_at(at);
        if transcript[at - 1] == b'\n' && matches!(here, [b'-', b'-', b'-', b'-', ..]) {
            return at;
        }
        at += 1;
    }
    transcript.len()
}

const fn head<const LENGTH: usize>(bytes: &[u8]) -> [u8; LENGTH] {
    let mut head = [0; LENGTH];
    let mut at = 0;
    while at < LENGTH {
        head[at] = bytes[at];
        at += 1;
    }
    head
}

#[cfg(test)]
mod tests {
    use super::{RUNS, Script, retold};

    #[test]
    fn a_run_that_is_told_in_another_language_is_the_same_run() {
        for run in RUNS {
            let told = retold(run.script, "Der Titel", "Die Geschichte.");
            let told: Script = told.parse().expect("a script");
            assert_eq!(told.title(), Some("Der Titel"));
            let ours: Script = run.script.parse().expect("a script");
            assert_eq!(Script { about: ours.about.clone(), ..told }, ours);
        }
    }

    #[test]
    fn every_run_of_the_gallery_is_a_script_with_a_short_title_and_a_story() {
        for run in RUNS {
            let script: Script = run.script.parse().expect("a script");
            assert_eq!(script.title(), Some(run.title()));
            assert_eq!(script.to_string(), run.script, "nothing is cut off");
            assert!(run.title().len() <= 40, "{}", run.title());
            assert!((40..400).contains(&run.about().len()), "{}", run.about());
            assert!(!script.expect.is_empty(), "{}: a checked claim", run.title());
        }
    }
}
