//! A list in the manual that repeats the code has the same members as the code.

use super::reading::{Names, fields, first_column, listed, literals, names, passage, unwrapped};
use crate::support::program::quorarium;
use quorarium::web::embed::options::{Controls, Theme};
use quorarium::web::embed::snippets::Tool;
use quorarium_core::catalog;
use quorarium_core::catalog::custom::is_custom;
use quorarium_core::lesson::Control;
use quorarium_core::link::ready::READY_LABS;
use quorarium_core::link::{Link, QUESTION_PARAMETERS, View};
use quorarium_core::picture::charts::diagram::DIAGRAMS;
use quorarium_core::scenario::picture_parts::PicturePart;
use quorarium_core::scenario::presets::LECTURE_CARDS;
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_core::tools::exercise::catalog::EXERCISE_LESSONS;
use quorarium_core::tools::exercise::suites::Suites;
use quorarium_core::tools::practice::Group;
use quorarium_engine::multi_raft::variables;
use quorarium_engine::protocols::PROTOCOLS;

const CLI: &str = "docs/cli.md";
const EMBEDDING: &str = "docs/embedding.md";
const LAB: &str = "docs/lab.md";
const LESSONS: &str = "docs/lessons.md";
const SYSTEMS: &str = "docs/systems.md";

#[test]
fn the_lectures_are_listed_with_their_names_and_titles() {
    let page = "docs/teaching.md";
    let mut ids = Names::new();

    for card in LECTURE_CARDS {
        let id = format!("{}/{}", card.protocol, card.name);
        let row = format!("| `{id}` | {} |", card.title);
        assert!(unwrapped(page).contains(&row), "{page} lacks the row {row}");
        ids.insert(id);
    }
    assert_eq!(first_column(page, "## Ready-made lectures"), ids);
}

#[test]
fn the_commands_are_those_of_the_help() {
    let (_, help, _) = quorarium(&["--help"]);
    let lines = help.lines().skip_while(|line| *line != "Commands:").skip(1);
    let commands = lines.map_while(|line| line.split_whitespace().next());

    assert_eq!(first_column(CLI, "## Commands"), names(commands.filter(|it| *it != "help")));
}

#[test]
fn the_events_and_fields_of_the_json_output_are_listed() {
    let events = literals("crates/engine/src/sim/event.rs", "pub fn name(", "\n}");
    assert_eq!(listed(CLI, "| `event` |", "|"), events);

    let of = |name| fields("crates/core/src/session/reporting/json.rs", name);
    assert_eq!(first_column(CLI, "| Step field"), of("Step"));
    assert_eq!(
        first_column(CLI, "| Final field"),
        &of("State") | &names(["final", "warnings", "start", "reason"])
    );
    assert_eq!(first_column(CLI, "| Field in `cluster`"), of("Node"));
    assert_eq!(listed(CLI, "| `inFlight` |", "|"), of("Message"));
    assert_eq!(listed(CLI, "| `cuts` |", "|"), of("Direction"));
    assert_eq!(listed(CLI, "| `clients` |", "("), of("Client"));
    assert_eq!(listed(CLI, "| `log` |", "|"), of("Entry"));
    assert_eq!(listed(CLI, "| `timers` |", "|"), of("Timer"));
}

#[test]
fn the_labs_and_the_parameters_of_their_links_are_listed() {
    let labs = catalog::entries().map(|it| it.name).filter(|name| !is_custom(name));
    assert_eq!(listed(LAB, "The labs are", "."), names(labs));
    assert_eq!(listed(LAB, "The menu lists", "."), names(READY_LABS.iter().map(|it| it.name)));
    assert_eq!(listed(LAB, "| `v` |", "|"), names(View::ALL.iter().map(|it| it.name())));

    // Of the strings in the parser, the parameters are those that it does not reject as unknown.
    let parser = passage("crates/core/src/link.rs", "fn take(", "fn print(");
    let is_known = |name: &&str| {
        let (_, problems) = Link::parse(&format!("{name}=1"));
        name.chars().all(char::is_lowercase) && !problems.concat().contains("known parameter")
    };
    let parameters = parser.split('"').filter(is_known).chain(QUESTION_PARAMETERS);
    assert_eq!(
        first_column(LAB, "### Links"),
        names(parameters.chain(["story", "picture", "what-if", "stop", "lab"]))
    );
}

/// The titles of the protocols that accept these statements about their last node.
fn protocols_accepting(statements: &str) -> Names {
    let accepting = PROTOCOLS.iter().filter(|protocol| {
        let cluster = format!("cluster {} {}\nrun 1s\n", protocol.name, protocol.lab_size());
        let written = format!("{cluster}request x=1\nrun 1s\n");

        [cluster, written].iter().any(|start| {
            let state = run_scenario(start, "start", true).end;
            state.is_some_and(|state| {
                let statements = statements.replace("NODE", &state.cluster.last().unwrap().name);
                run_scenario(&format!("{start}{statements}"), "probe", false).code == 0
            })
        })
    });
    names(accepting.map(|protocol| protocol.title))
}

