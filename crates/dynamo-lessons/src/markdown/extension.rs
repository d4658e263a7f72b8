//! Blocks for which [`Block`] has no variant. A new variant would break programs that match on it, so
//! each is a quote that starts with a marker; such programs still show all of its text.

use super::{Block, Inline};

const DETAILS: &str = "<details>";
const TABLE: &str = "<table>";
const NUMBERED: &str = "<ol>";

/// What a marked quote stands for.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Extension<'a> {
    /// Text that is hidden until its summary is clicked.
    Details(&'a str, &'a [Block]),
    /// Rows of cells, the header first.
    Table(Vec<&'a [Block]>),
    /// The items of a list that starts at a number other than 1.
    Numbered(&'a str, Vec<&'a [Block]>),
}

impl Block {
    /// The items of a list, whatever its first number.
    pub(crate) fn items(&self) -> Option<Vec<&[Block]>> {
        match (self, self.extension()) {
            (Block::List { items, .. }, _) => Some(items.iter().map(|(_, it)| &it[..]).collect()),
            (_, Some(Extension::Numbered(_, items))) => Some(items),
            _ => None,
        }
    }

    /// The blocks directly inside it, without the marker of an extension.
    pub(crate) fn children(&self) -> Vec<&Block> {
        match self {
            Block::List { items, .. } => items.iter().flat_map(|(_, blocks)| blocks).collect(),
            Block::Quote(blocks) => {
                blocks.iter().skip(usize::from(self.extension().is_some())).collect()
            }
            _ => Vec::new(),
        }
    }

    /// The table, disclosure or continued list that this block represents.
    pub fn extension(&self) -> Option<Extension<'_>> {
        let Block::Quote(blocks) = self else { return None };
        let [Block::Code(marker, label), body @ ..] = &blocks[..] else { return None };
        let items = || match body {
            [list] => list.items(),
            _ => None,
        };
        match marker.as_str() {
            DETAILS => Some(Extension::Details(label, body)),
            TABLE => Some(Extension::Table(items()?)),
            NUMBERED => Some(Extension::Numbered(label, items()?)),
            _ => None,
        }
    }
}

fn marked(marker: &str, label: String, mut body: Vec<Block>) -> Block {
    body.insert(0, Block::Code(marker.into(), label));
    Block::Quote(body)
}

pub(super) fn details(summary: String, body: Vec<Block>) -> Block {
    marked(DETAILS, summary, body)
}

pub(super) fn table(rows: Vec<Vec<Vec<Inline>>>) -> Block {
    let items = rows.into_iter().map(|row| (None, row.into_iter().map(Block::Paragraph).collect()));
    marked(TABLE, String::new(), vec![Block::List { is_numbered: false, items: items.collect() }])
}

pub(super) fn numbered(start: u64, list: Block) -> Block {
    marked(NUMBERED, start.to_string(), vec![list])
}
