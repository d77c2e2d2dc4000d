//! Forcing a new cluster, backup and restore, and disks that lose the end of their logs.

use crate::support::noise::Noise;
use crate::support::scenarios::run;
use crate::support::sweep;
use quorarium_core::picture::Frame;
use quorarium_core::picture::layouts::stage;
use quorarium_core::picture::parts::layout::Beside;
use quorarium_core::picture::parts::viewpoint::{Seen, StageParams};
use quorarium_core::scenario::parse::parse;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::reporting::runner::run_scenario;

/// A is the leader, and every node knows that x = 1 is committed.
fn after_a_write(machine: &str, rest: &str) -> String {
    format!(
        "cluster {machine} 3\nset latency 1ms\ntimeout A\nrun 20ms\nrequest x=1\nrun 60ms\n{rest}"
    )
}

#[test]
fn a_recovery_that_loses_nothing_violates_nothing() {
    let force = "crash B C\nrestart A force-new-cluster\nrun 400ms\nadd D\nrun 200ms";
    let restarted =
        "run 100ms\ncrash A B C\nrestart B\ncrash B\nrestart B force-new-cluster\nrun 400ms";
    let compacted =
        "snapshot A\ncrash B C\nrestart A force-new-cluster\ncrash A\nrestart A\nrun 400ms";
    let restore = "backup B\ncrash A B C\nrestore\nrun 600ms\nwipe C\nrun 600ms";
    for machine in ["raft", "etcd"] {
        for recovery in [force, restarted, compacted, restore] {
            let end = "request y=2\nrun 100ms\nexpect safe and leader.state[x] = 1 and leader.state[y] = 2";
            run(&after_a_write(machine, &format!("{recovery}\n{end}")));
        }
    }
}

#[test]
fn a_lost_write_takes_the_headline_and_the_new_cluster_continues() {
    let unknown_commit = "request x=2\nrun until A.commitIndex = 3\ncrash A C\ndrop all\nexpect B.log.length = 3\nrestart B force-new-cluster";
    let old_backup = "backup A\nrequest x=2\nrun 60ms\nrestore";
    for machine in ["raft", "etcd"] {
        for loss in [unknown_commit, old_backup] {
            let session = run(&after_a_write(machine, loss));
            assert_eq!(session.headline().1, "Committed data is lost.");
            let end = "run 600ms\nexpect leader.state[x] = 1 and broken = [Durability]\nrequest x=3\nrun 60ms\nexpect leader.state[x] = 3 and committed.length = 2";
            run(&after_a_write(machine, &format!("{loss}\n{end}")));
        }
    }
}

#[test]
fn a_lost_write_outranks_other_violations_in_the_same_step() {
    let lagging = "isolate C\nrequest x=2\nrun 60ms\ncrash A\nrestart C force-new-cluster";
    let text =
        after_a_write("etcd", &format!("{lagging}\nexpect broken contains \"Log Matching\""));
    assert_eq!(run(&text).headline().1, "Committed data is lost.");
}

#[test]
fn etcd_reports_reads_and_revisions_that_go_back() {
    let restored = "backup A\nrequest x=2\nrun 60ms\nrestore\nrun 600ms";
    for (request, invariant) in [("get x", "Linearizability"), ("x=3", "Revisions Count Changes")] {
        let end = format!("request {request}\nrun 60ms\nexpect broken contains \"{invariant}\"");
        run(&after_a_write("etcd", &format!("{restored}\n{end}")));
    }
}

#[test]
fn a_restore_uses_the_backup_that_it_names() {
    let names =
        ["monday.db", "/tmp/snap.db", "C:\\a,b–c.db", "\"my backup\"", "\"mark-compacted\"", "A"];
    for (machine, name) in ["raft", "etcd"].into_iter().cycle().zip(names) {
        let saved = format!(
            "backup A as {name}\nrequest x=2\nrun 60ms\nbackup A AS other\nrequest x=3\nrun 60ms\nbackup B as other\nrequest x=4\nrun 60ms"
        );
        let restored = [(name, 1), ("", 3), ("other", 3), (name, 1)]
            .map(|(name, x)| format!("restore {name}\nrun 600ms\nexpect all.state[x] = {x}"));
        let session = run(&after_a_write(machine, &format!("{saved}\n{}", restored.join("\n"))));
        let reopened = open_scenario(&session.to_scenario()).unwrap().session;
        assert_eq!(reopened.world().fingerprint(), session.world().fingerprint(), "{name}");
    }
}

