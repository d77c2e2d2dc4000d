//! The README's scenario runs,  and it links to every protocol.

use super::reading::read;
use quorarium_core::catalog::SERVICES;
use quorarium_engine::protocols::PROTOCOLS;

use quorarium_core::session::reporting::runner::run_scenario;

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
