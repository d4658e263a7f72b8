//! Texts of forms.

pub(crate) const N_LABEL: &str = "N: replicas per key";
pub(crate) const R_LABEL: &str = "R: responses per get";
pub(crate) const W_LABEL: &str = "W: acknowledgements per put";
pub(crate) const SCRIPT_LABEL: &str = "Script of this run";
