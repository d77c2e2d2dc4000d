//! The headings under which course systems and spreadsheets list names, and the rows that they add to the students.

use super::name::normalized;

/// What a column holds, according to its heading.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Heading {
    /// The whole name.
    Full,
    /// "Name" or its translation. It means the last name next to "Vorname", and the first name next to "Surname".
    Name,
    First,
    Last,
}

/// The headings of each kind, in the form that [`key`] returns.
const HEADINGS: [(Heading, &str); 4] = [
    (
        Heading::Full,
        "fullname student students studentname studentnames studentfullname nameofstudent displayname sortablename \
         participant participants participantname learner learnername vollständigername teilnehmer teilnehmerin studierende \
         nomcomplet étudiant nombrecompleto estudiante alumno nomecompleto aluno studente volledigenaam imięinazwisko фио \
         студент 姓名 氏名 성명",
    ),
    (Heading::Name, "name names nom nombre nome naam namn navn 名前 이름"),
    (
        Heading::First,
        "firstname firstnames first givenname givennames forename forenames studentfirstname vorname prénom prenom \
         voornaam förnamn fornavn imię jméno имя 名",
    ),
    (
        Heading::Last,
        "lastname last surname familyname studentlastname nachname familienname nomdefamille apellido apellidos sobrenome \
         apelido cognome achternaam efternamn etternavn efternavn nazwisko příjmení фамилия 姓",
    ),
];

/// Rows of a gradebook that are not students, in the same form and without their numbers.
const TOTALS: &str = "pointspossible total totals totalstudents average overallaverage";

/// True for a row that sums up the class, such as "Total: 3".
pub(super) fn is_total(name: &str) -> bool {
    let letters = key(name).replace(|letter: char| !letter.is_alphabetic(), "");
    TOTALS.split(' ').any(|total| total == letters)
}

/// True for the student that Canvas adds to every gradebook for its preview.
pub(super) fn is_preview(name: &str) -> bool {
    ["student,test", "teststudent"].contains(&&*key(name))
}

impl Heading {
    /// The kind of a heading, if it is about names.
    pub fn of(text: &str) -> Option<Heading> {
        let listed = |text: &str| {
            let key = key(text);
            let mut kinds = HEADINGS.iter();
            Some(kinds.find(|(_, keys)| keys.split(' ').any(|it| it == key))?.0)
        };
        // One column can be headed "Last, First".
        let is_inverted = |(last, first): (&str, &str)| {
            !last.ends_with('"')
                && matches!(listed(last), Some(Heading::Last | Heading::Name))
                && listed(first) == Some(Heading::First)
        };
        listed(text)
            .or_else(|| text.split_once(", ").is_some_and(is_inverted).then_some(Heading::Full))
    }
}

/// A heading in lowercase, without spaces, punctuation or a remark in parentheses. It keeps the characters that separate
/// cells, so that a whole row is not mistaken for one heading.
pub(super) fn key(text: &str) -> String {
    let cell = |cell: &str| {
        let cell = normalized(cell).to_lowercase();
        let remark = cell.strip_suffix(')').and_then(|rest| rest.split_once('('));
        let words =
            remark.filter(|(_, remark)| !remark.contains(')')).map_or(&*cell, |(words, _)| words);
        words.replace(|letter: char| !letter.is_alphanumeric() && !",;".contains(letter), "")
    };
    text.trim().split('\t').map(cell).collect::<Vec<_>>().join("\t")
}
