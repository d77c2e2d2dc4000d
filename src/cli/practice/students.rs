//! The students of a class, from the command line or from a file.

use crate::cli::input::{Limits, is_stdin, read_bytes};
use crate::cli::output::warn;
use crate::cli::{Failure, encoding};
use encoding_rs::{Encoding, WINDOWS_1252};
use quorarium::class_list::{self, Listed, checked, normalized};
use quorarium_core::lesson::collection::File;
use std::collections::BTreeSet;
use std::path::Path;

/// File systems allow 255 bytes, and a letter can take four.
const STEM_LETTERS_MAX: usize = 50;

/// What the user can state about a class list.
#[derive(clap::Args)]
pub(super) struct Reading {
    /// The column of that file that holds the names, by its heading or number. Repeat it to join several columns.
    #[arg(long, requires = "names", value_name = "COLUMN")]
    name_column: Vec<String>,
    /// The encoding of that file, such as windows-1250 or gbk [default: UTF-8, UTF-16 or Windows-1252].
    #[arg(long, requires = "names", value_parser = encoding::named)]
    encoding: Option<&'static Encoding>,
}

/// Reads a table, or a list with one name per line.
pub(super) fn from_file(
    path: &Path,
    reading: &Reading,
    limits: Limits,
) -> Result<Vec<String>, Failure> {
    let file = if is_stdin(path) { File::STDIN.to_string() } else { path.display().to_string() };
    let invalid = |why| Failure::invalid(format!("{file}: {why}"));
    let bytes = read_bytes(path, limits.file_size()).map_err(invalid)?;
    let text = encoding::decode(&bytes, reading.encoding).map_err(invalid)?;
    let listed = class_list::names(&file, &text, &reading.name_column, &warn);
    if reading.encoding.is_none() && !encoding::is_unicode(&bytes) {
        // A wrong encoding also hides the headings, so it is reported before any error about the columns.
        let lines = || class_list::lines(&file, &text).collect();
        check_encoding(&listed.clone().unwrap_or_else(|_| lines()), &bytes)?;
    }
    let listed = listed.map_err(Failure::invalid)?;
    if let Some(Listed { written, at, .. }) = listed.iter().find(|it| is_damaged(&it.written)) {
        warn(format!(
            "{at}: warning: \"{}\" seems to have lost letters when the file was saved: export the list again as UTF-8",
            normalized(written)
        ));
    }
    checked(listed, &warn).map_err(Failure::invalid)
}

pub(super) fn from_arguments(names: &[String]) -> Result<Vec<String>, Failure> {
    checked(names.iter().map(|it| Listed::new(it, "--name")).collect(), &warn)
        .map_err(Failure::invalid)
}

/// Checks names that were read as Windows-1252 only because the file is not Unicode. Any bytes are valid Windows-1252, so
/// only the names themselves can show that the file has another encoding.
fn check_encoding(listed: &[Listed], bytes: &[u8]) -> Result<(), Failure> {
    let garbled = listed.iter().find(|it| is_garbled(&it.written));
    let example = garbled.or_else(|| listed.iter().find(|it| !it.written.is_ascii()));
    let Some(Listed { written, at, .. }) = example else { return Ok(()) };
    let (name, guess) = (normalized(written), encoding::guess(bytes));
    let problem = format!("the file is not UTF-8, and in Windows-1252 this name reads \"{name}\"");
    let advice = "save the file as UTF-8, or state its encoding";
    let flag = match (guess == WINDOWS_1252, garbled) {
        (true, Some(_)) => "with --encoding, such as windows-1250, windows-1251 or gbk".to_string(),
        (true, None) => "with --encoding".to_string(),
        (false, _) => {
            let original = WINDOWS_1252.encode(written).0;
            let other = normalized(&guess.decode_without_bom_handling(&original).0);
            format!("(--encoding {} gives \"{other}\")", guess.name())
        }
    };
    if garbled.is_some() {
        return Err(Failure::invalid(format!("{at}: {problem}: {advice} {flag}")));
    }
    warn(format!("{at}: warning: {problem}. If that is wrong, {advice} {flag}"));
    Ok(())
}

/// True if a name that was read as Windows-1252 cannot be a Western European name. Other alphabets then appear as long runs
/// of accented letters, and some Central European letters appear as symbols.
fn is_garbled(written: &str) -> bool {
    const ACCENTS_IN_A_ROW_MAX: usize = 3;
    const PUNCTUATION: &str = "‘’´“”„«»–—·•…°†\u{a0}\u{ad}";
    let is_foreign = |letter: &char| !letter.is_ascii() && !PUNCTUATION.contains(*letter);
    let is_misplaced =
        |a: &char, b: &char| is_foreign(a) && !a.is_alphabetic() && b.is_alphabetic();
    let letters: Vec<char> = written.chars().collect();
    letters.windows(ACCENTS_IN_A_ROW_MAX + 1).any(|run| run.iter().all(is_foreign))
        || letters.array_windows().any(|[a, b]| is_misplaced(a, b) || is_misplaced(b, a))
}

/// True if the program that saved a name replaced some of its letters, or encoded it as UTF-8 twice.
fn is_damaged(written: &str) -> bool {
    let (bytes, _, has_other_letters) = WINDOWS_1252.encode(written);
    let is_encoded_twice =
        !written.is_ascii() && !has_other_letters && str::from_utf8(&bytes).is_ok();

    // A form's heading is a question, such as "What is your name?". A lost letter can end a name too, as in "Jos?".
    let question = written.trim_end().strip_suffix('?');
    let asks_for_name = |text: &&str| text.split(' ').any(class_list::is_heading);
    let text = question.filter(asks_for_name).unwrap_or(written);
    is_encoded_twice || text.contains(['?', char::REPLACEMENT_CHARACTER])
}

/// A different file name for each student, made of letters, digits and hyphens.
pub(super) fn file_stems<'a>(names: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut taken = BTreeSet::new();
    let stem = |name: &str| {
        let name: String = name.to_lowercase().chars().take(STEM_LETTERS_MAX).collect();
        let words =
            name.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty());
        let plain = Some(words.collect::<Vec<_>>().join("-")).filter(|it| !it.is_empty());
        let plain = plain.unwrap_or_else(|| "student".to_string());
        let (mut stem, mut number) = (plain.clone(), 1);
        while !taken.insert(stem.clone()) {
            number += 1;
            stem = format!("{plain}-{number}");
        }
        stem
    };
    names.map(stem).collect()
}
