//! Uses controls as a person does: with real pointer and key events, and only if they can be seen and reached.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::json;
use thirtyfour::error::WebDriverErrorInner;
use thirtyfour::prelude::*;

use crate::actions::{PATIENCE, PAUSE};
use crate::page::Page;

/// Finds the first control with a selector and a label, and scrolls to it. Returns the control if a person could press
/// its middle, and otherwise the reason why not.
const REACH: &str = "const [selector, label] = arguments;
    const names = it => [it.getAttribute('aria-label') ?? '', it.textContent.trim()];
    const control = [...document.querySelectorAll(selector)].find(it => names(it).some(name => name.includes(label)));
    if (!control) return 'it does not exist';
    if (control.disabled) return 'it is disabled';
    // A shape's hit area is transparent by design, so the shape that it belongs to must be visible instead.
    const whole = control.closest('[data-key]') ?? control;
    const drawn = control.matches('.hit') ? whole : control;
    if (drawn.checkVisibility?.({ opacityProperty: true, visibilityProperty: true }) === false) return 'it is invisible';
    // A script can scroll a box that hides its overflow, but a person cannot.
    const locked = [];
    for (let box = control.parentElement; box; box = box.parentElement) {
        const { overflowX, overflowY } = getComputedStyle(box);
        if (overflowX === 'hidden') locked.push([box, 'scrollLeft', box.scrollLeft]);
        if (overflowY === 'hidden') locked.push([box, 'scrollTop', box.scrollTop]);
    }
    control.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
    for (const [box, axis, offset] of locked) box[axis] = offset;
    const { x, y, width, height } = control.getClientRects()[0] ?? {};
    if (!width && !height) return 'it has no size';
    const hit = document.elementFromPoint(x + width / 2, y + height / 2);
    if (!hit) return 'it is outside the window';
    return whole.contains(hit) ? control : `it is covered by <${hit.tagName} class='${hit.getAttribute('class')}'>`;";

impl Page {
    /// Waits until a control is visible and not covered, and returns it.
    pub async fn reach_control(&self, selector: &str, label: &str) -> WebDriverResult<WebElement> {
        let mut obstacle = String::new();
        for _ in 0..PATIENCE.as_millis() / PAUSE.as_millis() {
            let found = self.execute(REACH, vec![json!(selector), json!(label)]).await?;
            match found.json().as_str() {
                Some(reason) => obstacle = reason.to_owned(),
                None => return found.element(),
            }
            tokio::time::sleep(PAUSE).await;
        }
        panic!("cannot press {selector} {label:?}: {obstacle}")
    }

    /// Clicks the first control that has this selector and whose text or accessible name contains `label`.
    pub async fn press_labeled(&self, selector: &str, label: &str) -> WebDriverResult<()> {
        let click = async || {
            let control = self.reach_control(selector, label).await?;
            self.pointer().move_to_element_center(&control).click().perform().await
        };
        match click().await {
            // A download that arrives just then may redraw the control, and a person would simply click the new one.
            Err(error)
                if matches!(error.as_inner(), WebDriverErrorInner::StaleElementReference(_)) =>
            {
                click().await
            }
            outcome => outcome,
        }
    }

    /// Clicks the first control that has this selector.
    pub async fn press(&self, selector: &str) -> WebDriverResult<()> {
        self.press_labeled(selector, "").await
    }

    /// Clicks a button or a link by its label.
    pub async fn press_button(&self, label: &str) -> WebDriverResult<()> {
        self.press_labeled("button, a", label).await
    }

    /// Brings up the lab's own controls, if the page shows the story reader.
    pub async fn show_lab_controls(&self) -> WebDriverResult<()> {
        self.settle().await?;
        if self.is_true("document.querySelector('.story-controls .to-lab')").await? {
            self.press(".story-controls .to-lab").await?;
        }
        self.settle().await
    }

