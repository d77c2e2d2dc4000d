//! Checks the texts of a run's steps, and collects what is wrong with them.

use super::oracle::{Oracle, Question, Verdict};
use super::texts::{self, Text, WORDING, has_words};
use super::{ORACLES, simulator};
use quorarium_engine::protocol::assertion::{Assertion, Mood};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::event::{Event, EventKind};
use quorarium_engine::sim::world::World;
use std::collections::BTreeMap;

/// The verbs whose claims must stay true.
const PERMANENT: [&str; 3] = ["committed", "chosen", "final"];

/// The verbs that promise safety, and so may be used only while the run has its guarantees.
const PROMISES: [&str; 2] = ["final", "permanent"];

/// The least number of steps between two checks of the permanent claims.
const RECHECK_EVERY: u64 = 16;

/// The faults of many runs, each kind with its first example.
#[derive(Default)]
pub struct Findings {
    faults: BTreeMap<String, String>,
    /// The number of claims that were checked.
    pub checked: usize,
}

impl Findings {
    pub fn faults(&self) -> Vec<String> {
        self.faults.iter().map(|(fault, example)| format!("{fault}\n    {example}")).collect()
    }

    pub fn assert_none_false(&self) {
        assert!(self.faults.is_empty(), "\n{}\n", self.faults().join("\n"));
    }

    pub fn assert_all_true(&self) {
        self.assert_none_false();
        assert!(self.checked > 0, "no claim was checked");
    }
}

/// What must stay true, with the text that said so.
type Promise = (Text, Box<dyn Fn(&World) -> bool>);

/// Follows one run.
pub struct Checker<'f> {
    findings: &'f mut Findings,
    run: String,
    has_lost_guarantees: bool,
    promises: BTreeMap<String, Promise>,
    /// The step at which the promises are checked again.
    next_check: u64,
}

impl<'f> Checker<'f> {
    pub fn new(findings: &'f mut Findings, run: &str) -> Self {
        Checker {
            findings,
            run: run.to_string(),
            has_lost_guarantees: false,
            promises: BTreeMap::new(),
            next_check: RECHECK_EVERY,
        }
    }

    /// Takes note of an event, which may end the run's guarantees. A check that starts in the middle of a run needs the earlier ones.
    pub fn note(&mut self, kind: EventKind) {
        self.has_lost_guarantees |= kind.is_on_disk() && kind != EventKind::Backup;
    }

    /// Checks everything that is said at a step.
    pub fn step(&mut self, before: &World, world: &World, event: &Event) {
        self.texts(before, world, event, &texts::of_step(world, event));
        for remark in [&event.remark, &event.closing_remark] {
            if let Some(fault) = simulator::fault_of_remark(remark, before, event) {
                self.report(fault.to_string(), remark, event.step);
            }
        }
        self.check_tally(world);

        // Each promise reads whole logs, so a run with many of them checks less often.
        if event.step >= self.next_check {
            self.check_promises(world);
            let cost = (self.promises.len() as u64).pow(2) / RECHECK_EVERY;
            self.next_check = event.step + cost.max(RECHECK_EVERY);
        }
    }

    /// Checks these texts as if they were said at a step.
    pub fn texts(&mut self, before: &World, world: &World, event: &Event, texts: &[Text]) {
        self.note(event.kind);
        self.has_lost_guarantees |= !world.is_sound();

        for text in texts {
            let oracles = oracles(world, text);
            let own = oracles.iter().flat_map(|it| it.wording);
            for (words, verb) in WORDING.iter().chain(own) {
                if has_words(&text.words, words) && text.asserts.iter().all(|it| it.verb != *verb) {
                    let fault =
                        format!("{}: says \"{words}\" without a claim `{verb}`", text.source);
                    self.report(fault, &text.words, event.step);
                }
            }
            if text.words.contains('{')
                && !text.facts.iter().any(|it| it.1.to_string().contains('{'))
            {
                self.report(format!("{}: lacks a fact", text.source), &text.words, event.step);
            }

            let is_made = |it: &&Assertion| {
                it.mood != Mood::Mentions && !(text.is_unsent && it.verb == "sent")
            };
            for assertion in text.asserts.iter().filter(is_made) {
                let question = Question {
                    verb: assertion.verb,
                    arguments: assertion.arguments.iter().map(|it| text.argument(it)).collect(),
                    world,
                    before,
                    event,
                    subject: world.cluster().node(&text.argument("me").to_string()),
                    has_guarantees: !self.has_lost_guarantees,
                };
                // A sentence whose fact has no value is left out, and so is its claim.
                if !question.arguments.iter().any(is_absent) {
                    self.check(text, assertion, &question, &oracles);
                }
            }
        }
    }

