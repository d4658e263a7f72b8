//! The options in the query of the page's address. `docs/embedding.md` says what each means.

use std::cell::Cell;
use std::fmt::Display;

use dynamo_session::document::route::Route;

use crate::platform::controls::Controls;
use crate::platform::location::{Form, UNGRADED, hash, packaged_lesson, parameters};
use crate::platform::theme::Theme;

/// The options that have no value.
const FLAGS: [&str; 7] = ["embed", "autoplay", "clicker", "merge", "power", "quorums", UNGRADED];

/// The options that decide what the page offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Query {
    /// The form in which the page is shown.
    pub form: Form,
    /// Whether the page is a file that was exported for one lesson or practice set.
    pub is_package: bool,
    /// Whether the address opens an embed in free play, whatever its reader has opened since.
    pub opens_free_play: bool,
    /// The value of `controls`.
    pub controls: Option<Controls>,
    /// Whether it has `power`.
    pub has_power: bool,
    /// Whether it has `merge`.
    pub has_merge: bool,
    /// Whether it has `quorums`.
    pub has_quorums: bool,
}

thread_local! {
    static CURRENT: Cell<Query> = Cell::new(Query::read());
}

/// Whether this is an embed whose address names no run, lesson or chapter.
fn opens_free_play() -> bool {
    Form::of_the_address() == Form::Embed
        && packaged_lesson().is_none()
        && matches!(
            Route::parse(&hash()),
            None | Some(Ok(Route::Free | Route::Page(_) | Route::Advice(_)))
        )
}

impl Query {
    /// The query of this window. It is read once, because a new query loads the page again.
    pub(crate) fn current() -> Query {
        CURRENT.get()
    }

    /// Notes that the host has given its embed another fragment, which does not load it again.
    pub(crate) fn follow_fragment() {
        CURRENT.set(Query { opens_free_play: opens_free_play(), ..CURRENT.get() });
    }

    fn read() -> Query {
        let form = Form::of_the_address();
        let (query, warnings) = Query::parse(form, &parameters());
        // A link to the page may carry the parameters of any other site.
        if form == Form::Embed {
            for warning in warnings {
                web_sys::console::warn_1(&warning.into());
            }
        }
        Query {
            is_package: packaged_lesson().is_some(),
            opens_free_play: opens_free_play(),
            ..query
        }
    }

    /// The options among these parameters, and a warning for each parameter that is none.
    pub(crate) fn parse(form: Form, parameters: &[(String, String)]) -> (Query, Vec<String>) {
        let has = |option: &str| parameters.iter().any(|(name, _)| name == option);
        let mut query = Query {
            form,
            is_package: false,
            opens_free_play: false,
            controls: None,
            has_power: has("power"),
            has_merge: has("merge"),
            has_quorums: has("quorums"),
        };
        let mut warnings = Vec::new();
        for (name, value) in parameters {
            match name.as_str() {
                flag if FLAGS.contains(&flag) => {}
                // It is set by `retryAfterRedeploy` in `web/publish/head.mjs`.
                "retry" => {}
                "theme" if Theme::named(value).is_some() => {}
                "controls" if !value.is_empty() => {
                    let (controls, unknown) = Controls::parse(value);
                    query.controls = controls.or(query.controls);
                    warnings.extend(unknown);
                }
                _ if value.is_empty() => warnings.push(no_option(name)),
                _ => warnings.push(no_option(format!("{name}={value}"))),
            }
        }
        (query, warnings)
    }
}

fn no_option(option: impl Display) -> String {
    let flags = FLAGS.join(", ");
    format!(
        "Dynamo Playground: “{option}” is not an embed option. Valid options: {flags}, \
         theme=light|dark|system, and controls=all|time|none or a list."
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn warnings(option: &str) -> Vec<String> {
        let (_, warnings) = Query::parse(Form::Embed, &[(option.into(), String::new())]);
        warnings
    }

    #[test]
    fn the_warning_about_a_mistyped_option_names_those_that_work() {
        let [warning] = &warnings("powr")[..] else { panic!("one warning") };
        for option in ["power", "merge", "quorums", "autoplay", "ungraded"] {
            assert!(warning.contains(option), "{warning}");
            assert_eq!(warnings(option), [""; 0]);
        }
    }
}
