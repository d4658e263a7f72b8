//! The period that the totals count: its name, and the choice of another.

use std::rc::Rc;

use dynamo_lab::health::period::Period;
use dynamo_session::session::Select;
use dynamo_session::shown::health::Report;
use yew::prelude::*;

use crate::kit::fields::use_select;
use crate::state::store::use_dispatch;

#[derive(PartialEq, Properties)]
pub(super) struct PeriodProps {
    pub report: Rc<Report>,
}

/// The menu of periods. It gives a keyboard and a finger what a click on the chart's bands does.
#[component]
pub(super) fn PeriodMenu(PeriodProps { report }: &PeriodProps) -> Html {
    let dispatch = use_dispatch();
    let choose = Callback::from(move |option: String| {
        if let Some(period) = Period::named(&option) {
            dispatch.dispatch(Select::Period(period));
        }
    });
    let (select, onchange) = use_select(report.period.link_name(), choose);
    let option = |(period, name): (Period, String)| {
        html! { <option key={period.link_name()} value={period.link_name()}>{ name }</option> }
    };
    html! {
        <select ref={select} class="input totals-period" aria-label="Period" {onchange}>
            { for report.periods().into_iter().map(option) }
        </select>
    }
}

/// The caption of the totals. It names the period, unless the menu does.
pub(super) fn caption(report: &Report, has_menu: bool) -> String {
    let timeline = report.shown_timeline();
    let name = match &timeline.period_name {
        Some(name) if !has_menu => format!(" {name}"),
        _ => String::new(),
    };
    format!("What clients saw{name}, {}", report.times())
}
