//! Guided lessons: their data, their player, and their checker.
//!
//! An author writes Markdown with a few fenced blocks. The native program parses it ([`compile`]), checks it by playing it
//! ([`check`]), and serializes it for the page ([`Lesson::to_bytes`]), so the browser parses neither Markdown nor TOML. A
//! [`player::LessonPlayer`] plays the lesson on a session. The page draws what the player shows, and the checker acts as a reader
//! who follows the author's script. A lesson can only do what a scenario can do, so it cannot fake a state.
//!
//! The prose describes the cluster next to it. Braces hold an expression in the condition language, which is evaluated when
//! the paragraph is shown ([`prose`]).
//!
//! Released lessons come in four dialects, but only the compiler and `style.rs` may tell them apart. All other code reads the fields
//! of a [`Style`]. `reading` has the reader's place, and `challenge` follows each move of a challenge with its turn.

mod challenge;
#[cfg(not(target_arch = "wasm32"))]
pub mod check;
#[cfg(not(target_arch = "wasm32"))]
pub mod collection;
#[cfg(not(target_arch = "wasm32"))]
pub mod compile;
mod control;
pub mod course;
pub mod exercise;
mod format_1;
mod format_4;
pub mod map;
#[cfg(not(target_arch = "wasm32"))]
mod markdown;
pub mod overview;
pub mod passage;
pub mod path;
mod picture;
pub mod player;
pub mod progress;
pub mod prose;
pub mod reading;
mod slider;
pub mod solution;
mod style;

pub use control::Control;
use exercise::Exercise;
use overview::Overview;
pub use picture::Picture;
pub use slider::{Slider, SliderValue};
pub use style::Layout;
pub use style::Style;

use crate::scenario::parse::{first_word, parse};
use exercise::packing;
use prose::{Prose, Text};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The version of the format that authors write.
pub const FORMAT: u8 = 1;

/// The version of the compiled format.
const COMPILED: u8 = 9;

/// The first bytes of compiled lessons; the version follows.
const MARK: &[u8] = b"quorarium";

/// A lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lesson {
    /// Its name in links, unique in its course.
    pub id: String,
    /// Its title.
    pub title: String,
    /// Its language, as a tag such as `de`.
    pub lang: String,
    /// The languages into which it has been translated.
    pub translations: Vec<String>,
    /// Its position in its course, if it has one.
    pub place: Option<Place>,
    /// The papers and sections that it teaches.
    pub papers: Vec<String>,
    /// The minutes that it takes.
    pub minutes: u8,
    /// The lessons that it builds on.
    pub after: Vec<String>,
    /// The terms that its prose refers to.
    pub terms: Vec<GlossaryTerm>,
    /// Its parts, each with one idea. Recall questions from earlier lessons are asked first but stored last, so that the
    /// lesson's own parts keep their numbers in links.
    pub parts: Vec<Part>,
    /// The earlier lessons that the last parts ask about, by id.
    pub recalls: Vec<String>,
}

/// The position of a lesson in its course.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    /// Its number, from 1.
    pub number: usize,
    /// The number of lessons.
    pub of: usize,
    /// The id and the title of the next one.
    pub next: Option<(String, String)>,
}

/// A glossary term and its definition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GlossaryTerm {
    /// Its name in links, with `-` for its spaces.
    pub name: String,
    /// Its meaning, in a sentence or two.
    pub says: String,
}

/// A part of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    /// Its heading.
    pub title: String,
    /// Its contents, in order.
    pub blocks: Vec<Block>,
    /// The details that this part hides because a later part introduces them.
    pub hides: Vec<Detail>,
}

impl Part {
    /// The number of its goals.
    pub fn goals(&self) -> usize {
        self.blocks.iter().filter(|block| matches!(block, Block::Do(_))).count()
    }

    /// Its exercise, if it has one. Its other blocks are then prose, notes and the summary.
    pub fn exercise(&self) -> Option<&Exercise> {
        self.blocks.iter().find_map(|block| match block {
            Block::Exercise(exercise) => Some(&**exercise),
            _ => None,
        })
    }

    /// True if its picture shows the latency breakdown at some point.
    pub fn shows_latency(&self) -> bool {
        self.blocks.iter().any(Block::shows_latency)
    }

    /// True if its picture shows the clients' history at some point.
    pub fn shows_history(&self) -> bool {
        self.blocks.iter().any(|block| matches!(block, Block::Picture(it) if it.shows_history()))
    }

