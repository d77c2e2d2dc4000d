//! Reads the names of a class from a plain list or a gradebook. The page and the command line must agree on each name, because it
//! determines the student's worksheet.

mod columns;
mod heading;
mod name;
mod plain;
mod table;

pub use columns::names;
pub use heading::is_heading;
pub use name::{Listed, normalized};
pub use table::lines;

use std::collections::BTreeMap;

/// Receives each warning.
type Warn<'w> = &'w dyn Fn(String);

/// What to do about a wrong column. The page has no option for it.
const CHOOSE: &str = if cfg!(target_arch = "wasm32") {
    "paste only the column with the names"
} else {
    "choose the column with --name-column, by its heading or its number"
};

/// A longer line is not a name, so the file is probably not a list of names.
const LETTERS_MAX: usize = 120;

/// The normalized names, unless one of them cannot have a sheet of its own.
pub fn checked(listed: Vec<Listed>, warn: Warn) -> Result<Vec<String>, String> {
    let (mut all, mut spellings, mut sheets) = (Vec::new(), BTreeMap::new(), BTreeMap::new());
    for Listed { written, at } in listed {
        let name = name::normalized(&written);
        let twice = |first: String| {
            let first = if first == at { String::new() } else { format!(" (first at {first})") };
            format!(
                "\"{name}\" is listed twice{first}, so two students would get the same sheet: add an initial or a number"
            )
        };
        let spelling = name::cleaned(&written).to_lowercase();
        let problem = if name.is_empty() {
            "the name is empty".to_string()
        } else if name.chars().count() > LETTERS_MAX {
            format!("a name can have at most {LETTERS_MAX} characters: give one name at a time")
        } else if let Some(first) = spellings.insert(spelling, at.clone()) {
            twice(first)
        } else {
            // Two spellings of one name get only a warning, because earlier releases accept them.
            if let Some(first) = sheets.insert(name.to_lowercase(), at.clone()) {
                warn(format!("{at}: warning: {}", twice(first)));
            }
            all.push(name);
            continue;
        };
        return Err(format!("{at}: {problem}"));
    }
    Ok(all)
}
