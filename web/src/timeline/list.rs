//! The list of steps, in which an author captions, changes, moves and deletes them, and makes
//! questions of them.

mod cautions;
mod change;
mod controls;
mod draft;
mod fields;
mod goal;
mod graded;
pub(crate) mod loopholes;
mod options;
mod question;

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_core::Key;
use dynamo_explain::steps::lines;
use dynamo_session::course::outline::{self, Outline, StepRole};
use dynamo_session::session::{Action, Author, Navigate, Select, Session, Transport};
use dynamo_session::tool::Tool;
use dynamo_session::trace::order::{Way, neighbour};
use dynamo_session::trace::problems::refusals;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::history::BranchTree;
use yew::prelude::*;

use super::labels;
use crate::kit::fields::is_within;
use crate::kit::hooks::{find, focus_first, reveal, use_window_event};
use crate::kit::icons::Icon;
use crate::kit::pager::use_pager;
use crate::kit::slices::use_slices;
use crate::kit::tag;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;
use change::Change;
use fields::Fields;
use graded::GradedQuestions;
use question::QuestionForm;

/// Automatic captions are listed for this many steps, because each needs the state at its time.
const MOST_CAPTIONS: usize = 60;
const STEPS_PER_PAGE: usize = 100;
/// Where the focus goes after a move: to the same arrow, unless that is now disabled.
const AFTER_MOVE_UP: &str = ".step-arrange > :first-child:enabled,.is-open > .step-row";
const AFTER_MOVE_DOWN: &str = ".step-arrange > :nth-child(2):enabled,.is-open > .step-row";

/// The props of [`StepList`].
#[derive(PartialEq, Properties)]
pub(crate) struct StepListProps {
    /// The script, which has the title.
    pub tree: Rc<BranchTree>,
    /// The shown run.
    pub run: SharedRun,
    /// The key whose versions have names.
    pub focus: Option<Key>,
    /// The step at the playhead.
    pub current: Option<usize>,
    /// Opens the lesson as Markdown.
    pub on_markdown: Callback<MouseEvent>,
    /// Opens Share.
    pub on_share: Callback<MouseEvent>,
}

/// The button on the time bar that opens and closes the list.
pub(crate) fn opener(dispatch: &Dispatch, is_open: bool) -> Html {
    let onclick = dispatch.callback::<MouseEvent>(Select::Tool((!is_open).then_some(Tool::Steps)));
    html! {
        <button type="button" class="button is-quiet is-icon step-edit" aria-label={Tool::Steps.name()} aria-expanded={is_open.to_string()}
            title="Caption or change the steps, and make a lesson of them" {onclick}>{ Icon::Edit.html() }</button>
    }
}

/// The bar that says where steps are being added, and leads back to the list.
pub(crate) fn adding_bar(session: &Session, dispatch: &Dispatch) -> Option<Html> {
    let text = match session.adding_after()? {
        0 => "Adding the first step".into(),
        step => format!("Adding after step {step}"),
    };
    let done = dispatch.callback::<MouseEvent>(Select::Tool(Some(Tool::Steps)));
    Some(html! {
        <aside class="adding" aria-label="Adding steps">
            <p data-say="text">{ text }</p>{ tag::button("button is-small", "Done", done) }
        </aside>
    })
}

