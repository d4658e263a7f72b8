//! What was typed into a dialog, and is kept because Back or Escape may close that by accident.

use dynamo_lab::data_centres::new_cluster::ClusterForm;

use crate::overlays::Proposal;

/// The title and the description of an embed.
pub type EmbedTexts = [String; 2];

/// A change of what is typed into a dialog.
#[derive(Clone, Debug)]
pub enum DraftChange {
    /// Keeps the values that the user has made of a proposed conflict.
    EditConflict(Proposal, [String; 2]),
    /// Replaces the text that has those values: after a reload, or with none once they are put.
    ConflictText(String),
    /// Keeps what the user has made of the texts that Share proposes for an embed.
    EditEmbedTexts {
        /// The proposed texts.
        proposed: EmbedTexts,
        /// The user's texts.
        texts: EmbedTexts,
    },
    /// Keeps what is entered in New cluster.
    EditCluster(Box<ClusterForm>),
    /// Keeps the number of data centres in New cluster, or forgets it.
    CountDataCentres(Option<u8>),
}

/// The user's edits of what dialogs propose.
#[derive(Default)]
pub struct DialogDrafts {
    /// The values for a conflict that have not been put yet. It is one text, so that a reload can
    /// keep it: the proposal's key and values, then the user's two values, with NULs between them.
    pub conflict_text: String,
    /// What is entered in New cluster.
    pub cluster: ClusterForm,
    /// The number of data centres that is chosen there, until a cluster starts.
    pub data_centres: Option<u8>,
    /// The texts that Share has proposed for the embed of a lesson, and the user's edit of them.
    retitled: Option<(EmbedTexts, EmbedTexts)>,
}

/// Tells a draft of this proposal from a draft of another.
fn prefix(proposal: &Proposal) -> String {
    let [one, other] = &proposal.values;
    format!("{}\0{one}\0{other}\0", proposal.key.as_str())
}

impl DialogDrafts {
    pub(super) fn apply(&mut self, change: DraftChange) {
        match change {
            DraftChange::EditConflict(proposal, [one, other]) => {
                self.conflict_text = format!("{}{one}\0{other}", prefix(&proposal));
            }
            DraftChange::EditCluster(form) => self.cluster = *form,
            DraftChange::CountDataCentres(count) => self.data_centres = count,
            DraftChange::ConflictText(text) => self.conflict_text = text,
            DraftChange::EditEmbedTexts { proposed, texts } => {
                self.retitled = Some((proposed, texts))
            }
        }
    }

    /// The values of a proposal, with the user's edits.
    pub fn conflict_values(&self, proposal: &Proposal) -> [String; 2] {
        let edited = self.conflict_text.strip_prefix(&prefix(proposal));
        match edited.and_then(|values| values.split_once('\0')) {
            Some((one, other)) => [one.into(), other.into()],
            None => proposal.values.clone(),
        }
    }

    /// The texts of an embed, with the user's edits of the proposed ones.
    pub fn embed_texts(&self, proposed: EmbedTexts) -> EmbedTexts {
        match &self.retitled {
            Some((edited, texts)) if *edited == proposed => texts.clone(),
            _ => proposed,
        }
    }
}
