//! What lecturers and authors put beside the page: a story, a course, a course system, a deck of slides.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::OnceLock;

use serde_json::{Value, json};
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;
use crate::{frozen, site};

const STORY: &str = include_str!("story.scenario");

/// A page that speaks SPLICE, has the API of SCORM 1.2, and keeps all that it hears.
const HOST: &str = "<!doctype html><title>Host</title><link rel=icon href=data:,><iframe width=1200 height=700></iframe><script>
    const frame = document.querySelector('iframe'), heard = [], cmi = {};
    let state = null;
    addEventListener('message', ({ data, source }) => {
        heard.push(data);
        if (data.subject === 'SPLICE.getState') source.postMessage({ subject: 'SPLICE.getState.response', message_id: data.message_id, state }, '*');
    });
    const report = () => heard.findLast(it => it.subject === 'SPLICE.reportScoreAndState');
    const show = address => { heard.length = 0; frame.src = address.replace('#', '?' + Math.random() + '#') };
    const yes = () => 'true';
    const finished = [], finish = () => { finished.push({ ...cmi }); return 'true' };
    window.API = { LMSInitialize: yes, LMSCommit: yes, LMSFinish: finish, LMSGetValue: name => cmi[name] ?? '', LMSSetValue: (name, value) => cmi[name] = value };
</script>";

fn base() -> String {
    static BASE: OnceLock<String> = OnceLock::new();
    let put = |folder: &Path| {
        let lessons = folder.join("written");
        fs::create_dir_all(&lessons).unwrap();
        for (path, text) in [
            ("host.html", HOST),
            ("monday.scenario", STORY),
            ("written/course.toml", "title = \"Distributed Systems 101\""),
            ("written/1-other.md", include_str!("../data/lessons/other.md")),
            ("written/2-small.md", include_str!("../data/lessons/small.md")),
        ] {
            fs::write(folder.join(path), text).unwrap();
        }
        let old = include_bytes!("../data/frozen/why-agree-format4.lesson");
        fs::write(folder.join("old.lesson"), old).unwrap();
        site::quorarium(folder, &["compile", "written", "--out", "ours"]);
    };
    BASE.get_or_init(|| site::with_files("authors", put)).clone()
}

async fn host(page: &Page) -> WebDriverResult<()> {
    page.goto(format!("{}host.html", page.base())).await
}

/// Goes into the frame of the present document, once that shows something.
async fn enter(page: &Page, selector: &str) -> WebDriverResult<()> {
    page.enter_frame(0).await?;
    page.query(By::Css(selector)).first().await.map(drop)
}

