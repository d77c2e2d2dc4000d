//! What a teacher chooses for a worksheet. The choices are options of `quorarium practice`, and give the same sheets.

use super::WORKSHEETS;
use crate::class_list;
use quorarium_core::link::{Query, quotable};
use quorarium_core::tools::practice::worksheet::{self, LONG_SEEDS, StudentSheet};
use quorarium_core::tools::practice::{Family, Group, families};
use quorarium_engine::translation::{in_english, tr};
use std::cell::RefCell;

/// The browser has to lay out all sheets at once, so these limits are lower than those of the command line.
pub const COUNT_MAX: u32 = 50;
pub const STUDENTS_MAX: u32 = 40;

/// What the messages about a class list call it, in place of a file's name.
const LIST: &str = "Class list";

/// Spells out the line numbers in such a message.
fn located(message: String) -> String {
    let Some(rest) = message.strip_prefix(&format!("{LIST}: ")) else {
        return message.replace(&format!("{LIST}:"), "line ").replacen("line", "Line", 1);
    };
    format!("{LIST}: {rest}")
}

pub struct Choices {
    pub topics: Vec<&'static Family>,
    /// The number of problems on each sheet, or `None` if it follows the number of topics.
    count: Option<u32>,
    /// The number of different sheets.
    pub students: u32,
    pub seed: u64,
    /// True if the teacher has asked for a problem for each group, which a long seed gives anyway. The sheets of any other seed
    /// depend on this, so it goes wherever the seed goes.
    pub each_group: bool,
    /// True if the teacher has given the seed and has not printed with it yet, so that choosing the topics keeps it.
    pub is_seed_given: bool,
    /// The names from a class list, which take the place of the number of sheets.
    pub names: Vec<String>,
}

impl Choices {
    /// Reads an address, or the parameters of an earlier quiz. Also returns a sentence for each mistake in it.
    pub fn open(query: &Query, seed: u64) -> (Choices, Vec<String>) {
        let mut choices = Choices {
            topics: worksheet::usual_topics(),
            count: None,
            students: 1,
            seed,
            each_group: false,
            is_seed_given: false,
            names: Vec::new(),
        };
        let problems = query.parameters().iter().filter_map(|it| {
            choices.set(it.name(), &it.value().unwrap_or_else(|| it.raw().to_string())).err()
        });
        let problems = problems.collect();
        (choices, problems)
    }

