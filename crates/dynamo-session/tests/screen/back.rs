//! The entries of the history, in a model of a browser.

use dynamo_analysis::causality::Question;
use dynamo_session::address::entries::{Browser, Entries, HistoryEntry, Place};
use dynamo_session::commands::presets::Preset;
use dynamo_session::merge::unmerged;
use dynamo_session::overlays::Layer;
use dynamo_session::session::{Action, Clock, Explain, Merge, Select, Session, Transport};
use dynamo_session::tool::Tool;

use super::{assert_same_picture, clicks};
use crate::integration::driver::{Case, Dice, after, after_all, clicked, key, script, view};

/// A history whose first entry is the page's. Going back from there would leave the site.
struct History {
    states: Vec<String>,
    current: usize,
    /// Where it goes at its next turn.
    destination: Option<usize>,
    refuses_pushes: bool,
}

impl Browser for History {
    fn entry(&self) -> Option<HistoryEntry> {
        HistoryEntry::parse(&self.states[self.current])
    }

    fn push(&mut self, entry: &HistoryEntry) {
        assert_eq!(self.destination, None, "a push on the way back");
        if !self.refuses_pushes {
            self.current += 1;
            self.states.truncate(self.current);
            self.states.push(entry.to_string());
        }
    }

    fn replace(&mut self, entry: &HistoryEntry) {
        assert_eq!(self.destination, None, "a write on the way back");
        self.states[self.current] = entry.to_string();
    }

    fn go_back(&mut self, entries: usize) {
        self.destination = Some(self.current.checked_sub(entries).expect("an entry of the site"));
    }
}

/// Does what `address/history.rs` does for one place.
struct Page {
    session: Session,
    entries: Entries,
    history: History,
}

fn place(id: u64) -> Place {
    Place { load: 1, run: 0, id }
}

impl Page {
    fn load(session: Session) -> Page {
        let states = vec![String::new()];
        let history = History { states, current: 0, destination: None, refuses_pushes: false };
        let entries = Entries::at(HistoryEntry::of(place(1)));
        let mut page = Page { session: session.clone(), entries, history };
        page.show(session);
        page
    }

    /// Renders a session, without giving the browser its turn.
    fn render(&mut self, session: Session) {
        if self.entries.follow(&self.session, &session) {
            self.entries.write(&mut self.history);
        }
        self.session = session;
    }

    fn show(&mut self, session: Session) {
        self.render(session);
        while let Some(destination) = self.history.destination.take() {
            self.history.current = destination;
            assert!(self.entries.end_waiting(self.history.entry().as_ref()));
            self.entries.write(&mut self.history);
        }
    }

    /// Back or Forward.
    fn go(&mut self, entries: isize) {
        self.history.current = self.history.current.strict_add_signed(entries);
        let entry = self.history.entry().expect("an entry of the page");
        let session = self.entries.travel(&self.session, &entry);
        self.show(session);
    }
}

fn asking_why(session: &Session) -> Session {
    session.reduce(Explain::Why(Question::Event(clicks::results(session)[0].0)))
}

#[test]
fn after_any_clicks_back_closes_the_layers_in_order_and_forward_opens_each_again() {
    let mut deepest = 0;
    for seed in 0..24 {
        let mut dice = Dice(seed);
        let mut page = Page::load(clicks::start(&mut dice));
        let mut opened: Vec<Layer> = Vec::new();
        for _ in 0..4 + dice.below(10) {
            page.show(clicks::click(&page.session, &mut dice));
            let open = page.session.layers();
            opened.retain(|layer| open.contains(layer));
            let new: Vec<Layer> = open.into_iter().filter(|it| !opened.contains(it)).collect();
            opened.extend(new);
            assert_eq!(page.history.current, opened.len(), "seed {seed}: {opened:?}");
        }
        deepest = deepest.max(opened.len());

        let run = script(&page.session);
        while let Some(top) = opened.pop() {
            let _case = Case(format!("seed {seed}: {top:?} over {opened:?}\n{run}"));
            let shown = page.session.clone();
            page.go(-1);
            let open = page.session.layers();
            assert_eq!(open.len(), opened.len(), "{open:?}");
            assert!(opened.iter().all(|layer| open.contains(layer)), "{open:?}");
            page.go(1);
            assert_eq!(page.session.layers(), shown.layers());
            assert_same_picture(&shown, &page.session, "Forward");
            page.go(-1);
        }
        assert_eq!((page.history.current, script(&page.session)), (0, run));
    }
    assert!(deepest >= 3, "no seed opens more than {deepest} layers");
}

