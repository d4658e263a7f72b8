//! A page in a model of a browser, with the real store and the real history.

use dynamo_session::address::entries::{Browser, HistoryEntry};
use dynamo_session::address::history::{History, Window};
use dynamo_session::address::location::{Location, Placement};
use dynamo_session::address::repair::Repaired;
use dynamo_session::session::{Action, Session};
use dynamo_session::storage::workspace::Arrival;
use dynamo_session::store::{Message, Reply, Store, WorkChange};
use dynamo_session::trace::shared::without_waiting;

use crate::integration::work::browser::{Fake, Tab};

/// The entries of a tab, each with its hash.
#[derive(Clone)]
pub struct Entries {
    all: Vec<(String, Option<HistoryEntry>)>,
    current: usize,
    hash: Option<String>,
    /// Whether the page has gone back, and has not been told of its arrival.
    is_going_back: bool,
}

impl Entries {
    fn hash(&self) -> &str {
        &self.all[self.current].0
    }

    fn add(&mut self, hash: String, entry: Option<HistoryEntry>) {
        self.current += 1;
        self.all.truncate(self.current);
        self.all.push((hash, entry));
    }

    fn next_hash(&self) -> String {
        self.hash.clone().unwrap_or_else(|| self.hash().into())
    }
}

impl Browser for Entries {
    fn entry(&self) -> Option<HistoryEntry> {
        self.all[self.current].1.clone()
    }

    fn push(&mut self, entry: &HistoryEntry) {
        self.add(self.next_hash(), Some(entry.clone()));
    }

    fn replace(&mut self, entry: &HistoryEntry) {
        self.all[self.current] = (self.next_hash(), Some(entry.clone()));
    }

    fn go_back(&mut self, entries: usize) {
        self.current -= entries;
        self.is_going_back = true;
    }
}

impl Window for Entries {
    fn location(&self) -> Location {
        let fragment = Repaired::of(self.hash());
        Location { fragment, placement: Placement::Page, packaged: None, new_seed: || 1 }
    }

    fn has_own_history(&self) -> bool {
        true
    }

    fn now(&self) -> u64 {
        0
    }

    fn set_hash(&mut self, hash: Option<String>) {
        self.hash = hash;
    }
}

pub struct Page {
    pub store: Store,
    history: History<Entries>,
    storage: Fake,
    loads: u64,
}

impl Page {
    /// Free play in a new browser, after `prepare` has made its run.
    pub fn new(prepare: impl FnOnce(&Session) -> Session) -> Page {
        let mut tab = Tab::first();
        tab.change(prepare);
        let all = vec![("#free".into(), None)];
        Page::of(tab, Entries { all, current: 0, hash: None, is_going_back: false }, 1)
    }

    fn of(Tab { storage, workspace, session }: Tab, entries: Entries, loads: u64) -> Page {
        let store = Store::new(session, workspace);
        let history = History::new(entries, store.session(), 1_000 * loads);
        let mut page = Page { store, history, storage, loads };
        page.render();
        page
    }

    pub fn session(&self) -> &Session {
        self.store.session()
    }

    pub fn hash(&self) -> &str {
        self.history.window.hash()
    }

    /// Writes the history, as each render does.
    pub fn render(&mut self) {
        self.history.follow(self.store.session());
        if std::mem::take(&mut self.history.window.is_going_back) {
            self.arrive();
        }
    }

    fn arrive(&mut self) {
        self.store.arrive(&mut self.history);
        self.render();
    }

    pub fn press(&mut self, action: impl Into<Action>) -> Reply {
        let reply = self.store.send(Message::Press(vec![action.into()]));
        self.render();
        reply
    }

    /// Does up to so many steps of long work.
    pub fn work(&mut self, steps: usize) {
        for _ in 0..steps {
            if self.store.due().is_none() {
                break;
            }
            self.store.work();
            self.render();
        }
    }

    /// Does all long work.
    pub fn rest(&mut self) {
        self.work(usize::MAX);
    }

    /// Presses Back, unless that would leave the site.
    pub fn back(&mut self) {
        if self.history.window.current > 0 {
            self.history.window.current -= 1;
            self.arrive();
        }
    }

    /// Types another address.
    pub fn follow(&mut self, hash: &str) {
        self.history.window.add(hash.into(), None);
        self.arrive();
    }

    pub fn reload(&mut self) {
        let entries = self.history.window.clone();
        self.store.send(WorkChange::PageHidden(entries.hash().into()));
        let storage = self.storage.clone();
        let tab = without_waiting(|| Tab::load(storage, entries.hash(), Arrival::Reload));
        *self = Page::of(tab, entries, self.loads + 1);
    }

    /// The script and the branches of each stored run.
    pub fn stored(&self) -> Vec<String> {
        let without_bookmark = |text: &str| {
            let lines = text.lines().filter(|line| !line.starts_with("show "));
            lines.take_while(|line| !line.starts_with("----")).collect::<Vec<_>>().join("\n")
        };
        let rows = self.store.workspace().library().list();
        let mut texts: Vec<_> = rows.iter().map(|row| without_bookmark(&row.entry.text)).collect();
        texts.sort();
        texts
    }
}