    /// Sets a choice by its name in the address. After an error, the choice is as it was.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        let number = |what: &str, least: u64, most: u64| {
            let number = value.trim().parse().ok().filter(|it| (least..=most).contains(it));
            number.ok_or_else(|| {
                tr!(
                    "{what}: \"{value}\" was ignored, because it is not a whole number from {least} to {most}.",
                    what,
                    value = quotable(value),
                    least,
                    most
                )
            })
        };
        match name {
            "topics" => {
                let topics = worksheet::topics(&Vec::from_iter(value.split(',')));
                self.topics =
                    topics.map_err(|why| tr!("Showing the default topics: {why}", why))?;
            }
            "count" => {
                self.count = Some(number(tr!("Problems per sheet"), 1, COUNT_MAX.into())? as u32)
            }
            "students" => {
                self.students = number(tr!("Different sheets"), 1, STUDENTS_MAX.into())? as u32
            }
            "each-group" => self.each_group = !matches!(value, "off" | "0" | "false"),
            "seed" => {
                self.seed = number(tr!("Seed"), 0, *LONG_SEEDS.end())?;
                self.is_seed_given = true;
            }
            _ => {
                return Err(tr!(
                    "\"{name}\" was ignored, because a worksheet has only topics, count, students, seed and each-group.",
                    name = quotable(name)
                ));
            }
        }
        Ok(())
    }

    /// Adds or removes the family or the group with this id.
    pub(crate) fn toggle(&mut self, id: &str, is_on: bool) {
        let is_kept = |it: &&Family| match it.id == id || it.group.id() == id {
            true => is_on,
            false => self.has(it),
        };
        self.topics = families().filter(is_kept).collect();
    }

    pub fn has(&self, family: &Family) -> bool {
        self.topics.iter().any(|it| it.id == family.id)
    }

    pub(crate) fn has_all(&self, group: Group) -> bool {
        group.families().iter().all(|it| self.has(it))
    }

    pub fn count(&self) -> usize {
        self.count.map_or(worksheet::usual_count(&self.topics), |it| it as usize)
    }

    /// Reads a pasted class list, and returns the warnings about it.
    pub(crate) fn set_names(&mut self, text: &str) -> Result<Vec<String>, String> {
        let warnings = RefCell::new(Vec::new());
        let warn = |warning: String| {
            warnings.borrow_mut().push(located(warning).replacen("warning: ", "", 1))
        };
        self.names.clear();
        if text.trim().is_empty() {
            return Ok(Vec::new());
        }

        let listed = class_list::names(LIST, text, &[], &warn);
        self.names = listed.and_then(|it| class_list::checked(it, &warn)).map_err(located)?;
        Ok(warnings.into_inner())
    }

    pub fn sheets(&self) -> usize {
        if self.names.is_empty() { self.students as usize } else { self.names.len() }
    }

    /// Why these choices cannot be printed, if they cannot.
    pub fn problem(&self) -> Option<String> {
        let most = (COUNT_MAX * STUDENTS_MAX) as usize / self.count();
        if self.topics.is_empty() {
            Some(tr!("Choose at least one topic.").to_string())
        } else if self.sheets() > most {
            Some(tr!(
                "This page prints up to {most} sheets of this length. Paste the class in parts, or use the command line.",
                most
            ))
        } else {
            None
        }
    }

    fn chosen(&self) -> Vec<&'static Family> {
        worksheet::choose(&self.topics, self.count(), self.seed, self.each_group)
    }

    pub fn missing_groups(&self) -> Option<String> {
        worksheet::missing_groups(&self.topics, &self.chosen())
    }

    /// The sheet at this index. Like the command line's, it is in English.
    pub fn sheet(&self, index: usize) -> Result<StudentSheet, String> {
        let numbered = (self.students > 1).then(|| worksheet::numbered_student(index + 1));
        let student = self.names.get(index).cloned().or(numbered);
        let sheet = in_english(|| StudentSheet::of(&self.chosen(), self.seed, student.as_deref()))?;
        Ok(StudentSheet { each_group: self.each_group, ..sheet })
    }

    /// The choices that differ from the defaults, without the seed. A whole group goes by its own id.
    fn options(&self) -> Vec<(&'static str, String)> {
        let id = |it: &&Family| if self.has_all(it.group) { it.group.id() } else { it.id };
        let mut ids: Vec<&str> = self.topics.iter().map(id).collect();
        ids.dedup();
        let is_usual =
            self.topics.iter().map(|it| it.id).eq(worksheet::usual_topics().iter().map(|it| it.id));
        let options = [
            ("topics", (!is_usual).then(|| ids.join(","))),
            ("count", self.count.map(|it| it.to_string())),
            (
                "students",
                (self.students > 1 && self.names.is_empty()).then(|| self.students.to_string()),
            ),
        ];
        options.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
    }

    /// The page's address. Browsers print it on every page, so it must not contain the seed, which leads to the answers.
    pub fn address(&self) -> String {
        let mut query = Query::default();
        self.options().iter().for_each(|(name, value)| query.push(name, value));
        query.address(&format!("#/teach/{WORKSHEETS}"))
    }

    /// Everything that determines the sheets, besides the names.
    pub fn parameters(&self) -> Query {
        let mut query = Query::split(&self.address()).1;
        query.push("seed", &self.seed.to_string());
        if self.each_group {
            query.push("each-group", "on");
        }
        query
    }

    /// The topics and the count. A change to either makes another quiz.
    pub fn subject(&self) -> (Vec<&'static str>, usize) {
        (self.topics.iter().map(|it| it.id).collect(), self.count())
    }

    /// The command line that prints the same sheets.
    pub fn command(&self) -> String {
        let option = |(name, value): (&str, String)| match name {
            "topics" => format!(" {}", value.replace(',', " ")),
            _ => format!(" --{name} {value}"),
        };
        let options: String = self.options().into_iter().map(option).collect();
        let names = if self.names.is_empty() { "" } else { " --names class.txt" };
        let each_group = if self.each_group { " --each-group" } else { "" };
        format!("quorarium practice{options}{names}{each_group} --seed {}", self.seed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn open(query: &str) -> (Choices, Vec<String>) {
        Choices::open(&Query::parse(query), 77)
    }

    #[test]
    fn the_address_restores_every_choice_but_the_seed() {
        let (mut choices, _) = open("count=6&students=3&seed=48151");
        for (id, is_on) in [("raft", false), ("foundations", false), ("raft-commit", true)] {
            choices.toggle(id, is_on);
        }
        let command = "quorarium practice paxos raft-commit zab --count 6 --students 3 --seed";
        assert_eq!(choices.command(), format!("{command} 48151"));
        let (again, problems) = Choices::open(&Query::split(&choices.address()).1, 77);
        assert_eq!((again.command(), problems), (format!("{command} 77"), Vec::new()));
        assert_eq!(open("").0.address(), "#/teach/worksheets");
    }

    #[test]
    fn the_parameters_reopen_a_quiz_and_only_its_topics_and_count_are_its_subject() {
        let (quiz, _) = open("topics=raft&count=6&students=3&seed=48151&each-group=on");
        assert_eq!(Choices::open(&quiz.parameters(), 0).0.command(), quiz.command());

        assert_eq!(open("topics=raft&count=6").0.subject(), quiz.subject());
        for other in ["topics=raft&count=5", "topics=paxos&count=6"] {
            assert_ne!(open(other).0.subject(), quiz.subject(), "{other}");
        }
    }

    #[test]
    fn a_mistake_in_the_address_is_named_and_changes_nothing() {
        for (query, words) in [
            ("count=0", "from 1 to 50"),
            ("count=2.5", "\"2.5\""),
            ("students=41", "from 1 to 40"),
            ("seed=-1", "from 0 to 999999999999999"),
            ("topics=raft,rafft", "rafft"),
            ("color=red", "\"color\""),
        ] {
            let (choices, problems) = open(query);
            assert!(problems.concat().contains(words), "{query}: {problems:?}");
            assert_eq!(choices.command(), "quorarium practice --seed 77", "{query}");
        }
    }

    #[test]
    fn transactions_are_on_a_sheet_only_if_they_are_chosen() {
        let (mut choices, _) = open("");
        assert!(!choices.has_all(Group::Transactions));
        choices.toggle("commit-recovery", true);
        let command = "quorarium practice foundations paxos raft zab transactions --seed 77";
        assert_eq!(choices.command(), command);
    }

    #[test]
    fn a_pasted_gradebook_names_the_sheets_and_stays_out_of_the_address() {
        let (mut choices, _) = open("count=1");
        assert_eq!(
            choices.set_names("ID\tFirst name\tLast name\n1\tAda\tLovelace\n2\tLi\tWei\n"),
            Ok(Vec::new())
        );
        assert_eq!((choices.sheets(), choices.problem()), (2, None));
        assert_eq!(choices.sheet(1).unwrap().student.as_deref(), Some("Li Wei"));
        assert_eq!(choices.address(), "#/teach/worksheets?count=1");

        let error = choices.set_names("Ada\nLi\nada").unwrap_err();
        assert!(error.starts_with("Line 3: \"ada\" is listed twice (first at line 1)"), "{error}");
        assert!(choices.set_names("#001,#ada\n").unwrap_err().contains("no names found"));
        assert_eq!((choices.set_names(" \n"), choices.sheets()), (Ok(Vec::new()), 1));
    }

    #[test]
    fn a_seed_keeps_its_topics_unless_each_group_is_asked_for() {
        let missing = |rest: &str| {
            Choices::open(&Query::parse(&format!("topics=raft,paxos,zab&{rest}")), 1)
                .0
                .missing_groups()
        };
        assert_eq!(missing("count=4&seed=48151").as_deref(), Some("Raft"));
        for seed in 0..50 {
            assert_eq!(missing(&format!("count=3&seed={seed}&each-group=on")), None);
        }
    }

    #[test]
    fn only_a_class_gets_names_on_its_sheets() {
        let student = |query, index| open(query).0.sheet(index).unwrap().student;
        assert_eq!(student("count=1", 0), None);
        assert_eq!(student("count=1&students=2", 1).as_deref(), Some("Student 2"));
    }
}
