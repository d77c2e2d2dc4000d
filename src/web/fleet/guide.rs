//! What the Multi-Raft page needs from a lesson that is played on it.

use crate::fleet::descriptor::RangeId;
use crate::protocol::time::Micros;
use crate::session::fleet::FleetSession;
use crate::web::action::{LessonCommand, UiAction};
use crate::web::keys::Key;
use crate::web::player::header::Toolbar;
use std::rc::Rc;
use yew::prelude::*;

/// Starts a part of a lesson, or starts it again.
pub type Enter = Rc<dyn Fn() -> Result<(Box<dyn Guide>, FleetSession), String>>;

/// A part of a lesson.
pub trait Guide {
    fn title(&self) -> String;
    fn toolbar(&self, views: Html) -> Toolbar;
    /// The text of the part so far.
    fn story(
        &self,
        session: &FleetSession,
        is_past: bool,
        is_replaying: bool,
        act: &Callback<UiAction>,
    ) -> Html;
    /// The range that the text is about, whose replicas are marked.
    fn range(&self) -> Option<RangeId> {
        None
    }
    /// True if the next step is the lesson's own.
    fn waits(&self) -> bool;
    /// Carries out a command. If the run advanced, returns the time from which to replay it.
    fn command(
        &mut self,
        session: &mut FleetSession,
        command: LessonCommand,
    ) -> Result<Option<Micros>, String>;
    /// The address of the next or the previous part.
    fn neighbor(&self, is_forward: bool) -> Option<String>;
    fn key_action(&self, key: &Key) -> Option<UiAction>;
    /// Brings the goals and the text up to date with the run.
    fn update(&mut self, session: &mut FleetSession);
    fn after_render(&mut self);
}
