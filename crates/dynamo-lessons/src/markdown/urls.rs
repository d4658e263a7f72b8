//! Links and images. A lesson can neither run a script nor make the page contact a host.

use super::{Inline, plain};

const EMBEDDED_IMAGE: &str = "data:image/";

/// A link, or only its text unless the URL is relative, HTTP(S) or an email address.
pub(super) fn link(to: String, text: Vec<Inline>) -> Inline {
    let scheme = to.split(['/', '?', '#']).next().and_then(|start| start.split_once(':'));
    let is_safe =
        |scheme: &str| ["http", "https", "mailto"].iter().any(|it| it.eq_ignore_ascii_case(scheme));
    match scheme {
        Some((scheme, _)) if !is_safe(scheme) => Inline::Text(plain(&text)),
        _ => Inline::Link { to, text },
    }
}

/// An embedded image, or a note in its place that tells the author what to do.
pub(super) fn image(to: String, text: Vec<Inline>) -> Inline {
    if to.starts_with(EMBEDDED_IMAGE) {
        return Inline::Image { url: to, description: plain(&text) };
    }
    let note = format!(
        " [Image not shown: a lesson cannot load other files. Replace “{to}” with a data: URL, \
         such as data:image/png;base64,…]"
    );
    Inline::Emphasis(vec![link(to, text), Inline::Text(note)])
}
