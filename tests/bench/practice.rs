//! How long a practice problem takes to appear, for every family. The goal is 200 ms.

use quorarium_core::tools::practice::families;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;
use crate::site;

const SEEDS: u32 = 20;
const GOAL_MS: f64 = 200.0;

/// Goes to an address, and returns the milliseconds until the end of the first frame that shows its problem.
async fn appears(page: &Page, address: &str) -> WebDriverResult<f64> {
    let script = format!(
        "return new Promise((done, fail) => {{
            const start = performance.now(), before = document.querySelector('.problem');
            location.hash = {address:?};
            const look = () => requestAnimationFrame(() => {{
                const now = document.querySelector('.problem');
                if (now && now !== before) setTimeout(() => done(performance.now() - start));
                else if (performance.now() - start < 10000) look();
                else fail(new Error(`no problem at ${{location.hash}}: ${{document.body.innerText}}`)) }});
            look() }})"
    );
    page.evaluate(&script).await?.convert()
}

/// The first problem of a family is opened from the start page, so its time includes fetching the page's code and the
/// protocols from the local server.
#[test]
fn practice_problems() {
    // Chromium otherwise ignores changes of the address after 200 of them in ten seconds.
    let flags = ["--disable-ipc-flooding-protection"];
    let Some(browser) = Browser::open_at(|| site::base().to_owned(), &flags) else { return };
    browser.run(async |page| {
        page.viewport(1440, 900).await?;
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        println!("| practice family | first problem, ms | median of {SEEDS} more | slowest | within {GOAL_MS} ms |");
        for family in families() {
            let address = |seed: u32| format!("#/practice/{}?seed={seed}", family.id);
            page.open("").await?;
            let first = appears(page, &address(0)).await?;
            let mut times = Vec::new();
            for seed in 1..=SEEDS {
                times.push(appears(page, &address(seed)).await?);
            }
            times.sort_by(f64::total_cmp);
            let (median, slowest) = (times[times.len() / 2], times[times.len() - 1]);
            let verdict = if first.max(slowest) <= GOAL_MS { "yes" } else { "no" };
            println!("| {} | {first:.0} | {median:.0} | {slowest:.0} | {verdict} |", family.id);
        }
        Ok(())
    });
}
