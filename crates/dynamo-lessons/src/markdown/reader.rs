//! Builds blocks from the parser's events. Of HTML, only comments and `<details>` are understood.

use std::mem::take;

use pulldown_cmark::{CodeBlockKind, Event, LinkType, OffsetIter, Options, Parser, Tag};

use super::{Block, Inline, Placed, plain, urls};

/// A text that is nested deeper than this is shown verbatim.
const DEEPEST: usize = 30;
const DEEPEST_DETAILS: usize = 4;

/// The blocks of a text, with their byte offsets. `is_html` is set for text inside an HTML block.
pub(super) fn read(text: &str, is_html: bool) -> Vec<Placed> {
    let options =
        Options::ENABLE_TASKLISTS | Options::ENABLE_SMART_PUNCTUATION | Options::ENABLE_TABLES;
    let mut depth = 0;
    let is_too_deep = Parser::new_ext(text, options).any(|event| {
        depth += usize::from(matches!(event, Event::Start(_)));
        depth -= usize::from(matches!(event, Event::End(_)));
        depth > DEEPEST
    });
    if is_too_deep {
        return vec![(0, Block::Paragraph(vec![Inline::Text(text.to_string())]))];
    }
    Reader { events: Parser::new_ext(text, options).into_offset_iter(), is_html }.container().blocks
}

/// The content of a document, quote or list item.
#[derive(Default)]
struct Container {
    blocks: Vec<Placed>,
    is_ticked: Option<bool>,
    /// The offset of the current event.
    at: usize,
    /// The paragraph that is being read.
    paragraph: Vec<Inline>,
    /// For each open `<details>`, the index of its first block and its summary.
    details: Vec<(usize, String)>,
}

impl Container {
    fn end_paragraph(&mut self) {
        let text = take(&mut self.paragraph);
        if !plain(&text).trim().is_empty()
            || text.iter().any(|it| matches!(it, Inline::Link { .. } | Inline::Image { .. }))
        {
            self.blocks.push((self.at, Block::Paragraph(text)));
        }
    }

    fn push(&mut self, block: Block) {
        self.end_paragraph();
        self.blocks.push((self.at, block));
    }

    fn tag(&mut self, tag: &str) {
        if tag != COMMENT {
            self.end_paragraph();
        }
        let depth = self.details.len();
        match (tag, self.details.last_mut()) {
            ("</summary", Some((start, summary))) => {
                for (_, block) in self.blocks.drain(*start..) {
                    if let Block::Paragraph(text) | Block::Heading(_, text) = block {
                        summary.push_str(plain(&text).trim());
                    }
                }
            }
            ("</details", Some((start, summary))) => {
                let body = self.blocks.drain(*start..).map(|(_, block)| block).collect();
                let details = Block::Details { summary: take(summary), body };
                self.details.pop();
                self.push(details);
            }
            ("<details", _) if depth < DEEPEST_DETAILS => {
                self.details.push((self.blocks.len(), String::new()));
            }
            _ => {}
        }
    }

    fn close_details(&mut self) {
        self.end_paragraph();
        while !self.details.is_empty() {
            self.tag("</details");
        }
    }

    /// The text between the known tags of an HTML block is Markdown again.
    fn html(&mut self, mut html: &str) {
        while !html.is_empty() {
            let next =
                html.match_indices('<').find_map(|(at, _)| Some((at, known_tag(&html[at..])?)));
            let (at, tag) = next.unwrap_or((html.len(), COMMENT));
            read(html[..at].trim(), true).into_iter().for_each(|(_, block)| self.push(block));
            self.tag(tag);
            html = html[at..]
                .split_once(if tag == COMMENT { "-->" } else { ">" })
                .map_or("", |it| it.1);
        }
    }
}

const COMMENT: &str = "<!--";

/// The known tag with which a text starts.
fn known_tag(html: &str) -> Option<&'static str> {
    let starts = |tag: &&str| html.get(..tag.len()).is_some_and(|it| it.eq_ignore_ascii_case(tag));
    [COMMENT, "<details", "</details", "<summary", "</summary"].into_iter().find(starts)
}

