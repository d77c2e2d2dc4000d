//! Every gesture that the page shows works, wherever it starts and whichever way it goes.

use std::f64::consts::TAU;
use std::fs;

use miniz_oxide::inflate::decompress_to_vec;
use quorarium_core::lesson::collection::lesson_stem;
use quorarium_core::lesson::{Block, compile};
use quorarium_core::link::{Link, Source};
use serde_json::json;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;
use crate::site;

type Spot = (i64, i64);

const PHONE: (u32, u32) = (390, 844);
const LAPTOP: (u32, u32) = (1366, 650);
const CUT_TAG: &str = ".cut-here + .move-tag[data-side]";

const BUSY_AFTER_PRESS: &str =
    "const work = () => { for (const end = Date.now() + 300; Date.now() < end;); };
    addEventListener('pointerdown', () => setTimeout(work), { once: true })";

/// Yew continues in a timer once an update has taken 16 ms. This makes every update seem that slow, and that timer late.
const LATE_UPDATES: &str = "const [now, startTimer] = [Date.now, setTimeout];
    let skew = 0;
    Date.now = () => now() + (skew += 20);
    window.setTimeout = (callback, delay, ...rest) => startTimer(callback, delay || 1000, ...rest)";

/// A story of five nodes that invites `cut B->A` at its first stop.
const STORY: &str = "cluster raft 5\npicture plain\ntimeout A\nsettle\nnote A leads.\ninvite\ncut B->A\nnote B cannot reply.\n";

/// The address of each part of the built-in lessons that invites a cut, with the number of its lines.
fn parts_with_lines() -> Vec<(String, usize)> {
    let is_line = |block: &&Block| {
        let Block::Scenario(text) = block else { return false };
        let verbs = Vec::from_iter(text.lines().take(2).filter_map(|line| line.split(' ').next()));
        matches!(verbs[..], ["invite", "cut" | "isolate" | "partition"])
            && !text.starts_with("invite any")
    };

    let mut parts = Vec::new();
    for folder in fs::read_dir(site::root().join("lessons")).unwrap() {
        for file in fs::read_dir(folder.unwrap().path()).into_iter().flatten() {
            let file = file.unwrap();
            if lesson_stem(&file.file_name().to_string_lossy())
                .is_none_or(|stem| stem.contains('.'))
            {
                continue;
            }
            let source = fs::read_to_string(file.path()).unwrap();
            let lesson = compile::read(&source).unwrap().lesson;
            // In a service's picture, or among configurations, the tag of a cut may stand on a node instead.
            let has_service = lesson.id.starts_with("zookeeper") || lesson.id.starts_with("etcd");
            if has_service || source.contains("\"configurations\"") {
                continue;
            }
            for (number, part) in (1..).zip(&lesson.parts) {
                let lines = part.blocks.iter().filter(is_line).count();
                parts.extend(
                    (lines > 0).then(|| (format!("#/learn/{}/{number}", lesson.id), lines)),
                );
            }
        }
    }
    parts.sort();
    parts
}

fn straight(from: Spot, to: Spot) -> Vec<Spot> {
    (0..=6)
        .map(|part| (from.0 + (to.0 - from.0) * part / 6, from.1 + (to.1 - from.1) * part / 6))
        .collect()
}

impl Page {
    /// The ends of the dotted line, and the middle of its tag.
    async fn dotted_line(&self) -> WebDriverResult<[Spot; 3]> {
        self.until("a dotted line", &format!("document.querySelector('{CUT_TAG}')")).await?;
        let ends = "const line = document.querySelector('.cut-here'), stage = line.parentNode.getBoundingClientRect();
            const [left, top, width, cos, sin] = ['left', 'top', 'width', '--cos', '--sin'].map(name => parseFloat(line.style.getPropertyValue(name)));
            return [0, width / 1000].map(far => [stage.left + left + far * cos, stage.top + top + far * sin].map(Math.round))";
        let [from, to]: [Spot; 2] = self.evaluate(ends).await?.convert()?;
        Ok([from, to, self.middle(CUT_TAG).await?])
    }

    async fn draw(&self, points: &[Spot], is_by_touch: bool) -> WebDriverResult<()> {
        if is_by_touch {
            return self.trace(points).await;
        }
        let pressed = self.pointer().move_to(points[0].0, points[0].1).click_and_hold();
        let moved = points[1..].iter().fold(pressed, |chain, (x, y)| chain.move_to(*x, *y));
        moved.release().perform().await?;
        self.settle().await
    }

