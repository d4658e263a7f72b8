//! The context of `put(key, context, value)` (4.1), as the letters of the versions that it covers.
//! A client holds one for the focused key, and its put carries it.

use dynamo_analysis::requests::trail::Trail;
use dynamo_core::{ClientId, RequestId, Versioning};
use dynamo_sim::script::ContextChoice;
use dynamo_sim::trace::Access;

use crate::palette::hue;
use crate::stage::messages::crowd::is_crowd;
use crate::stage::parts::chip::{Chip, shortened_row};
use crate::stage::parts::footer::Footer;
use crate::stage::parts::scene::Scene;

/// The letters of a context, if the picture shows contexts.
fn chips(scene: &Scene<'_>, puts: impl Iterator<Item = RequestId>) -> Option<Vec<Chip>> {
    // Last write wins ignores contexts, and in a crowd they would only flicker.
    let is_shown = scene.has_contexts
        && scene.view.settings.config.versions != Versioning::Newest
        && scene.viewed_node.is_none()
        && !(scene.is_fast || is_crowd(scene.view));
    // No letter is hollow: a client does not know that its version is superseded.
    let chip = |number| Chip { hue: hue(number), ..Chip::plain(scene.spelled(&[number])) };
    is_shown.then(|| scene.letters.numbers(puts).into_iter().map(chip).collect())
}

/// What a client's next put would carry.
fn held(scene: &Scene<'_>, client: ClientId) -> Option<Vec<Chip>> {
    chips(scene, scene.view.clients.get(&client)?.held.get(scene.focus?)?.iter().copied())
}

/// The row of a client: the context that it sent while its put is shown, or else the one it holds.
pub(in crate::stage) fn footer(
    scene: &Scene<'_>,
    trail: &Trail,
    client: ClientId,
) -> Option<Footer> {
    let request = trail.request.filter(|it| it.client == client);
    let started = request.and_then(|it| Some(&scene.view.requests.get(&it)?.started));
    let access = started.filter(|it| scene.focus == Some(&it.key)).map(|it| &it.access);
    let (name, wordings, chips): (_, &[&str], _) = match access {
        Some(Access::Put { context, replaces, .. }) => {
            let chips = chips(scene, replaces.iter().copied())?;
            match context {
                ContextChoice::Forged => ("sent", &["forged context", "forged"], chips),
                _ if chips.is_empty() => ("sent", &["with no context", "no context"], chips),
                // "context" alone is the one that the client holds.
                _ => ("sent", &["with context", "replaces"], chips),
            }
        }
        _ => ("held", &["context"], held(scene, client).filter(|it| !it.is_empty())?),
    };
    Some(Footer::Context(format!("context.{client}.{name}"), wordings, chips))
}

/// The names of the versions in a client's context, for its description.
pub(in crate::stage) fn names(scene: &Scene<'_>, client: ClientId) -> Vec<String> {
    let Some(chips) = held(scene, client) else { return Vec::new() };
    shortened_row(&chips, 120.0).into_iter().map(|chip| chip.name).collect()
}