#[test]
fn the_protocols_that_support_a_fault_are_listed() {
    let titles =
        |path, start, end| names(passage(path, start, end).replace(" and ", ", ").split(", "));

    let liars = protocols_accepting("byzantine NODE");
    assert_eq!(titles("README.md", "only those of ", " can be Byzantine"), liars);
    assert_eq!(titles(LAB, "## Byzantine faults In ", ", click"), liars);

    let corruptible = protocols_accepting("crash NODE\ncorrupt NODE from 1");
    assert_eq!(titles(SYSTEMS, "`corrupt` shortens the logs of ", ", but"), corruptible);
}

#[test]
fn the_keys_of_a_lesson_are_listed() {
    for (heading, module, name) in [
        ("## The file", "compile", "FrontMatter"),
        ("### Questions", "compile/blocks", "PredictText"),
        ("### Goals", "compile/goal", "DoText"),
        ("### Sliders", "compile/slider", "SliderText"),
        ("## Exercises", "compile/exercise", "ExerciseText"),
        ("### The search", "compile/exercise/plan", "SearchText"),
    ] {
        let keys = fields(&format!("crates/core/src/lesson/{module}.rs"), name);
        assert_eq!(first_column(LESSONS, heading), keys, "{heading}");
    }
}

#[test]
fn the_blocks_of_a_lesson_and_their_words_are_listed() {
    let blocks = literals("crates/core/src/lesson/compile/blocks.rs", "const WORDS", "\n];");
    assert_eq!(first_column(LESSONS, "## Blocks"), blocks);
    assert_eq!(listed(LESSONS, "| `controls` |", "|"), names(Control::ALL.map(Control::name)));
    let details = PicturePart::INTRODUCED.iter().map(|(_, word)| *word);
    assert_eq!(listed(LESSONS, "The elements are", "|"), names(details));
    assert_eq!(listed(LESSONS, "The diagrams are", "."), names(DIAGRAMS.iter().map(|it| it.name)));

    let counts = literals("crates/core/src/scenario/subject.rs", "fn parse(words", "\n}");
    assert_eq!(first_column("docs/pictures.md", "| `count` |"), counts);
}

#[test]
fn the_exercises_their_suites_and_the_practice_groups_are_listed() {
    let page = "docs/write.md";
    let mut routes = listed(page, "sets of exercises", "**Run**");
    routes.retain(|it| it.starts_with('#'));
    assert_eq!(routes, names(EXERCISE_LESSONS.iter().map(|it| format!("#/write/{}", it.id))));

    let suites = &first_column(page, "| Suite") | &listed(page, "`cluster custom` are", ".");
    assert_eq!(suites, names(Suites::built_in().unwrap().names()));
    assert_eq!(listed("docs/practice.md", "or the groups", "."), names(Group::ALL.map(Group::id)));
}

#[test]
fn the_regions_and_the_letters_of_formulas_are_listed() {
    let page = "docs/experiments.md";
    let regions = literals("crates/engine/src/sim/local.rs", "const REGIONS", "\n];");
    assert_eq!(listed(page, "The regions are", "."), regions);

    let letters = literals("crates/core/src/tools/experiment/formula.rs", "const LETTERS", "\n];");
    assert_eq!(&letters - &listed(page, "## Formulas", "## Loads"), Names::new());
}

#[test]
fn the_recipes_and_the_variables_of_multi_raft_are_listed() {
    let recipes = literals("crates/core/src/services/recipe.rs", "const KINDS", "\n];");
    assert_eq!(first_column(SYSTEMS, "| Recipe"), &recipes | &names(["use", "release"]));

    fn of<T>(variables: &[variables::Named<T>]) -> Names {
        names(variables.iter().map(|(name, _)| name))
    }
    assert_eq!(listed(SYSTEMS, "| Scope |", "| A store"), of(variables::GLOBALS));
    assert_eq!(listed(SYSTEMS, "| A store, `s4` |", "|"), of(variables::OF_STORES));
    assert_eq!(listed(SYSTEMS, "| A range, `r7` |", "."), of(variables::OF_RANGES));
    assert_eq!(listed(SYSTEMS, "| A client, `c1` |", "|"), of(variables::OF_CLIENTS));
}

#[test]
fn the_options_of_an_embed_are_listed() {
    assert_eq!(listed(EMBEDDING, "| `theme` |", "|"), names(Theme::ALL.map(|it| it.1)));
    assert_eq!(listed(EMBEDDING, "| `controls` |", "|"), names(Controls::ALL.map(|it| it.1)));

    let tools = passage(EMBEDDING, "writes the code for", "Each takes");
    for (_, tool) in Tool::ALL {
        assert!(tools.contains(tool), "{EMBEDDING} does not list {tool}");
    }

    let script = "static/embed.js";
    let attributes = passage(script, "const PLAIN = ['", "']");
    let attributes = names(attributes.split("', '").chain(["step", "lang"]));
    assert_eq!(first_column(EMBEDDING, "| Attribute"), attributes);
    assert_eq!(passage(EMBEDDING, "sandbox=\"", "\""), passage(script, "sandbox = '", "'"));
}

#[test]
fn the_parts_of_the_plain_picture_are_listed() {
    let words =
        quorarium_core::scenario::picture_parts::PicturePart::NAMED.iter().map(|(_, word)| word);
    assert_eq!(first_column("docs/pictures.md", "## Parts"), names(words));
}
