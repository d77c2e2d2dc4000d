//! Every rule has its lines of source, which the page shows beside what the paper says.

#[path = "../../crates/xtask/src/rule_source.rs"]
mod rule_source;

use quorarium_core::catalog;
use quorarium_core::scenario::presets;
use quorarium_core::session::opening::open::open_scenario;
use std::collections::BTreeSet;
use std::path::Path;

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_rule_of_every_protocol_has_source_lines() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let folders = rule_source::protocols(root).unwrap();
    for kind in catalog::loaded() {
        let module = kind.profile().name.replace('-', "_");
        assert!(folders.contains(&module), "{module} has no folder");
        let found = rule_source::of_protocol(root, &module).unwrap();
        for rule in kind.profile().rules {
            let excerpt = found.get(rule.id).unwrap_or_else(|| panic!("{} has no source", rule.id));
            let lines: Vec<&str> = excerpt.text.lines().collect();
            assert!((2..=60).contains(&lines.len()), "{}: {excerpt:?}", rule.id);
            let file = std::fs::read_to_string(root.join(&excerpt.file)).unwrap();
            let there = file.lines().nth(excerpt.first - 1).unwrap();
            assert_eq!(there.trim(), lines[0].trim(), "{}", rule.id);
        }
        let is_rule = |key: &&String| {
            let id = key.split('@').next().unwrap();
            catalog::loaded().any(|it| it.profile().rules.iter().any(|rule| rule.id == id))
        };
        assert_eq!(found.keys().find(|id| !is_rule(id)), None);
    }
}

#[test]
fn rules_whose_constants_share_a_name_show_their_own_code() {
    let found = rule_source::of_protocol(Path::new(env!("CARGO_MANIFEST_DIR")), "etcd").unwrap();
    for name in ["hold", "list", "refuse"] {
        let shown: Vec<_> =
            found.iter().filter(|(id, _)| id.ends_with(&format!(".{name}"))).collect();
        let recipe = &found[&format!("recipe.{name}")];

        assert!(
            !recipe.file.contains("kubernetes") && !recipe.file.ends_with("server.rs"),
            "{recipe:?}"
        );
        assert_eq!(shown.iter().filter(|(_, excerpt)| *excerpt == recipe).count(), 1, "{name}");
    }
}

#[test]
fn a_rule_that_several_functions_cite_shows_the_one_that_ran() {
    let found = rule_source::of_protocol(Path::new(env!("CARGO_MANIFEST_DIR")), "pbft").unwrap();
    let stories = ["normal-case", "catching-up"].map(|name| presets::named("pbft", name).unwrap());

    let mut files = BTreeSet::new();
    for story in stories {
        let mut session = open_scenario(story.text).unwrap().session;
        session.seek(0);
        for _ in 0..session.last_step() {
            let step = session.step_traced().unwrap();
            for citation in
                step.event.citations.iter().filter(|it| it.rule.id == "pbft.nothing-new")
            {
                let key = format!("pbft.nothing-new@{}", citation.site.name().unwrap());
                files.insert(found[&key].file.rsplit('/').next().unwrap());
            }
        }
    }
    assert!(files.contains("agreement.rs") && files.contains("state_transfer.rs"), "{files:?}");
}
