//! What the page "Choose N, R and W" is asked, and the address that stands for it.

use dynamo_lab::tune::{Aspect, Inputs};
use strum::VariantArray;

use crate::words::unknown;

const ASPECT_PARAMETER: &str = "table=";

/// The inputs of the advice, and the table that is shown.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct AdvicePage {
    /// The cluster, the workload and the requirements.
    pub inputs: Inputs,
    /// The table.
    pub aspect: Aspect,
    /// Whether the user or a link has chosen the inputs. Otherwise they are those of the current
    /// cluster, and are read again whenever the page opens.
    pub is_chosen: bool,
}

impl AdvicePage {
    /// Reads the part of an address after the `#`. `None` if it is another kind of address.
    pub(crate) fn parse(fragment: &str) -> Option<Result<AdvicePage, String>> {
        let (aspects, others): (Vec<&str>, Vec<&str>) =
            fragment.split('&').partition(|part| part.starts_with(ASPECT_PARAMETER));
        let inputs = Inputs::from_fragment(&others.join("&"))?;
        let aspect = match aspects.last().and_then(|part| part.strip_prefix(ASPECT_PARAMETER)) {
            None => Ok(Aspect::default()),
            Some(name) => name.parse().map_err(|_| {
                unknown("table", name, &Vec::from_iter(Aspect::VARIANTS.iter().map(<&str>::from)))
            }),
        };
        Some(inputs.and_then(|inputs| Ok(AdvicePage { inputs, aspect: aspect?, is_chosen: true })))
    }

    /// The part of its address after the `#`.
    pub fn fragment(&self) -> String {
        let inputs = self.inputs.fragment();
        if self.aspect == Aspect::default() {
            return inputs;
        }
        format!("{inputs}&{ASPECT_PARAMETER}{}", <&str>::from(self.aspect))
    }
}
