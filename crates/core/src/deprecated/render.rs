//! The old names in `render`.

/// The old name of [`crate::render::markup::stylesheet`].
#[deprecated(note = "use `quorarium::render::stylesheet`")]
pub mod sheet {
    use crate::render::markup::stylesheet;

    pub type Theme = stylesheet::Theme;

    #[deprecated(note = "use `quorarium::render::stylesheet::stylesheet`")]
    pub fn sheet(theme: stylesheet::Theme) -> String {
        stylesheet::stylesheet(theme)
    }
}

#[doc(hidden)]
#[deprecated(note = "use `quorarium::render::plain`")]
pub mod overview {
    pub use crate::render::layouts::plain::{PAINTER, renamed};
}
