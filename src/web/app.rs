//! The root: reads the address and shows the place that it names, once the code for it is there.

use super::browser::{StyleSheet, listen};
use super::chunks::{Brings, Came, Chunk};
use super::embed::options::is_lesson;
use super::hero::HERO;
use super::home::{self, Hero};
use super::lab::Lab;
use super::lab_host::HostProp;
use super::page::Page;
use super::{embed, location};
use crate::catalog::find_protocol;
use crate::lesson::course::lessons;
use crate::link::route::Route;
use crate::protocols::{Missing, ProtocolEntry};
use crate::render::stage;
use crate::web::language::translated;
use gloo_events::EventListener;
use std::rc::Rc;
use yew::prelude::*;

pub struct App {
    route: Route,
    page: Page,
    /// The host of the start page's cluster.
    hero: HostProp,
    /// The title of the place whose code did not come.
    missing: Option<&'static str>,
    /// The chunks that were fetched.
    chunks: Vec<(Chunk, Came)>,
    /// The styles of the present place.
    styles: Vec<(&'static str, StyleSheet)>,
    _listener: EventListener,
}

/// News from outside.
pub enum Message {
    /// The address changed.
    Moved,
    /// The code of a place came, or did not; the title of the place.
    Came(&'static str, Result<Option<(Chunk, Came)>, Missing>),
    /// The reader tries again to fetch what did not come.
    Again,
}

impl Component for App {
    type Message = Message;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let route = Route::parse(&location::fragment());
        let mut app = App {
            page: page_of(&Page::default(), &route),
            route,
            hero: HostProp(Rc::new(Hero)),
            missing: None,
            chunks: Vec::new(),
            styles: Vec::new(),
            _listener: listen(ctx, "hashchange", |_| Some(Message::Moved)),
        };
        app.need(ctx);
        app.dress();
        app
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Moved => {
                let route = Route::parse(&location::fragment());
                if route == self.route {
                    return false;
                }
                self.page = page_of(&self.page, &route);
                self.route = route;
                self.need(ctx);
            }
            Message::Came(_, Ok(came)) => self.chunks.extend(came),
            Message::Came(title, Err(Missing)) => self.missing = Some(title),
            Message::Again => {
                self.missing = None;
                self.need(ctx);
            }
        }
        self.dress();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        translated(self.in_english(ctx))
    }
}

impl App {
    fn in_english(&self, ctx: &Context<Self>) -> Html {
        if let Some(problem) = self.route.problem() {
            return lost(&problem);
        }
        if !self.is_here() {
            return self.on_its_way(ctx, title(&self.route));
        }
        match &self.route {
            Route::Home => home::page(&self.page, &self.hero),
            Route::Lab { protocol, .. } => html! {
                <Lab key={protocol.clone()} protocol={protocol.clone()} page={self.page.clone()} />
            },
            Route::Embed { name, query } if is_lesson(name) => self.fetched_place(name, query),
            Route::Embed { name, query } => embed::page(name, query),
            Route::Compare { script: name, query }
            | Route::Learn { lesson: name, query }
            | Route::Speed { name, query }
            | Route::Find { name, query }
            | Route::Studio { name, query } => self.fetched_place(name, query),
            Route::Fleet { query } => self.fetched_place("", query),
            Route::Notes => self.fetched_place("", ""),
            Route::Unknown(_) => Html::default(),
        }
    }

    /// The chunk that draws the present place.
    fn chunk(&self) -> Option<Came> {
        let wanted = chunk(&self.route)?;
        self.chunks.iter().find(|(known, _)| *known == wanted).map(|(_, came)| *came)
    }

    /// True if all code of the present place is here.
    fn is_here(&self) -> bool {
        wanted(&self.route).is_none_or(|entry| entry.protocol().is_some())
            && (chunk(&self.route).is_none() || self.chunk().is_some())
    }

    /// Gives the page the title and the styles of the present place alone.
    fn dress(&mut self) {
        gloo_utils::document().set_title(&document_title(&self.route));
        let own = match &self.route {
            Route::Home => home::STYLE,
            Route::Embed { .. } => embed::STYLE,
            _ => "",
        };
        let fetched = self.chunk().map_or("", |came| came.style);
        let wanted: Vec<&str> = [own, fetched].into_iter().filter(|it| !it.is_empty()).collect();
        self.styles.retain(|(style, _)| wanted.contains(style));
        for style in wanted {
            if self.styles.iter().all(|(known, _)| *known != style) {
                self.styles.push((style, StyleSheet::new(style)));
            }
        }
    }

    /// A place whose chunk was fetched, drawn from its address.
    fn fetched_place(&self, name: &str, query: &str) -> Html {
        match self.chunk().map(|came| came.brings) {
            Some(Brings::Place(draw)) => draw(&self.page, name, query),
            Some(Brings::Speed(speed)) => (speed.page)(name, query),
            Some(Brings::Find(find)) => (find.page)(name, query),
            Some(Brings::Fleet(pages)) => (pages.alone)(&self.page, query),
            Some(Brings::Present(presents)) => (presents.notes)(),
            _ => Html::default(),
        }
    }

