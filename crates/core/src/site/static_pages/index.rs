//! The page that lists all lessons.

use super::frame::{Address, Page, STYLE};
use super::{File, lecture, preview, summaries};
use crate::lesson::course::{ABOUT, COURSE, Overview, is_core};
use crate::lesson::path::LearningPath;
use crate::link::lesson_source::along;
use crate::scenario::presets::{LECTURES, Preset};
use crate::site::reference_pages::{REFERENCE, REFERENCE_PAGES, ReferencePage};
use crate::text::escaped;
use crate::text::language::ENGLISH;

/// The list of lessons, by chapter.
pub fn index() -> File {
    let address = &Address { id: "", lang: ENGLISH };
    let description = "Learn Paxos, Raft, ZAB and the systems built on them in short lessons. You can read or print each lesson, \
        or run it live and control the cluster yourself. The lessons marked “core” cover the main ideas in one evening.";
    let mut main = format!(
        "<div class=\"course\"><h1>Lessons</h1>\n<p class=\"mid\">{description}</p>\n\
         <p class=\"go\"><a class=\"btn pri lg\" href=\"{}\">{}</a> <a class=\"btn lg\" href=\"{}\">Open the live course</a></p>\n",
        address.in_app(&Overview::FIRST.address()),
        Overview::FIRST.title(),
        address.in_app("#/learn")
    );
    main += &(paths(address) + &summaries(address));
    let mut abouts = (1..).zip(ABOUT);
    for chapter in COURSE {
        let (title, says) = (escaped(chapter.title), escaped(chapter.says));
        let id = chapter.id();
        main += &format!("<section id=\"{id}\"><h2>{title} <small>{says}</small></h2><ol>\n");
        for (entry, (number, about)) in chapter.lessons.iter().zip(&mut abouts) {
            main += &format!(
                "<li value=\"{number}\"><a class=\"web\" href=\"{}\">{}</a> <small>{} minutes{}</small><p>{}</p></li>\n",
                address.of_lesson(entry.id),
                escaped(entry.title),
                entry.minutes,
                if is_core(entry.id) { ", core" } else { "" },
                escaped(about)
            );
        }
        main += "</ol></section>\n";
    }
    let page = Page {
        address,
        title: "Lessons on distributed consensus",
        description,
        preview: preview::OF_SITE,
        style: STYLE,
        languages: &[],
        main: &(main + &lectures(address) + "</div>\n"),
    };
    page.file()
}

fn paths(address: &Address) -> String {
    let mut html = "<section class=\"path\"><h2>Paths through the course</h2>\n".to_string();
    for path in LearningPath::built_in() {
        let lessons = path.lessons.iter().map(|it| {
            format!(
                "<a class=\"web\" href=\"{}\">{}</a>",
                address.of_lesson(&it.id),
                escaped(&it.title)
            )
        });
        html += &format!(
            "<h3 id=\"{}\"><a class=\"web\" href=\"{}\">{}</a> <small>{} minutes</small></h3><p>{}</p><p>{}</p>\n",
            path.id,
            address.in_app(&along("#/learn".to_string(), Some(&path.id))),
            escaped(&path.title),
            path.minutes(),
            escaped(&path.about),
            lessons.collect::<Vec<_>>().join(" → ")
        );
    }
    html + "</section>\n"
}

fn summaries(address: &Address) -> String {
    let link = |page: &ReferencePage| {
        format!(
            "<a class=\"btn\" href=\"{}\">{}</a>",
            address.of_lesson(&summaries::id(page)),
            page.title
        )
    };
    let links: String = REFERENCE_PAGES.iter().map(link).collect();
    format!("<section><h2>{REFERENCE}</h2><p class=\"reference-links\">{links}</p></section>\n")
}

fn lectures(address: &Address) -> String {
    let link = |it: &Preset| {
        let href = address.of_lesson(&lecture::id(it));
        format!("<p><a class=\"web\" href=\"{href}\">{}</a></p>\n", escaped(&it.title()))
    };
    let links: String = LECTURES.iter().map(link).collect();
    format!("<section class=\"path\" id=\"lectures\"><h2>Lectures</h2>\n{links}</section>\n")
}
