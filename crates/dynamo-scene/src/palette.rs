//! The colours of nodes.

use dynamo_core::NodeId;

/// Colours repeat after twelve nodes; labels tell the rest apart.
const CLASSES: [&str; 12] =
    ["h0", "h1", "h2", "h3", "h4", "h5", "h6", "h7", "h8", "h9", "h10", "h11"];

/// The CSS class that sets `--node-hue` to a node's colour, in SVG and in HTML.
pub fn node_class(node: NodeId) -> &'static str {
    CLASSES[usize::from(node.0.saturating_sub(1)) % CLASSES.len()]
}
