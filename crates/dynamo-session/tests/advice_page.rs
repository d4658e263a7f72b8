//! "Choose N, R and W" is a place whose address holds its inputs.

use std::rc::Rc;

use dynamo_lab::tune::{Aspect, TuneInput};
use dynamo_session::document::advice_page::AdvicePage;
use dynamo_session::document::route::Route;
use dynamo_session::session::{Navigate, Select, Session};
use dynamo_session::tool::Tool;
use dynamo_sim::{Script, Setup};

use crate::integration::haste::page::Page;

fn shown(page: &Page) -> Rc<AdvicePage> {
    assert_eq!(page.session().overlays.tool(), Some(Tool::Advice));
    page.session().overlays.advice().expect("inputs").clone()
}

fn nodes(page: &Page) -> String {
    shown(page).inputs.text(TuneInput::Nodes)
}

fn open_cluster(page: &mut Page, nodes: u16) {
    page.press(Select::Tool(None));
    page.press(Navigate::Open(Box::new(Script::new(Setup { nodes, ..Setup::default() }).into())));
}

#[test]
fn the_address_follows_the_inputs_and_the_table_without_a_new_entry() {
    let mut page = Page::new(Session::clone);
    page.press(Select::Tool(Some(Tool::Advice)));
    assert!(page.hash().starts_with("#tune&nodes=5&"), "{}", page.hash());

    let mut chosen =
        AdvicePage { aspect: Aspect::Latency, is_chosen: true, ..(*shown(&page)).clone() };
    chosen.inputs.add_candidate("3/1/1").expect("a candidate");
    page.press(Select::Advice(Rc::new(chosen.clone())));
    assert!(page.hash().ends_with("&candidate=3/1/1&table=latency"), "{}", page.hash());
    page.reload();
    assert_eq!(*shown(&page), chosen);
    page.back();
    assert_eq!(page.session().overlays.tool(), None);
}

#[test]
fn back_returns_to_the_inputs_of_each_link_and_from_a_run() {
    let mut page = Page::new(Session::clone);
    page.follow("#tune&nodes=7");
    page.follow("#tune&nodes=9&table=stale");
    open_cluster(&mut page, 3);
    while page.session().overlays.tool().is_none() {
        page.back();
    }
    assert_eq!((nodes(&page), shown(&page).aspect), ("9".into(), Aspect::Stale));
    page.back();
    assert_eq!(nodes(&page), "7");
}

#[test]
fn the_inputs_follow_the_cluster_until_they_are_chosen() {
    let mut page = Page::new(Session::clone);
    page.press(Select::Tool(Some(Tool::Advice)));
    open_cluster(&mut page, 4);
    page.press(Select::Tool(Some(Tool::Advice)));
    assert_eq!(nodes(&page), "4");

    page.follow("#tune&nodes=7");
    open_cluster(&mut page, 6);
    page.press(Select::Tool(Some(Tool::Advice)));
    assert_eq!(nodes(&page), "7");
    page.press(Select::AdviceOnCluster);
    assert_eq!(nodes(&page), "6");
    page.back();
    assert_eq!(nodes(&page), "7");
}

#[test]
fn an_unknown_table_is_named_with_the_known_ones() {
    let error = Route::parse("#tune&table=cost").expect("a route").expect_err("no such table");
    assert!(error.contains("“cost”. Choose one of: failures, stale, latency."), "{error}");
}
