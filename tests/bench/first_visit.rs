//! The time of a first visit on two connections, beside that of RaftScope if `RAFTSCOPE_URL` is the address of a copy.
//!
//! Every load starts a new browser, so all caches are cold. The pages take turns, so that a slow minute affects them alike.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::Duration;
use std::{env, fs};

use serde_json::{Value, json};

use crate::harness::Browser;
use crate::site::{self, files};

const LOADS: usize = 5;

/// Each connection in megabits per second, and its round-trip time in milliseconds.
const CONNECTIONS: [(f64, u32); 2] = [(20.0, 30), (1.6, 150)];

/// A new browser is busy with itself for about this long.
const START_UP: Duration = Duration::from_millis(700);

/// A named condition in JavaScript. Its time is the end of the first frame in which it holds.
type Milestone = (&'static str, &'static str);

const PICTURE: Milestone = ("RaftScope, first picture", "has('#servers .server')");
const CONTROLS: Milestone = ("RaftScope, controls", "has('#timeSlider') && has('#speedSlider')");

/// Our pages with their milestones, each beside that of RaftScope. Only the running program sets a fingerprint.
const OURS: [(&str, &[(Milestone, Milestone)]); 3] = [
    (
        "#/lab/raft",
        &[
            (("Raft lab, first picture", IS_PICTURED), PICTURE),
            (("Raft lab, usable", IS_RUNNING), CONTROLS),
        ],
    ),
    (
        "#/learn/raft-overview",
        &[
            (("live lesson, first picture", IS_PICTURED), PICTURE),
            (("live lesson, usable", IS_RUNNING), CONTROLS),
        ],
    ),
    (
        "learn/raft-overview/",
        &[(("static lesson, readable with its picture", IS_READABLE), PICTURE)],
    ),
];
const IS_PICTURED: &str = "has(':is(.early, main[data-fingerprint]) .stage .node')";
const IS_RUNNING: &str =
    "has('main[data-fingerprint]:not([aria-busy]) .stage .node') && !has('#boot-status')";
const IS_READABLE: &str = "document.readyState !== 'loading'
    && (has('figure')?.querySelector('svg') || has('figure')?.querySelector('img')?.naturalWidth)";

/// Serves the page with brotli. A file is compressed on its first request.
fn served_with_brotli() -> String {
    let (folder, compressed) = (site::built_page(), Mutex::new(BTreeMap::new()));
    site::served_by("/", move |request, path| {
        let Some(file) = files::locate(&folder, path) else {
            return files::respond(request, &folder, path, "");
        };
        let compress = || fs::read(&file).and_then(|it| size::brotli(path, &it)).expect("a file");
        let body = compressed.lock().unwrap().entry(file.clone()).or_insert_with(compress).clone();
        let (mime, encoding) = (files::mime(&file), "Content-Encoding: br\r\n");
        files::answer(request, "200 OK", mime, encoding, body.len() as u64, &mut &body[..])
    })
}

/// A script that resolves `reached` to three numbers for each milestone: its time, and the end and the kilobytes of the
/// downloads that had finished by then.
fn stopwatch(milestones: &[Milestone]) -> String {
    let conditions: Vec<String> = milestones.iter().map(|(_, it)| format!("() => {it}")).collect();
    format!(
        "const has = selector => document.querySelector(selector);
        window.reached = Promise.all([{}].map(holds => new Promise(done => {{
            const look = () => requestAnimationFrame(() => {{
                if (!holds()) return look();
                const files = ['navigation', 'resource'].flatMap(it => performance.getEntriesByType(it));
                const end = Math.max(...files.map(it => it.responseEnd));
                const kb = files.reduce((sum, it) => sum + it.encodedBodySize / 1024, 0);
                const {{ port1, port2 }} = new MessageChannel();
                port1.onmessage = () => done([performance.now(), end, kb]);
                port2.postMessage(0);
            }});
            look();
        }})));",
        conditions.join(", ")
    )
}

/// Loads an address in a new browser, and returns the numbers of each milestone.
fn load(
    address: &str,
    milestones: &[Milestone],
    (rate, latency): (f64, u32),
) -> Option<Vec<[f64; 3]>> {
    let mut numbers = Vec::new();
    Browser::open_at(String::new, &[])?.run(async |page| {
        let bytes = rate * 1e6 / 8.0;
        let network = json!({
            "offline": false, "latency": latency, "downloadThroughput": bytes, "uploadThroughput": bytes
        });
        let script = json!({ "source": format!("{{{}}}", stopwatch(milestones)) });
        page.goto("about:blank").await?;
        page.devtools("Page.addScriptToEvaluateOnNewDocument", script).await?;
        page.devtools("Network.enable", json!({})).await?;
        page.devtools("Network.emulateNetworkConditions", network).await?;
        tokio::time::sleep(START_UP).await;
        page.goto(address).await?;
        let wait = "reached.then(arguments[0])";
        numbers = page.execute_async(wait, Vec::<Value>::new()).await?.convert()?;
        Ok(())
    });
    Some(numbers)
}

/// For the name of each milestone, the numbers of all its loads from the fastest to the slowest.
fn measure(
    pages: &[(String, Vec<Milestone>)],
    connection: (f64, u32),
) -> Option<BTreeMap<&'static str, Vec<[f64; 3]>>> {
    let mut loads: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (address, milestones) in pages.iter().cycle().take(LOADS * pages.len()) {
        for ((name, _), numbers) in milestones.iter().zip(load(address, milestones, connection)?) {
            loads.entry(*name).or_default().push(numbers);
        }
    }
    loads.values_mut().for_each(|all| all.sort_by(|a, b| a[0].total_cmp(&b[0])));
    Some(loads)
}

#[test]
fn first_visits() {
    let base = served_with_brotli();
    let mut pages = Vec::new();
    match env::var("RAFTSCOPE_URL") {
        Ok(address) => pages.push((address, vec![PICTURE, CONTROLS])),
        Err(_) => println!("RAFTSCOPE_URL is not set, so the comparison with RaftScope is skipped"),
    }
    pages.extend(OURS.map(|(address, pairs)| {
        (format!("{base}{address}"), pairs.iter().map(|it| it.0).collect())
    }));
    // These loads are not counted, because the servers compress each file on its first request.
    for (address, milestones) in &pages {
        load(address, milestones, CONNECTIONS[0]);
    }
    for (rate, latency) in CONNECTIONS {
        let Some(loads) = measure(&pages, (rate, latency)) else { return };
        println!("\nfirst visit at {rate} Mbit/s and {latency} ms, medians of {LOADS} loads");
        let theirs = [PICTURE, CONTROLS].map(|(name, _)| (name, ""));
        let ours = OURS.iter().flat_map(|(_, pairs)| *pairs).map(|(own, other)| (own.0, other.0));
        for (name, other) in theirs.into_iter().chain(ours) {
            let Some(all) = loads.get(name) else { continue };
            let ([time, end, kb], least, most) = (all[LOADS / 2], all[0][0], all[LOADS - 1][0]);
            let ratio = loads.get(other).map(|it| time / it[LOADS / 2][0]);
            let ratio = ratio.map(|it| format!("; {it:.2} times {other}")).unwrap_or_default();
            println!(
                "  {name:<42}{time:>5.0} ms ({least:.0} to {most:.0}); {kb:.0} KB by {end:.0} ms{ratio}"
            );
        }
    }
}
