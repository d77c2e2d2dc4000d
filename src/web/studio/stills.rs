//! The stills of the studio's content. They are made by opening the same content again, without a frame.

use super::content::telling_step;
use crate::web::browser::lazy::load_protocols;
use crate::web::embed::options::{EmbedContent, Options};
use crate::web::embed::spec::Spec;
use crate::web::lab::live::links::text_of;
use crate::web::lab::state::reader::moves::rest_at;
use crate::web::lab::state::sharing::ScenarioText;
use crate::web::lab::state::{LabState, fresh_text, open_session};
use crate::web::player::page::{Mode, Page};
use crate::web::widgets::still_buttons::Stills;
use crate::web::{learn, pages};
use quorarium_core::catalog::find_protocol;
use quorarium_core::link::figure::RestingStop;
use quorarium_core::link::ready::ReadyLab;
use quorarium_core::link::route::Route;
use quorarium_core::link::{Link, Query};
use quorarium_core::picture::layouts::stage;
use quorarium_core::session::typed_line::SEED;
use quorarium_core::story::figure_form::PictureForm;
use quorarium_engine::translation::in_english;
use std::cell::RefCell;
use yew::Renderer;
use yew::platform::pinned::oneshot;
use yew::prelude::*;

/// What the studio learns by opening a choice.
pub(super) struct Preview {
    pub stills: Stills,
    pub is_story: bool,
    pub picture: Option<PictureForm>,
    /// The scenario of a lab, unless it has a problem. A link then only shows a notice, but a block would show an error.
    pub text: Option<String>,
}

/// Opens a choice, or returns `None` if that fails. The stills are in English, because the studio's language may not cover what
/// it embeds.
pub(super) async fn preview(spec: &Spec) -> Option<Preview> {
    let plain = |stills| Preview { stills, is_story: false, picture: None, text: None };
    let address = spec.frame();
    let (_, query) = address.split_once('?').unwrap_or_default();
    let (protocol, query) = match Options::parse(&spec.name, query).0.subject {
        EmbedContent::Lesson { lesson, query } => {
            return learn::stills(&lesson, &query).await.map(plain);
        }
        page @ EmbedContent::Page { .. } => return of_page(&page.route()).await.map(plain),
        EmbedContent::Lab { protocol, query } => (protocol, query),
    };
    stage::fetch(find_protocol(&protocol)?).await.ok()?;
    let mut parameters = Query::parse(&query);
    let stop = parameters.take_value(RestingStop::PARAMETER, RestingStop::parse);
    let (link, _) = Link::parse(&parameters.to_string());
    let set_up = fresh_text(&protocol, SEED, &[]);
    let text = match link.source.clone() {
        Some(source) => text_of(&protocol, source).await.ok()?,
        None => ScenarioText::fresh(&set_up, &link),
    };
    load_protocols(text.words()).await.ok()?;
    let mut state = LabState::new(open_session(&set_up).ok()?);
    in_english(|| {
        state.open_text(&text, &link, Vec::new());
        let telling = telling_step(state.run.session());
        match stop {
            _ if link.step.is_some() || telling.is_none() => {}
            Some(stop) => rest_at(&mut state, stop),
            None => state.open_text(&text, &Link { step: telling, ..link }, Vec::new()),
        }
        let stills = Stills::in_view(state.run.session(), state.shown_diagram());
        // The text lacks the setup of a ready-made lab, so it cannot take that lab's place.
        let picture = match ReadyLab::of_query(&query) {
            Some(_) => None,
            None => PictureForm::read(text.words(), state.run.session()),
        };
        let text = state.sharing.notice.is_empty().then(|| text.words().to_string());
        let preview = Preview { stills, is_story: telling.is_some(), picture, text };
        state.sharing.withheld.is_none().then_some(preview)
    })
}

/// Opens a page outside of the document, and waits until it has made its own picture.
async fn of_page(route: &Route) -> Option<Stills> {
    if let Some(entry) = pages::protocol(route) {
        stage::fetch(entry).await.ok()?;
    }
    let draw = (pages::chunk(route)?.load)().await.ok()?.code;
    let (send, receive) = oneshot::channel();
    let send = RefCell::new(Some(send));
    let done = Callback::from(move |stills| drop(send.take().map(|send| send.send(stills))));
    let content = pages::draw(draw, &Page::default().next(Mode::Still(done)), route);
    let root = gloo_utils::document().create_element("div").ok()?;
    let app = Renderer::<Detached>::with_root_and_props(root, DetachedProps { content }).render();
    let stills = receive.await.ok().flatten();
    app.destroy();
    stills
}

#[derive(PartialEq, Properties)]
struct DetachedProps {
    content: Html,
}

#[function_component]
fn Detached(props: &DetachedProps) -> Html {
    props.content.clone()
}
