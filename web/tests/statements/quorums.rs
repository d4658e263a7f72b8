//! The drawing of the quorums in "What can go wrong?".

use dynamo_session::shown::Shown;
use dynamo_sim::trace::{Access, Ended};
use dynamo_web::risks::quorums::drawing;

use super::facts::{Facts, key};
use super::{Verdicts, read};

pub const KINDS: &[&str] = &["drawing: failed put", "drawing: failed get"];

pub fn judge(shown: &Shown, facts: &Facts<'_>, verdicts: &mut Verdicts) {
    let text = read(&drawing(shown, true));
    if text.contains("The others did not have it") {
        let gets = facts.view.clients.values().filter_map(|it| it.answers.get(&key()));
        let get = gets.max_by_key(|it| facts.request(**it).event).expect("a get");
        verdicts.judge("drawing: the others", &text, facts.responders(*get, None).len() > 1);
    }
    let own = facts.view.requests.values().filter(|it| it.started.key == key());
    let Some(last) = own.max_by_key(|it| it.event) else { return };
    if let Some((_, Ended::Failed(_) | Ended::Unknown(_), _)) = last.ended {
        let (kind, success) = match last.started.access {
            Access::Put { .. } => ("drawing: failed put", "confirmed the put"),
            Access::Get { .. } => ("drawing: failed get", "replied to the get"),
        };
        verdicts.judge(kind, &text, !text.contains(success));
    }
}
