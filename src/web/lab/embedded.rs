//! A lab in a frame on another site: the headline, the picture and the suggested actions, above the embed's bar.

mod figure;

use super::page::LabPage;
use super::view::acts::acts;
use super::view::toolbar::{back_link, origin};
use super::view::words;
use crate::web::action::UiAction;
use crate::web::embed::mailbox;
use crate::web::embed::options::{Controls, Panel};
use crate::web::keys::Key;
use crate::web::player::page::Page;
use crate::web::player::{Layout, Playable, bare, built_around, player};
use crate::web::widgets::shell::lost;
use quorarium_core::language::{lookup, tr};
use quorarium_core::link::View;
use quorarium_core::render::layout::Beside;
use yew::prelude::*;

/// Draws the embedded lab of a protocol.
pub fn page(page: &Page, protocol: &str, query: &str) -> Html {
    if protocol == figure::NAME {
        return html! { <figure::Figure page={page.clone()} query={query.to_string()} /> };
    }

    let protocol = protocol.to_string();
    player(page, query, move |remote, query| match LabPage::open(remote, &protocol, query) {
        Ok(mut page) => {
            if remote.page.embedding().is_some_and(|it| !it.options.has(Panel::Logs)) {
                page.lab.appearance.beside = Beside::Nothing;
            }
            Box::new(EmbeddedLab(page))
        }
        Err(problem) => {
            mailbox::give_up(&problem);
            bare(lost(&problem))
        }
    })
}

struct EmbeddedLab(LabPage);

impl Playable for EmbeddedLab {
    built_around!(0);

    fn class(&self) -> String {
        self.0.lab_class()
    }

    fn view(&self) -> Html {
        let (state, parts) = (&self.0.lab.state, self.0.lab.parts());
        let Some(embedding) = self.0.lab.handle.page.embedding() else { return Html::default() };
        let options = &embedding.options;
        let offers_actions =
            embedding.asks_for_faults() || options.has_faults && !state.reader.is_reading();

        // The nodes are unknown until the compressed scenario in the URL has been read.
        let unread = state.sharing.is_opening && options.is_packed();
        let title = state.run.session().heading().map_or(state.run.title(), lookup);
        html! {
            <>
                <h1 class="sr">{ state.run.heading().unwrap_or(state.run.title()).to_string() }</h1>
                { parts.notices() }
                if let Some((name, address)) = origin(state) { { back_link(name, embedding.showing(&address), None) } }
                if options.has(Panel::Caption) {
                    <div class="caption">
                        if state.reader.is_on() { <div class="story-title"><span>{ title }</span>{ words::rules_off_badge(state) }</div> }
                        { parts.words() }
                    </div>
                }
                if state.view_options.view == View::Stage {
                    <section class={if unread { "stagebox unread" } else { "stagebox" }} aria-label={tr!("Cluster")}>
                        { parts.picture() }
                        if !options.has(Panel::Caption) { { words::rules_off_badge(state) } }
                        <p class="refusal" aria-hidden="true">{ &state.refusal }</p>
                    </section>
                    { parts.panel() }
                } else {
                    { parts.view() }
                }
                if offers_actions && options.controls == Controls::Full { { acts(state, true) } }
            </>
        }
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        // An embed whose author asked for step buttons, or for none, also moves by steps with the keys.
        let options = &self.0.lab.handle.page.embedding()?.options;
        self.0.key_action(key).filter(|_| options.controls == Controls::Full)
    }

    fn layout(&self) -> Layout {
        Layout::AboveBar
    }
}
