//! When each message arrives or is lost, for its row.

use super::reasons::loss;
use crate::sliced::Slicer;
use crate::time::{Time, millis};
use crate::trace::{EventId, Loss, Record, Trace, TraceEvent};

/// What becomes of one message up to its latest arrival.
#[derive(Clone, Copy)]
pub(super) struct Arrival {
    sent: EventId,
    due: Time,
    latest: Time,
    end: Option<(Time, Option<Loss>)>,
}

impl Arrival {
    fn new(sent: EventId, due: Time) -> Self {
        Arrival { sent, due, latest: due, end: None }
    }

    /// The arrivals of all messages, in order. One pass replaces a search through the flight of
    /// each.
    pub(crate) async fn all(trace: &Trace, slicer: &Slicer) -> Vec<Self> {
        let mut all = Vec::new();
        let mut see = |id, record: &Record| match record.event {
            TraceEvent::MessageSent { due, .. } | TraceEvent::MessageCopied { due, .. } => {
                all.push(Arrival::new(id, due));
            }
            TraceEvent::MessageArrived { sent }
            | TraceEvent::MessageLost { sent, .. }
            | TraceEvent::MessageDelayed { sent, .. } => {
                if let Ok(index) = all.binary_search_by_key(&sent, |it| it.sent) {
                    all[index].see(record);
                }
            }
            _ => {}
        };
        trace.show_in_slices(Time(u64::MAX), slicer, "Following the messages", &mut see).await;
        all
    }

    /// The arrival of one message, from the known ones or else from the trace.
    pub(crate) fn of(sent: EventId, due: Time, known: &[Self], trace: &Trace) -> Self {
        if let Ok(index) = known.binary_search_by_key(&sent, |it| it.sent) {
            return known[index];
        }
        let mut arrival = Arrival::new(sent, due);
        trace.iter_from(sent.0 as usize).all(|(_, record)| arrival.see(record));
        arrival
    }

    /// False once no later record matters.
    fn see(&mut self, record: &Record) -> bool {
        let time = record.moment.time;
        if self.end.is_some() || time > self.latest {
            return false;
        }
        match record.event {
            TraceEvent::MessageArrived { sent } if sent == self.sent => {
                self.end = Some((time, None))
            }
            TraceEvent::MessageLost { sent, why } if sent == self.sent => {
                self.end = Some((time, Some(why)))
            }
            TraceEvent::MessageDelayed { sent, due } if sent == self.sent => self.latest = due,
            _ => {}
        }
        true
    }

    pub(crate) fn note(self) -> String {
        match self.end {
            Some((time, None)) => format!("arrives {}", millis(time)),
            Some((time, Some(why))) => format!("lost {}, {}", millis(time), loss(why)),
            None => format!("due {}", millis(self.due)),
        }
    }
}
