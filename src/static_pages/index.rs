//! The page that lists all lessons.

use super::frame::{Address, Page};
use super::prose::escaped;
use super::{File, preview};
use crate::language::ENGLISH;
use crate::lesson::course::{ABOUT, COURSE, lessons};

/// The list of lessons, by chapter.
pub fn index() -> File {
    let address = &Address { id: "", lang: ENGLISH };
    let description = format!(
        "Learn Paxos, Raft, ZAB and the systems built on them in {} short lessons. You can read or print each lesson, \
         or run it live and control the cluster yourself.",
        lessons().count()
    );
    let mut main = format!(
        "<div class=\"course\"><h1>Lessons</h1>\n<p class=\"mid\">{description}</p>\n\
         <p class=\"go\"><a class=\"btn pri lg\" href=\"{}\">Open the live course</a></p>\n",
        address.in_app("#/learn")
    );
    let mut abouts = (1..).zip(ABOUT);
    for chapter in COURSE {
        let (title, says) = (escaped(chapter.title), escaped(chapter.says));
        main += &format!("<section><h2>{title} <small>{says}</small></h2><ol>\n");
        for (entry, (number, about)) in chapter.lessons.iter().zip(&mut abouts) {
            main += &format!(
                "<li value=\"{number}\"><a class=\"web\" href=\"{}\">{}</a> <small>{} minutes</small><p>{}</p></li>\n",
                address.of_lesson(entry.id),
                escaped(entry.title),
                entry.minutes,
                escaped(about)
            );
        }
        main += "</ol></section>\n";
    }
    let page = Page {
        address,
        title: "Lessons on distributed consensus",
        description: &description,
        preview: preview::OF_SITE,
        languages: &[],
        main: &(main + "</div>\n"),
    };
    page.file()
}
