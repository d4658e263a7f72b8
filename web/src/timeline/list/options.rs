//! The options of a prediction or a graded question, as their author enters them.

use std::rc::Rc;

use dynamo_session::course::outline::{Choice, Outline};
use yew::prelude::*;

use super::fields::Fields;

/// A question has at most so many options.
const MOST_OPTIONS: usize = 8;

/// Finds the options of a question in an outline.
type Locate = Rc<dyn Fn(&mut Outline) -> &mut Vec<Choice>>;

/// The fields for the options of one question.
pub(crate) struct OptionFields<'a> {
    pub fields: &'a Fields,
    /// The start of the IDs of the fields.
    pub id: &'a str,
    pub options: &'a [Choice],
    /// Whether marking one option as correct unmarks the others.
    pub is_single_choice: bool,
    pub locate: Locate,
}

impl OptionFields<'_> {
    pub(crate) fn html(&self) -> Html {
        let legend = match self.is_single_choice {
            true => "Options: select the correct one",
            false => "Options: tick the correct ones",
        };
        let locate = self.locate.clone();
        let add = self
            .fields
            .focusing(".step-option:last-of-type > .input")
            .edit_callback(move |outline| locate(outline).push(Choice::default()));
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
        let Choice { is_right, text } = &self.options[index];
        let name = format!("Option {}", index + 1);
        let id = format!("{}-option-{index}", self.id);

        let locate = self.locate.clone();
        let is_single_choice = self.is_single_choice;
        let mark = self.fields.edit_callback(move |outline| {
            let options = locate(outline);
            if is_single_choice {
                options.iter_mut().for_each(|option| option.is_right = false);
            }
            options[index].is_right = !options[index].is_right;
        });
        let locate = self.locate.clone();
        let input = self
            .fields
            .long()
            .outline_input(&id, text, &name, move |outline| &mut locate(outline)[index].text);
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
