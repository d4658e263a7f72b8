//! A run as a file: the script, its branches, a bookmark, and a fingerprint of what the run did.
//!
//! ```text
//! until 8s
//! branch "crash n2" at 1.2s
//! at 1.2s crash n2
//! branch "heal" at 3s of "crash n2"
//! at 3s heal
//! show at 2.0004s+3 of "crash n2" key=cart pick=n3 eyes=n5
//! ----
//! recorded 0.2.0.120.00010002000300040005000600070008 of 1b8f5cf6adf3a4c7
//! ```
//!
//! A plain script is such a file, too. The last line stands behind the rule because version 0.1.0 reads
//! nothing there. It has a checksum of the text above it, and does not count if that was edited.

use std::fmt;
use std::str::FromStr;

use dynamo_core::collections::Set;
use dynamo_core::{Key, RequestId, wire};

use super::bookmark::{Bookmark, PickName};
use super::branches::{Branch, BranchError, BranchTree, Place};
use super::recorded::Recorded;
use crate::script::{
    Line, ParseError, Quoted, Script, Word, Words, home_zone, is_space, lines, named_node,
    number_operations, read_branch_line, read_script,
};
use crate::transcript::RULE;

/// What a file holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Saved {
    /// The run and its branches.
    pub tree: BranchTree,
    /// Which run of the tree was shown.
    pub shown: Place,
    /// What was shown; none in a plain script.
    pub bookmark: Option<Bookmark>,
    /// What the shown run did when it was saved.
    pub recorded: Option<Recorded>,
}

impl From<Script> for Saved {
    fn from(script: Script) -> Self {
        Saved { tree: BranchTree::new(script), shown: Place::Trunk, bookmark: None, recorded: None }
    }
}

impl Saved {
    /// The script of the run that was shown.
    pub fn script(&self) -> Script {
        self.tree.script(self.shown)
    }
}

struct Of<'a>(Option<&'a Branch>);

impl fmt::Display for Of<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.map_or(Ok(()), |parent| write!(f, " of {}", Quoted(&parent.name)))
    }
}

impl fmt::Display for Saved {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(recorded) = &self.recorded else { return self.write(f) };
        let mut text = String::new();
        self.write(&mut text)?;
        let of = wire::checksum(text.as_bytes());
        writeln!(f, "{text}{RULE}\nrecorded {recorded} of {of}")
    }
}

/// Reads the last line, if it belongs to the text above the rule.
fn recorded(text: &str) -> Option<Recorded> {
    let (above, below) = text.split_at(text.find("\n----")? + 1);
    let mut words = below.lines().nth(1)?.strip_prefix("recorded ")?.split(" of ");
    let recorded = words.next()?.parse().ok()?;
    let of = wire::checksum(above.as_bytes());
    (words.next() == Some(&of.to_string())).then_some(recorded)
}

impl Saved {
    /// Everything but the last line.
    fn write(&self, f: &mut impl fmt::Write) -> fmt::Result {
        write!(f, "{}", self.tree.trunk())?;
        for (index, branch) in self.tree.branches().iter().enumerate() {
            let parent = Of(self.tree.branch(branch.parent));
            write!(f, "branch {} at {}{parent}", Quoted(&branch.name), branch.at())?;
            if let Some(from) = self.tree.replacing(Place::Branch(index)) {
                write!(f, " replacing {from}")?;
            }
            writeln!(f)?;
            for line in &branch.lines {
                line.comments.iter().try_for_each(|comment| writeln!(f, "{comment}"))?;
                writeln!(f, "{}", self.tree.trunk().setup.print_line(line))?;
            }
        }
        if let Some(Bookmark { moment, key, pick, viewed_node }) = &self.bookmark {
            write!(f, "show at {moment}{}", Of(self.tree.branch(self.shown)))?;
            if let Some(key) = key {
                write!(f, " key={}", Word(key.as_str()))?;
            }
            if let Some(pick) = pick {
                write!(f, " pick={}", pick.as_str())?;
            }
            if let Some(viewed_node) = viewed_node {
                write!(f, " eyes={viewed_node}")?;
            }
            writeln!(f)?;
        }
        Ok(())
    }
}

