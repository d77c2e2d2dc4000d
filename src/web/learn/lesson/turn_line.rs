//! The line below a goal that is played in turns, which says what the last move did.

use super::LabLesson;
use quorarium_engine::wording::with_period;

/// The line is kept, because finding its words takes too long for every frame.
#[derive(Default)]
pub(super) struct TurnLine {
    pub words: String,
    /// The step and the fingerprint of the state whose outcome the words include.
    about: Option<(u64, u64)>,
}

impl LabLesson {
    /// Names the move at once, and adds its outcome when the picture has come to that.
    pub(super) fn describe_turn(&mut self) {
        let (state, player) = (&self.lab.state, &self.lab.state.reading().player);
        let here = Some((state.run.step(), state.run.shown.fingerprint));
        if self.turn_line.about == here && !self.is_replaying() {
            return;
        }

        let Some((told, from)) = player.shown_move(state.run.session()) else {
            return self.turn_line = TurnLine::default();
        };

        let words = if self.is_replaying() { None } else { self.outcome(&told, from) };
        let about = here.filter(|_| words.is_some());
        let words = state.reworded(&words.unwrap_or_else(|| with_period(&told)));
        self.turn_line = TurnLine { words, about };
    }

    /// A what-if describes a cluster that has settled. If the reader delivers each message, the step's own words are more exact.
    fn outcome(&self, told: &str, from: u64) -> Option<String> {
        let shown = &self.lab.state.run.shown;
        if shown.scene.network_manual {
            return Some(shown.words().0.to_string());
        }
        let changes = self.lab.changes_since(from)?;
        let sentences = [with_period(told), changes.headline].into_iter();
        Some(Vec::from_iter(sentences.chain(changes.details.into_iter().next())).join(" "))
    }
}
