//! The page under test, beyond WebDriver's own words: open, look, emulate, read the console.

use std::ops::Deref;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::{env, fs};

use serde_json::{Value, json};
use thirtyfour::common::command::{Actions, Command};
use thirtyfour::error::WebDriverErrorInfo;
use thirtyfour::extensions::query::ElementPollerWithTimeout;
use thirtyfour::prelude::*;
use thirtyfour::session::scriptret::ScriptRet;

use crate::actions::{PATIENCE, PAUSE};
use crate::driver::Engine;
use crate::site;

/// The reader whom Firefox and WebKitGTK are started for.
const READER: [(&str, &str); 2] =
    [("prefers-reduced-motion", "reduce"), ("prefers-color-scheme", "light")];

/// Keeps the errors of the page from now on, where the driver has no log of them.
const KEEP_ERRORS: &str = "
    const kept = window.keptErrors = [];
    addEventListener('error', event => kept.push(event.message));
    addEventListener('unhandledrejection', event => kept.push(String(event.reason)));
    const write = console.error;
    addEventListener('securitypolicyviolation', event => kept.push('Content Security Policy: ' + event.violatedDirective));
    console.error = (...words) => (kept.push(words.join(' ')), write(...words));";

/// The page in a browser, with all of WebDriver's calls.
pub struct Page {
    driver: WebDriver,
    engine: Engine,
    base: String,
    /// The settings of the reader's system that Chromium emulates.
    emulated: Mutex<Vec<Value>>,
}

impl Deref for Page {
    type Target = WebDriver;
    fn deref(&self) -> &WebDriver {
        &self.driver
    }
}

impl Page {
    pub fn new(driver: WebDriver, engine: Engine, base: String) -> Page {
        // By itself a query looks twice a second, and so mostly waits for what has long been there.
        driver.set_poller(Arc::new(ElementPollerWithTimeout::new(PATIENCE, PAUSE)));
        Page { driver, engine, base, emulated: Mutex::default() }
    }

    /// Leaves Chromium as a new test expects it. Emulation and injected scripts belong to a tab, so they end with it.
    pub async fn reset(&self) -> WebDriverResult<()> {
        self.action_chain().reset_actions().await?;
        let (used, new) = (self.windows().await?, self.new_tab().await?);
        for tab in used {
            self.switch_to_window(tab).await?;
            self.close_window().await?;
        }
        self.switch_to_window(new).await?;
        self.emulated.lock().unwrap().clear();
        let storage =
            json!({ "origin": site::origin(&self.base), "storageTypes": "local_storage" });
        self.devtools("Storage.clearDataForOrigin", storage).await?;
        self.devtools("Browser.resetPermissions", json!({})).await?;
        self.devtools("Browser.setDownloadBehavior", json!({ "behavior": "default" })).await?;
        self.console_errors().await.map(drop)
    }

    /// The address of the folder that the page stands in.
    pub fn base(&self) -> &str {
        &self.base
    }

    /// Opens the page, with what comes after its address (`?seed=7`, `#/lab/raft`), and waits until it is awake.
    /// A fresh lab would play at once and make its test depend on time, so a lab loads with reduced motion.
    pub async fn open(&self, rest: &str) -> WebDriverResult<()> {
        let may_be_fresh = rest.contains("#/lab/") && !rest.contains("play=1");
        if self.engine != Engine::Chromium || !may_be_fresh {
            return self.open_as_reader(rest).await;
        }

        let own = self.emulated.lock().unwrap().clone();
        let motion = json!({ "name": READER[0].0, "value": READER[0].1 });
        let others = own.iter().filter(|feature| feature["name"] != motion["name"]).cloned();
        self.emulate_features(others.chain([motion.clone()]).collect()).await?;
        self.open_as_reader(rest).await?;
        self.emulate_features(own).await
    }

