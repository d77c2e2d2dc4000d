//! The page of a Multi-Raft cluster.

use quorarium_core::session::running::multi_raft::{MultiRaftSession, open_range};
use quorarium_engine::multi_raft::descriptor::RangeId;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

/// The number of canvases that have a square of a range without a leader.
const YELLOW: &str = "[...document.querySelectorAll('canvas')].filter(it =>
    new Uint32Array(it.getContext('2d').getImageData(0, 0, it.width, it.height).data.buffer).includes(0xff8ae5ff)).length";

async fn press(page: &Page, selector: &str) -> WebDriverResult<()> {
    page.press(selector).await?;
    page.settle().await
}

/// What the page says that it has run, run natively: both must have had the same events.
async fn same_natively(page: &Page, watched: Option<RangeId>) -> WebDriverResult<MultiRaftSession> {
    page.press_button("Edit script").await?;
    let text = page.editor_text().await?;
    page.act("close").await?;
    let session = MultiRaftSession::run(&text, watched).expect(&text);
    assert_eq!(page.fingerprint().await?, format!("{:016x}", session.fingerprint()), "{text}");
    Ok(session)
}

#[test]
fn a_store_dies_its_leaders_return_and_a_square_opens_as_a_lab() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.viewport(1440, 900).await?;
        page.open("#/multi-raft?scenario=losing-a-store").await?;
        page.sees("h1", "s4 is down").await?;
        page.keys(Key::PageDown + "").await?;
        page.sees(".clock", "13.0 s").await?;
        page.act("do run 2.8s").await?;
        page.sees("h1", "One store down: 1/6 of ranges fail over.").await?;
        assert!(page.is_true(&format!("{YELLOW} === 5")).await?);
        press(page, "canvas").await?;
        for (width, height, view) in [
            (820, 1180, "ranges"),
            (1366, 650, "balance"),
            (390, 844, "stores"),
            (1440, 900, "stores"),
        ] {
            page.viewport(width, height).await?;
            page.act(&format!("fleet view {view}")).await?;
            page.screenshot(&format!("fleet-{width}")).await?;
            assert!(page.is_true("document.documentElement.scrollWidth <= innerWidth").await?);
            assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        }
        page.act("do run 12s").await?;
        assert!(page.is_true(&format!("{YELLOW} === 0")).await?);
        Ok(())
    });
    browser.run(async |page| {
        let end = page.fingerprint().await?;
        page.act("do split r1 at zz").await?;
        page.sees(".notice", "choose a key inside").await?;
        page.act("text cluster multi-raft ranges=1000000").await?;
        page.sees(".editor-footer", "write ranges=20000").await?;
        page.run_text("cluster multi-raft stores=3 ranges=2\nrun 1s\ncrash s9").await?;
        page.sees(".editor-footer", "Error on line 3").await?;
        page.press_button("Discard draft").await?;
        page.act("close").await?;
        assert_eq!(page.fingerprint().await?, end);

        // An action in the past starts a branch, and the first run is kept.
        page.act("seek 13000000").await?;
        assert!(page.is_true(&format!("{YELLOW} === 5")).await?);
        press(page, "[aria-label='Restart s4']").await?;
        page.sees(".top .branch", "2 of 2").await?;
        assert_eq!(same_natively(page, None).await?.multi_raft().now().0, 13_000_000);
        page.press(".top .branch").await?;
        page.press_labeled(".sheet button", "main").await?;
        page.until(
            "the first run",
            &format!("document.querySelector('main').dataset.fingerprint === {}", json!(end)),
        )
        .await?;

        page.act("end").await?;
        let range = RangeId::parse(page.text(".range h2").await?.trim_start_matches("Range "));
        let native = same_natively(page, range).await?;
        let lab =
            open_range(native.multi_raft(), range.expect("a range"), native.multi_raft().now())
                .expect("a lab");
        press(page, "[data-do='fleet open']").await?;
        page.sees(".top", &format!("Range {} at 27.81 s", range.expect("a range"))).await?;
        assert_eq!(page.fingerprint().await?, format!("{:016x}", lab.fingerprint()));
        page.press_button("Back to Multi-Raft").await?;
        page.sees(".top .branch", "1 of 2").await?;
        press(page, "[data-do='fleet open']").await?;
        page.sees(".top", "Range r").await?;
        page.refresh().await?;
        page.sees(".top", "Range r").await?;
        assert_eq!(page.fingerprint().await?, format!("{:016x}", lab.fingerprint()));
        page.press_button("Back to Multi-Raft").await?;
        page.sees(".range h2", &format!("Range {}", range.expect("a range"))).await?;
        assert_eq!(page.fingerprint().await?, end);
        page.assert_no_console_errors().await
    });
}

#[test]
fn ten_thousand_ranges_skip_nothing_and_their_link_opens_on_a_phone() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(1440, 900).await?;
        page.open("#/multi-raft?scenario=ten-thousand&range=r7001").await?;
        // Faster than any machine is, so that frames cut the storm wherever their time is up.
        page.act("speed 1000000").await?;
        press(page, "[aria-label='Crash s4']").await?;
        page.sees("h1", "s4 is offline; no range is leaderless.").await?;
        page.act("play").await?;
        let made_for = same_natively(page, None).await?.fingerprint();
        let (range, link) = (page.text(".range").await?, page.current_url().await?);
        page.viewport(390, 844).await?;
        page.open(&format!("#{}", link.fragment().expect("a moment"))).await?;
        page.sees(".fewer", "Only r6001 to r7200 fit").await?;
        assert_eq!(
            (page.text(".range").await?, page.fingerprint().await?),
            (range, format!("{made_for:016x}"))
        );
        Ok(())
    });
    browser.run(async |page| {
        // By now it has had more inputs than its share, and is run again to be opened.
        for action in ["do request sffg=1", "do run 5s", "fleet open"] {
            page.act(action).await?;
        }
        page.sees(".top", "Range r7001 at ").await?;
        page.assert_no_console_errors().await
    });
}
