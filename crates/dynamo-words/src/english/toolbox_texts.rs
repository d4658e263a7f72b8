//! The list of tools and the labels of their controls.

texts! {
    /// The list of tools and the labels of their controls.
    #[doc(hidden)]
    mod toolbox;
}
