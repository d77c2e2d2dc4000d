//! Takes frames of random play in every lab, and measures them with the browser's own text boxes.
//!
//! One defect can last for many frames, so a share needs over 1,000 of them, and the seeds are fixed.
//! Each frame with a defect is saved in `target/shots/`.

use crate::figures;
use crate::harness::Browser;
use crate::page::Page;
use quorarium_core::catalog;
use quorarium_core::link::Link;
use quorarium_core::link::ready::ReadyLab;
use thirtyfour::prelude::*;

const DEFECTS: &str = include_str!("frame_defects.js");
const RANDOM_PLAY: &str = include_str!("random_play.js");

/// A laptop and a phone.
const SIZES: [(u32, u32); 2] = [(1_366, 650), (390, 844)];

/// The number of runs of each lab at each size, and the number of frames that are taken from each.
const RUNS: usize = 2;
const FRAMES: usize = 21;

/// The most clicks between two frames: a button, an item of its menu, and Play.
const CLICKS: usize = 3;

impl Page {
    pub async fn frame_defects(&self) -> WebDriverResult<Vec<String>> {
        self.evaluate(&format!("{DEFECTS} return frameDefects()")).await?.convert()
    }

    /// Describes the present frame and saves it under this name, if it has a defect.
    async fn flaws(&self, name: &str) -> WebDriverResult<Option<String>> {
        let defects = self.frame_defects().await?;
        if defects.is_empty() {
            return Ok(None);
        }
        self.save_screenshot(name).await?;
        Ok(Some(format!("{name}: {}", defects.join("; "))))
    }

    async fn act_at_random(&self) -> WebDriverResult<()> {
        for _ in 0..CLICKS {
            let place: Option<(i64, i64)> =
                self.evaluate("return play.nextClick()").await?.convert()?;
            let Some((x, y)) = place else { break };
            self.pointer().move_to(x, y).click().perform().await?;
        }
        Ok(())
    }

    /// Plays a lab, and describes each frame that has a defect.
    async fn flawed_frames(&self, lab: &str, seed: u32) -> WebDriverResult<Vec<String>> {
        self.open(&format!("#/lab/{lab}")).await?;
        self.evaluate(&format!("{RANDOM_PLAY} window.play = randomPlay({seed})")).await?;

        let mut flawed = Vec::new();
        for frame in 0..FRAMES {
            self.act_at_random().await?;
            self.evaluate("return play.playOn()").await?;
            flawed.extend(self.flaws(&format!("frame-{lab}-{seed}-{frame}")).await?);
        }
        Ok(flawed)
    }
}

#[test]
fn at_most_one_frame_in_a_hundred_has_a_defect() {
    let Some(browser) = Browser::open() else { return };
    let lab_of = |name| ReadyLab::of_service(name).map_or(name, |lab| lab.name);
    let labs = Vec::from_iter(catalog::entries().map(|it| lab_of(it.name)).chain(["kubernetes"]));

    let runs =
        SIZES.repeat(RUNS).into_iter().flat_map(|size| labs.iter().map(move |it| (it, size)));
    let mut flawed = Vec::new();
    for (seed, (lab, (width, height))) in (1..).zip(runs) {
        browser.run(async |page| {
            page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
            page.viewport(width, height).await?;
            flawed.extend(page.flawed_frames(lab, seed).await?);
            Ok(())
        });
    }

    let all = RUNS * SIZES.len() * labs.len() * FRAMES;
    println!("{}\n{} of {all} frames have a defect.", flawed.join("\n"), flawed.len());
    assert!(100 * flawed.len() <= all);
}

#[test]
fn at_most_one_frame_of_a_plain_figure_in_a_hundred_has_a_defect() {
    let Some(browser) = Browser::open() else { return };
    let is_legible = "[...document.querySelectorAll('.stage text')]
        .every(it => parseFloat(getComputedStyle(it).fontSize) * it.getScreenCTM().a > 13.9)";

    let (mut flawed, mut all) = (Vec::new(), 0);
    for (seed, text) in (1..=44).filter_map(|seed| Some((seed, figures::random(seed)?))) {
        let protocol = text.split(' ').nth(1).unwrap();
        let address = Link::packed(&text).query().address(&format!("#/embed/{protocol}"));
        browser.run(async |page| {
            page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
            page.viewport(if seed % 2 == 0 { 688 } else { 360 }, 1_900).await?;
            page.open(&address).await?;
            page.query(By::Css(".plain-stage .node")).first().await?;
            page.evaluate(&format!("{RANDOM_PLAY} window.play = randomPlay({seed})")).await?;

            for frame in 0..12 {
                page.find(By::Css(".go-on")).await?.click().await?;
                page.evaluate("return play.playOn()").await?;
                assert!(page.is_true(is_legible).await?, "{text}");
                flawed.extend(page.flaws(&format!("figure-{seed}-{frame}")).await?);
                all += 1;
            }
            Ok(())
        });
    }

    println!("{}\n{} of {all} frames have a defect.", flawed.join("\n"), flawed.len());
    assert!(all > 0 && 100 * flawed.len() <= all);
}

#[test]
fn each_kind_of_defect_is_found() {
    let Some(browser) = Browser::open() else { return };
    let damages = [
        ("name.after(name.cloneNode(true))", "is covered by \"A\""),
        ("name.parentElement.append(one('.node .body'))", "is covered by node body"),
        ("name.setAttribute('x', -5000)", "is clipped"),
        ("one('.role').textContent = 'c…'", "is cut beside free space"),
        ("one('.msg.cap').after(one('.msg.cap').cloneNode(true))", "cannot be clicked"),
    ];
    browser.run(async |page| {
        page.viewport(1_366, 650).await?;
        for (damage, defect) in damages {
            page.lab_of("raft", "do network manual\ndo timeout A").await?;
            page.until("a token", "document.querySelector('.stage .msg.cap')").await?;
            assert_eq!(page.frame_defects().await?, [""; 0]);

            let one = "const one = it => document.querySelector(`.stage ${it}`), name = one('.nm')";
            page.evaluate(&format!("{one}; {damage}")).await?;
            let found = page.frame_defects().await?;
            assert!(found.iter().any(|it| it.contains(defect)), "{damage}: {found:?}");
        }
        Ok(())
    });
}
