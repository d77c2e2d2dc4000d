//! A fleet with the statements that were carried out on it: all that the page, lessons and the command line hold of one.
//!
//! Statements are carried out a few events at a time, so that a page goes on drawing. There are no checkpoints: the past is
//! drawn from the fleet's history, and to act there, the scenario up to that instant is run again.

mod facts;
mod lab;
mod perform;
pub mod presets;
mod setup;
pub mod swarm;

pub use lab::open_range;

use super::advance::values;
use super::budget::too_many_events;
use super::setup::after_setup;
use crate::fleet::descriptor::RangeId;
use crate::fleet::record::run_lines;
use crate::fleet::{Fleet, SECOND};
use crate::protocol::digest::Digest;
use crate::protocol::time::Micros;
use crate::scenario::condition::Condition;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::parse::parse;
use crate::scenario::phrase::CheckVerb;
use crate::scenario::statement::{Place, Scenario, Statement};
use crate::scenario::vocabulary::check_scenario;
use std::collections::VecDeque;

/// The most events of a statement that is carried out in one go.
const MOVE_MAX: u64 = 20_000_000;

/// The most events of a whole scenario, unless the user allows more.
const SCENARIO_MAX: u64 = 100_000_000;

const FULL: &str = "the simulation reached its memory limit: start again with fewer ranges, less load or longer timeouts";

/// A place in a run.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Point {
    time: Micros,
    events: u64,
    /// True if events of this very instant are still to come.
    is_within_instant: bool,
}

impl Point {
    fn of(fleet: &Fleet) -> Point {
        Point {
            time: fleet.now(),
            events: fleet.counts().events,
            is_within_instant: fleet.next_due() == Some(fleet.now()),
        }
    }

    /// The line that leads here from an earlier place.
    fn after(self, before: Point) -> String {
        match (self.time - before.time, self.events - before.events) {
            (Micros::ZERO, 0) => String::new(),
            (_, events) if self.is_within_instant => format!("step {events}\n"),
            (length, _) => run_lines(length),
        }
    }
}

/// What a statement that lets time pass is waiting for.
enum Wait {
    Events(u32),
    Time(Micros),
    Condition(Condition, Micros),
}

/// A fleet, and how it came to be as it is.
pub struct FleetSession {
    fleet: Fleet,
    set_up: String,
    /// The statements that did something, each with its place.
    moves: Vec<(Point, Statement)>,
    /// Those that are still to be carried out, each with its line.
    script: VecDeque<(u32, Statement)>,
    /// The line of the present one, and what it waits for.
    line: u32,
    wait: Option<Wait>,
    watchers: Vec<(CheckVerb, Condition)>,
    goals: Vec<(Condition, bool)>,
}

impl FleetSession {
    /// Opens a session from the set-up lines of a scenario.
    pub fn open(scenario: &Scenario, watched: Option<RangeId>) -> Result<FleetSession, Diagnostic> {
        let (fleet, set_up) = setup::read(scenario, watched)?;
        Ok(FleetSession {
            fleet,
            set_up,
            moves: Vec::new(),
            script: VecDeque::new(),
            line: 0,
            wait: None,
            watchers: Vec::new(),
            goals: Vec::new(),
        })
    }

    /// Opens a text, whose moves wait for [`FleetSession::proceed`].
    pub fn load(text: &str, watched: Option<RangeId>) -> Result<FleetSession, Diagnostic> {
        let scenario = parse(text).map_err(|mut errors| errors.remove(0))?;
        let script = after_setup(&scenario).map(|(line, it)| (line, it.clone())).collect();
        let session = FleetSession { script, ..FleetSession::open(&scenario, watched)? };
        check_scenario(&scenario, &session.fleet).into_iter().next().map_or(Ok(session), Err)
    }

    /// The session at the end of a text. An invariant that breaks is an error, unless some rule was off.
    pub fn run(text: &str, watched: Option<RangeId>) -> Result<FleetSession, Diagnostic> {
        FleetSession::run_within(text, watched, None)
    }

