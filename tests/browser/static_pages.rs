//! The lessons as plain pages: their contents, reading them without scripts, and the way into the live lesson.

use std::fs;

use quorarium_core::lesson::course::{ABOUT, lessons};
use quorarium_core::lesson::{Block, Lesson};
use quorarium_core::site::reference_pages::REFERENCE_PAGES;
use quorarium_core::text::language::LANGUAGES;
use quorarium_core::tools::practice::families;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::coverage::repetitions;
use crate::harness::Browser;
use crate::page::Page;
use crate::site;

fn read(name: &str) -> Vec<u8> {
    fs::read(site::built_page().join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

fn html(folder: &str) -> String {
    String::from_utf8(read(&format!("{folder}index.html"))).unwrap()
}

fn compiled(id: &str, translation: Option<&str>) -> Lesson {
    Lesson::from_bytes(&read(&format!("lessons/{}", Lesson::file_name(id, translation)))).unwrap()
}

/// The content of the `meta` tag with this name or property.
fn meta<'a>(html: &'a str, name: &str) -> &'a str {
    let (_, rest) = html.split_once(&format!("\"{name}\" content=\"")).expect(name);
    rest.split('"').next().unwrap()
}

#[test]
fn every_lesson_and_translation_has_a_complete_page() {
    let mut translations = 0;
    for (entry, about) in lessons().zip(ABOUT) {
        let original = compiled(entry.id, None);
        let english = html(&format!("learn/{}/", entry.id));
        assert_complete(&original, &english);
        assert_eq!(meta(&english, "og:title"), entry.title);
        let unescaped = about.split(['\'', '"', '&']).next().unwrap_or_default();
        assert!(meta(&english, "description").starts_with(unescaped), "{}", entry.id);
        for lang in &original.translations {
            let translated = html(&format!("learn/{}/{lang}/", entry.id));
            assert_complete(&compiled(entry.id, Some(lang)), &translated);
            assert!(translated.contains(&format!("<html lang=\"{lang}\">")));
            assert!(!translated.contains("Why not the other") && !translated.contains(">crashed"));
            for (page, other) in [(&english, &**lang), (&translated, "en"), (&translated, lang)] {
                assert!(page.contains(&format!("rel=\"alternate\" hreflang=\"{other}\"")));
            }
            translations += 1;
        }
    }
    assert!(translations >= LANGUAGES.len() - 1);
}

fn assert_complete(lesson: &Lesson, html: &str) {
    let id = &lesson.id;
    let sections: Vec<&str> = html.split("<section id=\"part-").skip(1).collect();
    assert_eq!(sections.len(), lesson.own_parts(), "{id}");
    for ((number, part), section) in (1..).zip(&lesson.parts).zip(sections) {
        let questions = part.blocks.iter().filter(|it| matches!(it, Block::Predict(_))).count();
        let section = section.split("</section>").next().unwrap();
        let count = |tag: &str| section.matches(tag).count();
        assert!(count("<figure>") > 0, "{id}/{number}");
        assert!(section.contains(&format!("#/learn/{id}/{number}\"")), "{id}/{number}");
        assert_eq!(count("<details>"), questions + part.goals(), "{id}/{number}");
        assert_eq!(count("<p class=\"right\">"), questions, "{id}/{number}");
    }
    assert!(html.contains("<section class=\"keep\">"), "{id} has no summary");
    for family in families().filter(|it| it.lesson == *id) {
        assert!(html.contains(&format!("#/practice/{}\"", family.id)), "{id} lacks {}", family.id);
    }
    assert!(!html.contains("{{") && !html.contains("class=\"value\">{"), "{id} has a placeholder");
    for link in html.split("href=\"#").skip(1).filter_map(|it| it.split('"').next()) {
        assert!(html.contains(&format!("id=\"{link}\"")), "{id} links to #{link}");
    }
}

#[test]
fn values_and_answers_come_from_the_run() {
    let page = html("learn/raft-roles/");
    for expected in [
        "<span class=\"value\">B</span> from a follower into a candidate",
        ") It hears from A after A has taken charge</p>",
        "<strong>A times out, and becomes a candidate.</strong></figcaption>",
    ] {
        assert!(page.contains(expected), "{expected}");
    }
    assert!(!page.contains("Pause here and ask"), "notes are for the lecturer");
}

#[test]
fn every_page_has_a_description_and_a_preview_of_the_recommended_size() {
    let folders = lessons().map(|entry| format!("learn/{}/", entry.id));
    let folders =
        folders.chain(REFERENCE_PAGES.iter().map(|it| it.address().replace('#', "learn") + "/"));
    for folder in folders.chain([String::new(), "learn/".to_string()]) {
        let page = html(&folder);
        assert!(meta(&page, "description").len() > 50, "{folder}");
        let png = read(&format!("{folder}{}", meta(&page, "og:image")));
        assert_eq!(&png[1..4], b"PNG");
        assert_eq!(png[16..24], [1_200_u32, 630].map(u32::to_be_bytes).concat(), "{folder}");
    }
}

