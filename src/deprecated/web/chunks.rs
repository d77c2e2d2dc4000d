//! The table of all chunks. Each module now declares its own chunk with `lazy!`.

use crate::web::action::Sheet;
use crate::web::browser::lazy::{self, Arrival, Lazy, Loaded};
use crate::web::keys::KEYS;
use crate::web::lab::state::LabState;
use crate::web::lab::view::run_views::Look;
use crate::web::lab::{self, Lab};
use crate::web::player::page::Page;
use crate::web::player::presenter::NewPresenter;
use crate::web::player::report_sheet::report;
use crate::web::player::share::{Shared, share};
use crate::web::player::{keys_sheet, menus, search};
use crate::web::widgets::dialog::{STYLE, frame};
use crate::web::widgets::still_buttons::Stills;
use crate::web::{compare, experiments, find, fleet, language, learn, present, studio};
use quorarium_core::language::tr;
use quorarium_core::protocols::{Missing, ProtocolEntry};
use std::pin::Pin;
use yew::{Context, Html};

use super::lab::Message;
use super::present::Presents;

pub type Chunks = lazy::Chunks;

/// The functions of a chunk.
#[derive(Clone, Copy)]
pub enum Brings {
    Sheets(fn(&LabState) -> Html),
    Views(Look),
    Place(fn(&Page, &str, &str) -> Html),
    Present(Presents),
    Speed(experiments::Experiments),
    Find(find::Find),
    Language(fn(&[u8]) -> bool),
    Fleet(fn(&Page, &str, &str) -> Html),
}

/// A chunk that has been downloaded.
#[derive(Clone, Copy)]
pub struct Came {
    pub style: &'static str,
    pub brings: Brings,
}

pub type Fetch = Pin<Box<dyn Future<Output = Result<Came, Missing>>>>;

fn presents(lab: NewPresenter) -> Brings {
    Brings::Present(Presents { lab, notes: present::notes::idle })
}

fn fetch<T: 'static>(lazy: Lazy<T>, wrap: fn(T) -> Brings) -> Fetch {
    Box::pin(async move {
        (lazy.load)().await.map(|Loaded { style, code }| Came { style, brings: wrap(code) })
    })
}

const SHEETS: Lazy<fn(&LabState) -> Html> = Lazy {
    name: "sheets",
    load: || Box::pin(async { Ok(Loaded { style: STYLE, code: sheet as _ }) }),
};

/// The open sheet of a lab, including those that the player now draws.
fn sheet(state: &LabState) -> Html {
    let (options, sharing) = (&state.view_options, &state.sharing);
    let Some(sheet) = options.sheet.filter(|it| *it != Sheet::Editor) else {
        return Html::default();
    };
    let teaching = menus::Teaching {
        handout: None,
        has_story: true,
        can_present: options.can_present,
        studio: None,
    };
    let query = &sharing.search.query;
    let (title, body) = match (sheet, lab::view::dialogs::sheet(state, sheet, true)) {
        (Sheet::Search, Some((title, events))) => {
            (title, search::search(query, Some(search::results::draw(query, None)), Some(events)))
        }
        (_, Some(own)) => own,
        (Sheet::Keys, _) => (tr!("Keyboard shortcuts"), keys_sheet::keys(KEYS, options.has_keys)),
        (Sheet::Share, _) => {
            let (offer, stills) =
                (lab::view::dialogs::share::offer(state, true), Stills::of(state.run.session()));
            let (url, stills) = (sharing.address.text.clone(), Some(stills));
            let shared = Shared { url, offer, stills, has_file: true, ..Shared::default() };
            (tr!("Share"), share(shared, teaching))
        }
        (Sheet::Report, _) => {
            let url = sharing.address.text.clone();
            let shared = Shared { url, has_file: true, ..Shared::default() };
            (tr!("Report a problem"), report(&shared))
        }
        _ => menus::menu(
            sheet,
            teaching,
            lab::view::dialogs::sheet(state, Sheet::More, true).unwrap_or_default().1,
        ),
    };
    frame(sheet, title, body, &sharing.outcome)
}

macro_rules! chunks {
    ($($chunk:ident: $lazy:expr, $wrap:expr, $pattern:pat => $code:expr;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Chunk { $($chunk,)* }

        impl Chunk {
            pub const ALL: &[Chunk] = &[$(Chunk::$chunk,)*];

            pub fn fetch(self) -> Fetch {
                match self { $(Chunk::$chunk => fetch($lazy, $wrap),)* }
            }

            fn name(self) -> &'static str {
                match self { $(Chunk::$chunk => $lazy.name,)* }
            }

            fn arrival(self, fetched: Result<Came, Missing>) -> Arrival {
                match (self, fetched) {
                    $((Chunk::$chunk, Ok(Came { style, brings: $pattern })) => {
                        Arrival::new(self.name(), Ok(Loaded { style, code: $code }))
                    })*
                    _ => Arrival::new::<()>(self.name(), Err(Missing)),
                }
            }

            fn within(self, chunks: &Chunks) -> Option<Brings> {
                match self { $(Chunk::$chunk => chunks.code($lazy).map($wrap),)* }
            }
        }
    };
}

chunks! {
    Sheets: SHEETS, Brings::Sheets, Brings::Sheets(code) => code;
    Views: lab::view::run_views::CODE, Brings::Views, Brings::Views(code) => code;
    Learn: learn::CODE, Brings::Place, Brings::Place(code) => code;
    Present: lab::live::deck::CODE, presents, Brings::Present(Presents { lab, .. }) => lab;
    Compare: compare::CODE, Brings::Place, Brings::Place(code) => code;
    Speed: experiments::CODE, Brings::Speed, Brings::Speed(code) => code;
    Find: find::CODE, Brings::Find, Brings::Find(code) => code;
    Fleet: fleet::CODE, Brings::Fleet, Brings::Fleet(code) => code;
    Language: language::CODE, Brings::Language, Brings::Language(code) => code;
    Studio: studio::CODE, Brings::Place, Brings::Place(code) => code;
}

pub fn lacking_protocols(text: &str) -> Vec<&'static ProtocolEntry> {
    lazy::missing_protocols(text)
}

impl Chunks {
    #[deprecated(note = "the page loads its own chunks")]
    pub fn need(&mut self, chunk: Chunk) -> Option<Fetch> {
        self.begin(chunk.name()).then(|| chunk.fetch())
    }

    #[deprecated(note = "the page loads its own chunks")]
    pub fn came(&mut self, chunk: Chunk, fetched: Result<Came, Missing>) {
        self.insert(chunk.arrival(fetched));
    }

    #[deprecated(note = "the page loads its own chunks")]
    pub fn get(&self, chunk: Chunk) -> Option<Brings> {
        chunk.within(self)
    }

    #[deprecated(note = "use `is_loading`")]
    pub fn is_coming(&self) -> bool {
        self.is_loading()
    }

    #[deprecated(note = "the lab draws its own sheets")]
    pub fn sheet(&self, state: &LabState) -> Html {
        self.code(SHEETS).map(|sheet| sheet(state)).unwrap_or_default()
    }

    #[deprecated(note = "the lab draws its own views")]
    pub fn look(&self) -> Option<Look> {
        self.code(lab::view::run_views::CODE)
    }
}

impl Lab {
    #[deprecated(note = "the lab loads its own chunks")]
    pub fn need(&mut self, ctx: &Context<Lab>, chunk: Chunk) {
        if self.chunks.begin(chunk.name()) {
            let loading = async move { Message::Loaded(chunk.arrival(chunk.fetch().await)) };
            ctx.link().send_future(loading);
        }
    }
}
