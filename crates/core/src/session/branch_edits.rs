//! Renames or deletes a branch in a scenario's text, and leaves the author's other words as they are.

use crate::scenario::statement::Statement;
use crate::scenario::token;
use crate::scenario::word::Word;
use crate::session::Session;
use crate::session::exporting::export::Written;
use crate::session::opening::open::{open_observed, open_scenario};
use crate::text::normalize;

/// The text in which a branch has another name. Returns `None` if the text does not have that
/// branch, or if the new text would describe another run.
pub(super) fn renamed(written: &Written, old: &str, new: &str) -> Option<Written> {
    let mut expected = written.branches.clone();
    expected.iter_mut().find(|(name, ..)| name == old)?.0 = new.to_string();

    let text = normalize(&written.text);
    let mut lines: Vec<String> = text.split_inclusive('\n').map(str::to_string).collect();
    let mut known = 1;
    let mut edit = |number: u32, statement: &Statement, session: &Session| {
        let line = &mut lines[number as usize - 1];
        let branches = session.history().branches();
        match (statement, branches.get(known)) {
            (Statement::Branch { name, .. } | Statement::Switch { name, .. }, _)
                if name.text == old =>
            {
                replace_name(line, new);
            }
            (Statement::Branch { .. }, _) => {}
            // An action in the past opens a branch without naming it. If the old name was taken by
            // then, that branch got a number, which it has to keep.
            (_, Some(opened)) if opened.name.starts_with(old) => {
                let name = Word::new(if opened.name == old { new } else { &opened.name });
                line.insert_str(
                    0,
                    &format!("{}\n", Statement::Branch { name, at: opened.start() }),
                );
            }
            _ => {}
        }
        known = branches.len();
    };
    open_observed(&format!("{text}{}", written.section), None, &mut edit).ok()?;

    let text = lines.concat() + &written.section;
    let renamed = open_scenario(&text).ok()?.session.written_as(&text);
    (renamed.branches == expected).then_some(renamed)
}

/// The text without the lines of these branches. Returns `None` if the rest would describe another run.
pub(crate) fn without(written: &Written, deleted: &[String]) -> Option<Written> {
    let mut expected = written.branches.clone();
    expected.retain(|(name, ..)| !deleted.contains(name));

    let text = normalize(&written.text);
    let mut lines: Vec<&str> = text.split_inclusive('\n').collect();
    let mut previous = None;
    let mut remove = |number: u32, _: &Statement, session: &Session| {
        let history = session.history();
        let index = number as usize - 1;
        if !deleted.contains(&history.branches()[history.current()].name) {
            previous = None;
            return;
        }

        // A comment between two of the branch's lines goes with them.
        lines[previous.unwrap_or(index)..=index].fill("");
        previous = Some(index);
    };
    open_observed(&format!("{text}{}", written.section), None, &mut remove).ok()?;

    let text = lines.concat() + &written.section;
    let shortened = open_scenario(&text).ok()?.session.written_as(&text);
    (shortened.branches == expected).then_some(shortened)
}

/// Replaces the second word of a `branch` or `switch` line.
fn replace_name(line: &mut String, new: &str) {
    let Ok((words, comment)) = token::split(line) else { return };
    let start_of = |word: usize| {
        let column = words.get(word)?.word.column as usize;
        line.char_indices().nth(column - 1).map(|(at, _)| at)
    };
    let Some(start) = start_of(1) else { return };

    let before_comment = line.trim_end().len() - comment.map_or(0, |it| it.len() + 1);
    let end = line[..start_of(2).unwrap_or(before_comment)].trim_end().len();
    line.replace_range(start..end, &token::in_quotes(new));
}
