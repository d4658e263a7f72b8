//! Chooses one text for each version in a picture. Tiles and messages show that text or only the
//! version's letter, and different values never have the same text.

use dynamo_analysis::letters::is_own_label;
use dynamo_explain::excerpt;

use super::tile::Tile;
use crate::stage::parts::chip::{Chip, Space, Texts};
use crate::stage::parts::scene::Scene;

/// Among more messages than this, only versions that a tile shows have a text.
const MOST_FLIGHTS: usize = 24;

/// A version, and the places that have a say in its text.
struct Version {
    chip: Chip,
    nodes: Vec<Space>,
    others: Vec<Space>,
    text: String,
}

impl Version {
    fn new(chip: Chip) -> Self {
        Version { chip, nodes: Vec::new(), others: Vec::new(), text: String::new() }
    }

    /// Its value, unless its name says that already.
    fn value(&self) -> Option<&str> {
        let value = self.chip.source.as_ref()?.value.as_ref()?.as_str();
        (!is_own_label(&self.chip.name, value)).then_some(value)
    }

    fn fits_in(&self, spaces: &[Space], text: &str) -> bool {
        // The mark of an excerpt is not worth a line.
        let is_good = |lines: Vec<&str>| !matches!(lines[..], [_, "…}"]);
        spaces.iter().all(|space| self.chip.lines(text, *space).is_some_and(is_good))
    }

    fn fits(&self, text: &str) -> bool {
        self.fits_in(&self.nodes, text) && self.fits_in(&self.others, text)
    }

    /// A value that is whole on the nodes is not shortened for a client.
    fn best_text(&self, scene: &Scene<'_>) -> String {
        let is_whole = !self.nodes.is_empty() && self.fits_in(&self.nodes, &self.chip.longest);
        match &self.chip.source {
            Some(source) if !is_whole => scene.excerpt(source, &|text| self.fits(text)),
            _ => self.chip.longest.clone(),
        }
    }

    /// The other values that its text also stands for.
    fn rivals<'a>(&self, all: &'a [Version]) -> Vec<&'a str> {
        let alike = all.iter().filter(|other| other.text == self.text);
        alike.filter_map(Version::value).filter(|value| Some(*value) != self.value()).collect()
    }
}

/// The texts for tiles that have been measured: the nodes, then the clients.
pub(super) fn choose(scene: &Scene<'_>, tiles: &[Tile]) -> Texts {
    let mut all = versions(scene, tiles);
    for version in &mut all {
        version.text = version.best_text(scene);
    }
    let distinct = |version: &Version| match (version.value(), version.rivals(&all)) {
        (Some(value), rivals) if !rivals.is_empty() => {
            excerpt::from_difference(value, &rivals, &|text| version.fits(text))
        }
        _ => version.text.clone(),
    };
    let texts: Vec<String> = all.iter().map(distinct).collect();
    all.iter_mut().zip(texts).for_each(|(version, text)| version.text = text);
    let unique = all.iter().filter(|version| version.rivals(&all).is_empty());
    unique.filter_map(|version| Some((version.chip.put()?, version.text.clone()))).collect()
}

fn versions(scene: &Scene<'_>, tiles: &[Tile]) -> Vec<Version> {
    let find =
        |all: &[Version], chip: &Chip| all.iter().position(|known| known.chip.put() == chip.put());
    let mut all = Vec::new();
    for tile in tiles {
        for (chip, space) in tile.spaces() {
            let index = find(&all, chip).unwrap_or_else(|| {
                all.push(Version::new(chip.clone()));
                all.len() - 1
            });
            let version = &mut all[index];
            // A client that is smaller than the nodes does not shorten their text.
            if !tile.content.is_client() {
                version.nodes.push(space);
            } else if tile.detail <= scene.plan.detail || version.nodes.is_empty() {
                version.others.push(space);
            }
        }
    }
    let (flights, detail) = (&scene.view.flights, scene.plan.detail);
    if detail.has_values() && !scene.is_fast && flights.len() <= MOST_FLIGHTS {
        let space = Space { width: detail.size().0 - 12.0, lines: 1 };
        for chip in flights.values().flat_map(|flight| scene.carried(&flight.message)) {
            if find(&all, &chip).is_none() {
                all.push(Version { others: Vec::from([space]), ..Version::new(chip) });
            }
        }
    }
    all
}