    /// The name of its diagram, if it has one.
    pub fn diagram(&self) -> Option<&str> {
        self.blocks.iter().find_map(|block| match block {
            Block::Diagram(name) => Some(&**name),
            _ => None,
        })
    }

    /// The buttons below its picture, or `None` if it has no row of buttons.
    pub fn controls(&self) -> Option<&[Control]> {
        let chosen = self.blocks.iter().find_map(|block| match block {
            Block::Controls(controls) => Some(&controls[..]),
            _ => None,
        });
        chosen.or((self.goals() > 0).then_some(&Control::ALL)).filter(|it| !it.is_empty())
    }

    /// True if it begins by setting up a new cluster.
    fn sets_up(&self) -> bool {
        matches!(self.blocks.first(), Some(Block::Scenario(text)) if has_cluster(text))
    }
}

/// An element of the interface that stays hidden until a part introduces it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Detail {
    /// The tally, and the signs in the rows.
    Count,
    /// Time, and the buttons that step and play.
    Clock,
    /// The history as bars.
    Timeline,
    /// The views beside the stage.
    Views,
    /// The invariants.
    Invariants,
    /// The nodes' timers, as arcs and as text.
    #[serde(alias = "timers")]
    Waits,
    /// The timestamps of a register.
    Stamps,
    /// The terms of Raft, as numbers and colours.
    Terms,
    /// The phases of a new epoch.
    Phases,
    /// The logs, in an overview.
    Logs,
    /// The nodes' roles in words, in an overview.
    Roles,
    /// The heartbeats, in an overview.
    Heartbeats,
    /// The indexes and the terms of the entries, in an overview.
    Indexes,
}

impl Detail {
    /// Those that every lesson can hide.
    pub const ALL: [Detail; 9] = [
        Detail::Count,
        Detail::Clock,
        Detail::Timeline,
        Detail::Views,
        Detail::Invariants,
        Detail::Waits,
        Detail::Stamps,
        Detail::Terms,
        Detail::Phases,
    ];

    /// Those that an overview hides at first.
    pub const IN_OVERVIEW: &[Detail] = &[
        Detail::Count,
        Detail::Waits,
        Detail::Terms,
        Detail::Logs,
        Detail::Roles,
        Detail::Heartbeats,
        Detail::Indexes,
    ];

    /// Its name in lessons and style sheets.
    pub fn name(self) -> &'static str {
        match self {
            Detail::Count => "count",
            Detail::Clock => "clock",
            Detail::Timeline => "timeline",
            Detail::Views => "views",
            Detail::Invariants => "invariants",
            Detail::Waits => "waits",
            Detail::Stamps => "stamps",
            Detail::Terms => "terms",
            Detail::Phases => "phases",
            Detail::Logs => "logs",
            Detail::Roles => "roles",
            Detail::Heartbeats => "heartbeats",
            Detail::Indexes => "indexes",
        }
    }
}

/// The contents of a part.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Block {
    /// A paragraph, a list, or preformatted lines.
    Prose(Prose),
    /// Lines of a scenario: a setup, or actions.
    Scenario(String),
    /// A question about the next step.
    Predict(Predict),
    /// A goal to be reached by hand.
    Do(Do),
    /// One script run by several protocols, by its name.
    Compare(String),
    /// The text of an experiment, whose plot takes the place of the cluster.
    Experiment(String),
    /// A note for the teacher.
    Note(Vec<Prose>),
    /// A three-line summary at the end of the lesson.
    Remember(Vec<Text>),
    /// What the part shows for the first time, each with its meaning.
    Shows(Vec<(Detail, Text)>),
    /// From here on, the picture outlines the election and commit quorums.
    Quorums,
    /// From here on, the picture shows this count and these extras.
    Picture(Picture),
    /// Code for the learner to fix or write, with its tests.
    Exercise(Box<Exercise>),
    /// The heading of a stop, or the lead-in of a later passage in it.
    Headline(Text),
    /// The only buttons that the part offers below the picture.
    Controls(Vec<Control>),
    /// A quantity that the reader can vary.
    Slider(Slider),
    /// From here on, the diagram with this name follows the run.
    Diagram(String),
    /// In the first part, it makes the lesson an overview, whose text is a series of captions.
    Overview(Overview),
    /// In the first part, the settings of a lesson that shows only what its text is about.
    Layout(Layout),
    /// The statements that follow each of the reader's moves at the part's goals.
    Turn(String),
}

