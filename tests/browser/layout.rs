//! Bounding boxes: nothing overlaps, nothing is cut off, and nothing moves during a step.

use quorarium_engine::protocol::profile::Workload;
use serde_json::json;
use thirtyfour::prelude::*;

use quorarium_engine::protocols::{PROTOCOLS, ProtocolEntry};

use crate::coverage::{is_due, repetitions, sample};
use crate::harness::Browser;
use crate::lab_table::{in_raft_lab, in_two_labs};
use crate::page::Page;

pub const SIZES: [(u32, u32); 4] = [(1440, 900), (1920, 1080), (820, 1180), (390, 844)];
const COUNTS: [u32; 4] = [3, 5, 7, 9];

/// Functions that measure the page.
const GEOMETRY: &str = include_str!("geometry.js");

/// The problems after every step: in the layout, and with places that moved.
const STEPS: &str = "
    const [action, steps, done] = arguments;
    (async () => {
        const found = new Set();
        const note = list => list.forEach(it => found.add(it));
        note(geometry.audit());
        let before = geometry.places();
        if (Object.keys(before).length < 20) found.add('hardly anything was measured');
        for (let step = 0; step < steps; step += 1) {
            await geometry.press(action);
            note(geometry.audit());
            const now = geometry.places();
            note(geometry.moved(before, now));
            before = now;
        }
        return [...found];
    })().then(done, error => done([String(error.stack)]));";

impl Page {
    /// Waits until the page is drawn, and gives its scripts the object `geometry`.
    pub async fn add_geometry(&self) -> WebDriverResult<()> {
        self.settle().await?;
        self.evaluate(GEOMETRY).await.map(drop)
    }

    async fn measure(&self, action: &str, steps: u32) -> WebDriverResult<Vec<String>> {
        self.add_geometry().await?;
        self.execute_async(STEPS, vec![json!(action), json!(steps)]).await?.convert()
    }

    /// Measures at every size: as it stands, and while steps are taken.
    async fn measure_everywhere(&self, what: &str, found: &mut Vec<String>) -> WebDriverResult<()> {
        for (width, height) in SIZES {
            self.viewport(width, height).await?;
            let wrong = self.measure("step", repetitions(3, 10)).await?;
            if !wrong.is_empty() {
                self.save_screenshot(&format!("wrong-{what}-{width}")).await?;
            }
            found.extend(wrong.iter().take(12).map(|it| format!("{what} at {width}: {it}")));
        }
        Ok(())
    }
}

#[test]
fn nothing_overlaps_is_cut_off_or_moves() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let mut found = Vec::new();
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab("").await?;
        for count in COUNTS.iter().filter(|it| COUNTS[3..].contains(it) || is_due(it)) {
            page.viewport(1440, 900).await?;
            page.act(&format!("set-up cluster {count}")).await?;
            let drawn = format!("document.querySelectorAll('.stage .node').length === {count}");
            page.until("so many nodes", &drawn).await?;
            page.measure_everywhere(&format!("{count} nodes, no entries"), &mut found).await?;
            page.act("do run until leader != none").await?;
            page.until("a leader", "document.querySelector('.stage .node.leader')").await?;
            for number in 1..=40 {
                page.act(&format!("do request key{number}=value{number} as c1")).await?;
                page.act("do run 4ms").await?;
            }
            page.act("do run 30ms").await?;
            page.until("40 entries", "document.querySelector('[data-key$=\"-41\"].cell.ok')")
                .await?;
            page.measure_everywhere(&format!("{count} nodes, 40 entries"), &mut found).await?;
        }
        assert!(found.is_empty(), "{} faults: {found:#?}", found.len());
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_actions_leave_room_for_the_invariants_and_the_speed() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let fits = "document.querySelector('.inv').getBoundingClientRect().right <= innerWidth
            && [...document.querySelectorAll('.speed>span:not(.sr)')].every(it => it.scrollWidth <= it.clientWidth)";
        page.open("#/lab/raft?scenario=figure-8&k=56").await?;
        page.show_lab_controls().await?;
        for width in [1024, 1280, 1366, 1440] {
            page.viewport(width, 768).await?;
            page.settle().await?;
            assert!(page.is_true(fits).await?, "at {width} px");
        }
        Ok(())
    });
}

