//! Which problem to show: the one that an address names, or else the one that the student should try next.

use super::record::{GOAL, Id, Record};
use quorarium_core::link::{Link, Query, quotable};
use quorarium_core::tools::practice::{Family, families, find_family};
use quorarium_engine::translation::tr;

/// New problems have seeds below this number, which keeps their links short enough to type.
const SEEDS: u32 = 100_000;

/// A problem, and how the student came to it.
#[derive(Clone, Copy, Debug)]
pub struct Visit {
    pub family: &'static Family,
    pub seed: u32,
    /// True in a mixed review, where the next problem is from another family.
    pub is_review: bool,
}

/// The state of a problem that the student returns to from the lab.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Return {
    /// The code of the student's answers.
    pub answers: Option<String>,
    /// The part that the lab played.
    pub part: Option<usize>,
}

impl Visit {
    pub fn id(&self) -> Id {
        Id { family: self.family.id.to_string(), seed: self.seed }
    }

    pub fn path(&self) -> String {
        format!("#/practice/{}", self.family.id)
    }

    pub fn query(&self) -> Query {
        let mut query = Query::default();
        query.push("seed", &self.seed.to_string());
        if self.is_review {
            query.push("review", "1");
        }
        query
    }

    pub fn address(&self) -> String {
        self.query().address(&self.path())
    }

    /// The address that shows these answers again, at this part.
    pub(crate) fn address_with(&self, answers: &str, part: usize) -> String {
        let mut query = self.query();
        query.push("answers", answers);
        query.push("part", &(part + 1).to_string());
        query.address(&self.path())
    }
}

/// The missed problems, the oldest first, without those of families that this release does not have.
pub fn missed(record: &Record) -> impl Iterator<Item = Visit> {
    record.missed().filter_map(|id| {
        Some(Visit { family: find_family(&id.family)?, seed: id.seed, is_review: false })
    })
}

/// Chooses problems for a student.
pub struct Planner<'a> {
    pub record: &'a Record,
    /// The time, in minutes since 1970.
    pub minute: u64,
    /// A random number.
    pub random: u32,
}

impl Planner<'_> {
    /// Reads an address. Also returns a sentence for each mistake in it.
    pub fn open(&self, name: &str, mut query: Query) -> (Visit, Return, Vec<String>) {
        let mut problems = Vec::new();
        let is_review = query.take_value("review", |it| (it == "1").then_some(())).is_some();
        let answers = query.take_value("answers", |it| Some(it.to_string()));
        let part = query.take_value("part", |it| it.parse::<usize>().ok()?.checked_sub(1));
        let seed = query.take(&|parameter| parameter.name() == "seed");
        let seed = seed.parameters().first().map(|it| it.value().unwrap_or(it.raw().to_string()));
        let visit = match (find_family(name), seed) {
            (Some(family), Some(seed)) if let Ok(seed) = seed.parse() => {
                let problems = Link::parse(&query.to_string()).1;
                return (Visit { family, seed, is_review }, Return { answers, part }, problems);
            }
            (Some(family), seed) => {
                problems.extend(seed.map(|seed| tr!(
                    "The seed \"{seed}\" is not a whole number from 0 to {most}. Showing a new problem instead.",
                    seed = quotable(&seed),
                    most = u32::MAX
                )));
                self.fresh(family)
            }
            (None, seed) => {
                if !name.is_empty() {
                    problems.push(tr!(
                        "There is no practice topic named \"{name}\". Showing another topic instead.",
                        name = quotable(name)
                    ));
                } else if seed.is_some() {
                    problems.push(
                        tr!("This link has a seed but no topic. Showing a new problem instead.")
                            .to_string(),
                    );
                }
                if is_review { self.review(None) } else { self.start() }
            }
        };
        problems.extend(Link::parse(&query.to_string()).1);
        (Visit { is_review, ..visit }, Return::default(), problems)
    }

    /// A problem of this family that the record does not mention, and that needs only what the family's lesson teaches.
    pub fn fresh(&self, family: &'static Family) -> Visit {
        let mut visit = Visit { family, seed: self.random % SEEDS, is_review: false };
        while self.record.knows(&visit.id()) || family.is_advanced(visit.seed) {
            visit.seed += 1;
        }
        visit
    }

    /// The oldest missed problem that is ready to be asked again.
    pub fn due(&self) -> Option<Visit> {
        missed(self.record).find(|visit| self.record.counts(&visit.id(), self.minute))
    }

    /// The first problem of a session: a missed one, or else a new one from the first topic that is not complete.
    fn start(&self) -> Visit {
        let fresh = || self.incomplete().next().map(|family| self.fresh(family));
        self.due().or_else(fresh).unwrap_or_else(|| self.review(None))
    }

    fn incomplete(&self) -> impl Iterator<Item = &'static Family> {
        families().filter(|family| self.record.solved(family.id) < GOAL)
    }

    /// The next topic after this one that is not complete.
    pub(crate) fn next_topic(&self, after: &Family) -> Option<&'static Family> {
        let later = families().skip_while(|it| it.id != after.id).skip(1);
        later.chain(families()).find(|it| self.record.solved(it.id) < GOAL)
    }

    /// The next problem of a mixed review: a missed one, or else a new one from another family. Topics that are not
    /// complete come up three times as often as the others.
    pub fn review(&self, after: Option<&Family>) -> Visit {
        let mut pool: Vec<_> =
            families().chain(self.incomplete()).chain(self.incomplete()).collect();
        if families().count() > 1 {
            pool.retain(|family| after.is_none_or(|after| after.id != family.id));
        }
        let fresh = || self.fresh(pool[(self.random / SEEDS) as usize % pool.len()]);
        Visit { is_review: true, ..self.due().unwrap_or_else(fresh) }
    }
}
