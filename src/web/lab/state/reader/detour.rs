//! Plays a lecturer's detour up to its next outcome, or says why there is none.

use crate::web::action::UiAction;
use crate::web::lab::state::LabState;
use crate::web::present::story::go_to_outcome;
use quorarium_core::language::tr;
use quorarium_core::session::Session;
use quorarium_core::session::why_not::StallWatch;

/// The most steps for which a run is watched for a stall.
const WATCHED_STEPS: usize = 100;

/// Plays up to the next election, commit or violation. Without one, this shows whatever else happens, and gives the cause of a stall.
pub fn play_on(state: &mut LabState) {
    state.playback.end_replay(&mut state.run);
    state.let_run();
    let from = state.run.step();

    let session = state.run.session_mut();
    if go_to_outcome(session) {
        return state.replay_from(from);
    }

    let cause = cause_of_stall(session).map(|cause| tr!("Still waiting: {cause}", cause));
    let has_news = session.world().last_notable_step() > from;
    let is_at_rest = session.next_due().is_none();
    let reached = session.position();

    let remark = match (has_news, is_at_rest) {
        (true, true) => {
            state.replay_from(from);
            ""
        }
        (true, false) => {
            session.seek(from);
            state.apply(UiAction::Headline(true));
            ""
        }
        (false, true) => {
            state.apply(UiAction::Seek(from));
            tr!("Nothing more happens by itself. Act on the cluster, or go back to the story.")
        }
        // A slow disk or a long timeout may still bring news, so the next press looks further.
        (false, false) => {
            state.apply(UiAction::Seek(reached));
            tr!(
                "Nothing new has happened. Wait longer, act on the cluster, or go back to the story."
            )
        }
    };
    state.refusal = cause.unwrap_or_else(|| remark.to_string());
}

/// Runs on from the end of the branch, and returns the cause if the cluster cannot recover by itself.
fn cause_of_stall(session: &mut Session) -> Option<String> {
    session.seek(session.last_step());

    let mut watch = StallWatch::default();
    for _ in 0..WATCHED_STEPS {
        if let Some(stall) = watch.follow(session) {
            return Some(stall.cause.clone());
        }
        if !session.step() {
            break;
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorarium_core::presets::{self, LECTURES, Preset};
    use quorarium_core::session::open::open_scenario;

    /// The steps of a lecture's stops and answers.
    fn steps(lecture: &Preset) -> Vec<u64> {
        let session = open_scenario(lecture.text).unwrap().session;
        session.stops().iter().flat_map(|it| it.captions()).map(|it| it.step).collect()
    }

    fn presented(lecture: &Preset, step: u64) -> LabState {
        let mut lab = LabState::new(open_scenario(lecture.text).unwrap().session);
        lab.view_options.is_presenting = true;
        lab.apply(UiAction::Seek(step));
        lab
    }

    /// Injects a fault, and presses Next until the lab says why nothing more happens. The result is `None` if the fault is
    /// not possible here.
    fn after(lab: &mut LabState, fault: &str) -> Option<String> {
        lab.apply(UiAction::Statement(fault.to_string()));
        lab.run.bookmark.as_ref()?;

        for _ in 0..6 {
            let before = lab.run.step();
            play_on(lab);
            lab.playback.end_replay(&mut lab.run);
            if !lab.refusal.is_empty() {
                return Some(lab.refusal.clone());
            }
            assert!(lab.run.step() > before, "Next does nothing after `{fault}` at step {before}");
        }

        // An isolated candidate keeps starting elections.
        Some(String::new())
    }

    #[test]
    fn zab_recovers_from_a_crash_although_the_lecture_has_an_oracle() {
        let lecture = presets::named("zab", "lecture").unwrap();
        let mut lab = presented(lecture, steps(lecture)[4]);
        let old = lab.run.session().world().leader().unwrap();

        let said = after(&mut lab, "crash A").unwrap();
        assert!(said.starts_with("Nothing new has happened"), "{said}");
        assert!(lab.run.session().world().leader().is_some_and(|new| new != old));

        let said = after(&mut lab, "crash B").unwrap();
        assert!(said.contains("down"), "{said}");
    }

    #[test]
    fn next_reaches_a_commit_that_waits_for_a_slow_disk() {
        // Without parallel fsyncs, the leader would fall silent and be deposed.
        let text =
            "cluster raft 5\nrun 1s\nset disk 5s\nset parallel-disk on\nrequest x=1\nrun 100ms\n";
        let opened = open_scenario(text).unwrap();
        assert_eq!(opened.problems, []);
        let end = opened.session.last_step();
        let mut lab = LabState::new(opened.session);
        lab.apply(UiAction::Seek(end));

        let presses = (1..20).find(|_| {
            play_on(&mut lab);
            lab.playback.end_replay(&mut lab.run);
            assert!(!lab.refusal.starts_with("Nothing more happens"));
            lab.run.session().record(lab.run.step()).is_some_and(|it| it.committed)
        });
        assert!(presses > Some(1), "{presses:?}");
    }

    #[test]
    #[ignore = "a sweep: cargo xtask sweep"]
    fn a_fault_at_any_stop_of_a_lecture_leads_to_progress_or_to_a_reason() {
        let mut wrong = Vec::new();
        for lecture in LECTURES {
            for (step, verb) in
                steps(lecture).into_iter().flat_map(|it| [(it, "crash"), (it, "isolate")])
            {
                let mut lab = presented(lecture, step);
                let scene = lab.run.shown.scene.clone();
                let victim = scene.leader().or(scene.nodes.iter().position(|it| it.up)).unwrap();
                let fault = format!("{verb} {}", scene.nodes[victim].name);
                let Some(said) = after(&mut lab, &fault) else { continue };
                let case =
                    format!("{}/{} at {step}, {fault}: {said}", lecture.protocol, lecture.name);

                // A lab recovers from a single fault, if its protocol has elections.
                let session = lab.run.session();
                let was_healthy = scene.cuts.is_empty() && scene.nodes.iter().all(|it| it.up);
                let must_elect =
                    was_healthy && ["raft", "multi-paxos", "zab"].contains(&lecture.protocol);
                let has_elected = session.world().leader().is_some_and(|it| it.index() != victim);
                if !session.unstaging().is_empty() || (must_elect && !has_elected) {
                    wrong.push(case);
                }
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
    }
}
