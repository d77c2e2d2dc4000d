//! "Is this history linearizable?" for a history that is typed as an exam prints it. No cluster runs: the calls go straight
//! to the checker that also judges the simulator's clients.

mod answer;
mod columns;
mod document;
mod events;
mod judgment;
mod layout;
mod operation;
mod row;
mod search;
mod skipped;
mod surroundings;
#[cfg(test)]
mod tests;
mod timing;

pub use answer::{Answer, NamedCall, PossibleValues};

use crate::scenario::diagnostic::Diagnostic;
use crate::text::normalize;
use document::Document;
use row::Ruler;
use timing::Ties;

/// The history that the page starts with.
pub const EXAMPLE: &str = "\
c1: |-Wx1-| |------Wx2------|
c2:          |-Rx2-|
c3:                  |-Rx1-|
";

const TABS: &str =
    "the verdict depends on how wide a tab is: align the bars with spaces, as in `c1:   |--Wx1--|`";
const DASHES: &str = "the verdict depends on whether a long dash (—) stands for one hyphen or two: draw the bars with hyphens, as in `c1: |--Wx1--|`";

const SHORT_DASHES: &str = "the verdict depends on whether a dash (–) stands for one hyphen or two, and copying may have merged them: draw the bars with hyphens, as in the original";
const LONGER_DASHES: &str = "the verdict depends on whether a long dash (—) stands for three hyphens, and copying may have merged them: draw the bars with hyphens, as in the original";
const SOFT_HYPHENS: &str = "this line has invisible soft hyphens, and the verdict changes if they were hyphens before it was copied: type the bars again";

/// The characters that their author may have seen at another width, each with such a width and with what to say if the
/// verdict depends on it.
const OTHER_RULERS: [(char, Ruler, &str); 6] = [
    ('\t', Ruler { tab: 4, ..Ruler::USUAL }, TABS),
    ('\t', Ruler { tab: 2, ..Ruler::USUAL }, TABS),
    ('—', Ruler { long_dash: 2, ..Ruler::USUAL }, DASHES),
    ('–', Ruler { short_dash: 2, long_dash: 3, ..Ruler::USUAL }, SHORT_DASHES),
    ('—', Ruler { short_dash: 2, long_dash: 3, ..Ruler::USUAL }, LONGER_DASHES),
    ('\u{ad}', Ruler { soft_hyphen: 1, ..Ruler::USUAL }, SOFT_HYPHENS),
];

/// Reads and judges a history. A text that can be read in two ways is reported only if their verdicts differ.
pub fn check(text: &str) -> Result<Answer, Diagnostic> {
    let text = normalize(text);
    let document = Document::read(&text, Ruler::USUAL)?;
    let verdict = judge(&document);
    let mut warning = layout::warning(&document, &text);

    if let Ok(Answer { linearizable: Some(holds), .. }) = &verdict {
        let of_part =
            |part: &str| judge(&Document::read(part, Ruler::USUAL).ok()?).ok()?.linearizable;
        skipped::compare_parts(&document, &text, *holds, of_part)?;
    }

    for (letter, ruler, message) in OTHER_RULERS {
        let mut rows =
            (1..).zip(text.lines()).filter(|row| document.calls.iter().any(|it| it.line == row.0));
        let Some((line, _)) = rows.find(|(_, row)| row.contains(letter)) else { continue };

        let other = Document::read(&text, ruler).and_then(|it| judge(&it));
        let problem = Diagnostic::of_line(line, message);
        match (&verdict, other) {
            (Ok(answer), Ok(other)) if other.agrees_with(answer) => {}
            (Err(_), Err(_)) => {}
            (Ok(_), _) => return Err(problem),
            (Err(_), Ok(_)) => warning = warning.or(Some(problem)),
        }
    }

    // Bars that touch are often the result of damage, so the error names both.
    match (verdict, warning) {
        (Err(error), Some(warning)) => Err(Diagnostic {
            message: format!("{}. Also, {}", error.message, warning.message),
            ..error
        }),
        (verdict, warning) => {
            let mut answer = verdict?;
            answer.warnings.extend(warning);
            Ok(answer)
        }
    }
}

/// Courses disagree on whether calls that touch are concurrent, so an order or a conflict must hold either way.
fn judge(document: &Document) -> Result<Answer, Diagnostic> {
    let strict = Answer::new(document, Ties::Sequential);
    if strict.linearizable == Some(true) && strict.possible.is_empty() {
        return Ok(strict);
    }

    let all: Vec<usize> = (0..document.calls.len()).collect();
    let tie = timing::tie(document, &strict.conflict).or_else(|| timing::tie(document, &all));
    let Some((first, second)) = tie else { return Ok(strict) };

    let lenient = Answer::new(document, Ties::Concurrent);
    match lenient.linearizable {
        Some(true) if strict.linearizable.is_none() || lenient.agrees_with(&strict) => Ok(strict),
        Some(true) => Err(document.calls[second].error(format!(
            "{} begins exactly where {} ends, and the verdict depends on whether such calls overlap: move one end, as in `0 5` and `6 9` for a gap, or `0 5` and `4 9` for an overlap",
            lenient.calls[second].name,
            lenient.calls[first].name
        ))),
        _ => Ok(lenient),
    }
}
