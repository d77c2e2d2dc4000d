//! The page of experiments.

use quorarium_core::tools::experiment::Experiment;
use quorarium_core::tools::experiment::measurement::Measurement;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;
use crate::site;

const FOURTH: &str = "title ZAB pays twice too.\ncluster zab 3\nset latency 2ms\nvary disk 0ms..10ms by 1ms\nmeasure latency\ncurve 2*disk + rtt";

/// Counts the reports of workers, and the workers that were ended.
const WATCH_WORKERS: &str = "window.heard = window.ended = 0;
    Worker = class extends Worker {
        constructor(...given) { super(...given); this.addEventListener('message', ({ data }) => data && heard++) }
        terminate() { super.terminate(); ended++ }
    }";

/// The text that the button CSV would save.
const SAVED: &str = "return new Promise(done => {
    URL.createObjectURL = blob => (done(blob.text()), '');
    HTMLAnchorElement.prototype.click = () => {};
    document.querySelector('.foot .btn:last-child').click() })";

/// Waits for all runs. On a slow machine, the page asks before it starts them.
async fn measured(page: &Page) -> WebDriverResult<()> {
    let is_idle = "document.querySelector('.figure') && !document.querySelector('.running')";
    loop {
        page.until("all runs", is_idle).await?;
        page.settle().await?;
        if page.count(".figure .status button").await? == 0 {
            return Ok(());
        }
        page.press_labeled(".figure .status button", "Run all").await?;
        page.settle().await?;
    }
}

#[test]
fn an_added_experiment_gets_a_plot_and_every_plot_is_interactive() {
    let Some(browser) = Browser::open_at(|| site::with_experiment("4-zab.scenario", FOURTH), &[])
    else {
        return;
    };
    browser.run(async |page| {
        page.open("#/speed").await?;
        measured(page).await?;
        page.sees("figure:nth-of-type(4)", "ZAB pays twice too.").await?;
        assert_eq!(page.count("figure:nth-of-type(4) .run").await?, 11);
        for (width, height) in [(390, 844), (820, 1180), (1440, 900)] {
            page.viewport(width, height).await?;
            page.settle().await?;
            page.screenshot(&format!("speed-{width}")).await?;
            assert!(page.is_true("document.documentElement.scrollWidth <= innerWidth").await?);
            assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        }

        page.sees("h1", "Where the 3 ms go").await?;
        for (grip, by, total) in [(".write .grip", 56, "7 ms"), (".figure .grip", 400, "21 ms")] {
            let (x, y) = page.middle(grip).await?;
            page.pointer()
                .move_to(x, y)
                .click_and_hold()
                .move_by_offset(by, 0)
                .release()
                .perform()
                .await?;
            for place in ["h1", ".total", ".reading"] {
                page.sees(place, total).await?;
            }
        }

        page.give_focus("figure:nth-of-type(2) .plot").await?;
        page.keys(Key::Down + "").await?;
        page.keys(Key::Left + "").await?;
        page.sees("figure:nth-of-type(2) .read", "One at a time, batch 40: 20,000 writes/s")
            .await?;
        page.keys(Key::Tab + Key::Enter).await?;
        assert_eq!(page.count("tbody tr").await?, 20);
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        page.find(By::Css("option[value='4']")).await?.click().await?;
        page.sees("figure:nth-of-type(3) .outcome", "138 ms").await?;
        page.find(By::Css("tbody tr:nth-child(14) button")).await?.click().await?;
        page.sees(".lab", "32,000 writes/s at 8 ms latency.").await?;

        page.open("#/speed").await?;
        measured(page).await?;
        page.press_button("The lessons on performance").await?;
        page.sees("title", "Commit latency").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_worker_gives_the_native_numbers_and_an_outlier_opens() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/speed/slow-follower").await?;
        measured(page).await?;
        page.evaluate(WATCH_WORKERS).await?;
        let mut outlier = 0;
        for name in ["2-batch", "3-regions", "more/03-pipeline", "more/09-loss"] {
            let text = std::fs::read_to_string(
                site::root().join(format!("content/experiments/{name}.scenario")),
            )?;
            page.evaluate("heard = 0").await?;
            page.run_text(&text).await?;
            let experiment = Experiment::open(&text).expect(name);
            let native = Measurement::whole(&experiment).expect(name);
            measured(page).await?;
            assert!(page.is_true("heard > 0").await?, "no worker ran it");
            assert_eq!(page.evaluate(SAVED).await?.convert::<String>()?, native.csv());
            let (slowest, _) = native.results().points[1].dots.pop().expect("a run");
            outlier = experiment.run(slowest).expect("a run").session.fingerprint();
        }
        // The address has the text.
        page.refresh().await?;
        measured(page).await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        page.give_focus(".plot").await?;
        page.keys(Key::Home + "").await?;
        page.keys(Key::Down + "").await?;
        page.keys(Key::End + "").await?;
        page.keys(Key::Enter + "").await?;
        page.sees(".lab", "loss 10%, seed").await?;
        page.act("seek 1000000").await?;
        assert_eq!(page.fingerprint().await?, format!("{outlier:016x}"));
        Ok(())
    });
    browser.run(async |page| {
        page.open("#/speed/slow-follower").await?;
        page.press(".source input").await?;
        page.keys(Key::Home + "1" + Key::Enter).await?;
        page.sees("h1", "Changed from \"One slow follower adds no latency\"").await?;
        page.press_button("Restore the original").await?;
        page.sees("h1", "One slow follower adds no latency.").await?;
        let wrong = FOURTH.replace("rtt", "rt");
        page.run_text(&wrong).await?;
        assert!(page.in_editor(".problem").await?[0].starts_with("Unknown name"));
        assert_eq!(page.editor_text().await?, wrong);
        assert_eq!(page.in_editor(".cm-lineNumbers .wrong-line").await?, ["6"]);
        assert!(page.count(".plot").await? > 0, "the previous plot stays");
        // Thousands of millions of events, which no machine does in a minute.
        page.run_text("cluster raft 5\nset clients 4\nvary seed 1..1000000\nmeasure throughput")
            .await?;
        page.sees(".status", "These 1,000,000 runs will take about").await?;
        page.evaluate(WATCH_WORKERS).await?;
        page.find(By::Css(".status .btn")).await?.click().await?;
        page.until("progress", "document.querySelector('progress')?.value > 0").await?;
        page.find(By::Css(".status .btn")).await?.click().await?;
        page.sees(".status", "Stopped after").await?;
        assert!(page.is_true("ended === 1").await? && page.count(".plot .median").await? > 0);
        page.assert_no_console_errors().await
    });
}
