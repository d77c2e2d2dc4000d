//! How long a viewer waits for a result at 1×, in the labs as the menu opens them. `--nocapture` prints the times.

use super::{FRAME_MS, Viewer};
use crate::web::lab::state::fresh_text;
use quorarium_core::link::ready::{KUBERNETES, ReadyLab};
use quorarium_core::session::typed_line::SEED;

impl Viewer {
    fn from_menu(protocol: &str) -> Viewer {
        match ReadyLab::of_service(protocol) {
            Some(lab) => Viewer::new(lab.scenario),
            None => Viewer::new(&fresh_text(protocol, SEED, &[])),
        }
    }

    fn check_time(&self, what: &str, seconds: f64, limit: f64) {
        println!("{what}: {seconds:.1} s");
        assert!(seconds <= limit, "{what} takes {seconds} s: {:.0?}", self.headlines);
    }

    /// Checks that playback has held for 1.2 s at each key moment after this step.
    fn check_holds_after(&mut self, start: u64) {
        self.until(|it| !it.is_holding());
        let mut moments = self.lab.run.session().key_moments();
        moments.retain(|step| *step > start);
        assert!(!moments.is_empty());

        for step in moments {
            let hold = self.holds.0.iter().find(|(at, _)| *at == Some(step));
            assert!(hold.is_some_and(|(_, ms)| ms + FRAME_MS > 1_200.0), "step {step}: {hold:?}");
        }
    }
}

#[test]
fn the_first_commit_takes_at_most_12_seconds_and_a_failover_10() {
    for protocol in ["raft", "multi-paxos", "zab"] {
        let mut viewer = Viewer::from_menu(protocol);
        let election = viewer.until(|it| it.leader().is_some());
        viewer.act("request x=1");
        let write = viewer.until(Viewer::has_replies);
        viewer.check_time(&format!("{protocol}, first commit"), election + write, 12.0);

        viewer.watch(6.0);
        viewer.act("crash leader");
        let crash = viewer.lab.run.step();
        let failover = viewer.until(|it| it.leader().is_some());
        viewer.check_time(&format!("{protocol}, failover"), failover, 10.0);
        viewer.check_holds_after(crash);
    }
}

#[test]
fn paxos_chooses_a_value_within_12_seconds() {
    let mut viewer = Viewer::from_menu("paxos");
    viewer.act("propose P1 X");
    let seconds = viewer.until(|it| it.lab.run.shown.scene.ballots.iter().any(|it| it.chosen));
    viewer.check_time("paxos, chosen", seconds, 12.0);
    viewer.check_holds_after(0);
}

#[test]
fn the_pods_run_within_20_seconds() {
    let mut viewer = Viewer::new(KUBERNETES.scenario);
    let start = viewer.lab.run.step();
    viewer.act("kubectl apply web replicas=2");
    let seconds = viewer.until(|it| it.has_read("Both pods are running."));
    viewer.check_time("kubernetes, pods", seconds, 20.0);
    viewer.check_holds_after(start);
}
