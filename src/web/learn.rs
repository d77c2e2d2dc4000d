//! The lessons: their list, and each as a page with its prose beside a live cluster. All of it is fetched when it is
//! first opened, and each lesson is a file of its own.

mod article;
mod course;
mod experiment;
pub mod fleet;
mod lecture;
mod lesson;
mod storage;

pub use course::{continue_link, course_overview};

use super::chunks::{Brings, Came, Chunk, Chunks};
use super::embed::parent::{Event, post};
use super::files;
use super::lab::Lab;
use super::lab_host::HostProp;
use super::lesson_source::LessonSource;
use super::link::quotable;
use super::page::Page;
use super::route::no_protocol;
use crate::catalog::find_protocol;
use crate::lesson::{Block, Lesson};
use crate::protocols::ProtocolEntry;
use crate::render::stage;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::parse::parse;
use course::List;
use lesson::LabLesson;
use std::rc::Rc;
use yew::prelude::*;

/// The styles.
pub const STYLE: &str = concat!(
    include_str!("../../static/learn.css"),
    include_str!("../../static/start.css"),
    include_str!("../../static/course.css")
);

pub fn page(page: &Page, name: &str, query: &str) -> Html {
    // An embed has the same place under another name.
    let name = name.strip_prefix("learn").map_or(name, |rest| rest.trim_start_matches('/'));
    let query = page.without_embedding(query);
    html! { <Learn page={page.clone()} name={name.to_string()} {query} /> }
}

/// The name and the query of an address.
#[derive(Clone, PartialEq, Properties)]
pub struct LearnProps {
    page: Page,
    name: AttrValue,
    query: AttrValue,
}

/// News from outside.
pub enum Message {
    /// The file of a lesson came, or why it did not.
    Came(LessonSource, Result<Rc<Lesson>, String>),
    /// The code of a protocol came, or why it did not.
    Code(Result<(), String>),
    /// The code of the fleet came.
    Fleet(Came),
    /// The reader tries again to fetch what did not come.
    Again,
}

/// The component.
pub struct Learn {
    lesson: Option<(LessonSource, Rc<Lesson>)>,
    /// The part that is shown.
    part: Option<Html>,
    chunks: Chunks,
    problem: String,
}

impl Component for Learn {
    type Message = Message;
    type Properties = LearnProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut learn =
            Learn { lesson: None, part: None, chunks: Chunks::default(), problem: String::new() };
        learn.arrive(ctx);
        learn
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &LearnProps) -> bool {
        self.arrive(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Came(source, Ok(lesson)) => {
                self.lesson = Some((source, lesson));
                self.arrive(ctx);
            }
            Message::Fleet(came) => {
                self.chunks.came(Chunk::Fleet, Ok(came));
                self.arrive(ctx);
            }
            Message::Code(Ok(())) => self.arrive(ctx),
            Message::Came(_, Err(problem)) | Message::Code(Err(problem)) => {
                self.fail(problem);
            }
            Message::Again => self.arrive(ctx),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if !self.problem.is_empty() {
            return html! {
                <main class="shell">
                    <h1>{ "This lesson is not here" }</h1>
                    <p role="alert">{ &self.problem }</p>
                    <p>
                        <button type="button" class="btn" onclick={ctx.link().callback(|_| Message::Again)}>{ "Try again" }</button>
                    </p>
                    <p><a href="#/learn">{ "To all lessons" }</a></p>
                </main>
            };
        }
        if let Some(part) = &self.part {
            return part.clone();
        }
        if ctx.props().name.is_empty() && ctx.props().query.is_empty() {
            return html! { <List /> };
        }
        html! {
            <main class="shell" aria-busy="true"><p>{ "Opening the lesson." }</p></main>
        }
    }
}

impl Learn {
    /// Shows this in place of a lesson, and reports it to the parent of an embed.
    fn fail(&mut self, problem: String) {
        post(&Event::Error { id: None, message: &problem });
        self.problem = problem;
    }

    /// Follows the address, as far as the files that it names are here; the others are fetched.
    fn arrive(&mut self, ctx: &Context<Self>) {
        self.problem.clear();
        self.part = None;
        let LearnProps { page, name, query } = ctx.props();
        if name.is_empty() && query.is_empty() {
            return;
        }
        let (source, part) = match LessonSource::parse(name, query) {
            Ok(named) => named,
            Err(problem) => return self.fail(problem),
        };
        let lesson = match &self.lesson {
            Some((known, lesson)) if *known == source => lesson.clone(),
            _ => {
                ctx.link().send_future(async move {
                    let address = source.file();
                    let came = match files::fetch(&address).await {
                        Ok(bytes) => Lesson::from_bytes(&bytes).map_err(|it| it.to_string()),
                        Err(why) => {
                            Err(format!("{} could not be fetched: {why}.", quotable(&address)))
                        }
                    };
                    Message::Came(source, came.map(Rc::new))
                });
                return;
            }
        };
        let part = part.unwrap_or_else(|| order(&lesson).first().copied().unwrap_or_default());
        if part >= lesson.parts.len() {
            return self.fail(format!(
                "\"{}\" has {} parts, and there is no part {}.",
                lesson.title,
                lesson.parts.len(),
                part.saturating_add(1)
            ));
        }
        match protocol(&lesson, part) {
            Ok(entry) if entry.protocol().is_some() && lesson.has_fleet(part) => {
                match self.chunks.get(Chunk::Fleet) {
                    Some(Brings::Fleet(pages)) => {
                        self.part = Some((pages.in_lesson)(page, (lesson, source, part)))
                    }
                    _ => ctx.link().send_future(async {
                        let missing = |_| {
                            Message::Code(Err(
                                "The code of Multi-Raft could not be fetched.".to_string()
                            ))
                        };
                        Chunk::Fleet.fetch().await.map_or_else(missing, Message::Fleet)
                    }),
                }
            }
            Ok(entry) if entry.protocol().is_some() => {
                match LabLesson::enter(page, lesson, source, part, entry) {
                    Ok(lesson) => {
                        let (key, host) =
                            (lesson.part.address(), page.wrap(HostProp(Rc::new(lesson))));
                        self.part = Some(
                            html! { <Lab {key} protocol={entry.name} page={page.clone()} {host} /> },
                        );
                    }
                    Err(problem) => self.fail(problem),
                }
            }
            Ok(entry) => ctx.link().send_future(async move {
                let came = stage::fetch(entry).await;
                Message::Code(
                    came.map_err(|_| format!("The code of {} could not be fetched.", entry.title)),
                )
            }),
            Err(problem) => self.fail(problem),
        }
    }
}

/// The parts in the order in which this reader meets them: only lessons that were begun are asked about.
fn order(lesson: &Lesson) -> Vec<usize> {
    let progress = storage::load_progress();
    lesson.order(|known| progress.count(known) > 0)
}

/// The protocol that runs in a part.
fn protocol(lesson: &Lesson, part: usize) -> Result<&'static ProtocolEntry, String> {
    let set_up = lesson.set_up_of(part).and_then(|at| lesson.parts.get(at)?.blocks.first());
    let Some(Block::Scenario(text)) = set_up else {
        return Err("This part has no cluster.".to_string());
    };
    let scenario = parse(text)
        .map_err(|errors| errors.iter().map(Diagnostic::sentence).collect::<String>())?;
    let name =
        if scenario.is_fleet() { "raft" } else { scenario.protocols().pop().unwrap_or_default() };
    find_protocol(name).ok_or_else(|| no_protocol(name).unwrap_or_default())
}
