//! The pages of "Find a bug".

use quorarium_core::catalog::find_protocol;
use quorarium_core::tools::find_bug::search::{ExhaustiveSearch, sizes};
use quorarium_engine::protocol::value::grouped;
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
        page.sees(".notice", "Raft has no safety rule").await?;
        fits(page, "find-rules").await?;
        page.press_button("Vote only for up-to-date logs").await?;
        page.sees("h2", "What can go wrong without this rule?").await?;
        assert_eq!(page.count(".result").await?, 0);
        page.press_button("Two leaders are elected in one term").await?;
        page.sees(".fate", "From step 9 on, the violation is inevitable.").await?;
        for (place, says) in [
            ("h1", "An acknowledged write is lost."),
            (".status b", "has 11 steps"),
            (".status", "No shorter counterexample exists."),
            (".on .parts", "rejects"),
        ] {
            page.sees(place, says).await?;
        }
        fits(page, "find-road").await?;
        page.viewport(1366, 650).await?;
        let is_whole = "document.querySelector('.on .end').getBoundingClientRect().bottom
            <= document.querySelector('.dock').getBoundingClientRect().top";
        page.until("both endings on a laptop's screen", is_whole).await?;
        page.press_button("Side by side").await?;
        page.sees(".stages .off", "grants its vote").await?;
        page.keys(".").await?;
        page.sees(".stages .off", "becomes the leader").await?;
        fits(page, "find-stages").await?;
        for place in [".stages button", ".dock button"] {
            page.press_labeled(place, "Open in lab").await?;
            page.sees(".inv", "Leader Completeness violated").await?;
            page.sees(".top .rule-off", "Rule off: Vote only for up-to-date logs").await?;
            page.press_button("Back to Find a bug").await?;
            page.sees(".stages .off", "becomes the leader").await?;
        }

        page.open("#/find/raft?rule=raft.lease-outlives-restart").await?;
        page.press_button("A client gets a stale result").await?;
        page.press_button("Stop").await?;
        page.sees("h1", "No violation found so far.").await?;
        page.press_button("A client gets a stale result").await?;
        page.sees(".status", "saved counterexample").await?;

        let raft = find_protocol("raft").unwrap().protocol().unwrap();
        let mut census = ExhaustiveSearch::new(raft, sizes(raft)[1]).unwrap();
        while !census.step().is_done {}
        let native = census.progress.searched.unwrap();
        page.open("#/find/raft?rule=none").await?;
        page.sees("h1", &format!("No violation in any of {} states.", grouped(native.situations)))
            .await?;
        page.sees(".checksum", &format!("{:016x}", native.checksum)).await?;
        fits(page, "find-all-on").await?;

        page.open("#/find/adversary").await?;
        page.keys("++++").await?;
        let proposals = r"/(\d+) proposals/.exec(document.querySelector('h1').textContent)?.[1]";
        page.until("ten proposals", &format!("{proposals} >= 10")).await?;
        page.press_button("coffee in").await?;
        page.sees("h1", "coffee is chosen").await?;
        let is_current = "location.hash.endsWith('k=' + document.querySelector('.slider').value)";
        page.until("the last step in the address", is_current).await?;
        page.refresh().await?;
        page.sees("h1", "coffee is chosen").await?;
        page.press_button("Rewind to the adversary").await?;
        page.sees("h1", "No value chosen").await?;
        page.press_button("Randomize order").await?;
        page.sees("figcaption", "1,000 of 1,000 random runs").await?;
        page.sees("h1", "is chosen after").await?;
        fits(page, "find-adversary").await
    });
}