impl Block {
    /// The sentences that the reader sees.
    fn texts(&self) -> Vec<&Text> {
        match self {
            Block::Headline(text) => vec![text],
            Block::Prose(prose) => prose.texts(),
            Block::Shows(shown) => shown.iter().map(|(_, says)| says).collect(),
            Block::Predict(it) => it.choices.iter().map(|it| &it.why).chain([&it.ask]).collect(),
            Block::Do(it) => vec![&it.goal],
            _ => Vec::new(),
        }
    }

    fn shows_latency(&self) -> bool {
        matches!(self, Block::Picture(it) if it.shows_latency())
    }

    /// True if it only affects the picture, the controls or the lecturer's notes, and adds nothing to the text.
    pub fn is_setting(&self) -> bool {
        use Block::{Controls, Headline, Layout, Note, Overview, Picture, Quorums, Turn};
        matches!(self, Picture(_) | Quorums | Headline(_) | Note(_))
            || matches!(self, Controls(_) | Overview(_) | Layout(_) | Turn(_))
    }

    /// The details that it introduces.
    fn introduces(&self) -> impl Iterator<Item = Detail> {
        let shown = if let Block::Shows(shown) = self { &shown[..] } else { &[] };
        shown.iter().map(|(detail, _)| *detail)
    }
}

/// A question, asked while the simulation is paused.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Predict {
    /// The question.
    pub ask: Text,
    /// The statements that produce the answer, one per line.
    pub until: String,
    /// Two to four answers.
    pub choices: Vec<Choice>,
    /// The targets that it is about, in the syntax of [`prose::LinkTarget::Look`]. The picture marks them.
    pub focus: Vec<String>,
}

/// A possible answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// The answer.
    pub says: Text,
    /// The condition under which it is right.
    pub holds: String,
    /// Why the answer is right, or what a reader who picks it has misunderstood.
    pub why: Text,
}

/// A goal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Do {
    /// The goal in words.
    pub goal: Text,
    /// The condition that holds when it is reached.
    pub check: String,
    /// The condition under which it can no longer be reached; empty if it always can.
    pub lost: String,
    /// The hints in order, from a guiding question to a concrete action.
    pub hints: Vec<Text>,
    /// The statements of one solution.
    pub solution: String,
    /// The targets that it is about, as in a question.
    pub focus: Vec<String>,
    /// True if a single click on a message delivers it.
    pub delivers: bool,
    /// The buttons, each with its label and its statements.
    pub buttons: Vec<(String, String)>,
    /// The prefixes of the statements that a solution may use, such as `crash`. An empty list allows the default
    /// statements.
    pub allows: Vec<String>,
    /// A status line whose values update with the cluster. It may be empty.
    pub reading: Text,
    /// The alternatives that [`Do::lost`] consists of, followed by the conditions under which an attempt is only stalled, each
    /// with the reason that the reader is given. It is empty if the author gave no reasons.
    pub reasons: Vec<(String, Text)>,
}

impl Do {
    /// The conditions under which the goal can no longer be reached, each with its reason, which may be empty.
    pub(crate) fn ways_to_lose(&self) -> Vec<(&str, &Text)> {
        static NO_REASON: Text = Text::new();
        match self.reasons.is_empty() && !self.lost.is_empty() {
            true => vec![(&self.lost, &NO_REASON)],
            false => self.ways().take(self.losing_reasons()).collect(),
        }
    }

    /// The conditions under which an attempt is stalled, although the goal may still be reached, each with its reason.
    pub(crate) fn ways_to_stall(&self) -> Vec<(&str, &Text)> {
        self.ways().skip(self.losing_reasons()).collect()
    }

    fn ways(&self) -> impl Iterator<Item = (&str, &Text)> {
        self.reasons.iter().map(|(condition, reason)| (&**condition, reason))
    }

    /// The number of reasons that belong to [`Do::lost`].
    fn losing_reasons(&self) -> usize {
        let conditions: Vec<&str> = self.ways().map(|(condition, _)| condition).collect();
        let spells_lost = |count: &usize| conditions[..*count].join(" or ") == self.lost;
        (0..conditions.len()).find(spells_lost).unwrap_or(conditions.len())
    }
}

/// Why bytes could not be decoded as a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecodeError {
    /// The bytes are not a lesson, or are corrupt.
    Foreign,
    /// The bytes use another version of the format.
    OtherVersion(u8),
}

