//! PBFT: the strength of the random liars, the signatures that a liar cannot forge, what a request costs, and its key moments.

use quorarium_core::catalog::find_protocol;
use quorarium_core::session::Session;
use quorarium_core::session::reporting::runner::end_of_scenario;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::fact::fill;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::swarm::schedule::RecordedAction;
use quorarium_engine::sim::swarm::{self, Failure, SwarmOptions};

pub fn pbft() -> &'static dyn AnyProtocol {
    find_protocol("pbft").and_then(|entry| entry.protocol()).unwrap()
}

pub fn run(text: &str) -> Result<Session, String> {
    end_of_scenario(text, "test").map_err(|outcome| outcome.complaint)
}

/// A is a Byzantine primary that has just sent its PrePrepares for x = 1.
const ASSIGNED: &str =
    "cluster pbft 4\ntimers manual\nnetwork manual\nbyzantine A\nrequest x=1\ndeliver c1->A\n";

#[test]
fn one_liar_more_than_tolerated_makes_honest_replicas_disagree() {
    let awaits = Some(Failure::Invariant("SafetyInv"));
    for (size, liars, seed) in [(3, 1, 1), (4, 2, 20), (7, 3, 69)] {
        let options = SwarmOptions {
            events: 2000,
            size: Some(size),
            liars: Some(liars),
            awaits,
            ..Default::default()
        };
        assert!(swarm::run(pbft(), seed, &options).found.is_some(), "{liars} of {size}");
        let tolerated = SwarmOptions { liars: None, awaits: None, ..options };
        assert_eq!(swarm::run(pbft(), seed, &tolerated).found, None, "{size} replicas");
    }
}

#[test]
fn random_liars_change_every_kind_of_message_replay_stay_silent_and_lose_their_state() {
    let options = SwarmOptions { events: 2000, size: Some(4), ..Default::default() };
    let mut lines = Vec::new();
    for seed in 1..=12 {
        let schedule = swarm::record(pbft(), seed, &options, Failure::Invariant(""));
        lines.extend(schedule.lines.into_iter().map(|(_, line)| line));
    }
    let changes = lines.iter().filter(|it| matches!(it, RecordedAction::Change(..)));
    let changes: String = changes.map(|it| format!("{it:?}")).collect();
    for kind in pbft().messages().iter().chain(&["Reply"]) {
        assert!(changes.contains(&format!("kind: \"{kind}\"")), "no {kind} was changed");
    }
    assert!(lines.iter().any(|it| matches!(it, RecordedAction::Duplicate(_))));
    assert!(lines.iter().any(|it| matches!(it, RecordedAction::Lose(_))));
    assert!(lines.iter().any(|it| matches!(it, RecordedAction::Move(Action::Wipe(_)))));
}

#[test]
fn a_liar_can_quote_a_signature_only_once_it_has_received_it() {
    let (sent, lie) = ("request x=2 as c2\n", "change #2 request=x=2");
    assert!(run(&format!("{ASSIGNED}{sent}{lie}")).err().unwrap().contains("a client's signature"));
    run(&format!("{ASSIGNED}{sent}deliver c2->A\n{lie}")).unwrap();

    // B has prepared x = 1 with the Prepare from C, and asks for view 2.
    let changing = |late: &str| {
        run(&format!(
            "cluster pbft 4\ntimers manual\nnetwork manual\nbyzantine B\nrequest x=1\ndeliver c1->A\n\
             deliver A->* all\ndeliver C->B\ntimeout B\n{late}\nchange B->A ViewChange signers=[A B D]"
        ))
    };
    assert!(changing("").err().unwrap().contains("cannot forge D's signature"));
    changing("deliver D->B").unwrap();
}

#[test]
fn a_liar_can_sign_as_another_replica_only_by_replaying_its_message() {
    let prepared = "cluster pbft 4\ntimers manual\nnetwork manual\nbyzantine B\nrequest x=1\n\
        deliver c1->A\ndeliver A->* all\n";
    let lie = "change B->C Prepare signer=D\n";
    assert!(run(&format!("{prepared}{lie}")).err().unwrap().contains("cannot forge D's signature"));
    let as_primary = run(&format!("{prepared}change B->C Prepare signer=A"));
    assert!(as_primary.err().unwrap().contains("a primary sends no Prepare"));
    let replay = format!("{prepared}deliver D->B\n{lie}");
    run(&format!("{replay}deliver B->C Prepare\nexpect C.prepares = [C D]")).unwrap();
    assert!(
        run(&format!("{replay}change B->C Prepare sequence=2"))
            .err()
            .unwrap()
            .contains("cannot forge")
    );
}

#[test]
fn the_menu_shows_a_forgery_with_its_reason() {
    let menu = run(ASSIGNED).unwrap().world().lies(2);
    let shown = Vec::from_iter(menu.iter().map(|it| (&*it.label, it.refusal.is_some())));
    assert_eq!(
        shown,
        [
            ("Invent the request x←9", true),
            ("Use sequence number 2", false),
            ("Claim view 2", false)
        ]
    );
}

#[test]
fn a_second_liar_among_four_is_allowed_and_ends_the_guarantees() {
    let warning = |text: &str| run(text).unwrap().scene().consequences.warning();
    assert_eq!(warning("cluster pbft 4\nbyzantine A"), None);
    assert_eq!(warning("cluster pbft 7\nbyzantine A B"), None);
    assert_eq!(warning("cluster pbft 4\nbyzantine A B").unwrap(), "Too many liars: no guarantees");
    assert_eq!(warning("cluster pbft 3\nbyzantine A").unwrap(), "No guarantees with a liar");
}

