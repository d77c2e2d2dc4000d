//! Finds the scale of a part's latency diagram.

use super::{LessonPlayer, perform};
use crate::session::Session;
use quorarium_engine::protocol::time::Micros;

impl LessonPlayer {
    /// The latency of the slowest write that the part's script, its slider or its goals' buttons lead to. A diagram with this
    /// scale gets longer and shorter with its write. An error only ends the search early, because the reader's run reports it.
    pub fn longest_write(&self) -> Micros {
        let Ok((mut player, mut session)) = LessonPlayer::enter(self.lesson.clone(), self.part)
        else {
            return Micros::ZERO;
        };
        let latency = |session: &Session| session.world().meter().latency();

        let mut longest = None;
        loop {
            longest = longest.max(latency(&session));
            let open = player.goals().find(|(_, goal)| !goal.is_reached);
            for (_, statements) in open.iter().flat_map(|(_, goal)| &goal.task.buttons) {
                let mut trial = session.copy();
                longest = longest.max(perform(&mut trial, statements).ok().and(latency(&trial)));
            }
            if !player.follow_script(&mut session).unwrap_or(false) {
                break;
            }
        }

        for index in 0..player.slider().map_or(0, |(_, slider)| slider.values.len()) {
            longest =
                longest.max(player.slide(Some(index), &mut session).ok().and(latency(&session)));
        }
        longest.unwrap_or_default()
    }
}
