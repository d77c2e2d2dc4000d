//! A lesson's diagram follows the picture, in the band below the stage or in the text.

use std::fs;

use quorarium_core::lesson::compile::read;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;
use crate::site;

const STAGE: &str = "return document.querySelector('.stage').getBoundingClientRect().height";

/// Waits until only the diagram of this size is visible, and its description has these words.
async fn shows(page: &Page, size: &str, words: &str) -> WebDriverResult<()> {
    let script = format!(
        "(all => all.length === 1 && all[0].matches('.{size} > *') && all[0].ariaLabel.includes('{words}'))\
         ([...document.querySelectorAll('.diagram svg')].filter(it => it.getClientRects().length))"
    );
    page.until(words, &script).await
}

#[test]
fn captions_stand_beside_a_history_a_plot_and_every_kind_of_picture() {
    let with_lesson = || {
        site::with_files("combinations", |folder| {
            let source = read(include_str!("../data/lessons/combinations.md")).unwrap();
            fs::write(folder.join("combinations.lesson"), source.lesson.to_bytes()).unwrap();
        })
    };
    let Some(browser) = Browser::open_at(with_lesson, &[]) else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.viewport(1366, 650).await?;
        for (part, headline, picture) in [
            (1, "Ann has written", ".plain-stage + .client-history svg"),
            (2, "A write waits", ".experiment svg"),
            (4, "Every node is drawn", ".stage:not(.plain-stage) + .client-history svg"),
            (5, "Each arrow", ".viewbox .lifeline"),
            (6, "The leader of r1", ".floor"),
        ] {
            page.open(&format!("#/learn?file=combinations.lesson&part={part}")).await?;
            let script = format!(
                "document.querySelector('.narrative .headline')?.textContent.includes('{headline}') \
                 && document.querySelector('.scene {picture}')"
            );
            page.until(headline, &script).await?;
        }
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_diagram_appears_without_moving_the_picture_and_follows_the_run_both_ways() {
    let with_lesson = || {
        site::with_files("diagrams", |folder| {
            let source = read(include_str!("../data/lessons/diagrams.md")).unwrap();
            fs::write(folder.join("diagrams.lesson"), source.lesson.to_bytes()).unwrap();
        })
    };
    let Some(browser) = Browser::open_at(with_lesson, &[]) else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.viewport(1366, 768).await?;
        page.open("#/learn?file=diagrams.lesson").await?;
        page.until("the band", "document.querySelector('.diagram.wide:empty')").await?;
        let before = page.evaluate(STAGE).await?;
        page.press("[data-do='guide on']").await?;
        shows(page, "wide", "A, from Follower to Candidate").await?;
        assert_eq!(page.evaluate(STAGE).await?.json(), before.json(), "the picture has moved");
        page.press("[data-do='guide on']").await?;
        shows(page, "wide", "A, from Candidate to Leader").await?;
        page.press(".go-back").await?;
        shows(page, "wide", "A, from Follower to Candidate").await?;
        page.viewport(390, 844).await?;
        shows(page, "narrow", "Candidate: A.").await?;
        page.assert_no_console_errors().await
    });
}
