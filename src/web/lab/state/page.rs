//! What the page around a lab tells it about itself, and about the reader's device.

use super::LabState;
use super::inquiry::Help;
use super::stall_line::Stalls;
use quorarium_core::link::View;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::scenario::drawing::PictureKind;

impl LabState {
    pub fn follow_device(&mut self, prefers_reduced_motion: bool, is_narrow: bool) {
        (self.playback.reduced_motion, self.view_options.is_narrow) =
            (prefers_reduced_motion, is_narrow);
    }

    /// `is_alone` is true on the lab's own page, which alone has dials and the lab's bottom bar.
    pub(crate) fn follow_page(&mut self, is_alone: bool, pauses_at_consequences: bool) {
        self.allows_dials = is_alone;
        self.has_lab_bar = is_alone && !self.view_options.is_presenting;
        self.playback.pauses_at_consequences = pauses_at_consequences;
    }

    /// Sets how much an answer may give away, and when a stall is named.
    pub(crate) fn limit_answers(&mut self, help: Help, stalls: Stalls) {
        (self.inquiry.help, self.inquiry.stalls) = (help, stalls);
    }

    /// Sets up the lab of the start page, which has bubbles and no presenter mode.
    pub(crate) fn show_on_start_page(&mut self) {
        (self.hands_on.has_bubbles, self.view_options.can_present) = (true, false);
        self.playback.cut_to(&mut self.run);
    }

    /// Tells a lab whether its page is an embed. `has_story_buttons` is false if that embed's controls cannot go from stop to stop.
    pub(crate) fn set_embedded(&mut self, is_embedded: bool, has_story_buttons: bool) {
        (self.sharing.is_embedded, self.sharing.lacks_story_buttons) =
            (is_embedded, !has_story_buttons);
    }

    pub(crate) fn forbid_presenting(&mut self) {
        self.view_options.can_present = false;
    }

    pub(crate) fn end_presentation(&mut self) {
        self.view_options.is_presenting = false;
    }

    /// From now on, the author's actions wait for the studio instead of changing the run.
    pub(crate) fn record_for_studio(&mut self) {
        self.hands_on.for_studio = Some(Vec::new());
    }

    /// Shows a notice above the picture, in place of the present one.
    pub(crate) fn notify(&mut self, notice: String) {
        self.sharing.notice = notice;
    }

    /// Closes whatever lies over the picture, and clears the last error.
    pub(crate) fn uncover(&mut self) {
        let options = &mut self.view_options;
        (options.panel, options.sheet, options.selected) = (None, None, None);
        self.refusal.clear();
    }

    /// Selects a target or lets it go, without opening its inspector.
    pub(crate) fn pick(&mut self, target: Target) {
        self.view_options.selected = (self.view_options.selected != Some(target)).then_some(target);
    }

    /// True if the clients' history takes the place of the cluster in this kind of picture. The way to such a stop shows the cluster.
    pub(crate) fn is_history(&self, kind: PictureKind) -> bool {
        kind == PictureKind::History && !self.playback.is_running()
    }

    /// If an author shows the clients' history at stops of its own, it appears only there.
    pub(crate) fn follow_history_stops(&mut self, has_any: bool, kind: PictureKind) {
        self.view_options.is_at_history = has_any.then_some(self.is_history(kind));
    }

    /// Switches the view when the author does. The reader can still choose another view, which lasts until the author's next change.
    pub(crate) fn follow_picture(&mut self, old: PictureKind, new: PictureKind) {
        let [old, new] = [old, new]
            .map(|kind| if kind == PictureKind::SpaceTime { View::SpaceTime } else { View::Stage });
        if self.view_options.view == old {
            self.view_options.view = new;
        }
    }
}
