//! The old names in `web`.

pub mod root {
    /// The old name of [`crate::web::lab::view_options`].
    #[deprecated(note = "use `quorarium::web::lab::view_options`")]
    pub mod chosen {
        pub type View = crate::link::View;
    }

    /// The old path of [`crate::link`].
    #[deprecated(note = "use `quorarium::link`")]
    pub mod link {
        pub use crate::link::{
            LINK_MAX, Link, Source, TEXT_MAX, few, from_base64url, quotable, to_base64url,
        };

        #[deprecated(note = "use `quorarium::link::to_base64url`")]
        pub fn packed(bytes: &[u8]) -> String {
            to_base64url(bytes)
        }

        #[deprecated(note = "use `quorarium::link::from_base64url`")]
        pub fn unpacked(text: &str) -> Option<Vec<u8>> {
            from_base64url(text)
        }
    }

    /// The old path of [`crate::link::route`].
    #[deprecated(note = "use `quorarium::link::route`")]
    pub mod route {
        pub use crate::link::route::{Route, no_protocol};
    }

    /// The old path of [`crate::link::lesson_source`].
    #[deprecated(note = "use `quorarium::link::lesson_source`")]
    pub mod lesson_source {
        pub use crate::link::lesson_source::LessonSource;
    }

    /// The old path of [`crate::reference`].
    #[cfg(not(target_arch = "wasm32"))]
    #[deprecated(note = "use `quorarium::reference`")]
    pub mod reference {
        pub use crate::reference::*;
    }
}
