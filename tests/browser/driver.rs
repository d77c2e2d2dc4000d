//! The browsers that tests run in, and what drives each: a process that ends with its browser.

use std::env;
use std::ffi::OsString;
use std::fs;
use std::io::{BufRead, BufReader, ErrorKind};
use std::net::TcpStream;
use std::ops::Range;
use std::path::Path;
use std::process::{self, Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::thread;
use std::time::Duration;

use serde_json::{Value, json};

use crate::harness::skip;

/// The ports for drivers. They lie below the range from which systems assign ports, because a port in that range can go to any
/// outgoing connection between our check and the driver's start.
const PORTS: Range<u32> = 20_000..32_000;

/// The flags of Chromium: headless, and without calls to anywhere.
const FLAGS: [&str; 9] = [
    "--headless=new",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--force-device-scale-factor=1",
    // With a port, the driver would have to wait for a file that names it.
    "--remote-debugging-pipe",
];

/// The features of Chromium that cost time in every test, and that none needs.
const UNUSED: [&str; 8] = [
    // Parts of its own window are pages, which it loads even where it has no window.
    "InitialWebUI",
    "PreloadTopChromeWebUI",
    "WebUIOmniboxAimPopup",
    "WebUIOmniboxPopup",
    "WebUIReloadButton",
    // It would keep a process in reserve, and set up a new frame for every address.
    "SpareRendererForSitePerProcess",
    "RenderDocument",
    // It would keep every page alive that a test has left.
    "BackForwardCache",
];

/// The settings of GTK for a reader who wants less motion.
const LESS_MOTION: &str = "[Settings]\ngtk-enable-animations=0\n";

/// A browser. Firefox and WebKitGTK are started for a reader who wants less motion, and cannot be told otherwise later.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Engine {
    Chromium,
    Firefox,
    WebKit,
}

impl Engine {
    /// The browser that `TEST_BROWSER` names; Chromium if it names none.
    pub fn chosen() -> Engine {
        match env::var("TEST_BROWSER").as_deref() {
            Err(_) | Ok("chromium") => Engine::Chromium,
            Ok("firefox") => Engine::Firefox,
            Ok("webkit") => Engine::WebKit,
            Ok(other) => panic!("TEST_BROWSER is `{other}`, and not chromium, firefox or webkit"),
        }
    }

    /// The program that drives it. A variable of its name in capitals may say where it is.
    fn driver(self) -> &'static str {
        match self {
            Engine::Chromium => "chromedriver",
            Engine::Firefox => "geckodriver",
            Engine::WebKit => "WebKitWebDriver",
        }
    }

    /// The way in which its driver is to start it. The flags are for Chromium alone.
    pub fn capabilities(self, profile: &Path, flags: &[&str]) -> Value {
        let profile = format!("--user-data-dir={}", profile.display());
        let unused = format!("--disable-features={}", UNUSED.join(","));
        let mut arguments = [&FLAGS, flags, &[&profile, &unused]].concat();
        // Chromium does not start as root with its sandbox, and containers run tests as root.
        if Command::new("id").arg("-u").output().is_ok_and(|id| id.stdout == b"0\n") {
            arguments.push("--no-sandbox");
        }
        match self {
            Engine::Chromium => json!({
                "browserName": "chrome",
                "goog:chromeOptions": { "args": arguments },
                "goog:loggingPrefs": { "browser": "ALL" },
            }),
            Engine::Firefox => json!({
                "browserName": "firefox",
                "moz:firefoxOptions": {
                    "args": ["-headless"],
                    // Without this variable, Firefox ignores `services.settings.server`.
                    "env": { "MOZ_REMOTE_SETTINGS_DEVTOOLS": "1" },
                    "prefs": {
                        "ui.prefersReducedMotion": 1,
                        // Its driver would let a page read the disk, which it may not do at people's.
                        "security.fileuri.strict_origin_policy": true,
                        // The driver turns off updates and telemetry, and these stop the remaining
                        // background requests.
                        "services.settings.server": "data:,#remote-settings-dummy/v1",
                        "media.gmp-manager.updateEnabled": false,
                        "network.captive-portal-service.enabled": false,
                        "network.connectivity-service.enabled": false,
                        "network.dns.disabled": true,
                        "network.proxy.type": 0,
                        "network.trr.mode": 5,
                    },
                },
            }),
            Engine::WebKit => json!({
                "browserName": "MiniBrowser",
                "webkitgtk:browserOptions": { "args": ["--automation"] },
            }),
        }
    }
}