#[test]
fn the_pages_for_teachers_fit_every_window() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let fits = "document.documentElement.scrollWidth <= innerWidth
            && [...document.querySelectorAll('.shelf > li, .pair > *, .order, .proof-bar')].every(it => it.scrollWidth <= it.clientWidth)";
        for address in ["#/teach", "#/teach/worksheets?seed=7"] {
            page.open(address).await?;
            for (width, height) in SIZES {
                page.viewport(width, height).await?;
                page.settle().await?;
                assert!(page.is_true(fits).await?, "{address} at {width} px");
            }
        }
        Ok(())
    });
}

/// Work for the nodes of any protocol: requests to the first ones, and a crash.
fn work(entry: &ProtocolEntry) -> String {
    let kind = entry.protocol().expect("without the splitter all code is here");
    match kind.profile().workload {
        Workload::Requests => "do request x=1 to A\ndo run 2ms\ndo request y=2 to B\ndo crash C",
        Workload::Transaction(_) if kind.profile().roles.len() > 2 => {
            "do timeout C1\ndo run 10ms\ndo propose C1 commit\ndo run 3500us\ndo crash P3"
        }
        Workload::Transaction(_) => "do propose C1 commit\ndo run 1500us\ndo crash P3",
        Workload::Proposals(_) => {
            "do propose P1 a-long-value\ndo run 2ms\ndo propose P2 x n=23\ndo crash A1\ndo propose P1 z n=1234"
        }
    }
    .to_string()
}

#[test]
fn nothing_overlaps_is_cut_off_or_moves_in_any_lab() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let mut found = Vec::new();
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        for entry in &PROTOCOLS {
            let refusals = entry.protocol().expect("all code is here").refusals();
            for count in sample(1, [3, 5, 9].map(|size| refusals.fitting_size(size))) {
                page.viewport(1440, 900).await?;
                page.lab_of(entry.name, &format!("set-up cluster {count}\n{}", work(entry)))
                    .await?;
                let what = format!("{} {count}", entry.name);
                page.measure_everywhere(&what, &mut found).await?;
            }
            if entry.leads && is_due(entry.name) {
                page.viewport(1440, 900).await?;
                let size = refusals.fitting_size(5);
                let led = format!("set-up cluster {size}\ndo run 250ms\n{}", work(entry));
                page.lab_of(entry.name, &led).await?;
                page.measure_everywhere(&format!("{} with a leader", entry.name), &mut found)
                    .await?;
            }
        }
        assert!(found.is_empty(), "{} faults: {found:#?}", found.len());
        page.assert_no_console_errors().await
    });
}

/// A second branch of the history moves nothing during steps on either, and the first step in it moves no node.
#[test]
fn stepping_on_a_branch_does_not_shift_the_layout() {
    in_raft_lab(async |page, lab| {
        let mut found = Vec::new();
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        lab.open_full(page).await?;
        let crash = format!("do crash {}", page.names().await?[1]);
        for action in ["back", "back", &crash] {
            page.act(action).await?;
        }
        page.until("a fork", "document.querySelector('.timeline .branch-forks')").await?;
        page.measure_everywhere(&format!("{} two lines", lab.name), &mut found).await?;
        assert!(found.is_empty(), "{found:#?}");
        Ok(())
    });
}