#[test]
fn a_revision_bump_cancels_watches_and_reuses_no_revision() {
    let watched = "request watch x as c2 to B\nbackup A as old\nrequest x=2\nrun 60ms";
    for options in ["bump-revision=1000 mark-compacted", "--mark-compacted --bump-revision 1000"] {
        let session = run(&after_a_write(
            "etcd",
            &format!(
                "{watched}\nrestore {options}\nrun 2s
                expect all.revision = 1002 and committedRevision = 1002 and c2.compactRevision = 1002
                request get x\nrun 60ms\nexpect c1.heard = [x=1@2]
                request x=3\nrun 60ms\nexpect leader.keys[x].mod = 1003
                backup leader as new\nrestore old\nrun 1s\nexpect all.revision = 2
                restore new {options}\nrun 1s\nrestart A force-new-cluster\nrun 1s
                request x=4\nrun 60ms\nexpect A.revision = 2004 and committedRevision = 2004
                expect broken = [Durability]"
            ),
        ));
        draw(&session);
        assert!(session.to_scenario().contains("restore new bump-revision=1000 mark-compacted"));
    }
}

#[test]
fn kubernetes_follows_a_restore_that_bumps_the_revision_by_a_billion() {
    draw(&run(&format!(
        "cluster etcd 3\nkubernetes nodes=1\nrun 500ms\nkubectl apply web replicas=1\nrun 200ms\nbackup A
        kubectl scale web replicas=3\nrun until running[web] = 3\nrestore {BILLION}\nrun until running[web] = 1
        kubectl scale web replicas=2\nrun until running[web] = 2
        expect api1.cache > 1000000000 and broken = [Durability]"
    )));
}

#[test]
fn old_members_exit_if_they_reach_the_new_cluster_and_split_it_if_not() {
    let forced = "crash B C\nrestart A force-new-cluster\nrun 400ms";
    let exit = "restart B\nrun 1s\nexpect not B.up and leader = A and safe";
    let split = "cut A-B A-C\nrestart B C\nrun 1s\nexpect count(role = leader) = 2 and not safe";
    for end in [exit, split] {
        run(&after_a_write("etcd", &format!("{forced}\n{end}")));
    }
}

/// Runs each story on etcd after a write that every member has stored.
fn on_etcd(stories: &[&str]) {
    for story in stories {
        run(&after_a_write("etcd", &format!("set strict-reconfig-check off\nrun 200ms\n{story}")));
    }
}

#[test]
fn a_removed_member_rejoins_with_an_empty_disk_in_any_order() {
    let works = "run 600ms\nexpect all.config = [A B C] and all.state[x] = 1
        crash C\nrestart C\nrun 100ms\ncrash A\nrun until leader != none\nrequest y=2\nrun 100ms\nexpect C.state[y] = 2 and safe";
    for replacement in [
        "remove C\nrun 1s\nwipe C\nrun 1s\nexpect not C.up\nadd C",
        "remove C\nrun 10ms\nadd C\nwipe C",
        "remove C\nrun 10ms\nadd C\nrun 1s\nexpect not C.up\nwipe C",
        "wipe C\ncrash C\nremove C\nrun 10ms\nadd C",
        "remove C\nrun 10ms\nwipe C\nrestart C\nreconfigure A B C",
        "remove C\nrun 10ms\nsnapshot A\nwipe C\nadd C learner\nrun 1s\npromote C",
        "remove C\nrun 10ms\nwipe C\nadd C\nrun 1s\nremove C\nrun 1s\nexpect not C.up\nwipe C\nadd C",
        "remove A\nrun 2s\nwipe A\nadd A\nrun 1s\ntransfer to A\nrun 1s\nremove C\nrun 10ms\nwipe C\nadd C",
        "isolate B\nrun 1s\nheal\nremove C\nrun 100ms\nwipe C\nadd C\nrun 1s\nbackup A\nrestore",
        "crash B C\nrestart A force-new-cluster\nwipe B C\nrun 1s\nadd B\nrun 1s\nadd C",
    ] {
        on_etcd(&[&format!("{replacement}\n{works}")]);
    }
}

