//! The texts of All keys during a fault: the keys at risk, and those for which requests work.

use dynamo_analysis::overview::{Inventory, Outage, Predictions, Risk};
use dynamo_explain::phrases::overview::{refuge_words, up_word, working_keys};
use dynamo_sim::english;

use super::legend::{self, Line};
use crate::layout::area::Area;
use crate::palette::risk_class;
use crate::shape::Item;
use crate::stage::parts::room::{Room, edges};
use crate::stage::parts::scene::Scene;
use crate::text::{SMALLEST, centred, text_width};

/// The IDs of the short counts. The first is also their heading.
const SHORT: [[&str; 3]; 2] =
    [["sloppy", "sloppy.put", "sloppy.get"], ["strict", "strict.put", "strict.get"]];

/// What is said of the keys with a risk, in full and for a narrow stage.
fn predicate(outage: &Outage, risk: Risk) -> [String; 2] {
    let (up, client) = (up_word(outage), outage.client);
    let (long, short) = match risk {
        Risk::Lost => ("lost for good".into(), "lost"),
        Risk::Stranded => (format!("only {}", refuge_words(outage)), "stranded"),
        Risk::Unreachable if outage.is_partition => {
            (format!("unreachable for {client}"), "unreachable")
        }
        Risk::Unreachable => ("unreachable".into(), "unreachable"),
        Risk::Stale => (format!("with only stale copies {up}"), "out of date"),
        Risk::One => (format!("with only one copy {up}"), "with 1 copy"),
        _ if outage.is_partition => (format!("reachable for {client}"), "reachable"),
        _ => ("reachable".into(), "reachable"),
    };
    [long, short.into()]
}

/// Draws the count of the worst risk as the headline, and the other counts below it. Each leads to one
/// of its keys.
pub(in crate::stage) fn paint_headline(
    scene: &Scene<'_>,
    inventory: &Inventory,
    outage: &Outage,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    // For clients, that matters more than where the copies are. Only a loss is worse.
    if scene.are_requests_failing && outage.worst() != Risk::Lost {
        return paint_failing(scene, room, items);
    }
    let (plan, worst, all) = (scene.plan, outage.worst(), outage.risks.len());
    let classes = |risk| match risk {
        Risk::Lost | Risk::Stranded | Risk::Unreachable => ["headline alarm", "note alarm"],
        Risk::Stale | Risk::One => ["headline warning", "note warning"],
        _ => ["headline", "note"],
    };
    let count = if worst > Risk::One { all } else { outage.count(worst) as usize };
    let (share, large) =
        (format!("{count} of {}", english::counted(all, "key")), legend::headline_font(plan));
    let small = (large * 0.6).max(SMALLEST);
    let block = |first: String, second: Option<String>, is_short: bool| {
        let ([headline, note], key) = (classes(worst), outage.example(inventory, worst));
        let mut lines =
            Vec::from([Line { font: large, key, ..Line::new("risk", headline, first) }]);
        lines.extend(second.map(|it| Line { font: small, ..Line::new("risk.more", note, it) }));
        for risk in [Risk::Stranded, Risk::Unreachable, Risk::Stale, Risk::One] {
            let key = outage.example(inventory, risk);
            if key.is_some() && risk > worst && !scene.is_brief {
                let words = &predicate(outage, risk)[usize::from(is_short)];
                let text = format!("{} {words}", outage.count(risk));
                lines.push(Line {
                    font: small,
                    key,
                    ..Line::new(risk_class(risk), classes(risk)[1], text)
                });
            }
        }
        lines
    };
    let [long, short] = predicate(outage, worst);
    let blocks = [
        block(format!("{share} {long}"), None, false),
        block(share.clone(), Some(long.clone()), false),
        block(share.clone(), Some(long), true),
        block(share, Some(short.clone()), true),
        block(format!("{count} of {all}"), Some(short), true),
    ];
    match blocks.iter().find(|it| legend::fits(plan, it, [0.0, 0.0], room)) {
        Some(lines) => legend::force(plan, lines, [0.0, 0.0], room, items),
        None => {
            let (headline, others) = blocks[if all < 100 { 3 } else { 4 }].split_at(2);
            legend::force(plan, headline, [0.0, 0.0], room, items);
            legend::paint(plan, others, [1.0, 0.0], room, items);
        }
    }
}