    /// The same, with the user's own limit to the events, both of the whole scenario and of one statement.
    pub fn run_within(
        text: &str,
        watched: Option<RangeId>,
        max_events: Option<u64>,
    ) -> Result<FleetSession, Diagnostic> {
        let (per_statement, total) =
            max_events.map_or((MOVE_MAX, SCENARIO_MAX), |most| (u64::MAX, most));
        let mut session = FleetSession::load(text, watched)?;
        let mut may_break = false;
        for (line, statement) in std::mem::take(&mut session.script) {
            may_break |= !session.fleet.options().rules_off.is_empty();
            let left = total.saturating_sub(session.fleet.counts().events);
            // A statement takes one more turn than it has events, in which it notices that it is done.
            let outcome =
                session.perform_within(&statement, per_statement.min(left.saturating_add(1)));
            if session.fleet.counts().events > total {
                return Err(too_many_events(session.fleet.now(), total).on_line(line));
            }
            outcome.map_err(|error| error.on_line(line))?;
            if let Some(breach) = session.fleet.breaches().first().filter(|_| !may_break) {
                return Err(Diagnostic::unmet(format!(
                    "{} was violated. {}",
                    breach.invariant, breach.because
                ))
                .on_line(line));
            }
        }
        Ok(session)
    }

    /// The fleet.
    pub fn fleet(&self) -> &Fleet {
        &self.fleet
    }

    /// Adds a statement to those that wait.
    pub fn enqueue(&mut self, statement: Statement) {
        self.script.push_back((0, statement));
    }

    /// True while statements wait, or one is half done.
    pub fn is_busy(&self) -> bool {
        self.wait.is_some() || !self.script.is_empty()
    }

    /// Drops them; what has happened stays.
    pub fn stop(&mut self) {
        self.script.clear();
        self.wait = None;
    }

    /// Carries out one statement to its end.
    pub fn perform(&mut self, statement: &Statement) -> Result<(), Diagnostic> {
        self.perform_within(statement, MOVE_MAX)
    }

    /// The same, unless it takes more than so many events.
    pub fn perform_within(&mut self, statement: &Statement, events: u64) -> Result<(), Diagnostic> {
        self.stop();
        self.enqueue(statement.clone());
        self.proceed(events)?;
        if !self.is_busy() {
            return Ok(());
        }
        self.stop();
        Err(Diagnostic::impossible(format!(
            "stopped at {} after {events} events: use a shorter duration, or let ranges quiesce",
            self.fleet.now()
        )))
    }

    /// Goes on with the present statement, or the next, for at most so many events. One that fails drops those behind it.
    pub fn proceed(&mut self, events: u64) -> Result<(), Diagnostic> {
        let outcome = self.work(events).map_err(|error| error.on_line(self.line));
        if outcome.is_err() {
            self.stop();
        }
        outcome
    }

    fn work(&mut self, events: u64) -> Result<(), Diagnostic> {
        if self.wait.is_none()
            && let Some((line, statement)) = self.script.pop_front()
        {
            self.line = line;
            self.begin(statement)?;
        }
        for _ in 0..events {
            let Some(wait) = self.wait.take() else { break };
            self.wait = self.advance(wait)?;
            self.watch()?;
        }
        Ok(())
    }

    fn begin(&mut self, statement: Statement) -> Result<(), Diagnostic> {
        if statement.place() == Place::Move {
            self.fleet.forget_cited();
        }
        let here = Point::of(&self.fleet);
        match statement {
            Statement::Step(count) => self.wait = Some(Wait::Events(count)),
            Statement::Run(length) => self.wait = Some(Wait::Time(here.time + length)),
            Statement::RunUntil { condition, within } => {
                self.wait = Some(Wait::Condition(
                    condition,
                    here.time + within.unwrap_or(Micros(10 * SECOND.0)),
                ))
            }
            Statement::Check(CheckVerb::Expect, condition) => {
                self.require(&condition, true, "expected")?
            }
            Statement::Check(verb, condition) => self.watchers.push((verb, condition)),
            statement => {
                perform::act(&mut self.fleet, &statement)?;
                self.moves.push((here, statement));
            }
        }
        self.watch()
    }

    /// Runs one event, unless the wait is over; what is left of it.
    fn advance(&mut self, wait: Wait) -> Result<Option<Wait>, Diagnostic> {
        match &wait {
            _ if self.fleet.is_full() => Err(Diagnostic::impossible(FULL)),
            Wait::Events(_) if self.fleet.next_due().is_none() => {
                Err(Diagnostic::impossible("there are no more events to run"))
            }
            Wait::Events(left) => {
                Ok((self.fleet.advance() && *left > 1).then(|| Wait::Events(left - 1)))
            }
            Wait::Condition(condition, _)
                if condition.holds(&self.fleet).map_err(Diagnostic::invalid)? =>
            {
                Ok(None)
            }
            Wait::Time(end) | Wait::Condition(_, end)
                if self.fleet.next_due().is_some_and(|due| due <= *end) =>
            {
                Ok(self.fleet.advance().then_some(wait))
            }
            Wait::Time(end) => {
                self.fleet.wait_until(*end);
                Ok(None)
            }
            Wait::Condition(condition, end) => {
                self.fleet.wait_until(*end);
                self.require(condition, true, &format!("timed out at {end} waiting for"))
                    .map(|()| None)
            }
        }
    }