/// The check itself is checked: a misplaced element is found.
#[test]
fn the_layout_check_reports_a_planted_mistake() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(1440, 900).await?;
        page.lab("").await?;
        assert_eq!(page.measure("step", 1).await?, Vec::<String>::new());
        let broken = [
            (
                "document.querySelector('[data-key=node-1]').setAttribute('transform',
                document.querySelector('[data-key=node-2]').getAttribute('transform'))",
                "overlaps",
            ),
            ("document.querySelector('.stage > svg').style.left = '80%'", "is cut off by"),
            (
                "Object.assign(document.querySelector('.clock').style,
                    { width: '20px', minWidth: '0', overflow: 'hidden' })",
                "cuts off",
            ),
            ("document.body.style.minWidth = '1600px'", "sideways"),
        ];
        for (script, verb) in broken {
            page.lab("").await?;
            page.evaluate(script).await?;
            let found = page.measure("step", 0).await?;
            assert!(found.iter().any(|it| it.contains(verb)), "{verb}: {found:#?}");
        }
        // A move is a difference between two measurements.
        page.lab("").await?;
        let found = page.measure("view tables", 1).await?;
        assert!(found.iter().any(|it| it.contains("moved")), "{found:#?}");
        Ok(())
    });
}

/// The problems with the panel of each target on the stage.
const PANELS: &str = "
    const [least, done] = arguments;
    (async () => {
        const found = [];
        const things = [...document.querySelectorAll('.stage .node, .stage .cap, .stage .client')];
        const keys = things.map(it => it.dataset.key);
        if (keys.length <= least) found.push(`there is only ${keys}`);
        for (const key of keys) {
            await geometry.press(`open ${key}`);
            for (let wait = 0; wait < 50 && !document.querySelector('.target .act, .reasons .says'); wait += 1) await geometry.frame();
            // Why makes a phone's picture smaller, and a crowded one then counts its clients instead of drawing them.
            const isCounted = key.startsWith('client-') && document.querySelector('.stage').textContent.includes('Clients not shown');
            if (!document.querySelector('.target .act, .reasons .says')) found.push(`${key} opens nothing`);
            else if (!isCounted) found.push(...geometry.panel(key));
            await geometry.press('close');
        }
        return found;
    })().then(done, error => done([String(error.stack)]));";

/// The widths of the stage and of its picture.
const WIDTHS: &str = "return ['.stage', '.stage > svg'].map(it => Math.floor(document.querySelector(it).getBoundingClientRect().width))";

#[test]
fn the_picture_fills_the_stage_when_another_panel_leaves_it_more_room() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(1024, 768).await?;
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab("do run until leader != none\ndo request x=1").await?;
        let mut stages = Vec::new();
        for target in [".stage .node .body", ".brief .cite", ".panel [data-do=close]"] {
            page.press(target).await?;
            page.settle().await?;
            let [stage, picture]: [u32; 2] = page.evaluate(WIDTHS).await?.convert()?;
            assert_eq!(picture, stage, "{target}");
            stages.push(stage);
        }
        assert_eq!(stages, [1024 - 260, 1024 - 348, 1024]);
        page.assert_no_console_errors().await
    });
}

/// The panel stays inside the page and off its target, wherever it stands.
#[test]
fn the_panel_never_covers_its_target() {
    in_two_labs(async |page, lab| {
        let mut found = Vec::new();
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        let sizes: &[u8] = if is_due(lab.name) { &[3, 9] } else { &[9] };
        for count in sizes {
            page.viewport(1440, 900).await?;
            let set_up = format!("set-up cluster {count}\n{}\ndo run 1ms", lab.on_its_way());
            page.lab_of(lab.name, &set_up).await?;
            page.until("a message", "document.querySelector('.stage .cap')").await?;
            page.add_geometry().await?;
            for (width, height) in SIZES {
                page.viewport(width, height).await?;
                page.settle().await?;
                let wrong: Vec<String> =
                    page.execute_async(PANELS, vec![json!(count)]).await?.convert()?;
                found.extend(wrong.iter().map(|it| format!("{count} nodes at {width}: {it}")));
            }
        }
        assert!(found.is_empty(), "{found:#?}");
        Ok(())
    });
}
