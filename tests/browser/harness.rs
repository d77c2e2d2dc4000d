//! A browser for one test, with a new tab and nothing stored. Only its cache may be left from an earlier test.
//!
//! All tests can run in every browser. A test that wants what its browser has not, such as a window as narrow as a phone,
//! learns that from [`Page`]: it is skipped then, and says why.

use std::cell::Cell;
use std::io::Write;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::thread;
use std::time::Duration;

use thirtyfour::error::WebDriverErrorInner;
use thirtyfour::prelude::*;

use crate::driver::Engine;
use crate::full_run::repetitions;
use crate::page::Page;
use crate::pool::Session;
use crate::site;

/// A running browser with one page.
pub struct Browser {
    page: Page,
    /// It is there until this is dropped.
    session: Option<Session>,
    engine: Engine,
    /// True if a later test may use the same browser.
    is_shared: bool,
    /// The test wants what this browser cannot do.
    is_skipped: Cell<bool>,
}

impl Browser {
    /// A browser for the page under test; `None` where there is no driver and a test may be skipped.
    pub fn open() -> Option<Browser> {
        let engine = Engine::chosen();
        let session = Session::take_idle().or_else(|| Session::start(engine, &[]))?;
        // Only Chromium can be told to forget what a test has done.
        Some(Browser::new(session, site::base().to_owned(), engine == Engine::Chromium))
    }

    /// Starts a browser of the test's own, with an empty cache, for a page at any address and with further flags of Chromium.
    pub fn open_at(base: impl FnOnce() -> String, flags: &[&str]) -> Option<Browser> {
        let engine = Engine::chosen();
        if engine != Engine::Chromium && !flags.is_empty() {
            skip(&format!("{engine:?} does not know {}", flags.join(" ")));
            return None;
        }
        Some(Browser::new(Session::start(engine, flags)?, base(), false))
    }

    fn new(session: Session, base: String, is_shared: bool) -> Browser {
        let engine = Engine::chosen();
        let page = Page::new(session.browser.clone(), engine, base);
        let browser = Browser {
            page,
            session: Some(session),
            engine,
            is_shared,
            is_skipped: Cell::new(false),
        };
        browser.run(async |page| page.viewport(1280, 800).await);
        browser
    }

    /// Runs a test against the page; an error of the driver fails it.
    pub fn run(&self, test: impl AsyncFnOnce(&Page) -> WebDriverResult<()>) {
        if self.is_skipped.get() {
            return;
        }
        let Session { runtime, .. } = self.session.as_ref().expect("the browser is running");
        // Only a test that hangs reaches this limit, even where several tests share a core.
        let limit = Duration::from_secs(repetitions(300, 1800));
        let outcome =
            runtime.block_on(async { tokio::time::timeout(limit, test(&self.page)).await });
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

    /// Runs one of many cases. A failure is printed but not fatal, so that a long run finds them all.
    #[must_use]
    pub fn passes(&self, case: &str, test: impl AsyncFnOnce(&Page) -> WebDriverResult<()>) -> bool {
        println!("{case}");
        let has_passed = catch_unwind(AssertUnwindSafe(|| self.run(test))).is_ok();
        if !has_passed {
            let name = thread::current().name().unwrap_or_default().replace("::", "-");
            self.run(async |page| {
                page.save_screenshot(&format!("failed-{name}-{case}")).await.map(drop)
            });
        }
        has_passed
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        let Some(session) = self.session.take() else { return };
        if thread::panicking() {
            let name = thread::current().name().unwrap_or_default().replace("::", "-");
            let _ = session.runtime.block_on(self.page.save_screenshot(&format!("failed-{name}")));
        } else if self.is_shared {
            session.runtime.block_on(self.page.reset()).expect("the browser can be reset");
            session.release();
        }
    }
}

/// Says that this test is skipped, and why.
pub fn skip(why: &str) {
    let thread = thread::current();
    let line = format!("skipped: {}: {why}\n", thread.name().unwrap_or_default());
    // Not `eprintln!`: the test harness would keep the line of a test that passes.
    let _ = std::io::stderr().write_all(line.as_bytes());
}
