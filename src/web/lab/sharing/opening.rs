//! Opens a scenario in place of the present history, or says in a sentence why it cannot be opened.

use super::LabState;
use crate::catalog::find_protocol;
use crate::presets;
use crate::scenario::diagnostic::Diagnostic;
use crate::session::{Session, Written, open};
use crate::web::crash::{self, Notes};
use crate::web::link::{Link, Source, TEXT_MAX, quotable};

/// A text to open, by its origin, which decides the step that it opens at.
#[derive(Clone, Debug, PartialEq)]
pub enum ScenarioText {
    /// A preset, with its name: it opens at its first note.
    Preset(String, String),
    /// The text of a link: it opens where the address says, otherwise where the text does.
    Packed(String),
    /// A lab without a history: its set-up.
    SetUp(String),
    /// A file of the reader, with its name: it opens at its beginning.
    File(String, String),
    /// A file of the page's host, with its address: likewise.
    Hosted(String, String),
    /// A text that was typed, or that the parent of an embed sent: it opens where it ends.
    Given(String),
}

impl ScenarioText {
    /// A set-up that has run by itself up to the step of a link.
    pub fn fresh(set_up: &str, link: &Link) -> ScenarioText {
        let steps = link.step.filter(|step| *step > 0).map(|step| format!("step {step}\n"));
        ScenarioText::SetUp(format!("{set_up}{}", steps.unwrap_or_default()))
    }

    /// The scenario.
    pub fn words(&self) -> &str {
        match self {
            ScenarioText::Preset(_, text)
            | ScenarioText::Packed(text)
            | ScenarioText::SetUp(text)
            | ScenarioText::Given(text)
            | ScenarioText::Hosted(_, text)
            | ScenarioText::File(_, text) => text,
        }
    }
}

/// The text of an author that a history began as.
pub struct Origin {
    /// The name of its file.
    pub name: String,
    /// How a link names it; a file of the reader has no address.
    pub source: Option<Source>,
    /// The text, and how much of the history it tells.
    pub written: Written,
}

impl Origin {
    fn of(text: &ScenarioText, session: &Session) -> Option<Origin> {
        let (name, source) = match text {
            ScenarioText::Preset(name, _) => {
                (format!("{name}.scenario"), Some(Source::Named(name.clone())))
            }
            ScenarioText::Hosted(address, _) => {
                (address.rsplit('/').next()?.to_string(), Some(Source::File(address.clone())))
            }
            ScenarioText::File(name, _) => (name.clone(), None),
            _ => return None,
        };
        Some(Origin { name, source, written: session.written_as(text.words()) })
    }
}

/// The end of a notice about a link that leads nowhere.
const FROM_THE_START: &str = "The scenario opens from its start.";

impl LabState {
    /// The file of a preset; an error if there is no such preset.
    pub fn preset_file(protocol: &str, name: &str) -> Result<String, String> {
        let all: Vec<_> = presets::names(protocol).collect();
        if all.contains(&name) {
            return Ok(presets::file(protocol, name));
        }
        let title = find_protocol(protocol).map_or(protocol, |entry| entry.title);
        Err(format!(
            "{title} has no scenario \"{}\". There are: {}.",
            quotable(name),
            all.join(", ")
        ))
    }

