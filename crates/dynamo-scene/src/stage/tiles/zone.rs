//! The name of a node's zone, which its tile shows on the ring. Among boxes, its box shows that.

use dynamo_analysis::network;
use dynamo_core::NodeId;

use super::content::{Note, Style};
use crate::stage::parts::scene::Scene;

/// The note's ID.
pub(super) const ZONE: &str = "zone";

/// The note of a node in a cluster with several zones. Its shorter wordings still tell them apart.
pub(super) fn note(scene: &Scene<'_>, node: NodeId) -> Option<Note> {
    let view = scene.view;
    if scene.plan.boxes.is_some() || !network::has_zones(view) {
        return None;
    }
    let name = network::zone(view, node)?.as_str();
    let zones = view.ring.members().iter().map(|member| member.zone.as_str());
    let others: Vec<&str> = zones.filter(|other| *other != name).collect();
    let mut note = Note::new(ZONE, Style::Zone, name).titled(name.into()).optional();
    // Zone names are ASCII.
    for length in (1..name.len()).rev() {
        let start = &name[..length];
        let end = &name[name.len() - length..];
        if !others.iter().any(|other| other.starts_with(start)) {
            note = note.or(format!("{start}…"));
        } else if !others.iter().any(|other| other.ends_with(end)) {
            note = note.or(format!("…{end}"));
        }
    }
    Some(note)
}
