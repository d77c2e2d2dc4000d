//! The start page, a lab and the translated lessons in every language, the offer of the browser's language, and the pages that a
//! language does not cover.

use quorarium_core::text::language::LANGUAGES;
use quorarium_core::text::language::file::File;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::coverage::{first_and, sample};
use crate::harness::Browser;
use crate::page::Page;
use crate::site;

/// The texts of a translated page that contain a common English word, except for code and for text that is marked as English.
const ENGLISH: &str = "[...document.querySelectorAll('body :not(script,style,noscript,code,pre,kbd,textarea)')]
    .filter(it => !it.closest('[lang=en],code,pre'))
    .flatMap(it => [...it.childNodes].filter(child => child.nodeType === Node.TEXT_NODE).map(child => child.data))
    .filter(it => /(^| )(the|is|are|of|to|and|its|with|for) /.test(it))";

/// The texts that reach beyond the window, or beyond something that hides what does not fit.
const CUT: &str = "const cut = [], walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), range = new Range();
    while (walker.nextNode()) {
        const text = walker.currentNode;
        range.selectNode(text);
        const box = range.getBoundingClientRect();
        if (!box.width || !text.data.trim() || text.parentElement.closest('.sr') || getComputedStyle(text.parentElement.closest('svg g') ?? text.parentElement).display === 'none' || !text.parentElement.checkVisibility({ visibilityProperty: true })) continue;
        for (let it = text.parentElement; it; it = it.parentElement) {
            const room = it.getBoundingClientRect(), hides = it === document.documentElement || getComputedStyle(it).overflowX !== 'visible';
            if (room.width <= 1 && hides) break;
            if (hides && (box.left < room.left - 1 || box.right > room.right + 1)) cut.push(text.data);
        }
    }
    return cut";

/// Adds the texts on the screen that are clipped, or that are English although the language translates them.
async fn collect_wrong_texts(
    page: &Page,
    tag: &str,
    screen: &str,
    found: &mut Vec<String>,
) -> WebDriverResult<()> {
    let name = format!("{tag}-{screen}");
    page.settle().await?;
    page.screenshot(&name).await?;
    let clipped: Vec<String> = page.evaluate(CUT).await?.convert()?;
    let mut english: Vec<String> = page.evaluate(&format!("return {ENGLISH}")).await?.convert()?;
    let untranslated = untranslated_wording(tag);
    english.retain(|text| !untranslated.iter().any(|wording| text.contains(wording)));
    found.extend(clipped.iter().chain(&english).map(|text| format!("{name}: {text}")));
    Ok(())
}

/// The wording of the rows that a language has not translated yet, which the page shows in English. Placeholders split a row
/// into several pieces, and short pieces are left out because they would match too much.
fn untranslated_wording(tag: &str) -> Vec<String> {
    let path = site::root().join(format!("content/languages/{tag}.toml"));
    let Ok(text) = std::fs::read_to_string(path) else {
        return Vec::new();
    };
    let file = File::read(&text).unwrap();
    let started = file.untranslated().into_iter().filter(|(section, ..)| file.has(section));
    let rows: Vec<String> = started.flat_map(|(.., missing)| missing).collect();
    let pieces = rows.iter().flat_map(|row| row.split(['{', '}']).step_by(2));
    pieces.map(|piece| piece.trim().to_string()).filter(|piece| piece.len() >= 6).collect()
}

#[test]
fn no_text_is_clipped_and_only_untranslated_rows_are_english() {
    let Some(browser) = Browser::open() else { return };
    for (tag, _) in first_and(1, LANGUAGES) {
        browser.run(async |page| {
            let mut found = Vec::new();
            page.viewport(358, 740).await?;
            page.open(&format!("?lang={tag}")).await?;
            assert!(page.is_true(&format!("document.documentElement.lang === '{tag}'")).await?);
            let has_letters = page
                .requests()
                .await?
                .iter()
                .any(|it| it.contains("language") || it.contains("extended"));
            assert_eq!(has_letters, *tag != "en");
            collect_wrong_texts(page, tag, "start", &mut found).await?;
            // From here on the browser remembers the language.
            page.open("#/lab/raft").await?;
            for action in
                ["do run until leader != none", "do request x=1", "do settle", "do crash leader"]
            {
                page.act(action).await?;
                collect_wrong_texts(page, tag, "lab", &mut found).await?;
            }
            page.open("#/learn/why-agree/1").await?;
            let is_covered = page.count(".untranslated").await? == 0;
            assert_eq!(is_covered, *tag != "zh");
            for part in (1..=6).filter(|_| is_covered) {
                page.evaluate(&format!("location.hash = '#/learn/why-agree/{part}'")).await?;
                page.query(By::Css(format!(".way li:nth-child({part}) [aria-current]")))
                    .first()
                    .await?;
                page.act("guide on").await?;
                collect_wrong_texts(page, tag, &format!("lesson-{part}"), &mut found).await?;
            }
            assert_eq!(found, Vec::<String>::new());
            page.assert_no_console_errors().await
        });
    }
}

