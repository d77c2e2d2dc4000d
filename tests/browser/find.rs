//! The pages of "Find a bug".

use quorarium::catalog::find_protocol;
use quorarium::find::hunt::{Census, sizes};
use quorarium::protocol::value::grouped;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

async fn fits(page: &Page, name: &str) -> WebDriverResult<()> {
    for (width, height) in [(390, 844), (1440, 900)] {
        page.viewport(width, height).await?;
        page.settle().await?;
        page.screenshot(&format!("{name}-{width}")).await?;
        assert!(
            page.is_true("document.documentElement.scrollWidth <= innerWidth").await?,
            "{name} at {width}"
        );
        assert_eq!(
            page.accessibility_violations().await?,
            Vec::<String>::new(),
            "{name} at {width}"
        );
    }
    Ok(())
}

#[test]
fn a_guess_begins_the_search_and_its_result_is_an_ordinary_history() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/find/raft?rule=raft.no-such").await?;
        page.sees("[role=alert]", "Raft has no safety rule").await?;
        fits(page, "find-rules").await?;
        page.press_button("Vote only for up-to-date logs").await?;
        page.sees("h2", "What can happen without it?").await?;
        assert_eq!(page.count(".result").await?, 0);
        page.press_button("Two leaders in one term").await?;
        page.sees(".fate", "From step 9 on it cannot be avoided.").await?;
        for (place, says) in [
            ("h1", "An answered write is gone."),
            (".falling .now", "11"),
            (".status", "No shorter way exists."),
            (".on .parts", "refuses"),
        ] {
            page.sees(place, says).await?;
        }
        fits(page, "find-road").await?;
        page.press_button("Side by side").await?;
        page.sees(".stages .off", "grants its vote").await?;
        page.keys(".").await?;
        page.sees(".stages .off", "becomes leader").await?;
        fits(page, "find-stages").await?;
        page.press_button("Open in the lab").await?;
        page.sees(".inv", "Leader Completeness broke in step 11").await?;
        page.evaluate("history.back()").await?;
        page.sees(".fate", "From step 9").await?;

        page.open("#/find/raft?rule=raft.lease-outlives-restart").await?;
        page.press_button("A client gets a stale answer").await?;
        page.press_button("Stop").await?;
        page.sees("h1", "Nothing found so far.").await?;
        page.press_button("A client gets a stale answer").await?;
        page.sees(".status", "A stored schedule").await?;

        let raft = find_protocol("raft").unwrap().protocol().unwrap();
        let mut census = Census::new(raft, sizes(raft)[1]).unwrap();
        while !census.step().is_done {}
        let native = census.progress.searched.unwrap();
        page.open("#/find/raft?rule=none").await?;
        page.sees("h1", &format!("All {} situations, none broken.", grouped(native.situations)))
            .await?;
        page.sees(".checksum", &format!("{:016x}", native.checksum)).await?;
        fits(page, "find-all-on").await?;

        page.open("#/find/adversary").await?;
        page.press_button("Fast").await?;
        page.until("ten ballots", "parseInt(document.querySelector('h1').textContent) >= 10")
            .await?;
        page.press_button("coffee, in").await?;
        page.sees("h1", "Chosen: coffee").await?;
        page.press_button("hold on").await?;
        page.sees("h1", "nothing is decided").await?;
        page.press_button("Let go").await?;
        page.sees("figcaption", "1,000 of 1,000 tries").await?;
        page.sees("h1", "Chosen").await?;
        fits(page, "find-adversary").await
    });
}
