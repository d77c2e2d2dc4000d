//! Replaces the current run with a scenario, or explains why the scenario cannot be opened.

use super::LabState;
use crate::web::crash::{self, Notes};
use crate::web::lab::state::reader::{self};
use quorarium_core::catalog::find_protocol;
use quorarium_core::link::{Link, Source, TEXT_MAX, quotable};
use quorarium_core::scenario::diagnostic::{Diagnostic, ErrorKind};
use quorarium_core::scenario::parse::is_history;
use quorarium_core::scenario::presets;
use quorarium_core::scenario::section::{self, SectionKind};
use quorarium_core::scenario::unquoted::with_literal_commands;
use quorarium_core::session::Session;
use quorarium_core::session::exporting::export::Written;
use quorarium_core::session::opening::open;
use quorarium_core::session::past::bookmark::Bookmark;
use quorarium_core::session::running::capacity::LAB_STEPS_MAX;
use quorarium_engine::translation::tr;

/// A scenario text, tagged with its origin. Unless its link names a step, a story opens at its first stop. For any other
/// run, the origin determines the step.
#[derive(Clone, Debug, PartialEq)]
pub enum ScenarioText {
    /// A preset, with its name.
    Preset(String, String),
    /// The text from a link. It opens at the link's step, or else where the text ends.
    Packed(String),
    /// The setup of a new lab.
    SetUp(String),
    /// The name and text of a local file. It opens where it was saved, or else at step 0.
    File(String, String),
    /// The URL and text of a file on the page's server. It opens like a local one.
    Hosted(String, String),
    /// A text that was typed, or that the parent of an embed sent. It opens where it ends, even if it is a story.
    Given(String),
    /// A text that is saved in the browser. It opens like the text of a link, or in the editor if it has errors.
    Saved(String),
}

impl ScenarioText {
    /// Builds a scenario that runs a new cluster up to the link's step.
    pub fn fresh(set_up: &str, link: &Link) -> ScenarioText {
        let steps = link.step.filter(|step| *step > 0).map(|step| format!("step {step}\n"));
        let (set_up, section) = section::split(set_up);
        ScenarioText::SetUp(format!("{set_up}{}{section}", steps.unwrap_or_default()))
    }

    /// The scenario text.
    pub fn words(&self) -> &str {
        match self {
            ScenarioText::Preset(_, text)
            | ScenarioText::Packed(text)
            | ScenarioText::SetUp(text)
            | ScenarioText::Given(text)
            | ScenarioText::Saved(text)
            | ScenarioText::Hosted(_, text)
            | ScenarioText::File(_, text) => text,
        }
    }
}

/// Where a story opens if its link names no step.
#[derive(Clone, Copy, PartialEq)]
enum StoryStart {
    Title,
    FirstStop,
}

/// The preset or file that a run was loaded from.
pub struct Origin {
    /// The file name.
    pub name: String,
    /// How a link refers to the file, or `None` for a local file.
    pub source: Option<Source>,
    /// The original text, and how much of the run it covers.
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
            // A link keeps the wording of a story that was written by hand.
            ScenarioText::Packed(text) | ScenarioText::Saved(text)
                if *text != session.to_whole_scenario() =>
            {
                (format!("{}.scenario", session.protocol()), None)
            }
            _ => return None,
        };
        Some(Origin { name, source, written: session.written_as(text.words()) })
    }
}

impl LabState {
    /// Returns a preset's file path, or an error if there is no such preset.
    pub fn preset_file(protocol: &str, name: &str) -> Result<String, String> {
        if presets::exists(protocol, name) {
            return Ok(presets::file(protocol, name));
        }
        let all: Vec<_> = presets::names(protocol).collect();
        let title = find_protocol(protocol).map_or(protocol, |entry| entry.title);
        Err(tr!(
            "{title} has no scenario named \"{name}\". Available scenarios: {names}.",
            title,
            name = quotable(name),
            names = all.join(", ")
        ))
    }

