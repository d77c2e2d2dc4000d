//! The old names in `services::contract`.

use crate::services::contract::Present;

#[deprecated(note = "use `Present`, because this is not a key moment")]
pub type Moment<'w, S> = Present<'w, S>;
