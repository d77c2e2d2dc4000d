//! When the page downloads its chunks, and what it does if a download fails.

use thirtyfour::prelude::*;

use crate::harness::Browser;

/// Holds back every further download until `release()` is called.
pub const HOLD_DOWNLOADS: &str = "const { fetch } = window;
    const released = new Promise(release => Object.assign(window, { release }));
    window.fetch = address => released.then(() => fetch(address));";

#[test]
fn the_first_clicks_need_no_parser_and_other_actions_wait_for_it() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.save_data().await?;
        page.open("#/lab/raft").await?;
        page.evaluate(HOLD_DOWNLOADS).await?;
        let key = async |key: &str| page.action_chain().send_keys(key).perform().await;
        key(" ").await?;
        page.query(By::Css("[data-do^='do request']")).first().await?;
        key(" ").await?;
        for (button, result) in [("request", ".client"), ("crash", ".node.down")] {
            assert!(page.find_all(By::Css(result)).await?.is_empty(), "{result}");
            page.find(By::Css(format!("[data-do^='do {button}']"))).await?.click().await?;
            page.query(By::Css(result)).first().await?;
        }
        page.find(By::Css("[data-do^='do restart']")).await?.click().await?;
        // The digit selects a node, which `i` then isolates.
        page.action_chain().send_keys("1i").perform().await?;
        assert!(page.find_all(By::Css("[data-do='do heal']")).await?.is_empty());
        page.evaluate("release()").await?;
        page.query(By::Css("[data-do='do heal']")).first().await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_lab_prefetches_what_partition_and_a_click_on_a_node_need() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft").await?;
        let has_views =
            "performance.getEntriesByType('resource').some(it => it.name.includes('later/views-'))";
        page.until("the last prefetch", has_views).await?;
        page.evaluate(HOLD_DOWNLOADS).await?;
        page.press("[data-do='sheet partition']").await?;
        page.query(By::Css(".sheet.partition")).first().await?;
        page.press(".stage [data-key=node-1]").await?;
        page.query(By::Css(".panel")).first().await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_failed_download_of_a_chunk_can_be_retried() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.save_data().await?;
        page.open("#/lab/raft").await?;
        page.evaluate(
            "window.fetched = window.fetch;
            window.fetch = () => Promise.reject(new TypeError('no network, on purpose'))",
        )
        .await?;
        page.press(".top .about").await?;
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
        page.query(By::Css(".sheet [data-do='sheet settings']")).first().await?;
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
