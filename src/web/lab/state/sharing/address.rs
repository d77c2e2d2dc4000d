//! Builds the link that takes another reader to the current state.

use crate::web::lab::state::LabState;
use crate::web::lab::state::story::StoryTab;
use quorarium_core::link::ready::KUBERNETES;
use quorarium_core::link::{Link, Query, View};
use quorarium_core::scenario::drawing::PictureChoice;

/// The link to the current step, which is rebuilt when the reader acts or pauses.
#[derive(Default)]
pub struct Address {
    /// True if the address bar has a story with the lab's controls.
    is_in_lab: bool,
    /// The URL or an error message, or `None` while the URL is being built.
    pub text: Option<Result<String, &'static str>>,
    /// What the last URL lacked, as a sentence for the author of a story. It stays while the next URL is being built.
    pub shortcoming: Option<&'static str>,
    /// The branch that the last URL pointed to.
    branch: Option<String>,
    /// The position at the last change.
    moment: Option<Moment>,
}

/// The parameters of a lab's address besides those of its run.
pub(crate) struct Parameters {
    pub shared: Query,
    /// Those that only the address bar has.
    pub local: Query,
}

/// What a URL records apart from the scenario itself: the branch, step, last step, fingerprint, view, Story tab and question.
type Moment = (String, u64, u64, u64, Looks, InStory, String);

/// The open tab of the Story panel, the reader's cue, and whether they have left the story for the lab.
type InStory = (Option<StoryTab>, usize, bool);

/// The view, whether the clients' history is shown, and the reader's choice of picture.
type Looks = (View, Option<bool>, Option<PictureChoice>);

impl Address {
    /// Creates the state for a new run, whose URL will be a new entry in the browser's history.
    pub(super) fn of_another_history() -> Address {
        Address { branch: Some(String::new()), ..Address::default() }
    }

    /// Makes the next URL replace the current entry of the browser's history, even if it points to another branch.
    pub(crate) fn stay_in_entry(&mut self) {
        self.branch = None;
    }

    /// Forgets the last position, so that the next update counts as a change.
    pub(crate) fn forget_moment(&mut self) {
        self.moment = None;
    }
}

impl LabState {
    /// Marks the URL as stale and returns true if the position has changed. Called after every action.
    pub fn update_moment(&mut self) -> bool {
        // The steps that playback takes by itself are too many to get an address each.
        let is_only_playing = self.playback.is_playing && self.sharing.address.moment.is_some();
        if is_only_playing || self.sharing.is_opening {
            return false;
        }
        let moment = Some(self.moment());
        let address = &mut self.sharing.address;
        if address.moment == moment {
            return false;
        }
        address.moment = moment;
        address.text = None;
        self.sharing.outcome.clear();
        true
    }

    fn moment(&self) -> Moment {
        let shown = &self.run.shown;
        let options = &self.view_options;
        let (branch, view) =
            (shown.branch().to_string(), (options.view, options.shows_history, options.picture));
        let story = (options.story, self.playthrough.cue(), self.is_story_in_lab());
        let question = self.ask.address.clone();
        (branch, self.run.step(), shown.last_step, shown.fingerprint, view, story, question)
    }

    /// Records the address of the current position, or why there is none, and what a link to it leaves out.
    pub(crate) fn set_address(
        &mut self,
        text: Result<String, &'static str>,
        shortcoming: Option<&'static str>,
    ) {
        (self.sharing.address.text, self.sharing.address.shortcoming) = (Some(text), shortcoming);
    }

    /// Records that the address bar shows the current branch, and which text was saved for it.
    pub(crate) fn record_entry(&mut self, saved: Option<String>) {
        self.enter_branch();
        saved.into_iter().for_each(|text| self.sharing.saving.text = text);
    }

    /// True once after each edit.
    pub(crate) fn take_unsaved_edit(&mut self) -> bool {
        std::mem::take(&mut self.sharing.saving.is_due)
    }

    /// Records that the URL already matches the current position, because the run was opened from that URL.
    pub(super) fn moment_is_addressed(&mut self) {
        self.enter_branch();
        self.sharing.address.moment = Some(self.moment());
    }

    /// Returns the link to the current step, and the scenario text to compress into it unless the link names a preset or a
    /// file.
    pub fn link(&self) -> (Link, Option<String>) {
        let shown = &self.run.shown;
        let link = Link {
            step: Some(self.run.step()),
            branch: (shown.branches.len() > 1).then(|| shown.branch().to_string()),
            view: Some(self.view_options.view).filter(|view| *view != View::Stage),
            shows_history: self.view_options.shows_history,
            fingerprint: Some(shown.fingerprint),
            is_presented: self.view_options.is_presenting,
            from: self.sharing.from.clone(),
            left: self.run.left_this_branch_at(),
            ..Link::default()
        };
        let session = self.run.session();
        let origin = self.sharing.origin.as_ref().filter(|it| session.is_all_in(&it.written));
        match origin.and_then(|it| it.source.clone()) {
            None => (link, Some(self.link_text())),
            source => (Link { source, ..link }, None),
        }
    }

