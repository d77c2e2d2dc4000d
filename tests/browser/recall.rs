//! What a lesson takes over from those before it: two questions, and what was explained on the screen.

use crate::course::lesson;
use crate::harness::Browser;

#[test]
fn a_lesson_asks_about_earlier_ones_and_shows_what_they_explained() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        let quorums = lesson("quorums");
        let first = format!(
            "document.querySelector('#part')?.textContent === {}",
            serde_json::json!(quorums.parts[0].title)
        );
        // Nobody is asked about a lesson that was never begun.
        page.open("#/learn/quorums").await?;
        page.until("its first part", &first).await?;
        let is_seen = |selector: &str| {
            let display = "getComputedStyle(it).display !== 'none'";
            format!("[...document.querySelectorAll('{selector}')].some(it => {display})")
        };
        assert!(!page.is_true(&is_seen(".bdg")).await?, "terms are explained later");
        page.evaluate("localStorage.setItem('quorarium-progress', '1~why-agree.1')").await?;
        page.open("#/learn/quorums").await?;
        for question in ["the first question", "the second question"] {
            let asks = "document.querySelector('#part')?.textContent === 'Review question' \
                && document.querySelector('.ask.open')";
            page.until(question, asks).await?;
            page.keys("1").await?;
            page.keys(".").await?;
            page.until("its answer", "document.querySelector('.feedback')").await?;
            page.keys("n").await?;
        }
        page.until("its first part", &first).await?;
        page.open("#/learn/raft-snapshots/1").await?;
        assert!(page.is_true(&is_seen(".bdg")).await?);
        page.assert_no_console_errors().await
    });
}

#[test]
fn one_press_delivers_where_the_reader_is_the_network() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("#/learn/flp/4").await?;
        page.continue_until(".goals").await?;
        let before = page.fingerprint().await?;
        let (x, y) = page.middle(".stage [data-key^=message-]").await?;
        page.pointer().move_to(x, y).click().perform().await?;
        page.settle().await?;
        assert_ne!(page.fingerprint().await?, before);
        assert!(!page.is_true("document.querySelector('.panel')").await?);
        page.assert_no_console_errors().await
    });
}
