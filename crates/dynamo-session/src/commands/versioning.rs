//! The run behind the switch for last write wins.

use dynamo_core::Versioning;
use dynamo_sim::{ParseError, Saved, Tree};

/// The same steps and branches under another scheme. The parser knows which settings exclude it.
pub fn with_versioning(saved: Saved, versions: Versioning) -> Result<Saved, ParseError> {
    let mut setup = saved.tree.trunk().setup.clone();
    let old = format!("\nsetup {setup}\n");
    setup.config.versions = versions;
    let text = saved.to_string().replacen(&old, &format!("\nsetup {setup}\n"), 1);
    let mut saved: Saved = text.parse()?;
    // In a parsed tree, the next command would start a branch.
    if saved.tree.branches().is_empty() {
        saved.tree = Tree::begin(saved.script());
    }
    Ok(saved)
}
