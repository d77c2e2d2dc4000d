//! Follows the Raft path as a person with a screen reader does: with keys, and with nothing but the accessibility tree.

use std::collections::BTreeMap;

use quorarium_core::lesson::course::lessons;
use quorarium_core::lesson::path::LearningPath;
use serde_json::{Value, json};
use thirtyfour::prelude::*;

use crate::actions::{PATIENCE, PAUSE};
use crate::coverage::{is_full, sample};
use crate::harness::Browser;
use crate::page::Page;

const PATH: &str = "raft-in-45-minutes";

/// The most Tabs between two steps.
const TABS_MAX: usize = 3;
/// The most Tabs from the top of a page that has just been loaded.
const FIRST_TABS_MAX: usize = 60;
/// No lesson has this many steps.
const STEPS_MAX: usize = 200;

/// A node of the accessibility tree.
#[derive(Clone, Debug)]
struct Node {
    role: String,
    name: String,
    is_focused: bool,
    is_enabled: bool,
    /// True inside a live region.
    is_live: bool,
    /// The name of the region or the group around the node.
    group: String,
    follows_back: bool,
}

impl Node {
    fn is_choice(&self) -> bool {
        self.role == "radio" && self.is_enabled
    }

    /// The main button may be named after any move, but it always follows Back.
    fn leads_on(&self) -> bool {
        self.role == "button" && self.follows_back
    }
}

/// Appends a node and its descendants in reading order.
fn flatten(all: &BTreeMap<&str, &Value>, raw: &Value, around: (bool, &str), out: &mut Vec<Node>) {
    let text = |key: &str| raw[key]["value"].as_str().unwrap_or_default().to_string();
    let has = |name: &str, value: Value| {
        let mut properties = raw["properties"].as_array().into_iter().flatten();
        properties.any(|it| it["name"] == name && it["value"]["value"] == value)
    };
    let (role, name) = (text("role"), text("name"));
    let is_live = around.0 || has("live", json!("polite"));
    let group = if matches!(&*role, "region" | "group") { &*name } else { around.1 }.to_string();

    let (is_focused, is_enabled) = (has("focused", json!(true)), !has("disabled", json!(true)));
    let last_button = out.iter().rfind(|node| node.role == "button");
    let follows_back = last_button.is_some_and(|button| button.name == "Back");
    out.push(Node {
        role,
        name,
        is_focused,
        is_enabled,
        is_live,
        group: group.clone(),
        follows_back,
    });
    for id in raw["childIds"].as_array().into_iter().flatten().filter_map(Value::as_str) {
        all.get(id).into_iter().for_each(|child| flatten(all, child, (is_live, &*group), out));
    }
}

/// The document comes first, and its name is the page's title.
async fn tree(page: &Page) -> WebDriverResult<Vec<Node>> {
    let reply = page.cdp().send_raw("Accessibility.getFullAXTree", json!({})).await?;
    let raw = reply["nodes"].as_array().expect("a list of nodes");
    let by_id: BTreeMap<_, _> =
        raw.iter().filter_map(|it| Some((it["nodeId"].as_str()?, it))).collect();

    let mut nodes = Vec::new();
    flatten(&by_id, &raw[0], (false, ""), &mut nodes);
    Ok(nodes)
}

/// The position of the focus. The document has it only if no control does.
fn focus(tree: &[Node]) -> usize {
    tree.iter().rposition(|it| it.is_focused).unwrap_or_default()
}

/// Tabs in the direction of a control, and returns it.
async fn tab_to(page: &Page, most: usize, wanted: fn(&Node) -> bool) -> WebDriverResult<Node> {
    let mut passed = Vec::new();
    for _ in 0..=most {
        let tree = tree(page).await?;
        let here = focus(&tree);
        if wanted(&tree[here]) {
            return Ok(tree[here].clone());
        }
        passed.push(tree[here].clone());
        match tree.iter().position(wanted).expect("the control exists") < here {
            true => page.shifted(Key::Tab + "").await?,
            false => page.keys(Key::Tab + "").await?,
        }
    }
    panic!("{most} Tabs are not enough. They pass {passed:#?}")
}

