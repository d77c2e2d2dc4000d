//! The old names in `web`.

pub mod root {
    /// The old name of [`crate::web::lab::view_options`].
    #[deprecated(note = "use `quorarium::web::lab::view_options`")]
    pub mod chosen {
        pub type View = crate::web::lab::view_options::View;
    }
}

pub mod link {
    use crate::web::link;

    #[deprecated(note = "use `quorarium::web::link::to_base64url`")]
    pub fn packed(bytes: &[u8]) -> String {
        link::to_base64url(bytes)
    }

    #[deprecated(note = "use `quorarium::web::link::from_base64url`")]
    pub fn unpacked(text: &str) -> Option<Vec<u8>> {
        link::from_base64url(text)
    }
}
