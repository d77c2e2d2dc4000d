//! One real member of etcd, on free loopback ports and with a folder of its own, and its JSON gateway.

use crate::ports::free_port;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use std::{fs, thread};
use ureq::Agent;

pub struct Member {
    name: &'static str,
    process: Option<Child>,
    folder: PathBuf,
    pub client_url: String,
    pub peer_url: String,
    agent: Agent,
}

/// Polls until a condition holds, and returns false if it never does. The limit only keeps a broken run from hanging.
pub fn eventually(mut holds: impl FnMut() -> bool) -> bool {
    for _ in 0..1_500 {
        if holds() {
            return true;
        }
        thread::sleep(Duration::from_millis(40));
    }
    false
}

pub fn wait_until(what: &str, holds: impl FnMut() -> bool) {
    assert!(eventually(holds), "gave up waiting until {what}");
}

/// The command `etcdctl`, with the current API.
pub fn etcdctl() -> Command {
    let mut command = Command::new("etcdctl");
    command.env("ETCDCTL_API", "3");
    command
}

/// The version of the program on the path.
pub fn version() -> String {
    let output = Command::new("etcd").arg("--version").output().expect("etcd is on the path");
    String::from_utf8_lossy(&output.stdout)
        .split_whitespace()
        .nth(2)
        .expect("a version")
        .to_string()
}

impl Member {
    /// A member that has its ports and does not run yet.
    pub fn new(name: &'static str) -> Member {
        let ports = [(); 2].map(|()| free_port());
        let [client_url, peer_url] = ports.map(|port| format!("http://127.0.0.1:{port}"));
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!(
            "etcd-{}-{}",
            std::process::id(),
            ports[0]
        ));
        fs::create_dir_all(&folder).unwrap();
        let config = Agent::config_builder()
            .http_status_as_error(false)
            .proxy(None)
            .max_idle_connections(0)
            .timeout_global(Some(Duration::from_secs(300)));
        Member { name, process: None, folder, client_url, peer_url, agent: config.build().into() }
    }

    /// A cluster of one member, ready for requests.
    pub fn alone() -> Member {
        let mut member = Member::new("A");
        let cluster = member.as_peer();
        member.start(&[
            "--initial-cluster",
            &cluster,
            "--heartbeat-interval",
            "10",
            "--election-timeout",
            "100",
        ]);
        wait_until("etcd is healthy", || {
            let health = member.agent.get(format!("{}/health", member.client_url)).call();
            health.is_ok_and(|answer| answer.status().is_success())
        });
        member
    }

    /// Its entry in `--initial-cluster`.
    pub fn as_peer(&self) -> String {
        format!("{}={}", self.name, self.peer_url)
    }

    pub fn start(&mut self, flags: &[&str]) {
        let (client, peer) = (&self.client_url, &self.peer_url);
        let process = Command::new("etcd")
            .args(["--name", self.name, "--data-dir"])
            .arg(self.data())
            .args(["--listen-client-urls", client, "--advertise-client-urls", client])
            .args(["--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer])
            .args(flags)
            // Before 3.5 it starts on Arm only with this.
            .envs(cfg!(target_arch = "aarch64").then_some(("ETCD_UNSUPPORTED_ARCH", "arm64")))
            .stdout(Stdio::null())
            .stderr(fs::File::create(self.folder.join("log")).unwrap())
            .spawn();
        self.process = Some(process.expect("etcd starts"));
    }

    /// Kills the process, and keeps its disk.
    pub fn stop(&mut self) {
        if let Some(mut process) = self.process.take() {
            let _ = process.kill();
            let _ = process.wait();
        }
    }

    /// Kills the process, and erases its disk.
    pub fn wipe(&mut self) {
        self.stop();
        let _ = fs::remove_dir_all(self.data());
    }

    /// Its data directory.
    pub fn data(&self) -> PathBuf {
        self.folder.join("data")
    }

    /// A file that outlasts a wipe.
    pub fn file(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    /// What it has logged since its last start.
    pub fn log(&self) -> String {
        String::from_utf8_lossy_owned(fs::read(self.file("log")).unwrap_or_default())
    }

    /// True if it runs and serves clients. Before that, a call would hang.
    pub fn is_ready(&mut self) -> bool {
        self.is_running() && self.log().contains("ready to serve client requests")
    }

    pub fn is_running(&mut self) -> bool {
        self.process.as_mut().is_some_and(|it| it.try_wait().unwrap().is_none())
    }

    /// Its status, once it serves clients.
    pub fn status(&self) -> Option<Value> {
        self.try_call("maintenance/status", &json!({})).filter(|it| it["header"].is_object())
    }

    /// The answer to a call, or `None` if the connection fails.
    pub fn try_call(&self, path: &str, body: &Value) -> Option<Value> {
        let answer =
            self.agent.post(format!("{}/v3/{path}", self.client_url)).send(body.to_string());
        serde_json::from_str(&answer.ok()?.into_body().read_to_string().ok()?).ok()
    }

    /// The answers to a call, as they come.
    pub fn call(&self, path: &str, body: &Value) -> impl Iterator<Item = Value> + use<> {
        let answer =
            self.agent.post(format!("{}/v3/{path}", self.client_url)).send(body.to_string());
        let lines = BufReader::new(answer.expect("etcd answers").into_body().into_reader()).lines();
        lines.map(|line| {
            let answer: Value = serde_json::from_str(&line.expect("a line")).expect("JSON");
            answer.get("result").cloned().unwrap_or(answer)
        })
    }
}

impl Drop for Member {
    fn drop(&mut self) {
        self.stop();
        let _ = fs::remove_dir_all(&self.folder);
    }
}