#[test]
fn eight_notes_take_eight_presses_and_a_detour_three_more() {
    let Some(browser) = Browser::open_at(base, &[]) else { return };
    browser.run(async |page| {
        page.viewport(1920, 1080).await?;
        page.open("#/lab/raft?file=monday.scenario&present=1").await?;
        let notes: Vec<&str> =
            STORY.lines().filter_map(|line| line.strip_prefix("note ")).collect();
        assert_eq!(notes.len(), 8);
        page.sees(".said", notes[0]).await?;
        for (place, note) in notes.iter().enumerate().skip(1) {
            page.keys(Key::PageDown).await?;
            page.sees("h1.big", note).await?;
            if place == 2 {
                let stop = page.fingerprint().await?;
                page.act("do crash leader").await?;
                page.sees("h1.big", "There is no leader").await?;
                page.keys(Key::PageDown).await?;
                page.sees("h1.big", "is the new leader").await?;
                page.screenshot("story-detour").await?;
                page.keys(Key::PageUp).await?;
                page.sees("h1.big", note).await?;
                assert_eq!(page.fingerprint().await?, stop);
            }
        }
        let last_stop = page.step().await?;
        page.keys(Key::PageDown).await?;
        page.until(
            "the rest of the run",
            &format!("document.querySelector('main').dataset.step > {last_stop}"),
        )
        .await?;
        assert!(!page.text("main").await?.contains("show of hands"));
        assert!(page.text(".typed").await?.ends_with("/a/b/#/lab/raft?file=monday.scenario"));
        page.screenshot("story").await?;
        page.keys("q").await?;
        page.query(By::Css(".address .qr")).first().await?;
        page.screenshot("story-address").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_host_gets_the_code_that_solved_an_exercise_and_hands_it_back() {
    let Some(browser) = Browser::open_at(base, &[]) else { return };
    let solution = json!(include_str!("../../content/exercises/primary-backup.js"));
    browser.run(async |page| {
        let exercise = "show('./#/embed/write/write-raft/1')";
        host(page).await?;
        page.evaluate(exercise).await?;
        enter(page, ".file-menu").await?;
        page.press(".file-menu>.btn").await?;
        for label in ["Show solution", "Use as my code", "Test"] {
            page.press_button(label).await?;
        }
        page.enter_default_frame().await?;
        page.until("a score", "report()?.score === 1").await?;
        assert!(page.is_true("heard.some(it => it.type === 'checkpoint' && it.part === 1)").await?);

        page.evaluate(&format!("state = report().state; {exercise}")).await?;
        page.until("a request", "heard.some(it => it.subject === 'SPLICE.getState')").await?;
        enter(page, "#code").await?;
        page.until("the code", &format!("document.querySelector('#code').value === {solution}"))
            .await
    });
}

#[test]
fn the_exercise_page_hands_a_lesson_of_an_earlier_format_to_the_lesson_page() {
    let Some(browser) = Browser::open_at(base, &[]) else { return };
    browser.run(async |page| {
        page.open("#/write?file=old.lesson").await?;
        page.until(
            "the lesson",
            "location.hash.startsWith('#/learn') && document.querySelector('.stage')",
        )
        .await
    });
}

#[test]
fn a_host_gets_a_score_and_a_tampered_solution_does_not_count() {
    let Some(browser) = Browser::open_at(base, &[]) else { return };
    browser.run(async |page| {
        let lesson = "show('./#/embed/learn/small/2?course=ours')";
        host(page).await?;
        page.evaluate(lesson).await?;
        for (moves, score) in [(&["do request x=1", "do settle"][..], 0.5), (&["do crash A"], 1.0)]
        {
            enter(page, ".goals").await?;
            for action in moves {
                page.act(action).await?;
            }
            page.enter_default_frame().await?;
            page.until("a score", &format!("report()?.score === {score}")).await?;
        }
        let state: Value = page.evaluate("return report().state").await?.convert()?;
        let cheat =
            "cluster raft 3\nlesson small/2\nrule off raft.majority\nrequest x=1\ncrash A\n";
        let cut_short = state["solutions"][1].as_str().unwrap().replace("crash A", "");
        for (solutions, score) in
            [(state["solutions"].clone(), 1.0), (json!([cut_short]), 0.5), (json!([cheat]), 0.0)]
        {
            let state =
                json!({ "progress": state["progress"], "solutions": solutions, "score": 1 });
            page.evaluate(&format!("state = {state}; {lesson}")).await?;
            page.until("a report", "report()").await?;
            assert_eq!(
                page.evaluate("return report().score").await?.convert::<f64>()?,
                score,
                "{state}"
            );
        }

        // Nor does one that was shown.
        page.evaluate(&format!("state = null; {lesson}")).await?;
        enter(page, ".goals").await?;
        page.find_all(By::Css("[data-do^='guide show']")).await?[1].click().await?;
        page.enter_default_frame().await?;
        page.until("a report", "report()").await?;
        assert!(page.is_true("report().score === 0").await?);
        Ok(())
    });
}

#[test]
fn a_state_that_a_host_kept_from_958bf616_earns_its_score() {
    let Some(browser) = Browser::open_at(base, &[]) else { return };
    let sample = frozen::sample("lesson-state-958bf616.json");
    browser.run(async |page| {
        host(page).await?;
        let (state, fragment) = (&sample["state"], &sample["fragment"]);
        page.evaluate(&format!("state = {state}; show('./' + {fragment})")).await?;
        page.until("the score", &format!("report()?.score === {}", sample["score"])).await
    });
}

#[test]
fn a_scorm_package_keeps_its_score_and_its_position() {
    let Some(browser) = Browser::open_at(base, &[]) else { return };
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("authors/scorm");
    let zip = folder.with_extension("zip").to_string_lossy().into_owned();
    site::xtask(&["scorm", "why-agree", "--out", &zip]);
    assert!(
        Command::new("python3")
            .args(["-m", "zipfile", "-e", &zip])
            .arg(&folder)
            .status()
            .unwrap()
            .success()
    );
    assert!(
        fs::read_to_string(folder.join("imsmanifest.xml"))
            .unwrap()
            .contains("<title>Why replicas need consensus</title>")
    );
    assert!(folder.join("quorarium.html").is_file(), "Share links to the offline copy");
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        host(page).await?;
        page.evaluate("cmi['cmi.core.lesson_location'] = 4; show('scorm/scorm.html#')").await?;
        enter(page, "iframe[src]").await?;
        enter(page, ".narrative").await?;
        let lesson = include_str!("../../lessons/0-agreement/01-why-agree.md");
        while page.find(By::Css(".goals")).await.is_err() {
            page.act("guide on").await?;
        }
        for line in lesson
            .split("\"\"\"")
            .find(|it| it.starts_with('\n') && lesson.contains(&format!("solution = \"\"\"{it}")))
            .unwrap()
            .trim()
            .lines()
        {
            page.act(&format!("do {line}")).await?;
        }
        page.sees(".narrative", "Save solution").await?;
        page.enter_default_frame().await?;
        page.until("a score", "cmi['cmi.core.score.raw'] === '50'").await?;
        // The next visit earns it again from the state alone.
        page.evaluate("delete cmi['cmi.core.score.raw']; show('scorm/scorm.html#')").await?;
        page.until(
            "the same score",
            "cmi['cmi.core.score.raw'] === '50' && cmi['cmi.core.lesson_status'] === 'incomplete'",
        )
        .await?;
        // The first visit reported its time before it finished. The pattern is Moodle's CMITimespan.
        let first = page.evaluate("return finished[0]['cmi.core.session_time']").await?;
        let time: String = first.convert()?;
        let pattern = r"/^([0-9]{2,4}):([0-9]{2}):([0-9]{2})(\.[0-9]{1,2})?$/";
        assert!(page.is_true(&format!("{pattern}.test({time:?})")).await?, "{time}");

        // A visit whose first checkpoint comes from the next lesson leaves the bookmark alone.
        page.evaluate("cmi['cmi.core.lesson_location'] = 6; show('scorm/scorm.html#')").await?;
        page.until("the third visit", "finished.length === 2 && frame.contentDocument.querySelector('iframe[src$=\"/6\"]')").await?;
        enter(page, "iframe[src]").await?;
        page.evaluate("addEventListener('message', ({ data }) => { if (data.type === 'checkpoint') window.checkpoint = data })").await?;
        assert!(page.is_true("document.querySelector('#other-lesson').hidden").await?);
        enter(page, ".narrative").await?;
        page.act("guide next").await?;
        page.sees(".crumb", "Quorums").await?;
        page.evaluate("parent.postMessage({ type: 'checkpoint', lesson: 'quorums', part: 1 }, '*')").await?;
        page.enter_parent_frame().await?;
        page.until("the checkpoint", "window.checkpoint?.lesson === 'quorums'").await?;
        assert!(page.is_true("parent.API.LMSGetValue('cmi.core.lesson_location') == 6").await?);
        page.until("the notice", "!document.querySelector('#other-lesson').hidden").await?;
        page.screenshot("scorm-other-lesson").await?;
        page.find(By::Css("#other-lesson button")).await?.click().await?;
        page.until("no notice", "document.querySelector('#other-lesson').hidden").await?;
        enter(page, ".narrative").await?;
        page.sees(".way", "Part 6 of").await
    });
}

#[test]
fn a_lesson_tells_a_splice_host_its_size() {
    let Some(browser) = Browser::open_at(base, &[]) else { return };
    browser.run(async |page| {
        host(page).await?;
        page.evaluate("show('./#/embed/learn/quorums/1?fit=content')").await?;
        let resize = "heard.findLast(it => it.subject === 'lti.frameResize')";
        page.until("the size", resize).await?;
        let message: Value = page.evaluate(&format!("return {resize}")).await?.convert()?;
        assert_eq!((&message["width"], &message["height"]), (&json!(1200), &json!(620)));
        assert!(message["message_id"].is_string(), "{message}");
        Ok(())
    });
}

#[test]
fn keys_go_back_to_the_page_around_an_embed() {
    let Some(browser) = Browser::open_at(base, &[]) else { return };
    browser.run(async |page| {
        host(page).await?;
        page.evaluate("show('./#/embed/raft?file=monday.scenario')").await?;
        page.until(
            "the embed",
            "heard.some(it => it.type === 'ready' && it.title === 'A leader is cut off')",
        )
        .await?;
        let next = json!(r#"{"method":"next","args":[]}"#);
        for (keys, key, turns) in [
            (Key::Right + Key::Escape, "Escape", false),
            (Key::End + Key::Right, "ArrowRight", true),
        ] {
            enter(page, ".headline").await?;
            page.find(By::Css(".headline")).await?.click().await?;
            page.keys(keys).await?;
            page.enter_default_frame().await?;
            page.until(
                "the key",
                &format!("heard.filter(it => it.type === 'key').at(-1)?.key === '{key}'"),
            )
            .await?;
            page.until("the keyboard", "document.activeElement !== frame").await?;
            page.until("reveal.js's word", &format!("heard.includes({next}) === {turns}")).await?;
        }
        Ok(())
    });
}

#[test]
fn lessons_beside_the_page_are_a_course_and_the_reference_runs_its_examples() {
    let Some(browser) = Browser::open_at(base, &[]) else { return };
    browser.run(async |page| {
        page.open("#/learn?course=ours").await?;
        page.sees("h1", "Distributed Systems 101").await?;
        page.screenshot("own-course").await?;
        page.find(By::Css("a.name")).await?.click().await?;
        page.sees(".crumb", "Lesson 1 of 2").await?;
        page.lead_on("Next").await?;
        page.sees(".crumb", "Lesson 2 of 2").await?;
        page.find(By::Css("a.place")).await?.click().await?;
        page.sees("h1", "Distributed Systems 101").await?;

        page.goto(format!("{}reference.html", page.base())).await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        page.screenshot("reference").await?;
        page.find(By::LinkText("Run this example")).await?.click().await?;
        page.sees(".stage", "S3").await?;
        page.assert_no_console_errors().await
    });
}
