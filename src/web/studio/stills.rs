//! The stills of what is chosen in the studio: the same moment, opened once more without a frame.

use super::spec::Spec;
use crate::catalog::find_protocol;
use crate::link::Link;
use crate::render::stage;
use crate::web::browser::lazy::load_protocols;
use crate::web::embed::options::{Options, Subject};
use crate::web::lab::sharing::ScenarioText;
use crate::web::lab::state::{LabState, SEED, fresh_text, open_session};
use crate::web::lab::tasks::text_of;
use crate::web::learn;
pub use crate::web::widgets::still_buttons::Stills;

/// None if the moment cannot be opened; the preview says why.
pub async fn stills(spec: &Spec) -> Option<Stills> {
    let address = spec.frame();
    let (_, query) = address.split_once('?').unwrap_or_default();
    let (protocol, query) = match Options::parse(&spec.name, query).0.subject {
        Subject::Lesson { lesson, query } => return learn::stills(&lesson, &query).await,
        Subject::Page { .. } => return None,
        Subject::Lab { protocol, query } => (protocol, query),
    };
    stage::fetch(find_protocol(&protocol)?).await.ok()?;
    let (link, _) = Link::parse(&query);
    let set_up = fresh_text(&protocol, SEED, &[]);
    let text = match link.source.clone() {
        Some(source) => text_of(&protocol, source).await.ok()?,
        None => ScenarioText::fresh(&set_up, &link),
    };
    load_protocols(text.words()).await.ok()?;
    let mut state = LabState::new(open_session(&set_up).ok()?);
    state.open_text(&text, &link, Vec::new());
    Some(Stills::of(state.run.session()))
}
