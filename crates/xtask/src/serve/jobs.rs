//! Decides from the path of an edited file what the development server has to do.

use crate::data::Data;

/// A program that Cargo compiles.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rust {
    WebApp,
    /// The command line that compiles the content. All data is written again afterward.
    Generator,
}

impl Rust {
    pub const ALL: [Rust; 2] = [Rust::WebApp, Rust::Generator];
}

/// Work that needs no Rust build, in the order in which it is done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Job {
    Data(Data),
    NpmBundles,
    /// `index.html`, the files that it links to, and the current text of the style sheets and scenarios.
    Shell,
}

impl Job {
    /// True if `crates/core/build.rs` lists the titles or the names of what this job compiles.
    pub fn may_change_lists(&self) -> bool {
        use Data::{Exercises, Experiments, Languages, Lessons, Scenarios, Summaries};
        matches!(
            self,
            Job::Data(Lessons | Exercises | Experiments | Languages | Scenarios | Summaries)
        )
    }
}

#[derive(Debug, PartialEq)]
pub struct Work {
    pub jobs: &'static [Job],
    pub rust: &'static [Rust],
}

/// Each row has the start of a path, and the work for it. The first row that matches applies.
const RULES: &[(&str, &[Job], &[Rust])] = &[
    ("lessons/", &[Job::Data(Data::Lessons)], &[]),
    ("docs/", &[Job::Data(Data::Manual)], &[]),
    ("static/", &[Job::Shell], &[]),
    ("index.html", &[Job::Shell], &[]),
    ("bundles/", &[Job::NpmBundles, Job::Shell], &[]),
    ("content/scenarios/compare/", &[Job::Data(Data::Scenarios), Job::Shell], &[]),
    ("content/scenarios/multi-raft/", &[Job::Data(Data::Scenarios), Job::Shell], &[]),
    (
        "content/scenarios/",
        &[Job::Data(Data::Scenarios), Job::Shell, Job::Data(Data::Summaries)],
        &[],
    ),
    ("content/find/", &[Job::Data(Data::Scenarios), Job::Shell], &[]),
    ("content/figures/", &[Job::Shell], &[]),
    ("content/experiments/", &[Job::Data(Data::Experiments)], &[]),
    ("content/questions/", &[Job::Data(Data::Manual)], &[]),
    ("content/errors.toml", &[], &[Rust::Generator]),
    ("content/summaries/", &[Job::Data(Data::Summaries)], &[]),
    ("content/languages/template.toml", &[], &[Rust::Generator]),
    ("content/languages/renamed.toml", &[], &[Rust::Generator]),
    ("content/languages/", &[Job::Data(Data::Languages)], &[]),
    ("content/exercises/node.d.ts", &[], &[Rust::WebApp]),
    ("content/exercises/skeleton.js", &[], &Rust::ALL),
    ("content/exercises/", &[Job::Data(Data::Exercises)], &[]),
    ("content/README.md", &[], &[]),
    ("content/python/", &[], &[]),
    ("crates/xtask/", &[], &[]),
    ("src/web", &[], &[Rust::WebApp]),
    ("src/cli", &[], &[Rust::Generator]),
    ("crates/core/src/site/static_pages", &[], &[Rust::Generator]),
];

/// The work after an edit to a file. A file that no rule knows may affect everything.
pub fn after_edit(path: &str) -> Work {
    let rule = RULES.iter().find(|(start, ..)| path.starts_with(start));
    rule.map_or(Work { jobs: &[], rust: &Rust::ALL }, |(_, jobs, rust)| Work { jobs, rust })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::project::Project;
    use crate::sources;

    #[test]
    fn lessons_scenarios_languages_and_styles_need_no_rust_build() {
        let paths = sources::files(&Project::find().unwrap().root).into_iter();
        let paths: Vec<String> = paths.map(|it| it.to_string_lossy().replace('\\', "/")).collect();
        for ending in [".md", ".scenario", "/de.toml", ".css"] {
            let content =
                paths.iter().filter(|it| !it.starts_with("src/") && !it.starts_with("crates/"));
            let content: Vec<_> = content
                .filter(|path| path.ends_with(ending) && *path != "content/README.md")
                .collect();
            assert!(!content.is_empty(), "{ending}");
            for path in content {
                let work = after_edit(path);
                assert!(work.rust.is_empty() && !work.jobs.is_empty(), "{path}: {work:?}");
            }
        }
    }

    #[test]
    fn a_page_rebuilds_only_the_web_app_and_shared_code_rebuilds_both_programs() {
        assert_eq!(after_edit("src/web/lab/page.rs").rust, [Rust::WebApp]);
        for path in [
            "crates/core/src/picture/layouts/stage.rs",
            "crates/engine/src/sim.rs",
            "build.rs",
            "Cargo.lock",
        ] {
            assert_eq!(after_edit(path).rust, Rust::ALL, "{path}");
        }
    }

    #[test]
    fn a_new_file_of_listed_content_checks_the_lists() {
        for folder in ["scenarios/raft", "scenarios/compare", "find/raft", "summaries"] {
            let work = after_edit(&format!("content/{folder}/new.scenario"));
            assert!(work.jobs.iter().any(Job::may_change_lists), "{folder}");
        }
    }

    #[test]
    fn every_rule_names_something_that_exists() {
        let root = Project::find().unwrap().root;
        for (start, ..) in RULES {
            assert!(root.join(start).exists(), "{start}");
        }
    }
}
