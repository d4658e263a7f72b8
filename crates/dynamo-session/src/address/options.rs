//! The options of an address: chapter, comparison, mode and view. A reload stores the same text.

use dynamo_lab::health::variant::Variant;
use dynamo_words as say;

use crate::document::route::{part, unknown, variant_name};
use crate::selection::Mode;
use crate::selection::tab::Tab;
use crate::selection::topic::Topic;
use crate::session::{Action, Branching, Playback, Select, Session, Touring};
use crate::tour::chapter::Chapter;
use crate::trace::stops::script;
use crate::words::text;

/// The action that selects a live view by its name.
pub fn view(name: &str) -> Action {
    let names = || Tab::ALL.map(Tab::name).join(", ");
    let unknown = || Action::Fail(say::views::unknown(text(name), names()));
    Tab::named(name).map_or_else(unknown, |view| Select::View(view).into())
}

/// Whether this is `view=none`, with which an embed shows only its ring.
pub fn is_no_view(name: &str) -> bool {
    name.eq_ignore_ascii_case("none")
}

/// The action that selects a mode by its name. Merkle is stored as a view.
pub fn mode(name: &str) -> Action {
    match Topic::named(name) {
        Some(Topic::Merkle) => Select::View(Tab::Merkle).into(),
        Some(topic) => Select::Mode(topic.look().mode).into(),
        None => Action::Fail(unknown("mode", name, &Topic::ALL.map(Topic::name))),
    }
}

/// The action for `t=end`. A lesson has none, because its end answers its questions.
pub fn end(session: &Session) -> Option<Action> {
    let is_run = session.document.study().is_none();
    is_run.then(|| Playback::Aim(script::end(&session.document.run)).into())
}

fn comparison(session: &Session, name: &str) -> Action {
    let all = Variant::all(session.document.run.get().script());
    let names: Vec<_> = all.iter().copied().map(variant_name).collect();
    match names.iter().position(|it| it == name) {
        Some(index) => Action::Branching(Branching::Vary(all[index])),
        None => Action::Fail(unknown("comparison", name, &[&names.join(", ")])),
    }
}

/// Applies the options of a hash: `&chapter=repair&compare=strict&mode=keys&view=load`.
pub fn with_options(session: Session, hash: &str) -> Session {
    let options = [
        part(hash, "run")
            .and(part(hash, "chapter"))
            .and_then(Chapter::named)
            .map(|chapter| Touring::Guide(chapter).into()),
        part(hash, "compare").map(|name| comparison(&session, name)),
        part(hash, "t").filter(|time| time.eq_ignore_ascii_case("end")).and_then(|_| end(&session)),
        part(hash, "mode").map(mode),
        part(hash, "view").filter(|name| !is_no_view(name)).map(view),
    ];
    options.into_iter().flatten().fold(session, |it, action| it.reduce(action))
}

/// The options that [`with_options`] reads, without a mode and a view that are implied.
pub fn options(session: &Session, mode: Mode, view: Option<Tab>) -> String {
    written(session, session.document.variant(), mode, view)
}

/// The same for a link. If that has the variant as its run, there is nothing to compare it with.
pub(super) fn of_link(session: &Session, mode: Mode, view: Option<Tab>) -> String {
    let compared = session.document.variant().filter(|_| session.pictured_variant().is_none());
    written(session, compared, mode, view)
}

fn written(session: &Session, compared: Option<Variant>, mode: Mode, view: Option<Tab>) -> String {
    let option = |name, it: Option<&str>| it.map(|it| format!("&{name}={it}")).unwrap_or_default();
    let view = session.selection.view.filter(|it| Some(*it) != view);
    option("chapter", session.chapter().map(Chapter::name))
        + &option("compare", compared.map(variant_name).as_deref())
        + &option("mode", Some(session.mode()).filter(|it| *it != mode).map(Mode::name))
        + &option("view", view.map(Tab::name).as_deref())
}
