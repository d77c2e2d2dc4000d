//! Random edits in both editors while errors appear and disappear, compared with a plain model of the text.

use rand::{RngExt as _, SeedableRng};
use rand_chacha::ChaCha8Rng;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::coverage::repetitions;
use crate::harness::Browser;
use crate::page::Page;

/// An error in both languages, if it stands at the start of a line.
const ERROR: &str = "@";
const BREAK: &str = "\n";

/// In a wrapped line, the first press of Home or End stops at the boundary of the row.
const TO_LINE_BOUNDARY: usize = 2;

/// The end of a text as a list of tokens. They are valid in any order, so only [`ERROR`] causes an error.
struct Model {
    tokens: Vec<String>,
    cursor: usize,
    /// The keys that make the same edits in an editor.
    keys: String,
}

impl Model {
    fn press(&mut self, key: Key, times: usize) {
        self.keys += &String::from(key.value()).repeat(times);
    }

    fn insert(&mut self, token: &str) {
        self.tokens.insert(self.cursor, token.to_string());
        self.cursor += 1;
        self.keys += token;
    }

    fn move_to(&mut self, place: usize) {
        let (key, passed) = match place < self.cursor {
            true => (Key::Left, place..self.cursor),
            false => (Key::Right, self.cursor..place),
        };
        self.press(key, self.tokens[passed].concat().len());
        self.cursor = place;
    }

    fn home(&mut self) {
        let before = self.tokens[..self.cursor].iter().rposition(|it| it == BREAK);
        self.cursor = before.map_or(0, |at| at + 1);
        self.press(Key::Home, TO_LINE_BOUNDARY);
    }

    fn end(&mut self) {
        self.cursor += self.tokens[self.cursor..].iter().take_while(|it| *it != BREAK).count();
        self.press(Key::End, TO_LINE_BOUNDARY);
    }

    /// Deletes the token before the cursor with Backspace, or the one after it with Delete.
    fn delete(&mut self, is_backward: bool) {
        let place = self.cursor.checked_sub(is_backward.into());
        if let Some(place) = place.filter(|it| *it < self.tokens.len()) {
            let length = self.tokens.remove(place).len();
            self.press(if is_backward { Key::Backspace } else { Key::Delete }, length);
            self.cursor = place;
        }
    }

    fn edit_at_random(&mut self, random: &mut ChaCha8Rng, token: fn(u8) -> String) {
        for _ in 0..10 {
            match random.random_range(0..8) {
                0 => self.end(),
                1 => self.move_to((self.cursor + 1).min(self.tokens.len())),
                2 => self.move_to(self.cursor.saturating_sub(2)),
                3 => self.delete(random.random()),
                4 => self.insert(BREAK),
                _ => self.insert(&token(random.random_range(1..10))),
            }
        }
    }
}

/// Edits the text that follows `start` in the editor with this selector.
async fn type_at_random(
    page: &Page,
    editor: &str,
    start: &str,
    token: fn(u8) -> String,
) -> WebDriverResult<()> {
    let tokens = Vec::from_iter((1..5).flat_map(|digit| [token(digit), BREAK.to_string()]));
    let mut model = Model { cursor: tokens.len(), tokens, keys: String::new() };
    let field = format!("document.querySelector('{editor}')");
    let error = format!("{field}.shadowRoot.querySelector('.problem.error')");
    let compare = async |model: &mut Model| -> WebDriverResult<()> {
        let keys = std::mem::take(&mut model.keys);
        page.keys(&keys).await?;
        let text: String = page.evaluate(&format!("return {field}.value")).await?.convert()?;
        assert_eq!(text, format!("{start}{}", model.tokens.concat()), "after the keys {keys:?}");
        Ok(())
    };
    page.press(&format!("{editor}.rich")).await?;
    let text = json!(format!("{start}{}", model.tokens.concat()));
    page.execute(&format!("{field}.value = arguments[0]"), vec![text]).await?;
    page.keys(Key::PageDown + "").await?;

    let mut random = ChaCha8Rng::seed_from_u64(crate::sweep::seed().into());
    for _ in 0..repetitions(2, 25) {
        model.move_to(random.random_range(0..model.tokens.len().max(1)));
        model.home();
        model.insert(ERROR);
        compare(&mut model).await?;
        page.until("the error", &error).await?;

        // The message lies between the end of its line and the start of the next one.
        model.end();
        model.insert(&token(7));
        model.move_to((model.cursor + 1).min(model.tokens.len()));
        model.insert(&token(8));
        model.edit_at_random(&mut random, token);
        compare(&mut model).await?;

        if let Some(place) = model.tokens.iter().position(|it| it == ERROR) {
            model.move_to(place);
            model.delete(false);
        }
        model.edit_at_random(&mut random, token);
        compare(&mut model).await?;
        page.until("no error", &format!("!{error}")).await?;
    }
    page.assert_no_console_errors().await
}

#[test]
fn random_edits_in_the_scenario_editor_match_a_plain_model() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft?story=text").await?;
        type_at_random(page, "#text", "cluster raft 3\n", |digit| format!("# {digit}")).await
    });
}

#[test]
fn random_edits_in_the_javascript_editor_match_a_plain_model() {
    let Some(browser) = Browser::open() else { return };
    let start = "const messages = [], timers = [];
function start() {} function onTimer() {} function onMessage() {} function onRequest() {}\n";
    browser.run(async |page| {
        page.open("#/write/fix-raft/1").await?;
        type_at_random(page, "#code", start, |digit| format!("{digit};")).await
    });
}
