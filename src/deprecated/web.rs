//! The old names in `web`.

#[cfg(target_arch = "wasm32")]
mod chunks;
#[cfg(target_arch = "wasm32")]
pub mod compare;
mod drag;
#[cfg(target_arch = "wasm32")]
pub mod lab;
pub mod lab_modules;
pub mod pace;
mod sharing;
pub mod slides;
pub mod story;
#[cfg(target_arch = "wasm32")]
mod tasks;

pub mod root {
    /// The old name of [`crate::web::lab::state::view_options`].
    #[deprecated(note = "use `quorarium::web::lab::state::view_options`")]
    pub mod chosen {
        pub type View = quorarium_core::link::View;
    }

    /// The old name of [`crate::web::start_cluster`].
    #[deprecated(note = "use `quorarium::web::start_cluster`")]
    pub mod hero {
        pub use crate::web::start_cluster::*;

        pub const HERO: &str = START_PROTOCOL;
    }

    /// The old table of chunks.
    #[cfg(target_arch = "wasm32")]
    #[deprecated(note = "the page loads its own chunks")]
    pub mod chunks {
        pub use crate::deprecated::web::chunks::*;
    }

    /// The lab's asynchronous tasks.
    #[cfg(target_arch = "wasm32")]
    #[deprecated(note = "the lab runs its own tasks")]
    pub mod tasks {
        pub use crate::deprecated::web::tasks::{Next, Task, run, text_of};
    }

    /// The lab's drag gestures.
    #[deprecated(note = "the lab handles its own gestures")]
    pub mod drag {
        pub use crate::deprecated::web::drag::inside;
        pub use crate::web::lab::view::drag::*;
    }

    /// The old path of [`quorarium_core::link`].
    #[deprecated(note = "use `quorarium::link`")]
    pub mod link {
        pub use quorarium_core::link::{
            LINK_MAX, Link, Source, TEXT_MAX, few, from_base64url, quotable, to_base64url,
        };

        #[deprecated(note = "use `quorarium::link::to_base64url`")]
        pub fn packed(bytes: &[u8]) -> String {
            to_base64url(bytes)
        }

        #[deprecated(note = "use `quorarium::link::from_base64url`")]
        pub fn unpacked(text: &str) -> Option<Vec<u8>> {
            from_base64url(text)
        }
    }

    /// The old path of [`quorarium_core::link::route`].
    #[deprecated(note = "use `quorarium::link::route`")]
    pub mod route {
        pub use quorarium_core::link::route::{Route, no_protocol};
    }

    /// The old path of [`quorarium_core::link::lesson_source`].
    #[deprecated(note = "use `quorarium::link::lesson_source`")]
    pub mod lesson_source {
        pub use quorarium_core::link::lesson_source::LessonSource;
    }

    /// The old path of [`quorarium_core::reference`].
    #[cfg(not(target_arch = "wasm32"))]
    #[deprecated(note = "use `quorarium::reference`")]
    pub mod reference {
        pub use quorarium_core::reference::*;
    }
}

#[cfg(target_arch = "wasm32")]
pub mod embed {
    use crate::web::lab::embedded;
    use crate::web::player::page::{Mode, Page};
    use quorarium_core::link::route::Route;

    #[deprecated(note = "`quorarium::web::start` shows the embed that the address names")]
    pub fn page(name: &str, query: &str) -> yew::Html {
        let page = Page::default().next(Mode::embedded(name, query));
        let lab = match page.embedding().map(|it| it.options.subject.route()) {
            Some(Route::Lab { protocol, query }) => embedded::page(&page, &protocol, &query),
            _ => embedded::page(&page, name, ""),
        };
        yew::html! { <key={format!("{name}?{query}")}>{ lab }</> }
    }

    #[deprecated(note = "`quorarium::web::start` shows the embed that the address names")]
    pub fn around_lesson(query: &str) -> Mode {
        Mode::embedded("learn", query)
    }
}

pub mod snippets {
    use crate::web::embed::snippets::{Content, Snippet, Tool};
    use crate::web::embed::spec::Spec;

    /// The snippet with a fallback image. A tool that no longer needs any setup has an empty one, for callers that expect it.
    #[deprecated(note = "use `Snippet::new`")]
    pub fn snippet(tool: Tool, spec: &Spec, page: &str, caption: &str) -> Snippet {
        let spec = Spec { has_image: true, ..spec.clone() };
        let mut made = Snippet::new(tool, &spec, page, Content { caption, ..Content::default() });
        if !matches!(tool, Tool::Iframe | Tool::MdBook | Tool::Jupyter | Tool::Readme) {
            made.once.get_or_insert_default();
        }
        made
    }
}

#[cfg(target_arch = "wasm32")]
pub mod present {
    use crate::web::lab::live::deck;
    use crate::web::player::presenter;
    use crate::web::present::notes;

    #[deprecated(note = "the lab loads its own presenter")]
    pub type Leads = presenter::NewPresenter;

    /// The functions of presenter mode.
    #[derive(Clone, Copy)]
    pub struct Presents {
        pub lab: presenter::NewPresenter,
        pub notes: fn() -> yew::Html,
    }

    #[deprecated(note = "the lab loads its own presenter")]
    pub const PRESENTS: Presents = Presents { lab: deck::start, notes: notes::idle };
}