/// Draws the headline of traffic that fails, in the largest form that leaves the ring free.
fn paint_failing(scene: &Scene<'_>, room: &mut Room<'_>, items: &mut Vec<Item>) {
    let block = |font: f64, texts: &[&str]| -> Vec<Line<'_>> {
        let line = |(id, text): (&'static str, &&str)| Line {
            font,
            ..Line::new(id, "headline alarm", text.to_string())
        };
        ["failing", "failing.more"].into_iter().zip(texts).map(line).collect()
    };
    let large = legend::headline_font(scene.plan);
    let blocks = [
        block(large, &["All requests fail"]),
        block(large, &["All requests", "fail"]),
        block(large, &["Requests", "fail"]),
    ];
    let smallest = block(SMALLEST, &["Requests", "fail"]);
    let fitting = blocks.iter().find(|lines| legend::fits(scene.plan, lines, [0.0, 0.0], room));
    legend::force(scene.plan, fitting.unwrap_or(&smallest), [0.0, 0.0], room, items);
}

/// Draws for how many keys a put and a get would work. Embeds, slides and exports have no side view
/// that could say it.
pub(in crate::stage) fn paint_availability(
    scene: &Scene<'_>,
    inventory: &Inventory,
    outage: &Outage,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let all = outage.availability(scene.view, inventory);
    let block = |font: f64,
                 title: String,
                 [put, get]: [&str; 2],
                 text: &dyn Fn(&str, &[Predictions; 2]) -> String| {
        let row = |id, text| Line { font, class: "note plain works", ..Line::plain(id, text) };
        let title = Line { font, ..Line::new("works", "note works", title) };
        [title, row("works.put", text(put, &all.puts)), row("works.get", text(get, &all.gets))]
    };
    let (_, r, w) = scene.view.settings.quorum.into();
    let both = |verb: &str, [sloppy, strict]: &[Predictions; 2]| {
        format!("{verb}: {} if sloppy, {} if strict", working_keys(sloppy), working_keys(strict))
    };
    for font in [14.0, SMALLEST] {
        let lines = block(font, format!("Keys that work (R={r}, W={w})"), ["put", "get"], &both);
        if legend::fits(scene.plan, &lines, [1.0, 1.0], room) {
            return legend::force(scene.plan, &lines, [1.0, 1.0], room, items);
        }
    }
    // A phone has room for one kind of quorum in each lower corner.
    for (column, ids) in SHORT.into_iter().enumerate().filter(|_| scene.plan.size.width >= 300.0) {
        let mut lines = block(
            SMALLEST,
            format!("if {}", ids[0]),
            ["writable", "read fresh"],
            &|ability, predictions| format!("{} {ability}", working_keys(&predictions[column])),
        );
        lines.iter_mut().zip(ids).for_each(|(line, id)| line.id = id);
        legend::force(scene.plan, &lines, [column as f64 * 0.99, 1.0], room, items);
    }
}

/// Draws the client whose reach is shown, on its side of a partition.
pub(in crate::stage) fn paint_client(
    scene: &Scene<'_>,
    outage: &Outage,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let (plan, client) = (scene.plan, outage.client);
    let reached = plan.sides.reached_by(scene.view, client);
    let text = match reached.len() {
        0 => format!("{client}: isolated"),
        1 if plan.size.width > 500.0 => format!("client {client}"),
        1 => format!("{client}"),
        sides => format!("{client}: on {sides} sides"),
    };
    let size = (text_width(&text, SMALLEST) + 14.0, 22.0);
    let inside = (0..96).map(|it: u8| plan.polar(f64::from(it), plan.band * f64::from(it) / 128.0));
    let is_own = |at| plan.regions.iter().all(|it| !it.contains(at) || reached.contains(&it.side));
    let places = inside.map(|at| Area::new(at, size)).chain(edges(plan, size));
    if let Some(area) = room.take_clear(places.filter(|it| reached.is_empty() || is_own(it.at))) {
        items.push(Item::new("reach.plate", "client viewer", area.shape(11.0)));
        items.push(Item::new("reach.client", "name inverse", centred(area.at, text, SMALLEST)));
    }
}