/// The title, a row for each step, and the ways to the lesson.
#[component]
pub(crate) fn StepList(props: &StepListProps) -> Html {
    let StepListProps { tree, run, focus, current, .. } = props;
    let dispatch = use_dispatch();
    let fields = (*use_memo((), |()| Fields::new(dispatch.clone()))).clone();
    let (session, steps) = (dispatch.session(), run.index().steps.all());
    let outline = Rc::new(Outline::of(run, session.document.activity.base_arrangement()));
    // Steps that end together have one picture, so the playhead cannot tell them apart.
    let last_pressed = use_state_eq(|| 0);
    let end = |index: usize| steps.get(index).map(|it| it.end);
    let selected = current.map(|it| if end(*last_pressed) == end(it) { *last_pressed } else { it });
    let (open_question, on_open_question) = use_open_question(*current, outline.graded.len());
    let open = selected.filter(|_| open_question.is_none());
    let page = use_pager(selected, selected.unwrap_or(0)).page(steps.len(), STEPS_PER_PAGE);
    // Neither depends on the texts, so typing does not run them again.
    let roles = outline.items.iter().map(|it| {
        (it.caption.is_empty(), it.question.goal.clone(), it.question.role == StepRole::Exercise)
    });
    let roles = (roles.collect::<Vec<_>>(), outline.sections());
    let script = run.get().script().without_comments();
    let facts = use_memo((script.setup, script.lines, roles), |_| {
        (automatic_captions(run), RefCell::new(outline.review(run)))
    });
    let (automatic, defects, shared) = (&facts.0, facts.1.borrow().defects.clone(), facts.clone());
    use_slices(Box::new(move |records| shared.1.borrow_mut().advance(records)));
    let role = open.and_then(|it| outline.items.get(it)).map(|it| it.question.role);
    use_effect_with((open, role, open_question), |_| reveal(".step.is-open"));
    use_effect({
        let fields = fields.clone();
        move || _ = fields.take_focus().map(|it| it.split(',').any(focus_first))
    });

    let (refused, unchecked) = (refusals(run), session.unchecked_answers());
    let render = use_force_update();
    let on_checked = Callback::from(move |()| render.force_update());
    let labels = labels::of(run, focus.as_ref());
    let rows = page.rows.clone().map(|index| {
        let (item, is_open) = (&outline.items[index], open == Some(index));
        let defect = defects.iter().find(|it| it.0 == index).map(|it| it.1);
        let own: Vec<usize> = lines(run.get().trace(), &steps[index]).collect();
        let rejection = refused.iter().find(|it| own.contains(&it.line));
        let changed = unchecked.iter().find(|predicted| predicted.step == index);
        let flaw = defect.or(outline.omission(index)).map(|_| "Unfinished").or(changed.map(|_| "Check answer"));
        let has_draft = session.document.step_edit(index).is_some();
        let prompt = (item.question.role != StepRole::Watch).then_some(&item.question.prompt);
        let text = prompt.into_iter().chain([&item.caption]).find(|it| !it.is_empty());
        let automatic = automatic.get(index).map_or("", String::as_str);
        let onclick = {
            let dispatch = dispatch.clone();
            let last_pressed = last_pressed.setter();
            let on_open_question = on_open_question.clone();
            move |_| {
                on_open_question.emit(None);
                last_pressed.set(index);
                dispatch.dispatch(Transport::GoTo(index));
            }
        };
        // Without a key, Yew would mount the open step again whenever the number of steps changes.
        html! {
            <li key={index} class={classes!("step", is_open.then_some("is-open"))}>
                <button type="button" class="step-row" aria-expanded={is_open.to_string()} {onclick}>
                    <span class="step-index">{ index + 1 }</span>{ " " }{ labels[index].inline() }{ " " }
                    if !is_open {
                        <span class={classes!("step-text", text.is_none().then_some("is-automatic"))}>{ text.map_or(automatic, |it| it) }</span>
                        if let Some(badge) = badge(&outline, index, flaw, has_draft) { { " " }{ badge } }
                    }
                </button>
                if is_open && !own.is_empty() { { arrange(&fields, &session, index) } }
                if let Some(it) = rejection { <p class="error">{ format!("“{}” is impossible here: {}.", it.act, it.why) }</p> }
                if is_open {
                    if let Some(changed) = changed { { cautions::answer(&fields, changed, on_checked.clone()) } }
                    <QuestionForm fields={fields.clone()} outline={outline.clone()} run={run.clone()} {index} {defect} automatic={automatic.to_string()} />
                    <Change fields={fields.clone()} {index} commands={session.document.step_commands(index)} document={session.handle()} step={session.document.step_id(index)} arrangement={item.arrangement} />
                }
            </li>
        }
    });
    let description = outline::description(tree.trunk());
    let title = fields.input(
        "step-title",
        tree.trunk().title().unwrap_or_default(),
        "Title",
        Rc::new(move |_, title, continues| Author::Title {
            title,
            description: description.clone(),
            continues,
        }),
    );
    let last = open.or(steps.len().checked_sub(1));
    let add = fields.callback(Author::AddSteps(last).into());
    let try_it = try_button(&fields);
    html! {
        <div class="steps pane" onfocusin={pause_for_typing(&dispatch)}>
            <div class="pane-body steps-scroll">
                { cautions::branch(&fields, &session) }
                <label class="hidden" for="step-title">{ "Title" }</label>
                { title }
                { super::missing::notes(run, &dispatch) }
                if steps.is_empty() { { tag::hint("Each put, get or fault becomes a step here. You can then caption it, or make it a question for students.") } }
                { page.head("Steps") }
                <ol class="plain">{ for rows }</ol>
                { page.foot() }
                { tag::button("link steps-add", open.filter(|it| it + 1 < steps.len()).map_or("Add steps".into(), |it| format!("Add steps after step {}", it + 1)), add) }
                if !steps.is_empty() || !outline.graded.is_empty() {
                    <GradedQuestions fields={fields.clone()} questions={outline.graded.clone()} open={open_question} on_open={on_open_question} />
                }
            </div>
            if !steps.is_empty() {
                <div class="pane-foot actions steps-foot">
                    { tag::button("link", "Edit as Markdown", props.on_markdown.clone()) }
                    if Surface::of(&session).navigation { { try_it } }
                    { tag::button("button is-main", "Share", props.on_share.clone()) }
                </div>
            }
        </div>
    }
}

