//! Calms a picture whose network the reader has made so slow that the messages of several terms are in flight together.

use super::Shown;
use crate::picture::shown::ShownScene;
use crate::scene::MessageScene;
use quorarium_engine::protocol::time::Micros;

/// More messages than this are a crowd.
const MESSAGES_MAX: usize = 12;

/// Faster messages do not pile up. They are one wave, such as the votes of ZAB's election, which its cards explain.
const SLOW: Micros = Micros::from_millis(5);

pub(super) fn is_crowded(scene: &ShownScene) -> bool {
    let piles_up = |message: &&MessageScene| {
        !message.card.is_heartbeat && message.due.saturating_sub(message.sent) >= SLOW
    };
    scene.spec.has_dials && scene.messages.iter().filter(piles_up).nth(MESSAGES_MAX).is_some()
}

/// True for a rejection in a crowd, and for a message whose term some node has already left. A vote of ZAB's election only
/// reports an epoch, so an old one does not outdate it.
pub(super) fn is_faded(scene: &ShownScene, shown: &Shown) -> bool {
    let MessageScene { epoch, card, .. } = shown.message;
    let mut views = scene.nodes.iter().filter_map(|node| node.view.as_ref());
    let is_outdated = epoch.number > 0 && !card.is_report && views.any(|view| view.epoch > *epoch);
    (is_outdated || card.verdict == Some(false)) && !shown.is_singled_out() && is_crowded(scene)
}