    /// The first cut of the run in the address. The words on the screen are no help, because they move on while the lab plays.
    async fn first_cut(&self) -> WebDriverResult<String> {
        self.until("a run in the address", "/[?&]s=/.test(location.hash)").await?;
        let query: String = self.evaluate("return location.hash.split('?')[1]").await?.convert()?;
        let Some(Source::Packed(bytes)) = Link::parse(&query).0.source else { panic!("{query}") };

        let text = String::from_utf8(decompress_to_vec(&bytes).unwrap()).unwrap();
        let start = ["partition ", "cut "].iter().find_map(|verb| text.find(verb));
        Ok(text[start.expect(&text)..].lines().next().unwrap().to_string())
    }

    /// Checks that the first cut separates one of five nodes from the others.
    async fn assert_cut_off(&self, name: &str, gesture: &str) -> WebDriverResult<()> {
        let cut = self.first_cut().await?;
        let links = Vec::from_iter(cut.split(' ').skip(1));
        let is_alone = links.len() == 4 && links.iter().all(|link| link.contains(name))
            || cut.starts_with(&format!("partition {name} |"))
            || cut.ends_with(&format!("| {name}"));
        assert!(is_alone, "{gesture} was to cut off {name}, but made `{cut}`");
        Ok(())
    }

    /// Presses the main button until the stop has a dotted line.
    async fn go_to_line(&self) -> WebDriverResult<()> {
        for _ in 0..30 {
            if self.is_true("document.querySelector('.cut-here') && !document.querySelector('.lead-on.scrolls')").await? {
                self.evaluate("scrollTo(0, 0)").await?;
                return self.settle().await;
            }
            self.press(".lead-on").await?;
        }
        panic!("the part has no further line");
    }
}

#[test]
fn every_invited_line_is_traced_from_both_ends_and_from_its_tag() {
    let Some(browser) = Browser::open() else { return };
    let parts = parts_with_lines();
    assert!(parts.iter().map(|(_, lines)| lines).sum::<usize>() >= 9, "{parts:?}");

    for (is_by_touch, (width, height)) in [(false, LAPTOP), (true, PHONE)] {
        browser.run(async |page| {
            page.viewport(width, height).await?;
            page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
            for (address, lines) in &parts {
                page.open(address).await?;
                for _ in 0..*lines {
                    page.go_to_line().await?;
                    page.press(".lead-on").await?;
                    let story = (page.fingerprint().await?, page.text("#caption").await?);

                    for way in 0..3 {
                        page.press(".go-back").await?;
                        page.go_to_line().await?;
                        let [one, other, tag] = page.dotted_line().await?;
                        let middle = ((one.0 + other.0) / 2, (one.1 + other.1) / 2);
                        let (from, to) = [(one, other), (other, one), (tag, middle)][way];
                        page.draw(&straight(from, to), is_by_touch).await?;

                        let shown = (page.fingerprint().await?, page.text("#caption").await?);
                        assert_eq!(
                            shown, story,
                            "{address}, from {from:?} to {to:?} at {width} px"
                        );
                    }
                }
            }
            page.assert_no_console_errors().await
        });
    }
}

#[test]
fn a_swipe_on_an_embed_scrolls_its_host_unless_it_starts_on_the_invitation() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(PHONE.0, PHONE.1).await?;
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        for start in ["elsewhere", "line", "tag"] {
            page.elsewhere("element.html").await?;
            let embed = "document.body.innerHTML = `<quorarium-stage scenario='${arguments[0]}'></quorarium-stage><div class=far></div>`;
                window.stage = document.body.firstChild;
                return stage.state().then(() => {})";
            page.execute(embed, vec![json!(format!("raft?{}", Link::packed(STORY).print()))]).await?;
            let root = page.find(By::Css("quorarium-stage")).await?.get_shadow_root().await?;
            root.find(By::Css("iframe")).await?.enter_frame().await?;

            let [one, other, tag] = page.dotted_line().await?;
            let from = match start {
                "line" => ((one.0 + other.0) / 2, (one.1 + other.1) / 2),
                "tag" => tag,
                _ => page.middle(".stage [data-key=link-2-3], .stage [data-key=node-3]").await?,
            };
            page.enter_default_frame().await?;

            // The host's own coordinates, with the page scrolled so that it can move both ways.
            let corner = "scrollTo(0, 40); const box = stage.getBoundingClientRect(); return [box.left, box.top].map(Math.round)";
            let (left, top): Spot = page.evaluate(corner).await?.convert()?;
            let points = straight((left + from.0, top + from.1), (left + from.0, top + from.1 + 120));
            page.trace(&points).await?;
            assert_eq!(page.is_true("scrollY === 40").await?, start != "elsewhere", "{start}");
        }
        Ok(())
    });
}

