//! Edits the `invite` line of a stop.

use super::Script;
use crate::scenario::invitation::Invitation;
use crate::scenario::statement::Statement;
use quorarium_engine::sim::history::AnnotationKind;

impl Script {
    /// The text in which a stop hands its next action to the reader, under a label unless that is blank. Without a label, the
    /// stop keeps the action to itself. Returns `None` if the reader could not do that action on the picture.
    pub fn with_invitation(&self, stop: usize, label: Option<&str>) -> Option<String> {
        let stop = self.stop(stop)?;
        let caption = stop.captions().last()?.note;
        let mut below = self.performed.iter().skip_while(|done| done.line <= caption);
        let next = below.find(|done| match &done.statement {
            Statement::Annotation(kind, _) => kind.is_caption() || *kind == AnnotationKind::Invite,
            other => !matches!(other, Statement::Check(..)),
        })?;

        let old = Invitation::of(&next.statement);
        let lines = next.line..next.line + usize::from(old.is_some());
        let Some(label) = label else { return Some(self.replaced(lines, Vec::new())) };

        let label = label.replace(char::is_control, " ").trim().to_string();
        let new =
            Invitation { label: (!label.is_empty()).then_some(label), ..old.unwrap_or_default() };
        let text = self.replaced(lines, vec![new.to_string()]);
        Script::read(&text, &self.place).map(|_| text)
    }
}
