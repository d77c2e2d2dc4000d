//! Running browsers. Starting one costs more than many a test does, so a test may leave its Chromium to the next.

use std::ffi::c_int;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Mutex, Once};
use std::time::Duration;
use std::{fs, mem, process, thread};

use serde_json::from_value;
use thirtyfour::Capabilities;
use thirtyfour::prelude::*;
use tokio::runtime::{Builder, Runtime};

use crate::driver::{Driver, Engine};

/// The time that the browser may take to load a page: many times what it needs, and less than what a test may take.
const PATIENCE: Duration = Duration::from_secs(30);

/// The browsers that no test is using.
static IDLE: Mutex<Vec<Session>> = Mutex::new(Vec::new());

/// A browser with a profile of its own, which is closed when this is dropped.
pub struct Session {
    pub browser: WebDriver,
    pub runtime: Runtime,
    _driver: Driver,
    profile: PathBuf,
}

impl Session {
    /// Starts a browser; `None` where there is no driver and a test may be skipped. The flags are for Chromium.
    pub fn start(engine: Engine, flags: &[&str]) -> Option<Session> {
        let profile = new_profile();
        let driver = Driver::start(engine, &profile)?;
        let runtime = Builder::new_current_thread().enable_all().build().expect("a tokio runtime");
        let capabilities: Capabilities =
            from_value(engine.capabilities(&profile, flags)).expect("an object");
        let browser = runtime.block_on(WebDriver::new(&driver.address, capabilities));
        let browser =
            browser.expect("a session; is the browser of the same version as its driver?");
        let patience = browser.set_page_load_timeout(PATIENCE);
        runtime.block_on(patience).expect("the browser waits for a page no longer than it is told");
        Some(Session { browser, runtime, _driver: driver, profile })
    }

    /// A browser that an earlier test has left.
    pub fn take_idle() -> Option<Session> {
        IDLE.lock().unwrap().pop()
    }

    /// Leaves this browser to a later test.
    pub fn release(self) {
        static CLEANUP: Once = Once::new();
        CLEANUP.call_once(|| assert_eq!(atexit(close_idle), 0));
        IDLE.lock().unwrap().push(self);
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        // A browser ends with its session; were its driver killed first, it would stay.
        let _ = self.runtime.block_on(self.browser.clone().quit());
        let _ = fs::remove_dir_all(&self.profile);
    }
}

// Statics are never dropped, and the test harness has no hook for its end.
unsafe extern "C" {
    safe fn atexit(callback: extern "C" fn()) -> c_int;
}

extern "C" fn close_idle() {
    // Tokio needs thread-local storage, which the exiting thread has already given up.
    let _ = thread::spawn(|| drop(mem::take(&mut *IDLE.lock().unwrap()))).join();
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
