//! The part of a lesson's text that is meant for its reader.

use dynamo_lessons::Block;

/// The blocks without those meant for the engine, which stay in the text if they are misspelled.
pub(super) fn prose(blocks: &[Block]) -> Vec<Block> {
    let is_prose = |it: &&Block| !matches!(it, Block::Code(name, _) if name.starts_with("dynamo-"));
    blocks.iter().filter(is_prose).cloned().collect()
}
