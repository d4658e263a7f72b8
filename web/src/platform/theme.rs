//! The colours of the page: light, dark, or as the system has them.

use strum::{EnumString, IntoStaticStr, VariantArray};
use yew::prelude::*;

use crate::platform::{location, storage};

/// A colour theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray, EnumString, IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Theme {
    /// As the system has it.
    System,
    /// Dark text on a light background.
    Light,
    /// Light text on a dark background.
    Dark,
}

const NAME: &str = "theme";

impl Theme {
    /// Its name, also in the attribute of the document.
    pub(crate) fn name(self) -> &'static str {
        self.into()
    }

    /// The theme with this name.
    pub(crate) fn named(name: &str) -> Option<Theme> {
        name.parse().ok()
    }

    /// The theme that the URL asks for: `?theme=dark`.
    fn from_url() -> Option<Theme> {
        location::parameter("theme").and_then(|name| Theme::named(&name))
    }

    fn apply(self) {
        let root = web_sys::window()
            .and_then(|window| window.document())
            .and_then(|document| document.document_element());
        if let Some(root) = root {
            // Fails only for an invalid name of an attribute.
            let _ = root.set_attribute("data-theme", self.name());
        }
    }
}

/// The theme of the address, else the chosen one. Applies it to the document, and stores it if the
/// browser allows that.
#[hook]
pub(crate) fn use_theme() -> UseStateHandle<Theme> {
    let remembered = || storage::read(NAME).and_then(|name| Theme::named(&name));
    let theme = use_state_eq(|| Theme::from_url().or_else(remembered).unwrap_or(Theme::System));
    use_effect_with(*theme, |chosen| {
        chosen.apply();
        // A theme from the address applies to that page only.
        if Theme::from_url().is_none() {
            storage::keep(NAME, chosen.name());
        }
    });
    theme
}

/// The value of a colour of `tokens.css`, such as `--ink`, in the current theme.
pub(crate) fn colour(name: &str) -> String {
    let style = gloo_utils::window().get_computed_style(&gloo_utils::document_element());
    style.ok().flatten().and_then(|it| it.get_property_value(name).ok()).unwrap_or_default()
}
