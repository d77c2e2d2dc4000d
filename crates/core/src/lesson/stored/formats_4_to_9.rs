//! Compiled lessons of formats 4 to 9, and their conversion to the present format.
//!
//! Format 5 added the reasons of a goal. Otherwise each format only added kinds of blocks, so the same types read them all.

use crate::lesson::exercise::Exercise;
use crate::lesson::prose::{Prose, Text};
use crate::lesson::{
    self, Control, Do, Failure, GlossaryTerm, Picture, Place, Predict, Settings, Slider,
};
use crate::scenario::picture_parts::PicturePart;
use crate::scenario::subject::CountChoice;
use serde::Deserialize;

#[derive(Deserialize)]
pub(super) struct Lesson<G> {
    id: String,
    title: String,
    lang: String,
    translations: Vec<String>,
    place: Option<Place>,
    papers: Vec<String>,
    minutes: u8,
    after: Vec<String>,
    terms: Vec<GlossaryTerm>,
    parts: Vec<Part<G>>,
    recalls: Vec<String>,
}

#[derive(Deserialize)]
struct Part<G> {
    title: String,
    blocks: Vec<Block<G>>,
    hides: Vec<Detail>,
}

#[derive(Deserialize)]
enum Block<G> {
    Prose(Prose),
    Scenario(String),
    Predict(Predict),
    Do(G),
    Compare(String),
    Experiment(String),
    Note(Vec<Prose>),
    Remember(Vec<Text>),
    Shows(Vec<(Detail, Text)>),
    Quorums,
    Picture {
        count: String,
        words: Vec<String>,
    },
    Exercise(Box<Exercise>),
    Headline(Text),
    Controls(Vec<Control>),
    Slider(Slider),
    Diagram(String),
    /// The display names. It gives the lesson captions.
    Overview(Vec<(String, String)>),
    /// `plain` has the numbers of the parts of running prose that have the plain picture.
    Layout {
        known: Vec<Detail>,
        writes: Vec<String>,
        plain: Vec<usize>,
    },
    Turn(String),
}

/// A part of the picture, which was stored as its position in [`PicturePart::INTRODUCED`].
#[derive(Deserialize)]
#[serde(try_from = "u8")]
struct Detail(PicturePart);

impl TryFrom<u8> for Detail {
    type Error = &'static str;

    fn try_from(position: u8) -> Result<Detail, &'static str> {
        let (part, _) = PicturePart::INTRODUCED.get(usize::from(position)).ok_or("unknown part")?;
        Ok(Detail(*part))
    }
}

#[derive(Deserialize)]
pub(super) struct Goal {
    goal: Text,
    check: String,
    lost: String,
    hints: Vec<Text>,
    solution: String,
    focus: Vec<String>,
    delivers: bool,
    buttons: Vec<(String, String)>,
    allows: Vec<String>,
    reading: Text,
}

/// A goal, and its conditions with their reasons: first the alternatives that `lost` consists of, and then those of a stall.
#[derive(Deserialize)]
pub(super) struct GoalWithReasons(Goal, Vec<(String, Text)>);

impl<G: Into<Do>> From<Lesson<G>> for lesson::Lesson {
    fn from(old: Lesson<G>) -> Self {
        let first = old.parts.first().map_or(&[][..], |part| &part.blocks);
        let is_overview = first.iter().any(|block| matches!(block, Block::Overview(_)));
        let (settings, plain) = settings(first);

        // A review question comes from another file, so the lesson's form does not apply to it.
        let own_parts = old.parts.len().saturating_sub(old.recalls.len());
        let part = |(Part { title, blocks, hides }, number): (Part<G>, usize)| lesson::Part {
            title,
            blocks: blocks.into_iter().map(Into::into).collect(),
            hides: hides.into_iter().map(|Detail(part)| part).collect(),
            has_captions: number <= own_parts && is_overview,
            has_plain_picture: number <= own_parts && (is_overview || plain.contains(&number)),
        };

        let Lesson {
            id,
            title,
            lang,
            translations,
            place,
            papers,
            minutes,
            after,
            terms,
            parts,
            recalls,
        } = old;
        let parts = parts.into_iter().zip(1..).map(part).collect();
        Self {
            id,
            title,
            lang,
            translations,
            place,
            papers,
            minutes,
            after,
            terms,
            parts,
            recalls,
            settings,
        }
    }
}

