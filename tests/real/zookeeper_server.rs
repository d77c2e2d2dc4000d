//! Real ZooKeeper servers, each on free loopback ports and with a folder of its own, and kazoo as their client.

use crate::ports::free_port;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use std::{fs, thread};

/// Where Debian has the server, and the Python that sees Debian's packages.
const CLASSES: &str = "/usr/share/java/zookeeper.jar";
const PYTHON: &str = "/usr/bin/python3";

pub struct Server {
    process: Child,
    folder: PathBuf,
    address: String,
    pub version: String,
}

impl Server {
    /// A standalone server, ready for requests.
    pub fn start() -> Server {
        let mut server = Server::spawn("ZooKeeperServerMain", 0, "");
        server.await_start();
        server
    }

    /// Three servers that have elected a leader, with the leader first.
    pub fn ensemble() -> [Server; 3] {
        let peer = |id| format!("server.{id}=127.0.0.1:{}:{}\n", free_port(), free_port());
        // The leader must not give up on a follower that a test has suspended.
        let peers = format!("initLimit=100\nsyncLimit=100\n{}", [1, 2, 3].map(peer).concat());
        let mut servers = [1, 2, 3].map(|id| Server::spawn("quorum.QuorumPeerMain", id, &peers));
        servers.iter_mut().for_each(Server::await_start);
        servers.sort_by_cached_key(|it| !it.status().unwrap().contains("Mode: leader"));
        servers
    }

    fn spawn(class: &str, id: u32, more_config: &str) -> Server {
        let port = free_port();
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR"))
            .join(format!("zookeeper-{}-{port}", std::process::id()));
        fs::create_dir_all(folder.join("data")).unwrap();
        fs::write(folder.join("data/myid"), id.to_string()).unwrap();
        // The admin server would listen on all addresses.
        let config = format!(
            "clientPort={port}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\ndataDir=./data\ntickTime=2000\nforceSync=no\n{more_config}"
        );
        fs::write(folder.join("zoo.cfg"), config).unwrap();
        let process = Command::new("java")
            .args(["-cp", CLASSES, &format!("org.apache.zookeeper.server.{class}"), "./zoo.cfg"])
            .current_dir(&folder)
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .expect("Java starts");
        Server { process, folder, address: format!("127.0.0.1:{port}"), version: String::new() }
    }

    fn await_start(&mut self) {
        let ask = |_| {
            thread::sleep(Duration::from_millis(100));
            assert_eq!(self.process.try_wait().unwrap(), None, "ZooKeeper has ended");
            let status = self.status()?;
            Some(status.strip_prefix("Zookeeper version: ")?.split(['-', ',']).next()?.to_string())
        };
        self.version = (0..1_200).find_map(ask).expect("ZooKeeper answers");
    }

    /// The answer to the command `srvr`.
    fn status(&self) -> Option<String> {
        let (mut stream, mut answer) = (TcpStream::connect(&self.address).ok()?, String::new());
        stream.set_read_timeout(Some(Duration::from_secs(2))).ok()?;
        stream.write_all(b"srvr").and_then(|()| stream.read_to_string(&mut answer)).ok()?;
        Some(answer)
    }

    /// On the leader, the result of a sync and a read while a write waits for the suspended followers.
    pub fn read_after_sync(&self, followers: &[Server]) -> String {
        let output = Command::new(PYTHON)
            .args(["-c", include_str!("zookeeper_sync.py"), &self.address])
            .args(followers.iter().map(|it| it.process.id().to_string()))
            .stderr(Stdio::inherit())
            .output()
            .expect("Python starts");
        assert!(output.status.success(), "the client has failed");
        String::from_utf8_lossy(&output.stdout).trim().to_string()
    }

    /// What ZooKeeper's own command line prints on standard error for a command at its prompt.
    pub fn zkcli(&self, command: &str) -> String {
        let mut client = Command::new("java")
            .args(["-cp", CLASSES, "org.apache.zookeeper.ZooKeeperMain", "-server", &self.address])
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::piped())
            .spawn()
            .expect("Java starts");
        client.stdin.take().unwrap().write_all(format!("{command}\nquit\n").as_bytes()).unwrap();
        String::from_utf8_lossy_owned(client.wait_with_output().unwrap().stderr)
    }

    /// The answers to these commands on an empty tree, a line for each.
    pub fn answers(&self, commands: &[String]) -> Vec<String> {
        let mut client = Command::new(PYTHON)
            .args(["-c", include_str!("zookeeper_client.py"), &self.address])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("Python starts");
        client.stdin.take().unwrap().write_all(commands.join("\n").as_bytes()).unwrap();
        let output = client.wait_with_output().unwrap();
        assert!(output.status.success(), "the client has failed");
        String::from_utf8_lossy(&output.stdout).lines().map(str::to_string).collect()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
        let _ = fs::remove_dir_all(&self.folder);
    }
}
