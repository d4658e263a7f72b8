//! Messages as arrows, in the colour of the version that they carry.

use dynamo_analysis::pick::Pick;
use dynamo_core::id::Subject;
use dynamo_core::message::MessageKind;
use dynamo_core::{Message, Store};
use dynamo_explain::phrases::messages::{lost_message, message_title};
use dynamo_explain::phrases::{label, messages};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{Access, EventId, Loss};

use super::Thing;
use super::paint::{Painter, between};
use super::read::Kind;
use crate::layout::area::Area;
use crate::mark::cross;
use crate::palette::hue;
use crate::shape::Shape;

impl Painter<'_> {
    pub(super) fn rungs(&mut self) {
        let (first, marks) = (self.frame.first, self.taken.len());
        for (index, it) in self.events.iter().enumerate().skip(first) {
            match it.kind {
                Kind::Send => self.rung(it.id, Some(index), it.pair.unwrap_or(usize::MAX), marks),
                Kind::Arrive(sent, _) if it.pair < Some(first) => {
                    self.rung(sent, None, index, marks)
                }
                _ => None,
            };
        }
    }

    /// Draws the message between two events. It ends at the edge of any of the first `marks` areas.
    fn rung(&mut self, id: EventId, first: Option<usize>, last: usize, marks: usize) -> Option<()> {
        let (frame, source, names) = (self.frame, self.context.source, self.context.names);
        let (name, message) = source.trace.message(id)?;
        let (from, to) = (frame.lane(name.from), frame.lane(name.to));
        let stub = from.or(to)? + frame.step * 0.45;
        let start =
            frame.point(first.map_or(frame.start, |it| frame.place(it)), from.unwrap_or(stub));
        let whole = [start, frame.point(frame.place(last), to.unwrap_or(stub))];
        let arrival = self.events.get(last);
        let loss =
            arrival.and_then(|it| if let Kind::Arrive(_, loss) = it.kind { loss } else { None });
        let length = start.distance(whole[1]).max(1.0);
        let short = match (arrival, loss) {
            (None, _) => length / 2.0,
            (_, None) => 4.0,
            (_, Some(Loss::ReceiverDown)) => 14.0,
            _ => frame.step * 0.4,
        };
        let mut share = 1.0 - short / length;
        while share > 0.3
            && self.taken[..marks].iter().any(|it| it.distance(between(whole, share)) < 1.0)
        {
            share -= 2.0 / length;
        }
        let end = between(whole, share);

        let request = if let Subject::Request(it) = name.subject { Some(it) } else { None };
        let before = &self.events[..last.min(self.events.len())];
        let find = |kind: Kind| before.iter().rposition(|it| it.kind == kind);
        let started = request.and_then(|it| self.started(find(Kind::Begin(it))?));
        let is_get = started.is_some_and(|it| matches!(it.access, Access::Get { .. }));
        let quorum = request.and_then(|it| find(Kind::Quorum(it, true)));
        let (pick, carried) = (Pick::Message(id), source.letters.carried(message));
        let of_request = request.map_or("", |it| self.picked(&Pick::Request(it)));
        let hue =
            if loss.is_some() { "gone" } else { carried.last().map_or("plain", |it| hue(*it)) };
        let hidden = if from.is_none() { Some(name.from) } else { to.is_none().then_some(name.to) };
        let look = match hidden {
            Some(_) => " hidden-end",
            None if name.kind.is_background() => " background",
            None => "",
        };
        let is_copy = matches!(source.trace.get(id)?.event, TraceEvent::MessageCopied { .. });
        let mut title = message_title(name, message, is_copy, source.letters, names);
        if let Some(why) = loss {
            title = lost_message(title, messages::loss(why));
            self.canvas.add("lost", Shape::Path { d: cross(end, 5.0) }).id =
                format!("loss.{}", id.0);
        } else {
            self.canvas.tip(hue, start, end);
        }
        let class = format!("rung {hue}{look}{}{of_request}", self.picked(&pick));
        let line = self.canvas.line(&class, start, between(whole, share - 4.0 / length));
        (line.id, line.title) = (format!("rung.{}", id.0), Some(title));
        self.taken.push(Area::new(end, (12.0, 12.0)));

        // Where time runs downward there is room only for what is unusual.
        let text = label(message, is_get);
        let is_of_put = name.kind == MessageKind::Write && request.is_some() && !is_get;
        let is_repair =
            message.as_write().is_some_and(|write| !is_of_put || write.slot.store != Store::Main);
        let is_late = matches!(message, Message::ReadReply(_))
            && quorum.is_some_and(|it| before[it].ends[0] == name.to);
        let unusual = match (hidden, loss) {
            (Some(end), _) => Some(("tag", names.endpoint(end))),
            (_, Some(Loss::Taken | Loss::Dropped)) => Some(("fault", "dropped".into())),
            (_, Some(_)) => None,
            _ if is_late => Some(("tag", "too late for R".into())),
            _ => (is_repair || name.kind.is_background()).then(|| ("tag", text.into())),
        };
        match unusual {
            Some((class, text)) => self.labels.insert(0, (class, text, [start, end])),
            None if frame.is_across
                && frame.step > 56.0
                && loss.is_none()
                && self.labels.iter().all(|it| it.1 != text) =>
            {
                let middle = [0.3, 0.7].map(|it| between([start, end], it));
                self.labels.push(("tag minor", text.into(), middle));
            }
            None => {}
        }
        let events: Vec<EventId> =
            [Some(id), arrival.map(|it| it.id)].into_iter().flatten().collect();
        if let Some(number) =
            source.because.iter().filter(|it| events.contains(&it.0)).find_map(|it| it.1)
        {
            self.labels.insert(0, ("met because-number", number.to_string(), [start, end]));
        }
        let to = if loss.is_some() || arrival.is_none() { end } else { whole[1] };
        self.things.push(Thing { events, pick: Some(pick), from: start, to });
        Some(())
    }
}
