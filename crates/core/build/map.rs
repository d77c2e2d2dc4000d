//! Compiles `content/map.toml` into one list for each kind of name, so that a page downloads only the kinds that it links from.

use super::content_lists::{strings, table, write_list};
use super::watched;

const MAP: &str = "content/map.toml";

/// The keys of a lesson's table that hold names.
const KINDS: [&str; 4] = ["labs", "rules", "scenarios", "comparisons"];

/// The key that holds the number of a part for each rule.
const GOALS: &str = "goals";

pub fn write_all() {
    let map = table(&watched(MAP));
    for (lesson, row) in &map {
        for key in row.as_table().into_iter().flat_map(toml::Table::keys) {
            let is_known = key == GOALS || KINDS.contains(&key.as_str());
            assert!(
                is_known,
                "{MAP}: [{lesson}] has \"{key}\", which is not {GOALS} or one of {KINDS:?}"
            );
        }
    }

    for kind in KINDS {
        let row = |(lesson, row): (&String, &toml::Value)| {
            Some(format!("({lesson:?}, {:?})", strings(Some(row.get(kind)?)).join(" ")))
        };
        write_list(&format!("map_{kind}"), map.iter().filter_map(row));
    }

    let goals = map.iter().flat_map(|(lesson, row)| {
        let goals = row.get(GOALS).and_then(toml::Value::as_table).into_iter().flatten();
        goals.map(move |(rule, part)| {
            format!("({rule:?}, {lesson:?}, {})", part.as_integer().unwrap_or_default())
        })
    });
    write_list("map_goals", goals);
}
