//! The options of an address that name the open layers. `docs/formats.md` lists those of links.

use dynamo_analysis::overview::Mode;
use dynamo_core::Key;
use dynamo_sim::Moment;
use dynamo_sim::history::PickName;
use dynamo_sim::history::link::{Link, pack, unpack};
use dynamo_sim::script::{MAX_TEXT_BYTES, node};

use super::Text;
use crate::commands::what_if::WhatIf;
use crate::document::Side;
use crate::overlays::Enlarged;
use crate::overlays::Layers;
use crate::overlays::question::QuestionName;
use crate::overlays::stored_why::StoredWhy;
use crate::session::Session;
use crate::tool::Tool;
use crate::trace::asked::request_named;

const TOOLS: [(&str, Tool); 8] = [
    ("menu", Tool::All),
    ("faults", Tool::Faults),
    ("settings", Tool::Settings),
    ("log", Tool::Log),
    ("checks", Tool::Checks),
    ("steps", Tool::Steps),
    ("branches", Tool::Branches),
    ("risks", Tool::Risks),
];

const ROOMS: [(&str, Enlarged); 2] = [("stage", Enlarged::Stage), ("window", Enlarged::Window)];

impl Layers {
    /// Adds their options. What matters least comes last, where a link is most often cut off.
    pub(super) fn print(&self, text: &mut Text) {
        text.add("merge", self.merge);
        text.add("enlarged", name_in(&ROOMS, self.enlarged));
        text.add("tool", name_in(&TOOLS, self.tool));
        text.add("inspector", self.inspector.as_ref().map(PickName::as_str));
        if let Some(why) = &self.why {
            text.add("why", why.request);
            text.add("story", why.story.as_ref().map(print_question));
            text.add("why-run", (why.side == Side::Variant).then_some("variant"));
            text.add("why-step", why.step.map(|step| step + 1));
            text.add("why-at", why.moment);
            text.add("why-until", why.until);
            text.add("why-from", why.asked_at);
            text.add("why-mode", why.mode_before.map(Mode::name));
        }
        text.add("replay", self.replay.as_ref().map(WhatIf::packed));
        text.add("turn", self.turn.map(|turn| turn + 1));
    }

    /// Reads one option. `None` if it is one of theirs, and its value is damaged.
    pub(in crate::address) fn read(&mut self, name: &str, value: &str) -> Option<()> {
        match name {
            "merge" => self.merge = Some(request_named(value)?),
            "enlarged" => self.enlarged = Some(named_in(&ROOMS, value)?),
            "tool" => self.tool = Some(named_in(&TOOLS, value)?),
            "inspector" => self.inspector = Some(PickName::new(value)?),
            "why" => self.why.get_or_insert_default().request = Some(request_named(value)?),
            "story" => self.why.get_or_insert_default().story = Some(parse_question(value)?),
            "replay" => self.replay = Some(WhatIf::unpack(value)?),
            "turn" => self.turn = Some(index(value)?),
            _ if name.starts_with("why-") => {
                // Without a subject, which comes first, these describe nothing.
                let mut unused = StoredWhy::default();
                read_position(self.why.as_mut().unwrap_or(&mut unused), name, value)?;
            }
            _ => {}
        }
        Some(())
    }
}

fn read_position(why: &mut StoredWhy, name: &str, value: &str) -> Option<()> {
    match name {
        "why-run" => why.side = (value == "variant").then_some(Side::Variant)?,
        "why-step" => why.step = Some(index(value)?),
        "why-at" => why.moment = Some(moment(value)?),
        "why-until" => why.until = Some(moment(value)?),
        "why-from" => why.asked_at = Some(moment(value)?),
        "why-mode" => why.mode_before = Some(Mode::named(value)?),
        _ => {}
    }
    Some(())
}

fn print_question(name: &QuestionName) -> String {
    match name {
        QuestionName::Result(request) => format!("result-{request}"),
        QuestionName::Flag(request) => format!("flag-{request}"),
        QuestionName::Replica { node, key, at } => {
            format!("replica-{node}-{at}-{}", pack(key.as_str()))
        }
        QuestionName::Event { at, index } => format!("event-{at}-{}", index + 1),
    }
}

fn parse_question(text: &str) -> Option<QuestionName> {
    // A packed key may contain the separator.
    let words: Vec<&str> = text.splitn(4, '-').collect();
    Some(match words[..] {
        ["result", request] => QuestionName::Result(request_named(request)?),
        ["flag", request] => QuestionName::Flag(request_named(request)?),
        ["replica", name, at, key] => QuestionName::Replica {
            node: node(name)?,
            key: Key::new(unpacked(key)?).ok()?,
            at: moment(at)?,
        },
        ["event", at, number] => QuestionName::Event { at: moment(at)?, index: index(number)? },
        _ => return None,
    })
}

/// An address counts from 1.
fn index(number: &str) -> Option<usize> {
    number.parse::<usize>().ok()?.checked_sub(1)
}

/// Reads a moment as a link's `t` has it.
fn moment(text: &str) -> Option<Moment> {
    Some(Link::of(Session::blank(), &format!("t={text}")).ok()?.bookmark?.moment)
}

fn unpacked(packed: &str) -> Option<String> {
    unpack(packed, MAX_TEXT_BYTES).ok()
}

fn name_in<T: Copy + PartialEq>(
    names: &[(&'static str, T)],
    value: Option<T>,
) -> Option<&'static str> {
    names.iter().find(|(_, known)| Some(*known) == value).map(|(name, _)| *name)
}

fn named_in<T: Copy>(names: &[(&str, T)], name: &str) -> Option<T> {
    names.iter().find(|(known, _)| *known == name).map(|(_, value)| *value)
}
