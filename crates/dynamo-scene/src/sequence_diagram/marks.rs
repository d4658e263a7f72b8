//! What lies on the lines: stored versions, requests with their results, quorums and commands.

use dynamo_analysis::letters::{is_own_label, parse_label};
use dynamo_analysis::pick::Pick;
use dynamo_analysis::quorums::counted;
use dynamo_core::message::MessageKind;
use dynamo_explain::excerpt;
use dynamo_explain::phrases::text::isolated;
use dynamo_explain::phrases::{length, shortened};
use dynamo_sim::trace::{Access, Ended, Started};
use dynamo_sim::view::RequestView;
use dynamo_sim::{Command, TraceEvent};

use super::Thing;
use super::paint::{Frame, Painter};
use super::read::Kind;
use crate::canvas::{cut, label_width};
use crate::layout::area::Area;
use crate::palette::hue;
use crate::shape::Point;

impl<'a> Painter<'a> {
    fn record(&self, index: usize) -> Option<&'a TraceEvent> {
        Some(&self.context.source.trace.get(self.events.get(index)?.id)?.event)
    }

    pub(super) fn started(&self, index: usize) -> Option<&'a Started> {
        if let TraceEvent::OperationStarted(it) = self.record(index)? { Some(it) } else { None }
    }

    /// The message that led to a disk write. A coordinator repairs itself after a reply.
    fn stored_after(&self, index: usize) -> Option<MessageKind> {
        let trace = self.context.source.trace;
        let TraceEvent::DiskCompleted { asked, .. } = self.record(index)? else { return None };
        let cause = &trace.get(trace.get(*asked)?.cause?)?.event;
        let TraceEvent::MessageArrived { sent } = cause else { return None };
        Some(trace.message(*sent)?.0.kind)
    }

    /// A label around a point, moved into the picture. Where time runs downward, it has the first
    /// wording that fits its lane, because a wider one would cover the arrows that end there.
    fn pill(&mut self, class: &str, at: Point, wordings: &[&str]) {
        let Frame { is_across, step, size, .. } = *self.frame;
        let fitting = wordings.iter().find(|text| is_across || label_width(text) <= step * 1.15);
        let Some(text) = fitting.or(wordings.last()) else { return };
        let text = cut(text.trim_start(), size.0 - 8.0);
        let half = label_width(&text) / 2.0 + 2.0;
        let x = at.x.min(self.frame.size.0 - half - 2.0).max(half + 2.0);
        self.plate(class, Area::new(Point::new(x, at.y), (2.0 * half, 20.0)), 10.0, &text);
        let whole = wordings[0].trim_start();
        if let Some(label) = self.canvas.items.last_mut().filter(|_| text != whole) {
            label.title = Some(whole.into());
        }
    }

    pub(super) fn mark(&mut self, index: usize) -> Option<()> {
        let (frame, it, names) = (self.frame, &self.events[index], self.context.names);
        let along = frame.place(index);
        if let (Kind::Command, TraceEvent::CommandApplied { command, .. }) =
            (&it.kind, self.record(index)?)
        {
            let ends = [0.0, frame.step * frame.lanes.len() as f64]
                .map(|it| frame.point(along, frame.side + it));
            let (class, text) = match command {
                Command::Cut(_) => ("fault", shortened(&names.command(command), 40)),
                _ => ("tag", shortened(&names.command(command), 24)),
            };
            self.canvas.line(&format!("command {class}"), ends[0], ends[1]);
            let top = [-0.5, 0.5].map(|it| ends[0].shifted(it * label_width(&text), -8.0));
            self.labels.push((class, text, if frame.is_across { top } else { ends }));
        }
        let at = frame.point(along, frame.lane(it.ends[0])?);
        match &it.kind {
            Kind::Store(_, versions) => {
                let versions = self.context.source.letters.versions(versions);
                if index >= frame.first && self.stored_after(index) == Some(MessageKind::ReadReply)
                {
                    let below = [-40.0, 0.0].map(|x| at.shifted(x, 21.0));
                    self.labels.push(("tag", "read repair".into(), below));
                }
                let shown =
                    versions.len().min(if frame.is_across || frame.step > 56.0 { 3 } else { 2 });
                let labels = names.versions(self.context.source.letters, &versions[..shown]);
                // Two letters fit on the usual plate. A label needs a wider one.
                let has_label = labels.iter().any(|name| parse_label(name).is_some());
                let width = if has_label { 26.0 } else { 19.0 };
                for (column, version) in versions[..shown].iter().enumerate() {
                    let (class, text) = match versions.len() - column {
                        rest @ 2.. if column + 1 == shown => ("plain", format!("+{rest}")),
                        _ => (hue(*version), labels[column].clone()),
                    };
                    let at = at.shifted(width * (column as f64 + 0.5 - shown as f64 / 2.0), 0.0);
                    self.plate(&format!("data {class}"), Area::new(at, (width, 18.0)), 5.0, &text);
                }
            }
            Kind::Quorum(request, is_met) => {
                let started = self.started(it.pair?)?;
                let letter = if matches!(started.access, Access::Get { .. }) { 'R' } else { 'W' };
                // The view knows only the nodes of the last attempt, at its last coordinator.
                let is_last = |state: &RequestView| {
                    state.attempts == 1
                        && state.coordinator.is_none_or(|by| it.ends[0] == by.into())
                };
                let view = self.context.view;
                let view =
                    view.filter(|view| view.requests.get(request).is_some_and(|it| is_last(it)));
                let nodes = view.map(|it| counted(self.context.source.trace, it, *request));
                let nodes: Vec<String> =
                    nodes.into_iter().flatten().map(|it| names.node(it)).collect();
                let (class, end) = match nodes.join(", ") {
                    _ if !is_met => ("fault", " not met".into()),
                    nodes if (1..=12).contains(&nodes.len()) => ("met", format!(": {nodes}")),
                    _ => ("met", " met".into()),
                };
                let brief = format!("{letter} {}", if *is_met { '✓' } else { '✗' });
                self.pill(class, at, &[&format!("{letter} = {}{end}", started.needed), &brief]);
            }
            Kind::Begin(_) => self.request(index)?,
            Kind::End(_) => self.request(it.pair.filter(|it| *it < frame.first)?)?,
            _ => {}
        }
        Some(())
    }

    /// A request as a span on its client's line.
    fn request(&mut self, index: usize) -> Option<()> {
        let (frame, it, context) = (self.frame, &self.events[index], self.context);
        let (started, letters) = (self.started(index)?, context.source.letters);
        let last = it.pair.unwrap_or(usize::MAX).min(self.events.len());
        let name = |put| letters.index(put).map(|it| context.names.version(put, it));
        let (verb, mut value) = match &started.access {
            Access::Get { .. } => ("get", None),
            Access::Put { value: None, .. } => ("delete", None),
            Access::Put { value: Some(it), .. } => ("put", Some(it.as_str())),
        };
        let is_get = matches!(started.access, Access::Get { .. });
        let mut version = name(started.request);
        let other_key =
            (!letters.is_about(&started.key)).then(|| shortened(started.key.as_str(), 10));
        let mut what =
            other_key.or(version.clone()).map_or(verb.into(), |it| format!("{verb} {it}"));
        let (mut class, mut found, mut result) = ("", String::new(), String::new());
        if let Some(TraceEvent::OperationEnded { ended, .. }) = self.record(last) {
            let setback = dynamo_explain::phrases::setback(ended).unwrap_or_default();
            (class, result) = match (ended, (context.flag)(started.request)) {
                (Ended::Failed(_), _) => (" fault", format!(" ✗ {setback}")),
                (Ended::Unknown(_), _) => (" unequal", format!(" ? {setback}")),
                (_, Some(flag)) => (" unequal", format!(" ⚠\u{fe0e} {flag}")),
                _ => ("", format!(" ✓ {}", length(self.events[last].time.since(it.time)))),
            };
            if let Ended::Found { siblings } = ended {
                let all: Vec<String> = siblings.iter().filter_map(|it| name(it.request)).collect();
                found = match (siblings.len(), all.len()) {
                    (0, _) => " not found".into(),
                    (count @ 4.., _) => format!(" {count} siblings"),
                    (_, 0) => String::new(),
                    _ => format!(" {}", all.join(", ")),
                };
                version = all.first().cloned();
                value = siblings
                    .first()
                    .filter(|_| siblings.len() == 1)
                    .map(|it| it.text().unwrap_or("deleted"));
            }
        }
        let arrow = if found.is_empty() { "" } else { " →" };
        let (from, to, lane) = (frame.place(index), frame.place(last), frame.lane(it.ends[0])?);
        let span = frame.band(from - 12.0, to + 12.0, lane, 24.0);
        let room = if frame.is_across {
            span.width - label_width(&format!("{what}{arrow}{found}{result}"))
        } else {
            100.0
        };
        let name = what.clone();
        value.take_if(|value| version.is_some_and(|version| is_own_label(&version, value)));
        if let Some(value) = value.filter(|_| room > 36.0 && (frame.is_across || !is_get)) {
            let others =
                context.view.map(|it| excerpt::values(it, &started.key)).unwrap_or_default();
            let value = excerpt::of(value, &others, &|it| label_width(it) < room);
            *(if is_get { &mut found } else { &mut what }) += &format!(": {}", isolated(&value));
        }
        let (pick, is_right) = (Pick::Request(started.request), class.is_empty());
        let class = format!("span{class}{}", self.picked(&pick));
        let ends = [from, to].map(|it| frame.point(it, lane));
        let first = self.canvas.items.len();
        if frame.is_across {
            let text = what + arrow + &found + &result;
            self.plate(&class, span.at_least((label_width(&text), 0.0)), 12.0, &text);
        } else {
            self.canvas.add(&format!("plate {class}"), frame.band(from, to, lane, 8.0).shape(2.0));
            self.pill(&class, ends[0], &[&what, &name]);
            if !result.is_empty() {
                // What went wrong matters most, then what was found, and then the time.
                let answer = format!("{arrow}{found}");
                let (brief, least) = match is_right {
                    true if !found.is_empty() => (&answer, found.as_str()),
                    true if !is_get => (&result, "✓"),
                    _ => (&result, result.as_str()),
                };
                self.pill(&class, ends[1], &[&format!("{answer}{result}"), brief, least]);
            }
        }
        for item in &mut self.canvas.items[first..] {
            item.id.insert_str(0, "span.");
        }
        let events =
            [Some(it), self.events.get(last)].into_iter().flatten().map(|it| it.id).collect();
        self.things.push(Thing { events, pick: Some(pick), from: ends[0], to: ends[1] });
        Some(())
    }
}
