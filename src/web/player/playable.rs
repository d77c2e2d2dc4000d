//! What a page has to provide so that the player can show, share, present and embed it.

use super::header::Toolbar;
use super::page::Page;
use crate::language::tr;
use crate::link::{Link, Query};
use crate::protocol::time::Micros;
use crate::web::action::{Sheet, UiAction};
use crate::web::keys::Key;
use crate::web::widgets::still_buttons::Stills;
use crate::web::widgets::transport::Speeds;
use std::any::Any;
use yew::prelude::*;

/// A page. Only its class and its view are required: each further method that it implements turns on a feature.
pub trait Playable: Any {
    /// The CSS classes of the page.
    fn class(&self) -> String;

    /// Everything between the header and the playback controls.
    fn view(&self) -> Html;

    /// The page's part of the header. A page that has one can be shared.
    fn toolbar(&self) -> Option<Toolbar> {
        None
    }

    /// The picture alone, for a slide or an embed.
    fn figure(&self) -> Html {
        self.view()
    }

    /// The words above the [`Playable::figure`]. A page that has them can be presented.
    fn caption(&self) -> Option<Caption> {
        None
    }

    /// The position on the time axis. A page that has one gets the playback controls and their keys.
    fn playhead(&self) -> Option<Playhead> {
        None
    }

    /// The page's own controls, which follow the playback controls.
    fn controls(&self) -> Html {
        Html::default()
    }

    /// A timeline that replaces the plain slider.
    fn timeline(&self) -> Option<Html> {
        None
    }

    /// The title and the content of one of the page's own sheets. For [`Sheet::Keys`], the content follows the shortcuts.
    fn sheet(&self, _sheet: Sheet) -> Option<(&'static str, Html)> {
        None
    }

    /// What reproduces the current view. Without it, the address stays as it is.
    fn snapshot(&self) -> Option<Snapshot> {
        None
    }

    /// The run as text. A page that has one can be saved, and opens files and texts through [`UiAction::Text`].
    fn script(&self) -> Option<String> {
        None
    }

    /// The current view as a standalone picture.
    fn stills(&self) -> Option<Stills> {
        None
    }

    /// The fingerprint of the simulated state.
    fn fingerprint(&self) -> Option<u64> {
        None
    }

    /// Performs an action that the player does not handle itself. The error is shown to the reader.
    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        unhandled(&action)
    }

    /// Goes to the next or the previous slide. `is_page` is true for the page keys, which a presentation remote sends.
    fn turn(&mut self, is_forward: bool, is_page: bool) -> Result<(), String> {
        self.apply(match is_page {
            true => UiAction::Headline(is_forward),
            false => UiAction::StepBy(if is_forward { 1 } else { -1 }),
        })
    }

    /// The action of a key, if it has a meaning of its own on this page.
    fn key_action(&self, _key: &Key) -> Option<UiAction> {
        None
    }

    /// True if an embed shows the [`Playable::view`] and the toolbar, as a lesson does, rather than the figure.
    fn is_embedded_whole(&self) -> bool {
        false
    }

    /// True while the page is loading or computing what it will show.
    fn is_busy(&self) -> bool {
        false
    }

    /// True while the page needs [`Playable::tick`] to be called.
    fn is_moving(&self) -> bool {
        false
    }

    /// Advances by one animation frame. `at` is the browser's time in milliseconds.
    fn tick(&mut self, _at: f64) {}

    /// Brings derived state up to date. It is called after every change.
    fn refresh(&mut self) {}

    /// Called each time the page has been drawn.
    fn after_render(&self) {}

    /// Measures what has been drawn. Returns true if the page has to be drawn again.
    fn measure(&mut self) -> bool {
        false
    }
}

/// The result of an action that a page has no use for. Only a statement is an error, because the parent of an embed expects it to have an effect.
pub fn unhandled(action: &UiAction) -> Result<(), String> {
    match action {
        UiAction::Statement(_) => {
            Err(tr!("This page does not run statements. Open the run in a lab first.").to_string())
        }
        _ => Ok(()),
    }
}

/// The words that go with a picture.
#[derive(Default, PartialEq)]
pub struct Caption {
    /// The protocol that an embed reports to its parent, or the name of the page if it has no single protocol.
    pub protocol: &'static str,
    /// The name of the content, which stays the same while it plays.
    pub title: String,
    pub headline: String,
    pub why: String,
    pub cite: String,
}

/// A position on a time axis, in steps or in microseconds.
pub struct Playhead {
    pub at: u64,
    pub start: u64,
    pub end: u64,
    /// The simulated time, if positions are measured in it.
    pub time: Option<Micros>,
    /// The position in words.
    pub clock: String,
    pub is_playing: bool,
    pub speeds: Speeds,
}

/// The parts of an address.
#[derive(Default)]
pub struct Snapshot {
    /// The part before the `?`, including the `#`.
    pub path: String,
    /// The text to compress into the link, if the path does not name one.
    pub text: Option<String>,
    pub link: Link,
    /// The page's own parameters.
    pub own: Query,
}

/// A page that needs nothing from the player except the header.
struct Document {
    class: &'static str,
    content: Html,
}

impl Playable for Document {
    fn class(&self) -> String {
        self.class.to_string()
    }

    fn view(&self) -> Html {
        self.content.clone()
    }
}

/// Draws fixed content below the header.
pub fn document(page: &Page, class: &'static str, content: Html) -> Html {
    super::player(page, "", move |_, _| Box::new(Document { class, content: content.clone() }))
}
