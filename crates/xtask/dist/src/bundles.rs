//! The files that are fetched later: one for each part of the program, with the pieces that it shares with other parts.
//!
//! A piece that several files hold costs less than a request of its own. All code of a file is one
//! module. Its data is outside that module, so that the loader can skip the segments that another
//! file has brought: writing them a second time would reset their variables.
//!
//! A part named `NAME_after_OTHER` is requested only by the code of the part `OTHER`, so its file leaves out that part's pieces.
//! Most pages come after the part `scenarios`, which their files' names do not repeat.

use anyhow::{Context, Result};

use crate::merge;
use crate::split::Parts;

/// The part that holds the parser and the conditions.
pub const SCENARIOS: &str = "scenarios";

/// The name of a part's file, and of the part in the list of first screens.
pub fn short_name(part: &str) -> &str {
    part.trim_suffix("_after_scenarios")
}

/// Writes every file with `write`, which returns its name in `dist/`, and makes the script that loads them; it imports
/// the program as `{{main}}`.
pub fn bundle(
    parts: &Parts,
    mut write: impl FnMut(&str, &[u8]) -> Result<String>,
) -> Result<String> {
    let mut loads = String::new();
    for (part, needs) in &parts.needs {
        let loaded = loaded_before(parts, part)?;
        let own = parts.later.iter().filter(|(it, _)| needs.contains(it) && !loaded.contains(it));
        let pieces = Vec::from_iter(own.map(|(_, piece)| piece.as_slice()));

        let file = write(part, &packed(&pieces)?)?;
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

/// The file for these pieces: a line of JSON with the address and the length of each data segment,
/// then the segments, and then the module.
fn packed(pieces: &[&[u8]]) -> Result<Vec<u8>> {
    let segments = merge::data(pieces)?;
    let list = Vec::from_iter(segments.iter().map(|(address, bytes)| (address, bytes.len())));

    let mut file = format!("{}\n", serde_json::json!(list)).into_bytes();
    file.extend(segments.into_values().flatten());
    file.extend(merge::code(pieces)?);
    Ok(file)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::merge::tests::{contents, piece};
    use std::collections::BTreeMap;

    /// The slots that a file fills, and the address of each byte of its data.
    fn unpacked(file: &[u8]) -> (Vec<i32>, BTreeMap<u8, i32>) {
        let (list, mut rest) = file.split_at(file.iter().position(|it| *it == b'\n').unwrap() + 1);
        let mut data = BTreeMap::new();
        for (address, length) in serde_json::from_slice::<Vec<(i32, usize)>>(list).unwrap() {
            data.extend(rest.split_off(..length).unwrap().iter().copied().zip(address..));
        }
        (contents(rest).0, data)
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
        assert_eq!(files["other"].1, [(1, 1), (2, 2)].into());
        assert_eq!(files["scenarios"].1, [(1, 1), (3, 3)].into());
    }
}
