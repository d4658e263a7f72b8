//! The siblings of a get and the versions that they descend from.

use dynamo_core::RequestId;

/// This many versions are searched for the author of a change, besides the common ancestors.
const MOST_SEARCHED: usize = 24;

/// A version of the key.
#[derive(Clone, Debug, PartialEq)]
pub struct Version {
    /// The put that wrote it.
    pub put: RequestId,
    /// `None` is a tombstone.
    pub value: Option<String>,
    /// The indices of the versions that its client had read or written.
    pub parents: Vec<usize>,
}

/// How siblings are related. Versions are named by their indices.
#[derive(Debug, PartialEq)]
pub struct Ancestry {
    /// All versions, each after its parents.
    pub versions: Vec<Version>,
    /// The versions that the get returned.
    pub siblings: Vec<usize>,
    /// For each sibling and version, whether the sibling is that version or descends from it.
    pasts: Vec<Vec<bool>>,
    /// For each pair of siblings, their latest common ancestors, newest first. There are several
    /// if both merged the same conflict.
    pub(super) bases: Vec<Vec<Vec<usize>>>,
    /// The other versions that are compared, newest first.
    pub(super) earlier: Vec<usize>,
    /// The latest ancestor of as many siblings as possible, and those siblings.
    pub common: Option<(usize, Vec<usize>)>,
}

impl Ancestry {
    /// `siblings` are indices into `versions`, of which each comes after its parents.
    pub fn new(versions: Vec<Version>, siblings: Vec<usize>) -> Ancestry {
        let newest_first = || (0..versions.len()).rev();
        let past = |sibling: &usize| {
            let mut past = vec![false; versions.len()];
            past[*sibling] = true;
            for at in newest_first() {
                versions[at].parents.iter().for_each(|it| past[*it] |= past[at]);
            }
            past
        };
        let pasts: Vec<Vec<bool>> = siblings.iter().map(past).collect();
        let mut is_base = vec![false; versions.len()];
        let mut bases = vec![vec![Vec::new(); siblings.len()]; siblings.len()];
        for one in 0..siblings.len() {
            for other in 0..one {
                let latest = latest(&versions, &|it| pasts[one][it] && pasts[other][it]);
                latest.iter().for_each(|it| is_base[*it] = true);
                (bases[one][other], bases[other][one]) = (latest.clone(), latest);
            }
        }
        let heirs = |at: usize| -> Vec<usize> {
            siblings.iter().zip(&pasts).filter(|it| it.1[at]).map(|it| *it.0).collect()
        };
        let common = (0..versions.len()).filter(|it| is_base[*it]).map(|it| (it, heirs(it)));
        let common = common.max_by_key(|it| it.1.len());
        let mut earlier = Vec::new();
        for at in newest_first().filter(|it| !siblings.contains(it)) {
            let is_between = common.as_ref().is_some_and(|it| at > it.0) && !heirs(at).is_empty();
            if is_base[at] || is_between && earlier.len() < MOST_SEARCHED {
                earlier.push(at);
            }
        }
        Ancestry { versions, siblings, pasts, bases, earlier, common }
    }

    /// The ancestry as a client knows it: only the siblings, without their ancestors.
    pub(super) fn without_past(&self) -> Ancestry {
        let alone = |it: &usize| Version { parents: Vec::new(), ..self.versions[*it].clone() };
        Ancestry::new(self.siblings.iter().map(alone).collect(), (0..self.siblings.len()).collect())
    }

    /// The latest ancestors that one sibling shares with any of the others.
    pub(super) fn shared(&self, one: usize, others: &[usize]) -> Vec<usize> {
        let has = |column: &usize, version: usize| self.pasts[*column][version];
        latest(&self.versions, &|at| has(&one, at) && others.iter().any(|it| has(it, at)))
    }

    /// The sibling in a column of the table.
    pub fn sibling(&self, column: usize) -> &Version {
        &self.versions[self.siblings[column]]
    }
}

/// The shared versions from which no other shared one descends, newest first.
fn latest(versions: &[Version], is_shared: &dyn Fn(usize) -> bool) -> Vec<usize> {
    let (mut is_older, mut latest) = (vec![false; versions.len()], Vec::new());
    for at in (0..versions.len()).rev().filter(|it| is_shared(*it)) {
        versions[at].parents.iter().for_each(|it| is_older[*it] = true);
        latest.extend((!is_older[at]).then_some(at));
    }
    latest
}
