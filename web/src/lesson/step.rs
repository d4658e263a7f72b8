//! One step of a lesson: its text, what the reader predicts or does, and the button that leads on.

use std::rc::Rc;

use dynamo_lessons::{Act, Block, Inline, LessonStep};
use dynamo_session::course::progress::lessons;
use dynamo_session::course::results::Results;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::session::Action;
use dynamo_session::shown::exercise::has_blind_write;
use dynamo_session::storage::homework::Keeping;
use yew::prelude::*;

use super::ending::ending;
use super::options::Options;
use super::problem::{self, ProblemForm};
use super::score::{self, Credit};
use super::{help, interlude};
use crate::kit::pane::pane;
use crate::kit::tag;
use crate::lesson::text::{Text, inlines};
use crate::parts::reading::{KeptInView, MoreBelow, use_reading_place};
use crate::platform::{location, progress, skip};
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;

/// The props of [`StepPanel`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct StepProps {
    /// The reader's progress in the lesson.
    pub study: Study,
    /// Whether the reader has put the text aside to play freely.
    pub is_aside: bool,
    /// What the reader has achieved in it.
    pub results: Rc<Results>,
    /// Whether the event has happened or the goal is reached.
    pub is_over: bool,
    /// Whether playback runs.
    pub is_playing: bool,
    /// Who receives the score.
    pub credit: Credit,
    /// The controls with which the reader reaches a goal.
    #[prop_or_default]
    pub children: Html,
    /// What follows the text.
    #[prop_or_default]
    pub after: Html,
}

/// The step beside the ring.
#[component]
pub(crate) fn StepPanel(props: &StepProps) -> Html {
    let StepProps { study, results, .. } = props;
    let dispatch = &use_dispatch();
    use_noted_progress(study, results);
    // The steps of an interlude are one text, which is neither announced nor scrolled again.
    let first = study.pages.interlude(study.step).map_or(study.step, |steps| steps.start);
    let first_unplayed = study.step + usize::from(props.is_over);
    // An interlude is over only when all of its steps are.
    let is_over = first_unplayed == study.pages.step_after(study.step);
    let is_first_lesson = *use_memo(study.name.clone(), |name| {
        name.as_ref() == lessons().first().map(|first| &first.name)
    });
    let is_copy = *use_memo((), |()| location::is_ungraded());
    let credit = if is_copy { Credit::None } else { props.credit };
    let node = use_node_ref();
    let has_response = results.responses.contains_key(&(study.step + 1));
    use_reading_place(
        &node,
        ((study.id.clone(), first, has_response), is_over, study.prediction.is_some(), study.hints),
    );

    let place = AttrValue::from(format!("{} {first}", study.id));
    let drawing = Drawing { props, dispatch, node, place, first, is_over, is_first_lesson, credit };
    if props.is_aside {
        let label = format!("Back to the lesson, step {}", study.pages.number(study.step));
        return tag::button("link lesson-back", label, drawing.reader(Reader::PlaysFreely(false)));
    }
    let Some(step) = study.lesson.steps.get(study.step) else {
        let (body, buttons) =
            ending(dispatch, study, results, drawing.has_points().then_some(credit));
        return drawing.framed(body, buttons, Html::default());
    };
    if let Some(steps) = study.pages.interlude(study.step) {
        return drawing.interlude(step, interlude::captions(study, steps, first_unplayed));
    }
    drawing.problem(step).unwrap_or_else(|| drawing.written(step))
}

/// Notes in the course's progress how far the reader has come.
#[hook]
fn use_noted_progress(study: &Study, results: &Results) {
    let is_done = study.is_at_review() && results.is_complete(study);
    let name = if study.is_skipped_to { None } else { study.name.clone() };
    use_effect_with((name, study.step, is_done), |(name, step, is_done)| {
        if let Some(name) = name {
            progress::change(&|progress| progress.note_lesson(name, *step, *is_done));
        }
    });
}

/// What the parts of a page are drawn from.
struct Drawing<'a> {
    props: &'a StepProps,
    dispatch: &'a Dispatch,
    node: NodeRef,
    /// Tells this page from others, for speech and the focus.
    place: AttrValue,
    /// The open step, or the first one of its interlude.
    first: usize,
    is_over: bool,
    is_first_lesson: bool,
    credit: Credit,
}

