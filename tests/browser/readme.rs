//! Records the README's animation: in the plain picture, a real mouse sends a write and crashes the leader, and the write survives.

use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

use base64::prelude::*;
use gif::{Encoder, Frame, Repeat};
use resvg::tiny_skia::Pixmap;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::changed_frame::changed_frame;
use crate::harness::Browser;
use crate::page::Page;

const WIDTH: u16 = 1_100;
const HEIGHT: u16 = 520;
const BYTES_MAX: usize = 2_000_000;

/// The shortest time between two frames, which keeps the file small on a fast machine.
const FRAME: Duration = Duration::from_millis(90);

/// How long the recording waits for the cluster to reach a state.
const PATIENCE: Duration = Duration::from_secs(30);

/// The buttons that send a write and crash the leader.
const WRITE: &str = ".acts-now [data-do^='do request']";
const CRASH: &str = ".acts-now [data-do^='do crash']";

/// A screenshot has no mouse pointer, so this draws one that follows the real events.
const POINTER: &str = "
    const arrow = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
    arrow.innerHTML = '<path d=\"M2 2v26l7-6 5 11 5-2-5-11h9z\" fill=\"#000\" stroke=\"#fff\" stroke-width=\"2\"/>';
    Object.assign(arrow.style, { position: 'fixed', width: '28px', height: '36px', zIndex: 1000, pointerEvents: 'none' });
    addEventListener('pointermove', event => Object.assign(arrow.style, { left: event.clientX - 2 + 'px', top: event.clientY - 2 + 'px' }), true);
    document.documentElement.append(arrow)";

type Point = (i64, i64);

struct Shot {
    taken: Instant,
    png: Vec<u8>,
}

/// Moves the mouse, and takes screenshots all the while.
struct Camera<'a> {
    page: &'a Page,
    mouse: Point,
    buttons: u8,
    shots: Vec<Shot>,
}

impl Camera<'_> {
    async fn shoot(&mut self) -> WebDriverResult<()> {
        if let Some(last) = self.shots.last() {
            tokio::time::sleep(FRAME.saturating_sub(last.taken.elapsed())).await;
        }
        let taken = Instant::now();
        let options = json!({ "optimizeForSpeed": true });
        let reply = self.page.cdp().send_raw("Page.captureScreenshot", options).await?;
        let png = BASE64_STANDARD.decode(reply["data"].as_str().unwrap()).unwrap();
        self.shots.push(Shot { taken, png });
        Ok(())
    }

    async fn watch(&mut self, milliseconds: u64) -> WebDriverResult<()> {
        let end = Instant::now() + Duration::from_millis(milliseconds);
        while Instant::now() < end {
            self.shoot().await?;
        }
        Ok(())
    }

    async fn watch_until(&mut self, condition: &str) -> WebDriverResult<()> {
        let start = Instant::now();
        while !self.page.is_true(condition).await? {
            assert!(start.elapsed() < PATIENCE, "this never held: {condition}");
            self.shoot().await?;
        }
        Ok(())
    }

    async fn send(&self, kind: &str) -> WebDriverResult<()> {
        let (x, y) = self.mouse;
        let button = if kind == "mouseMoved" && self.buttons == 0 { "none" } else { "left" };
        let event = json!({ "type": kind, "x": x, "y": y, "button": button, "buttons": self.buttons, "clickCount": 1 });
        self.page.devtools("Input.dispatchMouseEvent", event).await
    }

    async fn glide(&mut self, (x, y): Point, frames: i64) -> WebDriverResult<()> {
        let (from_x, from_y) = self.mouse;
        for frame in 1..=frames {
            let between = |from: i64, to: i64| from + (to - from) * frame / frames;
            self.mouse = (between(from_x, x), between(from_y, y));
            self.send("mouseMoved").await?;
            self.shoot().await?;
        }
        Ok(())
    }

    async fn hold_button(&mut self, is_down: bool) -> WebDriverResult<()> {
        self.buttons = u8::from(is_down);
        self.send(if is_down { "mousePressed" } else { "mouseReleased" }).await
    }

    async fn click(&mut self, selector: &str) -> WebDriverResult<()> {
        self.glide(self.page.middle(selector).await?, 7).await?;
        self.watch(300).await?;
        self.hold_button(true).await?;
        self.hold_button(false).await?;
        self.watch(300).await
    }
}

/// Encodes the shots at the pace at which they were taken.
fn animation(shots: &[Shot]) -> Vec<u8> {
    let mut encoder = Encoder::new(Vec::new(), WIDTH, HEIGHT, &[]).unwrap();
    encoder.set_repeat(Repeat::Infinite).unwrap();

    let mut before = vec![0; 4 * usize::from(WIDTH) * usize::from(HEIGHT)];
    for [shot, next] in shots.array_windows() {
        let pixels = Pixmap::decode_png(&shot.png).unwrap().take();
        let delay = ((next.taken - shot.taken).as_millis() + 5) as u16 / 10;
        encoder.write_frame(&Frame { delay, ..changed_frame(&before, &pixels, WIDTH) }).unwrap();
        before = pixels;
    }
    encoder.into_inner().unwrap()
}

#[test]
#[ignore = "it rewrites docs/app.gif: cargo xtask test --only readme"]
fn a_write_survives_the_crash_of_the_leader() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(WIDTH.into(), HEIGHT.into()).await?;
        page.emulate(&[
            ("prefers-color-scheme", "light"),
            ("prefers-reduced-motion", "no-preference"),
        ])
        .await?;
        page.open_as_reader("#/lab/raft?picture=plain").await?;
        page.query(By::Css(WRITE)).first().await?;
        page.sees(".plain-stage", "leader").await?;
        page.evaluate(POINTER).await?;
        let mut camera = Camera { page, mouse: (520, 330), buttons: 0, shots: Vec::new() };
        camera.send("mouseMoved").await?;

        for (button, outcome) in [(WRITE, "committed"), (CRASH, "wins term 2")] {
            camera.watch(1_200).await?;
            camera.click(button).await?;
            let headline = "document.querySelector('.headline').textContent";
            camera.watch_until(&format!("{headline}.includes('{outcome}')")).await?;
            camera.watch(2_500).await?;
        }
        camera.watch(3_000).await?;

        let gif = animation(&camera.shots);
        assert!(gif.len() <= BYTES_MAX, "the recording has {} bytes", gif.len());
        fs::write(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/app.gif"), gif)?;
        page.assert_no_console_errors().await
    });
}
