//! Worksheets: numbered problems for one student, and the answer key to them.

mod html;
mod markdown;
mod pages;

use super::problem::{Node, Operation, Problem, Subquestion};
use super::{Family, Group, families};
use crate::PUBLIC_URL;
use crate::explain::sources::source_name;
use crate::scenario::word::unknown;
use crate::session::random::Random;
use serde::Serialize;
use std::ops::RangeInclusive;

/// The seeds that give each group a problem without being asked. They follow the 32-bit seeds, which already have their sheets.
/// The largest has 15 digits, which JavaScript and spreadsheets still keep exactly.
pub const LONG_SEEDS: RangeInclusive<u64> = 1 << 32..=999_999_999_999_999;

/// A seed below this has the sheets of its lower 32 bits, and a computer can try all of those.
const FIRST_WIDE_SEED: u64 = 1 << 33;

/// A problem's seed is at most this, so that its link is easy to type from paper.
const SEED_MAX: usize = 999_999;

/// A sheet repeats a problem only if this many seeds in a row give nothing new.
const ATTEMPTS_MAX: usize = 20;

/// A sheet about few topics still gets this many problems by default.
const USUAL_COUNT: usize = 5;

/// The styles for [`to_articles`], which belong in an element of the class `worksheets`.
pub const STYLE: &str = include_str!("worksheet/print.css");

/// The groups on a sheet unless the teacher chooses topics. Adding one would change the sheets of every seed.
const USUAL_GROUPS: [Group; 4] = [Group::Foundations, Group::Paxos, Group::Raft, Group::Zab];

/// The families on a sheet unless the teacher chooses topics.
pub fn usual_topics() -> Vec<&'static Family> {
    USUAL_GROUPS.into_iter().flat_map(Group::families).collect()
}

/// The families that these ids of families or groups name, in the order of the course. No ids at all name the usual topics.
pub fn topics(ids: &[impl AsRef<str>]) -> Result<Vec<&'static Family>, String> {
    let ids = ids.iter().map(|id| id.as_ref().trim().to_lowercase());
    let ids: Vec<String> = ids.filter(|id| !id.is_empty()).collect();
    let known: Vec<&str> =
        Group::ALL.map(Group::id).into_iter().chain(families().map(|it| it.id)).collect();
    if let Some(id) = ids.iter().find(|id| !known.contains(&id.as_str())) {
        return Err(unknown("topic", id, &known));
    }
    let is_named =
        |family: &&Family| ids.iter().any(|it| it == family.id || it == family.group.id());
    Ok(if ids.is_empty() { usual_topics() } else { families().filter(is_named).collect() })
}

/// The seed of a new quiz, made of 64 random bits.
pub fn new_seed(random: u64) -> u64 {
    FIRST_WIDE_SEED + random % (LONG_SEEDS.end() - FIRST_WIDE_SEED)
}

/// The number of problems on a sheet unless the teacher chooses one.
pub fn usual_count(topics: &[&Family]) -> usize {
    topics.len().max(USUAL_COUNT)
}

/// The family of each problem, in the order of the course. With `each_group` or a long seed, no group gets a second problem while another has none.
pub fn choose(
    topics: &[&Family],
    count: usize,
    seed: u64,
    each_group: bool,
) -> Vec<&'static Family> {
    let topics =
        Vec::from_iter(families().filter(|family| topics.iter().any(|it| it.id == family.id)));
    let mut order: Vec<usize> = (0..topics.len()).collect();
    Random::named("topics", seed as u32).shuffle(&mut order);
    if each_group || LONG_SEEDS.contains(&seed) {
        let firsts =
            Group::ALL.map(|group| order.iter().copied().find(|at| topics[*at].group == group));
        order.sort_by_key(|at| !firsts.contains(&Some(*at)));
    }

    let mut chosen: Vec<usize> = order.into_iter().cycle().take(count).collect();
    chosen.sort_unstable();
    chosen.into_iter().map(|at| topics[at]).collect()
}

/// The titles of the groups that have a topic but no problem, if there are any.
pub fn missing_groups(topics: &[&Family], chosen: &[&Family]) -> Option<String> {
    let has = |families: &[&Family], group: Group| families.iter().any(|it| it.group == group);
    let missing = Group::ALL.into_iter().filter(|it| has(topics, *it) && !has(chosen, *it));
    missing.map(|it| it.title().to_string()).reduce(|all, it| all + ", " + &it)
}

/// The name on a sheet for a class without a list of names.
pub fn numbered_student(number: usize) -> String {
    format!("Student {number}")
}

/// The problems of one student.
#[derive(Debug, Serialize)]
pub struct StudentSheet {
    /// The student's name, or `None` if all students get this sheet.
    pub student: Option<String>,
    /// The seed of the whole quiz.
    pub seed: u64,
    /// The problems, in the order of the course.
    pub problems: Vec<Exercise>,
    /// True if the topics were chosen so that each group has a problem, which a reprint has to know.
    #[serde(skip)]
    pub each_group: bool,
}

