//! Animates one step: the clock runs to the event's time, the messages move along, and then the event is shown.

use crate::web::pace::Tween;
use quorarium_core::scene::Scene;
use quorarium_core::session::pacing::traffic::Traffic;
use quorarium_engine::protocol::time::Micros;
use std::rc::Rc;

/// The scene and time that the stage shows until the animation ends.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Transition {
    pub scene: Rc<Scene>,
    pub clock: Micros,
    passage: Tween,
    is_forward: bool,
    /// The part of the animation that is over, from 0 to 1.
    share: f64,
}

impl Transition {
    /// Shows the state before the step while the clock runs forward to the event.
    pub fn forward(scene: Rc<Scene>, from: Micros, to: Micros) -> Transition {
        Transition {
            scene,
            clock: from,
            passage: Tween::forward(from, to),
            is_forward: true,
            share: 0.0,
        }
    }

    /// Shows the state before the step while the clock runs back from the event.
    pub fn back(scene: Rc<Scene>, from: Micros, to: Micros) -> Transition {
        Transition {
            scene,
            clock: from,
            passage: Tween::back(from, to),
            is_forward: false,
            share: 0.0,
        }
    }

    /// Advances to the frame at `at` milliseconds. Returns true when the animation has finished.
    pub fn tick(&mut self, at: f64, traffic: &mut Traffic) -> bool {
        let before = std::mem::replace(&mut self.share, self.passage.share(at));
        let of_rest = (self.share - before) / (1.0 - before);
        traffic.glide(self.is_forward, (of_rest * 1_000.0) as u64);
        let (clock, has_arrived) = self.passage.tick(at);
        self.clock = clock;
        has_arrived
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::web::lab::state::open_session;

    #[test]
    fn the_clock_runs_to_the_event_whatever_the_gap() {
        let scene = Rc::new(open_session("cluster raft 3\n").expect("a set-up").scene());
        let traffic = &mut Traffic::default();
        let mut transition = Transition::forward(scene.clone(), Micros(1_000), Micros(201_000));
        assert!(!transition.tick(5_000.0, traffic));
        assert_eq!(transition.clock, Micros(1_000));
        assert!(!transition.tick(5_300.0, traffic));
        assert_eq!(transition.clock, Micros(101_000));
        assert!(transition.tick(5_600.0, traffic));
        let mut back = Transition::back(scene, Micros(201_000), Micros(1_000));
        assert!(!back.tick(0.0, traffic));
        assert!(!back.tick(100.0, traffic));
        assert_eq!(back.clock, Micros(101_000));
        assert!(back.tick(250.0, traffic));
    }
}
