//! Reads the names of a class from a plain list or a gradebook. The page and the command line must agree on each name, because it
//! determines the student's worksheet. A name is printed and handed out, so any doubt about a line is an error.

mod columns;
mod heading;
mod name;
mod plain;
mod strays;
mod table;

pub use columns::names;
pub use name::Listed;

use std::collections::BTreeMap;

/// Receives each warning.
type Warn<'w> = &'w dyn Fn(String);

/// What to do about a wrong column. The page has no option for it.
const CHOOSE: &str = if cfg!(target_arch = "wasm32") {
    "paste only the column with the names"
} else {
    "choose the column with --name-column, by its heading or its number"
};

/// What to do about a line that is no student.
const SKIP: &str = "start the line with \"# \" to skip it";

/// A longer line is not a name, so the file is probably not a list of names.
const LETTERS_MAX: usize = 120;

/// The normalized names, unless one of them cannot have a sheet of its own.
pub fn checked(listed: Vec<Listed>, warn: Warn) -> Result<Vec<String>, String> {
    let (mut all, mut sheets) = (Vec::new(), BTreeMap::new());
    for Listed { written, at } in listed {
        let name = name::normalized(&written);
        if name.is_empty() {
            return Err(format!("{at}: the name is empty"));
        }
        if name.chars().count() > LETTERS_MAX {
            return Err(format!(
                "{at}: a name can have at most {LETTERS_MAX} characters: give one name at a time"
            ));
        }

        if let Some(first) = sheets.insert(name.to_lowercase(), at.clone()) {
            let first = if first == at { String::new() } else { format!(" (first at {first})") };
            return Err(format!(
                "{at}: \"{name}\" is listed twice{first}, so two students would get the same sheet: add an initial or a number"
            ));
        }

        if name.contains('?') {
            warn(format!(
                "{at}: warning: \"{name}\" seems to have lost letters when the file was saved: export the list again as UTF-8"
            ));
        }
        all.push(name);
    }
    Ok(all)
}
