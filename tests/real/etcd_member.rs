//! One real member of etcd, on free loopback ports and with a folder of its own, and its JSON gateway.

use serde_json::Value;
use std::io::{BufRead, BufReader};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use std::{fs, thread};
use ureq::Agent;

pub struct Member {
    process: Child,
    folder: PathBuf,
    address: String,
    agent: Agent,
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
    pub fn start() -> Member {
        let free = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
        let ports = free.map(|listener| listener.local_addr().unwrap().port());
        let [address, peer] = ports.map(|port| format!("http://127.0.0.1:{port}"));
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!(
            "etcd-{}-{}",
            std::process::id(),
            ports[0]
        ));
        let process = Command::new("etcd")
            .arg("--data-dir")
            .arg(&folder)
            .args(["--listen-client-urls", &address, "--advertise-client-urls", &address])
            .args(["--listen-peer-urls", &peer, "--initial-advertise-peer-urls", &peer])
            .args(["--initial-cluster", &format!("default={peer}")])
            .args(["--heartbeat-interval", "10", "--election-timeout", "100"])
            // Before 3.5 it starts on Arm only with this.
            .envs(cfg!(target_arch = "aarch64").then_some(("ETCD_UNSUPPORTED_ARCH", "arm64")))
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .expect("etcd starts");
        let config = Agent::config_builder()
            .http_status_as_error(false)
            .proxy(None)
            .timeout_global(Some(Duration::from_secs(300)));
        let member = Member { process, folder, address, agent: config.build().into() };
        for _ in 0..3_000 {
            let health = member.agent.get(format!("{}/health", member.address)).call();
            if health.is_ok_and(|answer| answer.status().is_success()) {
                return member;
            }
            thread::sleep(Duration::from_millis(20));
        }
        panic!("etcd does not answer at {}", member.address);
    }

    /// The answers to a call, as they come.
    pub fn call(&self, path: &str, body: &Value) -> impl Iterator<Item = Value> + use<> {
        let answer = self.agent.post(format!("{}/v3/{path}", self.address)).send(body.to_string());
        let lines = BufReader::new(answer.expect("etcd answers").into_body().into_reader()).lines();
        lines.map(|line| {
            let answer: Value = serde_json::from_str(&line.expect("a line")).expect("JSON");
            answer.get("result").cloned().unwrap_or(answer)
        })
    }
}

impl Drop for Member {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
        let _ = fs::remove_dir_all(&self.folder);
    }
}
