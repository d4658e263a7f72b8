//! The names of the steps on the time bar.

use dynamo_check::audit::Anomaly;
use dynamo_core::Key;
use dynamo_explain::phrases::Names;
use dynamo_explain::steps::StepKind;
use dynamo_scene::palette;
use dynamo_scene::palette::hue;
use dynamo_scene::stage::{fitted, text_width};
use dynamo_session::trace::shared::SharedRun;
use yew::prelude::*;

use crate::parts::Chip;

/// The name of a step.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Label {
    text: String,
    /// The name and the colour of the version that it writes.
    version: Option<(String, &'static str)>,
    class: &'static str,
}

/// The labels of a run's steps. Only the versions of the focused key have names.
pub(crate) fn of(shared: &SharedRun, focus: Option<&Key>) -> Vec<Label> {
    let (index, run, audit) = (shared.index(), shared.get(), shared.audit());
    let names = Names::of_run(&run);
    let puts = index.puts(focus);
    let mut flags = audit.flags().iter().peekable();
    let labels = index.steps.all().iter().map(|step| {
        let name = step.name(run.trace());
        let mut label = Label { text: name.into(), version: None, class: "" };
        if step.kind == StepKind::Fault || step.failures > 0 {
            label.class = "is-fault";
        }
        let own = step
            .requests
            .first()
            .filter(|_| step.kind == StepKind::Request && step.requests.len() == 1);
        match own.and_then(|it| puts.iter().position(|put| put == it)) {
            Some(number) => {
                label.version = Some((names.version(puts[number], number), hue(number)))
            }
            None if own.is_some() && step.key.as_ref() != focus => {
                let key = fitted(step.key.as_ref().map_or("", Key::as_str), 12.0, 72.0);
                label.text = format!("{} {key}", label.text);
            }
            None => {}
        }
        while let Some(flag) = flags.next_if(|it| it.time <= step.end.time) {
            label.text = match flag.anomaly {
                Anomaly::LostWrite => format!("⚠ {name}"),
                _ if own != Some(&flag.request) => continue,
                _ if flag.is_stale => "⚠ stale get".into(),
                _ => format!("⚠ {name}"),
            };
            label.class = palette::severity_class(flag.anomaly);
        }
        label
    });
    labels.collect()
}

impl Label {
    /// The width that it needs, in pixels.
    pub(crate) fn width(&self) -> f64 {
        let chip = self.version.as_ref().map_or(0.0, |it| text_width(&it.0, 12.0) + 14.0);
        text_width(&self.text, 11.0) + chip + 12.0
    }

    /// Its words, for a screen reader.
    pub(crate) fn words(&self) -> String {
        self.version.as_ref().map_or(self.text.clone(), |it| format!("{} {}", self.text, it.0))
    }

    /// The label in a line of text.
    pub(crate) fn inline(&self) -> Html {
        let chip = |(name, hue): (String, _)| {
            Chip { name, hue: Some(hue), is_hollow: false }.with(html! {})
        };
        html! { <span class={classes!("step-label", self.class)}>{ &self.text }{ " " }{ for self.version.clone().map(chip) }</span> }
    }

    /// The label of the step with this index, in a cell between two edges. Each new step moves all
    /// cells, so the text is placed relative to the middle and need not be laid out again.
    pub(crate) fn html(&self, index: usize, [left, right]: [f64; 2], is_current: bool) -> Html {
        let class =
            format!("time-step {}{}", self.class, if is_current { " is-current" } else { "" });
        let (middle, chip) =
            ((left + right) / 2.0, self.version.as_ref().map(|it| text_width(&it.0, 12.0) + 10.0));
        let px = |length: f64| format!("{length:.1}");
        // With a version, the text ends where its chip begins.
        let end = (self.width() - 12.0) / 2.0 - chip.unwrap_or(0.0) - 6.0;
        html! {
            <g key={index} {class} transform={format!("translate({middle:.1})")}>
                if is_current { <rect x={px(left + 1.0 - middle)} y="-40" width={px((right - left - 2.0).max(0.0))} height="42" rx="7" /> }
                <text x={px(if chip.is_some() { end } else { 0.0 })} y="-16" text-anchor={if chip.is_some() { "end" } else { "middle" }}>{ &self.text }</text>
                if let Some(((name, hue), width)) = self.version.as_ref().zip(chip) {
                    <g class={classes!("time-chip", *hue)}>
                        <rect x={px(end + 4.0)} y="-30" width={px(width)} height="20" rx="6" />
                        <text x={px(end + 4.0 + width / 2.0)} y="-16">{ name }</text>
                    </g>
                }
            </g>
        }
    }
}