/// A problem on a sheet.
#[derive(Debug, Serialize)]
pub struct Exercise {
    /// The id of its family.
    pub family: &'static str,
    /// The seed that the family generated it from.
    pub seed: u32,
    /// The problem's address in the web app.
    pub link: String,
    /// The problem.
    #[serde(flatten)]
    pub problem: Problem,
}

/// One of the two documents that a sheet is printed as.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Document {
    /// The questions. They show no seed and no link, because either would lead to the answers.
    Questions,
    /// The answers and their explanations.
    Key,
}

impl StudentSheet {
    /// Draws one problem for each family that [`choose`] has returned.
    pub fn of(
        chosen: &[&Family],
        seed: u64,
        student: Option<&str>,
    ) -> Result<StudentSheet, String> {
        // The seed is part of the name, so that two students never swap sheets from one seed to another. A wide seed comes last,
        // because the hash of the name could otherwise be undone, which would lead from one student's sheet to all others.
        let name = student.unwrap_or_default().to_lowercase();
        let stream = if seed < FIRST_WIDE_SEED {
            format!("{} {name}", seed as u32)
        } else {
            format!("{name} {seed}")
        };
        let mut random = Random::named(&stream, 0);

        let mut problems: Vec<Exercise> = Vec::new();
        for family in chosen {
            let mut exercise = Exercise::draw(family, &mut random)?;
            for _ in 0..ATTEMPTS_MAX {
                if problems.iter().any(|earlier| earlier.problem == exercise.problem) {
                    exercise = Exercise::draw(family, &mut random)?;
                }
            }
            problems.push(exercise);
        }
        Ok(StudentSheet { student: student.map(String::from), seed, problems, each_group: false })
    }

    fn title(&self, document: Document) -> String {
        let title = match document {
            Document::Questions => "Consensus worksheet",
            Document::Key => "Answer key",
        };
        self.student.as_ref().map_or(title.to_string(), |student| format!("{title}: {student}"))
    }

    /// The line below the title.
    fn subtitle(&self, document: Document) -> String {
        match (document, &self.student) {
            (Document::Questions, None) => format!("Name: {}", "_".repeat(30)),
            (Document::Questions, Some(_)) => "Mark one answer for each part.".to_string(),
            (Document::Key, _) => self.seed_line(),
        }
    }

    /// The line of a key that says how to print its quiz again.
    pub fn seed_line(&self) -> String {
        let groups = if self.each_group { ", and with a problem for each group" } else { "" };
        format!("Generated with seed {}{groups}.", self.seed)
    }
}

impl Exercise {
    fn draw(family: &Family, random: &mut Random) -> Result<Exercise, String> {
        let seed = random.within(1..=SEED_MAX) as u32;
        let problem =
            family.problem(seed).map_err(|why| format!("{}, seed {seed}: {why}", family.id))?;
        let link =
            format!("{}#/practice/{}?seed={seed}", PUBLIC_URL.unwrap_or_default(), family.id);
        Ok(Exercise { family: family.id, seed, link, problem })
    }
}

/// Documents as Markdown, which also reads well as plain text.
pub fn to_markdown(documents: &[(&StudentSheet, Document)]) -> String {
    let texts: Vec<String> =
        documents.iter().map(|(sheet, it)| markdown::document(sheet, *it)).collect();
    texts.join("\n---\n\n")
}

/// Documents as one HTML file, in which each starts on a right-hand page when it is printed.
pub fn to_html(documents: &[(&StudentSheet, Document)]) -> String {
    let title = match documents {
        [(sheet, document)] => sheet.title(*document),
        _ => "Consensus worksheets".to_string(),
    };
    html::page(&title, &to_articles(documents))
}

/// Documents as HTML for a page that already has the [`STYLE`].
pub fn to_articles(documents: &[(&StudentSheet, Document)]) -> String {
    (1..)
        .zip(documents)
        .map(|(number, (sheet, it))| html::document(sheet, *it, number == documents.len()))
        .collect()
}

/// The rule that an answer relies on, with its source.
fn citation(part: &Subquestion) -> String {
    format!("{}, {}", part.reason.name, source_name(part.reason.section))
}

/// The columns at which each operation starts and ends, and the number of columns. Only the order of the times is kept.
fn spans(operations: &[Operation]) -> (Vec<(usize, usize)>, usize) {
    let mut times: Vec<u32> =
        operations.iter().flat_map(|it| [Some(it.start), it.end]).flatten().collect();
    times.sort_unstable();
    times.dedup();
    let column = |time: u32| times.partition_point(|other| *other < time);
    let span = |it: &Operation| (column(it.start), it.end.map_or(times.len(), column));
    (operations.iter().map(span).collect(), times.len())
}

/// A node's name with what is known about it: "A (leader, crashed)".
fn described(node: &Node) -> String {
    let notes = [node.note.as_str(), if node.crashed { "crashed" } else { "" }];
    match notes.into_iter().filter(|note| !note.is_empty()).collect::<Vec<&str>>().join(", ") {
        notes if notes.is_empty() => node.name.clone(),
        notes => format!("{} ({notes})", node.name),
    }
}