    fn check(
        &mut self,
        text: &Text,
        assertion: &Assertion,
        question: &Question,
        oracles: &[&Oracle],
    ) {
        self.findings.checked += 1;
        let Assertion { mood, verb, arguments, .. } = *assertion;
        let is_affirmed = mood == Mood::Is;

        let fault = match oracles.iter().find_map(|it| (it.decide)(question)) {
            None => "has no oracle",
            Some(Verdict::False) if is_affirmed => "is false",
            Some(Verdict::False | Verdict::Unknown) => return,
            Some(_) if !is_affirmed => "is false",
            Some(_) if PROMISES.contains(&verb) && !question.has_guarantees => "promises too much",
            Some(Verdict::True) if PERMANENT.contains(&verb) && question.has_guarantees => {
                "needs a permanent verdict"
            }
            Some(Verdict::True) => return,
            Some(Verdict::Permanent(holds)) => {
                let key = format!("{verb}{:?}", question.arguments);
                self.promises.entry(key).or_insert_with(|| (text.clone(), holds));
                return;
            }
        };
        let claim = format!("{mood:?} {verb}({})", arguments.join(", "));
        self.report(format!("{}: {claim} {fault}", text.source), &text.words, question.event.step);
    }

    /// A key moment's count has reached its threshold if the moment says that something is decided.
    fn check_tally(&mut self, world: &World) {
        let Some(moment) = world.key_moment().filter(|it| it.step == world.steps()) else { return };
        let is_decision = |it: &Assertion| {
            it.mood == Mood::Is && ["elected", "prepared", "chosen", "committed"].contains(&it.verb)
        };
        if let Some(count) = moment.count.as_ref().filter(|it| it.known.len() < it.needed())
            && moment.headline.asserts.iter().any(is_decision)
        {
            let fault =
                format!("{}: the tally has not reached its threshold", moment.headline.says);
            self.report(fault, &format!("{count:?}"), world.steps());
        }
    }

    /// Checks that what was called permanent is still true.
    pub fn check_promises(&mut self, world: &World) {
        if self.has_lost_guarantees {
            return;
        }
        let broken = Vec::from_iter(self.promises.extract_if(.., |_, (_, holds)| !holds(world)));
        for (_, (text, _)) in broken {
            self.report(format!("{}: did not stay true", text.source), &text.words, world.steps());
        }
    }

    fn report(&mut self, fault: String, words: &str, step: u64) {
        let example = || format!("{}, step {step}: {words}", self.run);
        self.findings.faults.entry(fault).or_insert_with(example);
    }
}

fn is_absent(value: &Value) -> bool {
    matches!(value, Value::None) || matches!(value, Value::List(items) if items.is_empty())
}

/// The oracles of a world's protocol. That of a text's own rule comes first.
fn oracles(world: &World, text: &Text) -> Vec<&'static Oracle> {
    let name = world.protocol().profile().name;
    let applies = |it: &&Oracle| it.protocols.is_empty() || it.protocols.contains(&name);
    let prefix = text.rule.split('.').next();

    let mut all = Vec::from_iter(ORACLES.iter().copied().filter(applies));
    all.sort_by_key(|it| it.protocols.first().copied() != prefix);
    all
}