#[test]
fn a_page_that_the_language_does_not_cover_is_english_and_says_so() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("?lang=de#/lab/zookeeper?scenario=paused-holder").await?;
        page.sees(".untranslated", "Nur auf Englisch").await?;
        page.sees(".top", "Share").await?;
        assert!(page.is_true("document.documentElement.lang === 'en'").await?);
        for (address, tag, words) in [
            ("#/lab/raft", "de", "Teilen"),
            ("#/learn/raft-snapshots/1", "en", "Open in lab"),
            ("#/learn/why-agree/1", "de", "Ins Labor"),
            ("#/learn", "en", "Learn"),
            ("#/", "de", "Lernen"),
            ("#/compare/lost-leader", "en", "Share"),
        ] {
            page.evaluate(&format!("location.hash = '{address}'")).await?;
            page.sees("#app", words).await?;
            assert!(page.is_true(&format!("document.documentElement.lang === '{tag}'")).await?);
            assert_eq!(page.is_true("document.querySelector('.untranslated')").await?, tag == "en");
        }
        page.assert_no_console_errors().await
    });
}

/// A laptop and a phone.
const WINDOWS: [(u32, u32); 2] = [(1366, 650), (390, 844)];

/// Leaves the story with two actions on the picture, and returns to it.
async fn try_a_what_if(
    page: &Page,
    tag: &str,
    screen: &str,
    found: &mut Vec<String>,
) -> WebDriverResult<()> {
    let actions = [(0, "[data-do^='do isolate']"), (2, "[data-do^='do crash']")];
    for (node, button) in actions {
        page.press_node(node).await?;
        collect_wrong_texts(page, tag, &format!("{screen}-{node}-bubble"), found).await?;
        page.press(&format!(".bubble {button}")).await?;
        page.until("a what-if", "document.querySelector('.in-what-if')").await?;
        collect_wrong_texts(page, tag, &format!("{screen}-{node}-what-if"), found).await?;
    }
    page.press(".lead-on").await?;
    page.until("the story", "!document.querySelector('.in-what-if')").await
}

#[test]
fn the_raft_overview_is_finished_in_each_language_with_a_mistake_and_a_what_if() {
    let Some(browser) = Browser::open() else { return };
    let cases = LANGUAGES[1..].iter().flat_map(|(tag, _)| WINDOWS.map(|window| (*tag, window)));
    let mut found = Vec::new();
    for (tag, (width, height)) in sample(1, cases) {
        browser.run(async |page| {
            page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
            page.viewport(width, height).await?;
            page.open(&format!("?lang={tag}")).await?;
            page.evaluate("localStorage.removeItem('quorarium-progress')").await?;
            page.press(".ways .pri").await?;

            let mut stop = page.stop().await?;
            let (mut mistakes, mut has_branched) = (0, false);
            for number in 1.. {
                let screen = format!("overview-{width}-{number:02}");
                assert!(page.is_true(&format!("document.documentElement.lang === '{tag}'")).await?);
                collect_wrong_texts(page, tag, &screen, &mut found).await?;
                found.extend(
                    stop.problems.iter().map(|problem| format!("{tag}-{screen}: {problem}")),
                );
                mistakes += page.count(".mistake").await?;
                if stop.is_last {
                    break;
                }

                if !has_branched && page.is_true("location.hash.includes('overview/4')").await? {
                    try_a_what_if(page, tag, &screen, &mut found).await?;
                    has_branched = true;
                }
                stop = page.next_stop(&stop).await?;
            }
            assert!(mistakes > 0 && has_branched, "{tag} ends at {}", stop.caption);
            page.assert_no_console_errors().await
        });
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn the_start_page_offers_the_browsers_language_and_fetches_it_only_when_asked() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let agent = page.evaluate("return navigator.userAgent").await?.json().clone();
        let prefer = async |languages: &str| {
            let reader = json!({ "userAgent": agent, "acceptLanguage": languages });
            page.devtools("Emulation.setUserAgentOverride", reader).await?;
            page.open("").await
        };
        let has_translation = async || {
            let marks = ["languages/", ".de.", ".es.", ".zh."];
            let requests = page.requests().await?;
            WebDriverResult::Ok(
                requests.iter().any(|url| marks.iter().any(|mark| url.contains(mark))),
            )
        };

        prefer("en-US,de").await?;
        assert_eq!(page.count(".offer").await?, 0);

        prefer("fr,zh-CN,en").await?;
        page.sees(".offer[lang=zh]", "简体中文").await?;
        page.screenshot("offer").await?;
        page.press_labeled(".ways a", "Raft in five minutes").await?;
        page.sees("#caption", "Ann books").await?;
        assert!(!has_translation().await?);

        page.press(".brand").await?;
        page.press(".offer").await?;
        page.sees(".ways", "五分钟理解 Raft").await?;
        assert!(has_translation().await?);
        assert_eq!(page.count(".offer").await?, 0);

        page.press(".top [data-do='sheet menu']").await?;
        page.press("[data-do='sheet language']").await?;
        page.sees(".sheet", "语言模型").await?;
        page.sees(":focus", "简体中文").await?;
        page.screenshot("language-menu").await?;
        page.press_labeled(".sheet a", "English").await?;
        page.sees(".ways", "Raft in five minutes").await?;
        assert_eq!(page.count(".offer").await?, 0);
        page.assert_no_console_errors().await
    });
}
