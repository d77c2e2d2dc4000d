//! The stills of what is chosen in the studio: the same moment, opened once more without a frame.

use super::spec::Spec;
use crate::catalog::find_protocol;
use crate::link::Link;
use crate::render::{mermaid, stage, still};
use crate::session::Session;
use crate::web::chunks::lacking_protocols;
use crate::web::embed::options::{Options, Subject};
use crate::web::lab::sharing::ScenarioText;
use crate::web::lab::state::{LabState, SEED, fresh_text, open_session};
use crate::web::learn;
use crate::web::tasks::text_of;

/// A moment for pages without scripts.
#[derive(Clone, PartialEq)]
pub struct Stills {
    /// The picture, as SVG.
    pub picture: String,
    /// The last steps as a block of Mermaid; a fleet has none.
    pub diagram: Option<String>,
    /// The picture in a sentence.
    pub caption: String,
}

impl Stills {
    pub fn of(session: &Session) -> Stills {
        Stills {
            picture: still::figure(session),
            diagram: Some(mermaid::block(session)),
            caption: format!("{}: {}", still::heading(session), session.scene().headline),
        }
    }
}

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
    for entry in lacking_protocols(text.words()) {
        stage::fetch(entry).await.ok()?;
    }
    let mut state = LabState::new(open_session(&set_up).ok()?);
    state.open_text(&text, &link, Vec::new());
    Some(Stills::of(state.run.session()))
}
