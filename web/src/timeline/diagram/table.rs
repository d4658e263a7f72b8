//! The message diagram as a table: a row for each event that the picture shows.

use itertools::Itertools;
use std::rc::Rc;

use dynamo_scene::Pick;
use dynamo_scene::ladder::Ladder;
use dynamo_sim::transcript::millis;
use dynamo_sim::{EventId, Moment};
use dynamo_words as say;
use yew::prelude::*;

use super::with_source;
use crate::kit::sort::InOrder;
use crate::kit::text::text;
use crate::run::shown::Shown;
use crate::words;

/// The events of the window, in order of time. The last one up to the current moment is marked.
pub fn table(
    shown: &Shown,
    moment: Moment,
    ladder: &Rc<Ladder>,
    on_show: &Callback<(EventId, Option<Pick>)>,
) -> Html {
    let things = ladder.things.iter();
    let events =
        things.flat_map(|thing| thing.events.iter().map(move |event| (*event, &thing.pick)));
    let events = events.in_order(|(event, _)| *event).collect_vec();
    let run = shown.run.get();
    let current = events.iter().rev().find_map(|(event, _)| {
        run.trace().get(*event).filter(|record| record.moment <= moment).map(|_| *event)
    });
    html! {
        <table class="table ladder-table">
            <caption class="hidden">{ say::ladder::TABLE }</caption>
            <thead><tr>
                <th scope="col">{ say::ladder::MS }</th>
                <th scope="col">{ say::ladder::WHO }</th>
                <th scope="col">{ say::ladder::WHAT_HAPPENS }</th>
            </tr></thead>
            <tbody>
                { for events.into_iter().filter_map(|(event, pick)| {
                    let record = run.trace().get(event)?;
                    let (who, what) = told(shown, event)?;
                    let (on_show, pick) = (on_show.clone(), pick.clone());
                    let number = shown.step(event);
                    let is_current = current == Some(event);
                    let is_picked = pick.is_some() && pick == shown.pick;
                    let onclick = Callback::from(move |_: MouseEvent| on_show.emit((event, pick.clone())));
                    Some(html! {
                        <tr key={event.0} class={classes!(is_picked.then_some("is-picked"))} aria-current={is_current.then_some("time")}>
                            <td><button type="button" class="link" {onclick}>{ millis(record.moment.time) }</button></td>
                            <th scope="row">{ who }</th>
                            <td>{ what }{ " " }{ crate::run::things::step_number(number) }</td>
                        </tr>
                    })
                }) }
            </tbody>
        </table>
    }
}

/// What an event says: its log row if it has one.
fn told(shown: &Shown, event: EventId) -> Option<(String, String)> {
    if let Some(row) = shown.run.row_of(event) {
        return Some((
            words::who(&row.row.who),
            format!("{} {}", text(&row.row.what), row.row.note),
        ));
    }
    let run = shown.run.get();
    let (who, what) = words::end_of_message(run.trace(), event, shown.names())?;
    let more = with_source(shown, |source| source.words_named(event, shown.names()));
    Some((who, if more.is_empty() { what } else { more }))
}