/// The badge of a closed row, which has room for one. An edit that is not applied comes first,
/// because nothing else tells of it.
fn badge(outline: &Outline, index: usize, flaw: Option<&str>, has_draft: bool) -> Option<Html> {
    let warning = |text: &str| html! { <span class="step-badge is-flawed">{ text }</span> };
    if has_draft {
        return Some(warning("Edit not applied"));
    }
    let role = match outline.items[index].question.role {
        StepRole::Predict => "Predict".to_string(),
        StepRole::Exercise => "Exercise".to_string(),
        StepRole::Watch => format!("Part of {}", outline.exercise_of(index)? + 1),
    };
    match flaw {
        Some(flaw) => Some(warning(flaw)),
        None => Some(html! { <span class="step-badge">{ role }</span> }),
    }
}

/// The open step follows the playhead, so playback would take a field away while it is in use.
fn pause_for_typing(dispatch: &Dispatch) -> Callback<FocusEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: FocusEvent| {
        if is_within(&event, "input, select, textarea") && dispatch.session().player.is_playing() {
            dispatch.dispatch(Transport::Pause);
        }
    })
}

/// The graded question that is open in place of the step at the playhead, and the way to choose one.
#[hook]
fn use_open_question(
    current_step: Option<usize>,
    count: usize,
) -> (Option<usize>, Callback<Option<usize>>) {
    let open = use_state_eq(|| None::<usize>);
    // A press on the time bar opens that step, even if the playhead is already there.
    let setter = open.setter();
    use_window_event("pointerdown", move |event| {
        if is_within(event, ".scrubber") {
            setter.set(None);
        }
    });
    // When the playhead reaches another step, the question stays open only if it has the focus.
    let setter = open.setter();
    use_effect_with(current_step, move |_| {
        if find(".graded:focus-within").is_none() {
            setter.set(None);
        }
    });
    let setter = open.setter();
    // Undo can remove the open question.
    (open.filter(|index| *index < count), Callback::from(move |index| setter.set(index)))
}

/// The button that opens the lesson, or else shows the step that is not ready for students.
fn try_button(fields: &Fields) -> Html {
    let fields = fields.clone();
    let onclick = move |_| match fields.dispatch.session().study_to_try() {
        Ok(study) => fields.apply(Navigate::Trial(Box::new(study))),
        Err((step, why)) => {
            if let Some(step) = step {
                fields.apply(Transport::GoTo(step));
            }
            fields.apply(Action::Fail(why));
        }
    };
    html! { <button type="button" class="button" {onclick}>{ "Try as a student" }</button> }
}

/// The buttons that move and delete a step.
fn arrange(fields: &Fields, session: &Session, index: usize) -> Html {
    let arrow = |way: Way, name: &'static str, icon: Icon, focus: &'static str| {
        let onclick = fields.focusing(focus).callback(Author::Move(index, way).into());
        html! {
            <button type="button" class="button is-icon" aria-label={name} title={name} disabled={neighbour(&session.document.run, index, way).is_none()} {onclick}>{ icon.html() }</button>
        }
    };
    let delete = fields.focusing(".is-open > .step-row,.steps-add").button(
        "Delete",
        "button",
        Author::Commands(index, Vec::new()).into(),
    );
    html! {
        <div class="step-arrange">
            { arrow(Way::Back, "Move up", Icon::Up, AFTER_MOVE_UP) }
            { arrow(Way::Forward, "Move down", Icon::Down, AFTER_MOVE_DOWN) }
            { delete }
        </div>
    }
}

fn automatic_captions(run: &SharedRun) -> Vec<String> {
    let (steps, mut cursor) = (&run.index().steps, run.get().cursor());
    let captions = steps.all().iter().take(MOST_CAPTIONS).map(|step| {
        cursor.seek(&run.get(), steps.rest(step));
        let caption = run.caption(cursor.view(), Some(step.record));
        caption.filter(|it| !it.is_narrated).map(|it| it.text).unwrap_or_default()
    });
    captions.collect()
}