impl Drawing<'_> {
    fn interlude(&self, step: &LessonStep, captions: Html) -> Html {
        let StepProps { study, is_playing, .. } = self.props;
        let title = self.heading(match (self.first, study.lesson.about.is_empty()) {
            (0, false) => "Introduction",
            (0, true) => "What happens first",
            _ => "What happens next",
        });
        let next = main_button(self.dispatch, step, study, self.is_over, *is_playing);
        self.framed(
            html! { <>{ title }{ self.introduction() }{ captions }</> },
            // Next keeps the slot that it has in a written step, and so the focus.
            html! { <>{ self.back().unwrap_or_default() }{ Html::default() }{ next }</> },
            self.exit(),
        )
    }

    /// The form of a practice problem, or its result.
    fn problem(&self, step: &LessonStep) -> Option<Html> {
        let StepProps { study, results, .. } = self.props;
        let practice = study.practice.clone()?;
        let problem = study.problem()?;
        let title = self.heading(&step.title);
        let task = study.step + 1;
        if !results.is_graded(task) {
            let head = html! { <>{ self.head() }{ title }</> };
            let generation = self.dispatch.workspace().homework.generation();
            return Some(self.article(html! {
                <ProblemForm key={format!("{generation} {}", self.place)} {practice} step={study.step} points={self.points()} {head} exit={self.exit()}>{ self.back().unwrap_or_default() }</ProblemForm>
            }));
        }
        let response = results.responses.get(&task).map_or("", String::as_str);
        let result =
            problem::result(problem, response, results.right.contains(&task), self.points());
        let replay = tag::button("button", "Replay", self.reader(Reader::PlaysStep));
        let next = main_button(self.dispatch, step, study, true, false);
        Some(self.framed(
            html! { <>{ title }{ result }</> },
            html! { <>{ self.back() }{ replay }{ next }</> },
            self.exit(),
        ))
    }

    /// A step with its author's text, and its prediction or exercise.
    fn written(&self, step: &LessonStep) -> Html {
        let Drawing { props, dispatch, is_over, .. } = *self;
        let StepProps { study, results, is_playing, children, .. } = props;
        let is_goal = matches!(step.act, Act::Goal(_));
        // A finished attempt is not stored, so an exercise that has its result is open again after a return.
        let is_passed = is_over || is_goal && results.is_graded(study.step + 1);
        let is_solved = is_goal && results.right.contains(&(study.step + 1));
        let is_open = is_goal && !is_over;
        let help = || help::offer(dispatch, step, study, self.has_points().then_some(&**results));
        let body = html! {
            <>
                { self.opening(step) }
                // Keyed, so that an opened `<details>` does not stay open in the next step.
                if is_over || !study.has_automatic_text(study.step) {
                    <Text key={study.step} blocks={step.text.clone()} />
                }
                { prediction(dispatch, step, study, is_over, self.has_points()) }
                if is_solved && !is_over { <p class="lesson-reached">{ "You have already solved this exercise." }</p> }
                if is_open { { goal(dispatch, step, study, children.clone(), html! { <>{ help() }{ self.points() }</> }) } }
                if is_over {
                    if is_goal { <p class="lesson-reached">{ "Goal reached." }</p>{ self.points() } }
                    <Text blocks={step.after.clone()} />
                }
            </>
        };
        let to_help = (is_open && !is_passed && !step.hints.is_empty()).then(help::pointer);
        let next = main_button(dispatch, step, study, is_passed, *is_playing);
        let buttons = html! { <>{ self.back().unwrap_or_default() }{ to_help.unwrap_or_default() }{ next }</> };
        self.framed(body, buttons, self.exit())
    }

    /// The title of a written step, after the captions of what has led to it.
    fn opening(&self, step: &LessonStep) -> Html {
        let study = &self.props.study;
        let title = self.heading(&step.title);
        let lead_in = study.pages.lead_in(study.step);
        if lead_in.is_empty() {
            return html! { <>{ title }{ self.introduction() }</> };
        }
        let captions = interlude::captions(study, lead_in, study.step);
        html! { <><div class="lesson-lead-in" data-say="off">{ self.introduction() }{ captions }</div>{ title }</> }
    }

    fn framed(&self, body: Html, buttons: Html, exit: Html) -> Html {
        // `shell.css` shows the exit in one of its two places.
        let body = html! { <>{ self.head() }{ body }<div class="lesson-end" />{ exit.clone() }{ self.props.after.clone() }</> };
        let foot = html! {
            <>
                <MoreBelow last_selector={self.last_to_read()} text_key={&self.place} />
                <div class="actions lesson-actions">{ buttons }{ exit }</div>
            </>
        };
        self.article(pane("lesson-body", body, foot))
    }

    /// Selects the end of the text. An open exercise ends in its controls, and the result and the
    /// help below them are no reason for "More" to take their room.
    fn last_to_read(&self) -> &'static str {
        // In an embed, the controls are elsewhere.
        const CONTROLS: &str = ".lesson-controls .exercise, .lesson-controls:not(:has(.exercise))";
        let is_open_exercise = self.props.study.is_at_exercise() && !self.is_over;
        if is_open_exercise { CONTROLS } else { ".lesson-end" }
    }

    fn article(&self, content: Html) -> Html {
        let study = &self.props.study;
        let is_still = study.practice.is_none()
            && study.lesson.steps.get(study.step).is_some_and(|step| step.act == Act::Read);
        let class = classes!(
            "lesson",
            is_still.then_some("plays-nothing"),
            (self.is_first_lesson && study.step == 0).then_some("is-opening")
        );
        html! { <article ref={&self.node} {class} data-say="text" data-say-id={&self.place}>{ content }</article> }
    }

    fn head(&self) -> Html {
        let study = &self.props.study;
        let page = study.pages.number(study.step);
        let count = study.pages.count();
        html! {
            <>
            <div class="lesson-head" data-say="off">
                <p class="lesson-place">{ &study.lesson.title }{ " · " }{ format!("{page} of {count}") }</p>
                <progress max={count.to_string()} value={page.to_string()} aria-hidden="true" />
            </div>
            if study.preview_end.is_some() && !study.is_at_preview_end() {
                <p class="lesson-ungraded"><b>{ "Preview." }</b>{ " It ends at the first graded task." }</p>
            } else if self.credit == Credit::None && !study.tasks.is_empty() {
                <p class="lesson-ungraded"><b>{ "Not graded." }</b>{ " Work in this copy is not sent to your course." }</p>
            } else if let Some(warning) = self.loss_warning() {
                { warning }
            }
            </>
        }
    }

    /// The warning of an embed in which the browser does not keep the answers on the device.
    fn loss_warning(&self) -> Option<Html> {
        let workspace = self.dispatch.workspace();
        let has_tasks = !self.props.study.tasks.is_empty();
        if self.credit != Credit::Private || !has_tasks || !workspace.homework.is_embed_refused() {
            return None;
        }
        let (fact, advice) = match workspace.homework.keeping() {
            Keeping::Tab => ("This browser saves your answers only in this tab.", "close the tab."),
            _ => ("This browser does not save your answers here.", "reload or leave this page."),
        };
        Some(
            html! { <p class="lesson-ungraded"><b>{ fact }</b>{ " Hand them in before you " }{ advice }</p> },
        )
    }

    fn heading(&self, text: &str) -> Html {
        html! { <h2 tabindex="-1" data-focus={&self.place}>{ text }</h2> }
    }

    fn introduction(&self) -> Html {
        let study = &self.props.study;
        html! { if study.pages.has_introduction(study.step) { <Text blocks={study.lesson.about.clone()} /> } }
    }

    /// Points would deter a newcomer, so the first lesson has them only where they count.
    fn has_points(&self) -> bool {
        self.credit == Credit::Reported || self.credit == Credit::Private && !self.is_first_lesson
    }

    fn points(&self) -> Html {
        let StepProps { study, results, .. } = self.props;
        if self.has_points() { score::points(study, results) } else { Html::default() }
    }

    fn back(&self) -> Option<Html> {
        let study = &self.props.study;
        let before = study.pages.previous(study.step)?;
        Some(tag::button("button", "Back", self.reader(Reader::Turns(before))))
    }

    fn exit(&self) -> Html {
        if !Surface::of(&self.dispatch.session()).navigation {
            return Html::default();
        }
        if self.first > 0 && self.props.study.problem().is_none() {
            let put_aside = self.reader(Reader::PlaysFreely(true));
            return tag::button("link lesson-free", "Leave for free play", put_aside);
        }
        let dispatch = self.dispatch.clone();
        let leave = Callback::from(move |_: MouseEvent| {
            progress::leave();
            dispatch.dispatch(Action::Read(Reader::Leaves));
        });
        tag::button("link lesson-free", "Skip to free play", leave)
    }

    fn reader(&self, reader: Reader) -> Callback<MouseEvent> {
        self.dispatch.callback(Action::Read(reader))
    }
}

