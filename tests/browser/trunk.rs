//! `trunk build` and `trunk serve` give the whole app, with its editors, workers and Write a node.

use std::io::{BufRead, BufReader};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::{env, fs, iter, thread};

use thirtyfour::prelude::*;
use xtask::compile;

use crate::harness::Browser;
use crate::page::Page;
use crate::site;

/// Counts the reports from workers, because a job also succeeds on the main thread.
const COUNT_REPORTS: &str = "window.reports = 0;
    window.Worker = class extends Worker {
        constructor(...given) {
            super(...given);
            this.addEventListener('message', ({ data }) => data && reports++);
        }
    }";

/// A folder that holds the program `wasm-bindgen`, which Trunk would otherwise download.
fn folder_with_wasm_bindgen() -> PathBuf {
    let mut cargo = site::cargo_in(site::root());
    cargo.args(["build", "--workspace", "--profile", "test", "--example", "bindgen"]);
    let built = compile::artifacts("wasm-bindgen", cargo, &[]).unwrap();

    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("trunk-tools");
    let program = folder.join("wasm-bindgen").with_extension(env::consts::EXE_EXTENSION);
    fs::create_dir_all(&folder).unwrap();
    fs::copy(built.executable("bindgen").unwrap(), program).unwrap();
    folder
}

/// A Trunk command that writes to `out`.
fn trunk(command: &str, out: &Path) -> Command {
    let tools = folder_with_wasm_bindgen();
    let path = env::var_os("PATH").unwrap_or_default();

    let mut trunk = Command::new(env::var_os("TRUNK").unwrap_or("trunk".into()));
    trunk.args([command, "--offline=true", "--skip-version-check", "--dist"]).arg(out);
    trunk.env("PATH", env::join_paths(iter::once(tools).chain(env::split_paths(&path))).unwrap());
    trunk.current_dir(site::root()).env_remove("RUSTC_WORKSPACE_WRAPPER");
    trunk
}

/// A running `trunk serve`, which is stopped when this is dropped.
struct Server {
    process: Child,
    address: String,
}

impl Server {
    fn start(out: &Path) -> Server {
        let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
        let mut command = trunk("serve", out);
        command.args(["--address", "127.0.0.1", "--port", &port.to_string()]);
        let process = command.stdout(Stdio::piped()).spawn().expect("Trunk starts");
        let mut server = Server { process, address: format!("http://127.0.0.1:{port}/") };

        let output = BufReader::new(server.process.stdout.take().unwrap());
        let mut lines = output.lines().map_while(Result::ok).inspect(|line| println!("{line}"));
        assert!(lines.any(|line| line.contains(&server.address)), "Trunk ended");
        thread::spawn(move || lines.for_each(drop));
        server
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

async fn the_whole_app_works(page: &Page) -> WebDriverResult<()> {
    page.open("#/compare/one-command").await?;
    page.press_button("Edit script").await?;
    page.until("the editor", "document.querySelector('#text')?.shadowRoot").await?;
    page.keys("crsh A\nheal\n").await?;
    let error = "document.querySelector('#text').shadowRoot.querySelector('.word-error')";
    page.until("the marked error", &format!("{error}?.textContent === 'crsh'")).await?;

    page.open("#/write/fix-raft/3").await?;
    page.until("the editor", "document.querySelector('#code')?.shadowRoot").await?;
    page.evaluate(COUNT_REPORTS).await?;
    page.press_button("Test").await?;
    page.sees(".verdicts[data-state=failed]", "Replay").await?;
    assert!(page.is_true("reports > 0").await?, "the tests did not run in a worker");
    page.screenshot("trunk-write").await?;

    page.open("#/learn/quorums").await?;
    page.sees(".crumb", "Quorums and majorities").await?;
    page.goto(format!("{}learn/quorums/", page.base())).await?;
    page.sees("h1", "Quorums and majorities").await?;
    page.assert_no_console_errors().await
}

/// This is one test, because both commands write to the same places in `target/`.
#[test]
#[ignore = "it needs Trunk: cargo xtask test --only trunk"]
fn trunk_builds_and_serves_the_whole_app() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let built = folder.join("trunk-build");
    assert!(trunk("build", &built).status().expect("Trunk starts").success());
    let server = Server::start(&folder.join("trunk-serve"));

    for address in [site::served(built, "/a/b/"), server.address.clone()] {
        let Some(browser) = Browser::open_at(|| address, &[]) else { return };
        browser.run(the_whole_app_works);
    }
}
