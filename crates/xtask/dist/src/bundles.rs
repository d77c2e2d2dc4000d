//! The files that are fetched later: one for each part of the program, with the pieces that it shares with other parts.
//!
//! A piece that several files hold costs less than a request of its own. All code of a file is one module. Its data is in further
//! modules, whose names are the same in all files that hold them, because writing data a second time would reset its variables.
//!
//! A part named `NAME_after_OTHER` is requested only by the code of the part `OTHER`, so its file leaves out that part's pieces.
//! Most pages come after the part `scenarios`, which their files' names do not repeat.

use std::collections::BTreeMap;

use anyhow::{Context, Result};

use crate::merge;
use crate::split::Parts;

/// The part that holds the parser and the conditions.
pub const SCENARIOS: &str = "scenarios";

/// The name of a part's file, and of the part in the list of first screens.
pub fn short_name(part: &str) -> &str {
    part.strip_suffix("_after_scenarios").unwrap_or(part)
}

/// Writes every file with `write`, which returns its name in `dist/`, and makes the script that loads them; it imports
/// the program as `{{main}}`.
pub fn bundle(
    parts: &Parts,
    mut write: impl FnMut(&str, &[u8]) -> Result<String>,
) -> Result<String> {
    let mut files = BTreeMap::new();
    for (part, needs) in &parts.needs {
        let loaded = loaded_before(parts, part)?;
        files.insert(part, Vec::from_iter(needs.iter().filter(|name| !loaded.contains(name))));
    }
    // The pieces that are in exactly the same files share a module for their data.
    let mut groups = BTreeMap::<Vec<&String>, Vec<&[u8]>>::new();
    for (name, piece) in &parts.later {
        let holders =
            files.iter().filter(|(_, names)| names.contains(&name)).map(|(part, _)| *part);
        groups.entry(holders.collect()).or_default().push(piece);
    }
    let mut loads = String::new();
    for part in files.into_keys() {
        let (mut modules, mut all) = (Vec::new(), Vec::new());
        for (number, (_, pieces)) in
            groups.iter().enumerate().filter(|(_, (it, _))| it.contains(&part))
        {
            modules.extend(merge::data(pieces)?.map(|data| (number.to_string(), data)));
            all.extend(pieces);
        }
        modules.push((part.clone(), merge::code(&all)?));
        let file = write(part, &packed(&modules))?;
        loads += &format!("export const __wasm_split_load_{part} = load(\"./{file}\");\n");
    }
    let script = include_str!("later.js").replace("{{shares}}", &parts.shares);
    Ok(script.replace("{{canary}}", &parts.canary).replace("{{loads}}", &loads))
}

/// The pieces that are certain to be there when a part is requested.
fn loaded_before<'a>(parts: &'a Parts, part: &str) -> Result<Vec<&'a String>> {
    let Some((_, earlier)) = part.split_once("_after_") else { return Ok(Vec::new()) };
    let found = parts.needs.iter().find(|(name, _)| short_name(name) == earlier);
    let (name, pieces) =
        found.with_context(|| format!("{part} is named after a part that does not exist"))?;
    Ok(loaded_before(parts, name)?.into_iter().chain(pieces).collect())
}

/// Modules in one file: a line of JSON with the name and the length of each, followed by the modules.
fn packed(modules: &[(String, Vec<u8>)]) -> Vec<u8> {
    let lengths: Vec<_> = modules.iter().map(|(name, bytes)| (name, bytes.len())).collect();
    let mut whole = format!("{}\n", serde_json::json!(lengths)).into_bytes();
    modules.iter().for_each(|(_, bytes)| whole.extend_from_slice(bytes));
    whole
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::merge::tests::{contents, piece};

    /// The slots that a file fills, and the name of the module that writes each byte of its data.
    fn unpacked(file: &[u8]) -> (Vec<i32>, BTreeMap<u8, String>) {
        let (list, mut rest) = file.split_at(file.iter().position(|it| *it == b'\n').unwrap() + 1);
        let (mut slots, mut data) = (Vec::new(), BTreeMap::new());
        for (name, length) in serde_json::from_slice::<Vec<(String, usize)>>(list).unwrap() {
            let (own_slots, bytes) = contents(rest.split_off(..length).unwrap());
            slots.extend(own_slots);
            data.extend(bytes.into_iter().map(|byte| (byte, name.clone())));
        }
        (slots, data)
    }

    #[test]
    fn a_file_holds_the_pieces_of_its_part_except_those_that_came_before() {
        let later =
            ["1", "2", "3", "4", "5"].map(|it| (it.to_owned(), piece(it.parse().unwrap(), 8)));
        let needs = [
            ("other", "1 2"),
            ("scenarios", "1 3"),
            ("two_after_one", "1 4 5"),
            ("one_after_scenarios", "3 4"),
        ];
        let needs =
            needs.map(|(part, names)| (part.into(), names.split(' ').map(String::from).collect()));
        let (later, needs) = (later.into(), needs.into());
        let parts = Parts {
            main: Vec::new(),
            later,
            needs,
            shares: "memory".into(),
            canary: String::new(),
        };
        let mut files = BTreeMap::new();
        let script = bundle(&parts, |name, bytes| {
            files.insert(short_name(name).to_owned(), unpacked(bytes));
            Ok(format!("{name}.bin"))
        });
        let script = script.unwrap();
        assert!(script.contains("const { memory } = initSync"));
        assert!(script.contains("__wasm_split_load_other = load(\"./other.bin\");"));
        let slots = ["other", "scenarios", "one", "two_after_one"].map(|it| files[it].0.clone());
        assert_eq!(slots, [vec![1, 2], vec![1, 3], vec![4], vec![5]]);
        let (other, scenarios) = (&files["other"].1, &files["scenarios"].1);
        assert_eq!(other[&1], scenarios[&1], "shared data has one name");
        assert!(other[&2] != other[&1] && other[&2] != scenarios[&3]);
    }
}
