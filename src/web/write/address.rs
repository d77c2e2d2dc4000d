//! The address of an exercise, and the code and the schedule that a shared link adds to it.

use quorarium_core::link::lesson_source::LessonSource;
use quorarium_core::link::{Link, Query, Source, quotable};
use quorarium_core::scenario::section::{self, SectionKind};
use quorarium_core::text::normalize;
use quorarium_engine::translation::tr;

/// One exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// The lesson's id. It is empty if the address names only a file.
    pub lesson: String,
    /// The index of the part.
    pub part: usize,
    /// The address of a lecturer's compiled lesson, or `None` for a built-in one.
    pub file: Option<String>,
}

impl Place {
    /// Reads `ID/N` and takes `file` out of the query. Returns `None` if the address names no exercise.
    pub fn parse(name: &str, query: &mut Query) -> Result<Option<Place>, String> {
        let file = query.take_value("file", |it| Some(it.to_string()).filter(|it| !it.is_empty()));
        if let Some(wrong) = query.get("file") {
            let parameter = quotable(wrong.text());
            return Err(tr!("In this link, \"{parameter}\" does not name one file.", parameter));
        }
        if name.is_empty() {
            return Ok(file.map(|file| Place { lesson: String::new(), part: 0, file: Some(file) }));
        }
        let (_, part) = LessonSource::parse(name, "")?;
        let lesson = name.split('/').next().unwrap_or_default().to_string();
        Ok(Some(Place { lesson, part: part.unwrap_or_default(), file }))
    }

    /// Another part of the same lesson.
    pub(crate) fn with_part(&self, part: usize) -> Place {
        Place { part, ..self.clone() }
    }

    /// The path after `#/write/`.
    pub fn name(&self) -> String {
        format!("{}/{}", self.lesson, self.part + 1)
    }

    pub fn address(&self) -> String {
        self.address_with(Query::default())
    }

    pub(crate) fn address_with(&self, more: Query) -> String {
        let mut query = Query::default();
        self.file.iter().for_each(|file| query.push("file", file));
        query.and(more).address(&format!("#/write/{}", self.name()))
    }

    pub fn source(&self) -> LessonSource {
        self.file
            .clone()
            .map_or_else(|| LessonSource::Ours(self.lesson.clone()), LessonSource::File)
    }
}

/// Reads the parameters of a shared link: the compressed text, the position, and a sentence for each that is wrong.
pub fn read_link(query: &Query) -> (Option<Vec<u8>>, Link, Vec<String>) {
    let (mut link, mut problems) = Link::parse(&query.to_string());
    let packed = match link.source.take() {
        Some(Source::Packed(bytes)) => Some(bytes),
        Some(_) => {
            problems.push(tr!("A link to an exercise cannot name a scenario.").to_string());
            None
        }
        None => None,
    };
    // The step belongs to a schedule that could not be read.
    link.step.take_if(|_| packed.is_none() && query.get("s").is_some());
    (packed, link, problems)
}

/// The text of a shared link. It is an ordinary scenario, so it can also be saved as a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shared {
    pub schedule: String,
    /// The code, or `None` for the exercise's starter.
    pub code: Option<String>,
}

impl Shared {
    pub fn read(text: &str) -> Shared {
        let text = normalize(text);
        let code = section::read(&text).filter(|it| it.kind == SectionKind::Code);
        Shared { schedule: section::split(&text).0.to_string(), code: code.map(|it| it.text) }
    }

    pub fn text(&self) -> String {
        let code = self.code.as_ref().map(|code| format!("{}\n{code}", SectionKind::Code));
        section::join(&self.schedule, &code.unwrap_or_default())
    }
}
