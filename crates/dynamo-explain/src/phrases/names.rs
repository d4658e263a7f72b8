//! Display names of nodes and versions. They are looked up by ID, never substituted in finished
//! text, because a key or value may look like a node ID.

use dynamo_analysis::letters::{Letters, letter};
use dynamo_core::ring::Layout;
use dynamo_core::{Endpoint, NodeId, RequestId};
use dynamo_sim::data_centres::DataCentres;
use dynamo_sim::{Command, Run, Setup, View};

use super::text::listed;

/// The display names of a run's nodes and versions. The default uses node IDs, such as `n3`.
#[derive(Clone, Copy, Debug, Default)]
pub struct Names<'a> {
    layout: Option<&'a Layout>,
    labels: &'a [(RequestId, String)],
}

impl<'a> Names<'a> {
    /// The names in a view.
    pub fn of(view: &'a View) -> Self {
        Names { layout: Some(view.ring.layout()), labels: view.requests.labels() }
    }

    /// The names in every view of a run.
    pub fn of_run(run: &'a Run) -> Self {
        Names { labels: run.labels(), ..Names::of_setup(&run.script().setup) }
    }

    /// The names that a setup defines.
    pub fn of_setup(setup: &'a Setup) -> Self {
        Names { layout: Some(&setup.layout), labels: &[] }
    }

    /// The name of a node.
    pub fn node(self, node: NodeId) -> String {
        self.layout.map_or_else(|| node.to_string(), |layout| layout.name(node))
    }

    /// The name of the version that a put wrote, given its number among those of its key.
    pub fn version(self, put: RequestId, number: usize) -> String {
        self.label(put).map_or_else(|| self.unlabelled(number), String::from)
    }

    /// The names of the versions of a key that have these numbers.
    pub fn versions(self, letters: &Letters, numbers: &[usize]) -> Vec<String> {
        numbers
            .iter()
            .filter_map(|&number| Some(self.version(letters.put(number)?, number)))
            .collect()
    }

    /// The label of a put's version, such as `D3`.
    pub fn label(self, put: RequestId) -> Option<&'a str> {
        let index = self.labels.binary_search_by_key(&put, |(labelled, _)| *labelled).ok()?;
        Some(&self.labels[index].1)
    }

    /// The name of a version without a label: a letter, or a number from 1 if a node is named by a
    /// letter.
    pub fn unlabelled(self, index: usize) -> String {
        if self.has_numbered_versions() { (index + 1).to_string() } else { letter(index) }
    }

    pub(crate) fn has_numbered_versions(self) -> bool {
        self.layout.is_some_and(|layout| layout.names.iter().any(|name| name.len() == 1))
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

    /// The names in a group. A data centre whose nodes are all in it stands for them and its clients.
    pub fn group(self, endpoints: &[Endpoint], centres: &DataCentres) -> Vec<String> {
        let (mut names, rest) = centres.divide(endpoints);
        names.extend(rest.into_iter().map(|endpoint| self.endpoint(endpoint)));
        names
    }

    /// A list of nodes for a sentence: `A, B and C`.
    pub fn nodes(self, nodes: &[NodeId]) -> String {
        listed(&nodes.iter().map(|node| self.node(*node)).collect::<Vec<_>>())
    }

    /// A command in script syntax: `crash B`.
    pub fn command(self, command: &Command) -> String {
        let layout = self.layout.cloned().unwrap_or_default();
        Setup { layout, ..Setup::default() }.quote_command(command)
    }
}