#[test]
fn a_static_reference_page_differs_from_the_web_apps_only_in_its_links() {
    let without_links = |html: &str| -> String {
        html.split("href=\"").map(|it| it.split_once('"').map_or(it, |it| it.1)).collect()
    };
    for (reference, file) in REFERENCE_PAGES.iter().filter_map(|it| Some((it, it.file()?))) {
        let page = html(&format!("learn/reference/{}/", reference.name));
        let in_app = String::from_utf8(read(&file)).unwrap();
        assert!(without_links(&page).contains(&without_links(&in_app)), "{file}");
        let (_, article) = page.split_once("<main").unwrap();
        let links = article.matches("href=\"../../../#/lab/").count();
        assert_eq!(links, in_app.matches("href=").count(), "{file}");
    }
}

impl Page {
    /// Clicks with the mouse, and waits for the page with this heading. `press` would need scripts in the page.
    async fn follow(&self, link: By, heading: &str) -> WebDriverResult<()> {
        self.find(link).await?.click().await?;
        self.query(By::Css("h1")).with_text(heading.to_string()).first().await.map(drop)
    }
}

#[test]
fn without_scripts_the_lessons_are_reached_from_the_start_page() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        // Disabling scripts under the browser's own start page makes that page log an error.
        page.goto("about:blank").await?;
        page.devtools("Emulation.setScriptExecutionDisabled", json!({ "value": true })).await?;
        page.viewport(390, 844).await?;
        page.goto(page.base()).await?;
        page.screenshot("start-page-without-scripts").await?;
        page.follow(By::LinkText("Read the lessons"), "Lessons").await?;
        assert_eq!(page.find_all(By::Css("main li a")).await?.len(), lessons().count());
        let visited = repetitions(4, lessons().count());
        for (at, entry) in lessons().enumerate().take(visited) {
            let link = if at == 0 { By::LinkText(entry.title) } else { By::Css("[rel=next]") };
            page.follow(link, entry.title).await?;
            let fits = "document.documentElement.scrollWidth <= innerWidth";
            assert!(page.is_true(fits).await?, "{} scrolls sideways", entry.id);
        }
        page.follow(By::Css("[rel=prev]"), lessons().nth(visited - 2).unwrap().title).await?;
        let answer = page.find(By::Css("details p")).await?;
        assert!(!answer.is_displayed().await?);
        page.find(By::Css("summary")).await?.click().await?;
        assert!(answer.is_displayed().await?);
        page.assert_no_console_errors().await
    });
}

#[test]
fn on_paper_the_answers_follow_the_lesson() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.goto(format!("{}learn/quorums/", page.base())).await?;
        let shown = "return ['details', '.answers > div'].map(selector =>
            [...document.querySelectorAll(selector)].filter(it => it.checkVisibility()).length)";
        let [exercises, answers]: [usize; 2] = page.evaluate(shown).await?.convert()?;
        assert!(exercises > 0 && answers == 0);
        page.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" })).await?;
        assert_eq!(page.evaluate(shown).await?.convert::<[usize; 2]>()?, [0, exercises]);
        Ok(())
    });
}

#[test]
fn the_manual_is_accessible_and_leads_into_the_web_app() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.goto(format!("{}learn/manual/", page.base())).await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        page.follow(By::PartialLinkText("Using a lab"), "Using a lab").await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        page.stays_in_its_folder().await?;
        page.find(By::LinkText("#/lab/raft")).await?.click().await?;
        page.until("the lab", "document.querySelector('.lab .node')").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_page_is_accessible_and_downloads_the_live_lesson_that_it_links_to() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        for (folder, live, theme, title) in [
            ("quorums", "#/learn/quorums/2", "light", "Quorums and majorities, part 2 | Quorarium"),
            ("why-agree/de", "?lang=de#/learn/why-agree/2", "dark", ", Teil 2 | Quorarium"),
        ] {
            page.open(live).await?;
            page.query(By::Css("#part")).first().await?;
            let mut needed = page.requests().await?;
            needed.retain(|it| ["#", "/fonts/", "/brand/"].iter().all(|part| !it.contains(part)));
            assert!(needed.iter().any(|it| it.ends_with(".lesson")), "{needed:?}");
            page.emulate(&[("prefers-color-scheme", theme)]).await?;
            // The server adds the final slash.
            page.goto(format!("{}learn/{folder}", page.base())).await?;
            for file in needed {
                let is_late = format!(
                    "performance.getEntriesByName('{file}')[0]?.startTime
                        >= performance.getEntriesByType('navigation')[0].loadEventStart"
                );
                page.until(&format!("{file} after the page has loaded"), &is_late).await?;
            }
            assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
            page.press("#part-2 .heading a").await?;
            page.query(By::Css("#part")).first().await?;
            assert!(page.title().await?.ends_with(title), "{}", page.title().await?);
        }
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_figures_of_the_manual_are_live() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.goto(format!("{}learn/manual/embedding.html", page.base())).await?;
        for (index, words) in ["eu-west-1a", "Frankfurt", "Phase 1a"].iter().enumerate() {
            let stage = format!("document.querySelectorAll('quorarium-stage')[{index}]");
            let frame = format!(
                "({stage}.scrollIntoView(), {stage}.shadowRoot?.querySelector('.live iframe'))"
            );
            page.until(
                words,
                &format!("{frame}?.contentDocument.body.textContent.includes('{words}')"),
            )
            .await?;
        }
        page.assert_no_console_errors().await
    });
}
