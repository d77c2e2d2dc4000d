//! Everything that the search can find, in English.

use super::actions::{ACTIONS, Action};
use super::answers;
use crate::web::site::{self, Entry};
use crate::web::topics;
use quorarium_core::catalog::find_protocol;
use quorarium_core::lesson::course::{ABOUT, ASKED, TERMS, lessons};
use quorarium_core::lesson::path::LearningPath;
use quorarium_core::link::lesson_source::along;
use quorarium_core::link::ready::ReadyLab;
use quorarium_core::scenario::presets::{LECTURE_CARDS, PRESETS, Preset};
use quorarium_core::session::running::multi_raft;
use quorarium_core::site::summaries::glossary;
use quorarium_core::tools::compare::COMPARISONS;
use quorarium_core::tools::exercise::catalog::EXERCISE_LESSONS;
use quorarium_core::tools::experiment;
use quorarium_core::tools::find_bug::listed_rules;
use quorarium_core::tools::practice::topics::TOPICS;
use quorarium_engine::translation::{in_english, msg};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Page,
    Lesson,
    Path,
    Term,
    Scenario,
    Lecture,
    Comparison,
    Experiment,
    Rule,
    Problem,
    Exercise,
    /// The action at this index of [`ACTIONS`].
    Action(usize),
    Manual,
    /// A part of a lesson.
    Part,
    /// A rule or a design choice in the manual.
    Reference,
    /// A real system's error message, with the address of the part that shows its usual cause.
    ErrorMessage,
}

/// One search result.
#[derive(Debug)]
pub struct Document {
    pub kind: Kind,
    pub address: String,
    pub title: String,
    pub description: String,
    /// The protocol that a scenario or a rule belongs to, the lesson of a part, or the page of the manual that has a
    /// section. It may be empty.
    pub subject: &'static str,
    /// Other names, which count as much as the title.
    pub names: Vec<String>,
    /// Phrases that people look for it with.
    pub keywords: Vec<&'static str>,
    /// The titles of a lesson's parts, or the words that stand out in a section of the manual.
    pub headings: Vec<&'static str>,
    /// The questions that it answers. The one that is closest to the query is shown as its title.
    pub(super) questions: Vec<&'static str>,
    /// The protocols and the topics that those questions leave unsaid.
    pub(super) about: &'static str,
    /// The words of a part's text.
    pub(super) words: &'static str,
}

/// The lists that Search downloads. Each is empty unless its download has succeeded.
#[derive(Clone, Copy, Default)]
pub struct Downloads {
    /// The sections of the manual.
    pub manual: &'static str,
    /// The parts of the lessons, the rules and the design choices.
    pub answers: &'static str,
}

/// The questions that the search suggests, each with the page that answers it.
pub const EXAMPLES: [(&str, &str); 4] = [
    (msg!("What happens to my write when the leader dies?"), "#/lab/raft?scenario=half-done-write"),
    (msg!("Why run 3 or 5 nodes, but not 4?"), "#/learn/quorums/4"),
    (msg!("How long does failover take?"), "#/compare/lost-leader"),
    (msg!("Can there be two leaders?"), "#/lab/raft?scenario=isolated-leader"),
];

impl Document {
    pub(super) fn new(kind: Kind, address: String, title: &str, description: &str) -> Document {
        let examples = EXAMPLES.iter().filter(|(_, answer)| {
            answer.strip_prefix(&address).is_some_and(|rest| {
                rest.is_empty() || (kind == Kind::Lesson && rest.starts_with('/'))
            })
        });
        let keywords = examples.map(|(question, _)| *question).collect();
        let (title, description) = (title.to_string(), description.to_string());
        Document {
            kind,
            address,
            title,
            description,
            subject: "",
            names: Vec::new(),
            keywords,
            headings: Vec::new(),
            questions: Vec::new(),
            about: "",
            words: "",
        }
    }

    fn with_keywords(mut self, keywords: impl Iterator<Item = &'static str>) -> Document {
        self.keywords.extend(keywords);
        self
    }
}

fn page(entry: Entry) -> Document {
    // A page also goes by its name in the address.
    let mut names = Vec::from_iter(
        entry.address.strip_prefix("#/").filter(|it| !it.contains('/')).map(str::to_string),
    );
    let summarized = entry.address.strip_prefix("#/reference/").and_then(find_protocol);
    names.extend(summarized.map(|protocol| format!("{} on one page", protocol.name)));

    let page = Document::new(Kind::Page, entry.address, entry.title, entry.description);
    Document { names, ..page }.with_keywords(entry.keywords.split(", "))
}

/// A lab also goes by its name in the address, and by either name followed by "lab".
fn lab(entry: Entry) -> Document {
    let name =
        entry.address.split('?').next().and_then(|it| it.rsplit('/').next()).unwrap_or_default();
    let name = ReadyLab::named(name).map_or(name, |it| it.title);
    let names = vec![name.to_string(), format!("{name} lab"), format!("{} lab", entry.title)];
    Document { names, ..page(entry) }
}

fn protocol_title(name: &str) -> &'static str {
    find_protocol(name).map_or("Multi-Raft", |entry| entry.title)
}

