//! What a partition means for the boxes of data centres. On a ring, nothing here applies.

use dynamo_analysis::pick::Pick;
use dynamo_core::Endpoint;

use super::scene::Scene;
use crate::layout::Way;
use crate::layout::sites::Site;

/// How far outside a box the messages end that a partition stops.
const BARRIER: f64 = 5.0;

pub(in crate::stage) fn is_cut_off(scene: &Scene<'_>, site: &Site) -> bool {
    scene.plan.boxes.as_ref().is_some_and(|boxes| boxes.is_cut_off(site, &scene.view.links.cuts))
}

/// Whether the cut link between two boxes shows that these endpoints cannot reach each other.
pub(in crate::stage) fn are_separated(scene: &Scene<'_>, from: Endpoint, to: Endpoint) -> bool {
    let Some(boxes) = &scene.plan.boxes else { return false };
    let [one, other] = [from, to].map(|end| boxes.site_of(end).map(|site| &site.centre));
    one.zip(other).is_some_and(|(one, other)| one.is_separated_from(other, &scene.view.links.cuts))
}

/// The fraction of its way at which a message between separated boxes ends: at the edge of the one that is
/// cut off, or else of its receiver's.
pub(in crate::stage) fn barrier(
    scene: &Scene<'_>,
    [from, to]: [Endpoint; 2],
    way: &Way,
) -> Option<f64> {
    const STEPS: u8 = 100;
    let boxes = scene.plan.boxes.as_ref().filter(|_| are_separated(scene, from, to))?;
    let own = boxes.site_of(from)?;
    let other = boxes.site_of(to)?;
    let mut parts = (0..=STEPS).map(|step| f64::from(step) / f64::from(STEPS));
    let is_outside = |site: &Site, part: f64| site.frame.distance(way.at(part)) >= BARRIER;
    match is_cut_off(scene, own) && !is_cut_off(scene, other) {
        true => parts.find(|part| is_outside(own, *part)),
        false => parts.rfind(|part| is_outside(other, *part)),
    }
}

/// The only box that is cut off. Of two boxes, both are or neither is.
pub(in crate::stage) fn isolated<'a>(scene: &Scene<'a>) -> Option<&'a Site> {
    let sites = &scene.plan.boxes.as_ref()?.sites;
    let mut cut_off = sites.iter().filter(|site| is_cut_off(scene, site));
    cut_off.next().filter(|_| cut_off.next().is_none())
}

/// The side of a partition that a node shows, if the partition runs through a box.
pub(in crate::stage) fn side(scene: &Scene<'_>, pick: &Pick) -> Option<usize> {
    let Pick::Node(node) = pick else { return None };
    let sides = &scene.plan.sides;
    let is_shown = sides.is_split() && scene.plan.boxes.as_ref()?.are_divided(sides);
    is_shown.then(|| sides.side(*node))
}