#[test]
#[expect(clippy::disallowed_methods, reason = "a finger need not be exact")]
fn a_ring_isolates_its_node_from_any_angle() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(PHONE.0, PHONE.1).await?;
        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
        for eighth in 0..8 {
            // The lab is fresh and plays, so the rings around its leader start on tags and among heartbeats.
            page.open("#/learn").await?;
            page.open_as_reader("#/lab/raft").await?;
            page.dotted_line().await?;
            let (x, y) = page.middle(".stage .node.leader .body").await?;
            let leader = page.node_of("leader").await?.1;

            let point = |piece: i32| {
                let angle = TAU * f64::from(2 * eighth + piece) / 16.0;
                ((x + (54.0 * angle.cos()) as i64).clamp(1, 388), y + (54.0 * angle.sin()) as i64)
            };
            // On a slow phone, the browser merges the moves that arrive while the page is busy.
            if eighth % 2 == 1 {
                page.evaluate(BUSY_AFTER_PRESS).await?;
            }
            // These two rings start vertically, as a scroll does.
            if eighth % 4 == 0 {
                page.evaluate(LATE_UPDATES).await?;
                page.settle().await?;
            }
            page.trace(&Vec::from_iter((0..=16).map(point))).await?;
            page.assert_cut_off(&leader, &format!("ring {eighth}")).await?;
        }
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_example_of_a_lab_cuts_off_its_leader() {
    let Some(browser) = Browser::open() else { return };
    for is_by_touch in [false, true] {
        browser.run(async |page| {
            let (width, height) = if is_by_touch { PHONE } else { LAPTOP };
            page.viewport(width, height).await?;
            page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
            page.open_as_reader("#/lab/raft").await?;
            let [one, other, tag] = page.dotted_line().await?;
            let leader = page.node_of("leader").await?.1;

            page.draw(&straight(tag, ((one.0 + other.0) / 2, (one.1 + other.1) / 2)), is_by_touch)
                .await?;
            page.assert_cut_off(&leader, "a stroke from the tag").await?;
            page.assert_no_console_errors().await
        });
    }
}

#[test]
fn a_finger_drags_a_message_in_four_directions() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(PHONE.0, PHONE.1).await?;
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        for by in [(90, 0), (-90, 0), (0, 90), (0, -90)] {
            page.open("#/learn").await?;
            page.open("#/lab/raft?scenario=isolated-leader&k=1").await?;
            page.show_lab_controls().await?;
            let before = page.fingerprint().await?;
            page.swipe(page.middle(".stage .msg.cap").await?, by).await?;
            page.changed(&before, &format!("a drag by {by:?}")).await?;
        }
        page.assert_no_console_errors().await
    });
}

#[test]
fn every_lab_plays_its_first_request_also_after_a_reset() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(LAPTOP.0, LAPTOP.1).await?;
        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
        for lab in [
            "paxos",
            "pbft",
            "two-phase-commit",
            "two-phase-commit-raft",
            "register",
            "quorum-register",
            "raft",
            "multi-paxos",
            "zab",
        ] {
            page.open_as_reader(&format!("#/lab/{lab}")).await?;
            page.until("the label", "document.querySelector('.move-tag')").await?;
            for is_reset in [false, true] {
                if is_reset {
                    page.press("[data-do='sheet cluster']").await?;
                    page.press("[data-do=reset]").await?;
                }
                page.press(".acts-now button").await?;
                if page.count(".sheet form").await? > 0 {
                    page.keys(Key::Enter + "").await?;
                }

                let next = page.step().await? + 2;
                page.until(
                    &format!("step {next} of {lab}"),
                    &format!("document.querySelector('main').dataset.step >= {next}"),
                )
                .await?;
            }
        }
        page.assert_no_console_errors().await
    });
}