struct Reader<'a> {
    events: OffsetIter<'a>,
    is_html: bool,
}

impl<'a> Reader<'a> {
    /// The next event inside the current element, and its offset.
    fn child(&mut self) -> Option<(Event<'a>, usize)> {
        let (event, range) = self.events.next()?;
        (!matches!(event, Event::End(_))).then_some((event, range.start))
    }

    fn children<T>(&mut self, read: fn(&mut Self) -> T) -> Vec<T> {
        std::iter::from_fn(|| self.child().map(|_| read(self))).collect()
    }

    fn container(&mut self) -> Container {
        let mut container = Container::default();
        while let Some((event, at)) = self.child() {
            container.at = at;
            self.add(event, &mut container);
        }
        container.close_details();
        container
    }

    fn item(&mut self) -> (Option<bool>, Vec<Block>) {
        let Container { is_ticked, blocks, .. } = self.container();
        (is_ticked, blocks.into_iter().map(|(_, block)| block).collect())
    }

    fn add(&mut self, event: Event<'a>, to: &mut Container) {
        match event {
            Event::Start(Tag::Paragraph) => {
                while let Some((event, _)) = self.child() {
                    self.add(event, to);
                }
                to.end_paragraph();
            }
            Event::Start(Tag::Heading { level, .. }) => {
                // A missing end tag must not swallow the following steps.
                if level as usize <= 2 {
                    to.close_details();
                }
                to.push(Block::Heading((level as usize).min(3), self.inlines()));
            }
            Event::Start(Tag::BlockQuote(_)) => to.push(Block::Quote(self.item().1)),
            Event::Start(Tag::CodeBlock(kind)) => {
                let language = match kind {
                    CodeBlockKind::Fenced(language) => language.to_lowercase(),
                    CodeBlockKind::Indented => String::new(),
                };
                to.push(Block::Code(language, plain(&self.inlines())));
            }
            Event::Start(Tag::HtmlBlock) if self.is_html => {
                to.push(Block::Paragraph(self.inlines()))
            }
            Event::Start(Tag::HtmlBlock) => to.html(&plain(&self.inlines())),
            Event::Start(Tag::List(start)) => {
                let items = self.children(Self::item);
                let is_quiz = items.iter().any(|(is_ticked, _)| is_ticked.is_some());
                // A list of options never continues an earlier list.
                let start = if is_quiz { start.and(Some(1)) } else { start };
                to.push(Block::List { start, items });
            }
            Event::Start(Tag::Table(_)) => {
                to.push(Block::Table(self.children(|row| row.children(Self::inlines))));
            }
            Event::TaskListMarker(is_ticked) => to.is_ticked = Some(is_ticked),
            Event::InlineHtml(html) if let Some(tag) = known_tag(&html) => to.tag(tag),
            event => to.paragraph.extend(self.inline(event)),
        }
    }

    fn inlines(&mut self) -> Vec<Inline> {
        let mut inlines = Vec::new();
        while let Some((event, _)) = self.child() {
            inlines.extend(self.inline(event));
        }
        inlines
    }

    fn inline(&mut self, event: Event<'a>) -> Option<Inline> {
        Some(match event {
            Event::InlineHtml(html) if html.starts_with(COMMENT) => return None,
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => {
                Inline::Text(text.to_string())
            }
            Event::Code(text) => Inline::Code(text.to_string()),
            Event::SoftBreak | Event::HardBreak => Inline::Break,
            Event::Start(Tag::Strong) => Inline::Strong(self.inlines()),
            Event::Start(Tag::Link { link_type, dest_url, .. }) => {
                let scheme = if link_type == LinkType::Email { "mailto:" } else { "" };
                urls::link(format!("{scheme}{dest_url}"), self.inlines())
            }
            Event::Start(Tag::Image { dest_url, .. }) => {
                urls::image(dest_url.to_string(), self.inlines())
            }
            Event::Start(_) => Inline::Emphasis(self.inlines()),
            _ => return None,
        })
    }
}
