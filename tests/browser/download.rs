//! The files that are fetched until a lab can be used, and the page's answer when one does not come.

use std::sync::OnceLock;

use quorarium::exercise::catalog::EXERCISE_LESSONS;
use quorarium::{catalog, presets};
use size::{EMBED_CAP, Weight};
use thirtyfour::prelude::*;

use crate::coverage::first_and;
use crate::harness::Browser;
use crate::page::Page;
use crate::site;

fn weights() -> &'static [Weight] {
    static WEIGHTS: OnceLock<Vec<Weight>> = OnceLock::new();
    WEIGHTS.get_or_init(|| {
        size::weigh(&site::built_page(), &site::root().join(size::CACHE))
            .expect("dist/ can be read")
    })
}

#[test]
fn every_lab_and_the_fonts_stay_under_their_caps() {
    let weights = weights();
    assert_eq!(size::labs(weights).len(), catalog::entries().count(), "{}", size::report(weights));
    assert!(!size::is_over(weights), "{}", size::report(weights));
}

#[test]
fn the_embed_script_stays_under_its_cap() {
    let weights = weights();
    let embed = size::totals(weights).embed;
    assert!((1..=EMBED_CAP).contains(&embed), "{}", size::report(weights));
}

/// The weight of a lab is that of the files that a browser asks for until a node of it can be crashed, wherever the
/// page is hosted.
#[test]
fn a_lab_acts_with_the_program_and_its_protocol() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let weights = weights();
        let [(_, for_start), (_, for_embed)] = size::hosts(weights);
        let mut labs = size::labs(weights);
        labs.sort_by_key(|(name, _)| *name != HERO);
        for (name, lab) in first_and(1, labs) {
            let preset = presets::of(name).next().map(|it| format!("/{}?k=3", it.name));
            let embed = format!("#/embed/{name}{}", preset.unwrap_or_default());
            let start = (name == HERO).then(|| (String::new(), lab + for_start));
            let own = [(format!("#/lab/{name}"), lab), (embed, lab + for_embed)];
            for (address, cap) in own.into_iter().chain(start) {
                page.open(&address).await?;
                let before = page.fingerprint().await?;
                page.keys("k").await?;
                page.changed(&before, "a crash").await?;
                let asked = fetched(page, weights).await?;
                let total: u64 = asked.iter().filter(|it| !it.is_font()).map(|it| it.brotli).sum();
                println!("{address}: {:.1} KB", total as f64 / 1024.0);
                assert!((cap * 9 / 10..=cap).contains(&total), "{address}: {total} of {cap} bytes");
            }
        }
        page.open("#/lab/raft").await?;
        page.find(By::Css("[data-do='sheet settings']")).await?.click().await?;
        page.query(By::Css(".sheet.settings")).first().await?;
        let asked = fetched(page, weights).await?;
        assert!(asked.iter().any(|it| it.path.starts_with("later/sheets-")), "nothing came later");
        page.assert_no_console_errors().await
    });
}

/// The most that Write a node may download beyond the Raft lab, until its code runs and can be edited.
const WRITE_CAP: u64 = 450 * 1024;

#[test]
fn only_write_a_node_downloads_the_interpreter_and_it_stays_under_its_cap() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let total = async |address: &str| {
            page.open(address).await?;
            page.query(By::Css(".stage")).first().await?;
            page.settle().await?;
            let asked = fetched(page, weights()).await?;
            let runs_code = asked.iter().any(|it| it.path.contains("quickjs"));
            assert_eq!(runs_code, address.contains("write"), "{address}");
            WebDriverResult::Ok(
                asked.iter().filter(|it| !it.is_font()).map(|it| it.brotli).sum::<u64>(),
            )
        };
        let lab = total("#/lab/raft").await?;
        for lesson in EXERCISE_LESSONS {
            let added = total(&format!("#/write/{}/1", lesson.id)).await? - lab;
            println!("{} adds {:.1} KB", lesson.title, added as f64 / 1024.0);
            assert!(added <= WRITE_CAP, "{} adds {added} bytes", lesson.title);
        }
        Ok(())
    });
}

/// The protocol of the cluster on the start page.
const HERO: &str = "raft";

/// The files of `dist/` that the page has asked for.
async fn fetched<'a>(page: &Page, weights: &'a [Weight]) -> WebDriverResult<Vec<&'a Weight>> {
    let requests = page.requests().await?;
    let asked = |weight: &&Weight| requests.contains(&format!("{}{}", page.base(), weight.path));
    Ok(weights.iter().filter(asked).collect())
}

#[test]
fn a_failed_download_of_a_chunk_can_be_retried() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft").await?;
        page.evaluate(
            "window.fetched = window.fetch;
            window.fetch = () => Promise.reject(new TypeError('no network, on purpose'))",
        )
        .await?;
        page.find(By::Css("[data-do='sheet settings']")).await?.click().await?;
        let place = page.query(By::Css(".later[role=alert]")).first().await?;
        assert!(place.text().await?.contains("Couldn't load this part of the page"));
        page.screenshot("later-missing").await?;
        // A file that the host does not have is a failure of another kind, and no less one.
        page.evaluate("window.fetch = () => window.fetched('./later/none.wasm')").await?;
        let again = page.find(By::Css(".later button")).await?;
        again.click().await?;
        let place = page.query(By::Css(".later[role=alert]")).first().await?;
        page.evaluate("window.fetch = window.fetched").await?;
        place.find(By::Css("button")).await?.click().await?;
        page.query(By::Css(".sheet.settings")).first().await?;
        let errors = page.console_errors().await?;
        let is_ours = |error: &String| error.contains("later");
        assert!(!errors.is_empty() && errors.iter().all(is_ours), "{errors:#?}");
        Ok(())
    });
}

#[test]
fn a_failed_download_of_a_protocol_can_be_retried() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("").await?;
        page.query(By::Css(".lab .node")).first().await?;
        page.evaluate(
            "window.fetched = window.fetch;
            window.fetch = () => Promise.reject(new TypeError('no network, on purpose'));
            location.hash = '#/lab/paxos'",
        )
        .await?;
        let place = page.query(By::Css("main [role=alert]")).first().await?;
        assert!(place.text().await?.contains("The download failed"));
        page.evaluate("window.fetch = window.fetched").await?;
        page.find(By::Css("main button")).await?.click().await?;
        page.until(
            "the lab",
            "document.querySelector('.crumb b')?.textContent.startsWith('Basic Paxos')",
        )
        .await?;
        Ok(())
    });
}
