//! Presenter mode for a player. It is loaded when the reader first presents.

use super::{Caption, Playable};
use crate::language::tr;
use crate::link::Query;
use crate::web::action::UiAction;
use crate::web::browser::lazy::lazy;
use crate::web::browser::location;
use crate::web::keys::Key;
use crate::web::present::notes_channel::NotesUpdate;
use crate::web::present::presentation::{Presentation, unit};
use crate::web::present::slide::{Layout, words};
use web_sys::HtmlElement;
use yew::prelude::*;

lazy!(CODE: fn(Callback<UiAction>) -> Box<dyn Slides>, slides, "", start);

/// How much a figure is enlarged on a 1920 by 1080 slide, if it fits.
const ZOOM: f64 = 1.6;

/// How often a figure that does not fit is made a little smaller, at most.
const SHRINK_STEPS: i32 = 10;

/// The marks of the progress bar if positions are times rather than steps.
const TIME_MARKS: u64 = 400;

/// A presentation of a page. The player calls it through this trait, so that its code stays in its own chunk.
pub trait Slides {
    fn key_action(&self, key: &Key, is_covered: bool) -> Option<UiAction>;
    /// Carries out a command of the presenter.
    fn run(&mut self, command: &str, page: &mut dyn Playable) -> Result<(), String>;
    /// Follows the page, whose address this is.
    fn update(&mut self, page: &dyn Playable, address: Option<&str>);
    fn view(&self) -> Html;
    /// Scales the figure to the slide.
    fn fit(&self);
}

struct PageSlides {
    presentation: Presentation,
    /// The link for the audience.
    address: String,
    is_playing: Option<bool>,
    figure: NodeRef,
}

fn start(act: Callback<UiAction>) -> Box<dyn Slides> {
    let presentation = Presentation::new(act);
    Box::new(PageSlides {
        presentation,
        address: String::new(),
        is_playing: None,
        figure: NodeRef::default(),
    })
}

impl Slides for PageSlides {
    fn key_action(&self, key: &Key, is_covered: bool) -> Option<UiAction> {
        self.presentation.key_action(key, is_covered)
    }

    fn run(&mut self, command: &str, page: &mut dyn Playable) -> Result<(), String> {
        let Ok(command) = command.parse() else { return Ok(()) };
        match self.presentation.run(command)?.and_then(|command| command.turn()) {
            Some((is_forward, is_page)) => page.turn(is_forward, is_page),
            None => Ok(()),
        }
    }

    fn update(&mut self, page: &dyn Playable, address: Option<&str>) {
        // The link leaves out the position, so that it stays the same while people copy it.
        if let Some((path, mut query)) = address.map(Query::split) {
            query.take(&|parameter| ["k", "f"].contains(&parameter.name()));
            self.address = location::page() + &query.address(path);
        }
        let (Caption { title, headline, why, cite, .. }, playhead) =
            (page.caption().unwrap_or_default(), page.playhead());
        let clock = playhead.as_ref().map(|it| it.clock.clone()).unwrap_or_default();
        self.is_playing = playhead.as_ref().map(|it| it.is_playing);
        let layout = Layout {
            words: words(&headline, &why, &cite),
            status: html! { <>if title != headline { <p>{ &title }</p> }<p>{ &clock }</p></> },
            address: &self.address,
            picture: html! { <div class="frame"><div class="fitted" ref={&self.figure}>{ page.figure() }</div></div> },
            progress: playhead.map(|it| match it.time {
                Some(_) => (
                    it.at.saturating_sub(it.start) * TIME_MARKS / (it.end - it.start).max(1),
                    TIME_MARKS,
                ),
                None => (it.at, it.end),
            }),
        };
        self.presentation.set_slide(layout.draw());
        let ahead = match self.is_playing {
            Some(_) => tr!("The run continues."),
            None => tr!("The next click shows the next slide."),
        };
        self.presentation.update_notes(NotesUpdate {
            place: if clock.is_empty() { title.clone() } else { clock },
            title,
            says: headline,
            why: format!("{why} {cite}"),
            ahead: ahead.to_string(),
            ..NotesUpdate::default()
        });
    }

    fn view(&self) -> Html {
        self.presentation.view(&self.address, self.is_playing, Html::default())
    }

    fn fit(&self) {
        let Some(figure) = self.figure.cast::<HtmlElement>() else { return };
        // The scale is given in thousandths, because formatting a float would add to the download.
        let mut thousandths = (1_000.0 * ZOOM * unit()) as u32;
        for _ in 0..=SHRINK_STEPS {
            let _ = figure.style().set_property("--zoom", &format!("calc({thousandths}/1000)"));
            if figure.scroll_height() <= figure.client_height() + 1 {
                return;
            }
            thousandths = thousandths * 92 / 100;
        }
    }
}
