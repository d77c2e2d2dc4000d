//! A lab that has been opened without a run, and in which the reader has not acted yet.

use super::LabState;
use crate::web::action::UiAction;
use quorarium_core::link::Query;
use quorarium_core::link::ready::ReadyLab;
use quorarium_engine::translation::tr;

/// True if an address names only a lab, and perhaps its picture.
pub fn is_bare(query: &Query) -> bool {
    let mut names = query.parameters().iter().map(|parameter| parameter.name());
    names.all(|name| name == "picture" || ReadyLab::named(name).is_some())
}

/// What the run was like when the lab opened.
pub(super) struct Fresh {
    actions: u64,
    has_leader: bool,
}

impl LabState {
    /// Treats the run as fresh, and plays it unless the reader has asked for stillness or nothing would happen.
    pub fn start_fresh(&mut self) {
        if self.view_options.is_presenting {
            return;
        }

        let (session, scene) = (self.run.session(), &self.run.shown.scene);
        let has_leader = scene.leader().is_some();
        self.fresh = Some(Fresh { actions: session.world().actions(), has_leader });
        let is_still = self.playback.reduced_motion || session.next_due().is_none();
        if is_still {
            self.play_at_first_action();
        } else if !self.playback.is_playing {
            self.apply(UiAction::TogglePlay);
        }
    }

    /// Lets the reader's next action start playback. The page around an embed and a lecturer decide for themselves what plays.
    pub(super) fn play_at_first_action(&mut self) {
        let is_led = self.sharing.is_embedded || self.view_options.is_presenting;
        if !is_led && !self.playback.reduced_motion {
            self.playback.await_action();
        }
    }

    /// True until the reader's first action.
    pub(crate) fn is_fresh(&self) -> bool {
        self.fresh
            .as_ref()
            .is_some_and(|fresh| fresh.actions == self.run.session().world().actions())
    }

    /// Ends the freshness if the reader does more than watch, select or open a menu.
    pub(super) fn end_fresh_after(&mut self, action: &UiAction) {
        use UiAction::{Close, Faster, Select, Sheet, Speed, TogglePlay};
        if !matches!(action, TogglePlay | Speed(_) | Faster(_) | Select(_) | Sheet(_) | Close) {
            self.fresh = None;
        }
    }

    /// The headline and the sentence of a fresh service, whose start-up would mean nothing to a newcomer. A first election ends them.
    pub fn introduction(&self) -> Option<(String, &'static str)> {
        let scene = &self.run.shown.scene;
        let fresh = self.fresh.as_ref().filter(|_| scene.service.is_some() && self.is_fresh())?;
        (fresh.has_leader == scene.leader().is_some()).then_some(())?;

        Some(match scene.kubectl() {
            Some(_) => (
                tr!("Kubernetes keeps your apps running.").to_string(),
                tr!("It stores what should run in etcd. Deploy an app from the console."),
            ),
            None => (
                tr!(
                    "{service} keeps the same data on {count} servers.",
                    service = self.run.title(),
                    count = scene.members().count()
                ),
                match fresh.has_leader {
                    true => {
                        tr!("Write something from the console, and watch it reach every server.")
                    }
                    false => tr!("They first elect a leader, which puts all writes in one order."),
                },
            ),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::web::lab::state::fresh_text;
    use quorarium_core::link::ready::READY_LABS;
    use quorarium_core::session::opening::open::open_scenario;
    use quorarium_core::session::typed_line::SEED;

    fn fresh(text: &str, prepare: fn(&mut LabState)) -> LabState {
        let mut lab = LabState::new(open_scenario(text).unwrap().session);
        prepare(&mut lab);
        lab.start_fresh();
        lab
    }

    #[test]
    fn an_address_with_a_step_or_a_scenario_is_not_bare() {
        let is_bare = |query: &str| is_bare(&Query::parse(query));
        assert!(["", "kubernetes=1&", "picture=plain"].into_iter().all(is_bare));
        assert!(!["k=0", "zab-3=1&k=4", "scenario=figure-8", "story=1"].into_iter().any(is_bare));
    }

    #[test]
    fn a_fresh_lab_plays_unless_it_should_stand_still() {
        let plays = |text, prepare| fresh(text, prepare).playback.is_playing;
        assert!(plays("cluster raft 5\n", |_| {}));
        assert!(!plays("cluster raft 5\n", |lab| lab.playback.reduced_motion = true));
        assert!(!plays("cluster raft 5\n", |lab| lab.view_options.is_presenting = true));
        assert!(!plays("cluster paxos 3\n", |_| {}));
    }

    #[test]
    fn a_quiet_lab_plays_its_first_request_also_after_a_reset() {
        for (protocol, statement) in [
            ("paxos", "propose P1 tea"),
            ("pbft", "request x=1"),
            ("two-phase-commit", "propose C1 commit"),
            ("register", "request x=1 to A"),
            ("quorum-register", "request x=1 to A"),
        ] {
            let plays = |prepare, actions: &[UiAction]| {
                let mut lab = fresh(&fresh_text(protocol, SEED, &[]), prepare);
                let request = |lab: &mut LabState| lab.apply(UiAction::Statement(statement.into()));
                for action in actions {
                    request(&mut lab);
                    lab.apply(action.clone());
                }
                request(&mut lab);
                lab.playback.is_playing
            };

            for actions in [&[][..], &[UiAction::Reset]] {
                assert!(plays(|_| {}, actions), "{protocol} after {actions:?}");
                assert!(!plays(|lab| lab.playback.reduced_motion = true, actions), "{protocol}");
                assert!(!plays(|lab| lab.view_options.is_presenting = true, actions), "{protocol}");
                assert!(!plays(|lab| lab.sharing.is_embedded = true, actions), "{protocol}");
            }
        }
    }

    #[test]
    fn a_lab_stays_fresh_while_it_plays_and_not_after_an_action() {
        let mut lab = fresh("cluster raft 5\n", |_| {});
        (0..200).for_each(|frame| lab.tick(f64::from(frame) * 50.0));
        lab.apply(UiAction::TogglePlay);
        assert!(lab.run.shown.scene.leader().is_some() && lab.is_fresh());

        lab.apply(UiAction::Statement("crash A".to_string()));
        lab.apply(UiAction::Seek(0));
        assert!(!lab.is_fresh());
    }

    #[test]
    fn each_service_introduces_itself_until_the_first_step() {
        for ready in READY_LABS.iter().filter(|ready| ready.service != "zab") {
            let mut lab = fresh(ready.scenario, |_| {});
            assert!(lab.introduction().unwrap().0.contains(ready.title), "{}", ready.name);

            lab.apply(UiAction::StepBy(1));
            assert_eq!(lab.introduction(), None);
        }
    }

    #[test]
    fn a_service_without_a_leader_introduces_itself_until_it_has_one() {
        let mut lab = fresh("cluster zookeeper 5\n", |_| {});
        assert_eq!(lab.introduction().unwrap().0, "ZooKeeper keeps the same data on 5 servers.");

        (0..2_000).for_each(|frame| lab.tick(f64::from(frame) * 50.0));
        assert!(lab.is_fresh() && lab.run.shown.scene.leader().is_some());
        assert_eq!(lab.introduction(), None);
    }
}