    /// Fetches the code that the place needs.
    fn need(&self, ctx: &Context<App>) {
        if !self.is_here() {
            let route = self.route.clone();
            ctx.link().send_future(async move {
                let came = fetch(&route).await;
                Message::Came(title(&route), came)
            });
        }
    }

    /// Stands for a place whose code is not here.
    fn on_its_way(&self, ctx: &Context<App>, title: &'static str) -> Html {
        if self.missing != Some(title) {
            return html! {
                <main class="shell" aria-busy="true"><p>{ format!("Loading {title}…") }</p></main>
            };
        }
        html! {
            <main class="shell">
                <h1>{ format!("Couldn't load {title}") }</h1>
                <p role="alert">{ "The download failed. Try again, or reload the page." }</p>
                <button type="button" class="btn" onclick={ctx.link().callback(|_| Message::Again)}>{ "Try again" }</button>
            </main>
        }
    }
}

/// The page at a place: an embed, if a lesson is embedded there.
fn page_of(page: &Page, route: &Route) -> Page {
    page.embedded(match route {
        Route::Embed { name, query } if is_lesson(name) => Some(embed::around_lesson(query)),
        _ => None,
    })
}

/// Fetches the code of a place: that of its protocol, or the chunk that draws it.
pub async fn fetch(route: &Route) -> Result<Option<(Chunk, Came)>, Missing> {
    if let Some(entry) = wanted(route) {
        stage::fetch(entry).await?;
    }
    match chunk(route) {
        Some(chunk) => Ok(Some((chunk, chunk.fetch().await?))),
        None => Ok(None),
    }
}

/// The chunk that draws a place; none if the main program does.
fn chunk(route: &Route) -> Option<Chunk> {
    match route {
        Route::Compare { .. } => Some(Chunk::Compare),
        Route::Speed { .. } => Some(Chunk::Speed),
        Route::Find { .. } => Some(Chunk::Find),
        Route::Fleet { .. } => Some(Chunk::Fleet),
        Route::Learn { .. } => Some(Chunk::Learn),
        Route::Embed { name, .. } if is_lesson(name) => Some(Chunk::Learn),
        Route::Studio { .. } => Some(Chunk::Studio),
        Route::Notes => Some(Chunk::Present),
        Route::Home | Route::Embed { .. } | Route::Lab { .. } | Route::Unknown(_) => None,
    }
}

/// The title of the browser's tab at a place.
fn document_title(route: &Route) -> String {
    let place = match route {
        Route::Home | Route::Unknown(_) => {
            return "Quorarium: an interactive guide to distributed consensus".to_string();
        }
        Route::Learn { lesson, .. } => {
            let (id, part) = lesson.split_once('/').unwrap_or((lesson, ""));
            match (lessons().find(|entry| entry.id == id), part.parse::<u32>()) {
                (Some(entry), Ok(part)) => {
                    return format!("{}, part {part} | Quorarium", entry.title);
                }
                (Some(entry), Err(_)) => entry.title,
                (None, _) => "Lessons",
            }
        }
        Route::Studio { .. } => "Embed",
        Route::Notes => "Notes",
        _ => title(route),
    };
    format!("{place} | Quorarium")
}

/// The title of a place while its code is being fetched.
fn title(route: &Route) -> &'static str {
    match route {
        Route::Home => "Quorarium",
        Route::Compare { .. } => "Compare",
        Route::Speed { .. } => "Performance",
        Route::Find { .. } => "Find a bug",
        Route::Fleet { .. } => "Multi-Raft",
        Route::Learn { .. } => "Lessons",
        Route::Embed { .. } | Route::Studio { .. } | Route::Notes => "Quorarium",
        Route::Lab { .. } | Route::Unknown(_) => wanted(route).map_or("", |entry| entry.title),
    }
}

/// The protocol that runs at a place; on the start page that of its cluster.
fn wanted(route: &Route) -> Option<&'static ProtocolEntry> {
    match route {
        Route::Home => find_protocol(HERO),
        Route::Fleet { .. } => find_protocol("raft"),
        Route::Lab { protocol, .. } => find_protocol(protocol),
        Route::Embed { name, .. } => find_protocol(name.split('/').next().unwrap_or_default()),
        Route::Compare { .. }
        | Route::Learn { .. }
        | Route::Speed { .. }
        | Route::Find { .. }
        | Route::Studio { .. }
        | Route::Notes
        | Route::Unknown(_) => None,
    }
}

/// One sentence about a problem, and the ways on.
pub fn lost(words: &str) -> Html {
    html! {
        <main class="shell">
            <h1>{ "Couldn't open this page" }</h1>
            <p>{ words }</p>
            <p><a href="#/">{ "Go to the start page" }</a></p>
        </main>
    }
}
