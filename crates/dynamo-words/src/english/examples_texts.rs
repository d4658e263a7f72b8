//! The buttons that lead from an example to its variants.

texts! {
    /// The buttons that lead from an example to its variants.
    #[doc(hidden)]
    mod examples;

    TRY_UNLIMITED_WINDOW = "Try an unlimited hint window";
    TRY_NO_HINTS = "Try without hinted handoff";
    TRY_CONFIRMED_COLLECTION = "Try keeping tombstones until all replicas confirm";
    TRY_REMOVE_AND_ADD = "Try removing n3, then adding n6";
    TRY_STRICT_MAJORITY = "Try a strict quorum with R = W = 4";
    ORIGINAL = "Replay the original";
}
