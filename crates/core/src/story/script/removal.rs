//! Removes captions from a scenario's text, so that every other caption looks as it did.
//!
//! The lines below a caption would otherwise pass to the caption before it. A `picture` line also holds for all later captions,
//! so it moves to the next one on each branch.

use super::{Edit, Script};
use crate::scenario::drawing::{PictureChoice, PictureKind};
use crate::scenario::parse::first_word;
use quorarium_engine::sim::history::AnnotationKind;

impl Script {
    /// The edits that remove the captions on these lines, with all of their lines but the asides.
    pub(super) fn removing(&self, captions: &[usize]) -> Vec<Edit> {
        let branches = 0..self.opened.session.history().branches().len();
        branches.flat_map(|branch| self.removing_on(branch, captions)).collect()
    }

    fn removing_on(&self, branch: usize, captions: &[usize]) -> Vec<Edit> {
        let mut removed = Vec::new();
        let mut is_below_removed = false;
        let mut is_below_kept = false;
        // The picture that has lost its line, and the first caption after that line.
        let mut orphan: Option<PictureChoice> = None;
        let mut heir = None;

        for (_, kind, line) in self.annotations_of(branch) {
            match kind {
                _ if captions.contains(&line) => {
                    is_below_removed = true;
                    removed.push(line);
                }
                _ if kind.is_caption() && heir.is_some() => break,
                _ if kind.is_caption() => {
                    heir = is_below_removed.then_some(line);
                    (is_below_removed, is_below_kept) = (false, true);
                }
                AnnotationKind::About | AnnotationKind::Explain | AnnotationKind::Invite
                    if is_below_removed =>
                {
                    removed.push(line)
                }
                AnnotationKind::Detour if heir.is_none() => {
                    orphan = orphan.map(PictureChoice::with_default_parts)
                }
                AnnotationKind::Picture => {
                    let Ok(choice) = PictureChoice::parse(first_word(&self.lines[line]).1) else {
                        continue;
                    };
                    if choice.kind == PictureKind::History {
                        removed.extend(is_below_removed.then_some(line));
                    } else if is_below_removed && is_below_kept {
                        removed.push(line);
                        orphan = Some(choice);
                    } else {
                        // This line stays, and overrides any earlier one.
                        orphan = None;
                    }
                }
                _ => {}
            }
        }

        let inherited = heir.zip(orphan).map(|(line, choice)| {
            let picture = format!("{} {choice}", AnnotationKind::Picture.word());
            (line, vec![self.lines[line].clone(), picture])
        });
        removed.into_iter().map(|line| (line, Vec::new())).chain(inherited).collect()
    }
}
