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
    /// The new values of the settings that it changes. They replace the text where there is room.
    values: Option<String>,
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
        let name = step.name(&run);
        let values = step.name_with_values(run.trace());
        let mut label = Label { text: name.clone(), values, version: None, class: "" };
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
            label.values = None;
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
        let text = self.text_within(f64::INFINITY);
        self.version.as_ref().map_or(text.into(), |it| format!("{text} {}", it.0))
    }

    /// Its text in a cell of this width.
    fn text_within(&self, width: f64) -> &str {
        match &self.values {
            Some(values) if text_width(values, 11.0) + 12.0 <= width => values,
            _ => &self.text,
        }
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
                <text x={px(if chip.is_some() { end } else { 0.0 })} y="-16" text-anchor={if chip.is_some() { "end" } else { "middle" }}>{ self.text_within(right - left) }</text>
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_changed_setting_shows_its_value_where_there_is_room() {
        let script =
            "dynamo 1\nsetup nodes=5\nat 1s set r=1\nat 2s set r=3\nat 2s set w=1\nuntil 3s\n";
        let run = SharedRun::play(script.parse().expect("a script"));
        let labels = of(&run, None);
        let texts = |width| labels.iter().map(|it| it.text_within(width)).collect::<Vec<_>>();
        assert_eq!(texts(132.0), ["R = 1", "R = 3, W = 1"]);
        assert_eq!(texts(20.0), ["set R", "set R, W"]);
    }
}
