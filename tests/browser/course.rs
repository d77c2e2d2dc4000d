//! The whole course, from its first part to its last, by keys and with a finger.
//!
//! Questions are answered, and goals are reached by hand as their authors' solutions say: time passes by steps, and things in
//! the picture are pressed. Where a solution changes a setting, heals all links at once, or sends a request to whoever leads or
//! as a second client, the learner presses "Show me" instead.

use std::any::Any;
use std::fs::{self, DirEntry};
use std::path::Path;
use std::rc::Rc;
use std::sync::LazyLock;

use quorarium_core::lesson::Lesson;
use quorarium_core::lesson::collection::{File, assemble};
use quorarium_core::lesson::passage::Kind;
use quorarium_core::lesson::player::{LessonPlayer, Outcome, ShownBlock, perform, statements};
use quorarium_core::lesson::prose::plain;
use quorarium_core::lesson::reading::Reading;
use quorarium_core::playthrough::Run;
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::scene::Scene;
use quorarium_core::session::Session;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use quorarium_core::session::running::simulation::Simulation;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::coverage::{is_full, rotation, sample};
use crate::harness::Browser;
use crate::page::Page;
use crate::site;

/// The most steps that a learner waits for something.
const STEPS_MAX: usize = 400;

/// The most letters that a sheet offers to send, which are erased first.
const OFFERED_MAX: usize = 10;

/// The lessons in which "Show me" is never needed.
const BY_HAND: [&str; 13] = [
    "multi-raft-cockroach",
    "multi-raft-tikv",
    "where-3-ms-go",
    "batch-and-pipeline",
    "how-many-nodes",
    "mp-slots",
    "mp-gaps",
    "mp-two-leaders",
    "zab-discovery",
    "zab-sync",
    "zab-primary-order",
    "zookeeper-recipes",
    "zookeeper-fencing",
];

/// All lessons, in the order of their files. Compiling them takes seconds, so the tests share them.
static COURSE: LazyLock<Vec<Lesson>> = LazyLock::new(|| {
    let folder = site::root().join("lessons");
    let inside = |folder: &Path| fs::read_dir(folder).into_iter().flatten().flatten();
    let files = inside(&folder).chain(inside(&folder).flat_map(|entry| inside(&entry.path())));
    let file = |entry: DirEntry| {
        let text = fs::read_to_string(entry.path()).ok()?;
        Some(File { path: entry.path().to_string_lossy().replace('\\', "/"), text })
    };
    let files: Vec<File> = files.filter_map(file).collect();
    assemble(&files).lessons.into_iter().map(|(_, source)| source.lesson).collect()
});

pub fn course() -> Vec<Rc<Lesson>> {
    COURSE.iter().cloned().map(Rc::new).collect()
}

/// A lesson of ours.
pub fn lesson(id: &str) -> Rc<Lesson> {
    course().into_iter().find(|lesson| lesson.id == id).expect("a lesson of the course")
}

/// An action of the learner that works toward a goal.
struct UserAction {
    /// The key of the thing that is pressed.
    thing: String,
    /// The beginning of the action of a button in its panel.
    button: String,
    /// The text that a sheet wants after that.
    typed: Option<String>,
    /// The same for a session.
    statement: String,
}