/// Reads what stands behind the script, line by line.
struct Reader {
    saved: Saved,
    /// The operations of the branch that is being read, and of its parents.
    taken: Set<RequestId>,
    comments: Vec<String>,
    ended: bool,
}

impl FromStr for Saved {
    type Err = ParseError;

    fn from_str(text: &str) -> Result<Saved, ParseError> {
        Saved::read_varied(text, &[])
    }
}

impl Saved {
    /// Reads a file for one combination of a sweep, so that words such as `quorum` and `crash all`
    /// refer to the varied values.
    pub fn read_varied(text: &str, varied: &[(String, String)]) -> Result<Saved, ParseError> {
        let all = lines(text)?;
        let end = all.iter().position(|line| first_word(line).starts_with("----"));
        let lines = &all[..end.unwrap_or(all.len())];
        let (script, rest) = match lines.iter().position(|line| ends_script(line)) {
            Some(index) => lines.split_at(index),
            None => (&all[..], &[][..]),
        };
        let mut trunk = read_script(script, varied)?;
        home_zone::read_branches(&mut trunk, rest);
        let saved = Saved::from(trunk);
        let mut reader = Reader { saved, taken: Set::new(), comments: Vec::new(), ended: false };
        for (index, source) in rest.iter().enumerate() {
            let read = reader.read(script.len() + index + 1, source);
            read.map_err(|error| error.with_example(example(source)))?;
        }
        let saved = reader.finish(lines.len() + 1)?;
        Ok(Saved { recorded: recorded(text), ..saved })
    }
}

/// `show n3` is a guessed command and not a bookmark, so it gets the error of a script.
fn ends_script(line: &str) -> bool {
    match &*first_word(line) {
        "show" => Words::read(1, line)
            .map_or(true, |mut words| words.tokens.nth(1).is_some_and(|word| word.text == "at")),
        first => first == "branch",
    }
}

/// A valid line of the same kind, below the script.
fn example(line: &str) -> &'static str {
    match &*first_word(line) {
        "branch" => "branch outage at 2s",
        "show" => "show at 2s key=basket",
        _ => "at 2s c1.2 get basket",
    }
}

fn error(line: usize, found: &str, expected: &str) -> ParseError {
    let (found, expected) = (found.to_string(), expected.to_string());
    ParseError { line, column: 1, found, expected, meant: None, example: None }
}

fn first_word(line: &str) -> String {
    let mut words = line.split(is_space).filter(|word| !word.is_empty());
    words.next().unwrap_or_default().to_ascii_lowercase()
}

impl Reader {
    fn read(&mut self, number: usize, source: &str) -> Result<(), ParseError> {
        match &*first_word(source) {
            "" => Ok(()),
            first if first.starts_with('#') => {
                let comment = source.trim_start_matches(is_space).trim_end();
                self.comments.push(comment.to_string());
                Ok(())
            }
            first if self.ended => Err(error(number, first, "nothing after the show line")),
            "branch" => self.branch(number, source),
            "show" => self.show(number, source),
            _ => self.line(number, source),
        }
    }

    /// Reads the first line of a branch. Its moment is for people: the real one follows from its
    /// commands.
    fn branch(&mut self, number: usize, source: &str) -> Result<(), ParseError> {
        self.complete(number)?;
        let mut words = Words::read(number, source)?;
        words.exactly("branch")?;
        let name = words.take("a name")?.written;
        words.exactly("at")?;
        words.moment()?;
        let parent = self.of(number, &mut words)?;
        let mut replacing = None;
        if words.peek() == Some("replacing") {
            words.exactly("replacing")?;
            replacing = Some(words.moment()?);
        }
        words.finish()?;
        let branch = Branch { name: name.clone(), parent, lines: Vec::new() };
        self.comments.extend(words.comment);
        let added = self.saved.tree.add_branch(branch, replacing);
        let place = added.map_err(|wrong| error(number, &name, &wrong.to_string()))?;
        let lines = self.saved.tree.script(place).lines;
        self.taken = lines.iter().filter_map(|line| line.command.request()).collect();
        Ok(())
    }

    /// Reads `of NAME`; the trunk if nothing is named.
    fn of(&self, number: usize, words: &mut Words) -> Result<Place, ParseError> {
        if words.peek() != Some("of") {
            return Ok(Place::Trunk);
        }
        words.exactly("of")?;
        let name = words.take("the name of a branch")?.written;
        let place = self.saved.tree.named(&name);
        place.ok_or_else(|| error(number, &name, "the name of a branch defined earlier"))
    }

