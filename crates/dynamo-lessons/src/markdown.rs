//! Markdown as blocks of text. What is no text here, such as raw HTML, stays text: nothing in a lesson
//! becomes markup of the page.

mod reader;
mod urls;

/// A piece of a line.
#[derive(Clone, Debug, PartialEq)]
pub enum Inline {
    /// Plain text.
    Text(String),
    /// Something of the run: a node, a client, a key, a version.
    Code(String),
    /// A term that the glossary explains, or anything else that matters.
    Strong(Vec<Inline>),
    /// Stressed.
    Emphasis(Vec<Inline>),
    /// A link.
    Link {
        /// Where to.
        to: String,
        /// Its text.
        text: Vec<Inline>,
    },
    /// An embedded image.
    Image {
        /// Its `data:` URL.
        url: String,
        /// What it shows.
        description: String,
    },
    /// A new line in the source.
    Break,
}

/// A block of text.
#[derive(Clone, Debug, PartialEq)]
pub enum Block {
    /// A heading and its level.
    Heading(usize, Vec<Inline>),
    /// A paragraph.
    Paragraph(Vec<Inline>),
    /// A list, numbered or not.
    List {
        /// The number of its first item, if they have numbers.
        start: Option<u64>,
        /// The items; each may have a box that is ticked or not.
        items: Vec<(Option<bool>, Vec<Block>)>,
    },
    /// Quoted text.
    Quote(Vec<Block>),
    /// Code, and the language that is named.
    Code(String, String),
    /// Text that is hidden until its summary is clicked.
    Details {
        /// What is always shown.
        summary: String,
        /// What is hidden.
        body: Vec<Block>,
    },
    /// Rows of cells, the header first.
    Table(Vec<Vec<Vec<Inline>>>),
}

impl Block {
    /// The items of a list.
    pub(crate) fn items(&self) -> Option<Vec<&[Block]>> {
        let Block::List { items, .. } = self else { return None };
        Some(items.iter().map(|(_, blocks)| &blocks[..]).collect())
    }

    /// The blocks directly inside it.
    pub(crate) fn children(&self) -> Vec<&Block> {
        match self {
            Block::List { items, .. } => items.iter().flat_map(|(_, blocks)| blocks).collect(),
            Block::Quote(body) | Block::Details { body, .. } => body.iter().collect(),
            Block::Heading(..) | Block::Paragraph(_) | Block::Code(..) | Block::Table(_) => {
                Vec::new()
            }
        }
    }
}

/// A block and the line in which it begins.
pub(crate) type Placed = (usize, Block);

/// The blocks of a text.
pub(crate) fn blocks(text: &str) -> Vec<Placed> {
    let mut blocks = reader::read(text, false);
    let (mut line, mut counted) = (1, 0);
    for (place, _) in &mut blocks {
        line += text[counted..*place].matches('\n').count();
        (counted, *place) = (*place, line);
    }
    blocks
}

/// Blocks as plain text.
pub fn plain(inlines: &[Inline]) -> String {
    let mut text = String::new();
    for inline in inlines {
        match inline {
            Inline::Text(part) | Inline::Code(part) => text.push_str(part),
            Inline::Strong(inner) | Inline::Emphasis(inner) | Inline::Link { text: inner, .. } => {
                text.push_str(&plain(inner));
            }
            Inline::Image { description, .. } => text.push_str(description),
            Inline::Break => text.push(' '),
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(text: &str) -> Inline {
        Inline::Text(text.into())
    }

    #[test]
    fn markdown_becomes_blocks_with_their_lines() {
        let found = blocks("# A *title*\n\nOne `n1`\ntwo.\n\n```dynamo\nuntil x\n```\n");
        let title = vec![text("A "), Inline::Emphasis(vec![text("title")])];
        let one = vec![text("One "), Inline::Code("n1".into()), Inline::Break, text("two.")];
        assert_eq!(
            found,
            [
                (1, Block::Heading(1, title)),
                (3, Block::Paragraph(one)),
                (6, Block::Code("dynamo".into(), "until x\n".into())),
            ]
        );
    }

    #[test]
    fn answers_are_ticked_and_may_have_their_reason() {
        let found = blocks("- [ ] No\n- [x] Yes\n  - Because.\n");
        let [(1, Block::List { items, start: None })] = &found[..] else { panic!("{found:?}") };
        assert_eq!(items[0], (Some(false), vec![Block::Paragraph(vec![text("No")])]));
        assert_eq!(items[1].0, Some(true));
        assert!(matches!(&items[1].1[..], [Block::Paragraph(_), Block::List { .. }]));
    }

    #[test]
    fn markup_of_the_page_stays_text() {
        let found = blocks("Press <b onclick=\"x\">here</b>.\n\n<script>alert(1)</script>\n");
        let Block::Paragraph(inlines) = &found[0].1 else { panic!("{found:?}") };
        assert_eq!(plain(inlines), "Press <b onclick=\"x\">here</b>.");
        assert!(format!("{:?}", found[1]).contains("<script>alert(1)</script>"), "{found:?}");
    }

    #[test]
    fn a_text_that_is_nested_too_deeply_is_shown_as_it_stands() {
        let text = format!("{}x", ">".repeat(10_000));
        assert_eq!(blocks(&text), [(1, Block::Paragraph(vec![Inline::Text(text.clone())]))]);
    }
}