impl UserAction {
    /// The action for a line of a solution; none if the picture has nothing to press for it.
    fn of(line: &str, scene: &Scene) -> Option<UserAction> {
        let place = |name: &str| scene.nodes.iter().position(|node| node.name == name);
        let on = |name: &str, button: String| {
            let thing = format!("node-{}", place(name)?);
            Some(UserAction { thing, button, typed: None, statement: line.to_owned() })
        };
        let words: Vec<&str> = line.split(' ').collect();
        match words[..] {
            ["crash" | "restart" | "isolate" | "timeout", name] => on(name, format!("do {line}")),
            ["pause" | "resume" | "recipe", name, ..] => on(name, format!("do {line}")),
            ["set", "fencing", _] => on("c2", format!("do {line}")),
            ["heartbeat", name] => on(name, format!("do timeout {name} heartbeat")),
            ["cut", ends] => {
                let (from, to) = ends.split_once('-')?;
                let thing = format!("link-{}-{}", place(from)?, place(to)?);
                Some(UserAction {
                    thing,
                    button: format!("do {line}"),
                    typed: None,
                    statement: line.to_owned(),
                })
            }
            ["propose", name, value] if !scene.has_transaction() => {
                let action = on(name, format!("ask {}", place(name)?))?;
                Some(UserAction { typed: Some(value.to_owned()), ..action })
            }
            ["request", command, "to", name] | ["request", command, "as", _, "to", name] => {
                let action = on(name, format!("ask {}", place(name)?))?;

                // The form starts with a client that is not waiting.
                let waits = |name: &&str| {
                    scene.clients.iter().any(|it| it.name == *name && it.heard.is_none())
                };
                let client = ["c1", "c2", "c3"].into_iter().find(|it| !waits(it))?;
                let statement = format!("request {command} to {name} as {client}");
                Some(UserAction { typed: Some(command.to_owned()), statement, ..action })
            }
            ["deliver", way, kind] => {
                let (from, to) = way.split_once("->")?;
                let mut fitting = scene.messages.iter().filter(|message| {
                    let ends = (scene.name_of(&message.from), scene.name_of(&message.to));
                    message.kind == kind && ends == (from, to)
                });
                let (number, None) = (fitting.next()?.number, fitting.next()) else { return None };
                let statement = format!("deliver #{number}");
                let (thing, button) = (format!("message-{number}"), format!("do {statement}"));
                Some(UserAction { thing, button, typed: None, statement })
            }
            _ => None,
        }
    }
}

/// Takes the steps that a statement waits for; their number, or none if it does not wait.
fn steps(statement: &Statement, reading: &mut Reading, session: &mut Session) -> Option<usize> {
    let start = session.now();
    let waits = |session: &Session| match statement {
        Statement::RunUntil { condition, .. } => condition.holds(session.facts()) == Ok(false),
        Statement::Run(time) => session.next_due().is_some_and(|due| due <= start + *time),
        _ => false,
    };
    let is_waiting = matches!(statement, Statement::Run(_) | Statement::RunUntil { .. });
    let mut taken = 0;
    // Once no goal is open, the next press would go on with the story.
    while taken < STEPS_MAX && reading.has_open_goal() && waits(session) && session.step() {
        follow(reading, session);
        taken += 1;
    }
    is_waiting.then_some(taken)
}

/// Does what the page does after every action.
fn follow(reading: &mut Reading, session: &mut dyn Simulation) {
    reading.player.update_goals(session);
    reading.catch_up(session);
}

/// The way in which a learner does everything.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Learner {
    Typing,
    Tapping,
}

impl Learner {
    /// Plays a part beside a player that does the same natively: the answers are those that the player computes.
    pub async fn play(self, page: &Page, lesson: &Rc<Lesson>, part: usize) -> WebDriverResult<()> {
        match lesson.has_multi_raft(part) {
            true => self.play_on::<MultiRaftSession>(page, lesson, part).await,
            false => self.play_on::<Session>(page, lesson, part).await,
        }
    }

    async fn play_on<R: Run + Any>(
        self,
        page: &Page,
        lesson: &Rc<Lesson>,
        part: usize,
    ) -> WebDriverResult<()> {
        let (player, mut session) =
            LessonPlayer::enter_on::<R>(lesson.clone(), part).expect("a part");
        let mut reading = Reading::new(player);
        assert!(reading.go_to(0, &mut session).is_none());

        let title = match lesson.recalled_in(part) {
            Some(_) => json!("Review question"),
            None => json!(lesson.parts[part].title),
        };
        // Two questions in a row have the same title, and other clusters.
        let is_there = format!(
            "document.querySelector('#part')?.textContent === {title}
                && document.querySelector('main').dataset.fingerprint === '{:016x}'",
            session.fingerprint()
        );
        page.until(&format!("{title}"), &is_there).await?;
        page.settle().await?;

        // A wrong answer first: it is answered, and nothing is lost by it.
        let mut errs = true;
        loop {
            if reading.has_open_goal() {
                self.reach(page, &lesson.id, &mut reading, &mut session).await?;
            } else if let Some(next) = reading.next() {
                assert!(reading.go_to(next, &mut session).is_none());
                match reading.passage().kind {
                    Kind::Answer(block) => {
                        self.answer(page, &reading.shown().seen()[block], std::mem::take(&mut errs))
                            .await?
                    }
                    _ => self.go_on(page).await?,
                }
            } else {
                return Ok(());
            }

            page.settle().await?;
            let place = format!("passage {} of {}/{}", reading.at(), lesson.id, part + 1);
            let fingerprint = format!("{:016x}", session.fingerprint());
            assert_eq!(page.fingerprint().await?, fingerprint, "another state at {place}");
            if lesson.recalled_in(part).is_none() {
                assert_eq!(
                    page.count(".way [aria-current] .seen").await?,
                    reading.at() + 1,
                    "{place}"
                );
            }
        }
    }