    /// The text to compress into a link. It keeps the wording and the comments of a story that the reader wrote, unless the
    /// run has moved on and might fail the story's checks.
    fn link_text(&self) -> String {
        let (session, origin) = (self.run.session(), self.sharing.origin.as_ref());
        let is_checked_further =
            session.has_watchers() && !origin.is_some_and(|it| session.is_all_in(&it.written));
        let own = self.own_text().filter(|_| !is_checked_further);
        own.unwrap_or_else(|| session.to_whole_scenario())
    }

    /// The whole run in the reader's own words, if it began with a text that the reader typed or opened.
    pub(crate) fn own_text(&self) -> Option<String> {
        let own = self.sharing.origin.as_ref().filter(|it| it.source.is_none());
        own.map(|it| self.run.session().to_script(Some(&it.written)))
    }

    /// The parameters that say what is on the screen besides the run. The address bar, Share and Embed all get them from here.
    pub(crate) fn parameters(&self) -> Parameters {
        let mut shared = Query::parse(&self.ask.address);
        if let Some(choice) = self.view_options.picture {
            shared = shared.and(Query::parse(&format!("picture={}", choice.in_address())));
        }

        // A reload keeps the Story panel and a what-if, but a link is for the story's readers.
        let mut local = self.playthrough.record_what_if();
        self.view_options.story.iter().for_each(|tab| local.push("story", tab.name()));
        if self.is_story_in_lab() {
            local.push(Self::IN_LAB, "1");
        }
        Parameters { shared, local }
    }

    /// The parameter that opens a story with the lab's controls.
    pub(crate) const IN_LAB: &str = "lab";

    /// True if the reader has asked for the lab's controls. A run that has left its story gets them anyway.
    fn is_story_in_lab(&self) -> bool {
        self.reader.is_on() && self.playthrough.is_free() && !self.has_departed()
    }

    /// True if the address has a question of "Can this happen?".
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn has_question(&self) -> bool {
        !self.ask.address.is_empty()
    }

    /// The part of the lab's address before the `?`.
    pub(crate) fn path(&self) -> String {
        let has_kubernetes = self.run.shown.scene.kubectl().is_some();
        let name = if has_kubernetes { KUBERNETES.name } else { self.run.session().protocol() };
        format!("#/lab/{name}")
    }

    /// True if the address bar shows another branch or another run, which the browser's Back button should return to.
    pub fn needs_new_entry(&self) -> bool {
        let address = &self.sharing.address;
        address.branch.as_ref().is_some_and(|shown| shown != self.run.shown.branch())
            || (self.is_story_in_lab() && !address.is_in_lab)
    }

    /// Records that the address bar shows the current branch.
    pub fn enter_branch(&mut self) {
        self.sharing.address.branch = Some(self.run.shown.branch().to_string());
        self.sharing.address.is_in_lab = self.is_story_in_lab();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::web::lab::state::open_session;
    use crate::web::lab::state::sharing::LabTask;
    use quorarium_core::scenario::picture_parts::PicturePart;

    #[test]
    fn a_link_has_the_picture_and_its_parts_but_not_the_story_panel() {
        let mut lab = LabState::new(open_session("cluster raft 3\n").unwrap());
        lab.choose_picture(PictureChoice::of_viewer("plain,indexes"));
        lab.view_options.story = StoryTab::parse("text");

        let Parameters { shared, local } = lab.parameters();
        assert_eq!(
            [shared.to_string(), local.to_string()],
            ["picture=plain,indexes", "story=text"]
        );
        let parts = lab.run.session().picture(None).parts;
        assert!(
            [PicturePart::Indexes, PicturePart::Timers, PicturePart::Terms]
                .into_iter()
                .all(|part| parts.has(part))
        );
    }

    #[test]
    fn a_part_that_is_chosen_under_view_replaces_the_authors_and_is_kept_in_the_address() {
        let mut lab =
            LabState::new(open_session("cluster zookeeper 3\npicture plain with locks\n").unwrap());
        for (shown, address) in
            [(Some(PicturePart::Tree), "picture=plain,tree"), (None, "picture=full")]
        {
            lab.run_lab_task(LabTask::SwitchPart("tree".to_string()));
            assert_eq!(
                (lab.shown_subject(), &*lab.parameters().shared.to_string()),
                (shown, address)
            );
        }
    }

    #[test]
    fn a_wrong_value_is_not_called_an_unknown_parameter() {
        for parameter in ["stop=0", "picture=plain,colors"] {
            let (_, problems) = Link::parse(parameter);
            assert!(problems[0].contains("should be"), "{problems:?}");
        }
    }
}