/// A process that ends with the test.
struct Process(Child);

impl Process {
    /// Starts a program; `None`, and a line that says so, where it is not installed.
    fn start(command: &mut Command) -> Option<Process> {
        match command.stderr(Stdio::null()).spawn() {
            Ok(process) => Some(Process(process)),
            Err(error) if error.kind() == ErrorKind::NotFound => {
                let program = command.get_program().display();
                let ci = env::var("CI").is_ok_and(|ci| ci == "true");
                assert!(!ci, "{program} is not on the path: `cargo xtask test` installs it");
                skip(&format!("no {program} on the path; `cargo xtask test` installs it"));
                None
            }
            Err(error) => panic!("could not start {}: {error}", command.get_program().display()),
        }
    }

    /// Waits until it listens; false if it ends before.
    fn listens(&mut self, port: u16) -> bool {
        while self.0.try_wait().expect("the state of our own process").is_none() {
            if TcpStream::connect(("127.0.0.1", port)).is_ok() {
                return true;
            }
            thread::sleep(Duration::from_millis(10));
        }
        false
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// A running driver.
pub struct Driver {
    // The driver ends before the display that its browser was on.
    _process: Process,
    _display: Option<Display>,
    pub address: String,
}

impl Driver {
    /// Starts the driver of a browser on a free port; `None` where a program that it needs is not installed.
    pub fn start(engine: Engine, profile: &Path) -> Option<Driver> {
        let name = engine.driver();
        let program = env::var_os(name.to_uppercase()).unwrap_or_else(|| OsString::from(name));
        let display = match engine {
            Engine::WebKit => Some(Display::start(profile)?),
            Engine::Chromium | Engine::Firefox => None,
        };
        let port = free_port();
        let mut command = Command::new(&program);
        command.arg(format!("--port={port}")).stdout(Stdio::null());
        command.envs(display.iter().flat_map(|display| display.variables.clone()));
        let mut process = Process::start(&mut command)?;
        assert!(process.listens(port), "{name} ended before it listened on port {port}");
        Some(Driver {
            _process: process,
            _display: display,
            address: format!("http://127.0.0.1:{port}"),
        })
    }
}

/// A port that is free for IPv4 and IPv6, since chromedriver wants both. No two calls get the same one, and each test process
/// starts at another place in the range.
fn free_port() -> u16 {
    static TRIED: AtomicU32 = AtomicU32::new(0);
    let next = |_| {
        let offset =
            process::id().wrapping_mul(499).wrapping_add(TRIED.fetch_add(1, Ordering::Relaxed));
        (PORTS.start + offset % (PORTS.end - PORTS.start)) as u16
    };
    // Binding the port would not do: a process that another thread is starting can briefly inherit the listener.
    let is_taken = |host: &str, port: u16| TcpStream::connect((host, port)).is_ok();
    let free =
        PORTS.map(next).find(|port| !is_taken("127.0.0.1", *port) && !is_taken("::1", *port));
    free.expect("a free port for the driver")
}

/// A screen that nobody sees, for a browser that has no headless mode.
struct Display {
    _process: Process,
    /// The variables by which a browser finds it, and the settings of its reader.
    variables: [(&'static str, String); 2],
}

impl Display {
    fn start(profile: &Path) -> Option<Display> {
        let mut command = Command::new("Xvfb");
        // Without a window manager the window under the pointer has the keyboard, and the pointer begins in the middle.
        command.args(["-displayfd", "1", "-screen", "0", "1600x1200x24", "-nolisten", "tcp"]);
        let mut process = Process::start(command.stdout(Stdio::piped()))?;
        // It says which number it took.
        let mut number = String::new();
        let stdout = process.0.stdout.take().expect("the output was asked for");
        BufReader::new(stdout).read_line(&mut number).expect("the number of a display");
        let settings = profile.join("gtk-3.0");
        fs::create_dir_all(&settings)
            .and_then(|()| fs::write(settings.join("settings.ini"), LESS_MOTION))
            .expect("the settings of GTK are written");
        let variables = [
            ("DISPLAY", format!(":{}", number.trim())),
            ("XDG_CONFIG_HOME", profile.display().to_string()),
        ];
        Some(Display { _process: process, variables })
    }
}