    /// Like [`Page::open`], but a fresh lab plays unless the test has asked for reduced motion.
    pub async fn open_as_reader(&self, rest: &str) -> WebDriverResult<()> {
        // From an empty page, since a change of the fragment alone would not load anything.
        self.go("about:blank").await?;
        self.go(&format!("{}{rest}", self.base)).await?;
        // The program replaces the shell and the line that says that it is starting, and the files that it needs at
        // once come.
        let awake = "#app:not(:has(#boot-status)):not(:has([aria-busy=true])) main";
        self.query(By::Css(awake)).first().await?;
        Ok(())
    }

    async fn go(&self, address: &str) -> WebDriverResult<()> {
        self.driver.goto(address).await?;
        if self.engine != Engine::Chromium {
            self.evaluate(KEEP_ERRORS).await?;
        }
        Ok(())
    }

    /// Runs JavaScript in the page, and returns its value, to be converted.
    pub async fn evaluate(&self, script: &str) -> WebDriverResult<ScriptRet> {
        self.driver.execute(script, Vec::<Value>::new()).await
    }

    /// A call of the protocol of Chromium's developer tools, which no other browser knows.
    pub async fn devtools(&self, method: &str, parameters: Value) -> WebDriverResult<()> {
        if self.engine != Engine::Chromium {
            return Err(lacks(method));
        }
        self.cdp().send_raw(method, parameters).await.map(drop)
    }

    /// What a finger does, in WebDriver's words. The driver of WebKitGTK would move a mouse instead.
    pub async fn touch(&self, actions: Vec<Value>) -> WebDriverResult<()> {
        if self.engine == Engine::WebKit {
            return Err(lacks("a finger"));
        }
        let finger = json!([{
            "type": "pointer",
            "id": "finger",
            "parameters": { "pointerType": "touch" },
            "actions": actions,
        }]);
        self.cmd(Command::PerformActions(Actions::from(finger))).await?;
        self.settle().await
    }

    /// The inner size of the window, in CSS pixels, exactly.
    pub async fn viewport(&self, width: u32, height: u32) -> WebDriverResult<()> {
        if self.engine != Engine::Chromium {
            return self.window(width, height).await;
        }
        let size =
            json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
        self.devtools("Emulation.setDeviceMetricsOverride", size).await
    }

    /// The same by a window of that size with its frame, which is never as narrow as a phone.
    async fn window(&self, width: u32, height: u32) -> WebDriverResult<()> {
        let frame = "return [outerWidth - innerWidth, outerHeight - innerHeight]";
        let [beside, above]: [u32; 2] = self.evaluate(frame).await?.convert()?;
        self.set_window_rect(0, 0, width + beside, height + above).await?;
        let least: u32 = self.evaluate("return outerWidth").await?.convert()?;
        if least > width + beside {
            return Err(lacks(&format!("a window {width} pixels wide")));
        }
        self.until("the size", &format!("innerWidth === {width} && innerHeight === {height}")).await
    }

    /// Emulates settings of the reader's system, such as `("prefers-reduced-motion", "reduce")`.
    pub async fn emulate(&self, features: &[(&str, &str)]) -> WebDriverResult<()> {
        if self.engine != Engine::Chromium {
            for feature in features {
                let is_so = format!("matchMedia('({}: {})').matches", feature.0, feature.1);
                if !READER.contains(feature) {
                    return Err(lacks(&format!("another reader: {feature:?}")));
                }
                assert!(self.is_true(&is_so).await?, "the reader should be one of {feature:?}");
            }
            return Ok(());
        }
        let features: Vec<Value> =
            features.iter().map(|(name, value)| json!({ "name": name, "value": value })).collect();
        self.emulate_features(features).await
    }

    async fn emulate_features(&self, features: Vec<Value>) -> WebDriverResult<()> {
        let media = json!({ "features": features });
        *self.emulated.lock().unwrap() = features;
        self.devtools("Emulation.setEmulatedMedia", media).await
    }