/// Waits until a live region says one of these things.
async fn hears(page: &Page, any: &[&str]) -> WebDriverResult<()> {
    let mut said = String::new();
    for _ in 0..PATIENCE.as_millis() / PAUSE.as_millis() / 4 {
        let texts =
            tree(page).await?.into_iter().filter(|it| it.is_live && it.role == "StaticText");
        said = texts.map(|it| it.name).collect();
        if any.iter().any(|it| said.contains(it)) {
            return Ok(());
        }
        tokio::time::sleep(PAUSE).await;
    }
    panic!("none of {any:?} is announced, only {said:?}")
}

/// Presses the focused button, and skips the run that it may start.
async fn press(page: &Page) -> WebDriverResult<()> {
    page.keys(Key::Enter + "").await?;
    let tree = tree(page).await?;
    if tree[focus(&tree)].name.starts_with("Skip") {
        // Unlike a second press, End does nothing if the run has just ended by itself.
        page.keys(Key::End + "").await?;
    }
    Ok(())
}

/// Answers the open question with whichever choice the focus comes to.
async fn answer(page: &Page, choices: &[&Node]) -> WebDriverResult<()> {
    let has_shortcut = |(number, it): (usize, &&Node)| it.name.ends_with(&format!(" {number}"));
    assert!(!(1..).zip(choices).all(has_shortcut), "{choices:#?}");
    assert!(!choices[0].group.is_empty(), "the choices are not grouped under their question");
    hears(page, &[&*choices[0].group]).await?;

    tab_to(page, TABS_MAX, Node::is_choice).await?;
    page.keys(" ").await?;
    assert!(tree(page).await?.iter().any(Node::is_choice), "Space does more than choose");
    tab_to(page, TABS_MAX, Node::leads_on).await?;
    press(page).await?;
    hears(page, &["Correct", "Incorrect"]).await
}

/// Takes steps until the page is no longer about the lesson with this title.
async fn finish(page: &Page, title: &str) -> WebDriverResult<()> {
    for _ in 0..STEPS_MAX {
        let tree = tree(page).await?;
        assert!(focus(&tree) > 0, "the focus is lost in {}", tree[0].name);
        if !tree[0].name.starts_with(title) {
            return Ok(());
        }

        let choices: Vec<&Node> = tree.iter().filter(|it| it.is_choice()).collect();
        if !choices.is_empty() {
            answer(page, &choices).await?;
            continue;
        }
        let button = tab_to(page, TABS_MAX, Node::leads_on).await?;
        press(page).await?;
        match &*button.name {
            "Show me" => hears(page, &["Goal reached"]).await?,
            "Hint" | "Next hint" => hears(page, &["Hint "]).await?,
            _ => {}
        }
    }
    panic!("{title} does not end")
}

#[test]
fn the_raft_path_is_finished_by_keyboard_from_the_accessibility_tree() {
    let Some(browser) = Browser::open() else { return };
    let path = LearningPath::built_in().into_iter().find(|it| it.id == PATH).expect("the path");
    let (last, others) = path.lessons.split_last().expect("a lesson");

    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.devtools("Accessibility.enable", json!({})).await?;
        page.open(&format!("#/learn?path={PATH}")).await?;
        let starts = |it: &Node| it.role == "link" && it.name.starts_with("Start");
        tab_to(page, FIRST_TABS_MAX, starts).await?;
        page.keys(Key::Enter + "").await
    });
    for lesson in sample(1, others).into_iter().chain([last]) {
        let title = lessons().find(|it| it.id == lesson.id).expect("a built-in lesson").title;
        browser.run(async |page| {
            // A full run has come here by itself.
            if !is_full() {
                page.visit(&format!("#/learn/{}/1?path={PATH}", lesson.id)).await?;
                page.settle().await?;
            }
            assert!(tree(page).await?[0].name.starts_with(title), "{title} is not open");
            finish(page, title).await
        });
    }
    browser.run(async |page| {
        let tree = tree(page).await?;
        let here = &tree[focus(&tree)];
        assert_eq!((&*here.role, &here.name), ("heading", &path.title));
        assert!(tree.iter().any(|it| it.name.contains("You have reached the end of this path")));
        page.assert_no_console_errors().await
    });
}