    fn line(&mut self, number: usize, source: &str) -> Result<(), ParseError> {
        for line in read_branch_line(&self.saved.tree.trunk().setup, number, source)? {
            self.add(number, line)?;
        }
        Ok(())
    }

    fn add(&mut self, number: usize, line: Line) -> Result<(), ParseError> {
        if let Some(request) = line.command.request()
            && request.operation > 0
            && !self.taken.insert(request)
        {
            let expected = "a request number that is unused in this branch";
            return Err(error(number, &request.to_string(), expected));
        }
        self.comments.extend(line.comments);
        let line = Line { comments: std::mem::take(&mut self.comments), ..line };
        let added = self.saved.tree.add_line(line);
        added.map_err(|wrong: BranchError| error(number, "one more", &wrong.to_string()))
    }

    fn show(&mut self, number: usize, source: &str) -> Result<(), ParseError> {
        self.complete(number)?;
        let mut words = Words::read(number, source)?;
        words.exactly("show")?;
        words.exactly("at")?;
        let mut bookmark = Bookmark { moment: words.moment()?, ..Bookmark::default() };
        self.saved.shown = self.of(number, &mut words)?;
        while let Some(token) = words.next() {
            let expected = "key=KEY, pick=NAME, such as pick=n3, or eyes=NODE, such as eyes=n3";
            let read = match token.text.split_once('=') {
                Some(("key", _)) => {
                    Key::new(token.value()).ok().map(|key| bookmark.key = Some(key))
                }
                Some(("pick", _)) => {
                    PickName::new(token.value()).map(|name| bookmark.pick = Some(name))
                }
                Some(("eyes", name)) => {
                    let names = &self.saved.tree.trunk().setup.layout.names;
                    named_node(name, names).map(|node| bookmark.viewed_node = Some(node))
                }
                _ => None,
            };
            read.ok_or_else(|| words.error(&token, expected))?;
        }
        self.comments.extend(words.comment);
        self.saved.bookmark = Some(bookmark);
        self.ended = true;
        Ok(())
    }

    /// Ends a branch, which must differ from its parent.
    fn complete(&mut self, number: usize) -> Result<(), ParseError> {
        // Only now are all numbers known that its lines take for themselves.
        number_operations(self.saved.tree.newest_lines(), &self.taken);
        let tree = &self.saved.tree;
        let last = Place::Branch(tree.branches().len().saturating_sub(1));
        match tree.branch(last).filter(|it| it.lines.is_empty() && tree.replacing(last).is_none()) {
            None => Ok(()),
            Some(branch) => {
                Err(error(number, "", &format!("at least one action in branch {}", branch.name)))
            }
        }
    }