    /// Opens a scenario at the link's position and shows any problems in the notice. If the scenario cannot be opened, the
    /// current run is kept. A local file with errors goes into the editor instead, unless it is a recording.
    pub fn open_text(&mut self, text: &ScenarioText, link: &Link, mut problems: Vec<String>) {
        if let Some((text, link)) = self.take_saved_view(text, link) {
            return self.open_text(&text, &link, problems);
        }

        self.sharing.is_opening = false;
        let words = text.words();
        let editable_as = match text {
            ScenarioText::File(name, _) => Some(name.clone()),
            ScenarioText::Saved(_) => Some(format!("{}.scenario", self.run.session().protocol())),
            _ => None,
        };
        // A saved text was made in this browser, whose storage limits its size.
        if words.len() > TEXT_MAX && !matches!(text, ScenarioText::Saved(_)) {
            return self.not_opened(too_long(text));
        }
        if !self.sharing.is_embedded && is_history(words) {
            return self.check_history(words);
        }
        if self.withhold(text, link, &problems) {
            return;
        }
        if matches!(text, ScenarioText::Packed(_))
            && let Some(older) = as_older_link(text, link)
        {
            return self.open_text(&older, link, problems);
        }
        crash::note_step(0);
        crash::note(Notes {
            scenario: words.to_string(),
            action: "open this scenario".to_string(),
        });
        let opened = open::open_with_capacity(words, LAB_STEPS_MAX);
        crash::note(Notes { scenario: self.run.session().to_scenario(), action: String::new() });
        let opens_anyway = std::mem::take(&mut self.story.opens_anyway);
        let can_run = |it: &open::OpenedScenario| {
            opens_anyway
                || it.is_truncated
                || it.problems.iter().all(|it| it.kind == ErrorKind::Unmet)
        };
        if let Some(name) = editable_as
            && !opened.as_ref().is_ok_and(can_run)
            && section::kind(words) != Some(SectionKind::Recording)
        {
            return self.edit_bad_file(&name, words);
        }
        let mut opened = match opened {
            Ok(opened) => opened,
            Err(problem) => {
                let what = match text {
                    ScenarioText::Given(_) => tr!("Couldn't open this scenario: ").to_string(),
                    ScenarioText::Hosted(name, _) | ScenarioText::File(name, _) => {
                        tr!("Couldn't open \"{name}\": ", name = quotable(name))
                    }
                    _ => tr!("Couldn't open the scenario in this link: ").to_string(),
                };
                return self.not_opened(format!("{what}{}", problem.sentence()));
            }
        };
        let origin = Origin::of(text, &opened.session).filter(|_| !opened.is_truncated);
        let own_branch = Bookmark::of(&opened.session).branch;
        let start = self.story_start(text, link);
        let missed = go_to(&mut opened.session, text, link, start, opened.problems.is_empty());
        self.replace(opened.session);
        self.show_as_linked(link, own_branch);
        if matches!(text, ScenarioText::Packed(_) | ScenarioText::Saved(_)) {
            let saving = &mut self.sharing.saving;
            (saving.text, saving.is_verbatim) = (words.to_string(), origin.is_some());
        }
        self.sharing.origin = origin;
        self.sharing.from.clone_from(&link.from);
        problems.extend(failures(&opened.problems, opened.is_truncated));
        problems.extend(opened.warnings.first().map(Diagnostic::sentence));
        self.sharing.notice = [missed, problems].concat().join(" ");
        // A local file or a given text has no URL yet, so it will get its own entry in the browser's history.
        if !matches!(text, ScenarioText::File(..) | ScenarioText::Given(_)) {
            self.moment_is_addressed();
        }
        crash::note(Notes { scenario: self.run.session().to_scenario(), action: String::new() });
    }

    /// Marks the lab as busy until a text has opened or failed to.
    pub(crate) fn begin_opening(&mut self) {
        self.sharing.is_opening = true;
    }

