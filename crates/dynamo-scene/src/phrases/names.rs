//! Display names of nodes. They are looked up by ID, never substituted in finished text, because
//! a key or value may look like a node ID.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_core::ring::Layout;
use dynamo_core::{Endpoint, NodeId};
use dynamo_sim::{Command, Setup, View};

use super::text::listed;
use crate::letters::letter;

/// The display names of a run's nodes. The default uses node IDs, such as `n3`.
#[derive(Clone, Copy, Debug, Default)]
pub struct Names<'a>(Option<&'a Layout>);

impl<'a> Names<'a> {
    /// The names in a view.
    pub fn of(view: &'a View) -> Self {
        Names(Some(view.ring.layout()))
    }

    /// The names that a setup defines.
    pub fn of_setup(setup: &'a Setup) -> Self {
        Names(Some(&setup.layout))
    }

    /// The name of a node.
    pub fn node(self, node: NodeId) -> String {
        self.0.map_or_else(|| node.to_string(), |layout| layout.name(node))
    }

    /// The name of the version with this number: a letter, or a number from 1 if a node is named
    /// by a letter.
    #[doc(hidden)]
    pub fn version(self, index: usize) -> String {
        if self.has_numbered_versions() { (index + 1).to_string() } else { letter(index) }
    }

    pub(crate) fn has_numbered_versions(self) -> bool {
        self.0.is_some_and(|layout| layout.names.iter().any(|name| name.len() == 1))
    }

    /// The name of a node or client.
    pub fn endpoint(self, endpoint: Endpoint) -> String {
        match endpoint {
            Endpoint::Node(node) => self.node(node),
            Endpoint::Client(client) => client.to_string(),
        }
    }

    /// A list for a sentence: `A, B and c1`.
    pub fn list(self, endpoints: &[Endpoint]) -> String {
        let names: Vec<String> = endpoints.iter().map(|it| self.endpoint(*it)).collect();
        listed(&names)
    }

    /// A command in script syntax: `crash B`.
    pub fn command(self, command: &Command) -> String {
        let layout = self.0.cloned().unwrap_or_default();
        Setup { layout, ..Setup::default() }.quote_command(command)
    }
}
