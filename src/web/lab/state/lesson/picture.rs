//! What the picture of a lesson shows and points at.

use crate::web::lab::state::LabState;
use quorarium_core::lesson::player::Pending;
use quorarium_core::link::View;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::picture::spec::{CitedEntry, PictureSpec};
use quorarium_core::scenario::picture_parts::PicturePart;

impl LabState {
    /// The picture at the reader's place, and the targets that the text points at. The view follows that picture.
    pub(crate) fn lesson_picture(&mut self) -> (PictureSpec, Vec<Target>) {
        let (reading, session) = (self.reading(), self.run.session());
        let (shown, is_replaying) = (reading.shown(), self.playback.is_replaying());
        let is_what_if = self.playthrough.is_what_if();

        let mut picture = shown.picture_spec(session);
        picture.hides_violations |= reading.player.hides_violations();
        let mut pointed_at = Vec::from_iter(self.lesson.looked_at);
        if self.playthrough.is_in_what_if() || is_what_if {
            picture = picture.for_what_if();
        } else if is_replaying {
            // A stop may hide the messages, but the movement toward it consists of them.
            picture.parts.set(PicturePart::Messages, true);
        } else {
            pointed_at.extend(reading.pointed_at(session));
            picture.labels = reading.labels(session);
        }
        picture.cited_entries.extend(pointed_at.iter().filter_map(|target| match *target {
            Target::Cell(node, index) => Some(CitedEntry { node, index }),
            _ => None,
        }));

        // The reader may choose another view, which lasts until the author's next change.
        let (view, has_outlines) = (shown.view(), shown.outlines_quorums());
        let is_asking = matches!(reading.player.pending(), Pending::Question(_));
        self.follow_history_stops(session.has_history_stops(), picture.kind);
        if self.lesson.authors_view.replace(view).unwrap_or(View::Stage) != view {
            self.view_options.view = view;
        }
        self.view_options.shows_quorums = has_outlines;
        self.playback.hides_captions = is_asking && !is_what_if;
        (picture, pointed_at)
    }
}