    /// Takes this link for the one to open, in place of any that is still being downloaded.
    pub(crate) fn follow_link(&mut self, link: Link) {
        self.sharing.is_opening |= link.source.is_some();
        self.sharing.followed = Some(link);
    }

    /// Offers the way back to the page at this address.
    pub(crate) fn come_from(&mut self, address: String) {
        self.sharing.from = Some(address);
    }

    /// Shows a run that the page has made itself, and says where it stands.
    pub(crate) fn open_run(&mut self, session: Session) {
        self.replace(session);
        (self.playback.narration, self.view_options.panel) = (self.run.sentence(), None);
        self.refusal.clear();
    }

    /// Closes "Check a history", and keeps its text.
    pub(crate) fn close_history(&mut self, text: String) {
        (self.ask.history, self.ask.shows_history) = (Some(text), false);
    }

    /// Opens "Check a history" with this text. The current run is kept.
    pub(crate) fn check_history(&mut self, text: &str) {
        self.pause();
        self.view_options.sheet = None;
        self.ask.history = Some(text.to_string());
        self.ask.shows_history = true;
    }

    /// Where a text opens if it is a story, or `None` if its stops have no say in that.
    fn story_start(&self, text: &ScenarioText, link: &Link) -> Option<StoryStart> {
        let is_preset = matches!(text, ScenarioText::Preset(..));
        match text {
            ScenarioText::Given(_) => None,
            // Such an embed is a figure, and the page around it describes the step that it shows.
            _ if self.sharing.lacks_story_buttons && !is_preset => None,
            _ if self.view_options.is_presenting || link.is_presented => Some(StoryStart::Title),
            _ => Some(StoryStart::FirstStop),
        }
    }

    /// Shows a run that has just been opened in the way that its link asks for. `own_branch` is where its text ends.
    fn show_as_linked(&mut self, link: &Link, own_branch: String) {
        self.sharing.story_branch.clone_from(&own_branch);
        link.left.into_iter().for_each(|step| self.run.end_scenario_at(step));
        if self.view_options.story.is_none() && reader::is_story(self.run.session()) {
            self.begin_story(&own_branch, true);
        }
        self.story.bad_file.take();
        self.playback.narration = self.run.sentence();
        self.refusal.clear();
        self.view_options.sheet = None;
        self.view_options.view = link.view.unwrap_or(self.view_options.view);
        self.view_options.shows_history = link.shows_history.or(self.view_options.shows_history);
        self.view_options.is_presenting |= link.is_presented && self.view_options.can_present;
        if link.is_played && !self.view_options.is_presenting {
            self.reader.is_played = true;
            self.playback.start_tour(&mut self.run);
        }
    }

    /// Shows a notice that a link or file could not be opened, and keeps the current run.
    pub(crate) fn not_opened(&mut self, problem: String) {
        self.view_options.sheet = None;
        self.sharing.is_opening = false;
        self.sharing.withheld = None;
        self.sharing.notice = problem;
    }
}

/// The sentences about the lines that failed. If the run was cut short, the last problem says so.
fn failures(found: &[Diagnostic], is_truncated: bool) -> Vec<String> {
    let shown = if is_truncated { found.last() } else { found.first() };
    let others = match found.len() {
        0 | 1 => None,
        2 => Some(tr!("One other line of the scenario also failed.").to_string()),
        many => Some(tr!("{count} other lines of the scenario also failed.", count = many - 1)),
    };
    shown.map(Diagnostic::sentence).into_iter().chain(others).collect()
}

/// The text of a link with its commands taken literally, if an older release has written it. A newer release exports only
/// standard spellings, and if a person wrote the text, the fingerprint tells the two readings apart.
fn as_older_link(text: &ScenarioText, link: &Link) -> Option<ScenarioText> {
    let at_link = |text: &ScenarioText| {
        let mut session = open::open_with_capacity(text.words(), LAB_STEPS_MAX).ok()?.session;
        let is_export = session.to_whole_scenario() == text.words();
        go_to(&mut session, text, link, Some(StoryStart::FirstStop), true)
            .is_empty()
            .then_some(is_export)
    };
    let older = ScenarioText::Packed(with_literal_commands(text.words())?);
    (at_link(&older)? || at_link(text).is_none()).then_some(older)
}

