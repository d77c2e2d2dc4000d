//! What a viewer sees at normal speed: how long messages and captions stay, how long a failover takes, and the frames.

use crate::does;
use crate::harness::Browser;
use crate::page::Page;
use std::time::Duration;
use thirtyfour::prelude::*;

/// Records the time of every frame, and how long each message and each caption has been on the screen. A message is on the
/// screen while it has a token or a trail, or is part of a stack, so only the messages that had a token of their own from start
/// to end are timed here. A native test covers the others.
const WATCH: &str = "
    const seen = window.seen = { frames: [], messages: [], captions: [] };
    const open = new Map();
    let caption = { text: '' };
    const look = at => {
        seen.frames.push(at);
        const cards = [...document.querySelectorAll('.stage .msg.cap')];
        const stacks = cards.some(card => card.querySelector('.under'));
        const keys = new Set(cards.map(card => card.dataset.key));
        for (const key of keys) if (!open.has(key)) open.set(key, { at, isTimed: seen.frames.length > 1 });
        for (const [key, card] of open) {
            card.isTimed &&= !stacks;
            if (!keys.has(key) && open.delete(key) && card.isTimed) seen.messages.push(at - card.at);
        }
        const text = document.querySelector('.brief.playing b')?.textContent ?? '';
        if (text !== caption.text) {
            if (caption.text && text) seen.captions.push(at - caption.at);
            caption = { text, at };
        }
        requestAnimationFrame(look);
    };
    requestAnimationFrame(look)";

/// Crashes the leader, and returns the milliseconds until the picture shows another one that has taken office.
const FAILOVER: &str = "return new Promise(done => {
    const start = performance.now();
    document.querySelector('.dock [data-do^=\"do crash\"]').click();
    const look = () => requestAnimationFrame(() =>
        performance.now() > start + 500 && document.querySelector('.dock [data-do^=\"do request\"]:enabled')
            && document.querySelector('.stage .node.leader')
            ? done(performance.now() - start) : look());
    look() })";

async fn watch(page: &Page, protocol: &str) -> WebDriverResult<()> {
    let wait = |seconds| tokio::time::sleep(Duration::from_secs(seconds));
    page.open(&format!("#/lab/{protocol}")).await?;
    let mut failover = String::new();
    if protocol == "paxos" {
        page.act("do propose P1 tea").await?;
        page.evaluate(WATCH).await?;
        does(page, "play").await?;
        does(page, "do propose P2 coffee").await?;
        wait(12).await;
    } else {
        page.act("do run until leader != none").await?;
        page.act("do run 120ms").await?;
        page.evaluate(WATCH).await?;
        does(page, "play").await?;
        wait(3).await;
        does(page, "do request x=1").await?;
        wait(5).await;
        failover = format!("{:.1}", page.evaluate(FAILOVER).await?.convert::<f64>()? / 1e3);
        wait(5).await;
    }
    let seen = "return [seen.frames, seen.messages, seen.captions]";
    let [frames, messages, captions]: [Vec<f64>; 3] = page.evaluate(seen).await?.convert()?;
    let mut gaps: Vec<f64> = frames.array_windows().map(|[one, next]| next - one).collect();
    gaps.sort_by(f64::total_cmp);
    let shortest = |all: &[f64]| {
        format!("{:.2} (of {})", all.iter().copied().fold(f64::NAN, f64::min) / 1e3, all.len())
    };
    let p99 = gaps[gaps.len() * 99 / 100];
    println!(
        "| {protocol} | {} | {} | {failover} | {p99:.1} |",
        shortest(&messages),
        shortest(&captions)
    );
    Ok(())
}

#[test]
fn pacing() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(1366, 768).await?;
        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
        println!("| At 1× | Shortest message, s | Shortest caption, s | Failover, s | Frames at p99, ms |");
        for protocol in ["raft", "multi-paxos", "zab", "paxos"] {
            watch(page, protocol).await?;
        }
        Ok(())
    });
}
