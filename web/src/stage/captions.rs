//! The caption under the ring, the form in which an author replaces it, and what a screen reader
//! is told.

use dynamo_scene::steps::{Step, narration};
use dynamo_sim::EventId;
use yew::prelude::*;

use super::layers::is_same_period;
use crate::kit::fields::{on_submit, on_type};
use crate::kit::hooks::{focus_first, use_readable};
use crate::kit::icons::Icon;
use crate::kit::text::text;
use crate::run::selection::Mode;
use crate::run::session::Action;
use crate::run::shown::Shown;
use crate::run::store::use_dispatch;
use crate::words;

/// The most characters of a caption that is typed on the page.
const LONGEST: &str = "240";

/// The props of [`Captions`].
#[derive(Clone, Properties)]
pub struct CaptionsProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The record whose caption is shown in place of the newest one.
    pub held: Option<EventId>,
    /// Whether time passes.
    pub playing: bool,
    /// Whether the captions of commands can be edited.
    pub is_editable: bool,
    /// Whether the stage changes only once in each period of fast traffic.
    #[prop_or_default]
    pub is_paced: bool,
}

/// Under fast traffic the caption changes with the stage, so that both show the same counts.
impl PartialEq for CaptionsProps {
    fn eq(&self, other: &Self) -> bool {
        let flags = |it: &Self| (it.playing, it.is_editable, it.is_paced);
        let (one, two) = (&self.shown, &other.shown);
        flags(self) == flags(other)
            && match self.is_paced {
                true => {
                    (one.mode, &one.pick) == (two.mode, &two.pick)
                        && is_same_period(&one.view, &two.view)
                }
                false => one == two && self.held == other.held,
            }
    }
}

/// One sentence about what is happening.
#[component]
pub fn Captions(
    CaptionsProps { shown, held, playing, is_editable, is_paced }: &CaptionsProps,
) -> Html {
    // Playback does not wait for the captions of the other modes, whose counts change all the time.
    let is_moving = *playing && shown.mode != Mode::Key;
    let readable = use_readable(vec![shown.clone()], is_moving && !is_paced).pop();
    let shown = readable.filter(|it| it.mode == shown.mode).unwrap_or_else(|| shown.clone());
    let is_editable = *is_editable && !playing;
    html! { <Sentence {shown} held={held.filter(|_| !is_moving)} playing=false {is_editable} /> }
}

fn sentence(shown: &Shown, held: Option<EventId>) -> Option<String> {
    let explained = shown.reason().and_then(|it| it.caption.clone());
    explained.or_else(|| shown.run.caption_in(shown.mode, &shown.view, shown.pick.as_ref(), held))
}

#[component]
fn Sentence(CaptionsProps { shown, held, is_editable, .. }: &CaptionsProps) -> Html {
    let (dispatch, draft) = (use_dispatch(), use_state_eq(|| None::<(EventId, String)>));
    let steps = &shown.run.index().steps;
    let step = steps.current(shown.view.moment).map(|it| &steps.all()[it]);
    let step = step.filter(|it| *is_editable && shown.why.is_none() && !it.commands.is_empty());
    let typed = draft.as_ref().filter(|it| step.is_some_and(|step| step.id == it.0));
    use_effect_with(typed.is_some(), |is_open| _ = *is_open && focus_first("#narration"));
    let caption = sentence(shown, *held);
    let editor = |step: &Step| {
        let (id, set) = (step.id, draft.setter());
        let set = Callback::from(move |text: Option<String>| {
            if text.is_none() {
                focus_first(".caption-edit");
            }
            set.set(text.map(|it| (id, it)));
        });
        let own = narration(&shown.run.get(), step).unwrap_or_default();
        let form = typed.map(|(_, typed)| {
            let (text, close, cancel) = (typed.clone(), set.clone(), set.clone());
            let onsubmit = on_submit(move || {
                close.emit(None);
                dispatch.dispatch(Action::Narrate(id, text.clone()));
            });
            let onkeydown = move |key: KeyboardEvent| {
                if key.key() == "Escape" {
                    cancel.emit(None);
                }
            };
            let set = set.clone();
            html! {
                <form class="caption-form" {onsubmit} {onkeydown}>
                    <input id="narration" class="input" aria-label="Caption of this step" maxlength={LONGEST} autocomplete="off"
                        placeholder="Your caption, or empty for the automatic one" value={typed.clone()} oninput={on_type(move |it| set.emit(Some(it)))} />
                    <button type="submit" class="button is-main">{ "Save" }</button>
                </form>
            }
        });
        let next = typed.is_none().then_some(own);
        html! {
            <>
                <button type="button" class="button is-quiet is-icon caption-edit" aria-label="Edit the caption" title="Edit the caption"
                    aria-expanded={typed.is_some().to_string()} onclick={set.reform(move |_| next.clone())}>{ Icon::Edit.html() }</button>
                { for form }
            </>
        }
    };
    html! { <><p class="caption">{ for caption }</p>{ for step.map(editor) }</> }
}

/// The props of [`Spoken`].
#[derive(Clone, PartialEq, Properties)]
pub struct SpokenProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// Whether time passes.
    pub playing: bool,
}

/// What a screen reader is told: while time passes the end of each step, and otherwise the caption
/// or the single event that the user has stopped at.
#[component]
pub fn Spoken(SpokenProps { shown, playing }: &SpokenProps) -> Html {
    let (run, view, steps) = (&shown.run, &shown.view, &shown.run.index().steps);
    let over = steps.all()[..steps.over(view.moment)].last();
    let rests = steps.current(view.moment) == steps.over(view.moment).checked_sub(1);
    let told = match *playing {
        true => over.and_then(|it| run.caption(view, Some(it.record))).map(|it| it.text),
        false if rests || shown.mode != Mode::Key || shown.why.is_some() => sentence(shown, None),
        false => {
            let event = run.row_at(view.moment).map(|it| it.row);
            let event = event.map(|it| format!(" {} {}", words::who(&it.who), text(&it.what)));
            Some(sentence(shown, None).unwrap_or_default() + &event.unwrap_or_default())
        }
    };
    let told = use_readable(vec![told.unwrap_or_default()], *playing);
    html! { <p class="hidden" role="status">{ for told }</p> }
}
