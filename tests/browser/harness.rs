//! A browser for one test: a new one with an empty profile, closed when the test ends, however it ends.
//!
//! All tests can run in every browser. A test that wants what its browser has not, such as a window as narrow as a phone,
//! learns that from [`Page`]: it is skipped then, and says why.

use std::cell::Cell;
use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::process;
use std::sync::atomic::{AtomicU32, Ordering};
use std::thread;
use std::time::Duration;

use serde_json::from_value;
use thirtyfour::Capabilities;
use thirtyfour::error::WebDriverErrorInner;
use thirtyfour::prelude::*;
use tokio::runtime::{Builder, Runtime};

use crate::driver::{Driver, Engine};
use crate::page::Page;
use crate::site;

/// The time that the browser may take to load a page: many times what it needs, and less than what a test may take.
const PATIENCE: Duration = Duration::from_secs(30);

/// A running browser with one page.
pub struct Browser {
    // The fields are dropped in this order, after `drop` has closed the session.
    page: Option<Page>,
    runtime: Runtime,
    _driver: Driver,
    profile: PathBuf,
    engine: Engine,
    /// The test wants what this browser cannot do.
    is_skipped: Cell<bool>,
}

impl Browser {
    /// Starts a browser for the page under test; `None` where there is no driver and a test may be skipped.
    pub fn open() -> Option<Browser> {
        Browser::open_at(|| site::base().to_owned(), &[])
    }

    /// Starts one for a page with another address, with further flags of Chromium.
    pub fn open_at(base: impl FnOnce() -> String, flags: &[&str]) -> Option<Browser> {
        let engine = Engine::chosen();
        if engine != Engine::Chromium && !flags.is_empty() {
            skip(&format!("{engine:?} does not know {}", flags.join(" ")));
            return None;
        }
        let profile = new_profile();
        let driver = Driver::start(engine, &profile)?;
        let base = base();
        let runtime = Builder::new_current_thread().enable_all().build().expect("a tokio runtime");
        let capabilities: Capabilities =
            from_value(engine.capabilities(&profile, flags)).expect("an object");
        let session = runtime.block_on(WebDriver::new(&driver.address, capabilities));
        let session =
            session.expect("a session; is the browser of the same version as its driver?");
        let patience = session.set_page_load_timeout(PATIENCE);
        runtime.block_on(patience).expect("the browser waits for a page no longer than it is told");
        let page = Some(Page::new(session, engine, base));
        let is_skipped = Cell::new(false);
        let browser = Browser { page, runtime, _driver: driver, profile, engine, is_skipped };
        browser.run(async |page| page.viewport(1280, 800).await);
        Some(browser)
    }

    /// Runs a test against the page; an error of the driver fails it.
    pub fn run(&self, test: impl AsyncFnOnce(&Page) -> WebDriverResult<()>) {
        if self.is_skipped.get() {
            return;
        }
        let page = self.page.as_ref().expect("the page is there until the browser is dropped");
        // Only a test that hangs comes to it, even where several share a core.
        let limit = Duration::from_secs(300);
        let outcome =
            self.runtime.block_on(async { tokio::time::timeout(limit, test(page)).await });
        match outcome {
            Ok(Ok(())) => {}
            Ok(Err(error)) => match error.as_inner() {
                WebDriverErrorInner::UnsupportedOperation(lack)
                    if self.engine != Engine::Chromium =>
                {
                    skip(&format!("{:?} has not: {}", self.engine, lack.value.message));
                    self.is_skipped.set(true);
                }
                _ => panic!("the browser reports: {error}"),
            },
            Err(_) => panic!("the test took longer than {limit:?}"),
        }
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        if let Some(page) = self.page.take() {
            // A browser ends with its session; were its driver killed first, it would stay.
            let _ = self.runtime.block_on(page.quit());
        }
        let _ = fs::remove_dir_all(&self.profile);
    }
}

/// Says that this test is skipped, and why.
pub fn skip(why: &str) {
    let thread = thread::current();
    let line = format!("skipped: {}: {why}\n", thread.name().unwrap_or_default());
    // Not `eprintln!`: the test harness would keep the line of a test that passes.
    let _ = std::io::stderr().write_all(line.as_bytes());
}

/// An empty folder that no other browser uses.
fn new_profile() -> PathBuf {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    let count = COUNT.fetch_add(1, Ordering::Relaxed);
    let folder = std::env::temp_dir().join(format!("quorarium-{}-{count}", process::id()));
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder for the profile of the browser");
    folder
}
