//! Named sets of tests, read from a folder like `content/exercises/tests/`. The page gets them inside compiled lessons.

use super::plan::Plan;
use super::search::SearchPlan;
use crate::assets::live::current_text;
use crate::scenario::word::unknown;
use serde::Deserialize;

/// The path and text of each file in `content/exercises/tests/`.
const BUILT_IN: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/exercise_tests.rs"));

const INDEX: &str = "suites.toml";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Index {
    suite: Vec<Suite>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Suite {
    name: String,
    /// An earlier suite, whose rules and stories come first.
    includes: Option<String>,
    #[serde(default)]
    rules: Vec<String>,
    #[serde(default)]
    stories: Vec<String>,
    search: SearchPlan,
}

/// Each suite's name and tests.
pub struct Suites(Vec<(String, Plan)>);

impl Suites {
    pub fn built_in() -> Result<Suites, String> {
        Suites::read(&|path| {
            let file = BUILT_IN.iter().find(|(known, _)| *known == path);
            let (_, text) = file.ok_or_else(|| format!("{path} does not exist"))?;
            Ok(current_text(text, || format!("content/exercises/tests/{path}")).to_string())
        })
    }

    /// `file` returns the text at a path inside the folder.
    pub fn read(file: &dyn Fn(&str) -> Result<String, String>) -> Result<Suites, String> {
        let index: Index =
            toml::from_str(&file(INDEX)?).map_err(|why| format!("{INDEX}: {why}"))?;
        let mut suites = Suites(Vec::new());
        for Suite { name, includes, rules, stories, search } in index.suite {
            let included = includes.map(|earlier| suites.plan(&earlier)).transpose()?;
            let (mut all_rules, mut all_stories) =
                included.map(|plan| (plan.rules, plan.stories)).unwrap_or_default();
            for rule in rules {
                all_rules.push(file(&format!("rules/{rule}.scenario"))?);
            }
            for story in stories {
                all_stories.push(file(&format!("stories/{story}.scenario"))?);
            }
            suites.0.push((name, Plan { rules: all_rules, stories: all_stories, search }));
        }
        Ok(suites)
    }

    pub fn names(&self) -> Vec<&str> {
        self.0.iter().map(|(name, _)| name.as_str()).collect()
    }

    pub fn plan(&self, name: &str) -> Result<Plan, String> {
        let found = self.0.iter().find(|(known, _)| known == name);
        found
            .map(|(_, plan)| plan.clone())
            .ok_or_else(|| unknown("test suite", name, &self.names()))
    }
}
