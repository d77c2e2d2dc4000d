//! The pages of the ready-made lectures, with their notes and answers.

use super::frame::{Address, Page, sheet};
use super::{File, preview};
use crate::assets::live::style_sheets;
use crate::scenario::presets::{LECTURES, Preset};
use crate::session::opening::open::open_scenario;
use crate::story::handout::{self, Handout, Options};
use crate::text::language::ENGLISH;

/// The folder that holds these pages.
pub const LECTURE_FOLDER: &str = "lectures";

const STYLE: &str = "lectures.css";

/// The page of each lecture, and their style sheet.
pub fn lectures() -> Result<Vec<File>, String> {
    let style = sheet(STYLE, &[style_sheets!("static-header.css"), handout::STYLE].concat());
    LECTURES.iter().map(page).chain([Ok(style)]).collect()
}

/// The place of a lecture's page, such as `lectures/zab` or `lectures/raft-elections`.
pub(super) fn id(lecture: &Preset) -> String {
    format!("{LECTURE_FOLDER}/{}{}", lecture.protocol, lecture.name.trim_start_matches("lecture"))
}

fn page(lecture: &Preset) -> Result<File, String> {
    let Preset { protocol, name, .. } = lecture;
    let id = &id(lecture);
    let opened = open_scenario(lecture.current_text()).map_err(|error| error.in_file(id))?;
    let handout = Handout::of(opened.session).ok_or_else(|| format!("{id} has no stops"))?;

    let address = &Address { id, lang: ENGLISH };
    let main = format!(
        "<p class=\"printed-links\"><a class=\"btn pri lg\" href=\"{}\">Run this lecture</a> \
         <a class=\"btn lg\" href=\"{}\">Print slides or a handout</a></p>\n{}",
        address.in_app(&format!("#/lab/{protocol}?scenario={name}")),
        address.in_app(&format!("#/teach/handout?lab={protocol}&amp;scenario={name}")),
        handout.html(Options { is_slides: false, has_notes: true, has_answers: true })
    );
    let page = Page {
        address,
        title: &format!("{} (lecture)", handout.title()),
        description: &lecture.about(),
        preview: preview::OF_SITE,
        style: STYLE,
        languages: &[],
        main: &main,
    };
    Ok(page.file())
}