    /// Opens a menu of the header, given by the name of its sheet, and clicks the item with this label.
    pub async fn press_in_menu(&self, menu: &str, label: &str) -> WebDriverResult<()> {
        self.press(&format!(".top [data-do='sheet {menu}']")).await?;
        self.press_labeled(&format!(".sheet.{menu} .body :is(button, a)"), label).await
    }

    /// Waits for a control of the inspector, and returns true if it is hidden under More.
    pub async fn is_under_more(&self, selector: &str, label: &str) -> WebDriverResult<bool> {
        let (all, label) = (json!(selector), json!(label));
        let control = format!(
            "[...document.querySelectorAll({all})].find(it => it.textContent.includes({label}))"
        );
        self.until(selector, &control).await?;
        self.is_true(&format!("{control}.closest('details:not([open])')")).await
    }

    /// True if the panel shows Why, as it does at first for a target that is waiting.
    pub async fn has_opened_why(&self) -> WebDriverResult<bool> {
        self.when_drawn("document.querySelector('.reasons') !== null").await?.convert()
    }

    /// Goes on to the inspector, if a click on an object has opened its bubble.
    pub async fn open_inspector(&self) -> WebDriverResult<()> {
        self.until("a bubble or a panel", "document.querySelector('.bubble, .panel')").await?;
        if self.is_true("document.querySelector('.bubble')").await? {
            self.press(".all-variables").await?;
        }
        Ok(())
    }

    /// Clicks a control of the inspector, after opening Selected and More if necessary.
    pub async fn press_in_panel(&self, selector: &str, label: &str) -> WebDriverResult<()> {
        self.open_inspector().await?;
        if self.has_opened_why().await? {
            self.press(".panel [data-do='panel target']").await?;
        }
        if self.is_under_more(selector, label).await? {
            self.press(".target summary").await?;
        }
        self.press_labeled(selector, label).await
    }

    /// Clicks a field, selects its text, and types over it.
    pub async fn replace_text(
        &self,
        selector: &str,
        keys: impl Into<TypingData>,
    ) -> WebDriverResult<()> {
        self.press(selector).await?;
        self.keys(Key::Home + "").await?;
        self.shifted(Key::End + "").await?;
        self.keys(keys).await
    }

    /// Clicks a node on the stage by its place.
    pub async fn press_node(&self, place: usize) -> WebDriverResult<()> {
        self.press(&format!(".stage [data-key=node-{place}] .body")).await
    }

    /// Makes the browser save its downloads into a new, empty folder.
    pub async fn downloads(&self, name: &str) -> WebDriverResult<Downloads> {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("downloads").join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder)?;
        let behavior = json!({ "behavior": "allow", "downloadPath": folder });
        self.devtools("Browser.setDownloadBehavior", behavior).await?;
        Ok(Downloads(folder))
    }
}

/// The folder that the browser downloads into.
pub struct Downloads(PathBuf);

impl Downloads {
    /// Waits until a download is complete, and returns its path.
    pub async fn file(&self, name: &str) -> PathBuf {
        self.find(name, |path| path.ends_with(name)).await
    }

    /// The same for a file of which only the extension is known.
    pub async fn with_extension(&self, extension: &str) -> PathBuf {
        self.find(extension, |path| path.extension().is_some_and(|it| it == extension)).await
    }

    async fn find(&self, what: &str, is_wanted: impl Fn(&Path) -> bool) -> PathBuf {
        let saved = || fs::read_dir(&self.0).into_iter().flatten().flatten().map(|it| it.path());
        let is_written = |path: &Path| fs::metadata(path).is_ok_and(|file| file.len() > 0);
        for _ in 0..PATIENCE.as_millis() / PAUSE.as_millis() {
            if let Some(path) = saved().find(|path| is_wanted(path) && is_written(path)) {
                return path;
            }
            tokio::time::sleep(PAUSE).await;
        }
        panic!("{what} was not downloaded; the folder has {:?}", saved().collect::<Vec<_>>())
    }
}