    /// Goes to the next passage. The button first scrolls through text that is out of view.
    async fn go_on(self, page: &Page) -> WebDriverResult<()> {
        if self == Learner::Typing {
            return page.keys(".").await;
        }
        loop {
            let scrolls = page.scrolls_first().await?;
            page.tap(".lead-on", 1).await?;
            if !scrolls {
                return Ok(());
            }
        }
    }

    /// Picks an answer, and compares the feedback with that of the question that the player has answered.
    async fn answer(self, page: &Page, answered: &ShownBlock, errs: bool) -> WebDriverResult<()> {
        let ShownBlock::Question(question) = answered else { unreachable!() };
        let Some(Outcome::Right(right)) = question.outcome else { panic!("no answer") };
        let choices = &question.predict.choices;
        let chosen = (right + usize::from(errs)) % choices.len();

        match self {
            Learner::Typing => page.keys((chosen + 1).to_string()).await?,
            Learner::Tapping => {
                let choice = format!(".ask.open .opt:has([data-do='guide choose {chosen}'])");
                page.tap(&choice, 1).await?;
            }
        }
        page.until("one marked choice", "document.querySelectorAll('.opt.on').length === 1")
            .await?;
        assert_eq!(
            page.count(".passage:last-child .feedback").await?,
            0,
            "choosing reveals nothing"
        );
        self.go_on(page).await?;

        page.sees(".correction", &plain(&choices[right].says)).await?;
        page.sees(".feedback", &plain(&choices[chosen].why)).await?;
        assert_eq!(page.count(".mistake").await?, usize::from(errs));
        Ok(())
    }

    /// Reaches the goals that are shown: by hand, and then by "Show me" what could not be reached so.
    async fn reach(
        self,
        page: &Page,
        lesson: &str,
        reading: &mut Reading,
        session: &mut (impl Simulation + Any),
    ) -> WebDriverResult<()> {
        let open = |reading: &Reading| {
            reading
                .shown()
                .goals()
                .find(|(_, goal)| !goal.is_reached)
                .map(|(block, goal)| (block, goal.task.solution.clone()))
        };
        let (block, solution) = open(reading).expect("a goal");

        let lines = self.press_buttons(page, &reading.player, block, &solution, session).await?;
        follow(reading, session);
        for line in lines {
            // The goals of a Multi-Raft cluster are reached by their buttons alone.
            let Some(session) = (session as &mut dyn Any).downcast_mut::<Session>() else { break };
            if !reading.has_open_goal() || !self.does(page, line, reading, session).await? {
                break;
            }
            follow(reading, session);
        }
        if open(reading).is_none_or(|(still_open, _)| still_open != block) {
            return Ok(());
        }

        assert!(!BY_HAND.contains(&lesson), "{lesson}: not done by hand: {solution}");
        let show = format!(".goals [data-do=\"guide show {block}\"]");
        match self {
            Learner::Typing => {
                page.keys("h").await?;
                page.until("a hint", "document.querySelector('.hint, .goals .astray')").await?;
                page.tab_to(&show).await?;
                page.keys(Key::Enter + "").await?;
            }
            Learner::Tapping => page.tap(&show, 1).await?,
        }
        page.sees("#caption", "Goal").await?;
        reading.player.show_solution(block, session).expect("a solution");
        reading.catch_up(session);
        Ok(())
    }

