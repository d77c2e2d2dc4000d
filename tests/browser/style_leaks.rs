//! Every place looks the same whatever was open before it: the styles of one place apply to no other.

use serde_json::{Value, json};
use thirtyfour::prelude::*;

use crate::coverage::first_and;
use crate::harness::Browser;
use crate::lab_table::{LABS, Lab};
use crate::page::Page;

/// Every place of the page; labs are added.
const PLACES: [&str; 11] = [
    "",
    "#/learn",
    "#/reference/raft",
    "#/learn/raft-roles",
    "#/learn/paxos-two-phases/2",
    "#/compare",
    "#/compare/one-command",
    "#/studio/raft/figure-8",
    "#/teach",
    "#/notes",
    "#/nowhere",
];

/// The actions that make a lab and a lesson fetch chunks: each opens something, which is closed again.
const OPENED: [&str; 10] = [
    "panel why",
    "panel target",
    "close",
    "view tables",
    "view space-time",
    "view stage",
    "sheet settings",
    "sheet request",
    "close",
    "present",
];

/// The looks and the place of every element, a line each. A lesson's invisible announcement depends on how the reader arrived.
const LOOKS: &str = "
    const done = arguments[0];
    const names = ['display', 'position', 'opacity', 'color', 'backgroundColor', 'font', 'letterSpacing', 'textAlign',
        'textDecorationLine', 'margin', 'padding', 'border', 'borderRadius', 'boxShadow', 'fill', 'stroke', 'strokeWidth',
        'strokeDasharray', 'strokeLinecap'];
    const look = it => {
        const { x, y, width, height } = it.getBoundingClientRect();
        const style = getComputedStyle(it);
        return [it.tagName + '.' + (it.getAttribute('class') ?? ''), [x + scrollX, y + scrollY, width, height].map(Math.round),
            ...names.map(name => style[name])].join(' | ');
    };
    document.activeElement.blur();
    document.fonts.ready.then(() => done([...document.querySelectorAll('body, body *')].map(look)));";

/// Goes to another place without loading the page anew. Progress is forgotten, since the page shows it.
const GO: &str = "
    const [address, done] = arguments;
    localStorage.clear();
    addEventListener('hashchange', () => done(true), { once: true });
    location.hash = address || '#/';";

impl Page {
    async fn look_of_all(&self) -> WebDriverResult<Vec<String>> {
        // The studio writes the title that the embed reports into its code.
        let told = "!document.querySelector('iframe') || document.querySelector('.lines pre')?.textContent.includes('Figure 8')";
        self.until("what a frame tells", told).await?;
        self.settle().await?;
        self.execute_async(LOOKS, Vec::<Value>::new()).await?.convert()
    }

    async fn go_on_to(&self, address: &str) -> WebDriverResult<()> {
        self.execute_async(GO, vec![json!(address)]).await?;
        self.settle().await
    }

    /// Opens every popover, sheet and view of this place, and closes it.
    async fn open_and_close_all(&self) -> WebDriverResult<()> {
        for action in OPENED {
            self.act(action).await?;
        }
        self.until("a presentation", "document.querySelector('.presenting .big')").await?;
        self.keys(Key::Escape + "").await?;
        self.until("the end of it", "!document.querySelector('.presenting')").await
    }
}

/// The differences, as far as a person wants to read them.
fn differences(place: &str, fresh: &[String], now: &[String]) -> Vec<String> {
    let pairs = fresh.iter().zip(now).filter(|(fresh, now)| fresh != now);
    let mut found: Vec<String> =
        pairs.take(3).map(|(fresh, now)| format!("{place}: {fresh}\n    is {now}")).collect();
    if fresh.len() != now.len() {
        found.push(format!("{place}: {} elements, and then {}", fresh.len(), now.len()));
    }
    found
}

#[test]
fn a_pages_styles_do_not_depend_on_the_pages_visited_before() {
    let Some(browser) = Browser::open() else { return };
    // A lab with a preset opens in the middle of it, with most sorts of elements on the screen.
    let labs = first_and(0, &LABS).into_iter().map(|Lab { name, preset, .. }| match preset {
        Some(preset) => format!("#/lab/{name}?scenario={}&k=20", preset.name),
        None => format!("#/lab/{name}"),
    });
    let places: Vec<String> = PLACES.iter().map(|it| it.to_string()).chain(labs).collect();
    let mut fresh = Vec::new();
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        for place in &places {
            page.open(place).await?;
            fresh.push(page.look_of_all().await?);
        }
        Ok(())
    });
    browser.run(async |page| {
        let mut found = Vec::new();
        for is_second in [false, true] {
            for (place, fresh) in places.iter().zip(&fresh) {
                page.go_on_to(place).await?;
                if !is_second && page.is_true("document.querySelector('main.lab')").await? {
                    page.open_and_close_all().await?;
                }
                found.extend(differences(place, fresh, &page.look_of_all().await?));
            }
        }
        assert!(found.is_empty(), "{}", found.join("\n"));
        page.assert_no_console_errors().await
    });
}
