//! Which faults a result depends on, given an experiment that removes some of them.
//!
//! The search finds a smallest group whose removal makes the result go away: one fault if it is
//! necessary, several if each of them suffices. It repeats that until the result survives the
//! removal of all other faults. One cause at the front takes two experiments, however many harmless
//! faults follow.

/// Moves the causes among the suspects to `found`. `is_gone` says whether the result is gone without
/// some faults. If it returns `None`, the search ends early, and so returns `None`.
pub(super) async fn search(
    suspects: &mut Vec<usize>,
    found: &mut Vec<usize>,
    mut is_gone: impl AsyncFnMut(&[usize]) -> Option<bool>,
) -> Option<()> {
    // The result survives the removal of these.
    let mut removed = Vec::new();
    let Some(&guess) = suspects.first() else { return Some(()) };
    if is_gone(&[guess]).await? {
        found.push(suspects.remove(0));
    }
    let mut is_gone = async |faults: &[usize]| {
        if faults == [guess] { Some(false) } else { is_gone(faults).await }
    };
    while !suspects.is_empty() && is_gone(&[&removed[..], suspects].concat()).await? {
        let (start, mut enough) = (removed.len(), suspects.len());
        loop {
            // The last fault of the shortest prefix that is enough makes the difference.
            let mut too_few = 0;
            while too_few + 1 < enough {
                let count = (2 * too_few + 1).min(too_few.midpoint(enough));
                match is_gone(&[&removed, &suspects[..count]].concat()).await? {
                    true => enough = count,
                    false => too_few = count,
                }
            }
            enough -= 1;
            removed.push(suspects[enough]);
            if enough == 0 || is_gone(&removed).await? {
                break;
            }
        }
        found.extend(&removed[start..]);
        suspects.retain(|it| !removed.contains(it));
        // With all but one of the group removed, any fault that can stand in for them shows next.
        removed.pop();
    }
    Some(())
}

#[cfg(test)]
mod tests {
    use dynamo_sim::sliced::at_once;

    use super::*;

    /// The causes among eight faults, if the result needs this many of those in a bit mask, and the
    /// number of experiments.
    fn causes(mask: u8, needed: u32) -> (Vec<usize>, usize) {
        let (mut found, mut experiments) = (Vec::new(), 0);
        let is_gone = async |removed: &[usize]| {
            experiments += 1;
            Some(removed.iter().fold(mask, |left, it| left & !(1 << it)).count_ones() < needed)
        };
        at_once(async |_| search(&mut (0..8).collect(), &mut found, is_gone).await);
        found.sort_unstable();
        (found, experiments)
    }

    #[test]
    fn it_finds_all_causes_whether_one_some_or_all_are_needed() {
        for mask in 1..=u8::MAX {
            let expected: Vec<usize> = (0..8).filter(|it| mask >> it & 1 == 1).collect();
            for needed in 1..=mask.count_ones() {
                assert_eq!(causes(mask, needed).0, expected, "{needed} of {mask:b}");
            }
        }
    }

    #[test]
    fn a_correct_first_guess_or_no_cause_takes_two_experiments() {
        assert_eq!([causes(1, 1), causes(0, 0)], [([0].into(), 2), ([].into(), 2)]);
    }
}