#[test]
fn a_layer_that_opens_on_the_way_back_gets_its_entry_after_the_arrival() {
    let mut page = Page::load(clicked(&["c1 put basket milk"]));
    page.show(asking_why(&page.session));
    page.render(page.session.reduce(Select::Close));
    page.show(page.session.reduce(Select::Tool(Some(Tool::Log))));
    assert_eq!(page.history.current, 1);
    assert_eq!(page.history.entry().expect("an entry").layers, [Layer::Tool]);
}

#[test]
fn after_an_ignored_step_back_the_next_layer_gets_its_entry() {
    let mut page = Page::load(clicked(&["c1 put basket milk"]));
    page.show(asking_why(&page.session));
    page.render(page.session.reduce(Select::Close));
    assert_eq!(page.history.destination.take(), Some(0));

    page.entries.give_up_waiting(place(2), &mut page.history);
    page.show(page.session.clone());
    page.show(page.session.reduce(Select::Tool(Some(Tool::Log))));
    assert_eq!(page.history.current, 2);
    page.go(-1);
    assert_eq!(page.session.layers(), []);
    assert_eq!(page.history.entry(), Some(HistoryEntry::of(place(2))));
}

#[test]
fn a_merge_that_playback_shows_again_has_its_entry_at_once() {
    let conflict = after(&clicked(&["c1 put basket milk"]), Action::in_turn(Preset::Conflict));
    let state = view(&conflict);
    let mut clients = clicks::results(&conflict).into_iter().map(|(_, request)| request.client);
    let (read, _) = clients.find_map(|client| unmerged(&state, &key(), client)).expect("siblings");
    // With a later command, playback goes on beyond the get.
    let mut page = Page::load(after_all(&conflict, &["crash n5"]));
    page.show(page.session.reduce(Action::Merge(Merge::Open(read))));
    page.show(page.session.reduce(Transport::Rewind));
    assert_eq!(page.history.current, 0);

    page.show(page.session.reduce(Transport::Toggle));
    while page.session.player.is_playing() && page.session.layers().is_empty() {
        page.show(page.session.reduce(Clock::Tick(50.0)));
    }
    assert!(page.session.player.is_playing());
    assert_eq!(page.history.entry().expect("an entry").layers, [Layer::Merge]);
}

#[test]
fn a_layer_of_a_link_or_with_a_refused_entry_closes_without_a_step_back() {
    let put = clicked(&["c1 put basket milk"]);
    let mut linked = Page::load(asking_why(&put));
    assert_eq!(linked.history.states.len(), 1);
    linked.show(linked.session.reduce(Select::Close));

    let mut page = Page::load(put);
    page.show(page.session.reduce(Select::Enlarge(true)));
    page.history.refuses_pushes = true;
    page.show(asking_why(&page.session));
    page.show(page.session.reduce(Select::Close));
    assert_eq!(page.history.current, 1);
}

#[test]
fn another_place_takes_the_entry_of_menu_but_not_that_of_a_tool() {
    for (tool, expected) in [(Tool::All, 1), (Tool::Log, 2)] {
        let mut page = Page::load(Session::default());
        page.show(page.session.reduce(Select::Tool(Some(tool))));
        page.entries.move_to(place(2));
        page.render(page.session.reduce(Select::Tool(Some(Tool::Laboratory))));
        assert_eq!(page.history.current, expected);
        assert_eq!(page.history.entry(), Some(HistoryEntry::of(place(2))));
    }
}
