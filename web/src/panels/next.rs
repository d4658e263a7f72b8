//! The button that takes the suggested next step, and the menu of chapters beside it.

use yew::prelude::*;

use crate::kit::fields::use_select;
use crate::run::chapter::Chapter;
use crate::run::session::Action;
use crate::run::shown::PanelProps;
use crate::run::store::use_dispatch;
use crate::run::suggestion::Step;

/// The button, if there is a suggestion.
#[component]
pub fn NextStep(PanelProps { shown }: &PanelProps) -> Html {
    let dispatch = use_dispatch();
    let session = dispatch.session();
    // While an action plays, the suggestion is about its result and does not change.
    let until = session.playback.outcome.as_ref().map_or(shown.view.moment, |it| it.end);
    let inputs = (shown.run.clone(), shown.run.events_at(until), shown.focus.clone());
    let suggestion = use_memo(inputs, |_| session.suggestion());
    // This press may turn the button into one that submits, which must take a press of its own.
    let onclick =
        dispatch.callback::<()>(Action::Next).reform(|it: MouseEvent| it.prevent_default());
    // No option stays chosen, so that the current chapter can be entered again.
    let enter = Callback::from(move |name: String| {
        Chapter::named(&name).into_iter().for_each(|it| dispatch.dispatch(Action::Chapter(it)));
    });
    let (select, onchange) = use_select(String::new(), enter);
    let Some(it) = &*suggestion else { return Html::default() };
    let option = |it: Chapter| html! { <option value={it.name()}>{ it.title() }</option> };
    // The open form has what the user made of the proposal, so the button submits that.
    let is_merging = matches!(it.step, Step::Merge(read, _) if session.selection.is_merging(read));
    let (kind, form, label) = match is_merging {
        true => ("submit", Some("merge-form"), "accept this merge"),
        false => ("button", None, it.label.as_str()),
    };
    html! {
        <div class="guide">
            <button type={kind} {form} class="button next" onclick={(!is_merging).then_some(onclick)}>
                <b>{ if it.step == Step::End { "The end: " } else { "Next: " } }{ label }</b>{ " " }<small>{ it.purpose }</small>
            </button>
            <label class="chapters" title={it.chapter.title()}>
                <span aria-hidden="true"><b>{ format!("{}/{}", it.chapter as usize + 1, Chapter::ALL.len()) }</b><small>{ "chapter" }</small></span>
                <select ref={select} aria-label={format!("{}. Go to a chapter", it.chapter.title())} {onchange}>
                    <option value="" selected=true disabled=true>{ "Go to a chapter" }</option>
                    { for Chapter::ALL.map(option) }
                </select>
            </label>
        </div>
    }
}