fn scenario(preset: &Preset) -> Document {
    let page = if find_protocol(preset.protocol).is_some() { "#/lab/" } else { "#/" };
    let address = format!("{page}{}?scenario={}", preset.protocol, preset.name);
    let document = Document::new(Kind::Scenario, address, &preset.title(), &preset.about());
    let subject = match topics::is_kubernetes(preset.name) {
        true => "Kubernetes",
        false => protocol_title(preset.protocol),
    };
    Document { subject, ..document }.with_keywords([preset.name].into_iter())
}

fn action((index, action): (usize, &Action)) -> Document {
    let Action { title, how, phrases, address, .. } = action;
    let names = phrases.split(", ").map(str::to_string).collect();
    Document { names, ..Document::new(Kind::Action(index), address.to_string(), title, how) }
}

/// Reads a line of the manual's search data. A host that answers with another page instead gives no such lines.
fn section(line: &'static str) -> Option<Document> {
    let [address, title, page, sentence, words, ..] = Vec::from_iter(line.split('\t'))[..] else {
        return None;
    };
    let subject = if page == title { "" } else { page };
    let document = Document::new(Kind::Manual, format!("./{address}"), title, sentence);
    Some(Document { subject, headings: words.split(", ").collect(), ..document })
}

/// The manual's table of contents and its sections, or nothing if there is no search data.
fn manual(data: &'static str) -> Vec<Document> {
    let mut all: Vec<Document> = data.lines().filter_map(section).collect();
    let about = msg!("How to use, present, embed and host Quorarium.");
    let contents = Document::new(Kind::Page, site::manual("index.html"), msg!("Manual"), about);
    let names = ["help", "documentation", "user guide"].map(str::to_string).into();
    all.extend((!all.is_empty()).then_some(Document { names, ..contents }));
    all
}

/// All documents. Those that come first win a tie.
pub fn all(downloads: Downloads) -> Vec<Document> {
    let (labs, others) = in_english(|| {
        let others = [site::tools, site::others, site::teaching, site::practice, site::reference];
        (site::labs(), others.map(|list| list()))
    });
    let mut all: Vec<Document> = labs.into_iter().map(lab).collect();
    all.extend(others.into_iter().flatten().map(page));
    for (number, ((entry, about), asked)) in (1..).zip(lessons().zip(ABOUT).zip(ASKED)) {
        let lesson =
            Document::new(Kind::Lesson, format!("#/learn/{}", entry.id), entry.title, about);
        let mut phrases = asked.split(". ");
        let headings = phrases.by_ref().take(entry.parts.into()).collect();
        all.push(
            Document { names: vec![format!("lesson {number}")], headings, ..lesson }
                .with_keywords(phrases),
        );
    }
    all.extend(LearningPath::built_in().iter().map(|path| {
        let address = along("#/learn".to_string(), Some(&path.id));
        // An id is often what people call the path, such as "ddia".
        let names = vec![path.id.replace('-', " ")];
        Document { names, ..Document::new(Kind::Path, address, &path.title, &path.about) }
            .with_keywords(["learning path", "short course"].into_iter())
    }));
    all.extend(TERMS.iter().map(|(name, definition)| {
        Document::new(Kind::Term, glossary::address(name), name, definition)
    }));
    all.extend(PRESETS.iter().chain(multi_raft::presets::PRESETS).map(scenario));
    all.extend(LECTURE_CARDS.iter().map(|it| {
        let address = format!("#/lab/{}?scenario={}", it.protocol, it.name);
        let lecture = Document::new(Kind::Lecture, address, it.title, it.about);
        lecture.with_keywords(["lecture", "slides"].into_iter())
    }));
    all.extend(COMPARISONS.iter().map(|it| {
        let (question, about) = it.asks();
        Document::new(Kind::Comparison, format!("#/compare/{}", it.name), question, about)
    }));
    all.extend(experiment::TITLES.iter().map(|(name, title)| {
        Document::new(Kind::Experiment, format!("#/speed/{name}"), title, "")
    }));
    all.extend(listed_rules().map(|(protocol, row)| {
        let rule = Document::new(
            Kind::Rule,
            format!("#/find/{protocol}?rule={}", row.rule),
            row.title,
            "",
        );
        Document { subject: protocol_title(protocol), ..rule }
    }));
    all.extend(TOPICS.map(|(id, group, title)| {
        let topic = Document::new(Kind::Problem, format!("#/practice/{id}"), title, "");
        let names = vec![format!("practice {} {title}", group.title())];
        Document { subject: group.title(), names, ..topic }
            .with_keywords(["exam questions", "practice problems"].into_iter())
    }));
    for lesson in EXERCISE_LESSONS {
        all.extend((1..).zip(lesson.parts).map(|(part, title)| {
            Document::new(Kind::Exercise, format!("#/write/{}/{part}", lesson.id), title, "")
        }));
    }
    all.extend(ACTIONS.iter().enumerate().map(action));
    all.extend(manual(downloads.manual));
    all.extend(answers::read(downloads.answers));
    all
}