/// The settings in the blocks of a first part, and the numbers of the parts that they list as plain.
fn settings<G>(blocks: &[Block<G>]) -> (Settings, Vec<usize>) {
    let (mut settings, mut listed) = (Settings::default(), Vec::new());
    for block in blocks {
        if let Block::Overview(names) = block {
            for (word, name) in names.iter().cloned() {
                // The people were stored among the names, under a key that is no word of any run.
                if word == "is person" {
                    settings.people.push(name)
                } else {
                    settings.names.push((word, name))
                }
            }
        } else if let Block::Layout { known, writes, plain } = block {
            known.iter().for_each(|Detail(part)| settings.known.set(*part, true));
            (settings.writes, listed) = (writes.clone(), plain.clone());
        }
    }
    (settings, listed)
}

impl<G: Into<Do>> From<Block<G>> for lesson::Block {
    fn from(block: Block<G>) -> Self {
        match block {
            Block::Prose(prose) => Self::Prose(prose),
            Block::Scenario(lines) => Self::Scenario(lines),
            Block::Predict(question) => Self::Predict(question),
            Block::Do(goal) => Self::Do(goal.into()),
            Block::Compare(name) => Self::Compare(name),
            Block::Experiment(text) => Self::Experiment(text),
            Block::Note(paragraphs) => Self::Note(paragraphs),
            Block::Remember(lines) => Self::Remember(lines),
            Block::Shows(shown) => {
                Self::Shows(shown.into_iter().map(|(Detail(part), says)| (part, says)).collect())
            }
            Block::Quorums => Self::Quorums,
            Block::Picture { count, words } => Self::Picture(picture(&count, &words)),
            Block::Exercise(exercise) => Self::Exercise(exercise),
            Block::Headline(text) => Self::Headline(text),
            Block::Controls(controls) => Self::Controls(controls),
            Block::Slider(slider) => Self::Slider(slider),
            Block::Diagram(name) => Self::Diagram(name),
            Block::Overview(_) | Block::Layout { .. } => Self::Blank,
            Block::Turn(text) => Self::Turn(text),
        }
    }
}

/// All choices but the count were one list of the author's words, some with a first word that said what they were.
fn picture(count: &str, words: &[String]) -> Picture {
    let count = CountChoice::parse(count).ok().filter(|_| !count.is_empty());
    let mut picture = Picture { count, ..Picture::default() };
    for words in words {
        // The compiler has checked these words, so one that fails is damaged, and changes nothing.
        match words.split_once(' ') {
            Some(("without", word)) => picture.hide(word),
            Some(("with" | "variable", word)) => drop(picture.show(word)),
            _ => drop(picture.show(words)),
        }
    }
    picture
}

impl From<Goal> for Do {
    fn from(goal: Goal) -> Do {
        GoalWithReasons(goal, Vec::new()).into()
    }
}

impl From<GoalWithReasons> for Do {
    fn from(GoalWithReasons(old, reasons): GoalWithReasons) -> Do {
        let failure = |(condition, reason)| Failure { condition, reason };
        let mut lost = Vec::from_iter(reasons.into_iter().map(failure));

        // Only the whole condition says where its alternatives end, because they were joined with " or ".
        let mut length = 0;
        let is_within = |way: &&Failure| {
            let begins_within = length < old.lost.len();
            length += way.condition.len() + " or ".len();
            begins_within
        };
        let alternatives = lost.iter().take_while(is_within).count();
        let stalled = lost.split_off(alternatives);
        if lost.is_empty() && !old.lost.is_empty() {
            lost.push(failure((old.lost, Text::new())));
        }

        let Goal {
            goal, check, hints, solution, focus, delivers, buttons, allows, reading, ..
        } = old;
        Do {
            goal,
            check,
            lost,
            stalled,
            hints,
            solution,
            focus,
            delivers,
            buttons,
            allows,
            reading,
        }
    }
}