    /// Presses the buttons of a goal with whose statements its solution begins; the lines that are left.
    async fn press_buttons<'a>(
        self,
        page: &Page,
        player: &LessonPlayer,
        block: usize,
        solution: &'a str,
        session: &mut dyn Simulation,
    ) -> WebDriverResult<Vec<&'a str>> {
        let ShownBlock::Goal(goal) = &player.seen()[block] else { unreachable!() };
        let buttons: Vec<Vec<&str>> = goal
            .task
            .buttons
            .iter()
            .map(|(_, moves)| statements(moves).map(|it| it.1).collect())
            .collect();
        let mut lines: Vec<&str> = statements(solution).map(|it| it.1).collect();
        while let Some(place) = buttons.iter().position(|moves| lines.starts_with(moves)) {
            let button = format!("[data-do=\"guide press {block} {place}\"]");
            match self {
                Learner::Typing => {
                    page.tab_to(&button).await?;
                    page.keys(Key::Enter + "").await?;
                }
                Learner::Tapping => page.tap(&button, 1).await?,
            }
            for line in lines.drain(..buttons[place].len()) {
                perform(session, line).expect("an action");
            }
        }
        Ok(lines)
    }

    /// Does what a line of a solution says, on the page and to the session; false if that is not to be done by hand. Where
    /// a press delivers a message, no panel opens.
    async fn does(
        self,
        page: &Page,
        line: &str,
        reading: &mut Reading,
        session: &mut Session,
    ) -> WebDriverResult<bool> {
        let delivers = reading.player.delivers();
        // A line about several nodes or links is not a single press.
        let Ok(statement) = parse_statement(line) else { return Ok(false) };
        if let Some(count) = steps(&statement, reading, session) {
            match self {
                Learner::Typing => page.keys(".".repeat(count)).await?,
                Learner::Tapping => page.tap("[data-do=step]", count).await?,
            }
            return Ok(true);
        }
        let Some(action) = UserAction::of(line, &session.scene()) else { return Ok(false) };
        let thing = format!(".stage [data-key={}]", action.thing);
        if page.count(&thing).await? == 0 {
            return Ok(false);
        }
        let button = format!(".target [data-do^=\"{}\"]", action.button);
        // A press on a liar's message opens its panel, where the reader can change it first.
        let cluster = session.world().cluster();
        let is_from_liar = (cluster.byzantine().iter())
            .any(|liar| line.starts_with(&format!("deliver {}->", cluster.name(liar))));
        let is_done = delivers && action.thing.starts_with("message-") && !is_from_liar;
        match self {
            Learner::Typing if is_done => {
                page.go_to(&action.thing).await?;
                page.keys(Key::Enter + "").await?;
            }
            Learner::Tapping if is_done => {
                page.tap(&format!("{thing} :is(.body,.bx,.hit,.msg>.disc)"), 1).await?;
            }
            Learner::Typing => {
                page.go_to(&action.thing).await?;
                page.keys(Key::Enter + "").await?;
                let is_in =
                    |selector: &str| format!("document.activeElement.closest('{selector}')");
                page.until("a bubble or the panel", &is_in(".bubble, .panel")).await?;
                if page.is_true(&is_in(".bubble")).await? {
                    page.tab_to(".all-variables").await?;
                    page.keys(Key::Enter + "").await?;
                }
                page.until("the panel", &is_in(".panel")).await?;
                page.reveal_by_keys(&button).await?;
                page.tab_to(&button).await?;
                page.keys(Key::Enter + "").await?;
            }
            Learner::Tapping => {
                page.tap(&format!("{thing} :is(.body,.bx,.hit,.msg>.disc)"), 1).await?;
                page.open_inspector().await?;
                if page.is_under_more(&button, "").await? {
                    page.tap(".target summary", 1).await?;
                }
                page.tap(&button, 1).await?;
            }
        }
        // A stack of messages opens their list.
        let listed = format!(".sheet [data-do=\"{}\"]", action.button);
        if is_done && page.settle().await.and(page.count(&listed).await)? > 0 {
            match self {
                Learner::Typing => {
                    page.tab_to(&listed).await?;
                    page.keys(Key::Enter + "").await?;
                }
                Learner::Tapping => page.tap(&listed, 1).await?,
            }
        }
        if let Some(text) = &action.typed {
            page.until("the sheet", "document.activeElement.closest('.sheet')").await?;

            // A goal offers the values of a proposal in a list, where typing chooses one.
            let list = ".sheet select[name=value]";
            let has_list = page.count(list).await? > 0;
            if has_list {
                page.tab_to(list).await?;
            } else {
                page.until("a field", "document.activeElement.matches('.sheet input')").await?;
                let erase = String::from(Key::Backspace.value()).repeat(OFFERED_MAX);
                page.keys(Key::End + erase.as_str()).await?;
            }
            page.keys(text.as_str()).await?;

            match self {
                Learner::Typing if has_list => {
                    page.tab_to(".sheet [type=submit]").await?;
                    page.keys(Key::Enter + "").await?;
                }
                Learner::Typing => page.keys(Key::Enter + "").await?,
                Learner::Tapping => page.tap(".sheet [type=submit]", 1).await?,
            }
        }
        for over in [".sheet", ".panel"] {
            let close = format!("{over} [data-do=close]");
            match self {
                _ if page.count(&close).await? == 0 => {}
                Learner::Typing => page.keys(Key::Escape + "").await?,
                Learner::Tapping => page.tap(&close, 1).await?,
            }
        }
        session
            .perform(&parse_statement(&action.statement).expect("a statement"))
            .expect("an action");
        Ok(true)
    }

    /// Goes to the next part, or to the next lesson.
    pub async fn next(self, page: &Page) -> WebDriverResult<()> {
        match self {
            Learner::Typing => page.keys("n").await,
            Learner::Tapping => self.go_on(page).await,
        }
    }
}