#[test]
fn a_removed_member_cannot_rejoin_with_its_old_data() {
    on_etcd(&[
        "crash C\nremove C\nrun 10ms\nadd C\nrun 10ms\nrequest x=2\nrestart C\nrun 1s
        expect not C.up and A.config = [A B C] and A.matchIndex[C] = 0 and C.log.length = 2",
        "crash C\nremove C\nrun 10ms\nadd C\nrun 100ms\ncrash B\nrestart C\nrun 2s\nexpect leader = none",
        // C has never heard of D.
        "crash C\nadd D\nrun 1s\ncrash A B D\nrestart C force-new-cluster\nrun 1s\nadd D\nrestart D\nrun 2s
        expect leader = none\nwipe D\nrun 2s\nexpect leader.config = [C D] and D.state[x] = 1",
    ]);
}

#[test]
fn a_restarted_member_keeps_its_keys_and_serves_them_once_it_has_caught_up() {
    let never_empty = "never c1.heard = []";
    on_etcd(&[
        "crash A B C\nrestart B\nrun 1s\nbackup B\nrestore\nrun 1s\nexpect all.state[x] = 1 and safe",
        &format!("{never_empty}\ncrash A B C\nrestart A\nrequest get x serializable to A\nrun 3s"),
        &format!(
            "{never_empty}\nadd D learner\nrequest get x serializable to D\nrun 1s\nexpect c1.heard = [x=1@2]"
        ),
        &format!(
            "{never_empty}\ncrash B\nrequest y=2\nrun 100ms\nrestart B\nrequest get y serializable to B\nrun 1s\nexpect c1.heard = [y=2@3]"
        ),
        "remove C\nrun 100ms\nremove B\nrun 1s\ncrash A\nrestart A\nrun 1s\nexpect leader = A",
    ]);
}

#[test]
fn only_a_voter_can_force_a_new_cluster() {
    on_etcd(&[
        "add D learner\nrun 1s\ncrash A B C\nrestart D force-new-cluster\nrun 1s
        expect leader = none and not D.up\nrestart A B D\nrun 1s\nexpect D.state[x] = 1 and D.role = learner",
        "remove A\nrun 100ms\ncrash B C\nrestart A force-new-cluster\nexpect not A.up",
        "add D learner\nrun 1s\npromote D\nrun 1s\ncrash A B C\nrestart D force-new-cluster\nrun 1s\nexpect leader = D",
    ]);
}

#[test]
fn the_commit_index_reaches_the_disk_late() {
    for (machine, after_reply, x) in [
        ("etcd", "crash A", 1),
        ("etcd", "run 50ms\ncrash A", 1),
        ("etcd", "run 100ms\ncrash A", 2),
        // The next entry is fsynced together with the commit index.
        ("etcd", "request y=1\ncrash A", 2),
        // A clean shutdown stores it too.
        ("etcd", "", 2),
        ("raft", "crash A", 2),
    ] {
        run(&after_a_write(
            machine,
            &format!(
                "run 200ms\nrequest x=2\nrun until A.commitIndex = 3\ncrash B C\n{after_reply}
                restart A force-new-cluster\nexpect A.state[x] = {x} and {}safe",
                if x == 1 { "not " } else { "" }
            ),
        ));
    }
}

#[test]
fn every_protocol_with_a_log_can_lose_its_end() {
    for (protocol, log) in [("raft", "log"), ("multi-paxos", "log"), ("zab", "history")] {
        run(&format!(
            "cluster {protocol} 3\nrun 1s\nrequest x=1\nrun 200ms\ncrash A\ncorrupt A {log}=[]\nexpect A.{log}.length = 0\nrun 1s\nrestart A\nrun 2s\nexpect A.state[x] = 1"
        ));
    }
    run(&after_a_write(
        "raft",
        "crash B\ncorrupt B log=[1]\nexpect B.log = [1:noop] and B.votedFor = A",
    ));
}