    /// Makes the browser ask the pages that it opens from now on to save data, so that they prefetch nothing.
    pub async fn save_data(&self) -> WebDriverResult<()> {
        let source =
            "Object.defineProperty(navigator, 'connection', { value: { saveData: true } })";
        self.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source })).await
    }

    /// Every address that the page has asked for, itself included.
    pub async fn requests(&self) -> WebDriverResult<Vec<String>> {
        self.evaluate(
            "return ['navigation', 'resource'].flatMap(kind =>
                performance.getEntriesByType(kind).map(entry => entry.name))",
        )
        .await?
        .convert()
    }

    /// The errors that the page has written to the console since the last call: uncaught ones, its own, and in Chromium
    /// refused loads.
    pub async fn console_errors(&self) -> WebDriverResult<Vec<String>> {
        if self.engine != Engine::Chromium {
            return self.evaluate("return keptErrors.splice(0)").await?.convert();
        }
        let lines = self.browser_log().await?.into_iter();
        Ok(lines.filter(|line| line.level == "SEVERE").map(|line| line.message).collect())
    }

    /// Fails when there is an error on the console.
    pub async fn assert_no_console_errors(&self) -> WebDriverResult<()> {
        let errors = self.console_errors().await?;
        assert!(errors.is_empty(), "errors on the console: {errors:#?}");
        Ok(())
    }

    /// A picture for people, if `TEST_SCREENSHOTS` asks for them. It is never compared, because fonts differ between machines.
    pub async fn screenshot(&self, name: &str) -> WebDriverResult<()> {
        match env::var_os("TEST_SCREENSHOTS") {
            Some(_) => self.save_screenshot(name).await,
            None => Ok(()),
        }
    }

    /// Writes a picture into `target/shots/`.
    pub async fn save_screenshot(&self, name: &str) -> WebDriverResult<()> {
        self.driver.screenshot(&shots()?.join(format!("{name}.png"))).await
    }

    /// The violations that axe-core finds: the rule and the elements, a line each. An element that lies half under a
    /// sheet, a panel or the dock is not for pressing there, and has no size that is too small.
    pub async fn accessibility_violations(&self) -> WebDriverResult<Vec<String>> {
        let file = site::root().join("tests/browser/node_modules/axe-core/axe.min.js");
        let axe = fs::read_to_string(&file).unwrap_or_else(|error| {
            panic!("{}: {error}; `cargo xtask test --only browser` installs it", file.display())
        });
        if !self.evaluate("return Boolean(window.axe)").await?.convert()? {
            self.driver.execute(axe, Vec::<Value>::new()).await?;
        }
        let run = "const done = arguments[arguments.length - 1];
            const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
            const isCovered = node => {
                const it = document.querySelector(node.target[0]);
                const { left, top, right, bottom } = it.getBoundingClientRect();
                const corners = [[left + 1, top + 1], [right - 1, top + 1], [left + 1, bottom - 1], [right - 1, bottom - 1]];
                return corners.some(([x, y]) => {
                    const over = document.elementFromPoint(x, y)?.closest('.sheet, .panel, .dock');
                    return over && !over.contains(it);
                });
            };
            // To describe every element that passes takes long, and nobody reads it.
            const options = { runOnly: tags, resultTypes: ['violations'] };
            axe.run(options).then(found => done(found.violations.map(violation => [violation.id, violation.nodes
                .filter(node => violation.id !== 'target-size' || !isCovered(node))])
                .filter(([, nodes]) => nodes.length)
                .map(([id, nodes]) => id + ': ' + nodes.map(node => node.html).join(' | '))),
                error => done(['axe failed: ' + error]));";
        self.driver.execute_async(run, Vec::<Value>::new()).await?.convert()
    }
}

/// The error for what this browser has not: the test that wants it is skipped.
fn lacks(what: &str) -> WebDriverError {
    WebDriverError::UnsupportedOperation(WebDriverErrorInfo::new(what.to_owned()))
}

/// Creates `target/shots/`, wherever Cargo's target folder is.
pub fn shots() -> std::io::Result<PathBuf> {
    let target = env::var_os("CARGO_TARGET_DIR").map(PathBuf::from);
    let folder = target.unwrap_or_else(|| site::root().join("target")).join("shots");
    fs::create_dir_all(&folder)?;
    Ok(folder)
}
