//! A finger on a small screen: a tap opens the panel, a swipe over the words steps.

use serde_json::{Value, json};
use thirtyfour::prelude::*;

use crate::lab_table::in_raft_lab;
use crate::page::Page;

impl Page {
    /// Puts a finger on the middle of a selector's first element, moves it to the right, and lifts it.
    pub async fn finger(&self, on: &str, by: i64) -> WebDriverResult<()> {
        self.swipe(self.middle(on).await?, (by, 0)).await
    }

    /// Puts a finger on a point of the window, moves it to the right and downward, and lifts it.
    pub async fn swipe(&self, (x, y): (i64, i64), by: (i64, i64)) -> WebDriverResult<()> {
        self.trace(&Vec::from_iter((0..=4).map(|part| (x + by.0 * part / 4, y + by.1 * part / 4))))
            .await
    }

    /// Puts a finger on the first of these points, moves it through the others, and lifts it.
    pub async fn trace(&self, points: &[(i64, i64)]) -> WebDriverResult<()> {
        let mut actions = Vec::from_iter(points.iter().map(|(x, y)| to(*x, *y)));
        actions.insert(1, down());
        actions.extend([wait(), up()]);
        self.touch(actions).await
    }

    /// Scrolls to an element, and taps it so many times.
    pub async fn tap(&self, on: &str, count: usize) -> WebDriverResult<()> {
        let scroll = "document.querySelector(arguments[0])
            .scrollIntoView({ block: 'center', behavior: 'instant' })";
        self.execute(scroll, vec![json!(on)]).await?;
        self.reach_control(on, "").await?;
        for _ in 0..count {
            // What a tap does may move what is tapped.
            let (x, y) = self.middle(on).await?;
            self.touch(vec![to(x, y), down(), wait(), up()]).await?;
        }
        Ok(())
    }
}

fn to(x: i64, y: i64) -> Value {
    json!({ "type": "pointerMove", "duration": 0, "x": x, "y": y })
}

fn wait() -> Value {
    json!({ "type": "pause", "duration": 20 })
}

fn down() -> Value {
    json!({ "type": "pointerDown", "button": 0 })
}

fn up() -> Value {
    json!({ "type": "pointerUp", "button": 0 })
}

#[test]
fn requests_and_steps_work_by_touch() {
    in_raft_lab(async |page, lab| {
        page.viewport(460, 844).await?;
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        lab.open_full(page).await?;
        let names = page.names().await?;
        let end = page.step().await?;
        page.tap("[data-key=node-2]", 1).await?;
        page.until("a panel", "document.querySelector('.target .what')").await?;
        assert!(page.text(".target .what").await?.contains(&names[2]));
        page.act("close").await?;
        // As pages are turned: to the left is forward.
        for (by, step) in [(120, end - 1), (120, end - 2), (-120, end - 1)] {
            page.finger(".claim", by).await?;
            let is_there =
                format!("document.querySelector('.steps b').textContent === 'Step {step}'");
            page.until("a step", &is_there).await?;
        }
        page.finger(".claim", 12).await?;
        assert_eq!(page.step().await?, end - 1, "that was no swipe");
        Ok(())
    });
}
