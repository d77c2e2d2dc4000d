//! The pictures that a chat or a social network shows for a link. The lessons of a chapter share one, because a PNG for
//! every lesson would add megabytes to each download of the site.

use super::File;
use crate::lesson::Lesson;
use crate::lesson::course::COURSE;
use crate::lesson::player::{LessonPlayer, PlayError};
use crate::picture::charts::multi_raft::still::Room;
use crate::picture::charts::multi_raft::{self, Moment};
use crate::picture::layouts::stage;
use crate::picture::markup::stylesheet::{Theme, stylesheet};
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::Beside;
use crate::picture::parts::viewpoint::{Seen, StageParams};
use crate::picture::stills::flow::{Flow, MARGIN, TextStyle};
use crate::picture::{Frame, Shape};
use crate::session::Session;
use crate::session::running::multi_raft::MultiRaftSession;
use std::rc::Rc;

/// The preview of the start page and of the list of lessons. index.html names it too.
pub const OF_SITE: &str = "preview.png";

/// The lesson whose cluster stands for the whole site.
const TYPICAL: &str = "raft-replication";

/// The size that Open Graph recommends.
const SIZE: Frame = Frame { width: 1_200, height: 630 };

const TITLE: TextStyle = TextStyle("preview-title", Font::inter(540, 650), 64);
const SUBTITLE: TextStyle = TextStyle("preview-subtitle", Font::inter(280, 400), 44);
const STYLE: &str = ".preview-title{font-size:54px;font-weight:650;letter-spacing:-.03em}\
                     .preview-subtitle{font-size:28px;fill:var(--ink-2)}";

/// The preview of a lesson.
pub fn of_lesson(id: &str) -> String {
    let chapter = COURSE.iter().position(|it| it.lessons.iter().any(|entry| entry.id == id));
    chapter.map_or(OF_SITE.to_string(), |at| format!("preview-{}.png", at + 1))
}

/// The previews that show this lesson's cluster, each as SVG under the name of its PNG. A chapter is represented by its
/// first lesson.
pub fn previews(lesson: &Lesson) -> Result<Vec<File>, PlayError> {
    let mut files = Vec::new();
    if lesson.id == TYPICAL {
        let says = "An interactive guide to distributed consensus";
        files.push((OF_SITE.to_string(), draw(lesson, "Quorarium", says)?));
    }
    if let Some(chapter) = COURSE.iter().find(|it| it.lessons[0].id == lesson.id) {
        let says = format!("Quorarium · {}", chapter.says);
        files.push((of_lesson(&lesson.id), draw(lesson, chapter.title, &says)?));
    }
    Ok(files)
}

/// Draws two lines of text above the lesson's cluster.
fn draw(lesson: &Lesson, title: &str, subtitle: &str) -> Result<String, PlayError> {
    let mut flow = Flow::new(SIZE.width as i32 - 2 * MARGIN);
    flow.centered(TITLE, title);
    flow.centered(SUBTITLE, subtitle);
    flow.height += MARGIN;
    let height = SIZE.height as i32 - 2 * MARGIN - flow.height;
    let lesson = Rc::new(lesson.clone());
    let class = if lesson.has_multi_raft(0) {
        let (_, session) = LessonPlayer::enter_on::<MultiRaftSession>(lesson, 0)?;
        let (bottom, room) = (flow.height + height, Room { width: 280, height: 170 });
        multi_raft::still::stores(
            &mut flow,
            &Moment::new(&session, session.multi_raft().now()),
            room,
        );
        flow.height = bottom;
        "fleet"
    } else {
        // By its fourth part, a lesson's cluster has some work to show.
        let part = lesson.own_parts().min(4) - 1;
        let frame = Frame { width: flow.width as u32, height: height as u32 };
        flow.picture("stage", 0, cluster(&LessonPlayer::enter(lesson, part)?.1, frame), height);
        ""
    };
    Ok(flow.finish(class, title, &stylesheet(Theme::Light), &[multi_raft::STYLE, STYLE].concat()))
}

fn cluster(session: &Session, frame: Frame) -> Vec<Shape> {
    let scene = session.shown_scene();
    let params = StageParams { frame, clock: scene.now, selected: None, beside: Beside::All };
    stage::of(&scene).picture(&scene, Seen::default(), params)
}
