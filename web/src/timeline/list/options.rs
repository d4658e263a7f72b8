//! The options of a prediction or a graded question, as their author enters them.

use std::rc::Rc;

use dynamo_session::course::outline::Outline;
use yew::prelude::*;

use super::fields::Fields;

/// A question has at most so many options.
const MOST_OPTIONS: usize = 8;

/// The texts of the options, and whether each is correct.
type Entries = Vec<(bool, String)>;

/// The fields for the options of one question.
pub struct OptionFields<'a> {
    pub fields: &'a Fields,
    /// The start of the IDs of the fields.
    pub id: &'a str,
    pub options: &'a Entries,
    /// Whether marking one option as correct unmarks the others.
    pub is_single_choice: bool,
    /// Finds these options in an outline.
    pub locate: Rc<dyn Fn(&mut Outline) -> &mut Entries>,
}

impl OptionFields<'_> {
    pub fn html(&self) -> Html {
        let legend = match self.is_single_choice {
            true => "Options: select the correct one",
            false => "Options: tick the correct ones",
        };
        let locate = self.locate.clone();
        let add = self
            .fields
            .focusing(".step-option:last-of-type > .input")
            .on_outline(move |outline| locate(outline).push((false, String::new())));
        html! {
            <fieldset key="options" class="step-options">
                <legend>{ legend }</legend>
                <>{ for (0..self.options.len()).map(|index| self.option(index)) }</>
                if self.options.len() < MOST_OPTIONS {
                    <button type="button" class="link" onclick={add}>{ "Add an option" }</button>
                }
            </fieldset>
        }
    }

    fn option(&self, index: usize) -> Html {
        let (is_right, text) = &self.options[index];
        let name = format!("Option {}", index + 1);
        let id = format!("{}-option-{index}", self.id);

        let locate = self.locate.clone();
        let is_single_choice = self.is_single_choice;
        let mark = self.fields.on_outline(move |outline| {
            let options = locate(outline);
            if is_single_choice {
                options.iter_mut().for_each(|(is_right, _)| *is_right = false);
            }
            options[index].0 = !options[index].0;
        });
        let locate = self.locate.clone();
        let input = self
            .fields
            .long()
            .outline_input(&id, text, &name, move |outline| &mut locate(outline)[index].1);
        html! {
            <div key={index} class="step-option">
                <input type={if is_single_choice { "radio" } else { "checkbox" }} name={format!("{}-correct", self.id)}
                    aria-label={format!("{name} is correct")} checked={*is_right} onchange={mark} />
                <label class="hidden" for={id}>{ name }</label>
                { input }
            </div>
        }
    }
}
