//! What a picture depends on besides its scene.

use super::layout::Beside;
use super::target::Target;
use crate::picture::Frame;
use crate::picture::shown::ShownScene;
use quorarium_engine::protocol::time::Micros;

/// The view options of the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StageParams {
    /// The size of the stage.
    pub frame: Frame,
    /// The instant that is shown, at or after the scene's own; messages and timers are drawn for it.
    pub clock: Micros,
    /// The node that the panel describes.
    pub selected: Option<usize>,
    /// What is drawn beside the nodes.
    pub beside: Beside,
}

/// The reader's context: the selected target, and the previous scene, whose differences are highlighted.
#[derive(Clone, Copy, Default)]
pub struct Seen<'a> {
    /// The selected target.
    pub selected: Option<Target>,
    /// The scene one step before.
    pub before: Option<&'a ShownScene>,
}
