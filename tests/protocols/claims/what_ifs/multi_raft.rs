//! A fault in a Multi-Raft lesson gets a true answer. The oracle asks the stores, and not the history that the picture is drawn from.

use super::{MULTI_RAFT, lessons_in};
use crate::support::sweep;
use quorarium_core::lesson::player::{LessonPlayer, perform};
use quorarium_core::lesson::reading::Reading;
use quorarium_core::picture::charts::multi_raft::Moment;
use quorarium_core::picture::charts::multi_raft::outcome::{RangeChange, RangeFinding};
use quorarium_core::playthrough::{Playthrough, Run};
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::{StoreId, StoreSet, store_name};

/// A part with more ranges than this takes seconds for each move.
const RANGES_MAX: usize = 100;

/// What the oracle knows of a range.
#[derive(Clone, Debug, PartialEq)]
struct Range {
    voters: StoreSet,
    has_quorum: bool,
    leader: Option<StoreId>,
}

fn holds(run: &mut MultiRaftSession, condition: String) -> bool {
    perform(run, &format!("expect {condition}")).is_ok()
}

/// The ranges by their numbers, and the stores that are running and reach most others.
fn read(run: &mut MultiRaftSession) -> (Vec<Option<Range>>, StoreSet) {
    let (stores, cuts) = (run.multi_raft().all_stores(), run.multi_raft().cuts());
    let up: StoreSet =
        stores.iter().filter(|store| holds(run, format!("{}.up", store_name(*store)))).collect();
    let reach = |from: StoreId, among: StoreSet| {
        (among & up)
            .iter()
            .filter(|to| !cuts.contains(&(from, *to)) && !cuts.contains(&(*to, from)))
            .count()
    };

    let count = run.multi_raft().history().at(run.time()).ranges.len();
    let range = |id: RangeId| {
        let voters = run.multi_raft().descriptor(id).ok()?.voters;
        let has_quorum = (voters & up).iter().any(|store| 2 * reach(store, voters) > voters.len());
        let leader =
            voters.iter().find(|store| holds(run, format!("{id}.leader = {}", store_name(*store))));
        Some(Range { voters, has_quorum, leader })
    };
    let ranges = (0..count).map(RangeId::at).map(range).collect();
    (ranges, up.iter().filter(|store| 2 * reach(*store, stores) > up.len()).collect())
}

fn is_true(
    finding: &RangeFinding,
    before: &[Option<Range>],
    after: &[Option<Range>],
    healthy: StoreSet,
) -> bool {
    let has_changed = |index: usize, change: RangeChange| {
        let (old, Some(now)) = (before.get(index).cloned().flatten(), &after[index]) else {
            return None;
        };
        let lost = match change {
            RangeChange::Unavailable => (!now.has_quorum).then_some(now.voters),
            RangeChange::Created => old.is_none().then(StoreSet::default),
            RangeChange::Moved => {
                old.filter(|old| old.voters != now.voters).map(|old| old.voters - now.voters)
            }
            RangeChange::NewLeader | RangeChange::None => old
                .filter(|old| old.leader != now.leader)
                .map(|old| old.leader.into_iter().collect()),
        };
        lost.map(|lost| (RangeId::at(index), lost))
    };
    let changed =
        Vec::from_iter((0..after.len()).filter_map(|index| has_changed(index, finding.change)));

    let is_cause = finding.failed.is_empty()
        || changed.iter().all(|(_, lost)| !(*lost & finding.failed).is_empty());
    let is_complete = finding.change == RangeChange::Unavailable
        || after.iter().flatten().all(|range| range.has_quorum);
    changed.iter().map(|(range, _)| range).eq(&finding.ranges)
        && is_complete
        && is_cause
        && (finding.failed & healthy).is_empty()
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_fault_in_a_multi_raft_lesson_gets_a_true_answer() {
    let mut turn = sweep::seed();
    for lesson in lessons_in(|folder| folder.ends_with(MULTI_RAFT)) {
        let mut judged = 0;
        for part in (0..lesson.parts.len()).filter(|part| lesson.has_multi_raft(*part)) {
            let enter = || {
                let (player, mut run) =
                    LessonPlayer::enter_on::<MultiRaftSession>(lesson.clone(), part).unwrap();
                let mut reading = Reading::new(player);
                run = reading.go_to(0, &mut run).unwrap_or(run);
                (run.multi_raft().history().at(run.time()).ranges.len() <= RANGES_MAX)
                    .then_some((reading, run))
            };
            let Some((_, run)) = enter() else { continue };
            let stores = Vec::from_iter(run.multi_raft().all_stores().iter().map(store_name));

            for pair in [["crash", "restart"], ["crash", "crash"], ["isolate", "heal"]] {
                turn += 1;
                let (reading, mut run) = enter().unwrap();
                let mut playthrough = Playthrough::of_lesson(reading);
                playthrough.is_presented = playthrough.is_at_goal();

                for (index, verb) in pair.into_iter().enumerate() {
                    let store = &stores
                        [(turn as usize + usize::from(verb == "crash") * index) % stores.len()];
                    let line =
                        if verb == "heal" { verb.to_string() } else { format!("{verb} {store}") };
                    run.perform(&parse_statement("run 1ms").unwrap()).unwrap();
                    let ((before, _), acted) = (read(&mut run), run.time());
                    if playthrough.act(&parse_statement(&line).unwrap(), &mut run).is_err() {
                        break;
                    }
                    playthrough.ask_for_outcome(&run);
                    playthrough.play_outcome(&mut run);

                    let (after, healthy) = read(&mut run);
                    let moment = Moment::new(&run, run.time());
                    println!("{}/{}, {line}: {:?}", lesson.id, part + 1, moment.outcome(acted));
                    let is_right = match moment.finding(acted) {
                        Some(finding) => is_true(&finding, &before, &after, healthy),
                        None => after
                            .iter()
                            .flatten()
                            .any(|range| range.has_quorum && range.leader.is_none()),
                    };
                    assert!(
                        is_right,
                        "{}/{}, {pair:?} at {store}: {:?}",
                        lesson.id,
                        part + 1,
                        moment.finding(acted)
                    );
                    judged += 1;
                }
            }
        }
        assert!(judged > 0, "{}", lesson.id);
    }
}
