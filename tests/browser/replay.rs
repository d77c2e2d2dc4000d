//! After random presses of the controls that a lab offers, its link opens the same state.
//!
//! The presses are made by a script in the page, so that there can be many. `tests/session/replay.rs` makes far more actions
//! without a browser.

use quorarium_core::catalog;
use quorarium_core::link::Link;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::coverage::{first_and, repetitions};
use crate::harness::Browser;
use crate::page::Page;
use crate::sweep;

const PRESSES: u32 = 120;

/// Presses random controls, and returns their actions. It picks a part of the page first, so that a panel's few
/// buttons are as likely as the many shapes on the stage. Controls that leave the run or the lab are left out.
const PRESS_AT_RANDOM: &str = "let [seed, presses, done] = arguments;
    const pick = list => list[(seed = (seed * 48271) % 2147483647) % list.length];
    const leaves = /^(play|reset|set-up|theme|(story )?present|explore (search|pick|deeper|replay|given)|keys|view|task (copy|save|file|open|run|preset)|text|sheet (share|presets|keys|about|search|editor|labs|practice|teach|language))/;
    const parts = ['.stage', '.stage', '.panel', '.panel', '.panel', '.sheet', '.sheet', '.dock', '.acts-now', '.top', '.floor'];
    const action = it => it.dataset.do ?? 'press ' + it.dataset.key;
    const pressed = [];
    (async () => {
        while (pressed.length < presses) {
            const offered = document.querySelectorAll(`${pick(parts)} :is([data-do], [data-key][role=button]):not(a, :disabled)`);
            const control = pick([...offered].filter(it => !leaves.test(action(it))));
            if (!control) continue;
            if (control.tagName === 'FORM') control.requestSubmit();
            else if (control.matches('select, input:not([type=checkbox], [type=radio])')) {
                if (control.options) control.value = pick([...control.options]).value;
                if (control.type === 'range') control.value = +control.min + (control.max - control.min) * pick([.1, .5, .9]);
                for (const type of ['input', 'change']) control.dispatchEvent(new Event(type, { bubbles: true }));
            } else control.dispatchEvent(new MouseEvent('click', { bubbles: true }));
            pressed.push(`${action(control)} ${control.value ?? ''}`.trim());
            do await new Promise(go => setTimeout(go));
            while (document.querySelector('[aria-busy=true]'));
        }
        done(pressed);
    })().catch(error => done([String(error)]));";

/// The position of the timeline, the branch, the state, and any notice about a link.
async fn moment(page: &Page) -> WebDriverResult<[String; 4]> {
    // A link to a story's own branch opens in the reader, whose slider counts stops.
    if page.count("[data-do='read lab']").await? > 0 {
        page.act("read lab").await?;
        page.settle().await?;
    }

    let fingerprint = page.fingerprint().await?;
    let slider =
        "return [...document.querySelectorAll('input[type=range][aria-valuetext]')].at(-1).value";
    let position = page.evaluate(slider).await?.convert()?;
    // A link to Multi-Raft contains only the current branch.
    Ok([position, page.text(".branch-name").await?, fingerprint, page.text(".notice").await?])
}

async fn link(page: &Page) -> WebDriverResult<String> {
    page.act("sheet share").await?;
    page.link_to_this_step().await
}

/// Makes random presses at an address for each seed, and checks that the link leads to the same result.
fn assert_links_replay(addresses: &[String]) {
    let Some(browser) = Browser::open() else { return };
    let seeds = (sweep::seed()..).take(repetitions(1, 2));
    for (address, seed) in addresses.iter().flat_map(|it| seeds.clone().map(move |seed| (it, seed)))
    {
        browser.run(async |page| {
            page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
            page.open(address).await?;
            let start = page.fingerprint().await?;
            let arguments = vec![json!(seed.wrapping_mul(7_919)), json!(PRESSES)];
            let pressed: Vec<String> =
                page.execute_async(PRESS_AT_RANDOM, arguments).await?.convert()?;
            let context = format!("{address}, seed {seed}: {pressed:?}");
            assert_eq!(pressed.len(), PRESSES as usize, "{context}");
            page.act("end").await?;
            let link = link(page).await?;
            let shared = moment(page).await?;
            assert_ne!(shared[2], start, "the presses changed nothing: {context}");
            page.open(link.strip_prefix(page.base()).expect(&link)).await?;
            assert_eq!(moment(page).await?, shared, "{link}\n{context}");
            assert_eq!(page.text(".notice").await?, "", "{link}\n{context}");
            page.assert_no_console_errors().await
        });
    }
}

#[test]
fn links_replay_random_presses_in_the_labs() {
    let labs = catalog::entries().map(|entry| format!("#/lab/{}", entry.name));
    let kubernetes = "#/lab/etcd?scenario=kubectl-apply&k=150".to_string();
    assert_links_replay(&first_and(1, labs.chain([kubernetes])));
}

#[test]
fn links_replay_random_presses_in_multi_raft() {
    let small = Link::packed("cluster multi-raft ranges=24\nrun 5s\n").print();
    assert_links_replay(&[format!("#/multi-raft?{small}")]);
}
