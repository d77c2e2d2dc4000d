//! What a lecturer needs around a lecture: notes without a network, a code for the room, and paper.

use quorarium_core::link::Link;
use quorarium_core::scenario::presets;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;
use crate::site;

const LECTURE: &str = "#/lab/zab?scenario=lecture&present=1";

/// Opens the notes, and goes on with their button and with a key.
async fn lead_from_the_notes(page: &Page) -> WebDriverResult<()> {
    let slides = page.window().await?;
    page.keys("w").await?;
    page.settle().await?;
    let notes = page.windows().await?.into_iter().find(|it| *it != slides);
    page.switch_to_window(notes.expect("a second window")).await?;

    page.sees(".lecturer", "ZooKeeper stores locks").await?;
    assert_eq!(page.count(".lecturer .stage .node").await?, 3);
    assert!(
        page.is_true("getComputedStyle(document.querySelector('.clicker')).position === 'sticky'")
            .await?
    );

    page.find(By::Css("[data-do='present next']")).await?.click().await?;
    page.sees(".lecturer .says", "A is the leader of epoch 1").await?;
    page.keys(Key::PageDown + "").await?;
    page.sees(".lecturer .says", "and proposes it to its followers").await?;
    page.screenshot("notes-without-network").await?;

    page.close_window().await?;
    page.switch_to_window(slides).await?;
    page.sees(".big", "and proposes it to its followers").await
}

#[test]
fn the_notes_work_from_the_single_file() {
    let Some(browser) = Browser::open_at(site::single_file, &[]) else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open(LECTURE).await?;
        page.sees(".big", "ZAB").await?;
        lead_from_the_notes(page).await
    });
}

#[test]
fn an_edited_lecture_has_a_qr_code_that_opens_it() {
    let Some(browser) = Browser::open() else { return };
    let lecture = presets::named("raft", "lecture-replication").unwrap();
    let link = Link::packed(&lecture.text.replacen("title ", "title Monday: ", 1)).print();

    browser.run(async |page| {
        page.open(&format!("#/lab/raft?{link}&present=1")).await?;
        page.sees(".big", "Monday").await?;
        page.keys("q").await?;
        let code = page.query(By::Css(".address .qr")).first().await?;
        let label = code.attr("aria-label").await?.unwrap();

        page.open(&label[label.find('#').unwrap()..]).await?;
        page.sees(".story-headline", &lecture.about()).await
    });
}

#[test]
fn a_lecture_has_pictures_at_full_size_on_a_phone() {
    let Some(browser) = Browser::open() else { return };
    let is_legible = "[...document.querySelectorAll('.printed section')].every(stop => {
        const shown = [...stop.querySelectorAll('.stage > svg')].filter(it => it.clientWidth);
        return shown.length === 1 && shown[0].clientWidth > 0.9 * shown[0].viewBox.baseVal.width;
    })";

    browser.run(async |page| {
        page.viewport(390, 844).await?;
        page.open("#/teach/handout?lab=zab&scenario=lecture").await?;
        page.sees(".printed", "A is the leader of epoch 1").await?;
        page.until("one legible picture for each stop", is_legible).await
    });
}

#[test]
fn a_story_prints_in_light_colors_with_what_was_chosen() {
    let Some(browser) = Browser::open() else { return };
    let card = presets::LECTURE_CARDS.iter().find(|it| it.protocol == "zab").unwrap();
    let has_stops =
        |count| format!("document.querySelectorAll('.printed section').length === {count}");

    browser.run(async |page| {
        page.open("#/lab/zab?scenario=lecture&theme=dark").await?;
        page.sees(".story-headline", card.about).await?;
        page.press_in_menu("teach", "Print").await?;
        page.until("every stop", &has_stops(card.stops)).await?;

        page.press_labeled("label", "Answers").await?;
        page.press_labeled("label", "Speaker notes").await?;
        page.press_button("Slides").await?;
        page.until("the answers", &has_stops(card.stops + card.questions)).await?;
        page.sees(".as-slides", "ZooKeeper stores locks").await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());

        let is_light = "getComputedStyle(document.querySelector('.printed')).backgroundColor === 'rgb(255, 255, 255)'";
        assert!(!page.is_true(is_light).await?);
        page.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" })).await?;
        assert!(page.is_true(is_light).await?);
        page.devtools("Emulation.setEmulatedMedia", json!({ "media": "" })).await?;

        page.press_labeled("a", "Back to the story").await?;
        page.sees(".story-headline", card.about).await?;
        page.assert_no_console_errors().await
    });
}
