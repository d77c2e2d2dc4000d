//! The old paths of the lab's modules.

#[deprecated(note = "use `quorarium::web::lab::state::explained`")]
pub mod explained {
    pub use crate::web::lab::state::explained::*;
}

#[deprecated(note = "use `quorarium::web::lab::state::input`")]
pub mod input {
    pub use crate::web::lab::state::input::*;
}

#[deprecated(note = "use `quorarium::web::lab::state::playback`")]
pub mod playback {
    pub use crate::web::lab::state::playback::*;
}

#[deprecated(note = "use `quorarium::web::lab::state::run`")]
pub mod run {
    pub use crate::web::lab::state::run::*;
}

#[deprecated(note = "use `quorarium::web::lab::state::sharing`")]
pub mod sharing {
    pub use crate::web::lab::state::sharing::*;
}

#[deprecated(note = "use `quorarium::web::lab::state::story`")]
pub mod story {
    pub use crate::web::lab::state::story::*;
}

#[deprecated(note = "it has no public items")]
pub mod transition {}

#[deprecated(note = "use `quorarium::web::lab::state::view_model`")]
pub mod view_model {
    pub use crate::web::lab::state::view_model::*;
}

#[deprecated(note = "use `quorarium::web::lab::state::view_options`")]
pub mod view_options {
    pub use crate::web::lab::state::view_options::*;
}

#[cfg(target_arch = "wasm32")]
#[deprecated(note = "use `quorarium::web::lab::view::drawing`")]
pub mod drawing {
    pub use crate::web::lab::view::drawing::*;
}
