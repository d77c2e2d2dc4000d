//! The README's scenario runs, its picture's description is true, and it links to every protocol.

use super::reading::{passage, read};
use quorarium::catalog::SERVICES;
use quorarium::presets;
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
    let step = passage("README.md", "#/lab/raft?scenario=figure-8&k=", " ").parse().unwrap();
    let figure = presets::named("raft", "figure-8").unwrap();
    let mut session = open_scenario(figure.text).unwrap().session;
    session.seek(step);

    for claim in [
        "leader = S1 and S1.currentTerm = 4",
        "S5.up = false",
        "count(log contains 2:x=2) = 3",
        "not committed contains x=2",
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
