//! A browser with a fake storage, whose tabs do what the store and the adapters do.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use dynamo_core::{Key, Value};
use dynamo_lab::risks::{Demonstration, Risk, demonstrate};
use dynamo_session::commands::plan::Plan;
use dynamo_session::files;
use dynamo_session::session::{Action, Jump, Session, UserInput};
use dynamo_session::storage::homework::{Homework, Setting};
use dynamo_session::storage::library::{Library, Listed, Scope, Storage};
use dynamo_session::storage::workspace::{Arrival, Workspace, file};

use crate::integration::driver::asked;

#[derive(Clone, Default)]
pub struct Fake {
    pub areas: [Rc<RefCell<BTreeMap<String, String>>>; 2],
    pub is_full: Rc<Cell<bool>>,
    /// How many bytes the tabs can share, if that is limited.
    pub quota: Rc<Cell<Option<usize>>>,
    pub reads: Rc<Cell<usize>>,
    clock: Rc<Cell<u64>>,
}

impl Fake {
    /// The storage of a new tab in the same browser.
    pub fn new_tab(&self) -> Fake {
        Fake { areas: [self.areas[0].clone(), Rc::default()], ..self.clone() }
    }

    /// All that the tabs share.
    pub fn shared(&self) -> BTreeMap<String, String> {
        self.areas[Scope::Browser as usize].borrow().clone()
    }

    /// Leaves room for only so many more bytes.
    pub fn leave_room(&self, bytes: usize) {
        self.quota.set(Some(size(&self.shared()) + bytes));
    }

    fn exceeds_quota(&self, name: &str, text: &str) -> bool {
        let Some(quota) = self.quota.get() else { return false };
        let mut after = self.shared();
        after.insert(name.into(), text.into());
        size(&after) > quota
    }
}

fn size(area: &BTreeMap<String, String>) -> usize {
    area.iter().map(|(name, text)| name.len() + text.len()).sum()
}

impl Storage for Fake {
    fn names(&self, scope: Scope) -> Vec<String> {
        self.areas[scope as usize].borrow().keys().cloned().collect()
    }

    fn read(&self, scope: Scope, name: &str) -> Option<String> {
        self.reads.update(|it| it + 1);
        self.areas[scope as usize].borrow().get(name).cloned()
    }

    fn write(&self, scope: Scope, name: &str, text: &str) -> bool {
        if scope == Scope::Browser && self.exceeds_quota(name, text) {
            return false;
        }
        let mut area = self.areas[scope as usize].borrow_mut();
        let fits = scope == Scope::Tab
            || !self.is_full.get()
            || area.get(name).is_some_and(|it| it.len() >= text.len());
        area.extend(fits.then(|| (name.into(), text.into())));
        fits
    }

    fn remove(&self, scope: Scope, name: &str) {
        self.areas[scope as usize].borrow_mut().remove(name);
    }

    fn now(&self) -> u64 {
        self.clock.replace(self.clock.get() + 1) + 1
    }
}

/// What "Show me" does in "What can go wrong?".
pub fn show_me(session: &Session, risk: Risk) -> Option<Action> {
    let (end, key) = (session.reduce(Jump::ToEnd), Key::new("basket").ok()?);
    let values = [Value::new("jam").ok()?, Value::new("rye").ok()?];
    let Demonstration { commands, end } =
        demonstrate(&end.document.run.get(), end.playhead(), risk, &key, &values)?;
    Some(Action::InTurn(UserInput::Plan(Rc::new(Plan { commands, end }))))
}

pub struct Tab {
    pub storage: Fake,
    pub workspace: Workspace,
    pub session: Session,
}

impl Tab {
    /// Free play in a new browser.
    pub fn first() -> Tab {
        Tab::load(Fake::default(), "#free", Arrival::Visit)
    }

    /// Free play in a new tab of the same browser.
    pub fn another(&self) -> Tab {
        Tab::load(self.storage.new_tab(), "#free", Arrival::Visit)
    }

    pub fn load(storage: Fake, hash: &str, arrival: Arrival) -> Tab {
        let tab = Tab::start(storage, hash, arrival);
        tab.workspace.import_documents();
        tab
    }

    /// A page up to its first picture.
    pub fn start(storage: Fake, hash: &str, arrival: Arrival) -> Tab {
        let mut workspace = Workspace::new(Library::new(Box::new(storage.clone()), 0));
        workspace.homework = Homework::new(Box::new(storage.clone()), 0, Setting::Page);
        let begun =
            asked(hash).into_iter().fold(Session::default(), |it, action| it.begun_by(action));
        let (mut session, is_same) = workspace.start(begun, hash, arrival);
        if is_same {
            session = workspace.commit(workspace.resume_screen(session));
        }
        Tab { storage, workspace, session }
    }

    pub fn reload(&mut self, arrival: Arrival) -> &mut Tab {
        let route = self.session.document.activity.route().and_then(|it| it.fragment().ok());
        let hash = format!("#{}", route.unwrap_or("free".into()));
        if arrival == Arrival::Reload {
            self.workspace.close(&self.session, &hash);
        }
        *self = Tab::load(self.storage.clone(), &hash, arrival);
        self
    }

    pub fn change(&mut self, change: impl FnOnce(&Session) -> Session) -> &mut Tab {
        self.session = self.workspace.commit(change(&self.session));
        self
    }

    pub fn act(&mut self, action: impl Into<Action>) -> &mut Tab {
        let action = action.into();
        if !self.workspace.intercept(&self.session, &action) {
            self.change(|it| it.reduce(action)).change(|it| it.reduce(Jump::ToResult));
        }
        self
    }

    pub fn command(&mut self, line: &str) -> &mut Tab {
        self.act(Action::in_turn(line.parse::<dynamo_sim::Command>().expect(line)))
    }

    pub fn follow(&mut self, hash: &str) -> &mut Tab {
        self.act(asked(hash).expect(hash))
    }

    pub fn title(&mut self, title: &str) -> &mut Tab {
        self.change(|it| it.with_title(title, "", false))
    }

    pub fn open(&mut self, id: &str) -> &mut Tab {
        let next = self.workspace.open(&self.session, id);
        self.change(|_| next)
    }

    pub fn present(&mut self, id: &str) -> &mut Tab {
        let next = self.workspace.present(&self.session, id);
        self.change(|_| next)
    }

    /// What "Save as a file" saves.
    pub fn save(&self) -> String {
        file::of_session(self.session.source().as_ref().unwrap_or(&self.session))
    }

    pub fn open_file(&mut self, text: &str) -> &mut Tab {
        let next = files::opened(&mut self.workspace, &self.session, text, text.len());
        self.change(|_| next.expect(text))
    }

    /// The name in the header.
    pub fn editing(&self) -> Option<&str> {
        self.workspace.editing(self.session.handle())
    }

    pub fn delete(&mut self, id: &str) -> &mut Tab {
        let next = self.workspace.delete(&self.session, id);
        self.change(|_| next)
    }

    pub fn clear_untitled(&mut self) -> &mut Tab {
        let next = self.workspace.clear_untitled(&self.session);
        self.change(|_| next)
    }

    pub fn list(&self) -> Vec<Listed> {
        self.workspace.library().list()
    }

    pub fn notice(&self) -> &str {
        self.session.notice().map_or("", |it| &it.text)
    }
}
