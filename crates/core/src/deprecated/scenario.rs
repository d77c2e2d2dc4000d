//! The old names in `scenario`.

pub mod parse {
    #[deprecated(note = "use `quorarium::scenario::diagnostic::Diagnostic`")]
    pub type ParseError = crate::scenario::diagnostic::Diagnostic;
}

pub mod word {
    #[deprecated(note = "use `quorarium::scenario::diagnostic::Diagnostic`")]
    pub type Fault = crate::scenario::diagnostic::Diagnostic;
}
