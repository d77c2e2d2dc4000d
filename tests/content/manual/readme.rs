//! The README's scenario runs, its picture's description is true, and it links to every protocol.

use super::reading::{passage, read};
use quorarium::catalog::SERVICES;
use quorarium::protocols::PROTOCOLS;
use quorarium::scenario::parse::parse_statement;
use quorarium::session::open::open_scenario;
use quorarium::session::runner::run_scenario;

#[test]
fn the_scenario_passes_and_fails_without_its_partition() {
    let readme = read("README.md");
    let lines = readme.lines().skip_while(|line| !line.starts_with("```scenario")).skip(1);
    let mut lines = Vec::from_iter(lines.take_while(|line| *line != "```"));
    assert_eq!(lines.len(), 10);

    let outcome = run_scenario(&lines.join("\n"), "README.md", false);
    assert_eq!(outcome.complaint, "");
    assert_eq!(outcome.warnings, []);

    lines.retain(|line| !line.starts_with("partition") && *line != "heal");
    let complaint = run_scenario(&lines.join("\n"), "README.md", false).complaint;
    assert!(complaint.contains("committed"), "{complaint}");
}

#[test]
fn the_description_of_the_picture_is_true_at_its_step() {
    let file = passage("README.md", "the last step of ", " ");
    let mut session = open_scenario(&read(&file)).unwrap().session;
    assert!(session.scene().moment.unwrap().caption.starts_with("C's reply decides it."));

    for claim in [
        "leader = A and A.commitIndex = 10",
        "A.matchIndex[B] = 10 and A.matchIndex[C] = 10",
        "D.log.length = 10 and A.matchIndex[D] = 9",
        "E.log.length < 10",
    ] {
        let expectation = parse_statement(&format!("expect {claim}")).unwrap();
        assert_eq!(session.perform(&expectation), Ok(()));
    }
}

#[test]
fn every_protocol_and_service_has_a_link_to_its_source() {
    let readme = read("README.md");

    for (folder, entries) in
        [("engine/src/protocols", &PROTOCOLS[..]), ("core/src/services", &SERVICES[..])]
    {
        for entry in entries {
            let link = format!("](crates/{folder}/{}.rs)", entry.name.replace('-', "_"));
            assert!(readme.contains(&link), "README.md lacks the link {link}");
        }
    }
}