    /// Opens a text at the moment of a link. Problems go into the notice; a text that cannot be opened changes nothing.
    pub fn open_text(&mut self, text: &ScenarioText, link: &Link, mut problems: Vec<String>) {
        self.sharing.is_opening = false;
        let words = text.words();
        if words.len() > TEXT_MAX {
            return self.not_opened(too_long(text));
        }
        crash::note_step(0);
        crash::note(Notes { scenario: words.to_string(), action: "opening it".to_string() });
        let opened = open::open_within(words, Some(open::STEPS_MAX));
        crash::note(Notes { scenario: self.run.session().to_scenario(), action: String::new() });
        let mut opened = match opened {
            Ok(opened) => opened,
            Err(problem) => {
                let what = match text {
                    ScenarioText::Given(_) => "The text was not opened: ".to_string(),
                    ScenarioText::File(name, _) | ScenarioText::Hosted(name, _) => {
                        format!("\"{}\" was not opened: ", quotable(name))
                    }
                    _ => "The scenario of this link cannot be opened: ".to_string(),
                };
                return self.not_opened(format!("{what}{}", problem.sentence()));
            }
        };
        let origin = Origin::of(text, &opened.session).filter(|_| !opened.is_truncated);
        let went = go_to(&mut opened.session, text, link);
        self.replace(opened.session);
        self.playback.narration = self.run.sentence();
        self.refusal.clear();
        self.view_options.sheet = None;
        self.view_options.view = link.view.unwrap_or(self.view_options.view);
        self.view_options.is_presenting |= link.is_presented;
        self.sharing.origin = origin;
        let found = &opened.problems;
        let shown = if opened.is_truncated { found.last() } else { found.first() };
        problems.extend(shown.map(Diagnostic::sentence));
        match found.len() {
            0 | 1 => {}
            2 => problems.push("Another line failed too.".to_string()),
            many => problems.push(format!("{} other lines failed too.", many - 1)),
        }
        if let Err(problem) = went {
            problems.insert(0, problem);
        }
        self.sharing.notice = problems.join(" ");
        // A file has no address yet: it gets an entry of its own in the browser's history.
        if !matches!(text, ScenarioText::File(..) | ScenarioText::Given(_)) {
            self.moment_is_addressed();
        }
        crash::note(Notes { scenario: self.run.session().to_scenario(), action: String::new() });
    }

    /// A link could not be followed: the lab stays as it is, with a notice.
    pub fn not_opened(&mut self, problem: String) {
        self.view_options.sheet = None;
        self.sharing.is_opening = false;
        self.sharing.notice = problem;
    }
}

/// Goes to the moment of a link. If it is not there, or another one, the history stands at its start.
fn go_to(session: &mut Session, text: &ScenarioText, link: &Link) -> Result<(), String> {
    let branches = session.branches();
    let line = match &link.branch {
        Some(name) => branches.iter().find(|branch| branch.name == *name),
        None => branches.iter().find(|branch| branch.is_current),
    };
    let wanted = match (link.step, text) {
        (None, ScenarioText::Preset(..)) => (0..=session.last_step()).find(|step| {
            session.seek(*step);
            session.caption().is_some()
        }),
        // A file that goes back into its past at its end was saved there.
        (None, ScenarioText::File(..) | ScenarioText::Hosted(..))
            if session.position() == session.last_step() =>
        {
            Some(0)
        }
        (None, _) => link.branch.as_ref().and(line).map(|line| line.last_step),
        (step, _) => step,
    };
    let found = match (line, wanted) {
        (None, _) => Err(format!(
            "There is no branch \"{}\" here.",
            quotable(link.branch.as_deref().unwrap_or_default())
        )),
        (Some(line), Some(step)) if step > line.last_step => {
            Err(format!("There is no step {step} here, but {}.", line.last_step))
        }
        (Some(line), Some(step)) => {
            let went = session.perform(&line.switch_near(step));
            went.map_err(|refusal| refusal.message)
        }
        (Some(_), None) => Ok(()),
    };
    let is_same = link.fingerprint.is_none_or(|known| known == session.fingerprint());
    let problem = match found {
        _ if !is_same => "This link was made by another version.".to_string(),
        Err(problem) => problem,
        Ok(()) => return Ok(()),
    };
    if let Some(first) = branches.first() {
        let _ = session.perform(&first.switch_near(0));
    }
    Err(format!("{problem} {FROM_THE_START}"))
}

fn too_long(text: &ScenarioText) -> String {
    let what = match text {
        ScenarioText::File(name, _) | ScenarioText::Hosted(name, _) => {
            format!("\"{}\"", quotable(name))
        }
        ScenarioText::Given(_) => "The text".to_string(),
        _ => "The scenario of this link".to_string(),
    };
    format!("{what} is longer than {TEXT_MAX} bytes, the most that is opened here.")
}
