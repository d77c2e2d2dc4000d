//! The table of the pages that the player shows, and how the code of each is loaded.

use super::browser::lazy::{Lazy, Loaded};
use super::player::page::Page;
use super::{compare, experiments, find, multi_raft, practice, write};
use quorarium_core::catalog::find_protocol;
use quorarium_core::link::route::Route;
use quorarium_engine::protocols::ProtocolEntry;
use yew::Html;

/// Draws a page from the name and the query in its address.
pub type Draw = fn(&Page, &str, &str) -> Html;

/// Turns a chunk with several functions into one that has only the function that draws its page.
macro_rules! page_of {
    ($lazy:expr) => {
        Lazy {
            name: $lazy.name,
            load: || {
                Box::pin(async {
                    ($lazy.load)().await.map(|it| Loaded { style: it.style, code: it.code.page })
                })
            },
        }
    };
}
pub(super) use page_of;

/// The chunk that draws a route, if it is one of these pages.
pub fn chunk(route: &Route) -> Option<Lazy<Draw>> {
    Some(match route {
        Route::Compare { .. } => compare::CODE,
        Route::Speed { .. } => page_of!(experiments::CODE),
        Route::Find { .. } => page_of!(find::CODE),
        Route::MultiRaft { .. } => multi_raft::CODE,
        Route::Practice { .. } => practice::CODE,
        Route::Write { .. } => page_of!(write::CODE),
        _ => return None,
    })
}

/// The protocol whose code has to be there before such a page is drawn.
pub fn protocol(route: &Route) -> Option<&'static ProtocolEntry> {
    match route {
        Route::MultiRaft { .. } => find_protocol("raft"),
        Route::Find { name, .. } => find::protocol(name),
        _ => None,
    }
}

/// Draws the page of a route with the function from its chunk.
pub fn draw(draw: Draw, page: &Page, route: &Route) -> Html {
    match route {
        Route::Lab { protocol: name, query }
        | Route::Compare { script: name, query }
        | Route::Learn { lesson: name, query }
        | Route::Reference { name, term: query }
        | Route::Speed { name, query }
        | Route::Find { name, query }
        | Route::Practice { family: name, query }
        | Route::Write { name, query }
        | Route::Teach { name, query }
        | Route::Studio { name, query } => draw(page, name, query),
        Route::MultiRaft { query } => draw(page, "", query),
        _ => draw(page, "", ""),
    }
}
