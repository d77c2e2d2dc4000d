//! The caption during playback, and what a screen reader says about it. The caption is that of the key
//! moment, or else describes the last action.

use super::run::LabRun;
use quorarium_core::scene::Scene;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::trace::TraceLine;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::{first_sentence, word_count};

/// The shortest time that it takes to read a text, and the time for each word, in real milliseconds.
const READING_MS: (f64, f64) = (2_000.0, 300.0);

/// How long an action's caption stays after it has been read, in real milliseconds.
const LINGER_MS: f64 = 3_000.0;

/// The maximum number of words in an action's caption.
const WORDS: usize = 12;

fn reading_ms(text: &str) -> f64 {
    READING_MS.0.max(READING_MS.1 * word_count(text) as f64)
}

/// Shows texts one after the other, each for long enough to read it.
#[derive(Default)]
struct Ticker {
    shown: String,
    /// The timestamp at which the text has been read.
    read_at: f64,
    /// The next text. A newer one replaces it.
    waiting: Option<String>,
}

impl Ticker {
    /// Takes the news of the frame at `at`. Returns true if a new text appears in that frame.
    fn follow(&mut self, news: Option<String>, at: f64) -> bool {
        self.waiting = news.or(self.waiting.take());
        if let Some(text) = self.waiting.take_if(|_| at >= self.read_at) {
            self.read_at = at + reading_ms(&text);
            self.shown = text;
            return true;
        }

        if at >= self.read_at + LINGER_MS {
            self.shown.clear();
        }
        false
    }
}

#[derive(Default)]
pub(crate) struct Captions {
    /// The last step that has been considered.
    seen: u64,
    /// The caption of the key moment, for as long as that has the headline.
    moment: Option<String>,
    /// The timestamp at which that caption has been read.
    moment_read_at: f64,
    /// The headlines' templates of the key moments since the last action.
    kinds: Vec<&'static str>,
    is_being_read: bool,
    actions: Ticker,
    speech: Ticker,
}

impl Captions {
    /// The captions from this scene on. What has happened up to it is no news.
    pub fn after(scene: &Scene) -> Captions {
        let moment = scene.moment.as_ref().map(|it| it.caption.clone());
        Captions { seen: scene.step, moment, ..Captions::default() }
    }

    pub fn shown(&self) -> &str {
        self.moment.as_ref().unwrap_or(&self.actions.shown)
    }

    /// True once the caption has had its reading time. An action gets its caption only in the next frame.
    pub fn is_read(&self, step: u64) -> bool {
        self.seen == step && !self.is_being_read
    }

    /// Takes note of what has happened since the last frame. Returns what a screen reader should say
    /// in the frame at `at`, if anything.
    pub fn follow(&mut self, run: &LabRun, at: f64) -> Option<&str> {
        let scene = &run.shown.scene;
        let seen = std::mem::replace(&mut self.seen, scene.step);
        let is_new = |step: u64| (seen + 1..=scene.step).contains(&step);

        let mut lines = run.shown.lines.iter().map(|line| &line.trace);
        let is_action = |line: &TraceLine| line.event.by_hand && line.event.kind.is_intervention();
        let action = lines.rfind(|it| is_new(it.event.step) && is_action(it));
        // The last action's caption may no longer be true, so it goes even if it has not been read.
        if action.is_some() {
            self.actions = Ticker::default();
        }
        let action = action.and_then(|line| self::action(line));
        self.actions.follow(action.clone(), at);
        if action.is_some() {
            self.kinds.clear();
        }

        // An action ends a key moment, so the moment is the later of the two.
        self.moment = scene.moment.as_ref().map(|it| it.caption.clone());
        if self.moment.is_some() {
            self.actions = Ticker::default();
        }

        let mut spoken = action;
        if scene.extras.deciding_step.is_some_and(is_new) {
            let news = run.session().world().news();
            // Only the first of each kind gets time to be read, because a stalled cluster repeats them endlessly.
            if !self.kinds.contains(&news.says) {
                self.kinds.push(news.says);
                self.moment_read_at = at + reading_ms(self.shown());
            }
            if news.holds() {
                let caption = self.moment.as_deref().unwrap_or_default();
                spoken = Some(format!("{} {caption}", scene.headline).trim_end().to_string());
            }
        }

        let read_at =
            if self.moment.is_some() { self.moment_read_at } else { self.actions.read_at };
        self.is_being_read = at < read_at;
        self.speech.follow(spoken, at).then_some(self.speech.shown.as_str())
    }
}

/// The first sentence about an action, or a plain one if that sentence lists too many nodes.
fn action(line: &TraceLine) -> Option<String> {
    let first =
        Some(first_sentence(&line.sentences.first()?.what)).filter(|first| !first.is_empty())?;
    let says = match line.event.kind {
        _ if word_count(first) <= WORDS => first,
        EventKind::Cut => tr!("Several links are cut."),
        EventKind::Heal => tr!("Several links are healed."),
        EventKind::Reconfigure => tr!("The leader is asked to change the configuration."),
        _ => return None,
    };
    Some(says.to_string())
}