/// Goes to the link's position, or the nearest one in the run, and returns a sentence for each mismatch. `is_intact` is
/// false if a line of the scenario failed, which would explain a different state.
fn go_to(
    session: &mut Session,
    text: &ScenarioText,
    link: &Link,
    story_start: Option<StoryStart>,
    is_intact: bool,
) -> Vec<String> {
    let mut missed = Vec::new();
    let branches = session.branches();
    let named = link.branch.as_ref().and_then(|name| branches.iter().find(|it| it.name == *name));
    let Some(branch) = named.or_else(|| branches.iter().find(|it| it.is_current)) else {
        return missed;
    };
    if let (Some(name), None) = (&link.branch, named) {
        let (name, shown) = (quotable(name), quotable(&branch.name));
        missed.push(tr!(
            "This run has no branch named \"{name}\". Showing \"{shown}\" instead.",
            name,
            shown
        ));
    }
    let is_at_end = session.position() == session.last_step();
    if named.is_some() {
        // The stops belong to a branch.
        let _ = session.perform(&branch.switch_near(branch.last_step));
    }
    let is_story = story_start.is_some() && reader::is_story(session);
    let is_presented = story_start == Some(StoryStart::Title);
    let wanted = match (link.step, text) {
        (None, _) if is_story && let Some(start) = reader::start(session, is_presented) => {
            Some(start)
        }
        // A file opens at step 0, unless it ends by rewinding to the step at which it was saved.
        (None, ScenarioText::File(..) | ScenarioText::Hosted(..)) if is_at_end => Some(0),
        (None, _) => named.map(|branch| branch.last_step),
        (step, _) => step,
    };
    if let Some(step) = wanted {
        let last = branch.last_step;
        if step > last {
            missed.push(tr!(
                "This run has no step {step}. Showing its last step ({last}) instead.",
                step,
                last
            ));
        }
        missed.extend(session.perform(&branch.switch_near(step)).err().map(|error| error.message));
    }
    if missed.is_empty() && link.fingerprint.is_some_and(|it| !session.world().has_fingerprint(it))
    {
        missed
            .push(tr!("The state at this step differs from the one that was shared.").to_string());
        if is_intact {
            missed.push(
                tr!("The scenario or the simulator has changed since the link was created.")
                    .to_string(),
            );
        }
    }
    missed
}

fn too_long(text: &ScenarioText) -> String {
    let what = match text {
        ScenarioText::File(name, _) | ScenarioText::Hosted(name, _) => {
            format!("\"{}\"", quotable(name))
        }
        ScenarioText::Given(_) => tr!("This scenario").to_string(),
        _ => tr!("The scenario in this link").to_string(),
    };
    tr!("{what} is too large to open. The limit is {text_max} bytes.", what, text_max = TEXT_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_arrow_is_a_plain_word_only_in_a_link_of_an_older_release() {
        let export =
            "cluster raft 5\nseed 7\nstep 7\nrequest x<-1 as c1 to B\nstep 18\nrun 16.096ms\n";
        let by_hand = format!("# Mine\n{export}");
        let fingerprint =
            |text: &str| Some(open::open_scenario(text).unwrap().session.fingerprint());
        let is_older = |text: &str, fingerprint| {
            let link = Link { fingerprint, ..Link::default() };
            as_older_link(&ScenarioText::Packed(text.to_string()), &link).is_some()
        };
        assert!(is_older(export, None) && !is_older(&by_hand, None));
        assert!(!is_older(export, fingerprint(export)));
        assert!(is_older(&by_hand, fingerprint(&export.replace("x<-1", "\"x<-1\""))));
    }
}