    fn watch(&mut self) -> Result<(), Diagnostic> {
        self.check_goals();
        let outcome = self.watchers.iter().try_for_each(|(verb, condition)| {
            self.require(condition, *verb == CheckVerb::Always, verb.word())
        });
        if outcome.is_err() {
            self.watchers.clear();
        }
        outcome
    }

    fn require(&self, condition: &Condition, truth: bool, lead: &str) -> Result<(), Diagnostic> {
        match condition.holds(&self.fleet).map_err(Diagnostic::invalid)? == truth {
            true => Ok(()),
            false => Err(Diagnostic::unmet(format!(
                "{lead} {condition}{}",
                values(&condition.explain(&self.fleet))
            ))),
        }
    }

    /// Sets the goals, and the session remembers which of them held once. They are checked after every event, so that it makes
    /// no difference where a page stops to draw.
    pub fn set_goals(&mut self, conditions: Vec<Condition>) {
        self.goals = conditions.into_iter().map(|it| (it, false)).collect();
        self.fleet.forget_cited();
        self.check_goals();
    }

    /// For each goal, true if it has held since it was set.
    pub fn goals_reached(&self) -> Vec<bool> {
        self.goals.iter().map(|(_, held)| *held).collect()
    }

    fn check_goals(&mut self) {
        for (condition, held) in &mut self.goals {
            *held = *held || condition.holds(&self.fleet) == Ok(true);
        }
    }

    /// The statements that did something up to an instant, each with its time.
    pub fn moves_until(
        &self,
        instant: Micros,
    ) -> impl DoubleEndedIterator<Item = (Micros, &Statement)> {
        self.moves.iter().map(|(at, it)| (at.time, it)).filter(move |(at, _)| *at <= instant)
    }

    /// The lines that set the fleet up.
    pub fn set_up(&self) -> &str {
        &self.set_up
    }

    /// The run up to an instant, as a scenario that leads to the same state.
    pub fn to_scenario(&self, instant: Micros) -> String {
        self.scenario_within(instant, usize::MAX)
    }

    /// The same with at most so many of its statements.
    pub fn scenario_within(&self, instant: Micros, moves: usize) -> String {
        self.scenario_of(&self.moves[..moves.min(self.moves.len())], instant)
    }

    /// The whole run, with one further line at an instant, after so many statements; none if it has not come so far.
    pub fn with_line(&self, line: &Statement, instant: Micros, moves: usize) -> Option<String> {
        let mut text = format!("{}{line}\n", self.scenario_within(instant, moves));
        let mut last = None;
        let later = self.moves.get(moves..)?.iter().map(|(at, it)| (*at, format!("{it}\n")));
        for (at, statement) in later.chain([(Point::of(&self.fleet), String::new())]) {
            text += &match last.replace(at) {
                Some(last) => at.after(last),
                None if at.time == instant => String::new(),
                None => run_lines(Micros(at.time.0.checked_sub(instant.0)?)),
            };
            text += &statement;
        }
        Some(text)
    }

    fn scenario_of(&self, moves: &[(Point, Statement)], instant: Micros) -> String {
        // The check ends the set-up, to which an option that was set at the first instant does not belong.
        let is_ambiguous = moves
            .first()
            .is_some_and(|(at, it)| at.time == Micros::ZERO && it.place() == Place::Anywhere);
        let mut text = self.set_up.clone() + if is_ambiguous { "expect safe\n" } else { "" };
        let mut last = Point::default();
        for (at, statement) in moves.iter().take_while(|(at, _)| at.time <= instant) {
            text += &format!("{}{statement}\n", at.after(last));
            last = *at;
        }
        match instant < self.fleet.now() {
            true => text + &run_lines(instant - last.time),
            false => text + &Point::of(&self.fleet).after(last),
        }
    }

    /// A number that two sessions share if they have had the same events, and all their ranges stand alike.
    pub fn fingerprint(&self) -> u64 {
        Digest::of(&(self.fleet.now(), self.fleet.counts(), &self.fleet.history().present))
    }
}
