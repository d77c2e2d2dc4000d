//! How time and memory grow when a job is made ten times as long.

use crate::memory;
use quorarium_core::lesson::{check, compile};
use quorarium_core::picture::charts::client_history;
use quorarium_core::picture::stills::mermaid;
use quorarium_core::session::reporting::runner::play;
use std::hint::black_box;
use std::time::Instant;

/// The number of writes in the shorter run.
const WRITES: usize = 2_000;

/// Each size is timed this many times, alternating with the other size, and the fastest run counts.
const ROUNDS: usize = 7;

/// A job that is ready to be timed.
type Job = Box<dyn Fn()>;

/// The seconds and the peak bytes of a job.
#[derive(Clone, Copy)]
struct Cost {
    seconds: f64,
    bytes: usize,
}

pub fn print() {
    println!(
        "\n{:<44} {:>19} {:>6} {:>17} {:>6}",
        "", "ms at 1x and 10x", "ratio", "MB at 1x and 10x", "ratio"
    );
    let mut per_write = Vec::new();
    for (clients, label) in [(8, "8 clients"), (1, "1 client")] {
        let seconds = ["raft", "multi-paxos", "zab"].map(|protocol| {
            let name = format!("{protocol}, {WRITES} writes, {label}");
            row(&name, WRITES, |writes| under_load(protocol, clients, writes)).seconds
        });
        per_write.push((label, seconds[1] / seconds[0], seconds[2] / seconds[0]));
    }
    let led = "set latency 1ms\nrun until leader != none\nsettle\n";
    let (etcd, zookeeper) = (
        format!("cluster raft 5\nset machine etcd\n{led}"),
        format!("cluster zab 5\nset machine zookeeper\n{led}request create /x 0\nsettle\n"),
    );
    let watched = "always not any.log contains 9 and A.state[k] = none and committed.length >= 0\n";
    let scripts: [(&str, &str, &str); 11] = [
        ("raft, watched writes", &format!("cluster raft 5\n{led}{watched}"), "request k$=$"),
        ("raft, writes to new keys", &format!("cluster raft 5\n{led}"), "request k$=$"),
        ("paxos, ballots", "cluster paxos 5\n", "propose P1 v$"),
        ("register, writes to one key", "cluster register 5\n", "request x=$ to A"),
        ("ABD, writes to one key", "cluster quorum-register 5\n", "request x=$ to A"),
        ("ABD, writes to new keys", "cluster quorum-register 5\n", "request k$=$ to A"),
        (
            "ABD, writes and reads",
            "cluster quorum-register 5\n",
            "request x=$ to A\nrequest get x as c2 to B",
        ),
        ("etcd, writes to one key", &etcd, "request put /x $"),
        ("etcd, writes to new keys", &etcd, "request put /k$ $"),
        ("zookeeper, writes to one znode", &zookeeper, "request set /x $"),
        ("zookeeper, new znodes", &zookeeper, "request create /k$ $"),
    ];
    for (name, setup, write) in scripts {
        let name = name.replacen(", ", &format!(", {WRITES} "), 1);
        row(&name, WRITES, |writes| {
            scenario(setup.to_string() + &repeat(&format!("{write}\nsettle\n"), writes))
        });
    }
    print_pbft();
    print_history();
    row("mermaid, 30 s of heartbeats", 30, |seconds| diagram(&format!("run {seconds}s")));
    row("mermaid, 500 writes", 500, |writes| {
        diagram(&format!("set clients 2\nrun until answered >= {writes} within 1000s"))
    });
    row("check, 2000 paragraphs", 2_000, |count| {
        lesson(&repeat("{leader} leads in line $.\n\n", count))
    });
    let part = "## Part $\n\n```scenario\nrequest x=$\nsettle\n```\n\n{leader} leads.\n\n";
    row("check, 100 parts", 100, |count| lesson(&repeat(part, count)));
    for (label, multi_paxos, zab) in per_write {
        println!(
            "time per write relative to Raft, {label}: Multi-Paxos {multi_paxos:.1}, ZAB {zab:.1}"
        );
    }
}

/// The rows for PBFT. A write takes 29 events, so these runs have fewer writes.
pub fn print_pbft() {
    let write = |key: &str| format!("request {key}=$\nsettle\n");
    // The backups relay a request to a primary that cannot hear them, and give up on it.
    let view_change =
        "isolate leader\nrequest y=$ as c2\ndrop all\nretry c2\nrun 400ms\nheal\nrun 500ms\n";
    let rounds = [
        ("writes to one key", write("x").repeat(10)),
        (
            "writes to new keys",
            Vec::from_iter((0..10).map(|it| write(&format!("k{it}_$")))).concat(),
        ),
        ("writes, a view change every 10", write("x").repeat(9) + view_change),
    ];
    for (name, round) in rounds {
        let views = |rounds: usize| if round.contains("isolate") { rounds + 1 } else { 1 };
        row(&format!("PBFT, 1000 {name}"), 100, |rounds| {
            let end =
                format!("expect all.executed = {} and all.view = {}\n", 10 * rounds, views(rounds));
            scenario(format!("cluster pbft 4\nset latency 1ms\n{}{end}", repeat(&round, rounds)))
        });
    }
}

