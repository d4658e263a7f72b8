//! The hops of a request and the names of its messages.

texts! {
    /// The hops of a request and the names of its messages.
    #[doc(hidden)]
    mod narration;
}