#[test]
fn an_impossible_action_says_why() {
    let raft = |rest| after_a_write("raft", rest);
    for (text, says) in [
        (raft("restore"), "there is no backup"),
        (
            raft("backup A as a.db\nbackup A as b.db\nrestore c.db"),
            "choose from \"a.db\", \"b.db\"",
        ),
        (raft("backup A\nrestore a.db"), "the only backup has no name"),
        (raft("backup A as"), "expected the name of a backup"),
        (raft("backup A\nrestore bump-revision=5 mark-compacted"), "only etcd has revisions"),
        (after_a_write("etcd", "backup A\nrestore bump-revision=5"), "only together"),
        (after_a_write("etcd", "backup A\nrestore mark-compacted"), "only together"),
        (after_a_write("etcd", "restore bump-revision=-1 mark-compacted"), "not a whole number"),
        (after_a_write("etcd", "restore --data-dir x"), "unexpected \"--data-dir\""),
        (raft("crash B\nbackup B"), "B is down"),
        (raft("corrupt B from 2"), "use `crash B` first"),
        (raft("crash B\ncorrupt B from 3"), "from index 1 to 2"),
        (raft("crash B\ncorrupt B log=[1:x=1]"), "[1:noop 1:x=1]"),
        (raft("crash B\ncorrupt B log=[1:noop 1:x=1]"), "shorter prefix"),
        (raft("crash B\ncorrupt B config=[A]"), "can only shorten"),
        (raft("crash A C\nreconfigure B"), "`restart B force-new-cluster`"),
        (after_a_write("etcd", "crash A B\nwipe C\nbackup C"), "C has no data"),
        (after_a_write("etcd", "backup c1"), "not a cluster member"),
        ("cluster zab 3\nrestart A force-new-cluster".into(), "try Raft or etcd"),
        ("cluster paxos 3\ncrash A1\ncorrupt A1 from 1".into(), "cannot corrupt part of a disk"),
        (
            "cluster two-phase-commit-raft 3\ncrash C1\ncorrupt C1 from 1".into(),
            "cannot corrupt part of a disk",
        ),
    ] {
        let complaint = run_scenario(&text, "test", false).complaint;
        assert!(complaint.contains(says), "{text}\n{complaint}");
    }
}

const BILLION: &str = "bump-revision=1000000000 mark-compacted";

fn random_line(noise: &mut Noise, has_kubernetes: bool) -> String {
    let node = noise.of(&["A", "B", "C", "D"]);
    let number = 1 + noise.below(4);
    match noise.below(20) {
        0 => format!("restart {node} force-new-cluster"),
        1 => format!("backup {node}{}", noise.of(&["", " as one", " as two"])),
        2 => format!(
            "restore {}",
            noise.of(&["", "", "one", "bump-revision=3 mark-compacted", BILLION])
        ),
        3 | 4 => format!("crash {node}\ncorrupt {node} from {number}\nrestart {node}"),
        5..=8 => {
            let verbs = [
                "crash", "restart", "restart", "isolate", "snapshot", "add", "remove", "pause",
                "wipe",
            ];
            format!("{} {node}", noise.of(&verbs))
        }
        9 => "heal".to_string(),
        10 if has_kubernetes => format!("kubectl apply web replicas={number}"),
        10..=12 => format!("request x={number} to {node}\nrequest y={number} as c2"),
        13 => format!("request get x as c3 to {node}\nrequest watch x as c4"),
        14 => format!("request grant {number} ttl=500ms\nrequest put l 1 lease={number}"),
        15 => format!("step {number}"),
        _ => format!("run {}ms", 100 * number),
    }
}

fn draw(session: &Session) {
    let scene = session.shown_scene();
    let frame = Frame { width: 1200, height: 600 };
    let look = StageParams { frame, clock: scene.now, selected: None, beside: Beside::All };
    assert!(!stage::of(&scene).picture(&scene, Seen::default(), look).is_empty());
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn random_recoveries_can_be_drawn_and_replayed() {
    let set_ups = [
        "raft 3",
        "raft 3\nset disk 3ms\nset snapshot-after 2",
        "etcd 3",
        "etcd 3\nset disk 2ms\nset strict-reconfig-check off",
        "etcd 3\nkubernetes nodes=1",
        "multi-paxos 3",
        "zab 3",
    ];
    let mut recoveries = 0;
    sweep::each(28, |seed| {
        let set_up = set_ups[seed as usize % set_ups.len()];
        let mut session = run(&format!("cluster {set_up}\nseed {seed}\nrun 500ms"));
        let mut noise = Noise::new(seed.into());
        for _ in 0..40 {
            let lines = parse(&random_line(&mut noise, set_up.contains("kubernetes"))).unwrap();
            // Many of the lines are impossible in the state in which they are drawn.
            lines.statements().for_each(|(_, statement)| drop(session.perform(statement)));
            draw(&session);
        }
        let (text, fingerprint) = (session.to_scenario(), session.world().fingerprint());
        recoveries +=
            text.matches("force-new-cluster").count().min(text.matches("restore").count());
        let reopened = open_scenario(&text).unwrap().session;
        assert_eq!(reopened.world().fingerprint(), fingerprint, "{text}");
        let last = session.position();
        session.seek(last / 2);
        session.seek(last);
        assert_eq!(session.invariants(), reopened.invariants(), "{text}");
    });
    assert!(recoveries > 0);
}
