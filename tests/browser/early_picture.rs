//! The first frame of a lab or a lesson, which the page shows before the program has arrived.

use quorarium_core::catalog::entries;
use quorarium_core::link::ready::READY_LABS;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::course::course;
use crate::coverage::{first_and, sample};
use crate::first_screen::Gate;
use crate::harness::Browser;
use crate::page::Page;

const IS_SHOWN: &str = "document.querySelector('.early .node')";

/// The windows of a laptop and of a phone, which has 390 pixels next to the scrollbar, and of a tablet and a desktop.
const WINDOWS: [(u32, u32); 4] = [(1440, 900), (405, 844), (820, 1180), (1920, 950)];

/// The headline, and the boxes of the stage and of its nodes.
async fn first_frame(page: &Page, root: &str) -> WebDriverResult<(Vec<String>, Vec<[f64; 4]>)> {
    page.settle().await?;
    let script = format!(
        "const all = selector => [...document.querySelectorAll(`{root} :is(${{selector}})`)];
        return [
            all('.headline').map(it => it.textContent),
            all('.stagebox, .node .body').map(it => it.getBoundingClientRect()).map(it => [it.x, it.y, it.width, it.height]),
        ]"
    );
    page.evaluate(&script).await?.convert()
}

/// Opens an address, and returns how many pixels the stage and its nodes move when the program takes over.
async fn movement(gate: &Gate, page: &Page, address: &str) -> WebDriverResult<[f64; 2]> {
    // A fresh lab would otherwise play on from its first frame.
    page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
    gate.hold(page, address).await?;
    page.until("the early picture", IS_SHOWN).await?;
    assert!(
        page.find(By::Css("#boot-status[role=status]"))
            .await?
            .text()
            .await?
            .contains("Still loading…")
    );
    let has_no_controls = "!document.querySelector('.early :is(button, input)')";
    assert!(page.is_true(has_no_controls).await?, "{address} has a control that cannot work");

    // Both frames use the same font, because the font decides where the text wraps.
    page.evaluate("document.documentElement.classList.remove('uncached')").await?;
    page.settle().await?;
    page.until("the fonts", "document.fonts.status === 'loaded'").await?;
    let (early_texts, early) = first_frame(page, ".early").await?;
    gate.release(page).await?;
    let (texts, boxes) = first_frame(page, "#app").await?;
    assert_eq!(early_texts, texts, "{address}");
    assert_eq!(early.len(), boxes.len(), "{address}");
    let moves = early.iter().zip(&boxes).map(|(early, real)| {
        early.iter().zip(real).map(|(early, real)| (early - real).abs()).fold(0.0, f64::max)
    });
    let moves: Vec<f64> = moves.collect();
    Ok([moves[0], moves.iter().copied().fold(0.0, f64::max)])
}

#[test]
fn the_early_picture_is_the_first_frame_of_the_program() {
    let Some((gate, browser)) = Gate::with_browser() else { return };
    browser.run(async |page| {
        for (width, height) in first_and(1, WINDOWS) {
            page.viewport(width, height).await?;
            let [_, most] = movement(&gate, page, "#/lab/raft").await?;
            assert!(most <= 2.0, "the lab moves by {most} pixels at {width}");

            // A lesson's still is scaled to its stage, so only that must stay.
            for address in ["#/learn/raft-overview", "#/learn/raft-snapshots"] {
                let [stage, _] = movement(&gate, page, address).await?;
                assert!(stage <= 1.0, "the stage of {address} moves by {stage} pixels at {width}");
            }
        }
        // The layouts of some other stages bend between the sizes that are drawn, so only the stage itself must stay.
        page.viewport(WINDOWS[0].0, WINDOWS[0].1).await?;
        let labs = entries().map(|lab| format!("#/lab/{}", lab.name));
        let labs = labs.chain(READY_LABS.iter().map(|lab| format!("#/lab/{}", lab.name)));
        let lessons = course().into_iter().filter(|lesson| !lesson.has_multi_raft(0));
        let all: Vec<_> = labs.chain(lessons.map(|it| format!("#/learn/{}/1", it.id))).collect();
        for address in sample(2, all) {
            let [stage, _] = movement(&gate, page, &address).await?;
            assert!(stage <= 1.0, "the stage of {address} moves by {stage} pixels");
        }
        page.assert_no_console_errors().await
    });
}

/// Holds back the program's download, which fails when the test calls `disconnect`.
const FAILING_DOWNLOAD: &str = "{
    const { fetch } = window;
    const failed = new Promise((_, reject) => window.disconnect = reject);
    window.fetch = address => String(address).endsWith('.wasm') ? failed : fetch(address);
}";

#[test]
fn an_error_replaces_the_early_picture_if_the_program_fails_to_load() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let script = json!({ "source": FAILING_DOWNLOAD });
        page.devtools("Page.addScriptToEvaluateOnNewDocument", script).await?;
        page.goto("about:blank").await?;
        page.goto(format!("{}#/lab/raft", page.base())).await?;
        page.until("the early picture", IS_SHOWN).await?;
        page.sees(".early .dock", "still loading").await?;

        page.evaluate("disconnect()").await?;
        page.sees("#boot-status", "failed to load").await?;
        page.reach_control("#boot-status button", "Retry").await?;
        assert!(!page.is_true(&format!("{IS_SHOWN}.checkVisibility()")).await?);
        Ok(())
    });
}

#[test]
fn an_address_with_another_first_frame_has_no_early_picture() {
    let Some((gate, browser)) = Gate::with_browser() else { return };
    browser.run(async |page| {
        let is_plain = "document.querySelector('.opening .ring')?.checkVisibility() && !document.querySelector('.early')";
        gate.hold(page, "#/lab/raft").await?;
        page.until("the early picture", IS_SHOWN).await?;
        page.evaluate("location.hash += '?scenario=figure-8'").await?;
        page.until("the plain loading screen", is_plain).await?;
        // This reader gets a review question first.
        page.evaluate("localStorage.setItem('quorarium-progress', '1~raft-reads.1')").await?;
        gate.release(page).await?;
        for address in [
            "#/learn/raft-snapshots",
            "#/learn/raft-snapshots/2",
            "#/lab/raft?k=3",
            "#/embed/raft",
            "?lang=de#/lab/raft",
        ] {
            gate.hold(page, address).await?;
            page.until(&format!("the plain loading screen of {address}"), is_plain).await?;
        }
        gate.release(page).await
    });
}