    fn finish(mut self, number: usize) -> Result<Saved, ParseError> {
        self.complete(number)?;
        self.saved.tree.close(self.comments);
        Ok(self.saved)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::Command;
    use crate::time::{Moment, Time};
    use dynamo_core::NodeId;

    const TEXT: &str = "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\nat 1s c1.1 put a \"x\"\n\
                        at 3s crash n1\nuntil 8s\n";

    fn at(seconds: u64) -> Moment {
        Moment::at(Time(seconds * 1_000_000))
    }

    fn crash(node: u16) -> Command {
        Command::Crash(NodeId(node))
    }

    #[test]
    fn a_file_with_branches_and_a_bookmark_is_read_back() {
        let mut saved: Saved = TEXT.parse().unwrap();
        assert_eq!(saved.to_string(), TEXT, "a plain script stays as it is");
        let first = saved.tree.act(Place::Trunk, at(2), crash(2)).unwrap();
        saved.tree.rename(0, "n2 dies \"too\"").unwrap();
        let second = saved.tree.act(first, at(1), crash(4)).unwrap();
        saved.tree.act(second, at(2), Command::Heal).unwrap();
        saved.shown = second;
        saved.bookmark = Some(Bookmark {
            moment: Moment { time: Time(2_000_400), after: 3 },
            key: Some(Key::new("ключ =").unwrap()),
            pick: PickName::new("c1.2"),
            viewed_node: Some(NodeId(4)),
        });
        let text = saved.to_string();
        assert_eq!(text.parse::<Saved>().as_ref(), Ok(&saved), "{text}");
        let transcript = format!("{text}----\nwhat happened\n");
        assert_eq!(transcript.parse::<Saved>().as_ref(), Ok(&saved));
    }

    #[test]
    fn what_the_run_did_stands_behind_the_rule_and_holds_for_the_text_above_it() {
        let mut saved: Saved = TEXT.parse().unwrap();
        let marks = Vec::from([7; 8]);
        saved.recorded = Some(Recorded { version: "0.2.0".into(), events: 120, marks });
        let text = saved.to_string();
        assert!(text.starts_with(&format!("{TEXT}----\nrecorded 0.2.0.120.0007")), "{text}");
        assert_eq!(text.parse::<Saved>().as_ref(), Ok(&saved));
        // The fingerprint is not that of another run.
        let changed = text.replace("crash n1", "crash n2").parse::<Saved>().unwrap();
        assert_eq!(changed.recorded, None);
        assert_eq!(changed.tree.trunk().lines[1].command, crash(2));
        let damaged = text.replace(" of ", " or ").parse::<Saved>().unwrap();
        assert_eq!(damaged, TEXT.parse().unwrap());
    }

    #[test]
    fn comments_before_acts_of_a_branch_stay() {
        let text = format!("{TEXT}branch a at 2s\n# why\nat 2s heal\n");
        let saved: Saved = text.parse().unwrap();
        assert_eq!(saved.tree.script(Place::Branch(0)).lines[1].comments, ["# why"]);
        assert!(saved.to_string().contains("# why\nat 2s heal\n"));
    }

    #[test]
    fn no_comment_is_lost_wherever_it_stands() {
        let text = format!(
            "{TEXT}Branch a at 2s # 1\n  # 2\nat 2s heal # 3\n# 4\nshow at 2s of a # 5\n# 6\n"
        );
        let printed = text.parse::<Saved>().unwrap().to_string();
        let comments: Vec<&str> = printed.lines().filter(|line| line.starts_with('#')).collect();
        assert_eq!(comments, ["# 4", "# 5", "# 6", "# 1", "# 2", "# 3"]);
        assert_eq!(printed.parse::<Saved>().unwrap().to_string(), printed);
    }

    #[test]
    fn a_wrong_file_is_refused_with_its_line() {
        let wrong = |rest: &str| format!("{TEXT}{rest}").parse::<Saved>().unwrap_err().to_string();
        for (rest, expected) in [
            ("branch a at 2s\n", "line 7, column 1: expected at least one action in branch a"),
            (
                "branch a at 2s of b\nat 2s heal\n",
                "line 6, column 1: expected the name of a branch",
            ),
            ("branch a at 2s\nat 2s fly\n", "line 7, column 7: expected a command"),
            ("branch a at 2s\nat 2s c1.1 get a\n", "line 7, column 1: expected a request number"),
            ("branch at\n", "line 6, column 10: expected at"),
            (
                "branch a at 2s\nat 2s heal\nbranch a at 2s\nat 3s heal\n",
                "line 8, column 1: expected a unique branch name of 1 to 60",
            ),
            ("show at 2s of b\n", "line 6, column 1: expected the name of a branch"),
            ("show at 2s pick=<b>\n", "line 6, column 17: expected a word of letters"),
            ("show at 2s eyes=m4\n", "line 6, column 12: expected key=KEY, pick=NAME, such as"),
            ("show at 2s pick=\n", "line 6, column 12: expected key=KEY, pick=NAME"),
            ("show at 2s\nat 3s heal\n", "line 7, column 1: expected nothing after the show line"),
        ] {
            assert!(wrong(rest).starts_with(expected), "{}", wrong(rest));
        }
        let text = "dynamo 1\nsetup nodes=x\nbranch a at 1s\n";
        assert!(text.parse::<Saved>().unwrap_err().to_string().starts_with("line 2, column 7"));
    }

    proptest::proptest! {
        #[test]
        fn hostile_ends_of_a_file_never_panic(rest in "(branch|show|at|[a-z#=\" .0-9-]|\n){0,60}") {
            let _ = format!("{TEXT}{rest}").parse::<Saved>();
        }
    }
}