#[test]
fn a_request_takes_24_messages_among_four_replicas_and_84_among_seven() {
    for (size, messages) in [(4, 24), (7, 84)] {
        let session =
            run(&format!("cluster pbft {size}\nrequest x=1\nrun 1s\nexpect c1.heard = done"));
        assert_eq!(session.unwrap().world().sent(), messages);
    }
}

#[test]
fn a_client_shows_how_many_replies_match() {
    let replying = "cluster pbft 4\ntimers manual\nset latency 1ms\nbyzantine B\nrequest get x\nrun 4500us\n\
        change B->c1 reply=9\ndeliver B->c1\ndeliver C->c1\n";
    assert_eq!(run(replying).unwrap().scene().clients[0].matching, Some((1, 2)));
    let client = run(&format!("{replying}deliver D->c1")).unwrap().scene().clients.remove(0);
    assert_eq!((client.matching, client.heard.as_deref()), (None, Some("none")));
}

#[test]
fn a_side_of_four_among_seven_has_no_quorum() {
    let scene = run("cluster pbft 7\npartition A B C D | E F G").unwrap().scene();
    assert_eq!(Vec::from_iter(scene.sides().iter().map(|it| it.has_quorum)), [Some(false); 2]);
}

/// The headline of each key moment at which playback holds, with its tally.
pub fn key_moments(session: &Session) -> Vec<String> {
    let mut all = Vec::new();
    session.history().visit(0, session.position(), &mut |world, _| {
        let Some(moment) = world.new_key_moment() else { return };
        let tally = moment.count.iter().map(|it| format!(" {} of {}", it.known.len(), it.of));
        all.push(fill(moment.headline.says, &moment.facts) + &tally.collect::<String>());
    });
    all
}

#[test]
fn a_request_holds_once_in_each_phase_and_rests_on_its_result() {
    let session = run("cluster pbft 4\nset latency 1ms\nrequest x=1\nrun 1s").unwrap();
    let moments = key_moments(&session);
    let expected = [
        " gives x←1 number 1. 1 of 4",
        " has prepared x←1: three of four agree. 3 of 4",
        " commits x←1. 3 of 4",
        " trusts the result: two replies match. 2 of 4",
    ];

    assert_eq!(moments.len(), expected.len(), "{moments:?}");
    assert!(moments.iter().zip(expected).all(|(it, end)| it.ends_with(end)), "{moments:?}");
    assert_eq!(session.headline().1, "c1 trusts the result: two replies match.");
}

#[test]
fn a_headline_claims_a_quorum_exactly_when_the_tally_has_one() {
    let starts = [
        "4",
        "5",
        "6",
        "7",
        "6\nrule off pbft.quorum-size",
        "4\nset disk 2ms",
        "4\nrule off pbft.commit-quorum",
    ];
    for start in starts {
        let mut session = run(&format!("cluster pbft {start}\nrequest x=1\nrun 100ms")).unwrap();
        for step in 0..=session.last_step() {
            session.seek(step);
            let scene = session.scene();
            let Some(count) = scene.count.filter(|it| !it.has_no_threshold) else { continue };

            let quorums = ["has prepared", "is prepared.", "commits", "is committed", "trusts"];
            let is_claimed = quorums.iter().any(|it| scene.headline.contains(it));
            let is_reached = count.known.len() >= count.needed();
            assert_eq!(is_claimed, is_reached, "{start}, step {step}: {}", scene.headline);
        }
    }
}

#[test]
fn a_lie_that_fails_says_why() {
    let lies = [
        ("request=x=9", "B does not count D's x←9.", "only a Prepare that matches counts"),
        ("sequence=2", "B does not act on D's lie.", "no PrePrepare for sequence number 2"),
        ("view=2", "B does not act on D's lie.", "B has not entered view 2"),
    ];
    for (lie, headline, reason) in lies {
        let text = format!(
            "cluster pbft 4\nnetwork manual\nbyzantine D\nrequest x=1\ndeliver c1->A\n\
             deliver A->* all\nchange D->B Prepare {lie}\ndeliver D->B Prepare"
        );
        let scene = run(&text).unwrap().scene();
        assert_eq!(scene.headline, headline);
        assert!(scene.moment.unwrap().caption.contains(reason), "{lie}");
    }
}

#[test]
fn a_new_view_is_no_election_and_executes_nothing_again() {
    let text = "cluster pbft 4\nrequest x=1\nrun 100ms\ncrash A\nrequest y=2 to B\nrun 2s";
    let session = run(text).unwrap();
    assert!(key_moments(&session).contains(&"View 2 begins: it is B's turn. 3 of 4".to_string()));

    let lines = session.tell(0, session.position());
    let told: String = lines.iter().map(|line| line.text() + "\n").collect();
    assert_eq!(told.matches("has already executed x←1, and will not do so again").count(), 3);
    assert!(!told.contains("elect") && !told.contains("leader"), "{told}");

    let at_replicas = lines.iter().filter(|line| !line.event.citations.is_empty());
    let mut unexplained = at_replicas.filter(|line| line.why.is_empty());
    assert_eq!(unexplained.next().map(|line| &line.says), None);
}
