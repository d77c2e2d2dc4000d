//! Search's list of answers: each part of a lesson, each rule and each design choice, with the questions that it answers.
//!
//! The first line names the format. Every other line is a place, and has these fields, separated by tabs: its id, its address
//! from the root of the site, its name, its subject, its description, the protocols that it is about, the other words of its
//! text, and then its questions.

mod parts;
mod questions;
mod rules;

use super::File;
use super::errors::ERRORS;
use questions::Questions;

/// A page ignores a list in any other format, because it always downloads the latest list.
const FORMAT: &str = "quorarium answers 1";

/// Something that a search result can open.
#[derive(Default)]
struct Place {
    /// `lesson:ID/PART`, `rule:ID`, `error:SYSTEM` or `choice:PROTOCOL/QUESTION`.
    id: String,
    address: String,
    /// The title of a part, the id of a rule, or an error message.
    name: String,
    /// The title of the lesson or the protocol.
    subject: &'static str,
    description: String,
    /// The words of its text, each only once, unless the description is the whole text.
    words: String,
    /// The question that a design choice comes with.
    question: Option<&'static str>,
}

/// Builds the list from the names and texts of the files in `content/questions/`. It belongs in the manual's folder.
pub fn answers(files: &[File]) -> Result<File, String> {
    let mut unused = questions::read(files)?;

    let mut list = format!("{FORMAT}\n");
    let parts = parts::all();
    let errors = errors(&parts)?;
    for place in parts.into_iter().chain(rules::all()).chain(errors) {
        list += &line(&place, &unused.remove(&place.id).unwrap_or_default());
    }

    match unused.first_key_value() {
        Some((id, Questions { file, .. })) => {
            Err(format!("{file} has questions for {id}, which does not exist: move or delete them"))
        }
        None => Ok(("answers.txt".to_string(), list)),
    }
}

/// The error messages, each with the address of its part.
fn errors(parts: &[Place]) -> Result<Vec<Place>, String> {
    let mut places = Vec::new();
    for error in ERRORS.iter() {
        let Some(part) = parts.iter().find(|it| it.id == format!("lesson:{}", error.part)) else {
            return Err(format!(
                "errors.toml names {}, which does not exist: write LESSON/PART",
                error.part
            ));
        };
        places.push(Place {
            id: format!("error:{}", error.system),
            address: part.address.clone(),
            name: error.message.clone(),
            subject: part.subject,
            description: error.cause.clone(),
            ..Place::default()
        });
    }
    Ok(places)
}

fn line(place: &Place, questions: &Questions) -> String {
    let Place { id, address, name, subject, description, words, question } = place;

    let mut fields: Vec<&str> =
        vec![id, address, name, subject, description, &questions.about, words];
    fields.extend(*question);
    fields.extend(questions.texts.iter().map(String::as_str));

    let fields = fields.iter().map(|it| it.replace(['\t', '\r', '\n'], " "));
    Vec::from_iter(fields).join("\t") + "\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    fn built(texts: &[&str]) -> Result<File, String> {
        answers(&Vec::from_iter(texts.iter().map(|it| ("a.toml".to_string(), it.to_string()))))
    }

    #[test]
    fn questions_for_something_that_does_not_exist_are_an_error() {
        for (table, key, id) in [
            ("lesson.quorums", "99", "lesson:quorums/99"),
            ("rule.raft", "none", "rule:raft.none"),
            ("choice.raft", "'Is it?'", "choice:raft/Is it?"),
        ] {
            let error = built(&[&format!("[{table}]\n{key} = ['Why?']")]).unwrap_err();
            assert!(error.starts_with(&format!("a.toml has questions for {id},")), "{error}");
        }
    }

    #[test]
    fn a_second_list_for_one_place_is_an_error() {
        let error = built(&["[lesson.quorums]\n1 = ['Why?']"; 2]).unwrap_err();
        assert!(error.contains("both have questions for lesson:quorums/1"), "{error}");
    }
}