/// The rows for the picture of the clients' history.
pub fn print_history() {
    for (name, keys, is_stale) in
        [("one key", 1, false), ("new keys", usize::MAX, false), ("a stale read", 1, true)]
    {
        row(&format!("history, {WRITES} writes, {name}"), WRITES, |writes| {
            history(writes, keys, is_stale)
        });
    }
}

/// Measures a job at a size and at ten times that size, prints both, and returns the larger cost.
fn row(name: &str, size: usize, prepare: impl Fn(usize) -> Job) -> Cost {
    let jobs = [prepare(size), prepare(10 * size)];
    let mut costs =
        jobs.each_ref().map(|job| Cost { seconds: f64::MAX, bytes: memory::peak_of(job) });
    for _ in 0..ROUNDS {
        for (job, cost) in jobs.iter().zip(&mut costs) {
            let start = Instant::now();
            job();
            cost.seconds = cost.seconds.min(start.elapsed().as_secs_f64());
        }
    }
    let [short, long] = costs.map(|cost| (cost.seconds * 1e3, cost.bytes as f64 / 1e6));
    println!(
        "{name:<44} {:>9.1} {:>9.1} {:>6.1} {:>8.1} {:>8.1} {:>6.1}",
        short.0,
        long.0,
        long.0 / short.0,
        short.1,
        long.1,
        long.1 / short.1
    );
    costs[1]
}

/// Copies of a text, each with its number in place of `$`.
fn repeat(text: &str, count: usize) -> String {
    let copy = |number: usize| text.replace('$', &number.to_string());
    (0..count).map(copy).collect()
}

fn scenario(text: String) -> Job {
    let text = text + "expect safe\n";
    Box::new(move || assert_eq!(play(&text, None, None).errors, []))
}

fn under_load(protocol: &str, clients: usize, writes: usize) -> Job {
    scenario(format!(
        "cluster {protocol} 5\nset latency 1ms\nset clients {clients}\nrun until answered >= {writes} within 1000s\n"
    ))
}

/// Orders and draws the history of three clients that overlap, each of which writes a new value and reads it back.
fn history(writes: usize, keys: usize, is_stale: bool) -> Job {
    let round = |round: usize| {
        let request = |command: String, client| format!("request {command} as c{client} to A\n");
        let key = |client: usize| (3 * round + client) % keys;
        let put = |client| request(format!("k{}={}", key(client), 3 * round + client), client);
        let get = |client| request(format!("get k{}", key(client)), client);
        [[1, 2, 3].map(put).concat(), [1, 2, 3].map(get).concat()].join("settle\n") + "settle\n"
    };
    let rounds: String = (0..writes / 3).map(round).collect();
    let stale = if is_stale {
        "isolate B\nrequest k0=new to A\nsettle\nrequest get k0 to B\nsettle\n"
    } else {
        ""
    };
    // The register copies all of its keys in every write, so Raft produces the history with many keys.
    let cluster = if keys == 1 { "register 2" } else { "raft 1\nrun until leader != none" };
    let played =
        play(&format!("cluster {cluster}\nset client-network on\n{rounds}{stale}"), None, None);
    assert_eq!(played.errors, []);
    let session = played.session.expect("the scenario is valid");
    Box::new(move || {
        let words = client_history::text(&session);
        assert!(
            words.starts_with(if is_stale { "Not linearizable" } else { "Linearizable" }),
            "{words}"
        );
    })
}

fn diagram(script: &str) -> Job {
    let played = play(&format!("cluster raft 5\n{script}\n"), None, None);
    assert_eq!(played.errors, []);
    let session = played.session.expect("the scenario is valid");
    Box::new(move || drop(black_box(mermaid::sequence(&session, 1))))
}

fn lesson(body: &str) -> Job {
    let text = format!(
        "+++\nformat = 1\nid = \"long\"\ntitle = \"A long lesson\"\nminutes = 1\n+++\nA lesson.\n\n\
         ## Start\n\n```scenario\ncluster raft 3\nrun until leader != none\nsettle\n```\n\n{body}"
    );
    Box::new(move || {
        let source = compile::read(&text).expect("the lesson compiles");
        black_box(check::check(&source).expect("the lesson passes its check"));
    })
}
