//! The user's own candidates. Each has a row after the built-in ones, even if it equals one of
//! those, so that its trials cannot change the advice.

use dynamo_core::Strictness;

use super::{Configuration, Inputs, Role, Tuning, parse};

const MAX_CANDIDATES: usize = 4;

impl Inputs {
    /// The user's own configurations, in the order in which they were added.
    pub fn candidates(&self) -> &[Configuration] {
        &self.candidates
    }

    /// Removes a candidate.
    pub fn remove_candidate(&mut self, candidate: Configuration) {
        self.candidates.retain(|other| *other != candidate);
    }

    /// Adds a candidate such as `3/1/1/sloppy`. A repeated one counts once.
    pub fn add_candidate(&mut self, text: &str) -> Result<(), String> {
        let candidate = self.read_candidate(text).map_err(|error| format!("“{text}”: {error}"))?;
        if self.candidates.contains(&candidate) {
            return Ok(());
        }
        if self.candidates.len() == MAX_CANDIDATES {
            return Err(format!(
                "At most {MAX_CANDIDATES} candidates can be compared. Remove one."
            ));
        }
        self.candidates.push(candidate);
        Ok(())
    }

    fn read_candidate(&self, text: &str) -> Result<Configuration, String> {
        let candidate = parse::configuration(text, self)?;
        let centres = self.data_centres;
        // The parser reads a local quorum in one data centre as a strict one.
        if centres == 1 && text.rsplit('/').next().is_some_and(parse::is_local_mode) {
            return Err("A local quorum needs several data centres. Enter at least 2.".into());
        }
        if candidate.mode == Strictness::Local && u16::from(candidate.n) % centres != 0 {
            return Err(format!(
                "A local quorum needs the same number of replicas in each data centre. Enter an N \
                 that is a multiple of {centres}."
            ));
        }
        Ok(candidate)
    }
}

impl Tuning {
    /// Changes to inputs that differ only in their candidates, and keeps the trials. For any other
    /// inputs, it changes nothing and returns false.
    pub fn take_candidates_of(&mut self, inputs: &Inputs) -> bool {
        if *inputs != (Inputs { candidates: inputs.candidates.clone(), ..self.inputs.clone() }) {
            return false;
        }
        self.inputs = inputs.clone();
        // The row of a removed candidate stays, because trials refer to rows by their index.
        for candidate in &self.inputs.candidates {
            if !self.rows[self.built_in_rows..].contains(candidate) {
                self.rows.push(*candidate);
            }
        }
        true
    }

    /// The rows of the candidates, except those that these picks already show.
    pub(super) fn candidate_rows(&self, picks: &[(usize, Role)]) -> Vec<usize> {
        let mut rows = Vec::new();
        for candidate in &self.inputs.candidates {
            if picks.iter().all(|(row, _)| self.rows[*row] != *candidate) {
                // A built-in row can be equal, and the candidate's own comes after it.
                rows.extend(self.rows.iter().rposition(|it| it == candidate));
            }
        }
        rows
    }
}
