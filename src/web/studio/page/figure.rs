//! Edits the author's own figure, whose text the embed's address then carries.

use super::Studio;
use crate::web::player::address::packed;
use crate::web::studio::content::section_of;
use crate::web::studio::picture::{Entry, save_drafts};
use quorarium_core::link::Link;
use quorarium_core::link::figure::RestingStop;
use quorarium_core::story::figure_form::examples::Example;
use quorarium_core::story::figure_form::{Field, PictureForm};
use quorarium_engine::translation::{lookup, tr};

impl Studio {
    /// Takes the value of a field.
    pub(super) fn edit_figure(&mut self, (field, text): Entry) {
        let Some(before) = self.picture.clone() else { return };
        let mut form = before.clone();
        form.enter(field.clone(), &text);
        save_drafts(&before, &form, &field);
        self.picture = Some(form.clone());
        if form.write() == before.write() {
            return;
        }

        (self.is_untouched, self.earlier) = (false, None);
        if form.captions().len() < before.captions().len() {
            self.keep_earlier();
        }

        // The chosen step belonged to the earlier run.
        if !form.has_run_of(&before) {
            self.spec.moment.retain(|(key, _)| !matches!(key.as_str(), "k" | "f" | "b"));
            self.is_preview_behind = true;
        }
        if !form.has_run_of(&before) || form.cues() != before.cues() {
            self.spec.set_parameter(RestingStop::PARAMETER, None);
        }
        self.publish(form, Some((before, (field, text))));
    }

    /// Makes a form the figure. If it is too long for an address, the entry that `led_here` is rejected.
    pub(super) fn publish(&mut self, form: PictureForm, led_here: Option<(PictureForm, Entry)>) {
        let text = form.write();
        self.picture = Some(form.clone());
        self.packing += 1;

        let packing = async move { (packed(&text, Link::default()).await, text, form, led_here) };
        self.handle.spawn(packing, |studio, (link, text, form, led_here)| {
            studio.packing -= 1;

            // The author may have changed another field or the content meanwhile.
            if studio.picture.as_ref().is_none_or(|latest| latest.write() != text) {
                return;
            }
            match (link, led_here) {
                (Ok(link), _) => studio.choose_text(&link, text, &form),
                (Err(problem), Some((mut before, (field, typed)))) => {
                    before.reject(field.clone(), &typed, lookup(problem));
                    save_drafts(&form, &before, &field);
                    studio.picture = Some(before);
                }
                (Err(problem), None) => studio.problems.push(lookup(problem).to_string()),
            }
        });
    }

    fn choose_text(&mut self, link: &Link, text: String, form: &PictureForm) {
        self.text = Some(text);
        self.spec.name = section_of(&self.spec).to_string();
        self.carry(link);

        let has_position =
            self.spec.step().is_some() || self.spec.parameter(RestingStop::PARAMETER).is_some();
        if form.cues() > 0 && !has_position {
            self.spec.rest_at("last");
        }
        self.outcome = "";
        self.problems.clear();
        self.show();
    }

    /// Opens a copy of an example, which the author can change like a figure of their own.
    pub(super) fn open_example(&mut self, example: &'static Example) {
        (self.spec.name, self.is_waiting) = (example.protocol.to_string(), true);
        self.handle.spawn(packed(example.text(), Link::default()), |studio, link| {
            match link {
                Ok(link) => studio.carry(&link),
                Err(problem) => studio.problems.push(lookup(problem).to_string()),
            }
            studio.spec.rest_at("last");
            studio.is_waiting = false;
            studio.show();
        });
    }

    fn carry(&mut self, link: &Link) {
        let spec = &mut self.spec;
        spec.moment.retain(|(key, _)| !matches!(key.as_str(), "file" | "scenario" | "saved"));
        spec.set_parameter("s", link.query().get("s").map(|packed| packed.raw().to_string()));
    }

    /// True if the author's actions in the preview become stops.
    pub(super) fn is_recording(&self) -> bool {
        self.picture.as_ref().is_some_and(|form| !form.captions().is_empty())
    }

    /// Why the last action in the preview was not recorded, or else which captions it may have made false.
    pub(super) fn figure_problem(&self) -> Option<String> {
        let form = self.picture.as_ref()?;
        let rejected = form.rejected.iter().find(|entry| matches!(entry.field, Field::Action(_)));
        if let Some(rejected) = rejected {
            return Some(rejected.reason.clone());
        }

        let first = (0..form.captions().len()).find(|index| form.is_in_doubt(*index))?;
        Some(tr!(
            "The run has changed, so the caption of stop {number} may no longer be true.",
            number = first + 1
        ))
    }
}