/// Plays these lessons in order. The learners take turns, one lesson each.
fn learn(lessons: &[Rc<Lesson>], learners: &[Learner]) {
    let Some(browser) = Browser::open() else { return };
    let course = course();
    // The end of a lesson leads to the next one in the course, and the end of the course to the list of lessons.
    let mut reached = None;
    let mut failed: Vec<&str> = Vec::new();
    for (done, (lesson, learner)) in lessons.iter().zip(learners.iter().cycle()).enumerate() {
        let is_done =
            |id: &str| lessons[..done].iter().any(|it| it.id == id) && !failed.contains(&id);
        let has_passed = browser.passes(&lesson.id, async |page| {
            if reached.is_none_or(|at: usize| course[at].id != lesson.id) {
                page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
                page.open(&format!("#/learn/{}", lesson.id)).await?;
            }
            for part in lesson.order(is_done) {
                learner.play(page, lesson, part).await?;
                learner.next(page).await?;
            }
            Ok(())
        });
        reached = course.iter().position(|it| has_passed && it.id == lesson.id).map(|at| at + 1);
        failed.extend((!has_passed).then_some(lesson.id.as_str()));
    }
    assert!(failed.is_empty(), "failed in {failed:?}");

    browser.run(async |page| {
        if reached != Some(course.len()) {
            page.open("#/learn").await?;
        }
        page.until("the list", "document.querySelector('.chapters')").await?;
        let done = page.count(".chapters li.done").await?;
        assert_eq!(done, lessons.len(), "lessons that are done");
        page.assert_no_console_errors().await
    });
}

/// The lessons that the first seed takes. Together they have review questions, a typed request, a reader who is the network, and
/// Multi-Raft. `quorarium check` plays every lesson natively.
const SAMPLE: [&str; 4] = ["why-agree", "quorums", "flp", "multi-raft-tikv"];

#[test]
fn lessons_are_done_by_keys_or_with_a_finger_in_turn() {
    let is_fixed = rotation() == 0 && !is_full();
    let lessons = if is_fixed { SAMPLE.map(lesson).into() } else { sample(SAMPLE.len(), course()) };
    learn(&lessons, &[Learner::Typing, Learner::Tapping]);
}

#[test]
fn the_lessons_on_locks_keys_and_pods_are_done_by_keys_and_with_a_finger() {
    let ids = [
        "etcd-kubernetes",
        "etcd-watches-leases",
        "zookeeper-recipes",
        "zookeeper-fencing",
        "zookeeper-stale-reads",
    ];
    for learner in [Learner::Typing, Learner::Tapping] {
        learn(&ids.map(lesson), &[learner]);
    }
}

#[test]
fn the_lessons_on_membership_are_done_by_keys_or_with_a_finger_in_turn() {
    let ids = [
        "members-all-at-once",
        "members-one-by-one",
        "members-joint",
        "replace-a-member",
        "quorum-loss",
    ];
    learn(&ids.map(lesson), &[Learner::Typing, Learner::Tapping]);
}

#[test]
#[ignore = "takes minutes: cargo xtask test --only course"]
fn the_course_is_done_by_keys_alone() {
    learn(&course(), &[Learner::Typing]);
}

#[test]
#[ignore = "takes minutes: cargo xtask test --only course"]
fn the_course_is_done_with_a_finger_alone() {
    learn(&course(), &[Learner::Tapping]);
}
