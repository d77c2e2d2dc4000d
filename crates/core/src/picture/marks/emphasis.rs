//! Finds a spec's subject and its count in a scene, and leaves out what would distract from them.

use crate::picture::parts::count;
use crate::picture::shown::ShownScene;
use crate::picture::spec::PictureSpec;
use crate::scenario::drawing::PictureKind;
use crate::scenario::picture_parts::{Parts, PicturePart};
use crate::scenario::subject::Counted;
use crate::scene::Scene;
use crate::scene::consequences::Mark;
use std::rc::Rc;

impl PictureSpec {
    /// Selects from a scene. A plain picture needs more of the run than that, which `assemble` adds.
    pub fn show(&self, scene: impl Into<Rc<Scene>>) -> ShownScene {
        let mut shown = ShownScene {
            spec: self.clone(),
            hides_count: self.hides_count(),
            ..ShownScene::of(scene)
        };

        // A space-time diagram shows late replies as such, so its tally must not count them as the plain picture does.
        if !self.is_plain || self.kind == PictureKind::SpaceTime {
            (shown.spec.is_plain, shown.spec.parts) = (false, Parts::default());
        }
        if !self.is_bare() {
            (shown.values, shown.index) = (Some(self.has_values), self.index);
        }
        if self.hides_violations {
            shown
                .consequences
                .marks
                .retain(|mark| !matches!(mark, Mark::Tag { is_violation: true, .. }));
        }

        if let Some(subject) = &self.subject {
            let entry = subject.entry_in(&shown).map(|entry| entry.index);
            (shown.index, shown.is_about_entry) = (entry.or(shown.index), entry.is_some());
            shown.message = subject.message_in(&shown).map(|message| message.number);
        }
        if self.tallied().counted != Counted::Auto {
            self.choose_count(&mut shown);
        } else if self.is_on_slide {
            self.remove_distractions(&mut shown);
        }
        shown
    }

    /// Removes what would draw the eye away from the message that a slide is about.
    fn remove_distractions(&self, shown: &mut ShownScene) {
        let Some(message) = self.subject.as_ref().and_then(|subject| subject.message_in(shown))
        else {
            return;
        };
        let number = message.number;

        // The count of the last election is far larger than a heartbeat's dot.
        if message.card.is_heartbeat {
            shown.count = None;
        }

        shown.moment.take_if(|moment| {
            let has_other_cause = moment.deciding.as_ref().is_some_and(|it| it.number != number);
            has_other_cause && !moment.next.contains(&number)
        });
    }

    fn choose_count(&self, shown: &mut ShownScene) {
        let count = self.tallied().count_in(shown);

        // The ticks of a plain picture must agree with its logs, and not only with the quorum that committed the entry.
        let mut own = shown.count.take();
        own.take_if(|own| {
            shown.shows(PicturePart::Count)
                && own.entry.is_some()
                && own.known.len() >= own.needed()
        });

        shown.count = match (own, count) {
            (Some(own), Some(count)) if own.is_same_as(&count) && shown.moment.is_some() => {
                Some(own)
            }
            // A key moment would highlight the rows of a count that did not decide it.
            (own, Some(count)) => {
                shown.moment.take_if(|_| own.as_ref() != Some(&count));
                Some(count)
            }
            (_, None) => None,
        };
        if shown.count.is_none() {
            shown.rivals.clear();
        }
        recount_members(shown);
    }
}

/// Makes the outlines of the counting node's configuration show the tally.
pub(in crate::picture) fn recount_members(shown: &mut ShownScene) {
    let Some(count) = &shown.count else { return };
    if let Some(counter) = count.owner.or(shown.extras.deciding_node)
        && let Some(view) = shown.nodes.get(counter.index()).and_then(|node| node.view.as_ref())
        && let Some(mut members) = view.members.clone()
    {
        members.entry = count.entry;
        for group in &mut members.groups {
            group.counted = count.in_all_groups() & group.nodes;
            group.subject = count::subject(shown, count);
        }
        shown.recounted.insert(0, (counter, members));
    }
}

#[cfg(test)]
mod tests;