impl std::fmt::Display for DecodeError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            DecodeError::Foreign => f.write_str(
                "This file is damaged or is not a compiled lesson. Use `quorarium compile` to compile a lesson from its Markdown file.",
            ),
            DecodeError::OtherVersion(version) => write!(
                f,
                "This lesson was compiled for format {version}, but this page reads only formats 1 and 4 to {COMPILED}. Recompile it with the same release of Quorarium as this page."
            ),
        }
    }
}

impl Lesson {
    /// The bytes that the page fetches.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = MARK.to_vec();
        bytes.push(COMPILED);
        let mut packed = self.clone();
        packing::pack(&mut packed);
        // Serialization fails only for types that a lesson does not contain.
        bytes.extend(postcard::to_vec(&packed).unwrap_or_default());
        bytes
    }

    /// Decodes a lesson that any release has compiled. Untrusted bytes cause nothing worse than an error.
    pub fn from_bytes(bytes: &[u8]) -> Result<Lesson, DecodeError> {
        match bytes.strip_prefix(MARK) {
            Some([4, data @ ..]) => Lesson::decode::<format_4::Lesson>(data),
            Some([1, data @ ..]) => Lesson::decode::<format_1::Lesson>(data),
            _ => Lesson::from_current_format(bytes),
        }
    }

    /// Decodes only the formats that can hold an exercise, because Write a node needs no other.
    pub fn from_current_format(bytes: &[u8]) -> Result<Lesson, DecodeError> {
        match bytes.strip_prefix(MARK) {
            // Formats 6 to 9 only added kinds of blocks and of details.
            Some([5..=COMPILED, data @ ..]) => Lesson::decode::<Lesson>(data),
            Some([other, ..]) => Err(DecodeError::OtherVersion(*other)),
            _ => Err(DecodeError::Foreign),
        }
    }

    fn decode<Format: DeserializeOwned + Into<Lesson>>(data: &[u8]) -> Result<Lesson, DecodeError> {
        let (lesson, rest) =
            postcard::take_from_bytes::<Format>(data).map_err(|_| DecodeError::Foreign)?;
        let mut lesson = lesson.into();
        packing::unpack(&mut lesson).ok_or(DecodeError::Foreign)?;
        (rest.is_empty() && !lesson.parts.is_empty()).then_some(lesson).ok_or(DecodeError::Foreign)
    }

    /// The definition of one of the lesson's glossary terms.
    pub fn term(&self, name: &str) -> Option<&str> {
        self.terms.iter().find(|term| term.name == name).map(|term| &*term.says)
    }

    /// The name of its compiled file, in a language if it is a translation.
    pub fn file_name(id: &str, translation: Option<&str>) -> String {
        format!("{id}{}.lesson", translation.map(|lang| format!(".{lang}")).unwrap_or_default())
    }

    /// The number of its goals.
    pub fn goals(&self) -> usize {
        self.parts.iter().map(Part::goals).sum()
    }

    /// The number of its own parts.
    pub fn own_parts(&self) -> usize {
        self.parts.len().saturating_sub(self.recalls.len())
    }

    /// The parts in reading order, starting with the recall questions from lessons that this reader knows.
    pub fn order(&self, is_known: impl Fn(&str) -> bool) -> Vec<usize> {
        let own = self.own_parts();
        let is_asked = |part: &usize| self.recalled_in(*part).is_some_and(&is_known);
        (own..self.parts.len()).filter(is_asked).chain(0..own).collect()
    }

    /// The earlier lesson that a recall part asks about, or `None` for the lesson's own parts.
    pub fn recalled_in(&self, part: usize) -> Option<&str> {
        self.recalls.get(part.checked_sub(self.own_parts())?).map(String::as_str)
    }

    /// True if a part runs on Multi-Raft.
    pub fn has_multi_raft(&self, part: usize) -> bool {
        let set_up = self.set_up_of(part).and_then(|at| self.parts[at].blocks.first());
        matches!(set_up, Some(Block::Scenario(text)) if parse(text).is_ok_and(|it| it.is_multi_raft()))
    }

    /// The part whose `cluster` line set up the cluster of a part.
    pub fn set_up_of(&self, part: usize) -> Option<usize> {
        self.parts.iter().take(part + 1).rposition(Part::sets_up)
    }
}

/// True if the scenario has a `cluster` line, valid or not.
pub(crate) fn has_cluster(scenario: &str) -> bool {
    scenario.lines().any(|line| first_word(line).0 == "cluster")
}
