//! The comment with which a saved file opens as its link would: `#: opens 1 k=299&picture=plain`.

use super::ScenarioText;
use crate::web::lab::state::{LabState, reader};
use quorarium_core::link::{Link, Query};
use quorarium_core::scenario::drawing::PictureChoice;
use quorarium_core::scenario::section;

const HEAD: &str = "#: opens 1 ";

impl LabState {
    /// The run as a file, with its step, its view and its picture. A story opens at its first stop.
    pub(crate) fn saved_text(&self) -> String {
        let Link { step, branch, view, shows_history, .. } = self.link().0;
        let is_story = reader::is_story(self.run.session());
        let (step, branch) = if is_story { (None, None) } else { (step, branch) };
        let mut query = Link { step, branch, view, shows_history, ..Link::default() }.query();
        self.view_options.picture.iter().for_each(|own| query.push("picture", &own.in_address()));

        let text = self.file_text();
        let (run, section) = section::split(&text);
        match query.to_string().as_str() {
            "" => text.clone(),
            query => format!("{}\n{HEAD}{query}\n{section}", run.trim_end()),
        }
    }

    /// Takes that comment out of a file, and returns the rest with a link to where it was saved. The comment no longer counts
    /// once a line has been added below it, and a link to a hosted file takes precedence.
    pub(super) fn take_saved_view(
        &mut self,
        file: &ScenarioText,
        link: &Link,
    ) -> Option<(ScenarioText, Link)> {
        let (run, section) = section::split(file.words());
        let (run, last) = run.trim_end().rsplit_once('\n')?;
        let mut query = Query::parse(last.strip_prefix(HEAD)?);
        let file = match file {
            ScenarioText::File(name, _) => {
                ScenarioText::File(name.clone(), format!("{run}\n{section}"))
            }
            ScenarioText::Hosted(name, _) => {
                ScenarioText::Hosted(name.clone(), format!("{run}\n{section}"))
            }
            _ => return None,
        };
        if link.step.is_some() {
            return Some((file, link.clone()));
        }

        let picture = query.take_value("picture", PictureChoice::of_viewer);
        self.choose_picture(picture.or(self.view_options.picture));

        let Link { step, branch, view, shows_history, .. } = Link::parse(&query.to_string()).0;
        let (view, shows_history) = (link.view.or(view), link.shows_history.or(shows_history));
        Some((file, Link { step, branch, view, shows_history, ..link.clone() }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::web::lab::state::open_session;
    use quorarium_core::link::View;

    fn opened(text: &str) -> LabState {
        let mut lab = LabState::new(open_session("cluster raft 3\n").unwrap());
        let file = ScenarioText::File("run.scenario".into(), text.into());
        lab.open_text(&file, &Link::default(), Vec::new());
        lab
    }

    #[test]
    fn a_file_opens_at_the_step_and_with_the_picture_that_it_was_saved_with() {
        let text = include_str!("../../../../../tests/data/frozen/saved-view-format1.scenario");
        let lab = opened(text);
        assert_eq!((lab.run.step(), &*lab.sharing.notice), (lab.run.shown.last_step, ""));
        assert_eq!(lab.view_options.view, View::SpaceTime);
        assert_eq!(lab.view_options.picture, PictureChoice::of_viewer("plain"));
        assert_eq!(lab.saved_text(), text);

        assert_eq!(opened(&format!("{text}crash B\n")).run.step(), 0);
    }
}
