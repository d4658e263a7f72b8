//! The options in the query of the page's address. `docs/embedding.md` says what each means.

use dynamo_words as say;

use crate::platform::controls::Controls;
use crate::platform::location::{Form, packaged_lesson, parameters};
use crate::platform::theme::Theme;

/// The options that decide what the page offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Query {
    /// The form in which the page is shown.
    pub form: Form,
    /// Whether the page is a file that was exported for one lesson or practice set.
    pub is_package: bool,
    /// The value of `controls`.
    pub controls: Option<Controls>,
    /// Whether it has `power`.
    pub has_power: bool,
    /// Whether it has `merge`.
    pub has_merge: bool,
    /// Whether it has `quorums`.
    pub has_quorums: bool,
}

impl Query {
    /// That of this window. It is read once, because a new query loads the page again.
    pub fn current() -> Query {
        thread_local! {
            static CURRENT: Query = Query::read();
        }
        CURRENT.with(|query| *query)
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
        Query { is_package: packaged_lesson().is_some(), ..query }
    }

    /// The options among these parameters, and a warning for each parameter that is none.
    pub fn parse(form: Form, parameters: &[(String, String)]) -> (Query, Vec<String>) {
        let has = |option: &str| parameters.iter().any(|(name, _)| name == option);
        let mut query = Query {
            form,
            is_package: false,
            controls: None,
            has_power: has("power"),
            has_merge: has("merge"),
            has_quorums: has("quorums"),
        };
        let mut warnings = Vec::new();
        for (name, value) in parameters {
            match name.as_str() {
                // The second is set by `retryAfterRedeploy` in `web/publish/head.mjs`.
                "embed" | "retry" | "clicker" | "autoplay" | "merge" | "power" | "quorums" => {}
                "theme" if Theme::named(value).is_some() => {}
                "controls" if !value.is_empty() => {
                    let (controls, unknown) = Controls::parse(value);
                    query.controls = controls.or(query.controls);
                    warnings.extend(unknown);
                }
                _ if value.is_empty() => warnings.push(say::frame::no_option(name)),
                _ => warnings.push(say::frame::no_option(format!("{name}={value}"))),
            }
        }
        (query, warnings)
    }
}
