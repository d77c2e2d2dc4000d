//! The captions during playback. Only key events get one, and each stays long enough to read.

use super::run::LabRun;
use quorarium_core::language::{fill_in, lookup, tr};
use quorarium_core::protocol::command::in_sentence;
use quorarium_core::protocol::fact::fill;
use quorarium_core::protocol::inspect::{Glyph, NodeView};
use quorarium_core::render::node::shortened;
use quorarium_core::session::scene::Scene;
use quorarium_core::sim::event::EventKind;
use quorarium_core::sim::trace::TraceLine;
use std::rc::Rc;

/// The shortest time that a caption stays, and the time for each of its words, in real milliseconds.
const READING_MS: (f64, f64) = (2_000.0, 300.0);

/// How long a caption that has been read stays if no other follows, in real milliseconds.
const LINGER_MS: f64 = 3_000.0;

/// The maximum number of words in a caption.
const WORDS: usize = 12;

/// The maximum number of letters of a command in a caption.
const COMMAND: usize = 24;

struct Caption {
    text: String,
    /// True if the reader must not miss it, so that playback waits until it is shown.
    is_urgent: bool,
}

#[derive(Default)]
pub(crate) struct Captions {
    /// The last scene whose events have been considered.
    seen: Option<Rc<Scene>>,
    shown: String,
    /// The timestamp at which the caption on the screen has been read.
    read_at: f64,
    /// The next caption. A newer one replaces it, unless it is urgent.
    waiting: Option<Caption>,
}

impl Captions {
    /// No caption yet. The events up to this scene get none.
    pub fn after(scene: &Rc<Scene>) -> Captions {
        Captions { seen: Some(scene.clone()), read_at: f64::MIN, ..Captions::default() }
    }

    pub fn shown(&self) -> &str {
        &self.shown
    }

    pub fn holds_playback(&self) -> bool {
        self.waiting.as_ref().is_some_and(|it| it.is_urgent)
    }

    /// Takes note of what has happened since the last frame. Returns true if a new caption appears in the frame at `at`.
    pub fn follow(&mut self, run: &LabRun, at: f64) -> bool {
        let scene = &run.shown.scene;
        let before = self.seen.replace(scene.clone()).filter(|before| before.step < scene.step);
        if let Some(new) = before.and_then(|before| key_event(run, &before))
            && new.text != self.shown
            && (new.is_urgent || !self.holds_playback())
        {
            self.waiting = Some(new);
        }
        if let Some(Caption { text, .. }) = self.waiting.take_if(|_| at >= self.read_at) {
            self.read_at = at + READING_MS.0.max(READING_MS.1 * text.split(' ').count() as f64);
            self.shown = text;
            return true;
        }
        if at >= self.read_at + LINGER_MS {
            self.shown.clear();
        }
        false
    }
}

/// The most important thing that has happened between a scene and the run's current one.
fn key_event(run: &LabRun, before: &Scene) -> Option<Caption> {
    let (scene, world) = (&run.shown.scene, run.session().world());
    let lines = || {
        run.shown
            .lines
            .iter()
            .map(|line| &line.trace)
            .filter(|line| (before.step + 1..=scene.step).contains(&line.event.step))
    };
    let changed = |says: fn(&Scene, &str, &NodeView, &NodeView) -> Option<String>| {
        let mut nodes =
            before.nodes.iter().zip(&scene.nodes).filter(|(_, node)| node.program.is_none());
        nodes.find_map(|(was, is)| says(scene, &is.name, was.view.as_ref()?, is.view.as_ref()?))
    };
    let consequence =
        world.consequences().recent().last().filter(|it| it.step > before.step && !it.is_repeat);
    let urgent = consequence.map(|noticed| {
        let (says, claim) = noticed.what.headline(world.cluster());
        fill(says, &claim.facts)
    });
    if let Some(text) = urgent.or_else(|| changed(step_down)) {
        return Some(Caption { text, is_urgent: true });
    }
    // The writes with which a service keeps its leases alive are routine.
    let is_news =
        lines().any(|line| line.event.committed) && world.last_notable_step() > before.step;
    let action = lines().rfind(|line| line.event.by_hand && line.event.kind.is_intervention());
    let text = action.and_then(|line| self::action(line));
    let text = text.or_else(|| changed(election)).or_else(|| changed(candidacy));
    let text = text.or_else(|| is_news.then(|| changed(commit))?)?;
    Some(Caption { text, is_urgent: false })
}

/// The first sentence about an action, or a plain one if that sentence lists too many nodes.
fn action(line: &TraceLine) -> Option<String> {
    let first = line.sentences.first()?.what.split_inclusive(". ").next()?.trim_end();
    let says = match line.event.kind {
        _ if first.split(' ').count() <= WORDS => first,
        EventKind::Cut => tr!("Several links are cut."),
        EventKind::Heal => tr!("Several links are healed."),
        EventKind::Reconfigure => tr!("The leader is asked to change the configuration."),
        _ => return None,
    };
    Some(says.to_string())
}

/// The term, ballot or epoch of a node in words: "term 2", "ballot 2.A".
fn epoch(scene: &Scene, view: &NodeView) -> String {
    let number = view.badge.strip_prefix(scene.vocabulary.letter).unwrap_or(&view.badge);
    format!("{} {number}", lookup(scene.vocabulary.epoch))
}

fn step_down(scene: &Scene, name: &str, was: &NodeView, is: &NodeView) -> Option<String> {
    (was.leads && !is.leads).then(|| match is.epoch > was.epoch {
        true => tr!("{name} learns of {epoch}, and steps down.", name, epoch = epoch(scene, is)),
        false => tr!("{name} steps down.", name),
    })
}

fn election(scene: &Scene, name: &str, was: &NodeView, is: &NodeView) -> Option<String> {
    (is.leads && !was.leads)
        .then(|| fill_in(scene.words.becomes_leader, &[&name, &epoch(scene, is)]))
}

fn candidacy(scene: &Scene, name: &str, was: &NodeView, is: &NodeView) -> Option<String> {
    let epoch = epoch(scene, is);
    match (is.glyph, is.epoch > was.epoch) {
        (Glyph::Pentagon, true) => Some(tr!("{name} starts {epoch}.", name, epoch)),
        (Glyph::Diamond, true) => Some(fill_in(scene.words.starts_election, &[&name, &epoch])),
        (Glyph::Diamond, false) if was.glyph != is.glyph => {
            Some(fill_in(scene.words.calls_election, &[&name]))
        }
        _ => None,
    }
}

/// The last command that a node has just learned to be committed. A no-op follows every election, and is no news.
fn commit(scene: &Scene, _: &str, was: &NodeView, is: &NodeView) -> Option<String> {
    let known = was.committed();
    let cell =
        is.log.iter().rfind(|cell| cell.committed && cell.index > known && !cell.is_noop())?;
    if scene.has_transaction() {
        return Some(tr!("Raft has committed the {record} record.", record = cell.name()))
            .filter(|_| scene.has_leaders());
    }
    let command = in_sentence(&shortened(cell.name(), COMMAND));
    Some(tr!("{command} is {decided}.", command, decided = lookup(scene.vocabulary.decided)))
}