/// The button that leads on: to the event of the step, or to the next step.
fn main_button(
    dispatch: &Dispatch,
    step: &LessonStep,
    study: &Study,
    is_over: bool,
    is_playing: bool,
) -> Html {
    let has_to_predict = !is_over && !step.prediction.is_empty() && study.prediction.is_none();
    let (name, reader) = match &step.act {
        _ if study.is_at_preview_end() => return html! {},
        _ if is_over => ("Next", Reader::PressesNext),
        Act::Goal(_) => return html! {},
        // The options take its place.
        _ if has_to_predict => return html! {},
        _ => ("See what happens", Reader::PlaysStep),
    };
    // Not `disabled`, which would drop the keyboard focus while the step plays.
    let is_waiting = is_playing && !is_over;
    let onclick = (!is_waiting).then(|| dispatch.callback::<MouseEvent>(Action::Read(reader)));
    html! {
        <button type="button" class="button is-main" data-next={if is_over { "go to the next step" } else { "" }}
            aria-disabled={is_waiting.then_some("true")} {onclick}>{ name }</button>
    }
}

/// The options of a prediction. Their verdict waits until the run has shown the answer.
fn prediction(
    dispatch: &Dispatch,
    step: &LessonStep,
    study: &Study,
    is_over: bool,
    has_points: bool,
) -> Html {
    if step.prediction.is_empty() {
        return html! {};
    }
    let is_judged = is_over || !matches!(step.act, Act::Until(_));
    // Once the run has shown the answer, the options close even if none was chosen.
    let is_revealed = is_over && step.act != Act::Read;
    let submitted = study.prediction.clone().or(is_revealed.then(Vec::new));
    let generation = dispatch.workspace().homework.generation();
    let task = study.step + 1;
    let dispatch = dispatch.clone();
    let on_submit = move |options| dispatch.dispatch(Action::Read(Reader::Predicts(options)));
    html! {
        <><Options key={format!("{generation} {}", study.task_id(task))} {task} options={step.prediction.clone()} {submitted} {is_judged} is_graded=false {has_points} {on_submit} /></>
    }
}

/// The controls, the tips that were asked for, and the `offer` of further help with its price.
fn goal(
    dispatch: &Dispatch,
    step: &LessonStep,
    study: &Study,
    controls: Html,
    offer: Html,
) -> Html {
    html! {
        <div class="lesson-goal" data-say="off">
            { skip::links(&[skip::RING]) }
            <KeptInView>{ controls }</KeptInView>
            if has_blind_write(step) {
                <p class="hint">{ "Glossary: " }{ inlines(dispatch, &[Inline::Strong(vec![Inline::Text("blind write".into())])]) }</p>
            }
            <ul class="plain lesson-hints" data-say="text">
                { for step.hints.iter().take(study.hints).enumerate().map(|(index, hint)| html! {
                    <li key={index}>{ inlines(dispatch, hint) }</li>
                }) }
            </ul>
            { offer }
        </div>
    }
}

/// The text of a step and its first `tips`, without any control.
pub(crate) fn task(step: &LessonStep, tips: usize) -> Html {
    let mut blocks = step.text.clone();
    for tip in step.hints.iter().take(tips) {
        blocks.push(Block::Quote(vec![Block::Paragraph(tip.clone())]));
    }
    html! { <Text {blocks} /> }
}
