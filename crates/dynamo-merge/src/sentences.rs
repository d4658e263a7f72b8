//! Breaks a text into lines where its own lines and sentences end, so that words which differ are
//! read in their sentence.

use super::line::{CardLine, Phrase};
use super::prose::words;
use super::row::{MergeRow, RowKind};

/// A longer sentence continues in the next line, so that a choice stays small; in bytes.
const LONGEST: usize = 120;

/// Moves unchanged words into the lines of the differences beside them, and gives each remaining
/// sentence a line. Other kinds of rows stay as they are.
pub(crate) fn reflow(lines: Vec<CardLine>, rows: &[MergeRow]) -> Vec<CardLine> {
    let text_of = |line: &CardLine| {
        let row = &rows[line.row?];
        let cells = if line.is_essential { &row.cells } else { &row.cells[..line.sides.len()] };
        let text = cells.iter().flatten().find(|text| !text.is_empty());
        (row.kind == RowKind::Words).then(|| text.map_or("", String::as_str))
    };
    let (mut flowed, mut lines) = (Vec::<CardLine>::new(), lines.into_iter().peekable());
    // The words that begin the next line, and those of the last difference.
    let (mut start, mut previous) = (String::new(), None);
    while let Some(mut line) = lines.next() {
        let Some(text) = text_of(&line) else {
            flowed.push(line);
            continue;
        };
        if line.is_essential {
            for phrase in line.phrases() {
                phrase.before = trimmed(&format!("{start}{}", phrase.before)).into();
            }
            (start, previous) = (String::new(), Some(text));
            flowed.push(line);
            continue;
        }
        let run = std::mem::take(&mut start) + text;
        let Pieces { end, whole, rest } =
            cut(previous.take(), &run, lines.peek().and_then(text_of));
        for phrase in flowed.last_mut().into_iter().flat_map(CardLine::phrases) {
            phrase.after += end;
        }
        for sentence in whole {
            let (sides, result) = (line.sides.clone(), line.result.clone());
            let mut common = CardLine { sides, result, ..CardLine::default() };
            for phrase in common.phrases() {
                *phrase = Phrase::literal(trimmed(sentence));
            }
            flowed.push(common);
        }
        start = rest.into();
    }
    flowed.iter_mut().flat_map(CardLine::phrases).for_each(Phrase::set_apart);
    flowed
}

/// A run of unchanged words.
#[derive(Default)]
struct Pieces<'a> {
    /// What ends the line before it.
    end: &'a str,
    whole: Vec<&'a str>,
    /// What begins the line after it.
    rest: &'a str,
}

fn cut<'a>(previous: Option<&str>, run: &'a str, next: Option<&str>) -> Pieces<'a> {
    let (mut pieces, mut from, mut to) = (Pieces::default(), 0, 0);
    let mut continues = previous.is_some_and(|previous| !is_break(previous, run));
    let words = words(run);
    for (at, word) in words.iter().enumerate() {
        to += word.len();
        let (piece, following) = (&run[from..to], words.get(at + 1).copied().or(next));
        if following.is_none_or(|following| is_break(piece, following)) {
            if continues {
                pieces.end = piece;
            } else {
                pieces.whole.push(piece);
            }
            (from, continues) = (to, false);
        }
    }
    pieces.rest = &run[from..];
    // Between two differences in one sentence, punctuation stays with the first.
    if continues {
        (pieces.end, pieces.rest) = run.split_at(run.find(' ').unwrap_or(run.len()));
    }
    pieces
}

fn is_break(before: &str, after: &str) -> bool {
    let space = &after[..after.len() - after.trim_start().len()];
    space.contains('\n')
        || before.ends_with(['。', '！', '？'])
        || !space.is_empty() && (before.ends_with(['.', '!', '?']) || before.len() > LONGEST)
}

/// A line without the white space that separates it from the last. Its indentation stays.
fn trimmed(line: &str) -> &str {
    let space = line.len() - line.trim_start().len();
    &line[line[..space].rfind('\n').map_or(space, |at| at + 1)..]
}
