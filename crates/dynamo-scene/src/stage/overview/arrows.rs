//! Labelled arrows between the tiles of All keys and Gossip.

use dynamo_analysis::pick::Pick;
use dynamo_core::NodeId;
use dynamo_sim::trace::EventId;

use crate::layout::area::Area;
use crate::layout::plan::Plan;
use crate::mark::cross;
use crate::shape::{Item, Shape};
use crate::stage::parts::room::{Room, beside};
use crate::stage::parts::scene::Scene;
use crate::text::{SMALLEST, centred, text_width};

pub(in crate::stage) struct Arrow {
    pub from: NodeId,
    pub to: NodeId,
    /// What it means, which begins its ID and is one of its classes.
    pub kind: &'static str,
    /// The class of its colour, unless its kind has one.
    pub tint: Option<&'static str>,
    /// Its label, from the longest wording.
    pub texts: Vec<String>,
    pub title: String,
    /// The part of its way at which it ends in a cross, if it does not arrive.
    pub lost_at: Option<f64>,
    /// The message that a click selects, which is the last one if it stands for several.
    pub message: Option<EventId>,
}

impl Arrow {
    fn id(&self) -> String {
        format!("{}.{}.{}", self.kind, self.from, self.to)
    }

    /// Draws the line, below the tiles.
    pub(crate) fn paint(&self, scene: &Scene<'_>, items: &mut Vec<Item>) {
        let (plan, picked) =
            (scene.plan, self.message.map_or("", |it| scene.mark(&Pick::Message(it))));
        let Some(way) = plan.way(self.from.into(), self.to.into()) else { return };
        let tint = self.tint.map(|tint| format!(" {tint}")).unwrap_or_default();
        let (id, class) = (self.id(), format!("arrow {}{tint}{picked}", self.kind));
        let end = self.lost_at.unwrap_or(1.0);
        let size = if plan.detail.has_body() { 11.0 } else { 7.0 };
        // The line ends inside its head, which would otherwise be blunt.
        let line = Shape::Path { d: way.line(way.before(end, size / 2.0)) };
        items.push(Item::new(&id, &class, line).titled(&self.title));
        let d = if self.lost_at.is_some() {
            cross(way.at(end), 6.0)
        } else {
            way.arrow(end, size) + "Z"
        };
        items.push(Item::new(id + ".head", class + " head", Shape::Path { d }));
        if let Some(id) = self.message {
            let target =
                Item::new(self.id() + ".target", "way-target", Shape::Path { d: way.line(end) });
            items.push(target.titled(&self.title).picking(Pick::Message(id)));
        }
    }

    /// Draws the label on the line or beside it, if there is room.
    pub(crate) fn paint_label(&self, plan: &Plan, room: &mut Room<'_>, items: &mut Vec<Item>) {
        let Some(way) = plan.way(self.from.into(), self.to.into()) else { return };
        let tip = Area::new(way.at(self.lost_at.unwrap_or(1.0)), (18.0, 18.0));
        let size = |text: &str| (text_width(text, SMALLEST * 0.9) + 12.0, 20.0);
        let on_line = self.texts.iter().flat_map(|text| {
            [0.45, 0.3, 0.6, 0.15].map(|part| (text, Area::new(way.at(part), size(text))))
        });
        let middle = Area::new(way.at(0.4), (4.0, 4.0));
        let near =
            self.texts.iter().flat_map(|text| beside(middle, size(text), 2.0).map(|it| (text, it)));
        let mut places = on_line.chain(near);
        if let Some((text, area)) = places.find(|it| !it.1.overlaps(&tip) && room.is_open(&it.1)) {
            room.reserve(area);
            let id = self.id();
            items.push(Item::new(format!("{id}.plate"), "arrow-plate", area.shape(10.0)));
            items.push(Item::new(id + ".label", "note", centred(area.at, text.clone(), SMALLEST)));
        }
    }
}
