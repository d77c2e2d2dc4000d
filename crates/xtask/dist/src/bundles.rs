//! The files that are fetched later: each part of the program with the small pieces that it shares with others, in one
//! file.
//!
//! The splitter makes a piece of every set of functions that the same parts share: dozens of some hundred bytes, each
//! of them a request, and none of them compresses. A piece that several files hold costs less than that.
//!
//! A part named `NAME_after_OTHER` is requested only by the code of the part `OTHER`, so its file leaves out that part's pieces.
//! Most pages come after the part `scenarios`, which their files' names do not repeat.

use anyhow::{Context, Result};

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
    let mut loads = String::new();
    for (part, needs) in &parts.needs {
        let piece = |name: &String| {
            let piece = parts.later.get_key_value(name);
            piece.with_context(|| format!("the splitter did not produce {name}"))
        };
        let loaded = loaded_before(parts, part)?;
        let missing = needs.iter().filter(|name| !loaded.contains(name));
        let pieces = missing.map(piece).collect::<Result<Vec<_>>>()?;
        let file = write(part, &packed(&pieces))?;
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

/// Pieces in one file: a line of JSON with the name and the length of each, and the pieces one after the other.
fn packed(pieces: &[(&String, &Vec<u8>)]) -> Vec<u8> {
    let lengths: Vec<_> = pieces.iter().map(|(name, bytes)| (name, bytes.len())).collect();
    let mut whole = format!("{}\n", serde_json::json!(lengths)).into_bytes();
    pieces.iter().for_each(|(_, bytes)| whole.extend_from_slice(bytes));
    whole
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_part_lies_in_a_file_behind_the_pieces_that_it_needs() {
        let owned = |name: &str| name.to_owned();
        let later = [("shared", vec![1, 2]), ("one", vec![3]), ("two", vec![4]), ("more", vec![5])];
        let needs = [
            ("one", ["shared", "one"]),
            ("two", ["shared", "two"]),
            ("two_after_one", ["shared", "more"]),
        ];
        let parts = Parts {
            main: Vec::new(),
            later: later.into_iter().map(|(name, bytes)| (owned(name), bytes)).collect(),
            needs: needs
                .iter()
                .map(|(part, names)| (owned(part), names.map(owned).into()))
                .collect(),
            shares: owned("memory"),
            canary: String::new(),
        };
        let mut written = Vec::new();
        let script = bundle(&parts, |name, bytes| {
            written.push(bytes.to_owned());
            Ok(format!("{name}.bin"))
        });
        let script = script.unwrap();
        assert!(script.contains("const { memory } = initSync"));
        assert!(script.contains("__wasm_split_load_two = load(\"./two.bin\");"));
        assert_eq!(written[0], b"[[\"shared\",2],[\"one\",1]]\n\x01\x02\x03");
        assert_eq!(written[1], b"[[\"shared\",2],[\"two\",1]]\n\x01\x02\x04");
        assert_eq!(written[2], b"[[\"more\",1]]\n\x05");
    }
}
